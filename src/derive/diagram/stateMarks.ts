/** Chooses and words the states that stand on the lifelines. */
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import type { Words } from '#content/locales/words.ts'
import { stateText } from '../text/names.ts'
import type { Part } from './parts.ts'
import type { RunIndex } from './runIndex.ts'
import type { StateMark } from './types.ts'

/** How much a change of each kind of machine tells; any other kind has `MINOR`. */
const RANKS: Readonly<Record<string, number>> = {
  framework: 10,
  agent: 10,
  instance: 9,
  taskgroup: 9,
  task: 8,
  process: 8,
  executor: 6,
  offer: 5,
  update: 4,
  health: 4,
  deployment: 3,
  driver: 3,
  execdriver: 3,
}
const MINOR = 2
const PROGRAMS: ReadonlySet<string> = new Set(['master', 'agent', 'scheduler'])
const PROGRAM_STATE = 7
const START_OR_END = 11
/** The least rank that the Overview marks, and that gives a timer a row below Wire. */
export const TELLING = 5

const TROUBLE =
  /(?:^|\.)(?:fail(?:ed)?|error|lost|gone|goneByOperator|dropped|\w*unreachable\w*|disconnected|aborted|crashed|abnormal|hung|timeout)$/i
/** States whose substates only say whether a timer runs or a message is out. */
const UNSPLIT = /\b(registering)\.(?:starting|waiting)$|\b(pending)\.sent$/

function shownPath(run: RunIndex, string: number): string {
  return run.trace.text(string).replace(UNSPLIT, '$1$2')
}

/** 0 for a change that is not marked. */
export function rankOf(run: RunIndex, state: number): number {
  const { kind, key, role } = run.from(state)
  const { trace } = run
  // The allocator passes through `queued` in every round.
  if (kind === 'allocator') return trace.toAt(state) === 'paused' ? 1 : 0
  const to = shownPath(run, trace.to[state] as number)
  if (to === shownPath(run, trace.link[state] as number) || to === 'absent') return 0
  // A machine is removed after its last state; only the end of a whole program is news.
  if (to === '' && (key !== '' || !(PROGRAMS.has(role) || role === 'executor'))) return 0
  const isProgram = key === '' && PROGRAMS.has(role)
  if (!isProgram) return RANKS[kind] ?? MINOR
  return to === '' || trace.text(trace.link[state] as number) === '' ? START_OR_END : PROGRAM_STATE
}

/** `isOneOfMany`: whether the row changes several such machines, so that the mark names none of them. */
export function markOf(run: RunIndex, words: Words, ordinal: number, lane: string, isOneOfMany = false): StateMark {
  const { trace } = run
  const { kind, key } = run.from(ordinal)
  const { maybe, t } = words.with(ARROW_TEXTS)
  const path = shownPath(run, trace.to[ordinal] as number)
  const isDown = path === '' && kind !== 'executor'
  return {
    lane,
    ordinal,
    machine: trace.fromAt(ordinal),
    of: kind === 'agent' && key !== '' && !isOneOfMany ? key : maybe(`of.${kind}`, {}, kind),
    state: path === '' ? t(isDown ? 'state.down' : 'state.exited') : stateText(words, path),
    isTrouble: isDown || TROUBLE.test(path),
  }
}

export interface MarkOptions {
  /** The lane on which a machine is marked; null if it is not. */
  readonly laneOf: (part: Part) => string | null
  readonly minRank: number
  /** States that are marked before all others. */
  readonly preferred: readonly number[]
}

/** The most telling of the `state` records for each lane. Of equal ones the first machine counts, with its last state. */
export function marksOf(run: RunIndex, words: Words, states: readonly number[], options: MarkOptions): StateMark[] {
  const best = new Map<string, { readonly state: number; readonly rank: number }>()
  for (const state of states) {
    const rank = options.preferred.includes(state) ? Infinity : rankOf(run, state)
    const lane = rank < options.minRank ? null : options.laneOf(run.from(state))
    if (lane === null) continue
    const rival = best.get(lane)
    const isSequel =
      rival !== undefined && rival.rank < Infinity && run.trace.from[state] === run.trace.from[rival.state]
    if (!rival || rank > rival.rank || isSequel) best.set(lane, { state, rank: Math.max(rank, rival?.rank ?? 0) })
  }
  const hasPeers = (state: number): boolean =>
    states.some((other) => run.from(other) !== run.from(state) && run.from(other).kind === run.from(state).kind)
  return [...best].map(([lane, { state }]) => markOf(run, words, state, lane, hasPeers(state)))
}
