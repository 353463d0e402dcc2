/**
 * Answers "what if this message were lost?" from two runs without the later actions, with and without the message.
 * All runs resume at one checkpoint before the first message, and stop at their result.
 */
import { runIndex } from '#facts/records/runIndex.ts'
import { completionOf, taskRecordsOf } from '#facts/recovery/completion.ts'
import { ANSWER_WITHIN_MS, lossEffectsAt } from '#facts/recovery/effects.ts'
import { findMessage, isLost } from '#facts/recovery/messages.ts'
import { repairOf } from '#facts/recovery/repair.ts'
import {
  actionsWithLoss,
  JITTER_MS,
  type Launch,
  type Loss,
  LOSS_HORIZON_MS,
  type LossAnswer,
  type LossAnswers,
  type LossEffects,
} from '#model/loss.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { appOfId } from '#model/taskOwner.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { Replay } from '../why/replay.ts'

/** A run advances in slices that double, from the first length to the second. */
const SLICE_MS = [250, 60_000] as const
/** Limits the memory of one run. */
const MAX_EVENTS = 2_000_000
/** How long a wait is played, so that the Overview has told its cause. */
const LASTING_MS = 3 * ANSWER_WITHIN_MS
/** How long the effects of a repair are played, if there is no launch to wait for. */
const AFTER_REPAIR_MS = 2000
/** In a busy run, the search for a repair ends after Marathon's longest usual timer, its reconciliation. */
const BUSY_RUN = { records: 50_000, searchMs: 620_000 }
const OPTIONS = { bodies: true }

/** Yields how far the run has come, or nothing. */
type Steps<T> = Generator<number | void, T>

interface Baseline {
  readonly completeAtMs: number
  readonly starts: readonly number[]
}

/** Yields the answers so far. Throws if the run does not send one of the messages. */
export function* whatIfLost(
  scenario: Scenario,
  launch: Launch | null,
  losses: readonly Loss[],
): Generator<LossAnswers | void, LossAnswers> {
  const answers: LossAnswer[] = []
  let simulatedMs = 0
  for (const step of answerAll(scenario, launch, losses)) {
    if (typeof step === 'object') answers.push(step)
    if (typeof step === 'number') simulatedMs = step
    yield step === undefined ? undefined : { answers: [...answers], simulatedMs }
  }
  return { answers, simulatedMs }
}

function* answerAll(scenario: Scenario, launch: Launch | null, losses: readonly Loss[]) {
  if (losses.length === 0) return
  const times = losses.map(({ atMs }) => atMs)
  const untilMs = Math.max(...times) + 2 * LOSS_HORIZON_MS
  const common = Replay.start({ ...scenario, untilMs }, OPTIONS)
  yield* common.advance(Math.min(...times) - 1)
  const checkpoint = common.checkpoint()
  const resume = (actions: readonly Action[]) =>
    common.resumeFrom(checkpoint, { ...scenario, actions, untilMs }, OPTIONS)
  /** By the number of actions before the loss. */
  const baselines = new Map<number, Baseline | null>()
  for (const loss of losses) {
    const actions = actionsWithLoss(scenario.actions, loss)
    if (launch && !baselines.has(actions.length))
      baselines.set(actions.length, yield* runBaseline(resume(actions.slice(0, -1)), launch, loss.atMs))
    const baseline = baselines.get(actions.length)
    const replay = resume(actions)
    yield* replay.advance(loss.atMs)
    const sent = findMessage(replay.trace, loss.message, loss.atMs)
    if (sent === null || !isLost(replay.trace, sent))
      throw new Error(`${loss.message} cannot be lost at ${loss.atMs} ms`)
    yield launch && baseline ? yield* runLaunch(replay, sent, launch, baseline) : yield* runToRepair(replay, sent)
  }
}

