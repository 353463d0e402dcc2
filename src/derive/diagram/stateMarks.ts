/**
 * Chooses and labels the marks on the sequence diagram's lanes (lifelines): the state changes that a row caused, such
 * as "task staging". An `ordinal` is the index of a `state` trace record. `run.from` gives such a record's state
 * machine, whose `key` names its task, offer or agent, and is empty for the machine of a whole component.
 */
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import type { Words } from '#content/locales/words.ts'
import { stateText } from '../text/names.ts'
import type { TraceParticipant } from './participants.ts'
import type { RunIndex } from './runIndex.ts'
import type { StateMark } from './types.ts'

/** Importance of a state change, by kind of machine. A row marks the change with the highest rank on each lane. */
const RANK_BY_KIND: Readonly<Record<string, number>> = {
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
export const MINOR_RANK = 1
const DEFAULT_RANK = 2
const MAIN_COMPONENTS: ReadonlySet<string> = new Set(['master', 'agent', 'scheduler'])
const MAIN_COMPONENT_RANK = 7
const START_OR_END_RANK = 11
const PREFERRED_RANK = Infinity
/** Minimum rank for a mark in the Overview, the diagram's summary. */
export const MAJOR_RANK = 5

const TROUBLE_STATES =
  /(?:^|\.)(?:fail(?:ed)?|error|lost|gone|goneByOperator|dropped|\w*unreachable\w*|disconnected|aborted|crashed|abnormal|hung|timeout)$/i
/** States whose substates only say whether a timer runs or a message is out. The groups capture the part to keep. */
const HIDDEN_SUBSTATES = /\b(registering)\.(?:starting|waiting)$|\b(pending)\.sent$/

/** A state is a dotted path; it is '' before its machine starts and after it ends. */
const shownStatePath = (path: string): string => path.replace(HIDDEN_SUBSTATES, '$1$2')

/** Importance of a `state` record; 0 if the change is not marked. */
export function stateChangeRank(run: RunIndex, ordinal: number): number {
  const { kind, key, role } = run.from(ordinal)
  const { trace } = run
  // The allocator passes through `queued` in every round, so we mark only its pausing.
  if (kind === 'allocator') return trace.toAt(ordinal) === 'paused' ? MINOR_RANK : 0
  // In a `state` record, the column `to` holds the new state and `link` the previous one.
  const newState = shownStatePath(trace.toAt(ordinal))
  const oldState = shownStatePath(trace.text(trace.link[ordinal] as number))
  if (newState === oldState || newState === 'absent') return 0
  const hasStarted = oldState === ''
  const hasEnded = newState === ''
  const isComponent = key === ''
  if (isComponent && MAIN_COMPONENTS.has(role)) return hasStarted || hasEnded ? START_OR_END_RANK : MAIN_COMPONENT_RANK
  // Of the other machines, only an executor has its end marked.
  const isExecutor = isComponent && role === 'executor'
  return hasEnded && !isExecutor ? 0 : (RANK_BY_KIND[kind] ?? DEFAULT_RANK)
}

const kindName = (words: Words, kind: string): string => words.with(ARROW_TEXTS).maybe(`of.${kind}`, {}, kind)

export function buildStateMark(run: RunIndex, words: Words, ordinal: number, lane: string): StateMark {
  const { trace } = run
  const { kind, key } = run.from(ordinal)
  const { t } = words.with(ARROW_TEXTS)
  const path = shownStatePath(trace.toAt(ordinal))
  const isDown = path === '' && kind !== 'executor'
  return {
    lane,
    ordinal,
    machine: trace.fromAt(ordinal),
    of: kind === 'agent' && key !== '' ? key : kindName(words, kind),
    state: path === '' ? t(isDown ? 'state.down' : 'state.exited') : stateText(words, path),
    isTrouble: isDown || TROUBLE_STATES.test(path),
  }
}

export interface MarkOptions {
  /** The lane on which a machine is marked; null if it is not. */
  readonly laneOf: (participant: TraceParticipant) => string | null
  readonly minRank: number
  /** Ordinals that outrank all others, because the user asked to see them. */
  readonly preferred: readonly number[]
}

/** On each lane, marks a preferred state, or else the last state of the first machine with the highest rank. */
export function chooseStateMarks(
  run: RunIndex,
  words: Words,
  ordinals: readonly number[],
  options: MarkOptions,
): StateMark[] {
  const bestByLane = new Map<string, { ordinal: number; readonly rank: number }>()
  const isSameMachine = (a: number, b: number): boolean => run.from(a) === run.from(b)
  for (const ordinal of ordinals) {
    const rank = options.preferred.includes(ordinal) ? PREFERRED_RANK : stateChangeRank(run, ordinal)
    const lane = rank < options.minRank ? null : options.laneOf(run.from(ordinal))
    if (lane === null) continue
    const best = bestByLane.get(lane)
    const outranksBest = !best || rank > best.rank
    if (outranksBest) bestByLane.set(lane, { ordinal, rank })
    else if (best.rank !== PREFERRED_RANK && isSameMachine(ordinal, best.ordinal)) best.ordinal = ordinal
  }
  return [...bestByLane].map(([lane, { ordinal }]) => {
    const mark = buildStateMark(run, words, ordinal, lane)
    const { kind } = run.from(ordinal)
    // If the row changes several agents, the mark names none of them.
    const isOneOfMany = ordinals.some((other) => run.from(other).kind === kind && !isSameMachine(other, ordinal))
    return isOneOfMany ? { ...mark, of: kindName(words, kind) } : mark
  })
}
