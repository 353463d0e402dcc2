/**
 * A strip is one machine as a line: the states that it has had, its state, and the usual way on.
 *
 *     scheduled ━━ provisioned ━━ STARTING ── running
 */
import { ownerOf } from '#model/roles.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { rowEventOf } from '#facts/records/effects.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { TROUBLE_STATES } from '../diagram/stateMarks.ts'
import type { DiagramRow } from '../diagram/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type StateChange, stateIndex } from '#facts/trace/stateIndex.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { ChainMachine } from './chain.ts'
import { usualWayOn } from './usualWays.ts'

/** Stand for a state before the machine's first record, and after it has vanished with its process. */
export const NOT_BEGUN = '(not begun)'
export const VANISHED = '(vanished)'

export interface StripStop {
  readonly state: string
  readonly phase: 'taken' | 'current' | 'ahead'
  readonly isTrouble: boolean
  /** Whether the task or the program is over, for whatever reason. */
  readonly isEnd: boolean
  /** The change that leads into it. */
  readonly change?: StateChange | undefined
}

export interface Strip extends ChainMachine {
  /** As in the machine's newest record; empty without one. */
  readonly state: string
  readonly stops: readonly StripStop[]
}

const MAX_CHANGES = 14
/** Initial states that a machine leaves in the same instant. */
const PASSING_STATES: ReadonlySet<string> = new Set(['absent', 'known', 'stored'])
/** A machine that is removed in such a state has ended in order, and keeps that state on its strip. */
const FINAL_STATE =
  /^(?:reaped|gone|ended|crashed|completed|removed|deleted|Expunged|finish|failed|error|accepted|declined|rescinded|discarded|succeeded|closed|done|exited)$/
const END_STATE =
  /(?:^|\.)(?:reaped|gone|ended|completed|removed|deleted|expunged|finish|closed|exited|killed|terminated|stopped|declined|rescinded|discarded)$/i
/** These machines return to `idle` again and again. */
export const ROUND_KINDS: ReadonlySet<string> = new Set(['allocator', 'marathon/launcher', 'updates/task'])

export const isPassing = (kind: string, state: string): boolean =>
  PASSING_STATES.has(state) || state === 'notStarted' || (kind === 'master/agent' && state === 'unknown')

/** A BCS process or an executor is `gone` after any end, planned or not. An HTTP library begins `disconnected`. */
export const isTroubleState = (kind: string, state: string): boolean =>
  state === VANISHED || (!/^process$|^library$|-executor$/.test(kind) && TROUBLE_STATES.test(state))

export function stopOf(kind: string, phase: StripStop['phase'], state: string, change?: StateChange): StripStop {
  const isEnd = END_STATE.test(state)
  // The cleanup after a failure, as in `failed → completed`, must not look like a success.
  const endsFailure = isEnd && isTroubleState(kind, change?.before ?? '')
  return { state, phase, isTrouble: endsFailure || isTroubleState(kind, state), isEnd, change }
}

function recentChanges({ trace, ordinal }: TraceMoment, id: string | null): readonly StateChange[] {
  return id === null ? [] : stateIndex(trace).history(id, ordinal, MAX_CHANGES).toReversed()
}

/**
 * The changes since the machine last began. An instance begins anew with each launch, the allocator with each round.
 * `keepsRound`: a round that is over stays until the next begins.
 */
function pathOf(kind: string, changes: readonly StateChange[], keepsRound: boolean): readonly StateChange[] {
  const begins = ({ before, state }: StateChange, n: number): boolean =>
    before === '' ||
    (ROUND_KINDS.has(kind) && state === 'idle' && (!keepsRound || Boolean(changes[n + 1]?.state))) ||
    changes[n + 1]?.state === 'Provisioned'
  return changes
    .slice(Math.max(0, changes.findLastIndex(begins)))
    .filter(({ state, before }) => state !== before && state !== '')
    .filter(({ state }, n, all) => n === all.length - 1 || !isPassing(kind, state))
}

/** The change that ends a machine from outside. The trace records the end of a program, but not of each machine in it. */
function endOf(now: TraceMoment, kind: string, last: StateChange): StateChange | undefined {
  const { of: id, state, before, ordinal } = last
  // An executor's driver ends the process once the last update is acknowledged, without a transition.
  if (state === '' && before === 'ended' && kind.endsWith('-executor')) return { ...last, state: 'gone' }
  const isDownloaded = kind === 'default-executor/container' && (state || before) === 'starting'
  if (isDownloaded || FINAL_STATE.test(state || before)) return undefined
  const end =
    state === ''
      ? last
      : recentChanges(now, ownerOf(id)).find((change) => change.state === '' && change.ordinal > ordinal)
  return end && { ...end, state: VANISHED }
}

export function stopsAt(now: TraceMoment, { id, kind }: Pick<ChainMachine, 'id' | 'kind'>, keepsRound = false) {
  const changes = recentChanges(now, id)
  const last = changes.at(-1)
  const end = last && endOf(now, kind, last)
  const path = [...pathOf(kind, changes, keepsRound), ...(end ? [end] : [])]
  const current = path.at(-1)
  return [
    ...path.slice(0, -1).map((change) => stopOf(kind, 'taken', change.state, change)),
    stopOf(kind, 'current', current?.state ?? NOT_BEGUN, current),
    ...usualWayOn(kind, current?.state ?? null).map((state) => stopOf(kind, 'ahead', state)),
  ]
}

export function stripAt(now: TraceMoment, machine: ChainMachine): Strip {
  const state = stateIndex(now.trace).at(machine.id ?? '', now.ordinal)?.state ?? ''
  return { ...machine, state, stops: stopsAt(now, machine) }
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
