/** Follows a trial to its end, and compares the ends of two trials. Waiting and every fix are measured in this way. */
import { historyOf } from '#derive/history/history.ts'
import { durationOf, serviceIn } from '#derive/history/service.ts'
import { diagnose, pendingWorkloadOf } from '#derive/why/explain.ts'
import type { Why } from '#model/explanation.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { runsMoreAtOnce } from './batchQueue.ts'
import { MAX_EVENTS, MAX_EVENTS_PER_RUN } from './budget.ts'
import { isFixedAt } from './improvement.ts'
import { countsAt, peakIn, waiterOf } from './observe.ts'
import { isOver } from './outcome.ts'
import type { Plan } from './plan.ts'
import type { Trial, TrialGoal } from './trial.ts'

/** A fix must shorten the wait by one allocation interval, and by a tenth. */
const MIN_GAIN_MS = 1000
const MIN_GAIN_SHARE = 0.1
const NO_ROOM: ReadonlySet<Why | null> = new Set([...NO_MATCH_REASONS, 'QuotaLimit', 'Headroom', 'OtherRole'])

export interface Ending {
  /** When the trial ends, to the precision of its steps. */
  readonly endMs: number
  /** Wanted instances that are not running then; 0 if that is unknown. */
  readonly missing: number
  /** When the last of the others came up. */
  readonly reachedAtMs: number
}

function instancesWithoutRoom({ goal }: Plan, { moment }: Trial): number {
  const workload = pendingWorkloadOf(moment, goal.subject)
  if (!workload || workload.awaitingOfferCount === 0 || workload.runningOld > 0) return 0
  return NO_ROOM.has(diagnose(moment, goal.subject).why) ? workload.awaitingOfferCount : 0
}

/**
 * Runs on after the launch until the deployment or recovery is over, or no instance has come for as long as the first
 * one was given, but not before `patientUntilMs`. A batch queue has no such end, and a large cluster is too slow.
 */
function* endingOf(plan: Plan, trial: Trial, launchMs: number, patientUntilMs = 0): Generator<void, Ending> {
  const { subject, questionMs, deadlineMs, stepMs, workload } = plan.goal
  const { replay } = trial
  const fromMs = Math.max(launchMs, questionMs)
  if (!('app' in subject)) return { endMs: fromMs, missing: 0, reachedAtMs: launchMs }
  if (plan.budget.fromMoment)
    return { endMs: fromMs, missing: instancesWithoutRoom(plan, trial), reachedAtMs: launchMs }
  const waiter = waiterOf(plan)
  let last = countsAt(replay, subject, fromMs)
  let best = last
  const hasStalled = (): boolean => last.atMs >= Math.max(patientUntilMs, best.atMs + deadlineMs - questionMs)
  while (!isOver(replay.momentAt(last.atMs), waiter) && !hasStalled() && replay.events <= MAX_EVENTS_PER_RUN) {
    yield* trial.runUntil(last.atMs + stepMs)
    last = countsAt(replay, subject, last.atMs + stepMs)
    if (last.running > best.running) best = last
  }
  // A BCS process only has to start: it may be meant to exit.
  const { running, wanted } = workload.kind === 'bcs' ? best : last
  return {
    endMs: last.atMs,
    missing: hasStalled() ? Math.max(0, wanted - running) : 0,
    reachedAtMs: peakIn(replay, waiter, launchMs, best.atMs).atMs,
  }
}

/** A fix that is done after 90 s of waiting, for example, gains enough only if waiting takes at least 100 s. */
function minWaitingMs(fixedAtMs: number, { waitStartMs, workload }: TrialGoal): number {
  // A batch queue counts as waiting since its first task was due, even if it has moved until a moment ago.
  if (workload.kind === 'batch') return fixedAtMs + MIN_GAIN_MS
  // The second term solves `waiting - fixed = MIN_GAIN_SHARE * (waiting - waitStart)` for `waiting`.
  return Math.max(fixedAtMs + MIN_GAIN_MS, (fixedAtMs - waitStartMs * MIN_GAIN_SHARE) / (1 - MIN_GAIN_SHARE))
}

function downtimeMs({ subject, workload, questionMs }: TrialGoal, { replay }: Trial, untilMs: number): number {
  const app = 'app' in subject && historyOf(replay).workload(subject.app, workload.framework)
  return durationOf(serviceIn(app ? [app] : [], questionMs, untilMs).filter(({ serving }) => serving === 0))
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
  const { goal, budget } = plan
  const launchMs = changed.launchesAtMs
  if (launchMs === null) return null
  if (plan.isMovingQueue && !(yield* runsMoreAtOnce(goal, changed, waiting))) return null
  if (plan.isMovingQueue || preventsFailures) return yield* endingOf(plan, changed, launchMs)
  const endsAtLaunch = budget.fromMoment || !('app' in goal.subject)
  const soonestMs = minWaitingMs(launchMs, goal)
  const isSpent = (): boolean => waiting.replay.events > MAX_EVENTS
  const waitingLaunchMs = yield* waiting.findLaunch(isSpent, endsAtLaunch ? soonestMs : Infinity)
  if (endsAtLaunch) return (waitingLaunchMs ?? Infinity) < soonestMs ? null : yield* endingOf(plan, changed, launchMs)

  const without = waitingLaunchMs === null ? null : yield* endingOf(plan, waiting, waitingLaunchMs)
  const ending = yield* endingOf(plan, changed, launchMs, without?.reachedAtMs)
  if (ending.reachedAtMs > plan.waitEndsAtMs + MIN_GAIN_MS) return null
  if (!without) {
    const keepsGain =
      ending.missing === 0 || goal.workload.kind === 'bcs' || isFixedAt(changed.replay, goal, ending.endMs)
    return keepsGain ? ending : null
  }
  if (ending.missing !== without.missing) return ending.missing < without.missing ? ending : null
  if (ending.missing === 0 && ending.endMs > without.endMs + goal.stepMs) return null // Its deployment takes longer.
  if (minWaitingMs(ending.reachedAtMs, goal) <= without.reachedAtMs) return ending
  const untilMs = Math.min(ending.reachedAtMs, without.reachedAtMs)
  const savedMs = downtimeMs(goal, waiting, untilMs) - downtimeMs(goal, changed, untilMs)
  const isAsSoon = ending.reachedAtMs <= without.reachedAtMs + MIN_GAIN_MS
  return isAsSoon && launchMs + savedMs >= soonestMs ? { ...ending, reachedAtMs: launchMs } : null
}
