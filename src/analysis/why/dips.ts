/** Compares the lowest service of an app in the trial of a fix with its service if nobody acts. */
import { isPlannedOutage, serviceIn, serviceSpansOf, summarize } from '#derive/history/service.ts'
import type { Owner } from '#derive/trace/owners.ts'
import { type Comparison, workloadsOf } from './displaced.ts'

/** A fix's own actions are over within this time. */
const ACTIONS_MS = 3000

/** A period in which only `fewest` instances serve with the fix, but `serving` without it. */
interface Dip {
  readonly fewest: number
  readonly serving: number
  readonly durationMs: number
  /** Whether the fix itself stops them. Otherwise a fault hits the app harder than it would have. */
  readonly isStop: boolean
}

/** The deepest first. Both trials must have been simulated until `untilMs`. */
export function dipsOf(comparison: Comparison, app: Owner, questionMs: number, untilMs: number): readonly Dip[] {
  const { changed, waiting, divergedAtMs } = comparison
  const without = (fromMs: number, toMs: number) => summarize(serviceIn(workloadsOf(waiting.replay, app), fromMs, toMs))
  const spans = workloadsOf(changed.replay, app).flatMap((one) => serviceSpansOf(one, changed.replay.momentAt(untilMs)))
  const changes = spans.filter(({ step }, k) => step.instances !== spans[k - 1]?.step.instances)
  const dips = changes.flatMap((span, k) => {
    const [{ fromMs }, fewest, next] = [span, span.step.instances, changes[k + 1]]
    const isBottom = fewest < (changes[k - 1]?.step.instances ?? 0) && fewest < (next?.step.instances ?? Infinity)
    if (!isBottom || fromMs < divergedAtMs) return []
    const toMs = next?.fromMs ?? untilMs
    const isStop = isPlannedOutage(span) || fromMs <= divergedAtMs + ACTIONS_MS
    // A failure may come at another time in each run, so it counts only if waiting never gets as low.
    const { fewest: serving, wanted } = without(Math.min(fromMs, questionMs), isStop ? toMs : untilMs)
    return fewest < Math.min(serving, wanted) ? { fewest, serving, durationMs: toMs - fromMs, isStop } : []
  })
  return dips.sort((a, b) => b.serving - b.fewest - (a.serving - a.fewest))
}
