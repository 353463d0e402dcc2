/** Follows a trial to its end, and compares the ends of two trials. Waiting and every fix are measured in this way. */
import { partitionPoint } from '#base/search.ts'
import { durationOf, serviceIn, summarize } from '#facts/history/service.ts'
import { MAX_EVENTS, MAX_EVENTS_PER_RUN } from './budget.ts'
import { workloadsOf } from './displaced.ts'
import { isFixedAt } from './improvement.ts'
import { countsAt, peakIn, waiterOf } from './observe.ts'
import { isOver } from './outcome.ts'
import { awaitPendingKills } from './pendingKills.ts'
import type { Plan } from './plan.ts'
import type { Trial, TrialGoal } from './trial.ts'

/** A fix must shorten the wait by one allocation interval, and by a tenth. */
const MIN_GAIN_MS = 1000
const MIN_GAIN_SHARE = 0.1
/** Queues are equally fast if their mean numbers of running tasks differ by less than this, and by less than a tenth. */
const MIN_GAIN_TASKS = 0.5

export interface Ending {
  /** When the trial ends, to the precision of its steps. */
  readonly endMs: number
  /** Whether the count has stopped rising before the wait is over. */
  readonly hasStalled: boolean
  /** Wanted instances that are not running then. */
  readonly missing: number
  /** When the last of the others came up. For a queue that is not empty by then: when the most tasks first ran. */
  readonly reachedAtMs: number
  /** When the kills took effect that were pending at the launch, if any. Only a rise after that counts. */
  readonly killedAtMs: number | null
}

/** How long a trial waits for one more instance. */
const patienceMs = ({ deadlineMs, questionMs }: TrialGoal): number => deadlineMs - questionMs

/** Runs on after the launch until the wait is over, or the count stops rising, but that not before `patientUntilMs`. */
export function* endingOf(plan: Plan, trial: Trial, launchMs: number, patientUntilMs = 0): Generator<void, Ending> {
  const { subject, questionMs, stepMs, workload } = plan.goal
  const { replay } = trial
  const waiter = waiterOf(plan)
  const isWaitingAt = (ms: number): boolean => !isOver(replay.momentAt(ms), waiter)
  const fromMs = Math.max(launchMs, questionMs)
  const killedAtMs = yield* awaitPendingKills(plan, trial, fromMs, fromMs + patienceMs(plan.goal))
  let last = countsAt(replay, subject, killedAtMs ?? fromMs)
  let best = last
  const hasStalled = (): boolean => last.atMs >= Math.max(patientUntilMs, best.atMs + patienceMs(plan.goal))
  const canGoOn = (): boolean => last.atMs + stepMs <= trial.moment.at || replay.events <= MAX_EVENTS_PER_RUN
  while (isWaitingAt(last.atMs) && !hasStalled() && canGoOn()) {
    yield* trial.runUntil(last.atMs + stepMs)
    last = countsAt(replay, subject, last.atMs + stepMs)
    if (last.running > best.running) best = last
  }
  // A BCS process only has to start: it may be meant to exit.
  const { running, wanted } = workload.kind === 'bcs' ? best : last
  const isQueueEmpty = workload.kind === 'batch' && !isWaitingAt(last.atMs)
  return {
    endMs: last.atMs,
    hasStalled: hasStalled(),
    missing: Math.max(0, wanted - running),
    reachedAtMs: isQueueEmpty
      ? partitionPoint(launchMs, last.atMs, isWaitingAt)
      : peakIn(replay, waiter, killedAtMs ?? launchMs, best.atMs).atMs,
    killedAtMs,
  }
}

/** A fix that is done after 90 s of waiting, for example, gains enough only if waiting takes at least 100 s. */
function minWaitingMs(fixedAtMs: number, { waitStartMs, questionMs, workload }: TrialGoal): number {
  // A batch queue counts as waiting since its first task was due, even if it has moved until a moment ago.
  const sinceMs = workload.kind === 'batch' ? questionMs : waitStartMs
  // The second term solves `waiting - fixed = MIN_GAIN_SHARE * (waiting - since)` for `waiting`.
  return Math.max(fixedAtMs + MIN_GAIN_MS, (fixedAtMs - sinceMs * MIN_GAIN_SHARE) / (1 - MIN_GAIN_SHARE))
}

