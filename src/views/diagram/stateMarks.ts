/**
 * Chooses and labels the marks on the sequence diagram's lanes (lifelines), such as "task staging". The message of one
 * row can change many state machines, but a lane has room for one mark. So we rank the changes, and mark the highest.
 *
 * A change is given by its `ordinal`, the index of its record in the trace. `run.from(ordinal)` describes its machine:
 *
 *     the machine of                 role (its component)   kind     key
 *     the master as a whole          master                 master   (empty)
 *     the master's view of agent-1   master                 agent    agent-1
 *
 * A state is a dotted path, such as `live.staging`. It is empty before its machine starts and after it ends.
 */
import type { Words } from '#content/locales/words.ts'
import { stateText } from '#narration/text/names.ts'
import type { TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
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
const UNMARKED_RANK = 0
/** The lowest rank that gets a mark. */
export const MINOR_RANK = 1
const DEFAULT_RANK = 2
const MAIN_COMPONENTS: ReadonlySet<string> = new Set(['master', 'agent', 'scheduler'])
const MAIN_COMPONENT_RANK = 7
/** For a main component that starts or goes down. */
const START_OR_END_RANK = 11
const PREFERRED_RANK = Infinity
/** Minimum rank for a mark in the Overview, the least detailed zoom level. */
export const MAJOR_RANK = 5

export const TROUBLE_STATES =
  /(?:^|\.)(?:fail(?:ed)?|error|lost|gone|goneByOperator|dropped|\w*unreachable\w*|disconnected|aborted|crashed|abnormal|hung|timeout)$/i

/** Drops the substates that only say whether a timer runs or a reply is awaited, so that retries get no mark. */
function shownStatePath(path: string): string {
  if (!path.includes('ing.')) return path // A row can have thousands of changes, and most need no search.
  return path.replace(/\bregistering\.(?:starting|waiting)$/, 'registering').replace(/\bpending\.sent$/, 'pending')
}

export function stateChangeRank(run: RunIndex, ordinal: number): number {
  const { kind, key, role } = run.from(ordinal)
  // The allocator passes through `queued` in every round, so we mark only its pausing.
  if (kind === 'allocator') return run.trace.newStateAt(ordinal) === 'paused' ? MINOR_RANK : UNMARKED_RANK
  const newState = shownStatePath(run.trace.newStateAt(ordinal))
  const oldState = shownStatePath(run.trace.oldStateAt(ordinal))
  // `absent` is only the initial state of a task or framework that the master is about to add.
  if (newState === oldState || newState === 'absent') return UNMARKED_RANK
  const hasStarted = oldState === ''
  const hasEnded = newState === ''
  const isWholeComponent = key === ''
  if (isWholeComponent && MAIN_COMPONENTS.has(role))
    return hasStarted || hasEnded ? START_OR_END_RANK : MAIN_COMPONENT_RANK
  // Of the other machines, only an executor has its end marked.
  const isExecutor = isWholeComponent && role === 'executor'
  return hasEnded && !isExecutor ? UNMARKED_RANK : (RANK_BY_KIND[kind] ?? DEFAULT_RANK)
}

/** The translated name of a kind of machine, or the kind itself if there is no translation. */
const kindName = (words: Words, kind: string): string => words.with('arrows').maybe(`of.${kind}`, {}, kind)

/** What a state is about. That is usually its machine. */
function subjectOf({ kind, role }: TraceParticipant, path: string): string {
  // BCS' daemon may share its lane with the process, and lags behind it.
  if (role === 'daemon' && kind === 'process') return 'daemonsView'
  if (/(?:pulling|fetching)$/.test(path) && (kind === 'executor' || kind === 'container')) return 'agent'
  return kind === 'executor' && path === 'ended' ? 'task' : kind
}

export function buildStateMark(run: RunIndex, words: Words, ordinal: number, lane: string): StateMark {
  const { kind, key, role } = run.from(ordinal)
  const { t } = words.with('arrows')
  const state = run.trace.newStateAt(ordinal)
  // An executor's substate keeps the name that it has on its strip.
  const path = kind === 'executor' ? state : shownStatePath(state)
  // It is normal for an executor to exit. Any other machine that ends has gone down.
  const isDown = path === '' && kind !== 'executor'
  // An executor or a BCS process is `gone` after any exit. The cross on its lifeline says whether that was planned.
  const hasExited = path === 'gone' && (role === 'executor' || role === 'process')
  return {
    lane,
    ordinal,
    machine: run.trace.machineAt(ordinal),
    // The label's first word, as in "agent-1 unreachable" or "task staging".
    of: kind === 'agent' && key !== '' ? key : kindName(words, subjectOf(run.from(ordinal), path)),
    state: path === '' ? t(isDown ? 'state.down' : 'state.exited') : stateText(words, path),
    isTrouble: isDown || (TROUBLE_STATES.test(path) && !hasExited),
  }
}

export interface MarkOptions {
  /** The lane on which a machine is marked; null if it is not. */
  readonly laneOf: (participant: TraceParticipant) => string | null
  readonly minRank: number
  /** Ordinals that outrank all others, because the user asked to see them. */
  readonly preferred: readonly number[]
}

/**
 * Chooses one mark for each lane from the changes that a row has caused. The highest rank wins, and the earlier change
 * wins a tie. If the winning machine changes again in this row, we show where it ends up, unless the user asked to see
 * the earlier change.
 */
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
    if (run.from(ordinal).kind !== 'agent') return mark
    // If the row changes several agents, the mark says "agent" instead of naming one of them.
    const isOneOfMany = ordinals.some((other) => run.from(other).kind === 'agent' && !isSameMachine(other, ordinal))
    return isOneOfMany ? { ...mark, of: kindName(words, 'agent') } : mark
  })
}
