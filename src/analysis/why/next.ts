/**
 * Finds what happens next to a waiting app or framework if nobody acts, by running the scenario on without its later
 * actions. Either there is progress (one more instance serves, or the wait is over), or the cause of the wait changes,
 * say from Backoff to InsufficientCpus. `original` is the explanation at the moment that the user asks about.
 */
import type { Explanation } from '#model/explanation.ts'
import type { Forecast } from '#model/fixes.ts'
import { type Next, SAME_EVENT_MS } from '#model/next.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import { keptPullAssumption } from './abortedPull.ts'
import { keepsMoving, tasksAtOnceInMovingQueue } from './batchQueue.ts'
import { type Budget, MAX_SLICE_MS } from './budget.ts'
import { ownerOfWaiter } from './changeTimes.ts'
import { courseOf } from './course.ts'
import { followService } from './followService.ts'
import { harmsIn } from './harm.ts'
import { loopAt, withLoop } from './loop.ts'
import { followLoop, type Limits, LONGEST_TIMER_MS, withOutcome } from './outcome.ts'
import { Replay } from './replay.ts'
import { WaitObserver } from './waitObserver.ts'

export const NEXT_HORIZON_MS = 3_600_000

/**
 * `next` is null if nothing waits or nothing changes within an hour, and absent if the budget ends first. A given
 * `runAtQuestion` is forked, which saves running from the start. Yields between the steps of the simulation.
 */
export function* searchNext(
  scenario: Scenario,
  original: Explanation,
  budget: Budget,
  runAtQuestion?: Replay,
): Generator<void, Forecast> {
  const isBetweenFailures = 'app' in original && (original.failures?.looping || original.failures?.broken)
  if (!original.waiting && !isBetweenFailures) return { next: null }
  if (budget.nextEvents === 0) return original.waiting ? {} : { next: null }
  const actions = scenario.actions.filter(({ atMs }) => atMs <= original.at)
  const unattended = { ...scenario, actions, untilMs: original.at + NEXT_HORIZON_MS + LONGEST_TIMER_MS + LASTING_MS }
  const replay = runAtQuestion?.fork(unattended, { focus: runAtQuestion.focus }) ?? Replay.start(unattended)
  yield* replay.advance(Math.floor(original.at))
  const limits = { horizonMs: Math.floor(original.at) + NEXT_HORIZON_MS, eventLimit: replay.events + budget.nextEvents }
  const forecast = yield* forecastOf(replay, original, budget, limits)
  const examinedMs = Math.min(replay.reachedMs, limits.horizonMs)
  const finalService = yield* finalServiceIn(replay, original, forecast, budget)
  const end = replay.momentAt(Math.max(examinedMs, finalService?.fromMs ?? 0))
  const harms = harmsIn(end, ownerOfWaiter(original), original.at)
  return { ...forecast, ...(finalService && { finalService }), ...(harms.length > 0 && { harms }) }
}

function* finalServiceIn(replay: Replay, original: Explanation, forecast: Forecast, budget: Budget) {
  const { course, endlessLoop, upgradeEndsAtMs, recoversAtMs } = forecast
  if (!course || course.loop || endlessLoop || original.census.isBatch || original.scheduler === null) return undefined
  const doneMs = upgradeEndsAtMs ?? recoversAtMs ?? course.rise?.atMs ?? course.atMs
  return yield* followService(replay, ownerOfWaiter(original), { sinceMs: original.at, doneMs }, budget)
}

function* forecastOf(replay: Replay, original: Explanation, budget: Budget, limits: Limits): Generator<void, Forecast> {
  if (!original.waiting) {
    yield* followLoop(replay, original, limits)
    return { next: null }
  }
  const forecast = yield* watchWait(replay, original, budget, limits)
  const tasksAtOnce = tasksAtOnceInMovingQueue(replay, original, forecast.next)
  if (tasksAtOnce !== null && !forecast.next) return { ...forecast, tasksAtOnce }
  // An outside scheduler may reconnect at any time, so the end of its wait is unknown.
  if (forecast.next === undefined || original.census.outside) return forecast
  if (!forecast.next) return { ...forecast, course: courseOf(replay, original, limits.horizonMs) }
  const outcome = yield* withOutcome(replay, original, forecast.next, limits)
  const { course } = outcome
  if (tasksAtOnce !== null || keepsMoving(replay, original, outcome))
    return { ...forecast, ...(course && { course }), tasksAtOnce: tasksAtOnce ?? original.instances.running }
  const told = replay.momentAt(
    outcome.upgradeEndsAtMs ?? outcome.recoversAtMs ?? course?.rise?.atMs ?? outcome.next.atMs,
  )
  // An app that waits for another app of its deployment depends on that one's pull.
  const subjects = original.facts.app ? [original, { app: original.facts.app }] : [original]
  return Object.assign(outcome, ...subjects.map((subject) => keptPullAssumption(told, subject, original.at)))
}

function* watchWait(
  replay: Replay,
  original: Explanation,
  budget: Budget,
  { horizonMs, eventLimit }: Limits,
): Generator<void, Forecast> {
  const observer = new WaitObserver(replay, original)
  let examinedMs = Math.floor(original.at)
  const isBudgetSpent = (): boolean => replay.events > eventLimit
  // In a large cluster (`fromMoment`), a long slice would overshoot the event limit by far.
  const maxSliceMs = budget.fromMoment ? LASTING_MS : MAX_SLICE_MS
  for (let sliceMs = LASTING_MS; examinedMs < horizonMs; sliceMs = Math.min(2 * sliceMs, maxSliceMs)) {
    if (isBudgetSpent()) return {}
    const untilMs = Math.min(examinedMs + sliceMs, horizonMs)
    // A new cause counts only if it holds for `LASTING_MS`, so the run stays that far ahead of the observer.
    const canContinue = yield* replay.advance(untilMs + LASTING_MS)
    const next = observer.findChange(examinedMs, untilMs)
    if (next) {
      const progress =
        observer.mayPrecedeProgress(next) && (yield* progressAfter(replay, observer, next, budget, isBudgetSpent))
      return { next: yield* withLoop(replay, original, progress || next, budget) }
    }
    if (!canContinue) return {}
    examinedMs = untilMs
  }
  const loop = loopAt(replay.momentAt(horizonMs), original)
  return { next: null, ...(loop && loop.failures > original.instances.wanted && { endlessLoop: loop }) }
}

/** Runs on until the instances are up that were starting when the rest met an obstacle. Null if they do not come. */
function* progressAfter(
  replay: Replay,
  observer: WaitObserver,
  obstacle: Next,
  { horizonMs }: Budget,
  isBudgetSpent: () => boolean,
): Generator<void, Next | null> {
  for (let afterMs = LASTING_MS; afterMs <= horizonMs && !isBudgetSpent(); afterMs *= 2) {
    yield* replay.advance(obstacle.atMs + afterMs + SAME_EVENT_MS)
    const progress = observer.findProgressAfter(obstacle, obstacle.atMs + afterMs)
    if (progress) return progress
  }
  return null
}
