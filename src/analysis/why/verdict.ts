/**
 * Decides whether a change of the scenario is a fix, by comparing its test run (trial) with the unchanged run. A fix
 * passes Marathon's validation, and launches an instance clearly earlier, not just by winning a race for an offer.
 */
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Fix } from '#model/fixes.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { MAX_EVENTS } from './budget.ts'
import { findSideEffects } from './displaced.ts'
import type { Candidate, Plan } from './plan.ts'
import type { Trial } from './trial.ts'
import { recordsNamed } from '../recordsNamed.ts'

/** A fix must shorten the wait by one allocation interval, and by a tenth. */
const MIN_GAIN_MS = 1000
const MIN_GAIN_SHARE = 0.1
/** Maximum time between a request and Marathon's answer. */
const ANSWER_MS = 1000

/** A launch after 90 s of waiting, for example, gains enough only if the unchanged run waits for at least 100 s. */
function minUnchangedLaunchMs(launchesAtMs: number, waitStartMs: number): number {
  // The second term solves `unchanged - launch = MIN_GAIN_SHARE * (unchanged - waitStart)` for `unchanged`.
  return Math.max(launchesAtMs + MIN_GAIN_MS, (launchesAtMs - waitStartMs * MIN_GAIN_SHARE) / (1 - MIN_GAIN_SHARE))
}

/** Whether Marathon has rejected the change: the test run has more 422 answers than the original run can explain. */
function isRejected({ trace, scenario, at }: TraceMoment, { replay }: Trial): boolean {
  // The original is counted only up to `at`, the time asked about. Requests around that time may be rejected later.
  const requestsInFlight = scenario.actions.filter(({ atMs }) => Math.abs(atMs - at) <= ANSWER_MS).length
  const rejectionsBy = (run: TraceStore, ms: number): number =>
    recordsNamed(run, 'sent', '422', run.ordinalAt(ms)).length
  return rejectionsBy(replay.trace, at + ANSWER_MS) > rejectionsBy(trace, at) + requestsInFlight
}

/** Other apps are compared after the time asked about, the launch, and the scenario's actions that follow soon. */
function comparisonTime({ problem, goal, budget }: Plan, launchesAtMs: number): number {
  const lastAction = problem.moment.scenario.actions.findLast(({ atMs }) => atMs <= goal.questionMs + budget.horizonMs)
  return Math.max(goal.questionMs, launchesAtMs, lastAction?.atMs ?? 0) + budget.settleMs
}

/** Returns null if the candidate is no fix. Continues both runs as far as needed, and yields between their steps. */
export function* fixOf(
  plan: Plan,
  candidate: Candidate,
  changed: Trial,
  unchanged: Trial,
): Generator<void, Fix | null> {
  const { problem, goal, budget, helped } = plan
  const { operations, label, preventsFailures } = candidate.change
  const { launchesAtMs } = changed
  if (launchesAtMs === null || isRejected(problem.moment, changed)) return null
  const fromMs = identicalUntilMs(problem.document, candidate.document)
  // A launch before the change took effect was not caused by the change.
  if (launchesAtMs < fromMs) return null
  // A change that ends failed attempts is worth making even if it gains no time, so it has no threshold to beat.
  const thresholdMs = preventsFailures ? 0 : minUnchangedLaunchMs(launchesAtMs, goal.waitStartMs)
  const unchangedLaunchMs = yield* unchanged.findLaunch(() => unchanged.replay.events > MAX_EVENTS, thresholdMs)
  if (unchangedLaunchMs !== null && unchangedLaunchMs < thresholdMs) return null
  // A side effect is a lost instance of an app that the change is not meant to help.
  const atMs = comparisonTime(plan, launchesAtMs)
  const comparison = { changed, unchanged, helped, divergedAtMs: fromMs, atMs, confirmMs: budget.horizonMs }
  const { onlyWinsRace, ...sideEffects } = yield* findSideEffects(comparison)
  return onlyWinsRace ? null : { change: operations, launchesAtMs, fromMs, ...sideEffects, ...label }
}
