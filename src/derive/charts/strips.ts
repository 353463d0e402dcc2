/**
 * A strip is one machine as a line: the states that it has had, its state, and the usual way on.
 *
 *     scheduled ━━ provisioned ━━ STARTING ── running
 */
import { ownerOf } from '#model/roles.ts'
import { DEPTH } from '../records/depths.ts'
import { rowEventOf } from '../records/effects.ts'
import { runIndex } from '../records/runIndex.ts'
import { TROUBLE_STATES } from '../diagram/stateMarks.ts'
import type { DiagramRow } from '../diagram/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type StateChange, stateIndex } from '../trace/stateIndex.ts'
import type { ViewOptions } from '../view.ts'
import type { ChainMachine } from './chain.ts'
import { usualWayOn } from './usualWays.ts'

/** Stand for a state before the machine's first record, and after it has vanished with its process. */
export const NOT_BEGUN = '(not begun)'
export const VANISHED = '(vanished)'

export interface StripStop {
  readonly state: string
  readonly phase: 'taken' | 'current' | 'ahead'
  readonly isTrouble: boolean
}

export interface Strip extends ChainMachine {
  /** As in the machine's newest record; empty without one. */
  readonly state: string
  readonly stops: readonly StripStop[]
}

const MAX_CHANGES = 10
/** Initial states that a machine leaves in the same instant. */
const PASSING_STATES: ReadonlySet<string> = new Set(['absent', 'known', 'stored'])
/** A machine that is removed in such a state has ended in order, and keeps that state on its strip. */
const FINAL_STATE = /^(?:reaped|gone|ended|crashed|completed|removed|deleted|Expunged|finish|failed|error)$/

function recentChanges({ trace, ordinal }: TraceMoment, id: string | null): readonly StateChange[] {
  return id === null ? [] : stateIndex(trace).history(id, ordinal, MAX_CHANGES).toReversed()
}

/** The states since the machine last began. An instance begins anew with each launch, the allocator with each round. */
function pathOf(kind: string, changes: readonly StateChange[]): readonly string[] {
  const begins = ({ before, state }: StateChange, n: number): boolean =>
    before === '' || (kind === 'allocator' && state === 'idle') || changes[n + 1]?.state === 'Provisioned'
  return changes
    .slice(Math.max(0, changes.findLastIndex(begins)))
    .filter(({ state, before }) => state !== before && state !== '')
    .map(({ state }) => state)
    .filter((state, n, all) => n === all.length - 1 || !PASSING_STATES.has(state))
}

/** The trace records the end of a program, but not that of each machine inside it. */
function hasVanished(now: TraceMoment, { of: id, state, before, ordinal }: StateChange): boolean {
  if (FINAL_STATE.test(state || before)) return false
  return (
    state === '' || recentChanges(now, ownerOf(id)).some((change) => change.state === '' && change.ordinal > ordinal)
  )
}

export function stripAt(now: TraceMoment, machine: ChainMachine): Strip {
  const { id, kind } = machine
  const changes = recentChanges(now, id)
  const last = changes.at(-1)
  const path = [...pathOf(kind, changes), ...(last && hasVanished(now, last) ? [VANISHED] : [])]
  const current = path.at(-1) ?? null
  // A BCS process is `gone` after any end, planned or not.
  const isTrouble = (state: string): boolean => state === VANISHED || (kind !== 'process' && TROUBLE_STATES.test(state))
  const stop = (phase: StripStop['phase'], state: string): StripStop => ({ state, phase, isTrouble: isTrouble(state) })
  const stops = [
    ...path.slice(0, -1).map((state) => stop('taken', state)),
    stop('current', current ?? NOT_BEGUN),
    ...usualWayOn(kind, current).map((state) => stop('ahead', state)),
  ]
  return { ...machine, state: last?.state ?? '', stops }
}

/** Whether a row of the diagram has changed a machine's state. */
export function isChangedBy(now: TraceMoment, { id }: ChainMachine, row: DiagramRow, view: ViewOptions): boolean {
  const run = runIndex(now.trace, now.scenario)
  const depth = view.figure === 'overview' ? DEPTH.messages : view.depth
  return recentChanges(now, id).some(({ ordinal }) => {
    const event = rowEventOf(run, ordinal, depth)
    const isInRow = [ordinal, event, run.sentRecordOf(event)].some((record) => row.records.includes(record))
    return isInRow || row.marks?.some((mark) => mark.ordinal === ordinal)
  })
}
