/** Recognises that an app goes round in a circle if nobody acts: launch, failure, launch. */
import { lossCandidates } from '#facts/history/causes.ts'
import { failureAt, stepAt } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { reallyServes, serviceAt } from '#facts/history/service.ts'
import { diagnose, explain, pendingWorkloadOf } from '#facts/why/explain.ts'
import { failuresAt, hasRecovered } from '#facts/why/failures.ts'
import { actsOn } from '#model/actions/traits.ts'
import type { Explanation, Why } from '#model/explanation.ts'
import { isLaunchFailure } from '#model/failureKind.ts'
import type { Loop, Next } from '#model/next.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import type { Budget } from './budget.ts'
import type { Replay } from './replay.ts'

/** The causes that an app passes through from one failure to the next. */
const PHASES: ReadonlySet<Why | null> = new Set([
  'KillUnanswered',
  'Backoff',
  'OffersSuppressed',
  'Filtered',
  'NoOffers',
  'Pulling',
  'Starting',
  'Unhealthy',
  'NotReady',
  null,
])
/** The variants of those causes in which a lost message has stopped the loop. */
const STALLED: ReadonlySet<WhyFacts['how']> = new Set(['lost', 'unheard', 'idle', 'started', 'unanswered'])

/** The loop that the app is in at a moment after the question (`original`), if any. */
export function loopAt(moment: TraceMoment, original: Explanation): Loop | null {
  const workload = pendingWorkloadOf(moment, original)
  const failures = workload?.appState && failuresAt(moment, workload.framework, workload.appState)
  if (!failures || failures.kind === 'lost') return null
  const newFailures = Math.max(0, failures.count - (original.failures?.count ?? 0))
  // More failures than instances mean that some instance has failed again.
  if (!failures.broken && newFailures <= workload.wanted) return null
  const { why, facts } = diagnose(moment, original)
  // A program that is not broken may stay up, once it runs.
  if (why === null && !failures.broken) return null
  return PHASES.has(why) && !STALLED.has(facts.how) ? { kind: failures.kind, failures: newFailures } : null
}

/** A loop that still goes on at the end of a forecast, even if other instances wait for an obstacle meanwhile. */
export function lastingLoop(end: TraceMoment, original: Explanation): Loop | null {
  const { appState } = pendingWorkloadOf(end, original) ?? {}
  if (!('app' in original) || !appState || appState.restartPolicy?.maxtimes) return null
  const { failures, instances, why } = explain(end, original)
  if (!failures || failures.kind === 'lost' || why === 'NotRescheduled') return null
  // A command that ends only after the wait must not hide the recovery. The harms of the forecast state that loop.
  if (failures.kind === 'finished' && failures.ranMs >= LASTING_MS && original.failures?.kind !== 'finished')
    return null
  const count = failures.count - (original.failures?.count ?? 0)
  const roundMs = ((failures.atMs - original.at) * instances.wanted) / count
  const goesOn = count > instances.wanted && (why === 'Backoff' || end.at - failures.atMs < 2 * roundMs)
  return goesOn ? { kind: failures.kind, failures: count } : null
}

/** When a serving instance first fails by itself, from `fromMs` on, if the app is still in that loop at the `end`. */
export function loopStartMs(end: TraceMoment, app: Workload, fromMs: number): number | undefined {
  const point = appAt(end.trace, app.framework, app.id, end.ordinal)?.point
  if (!point?.failures || point.wanted === 0 || point.restartPolicy?.maxtimes) return undefined
  const newest = stepAt(app.versions, end.ordinal)?.number
  const hasFailed = (task: Task, ordinal: number): boolean =>
    task.version === newest &&
    (failureAt(task, end.ordinal)?.end.cause ?? 'lost') !== 'lost' &&
    !lossCandidates(end, task, ordinal).some(({ action }) => actsOn(action, 'task'))
  const drop = app.service.find(
    ({ atMs, ordinal, task }) => atMs >= fromMs && task && !reallyServes(task, ordinal) && hasFailed(task, ordinal),
  )
  const failures = drop && failuresAt(end, app.framework, point)
  if (!failures || !(failures.looping || failures.broken)) return undefined
  const isRelaunched =
    serviceAt(app, end.ordinal) > 0 ||
    !hasRecovered(end.at - failures.atMs, failures.ranMs) ||
    PHASES.has(diagnose(end, { app: app.id, scheduler: app.framework }).why)
  return isRelaunched ? drop.atMs : undefined
}

/** Time for the launch of another attempt, and for the report of its end. */
const ATTEMPT_MARGIN_MS = 15_000

/** Runs on after the next change. If a new attempt fails as the last one did, that change is only a phase of a loop. */
export function* withLoop(
  run: Replay,
  original: Explanation,
  next: Next,
  { horizonMs }: Budget,
): Generator<void, Next> {
  const last = original.failures
  // A failed launch may succeed on another agent, or once its image is there.
  if (next.loop || !last || last.reported || last.kind === 'lost' || isLaunchFailure(last.kind)) return next
  const { appState } = pendingWorkloadOf(run.momentAt(next.atMs), original) ?? {}
  const isRelaunchedForever = appState && !appState.restartPolicy?.maxtimes
  if (!isRelaunchedForever || (next.outcome !== 'retries' && !PHASES.has(next.why))) return next
  const attemptMs = next.why === 'Backoff' && next.outcome === 'cause' ? (next.facts.untilMs ?? next.atMs) : next.atMs
  const untilMs = Math.min(attemptMs + last.ranMs + ATTEMPT_MARGIN_MS, next.atMs + horizonMs)
  yield* run.advance(untilMs)
  const [then, later] = [next.atMs, untilMs].map((ms) => explain(run.momentAt(ms), original).failures)
  const failsAgain = later?.kind === last.kind && later.atMs > next.atMs && later.atMs - later.ranMs > original.at
  if (!then || !failsAgain) return next
  const loop = { kind: then.kind, failures: Math.max(0, then.count - last.count) }
  return { ...next, outcome: next.outcome === 'cause' ? 'cause' : 'retries', loop }
}
