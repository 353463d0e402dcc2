/** One machine of the board: its strip, whose expected states stay in place as the machine reaches them. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import { readStateRecord, type StateChange, stateIndex } from '#facts/trace/stateIndex.ts'
import type { BoardMachine } from './boardGroups.ts'
import { isPassing, isTroubleState, NOT_BEGUN, ROUND_KINDS, stopOf, stopsAt, type StripStop } from './strips.ts'
import { usualWayOn } from './usualWays.ts'

const MAX_AHEAD = 9

const ahead = (state: string, change?: StateChange): StripStop => ({
  state,
  phase: 'ahead',
  isTrouble: false,
  isEnd: false,
  change,
})

/** The next changes of a machine, as far as they are simulated. */
function comingChanges({ trace, ordinal }: TraceMoment, { id, kind }: BoardMachine): readonly StateChange[] {
  const ordinals = stateIndex(trace).following(id ?? '', ordinal, MAX_AHEAD)
  return ordinals
    .map((record) => readStateRecord(trace, record))
    .filter(({ state, before }) => state !== before && !isPassing(kind, state))
}

/**
 * There are several good ways to one end: with or without an image, with or without `starting`. If the machine will take
 * one of them, that is drawn, so that no state moves later. A failure is never drawn in advance.
 */
function wayOn(now: TraceMoment, machine: BoardMachine, current: string | null): readonly StripStop[] {
  const usual = usualWayOn(machine.kind, current)
  const coming = comingChanges(now, machine)
  const real = coming.slice(0, coming.findIndex(({ state }) => state === usual.at(-1)) + 1)
  const isGood = real.length > 0 && real.every(({ state }) => state !== '' && !isTroubleState(machine.kind, state))
  return isGood ? real.map((change) => ahead(change.state, change)) : usual.map((state) => ahead(state))
}

const pastStops = (now: TraceMoment, machine: BoardMachine): readonly StripStop[] =>
  stopsAt(now, machine, true).filter(({ phase, state }) => phase !== 'ahead' && state !== NOT_BEGUN)

/** A machine that works in rounds shows one of them: `idle → queued → idle`. */
function roundStops(now: TraceMoment, machine: BoardMachine, latest: readonly StripStop[]): readonly StripStop[] {
  const { kind, roundEnd } = machine
  let past = latest
  // The allocator runs every second. While it rests, only the round that made the offer matters.
  if (roundEnd !== undefined && latest.at(-1)?.state === 'idle')
    past =
      roundEnd <= now.ordinal ? pastStops({ ...now, ordinal: roundEnd }, machine) : [stopOf(kind, 'current', 'idle')]
  const current = past.at(-1)?.state ?? null
  const usual = current === 'idle' && past.length > 1 ? [] : usualWayOn(kind, current)
  const rest = usual.length > 0 && usual.at(-1) !== 'idle' ? [...usual, 'idle'] : usual
  // The change into the first stop belongs to the round before.
  const stops = past.map((stop, n) => (n === 0 && stop.change?.before ? { ...stop, change: undefined } : stop))
  const closes = current === 'pending.sent' && comingChanges(now, machine)[0]?.state === 'closed'
  return [...stops, ...(closes ? ['closed'] : rest).map((state) => ahead(state))]
}

function lineStops(now: TraceMoment, machine: BoardMachine): readonly StripStop[] {
  const past = pastStops(now, machine)
  if (ROUND_KINDS.has(machine.kind)) return roundStops(now, machine, past)
  return [...past, ...wayOn(now, machine, past.at(-1)?.state ?? null)]
}

/** A line has its id only while no other machine has it: another master's offer, or an agent's next registration. */
export function lineOf(now: TraceMoment, machine: BoardMachine) {
  const { id, createdAt } = machine
  const index = stateIndex(now.trace)
  const state = index.at(id ?? '', now.ordinal)?.state ?? ''
  if (createdAt === undefined || state === '') return { id, state, stops: lineStops(now, machine) }
  if (now.ordinal < createdAt) return { id: null, state: '', stops: lineStops(now, { ...machine, id: null }) }
  const reusedAt = index.following(id ?? '', createdAt, MAX_AHEAD).find((record) => now.trace.oldStateAt(record) === '')
  if (reusedAt === undefined || now.ordinal < reusedAt) return { id, state, stops: lineStops(now, machine) }
  return { id: null, state: '', stops: lineStops({ ...now, ordinal: reusedAt - 1 }, machine) }
}