/** Returns the time that the run has reached. */
function* advanceUntil(replay: Replay, fromMs: number, isDone: () => boolean): Steps<number> {
  const horizonMs = fromMs + LOSS_HORIZON_MS
  let atMs = fromMs
  for (let sliceMs: number = SLICE_MS[0]; atMs < horizonMs && !isDone(); sliceMs = Math.min(2 * sliceMs, SLICE_MS[1])) {
    const untilMs = Math.min(atMs + sliceMs, horizonMs)
    if (replay.events > MAX_EVENTS || !(yield* replay.advance(untilMs))) break
    atMs = untilMs
    yield atMs
  }
  return atMs
}

function* runBaseline(replay: Replay, launch: Launch, fromMs: number): Steps<Baseline | null> {
  const { trace } = replay
  yield* advanceUntil(replay, fromMs, () => completionOf(trace, launch) !== null)
  const completion = completionOf(trace, launch)
  if (completion === null) return null
  return { completeAtMs: trace.at[completion] as number, starts: processStarts(trace, launch, completion) }
}

function* runLaunch(replay: Replay, sent: number, launch: Launch, baseline: Baseline): Steps<LossAnswer> {
  const { trace } = replay
  const lostAtMs = trace.at[sent] as number
  const isRequest = trace.messageId(sent) === launch.request // The client never repeats a request.
  const reachedMs = yield* advanceUntil(replay, lostAtMs, () => isRequest || completionOf(trace, launch) !== null)
  const effects = lossEffectsAt(replay.momentAt(reachedMs), sent, launch)
  const { completeAtMs } = effects
  const starts = processStarts(trace, launch, trace.ordinalAt(completeAtMs ?? reachedMs))
  const runsOnTime =
    baseline.starts.length > 0 && baseline.starts.every((atMs, n) => (starts[n] ?? Infinity) < atMs + JITTER_MS)
  if (completeAtMs !== null) {
    const delayMs = Math.max(0, completeAtMs - baseline.completeAtMs)
    return { delayMs, runsOnTime, effects, resultAtMs: Math.max(completeAtMs, lostAtMs) }
  }
  const isDecided = isRequest || reachedMs >= lostAtMs + LOSS_HORIZON_MS
  return { delayMs: isDecided ? 'never' : null, runsOnTime, effects, resultAtMs: lastingWaitMs(effects) }
}

function* runToRepair(replay: Replay, sent: number): Steps<LossAnswer> {
  const { trace, scenario } = replay
  const isRepaired = (): boolean => repairOf(runIndex(trace, scenario), sent, trace.count - 1) !== null
  const lostAtMs = trace.at[sent] as number
  const givesUp = (): boolean =>
    trace.count - sent > BUSY_RUN.records && (trace.at[trace.count - 1] as number) > lostAtMs + BUSY_RUN.searchMs
  const reachedMs = yield* advanceUntil(replay, lostAtMs, () => givesUp() || isRepaired())
  const effects = lossEffectsAt(replay.momentAt(reachedMs), sent, null)
  const resultAtMs = effects.repair ? effects.repair.atMs + AFTER_REPAIR_MS : lastingWaitMs(effects)
  return { delayMs: null, runsOnTime: false, effects, resultAtMs }
}

function lastingWaitMs({ stall, repair, lostAtMs }: LossEffects): number {
  if (stall?.kind === 'request') return lostAtMs
  if (stall?.kind === 'taskEnded') return stall.atMs
  return Math.max(lostAtMs, repair?.atMs ?? 0, stall?.unanswered?.atMs ?? 0) + LASTING_MS
}

/** The times at which executors first see the tasks of a launch running. */
function processStarts(trace: TraceStore, launch: Launch, last: number): readonly number[] {
  const starts = new Map<string, number>()
  const jobTasks = new Set(launch.tasks)
  for (const record of taskRecordsOf(trace, launch, last)) {
    const task = trace.taskIdAt(record)
    if (trace.nameAt(record) !== 'TASK_RUNNING' || trace.seenBy(record) !== 'executor' || starts.has(task)) continue
    if (launch.app === null ? jobTasks.has(task) : appOfId(task, trace) === launch.app)
      starts.set(task, trace.at[record] as number)
  }
  return [...starts.values()]
}