function downtimeMs({ owner, goal }: Plan, { replay }: Trial, untilMs: number): number {
  const levels = serviceIn(workloadsOf(replay, owner), goal.questionMs, untilMs)
  return durationOf(levels.filter(({ serving }) => serving === 0))
}

/** Whether fewer instances of any version serve in the end than if nobody acts. `changed` has run until `untilMs`. */
export function* endsWithLessService(
  { owner, goal }: Plan,
  changed: Trial,
  waiting: Trial,
  { endMs, missing }: Ending,
  untilMs: number,
): Generator<void, boolean> {
  if (missing === 0 || goal.workload.kind !== 'marathon') return false
  yield* waiting.runUntil(untilMs)
  const serviceOf = ({ replay }: Trial) =>
    summarize(serviceIn(workloadsOf(replay, owner), endMs - goal.stepMs, untilMs))
  const [withFix, without] = [serviceOf(changed), serviceOf(waiting)]
  return withFix.most < Math.min(without.fewest, without.wanted)
}

/** A queue's count dips whenever a task ends, so its final service is the mean of the trial's last part. */
function gainInTasks({ owner, goal }: Plan, changed: Trial, waiting: Trial, endMs: number): number {
  const meanOf = ({ replay }: Trial): number => {
    const levels = serviceIn(workloadsOf(replay, owner), endMs - patienceMs(goal), endMs)
    return levels.reduce((sum, { serving, fromMs, toMs }) => sum + serving * (toMs - fromMs), 0) / patienceMs(goal)
  }
  const gain = meanOf(changed) - meanOf(waiting)
  return Math.abs(gain) < Math.min(MIN_GAIN_TASKS, meanOf(waiting) * MIN_GAIN_SHARE) ? 0 : gain
}

/**
 * The end of a change's trial, or null unless it beats waiting: with more instances, with as many clearly sooner, or
 * as soon after a shorter outage. In the last case its gain is the launch, so `reachedAtMs` has that time.
 */
export function* endingIfBetter(
  plan: Plan,
  changed: Trial,
  waiting: Trial,
  preventsFailures = false,
): Generator<void, Ending | null> {
  const { goal } = plan
  const launchMs = changed.launchesAtMs
  if (launchMs === null) return null
  if (preventsFailures) return yield* endingOf(plan, changed, launchMs)
  const waitingLaunchMs = yield* waiting.findLaunch(() => waiting.replay.events > MAX_EVENTS)
  const waitingFromMs = plan.isMovingQueue ? goal.questionMs : waitingLaunchMs
  const alone = waitingFromMs === null ? null : yield* endingOf(plan, waiting, waitingFromMs)
  const ending = yield* endingOf(plan, changed, launchMs, alone?.reachedAtMs)
  if (ending.reachedAtMs > plan.waitEndsAtMs + MIN_GAIN_MS) return null
  if (!alone || waitingFromMs === null) {
    const mustStayUp = goal.workload.kind === 'marathon' && ending.missing > 0
    return !mustStayUp || isFixedAt(changed.replay, goal, ending.endMs) ? ending : null
  }
  // Waiting gets as much time as the change has needed.
  const isCutShort = alone.hasStalled && alone.endMs < ending.reachedAtMs
  const without = isCutShort ? yield* endingOf(plan, waiting, waitingFromMs, ending.reachedAtMs) : alone
  const gain =
    goal.workload.kind === 'batch' && ending.missing > 0 && without.missing > 0
      ? gainInTasks(plan, changed, waiting, Math.min(ending.endMs, without.endMs))
      : without.missing - ending.missing
  if (gain !== 0) return gain > 0 ? ending : null
  if (ending.missing === 0 && ending.endMs > without.endMs + goal.stepMs) return null // Its deployment takes longer.
  if (minWaitingMs(ending.reachedAtMs, goal) <= without.reachedAtMs) return ending
  const untilMs = Math.min(ending.reachedAtMs, without.reachedAtMs)
  const savedMs = downtimeMs(plan, waiting, untilMs) - downtimeMs(plan, changed, untilMs)
  const isAsSoon = ending.reachedAtMs <= without.reachedAtMs + MIN_GAIN_MS
  return isAsSoon && launchMs + savedMs >= minWaitingMs(launchMs, goal)
    ? { ...ending, reachedAtMs: launchMs, killedAtMs: null }
    : null
}
