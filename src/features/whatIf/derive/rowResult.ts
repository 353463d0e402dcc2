/** Says at which result the run of a row pauses. */
import { hasUnreportedInstance } from '#derive/history/unreported.ts'
import { completeFrom, lastChangeMs, type StopCondition } from '#derive/moment/findResult.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { keepsFailing } from '#derive/why/relaunching.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import type { Plan } from './plan.ts'
import { isTeam, workloadsOf } from './subjects.ts'
import { trackOf } from './track.ts'

export type RowPeriod = Pick<Plan, 'fromMs' | 'toMs' | 'lastChangeMs'> & { readonly target: Subject }

/** When the master counts the instances that are serving unreported at a record; 0 if there are none, or it never does. */
function reportMs(end: TraceMoment, target: Subject, ordinal: number): number {
  const [app] = isTeam(target.workload) ? [] : workloadsOf(end, target)
  const report = app && hasUnreportedInstance(end.trace, app, ordinal) ? completeFrom(app, ordinal) : Infinity
  return report <= end.ordinal ? (end.trace.at[report] ?? 0) : 0
}

/** Stops at the last change of the subject's service, which a timer may cause, unless it keeps changing. */
export function whenSettled({ target, fromMs, toMs }: RowPeriod): StopCondition {
  return (run, changeMs, outcome) => {
    const end = { ...run, at: toMs, ordinal: run.trace.ordinalAt(toMs) }
    const last = trackOf(end, target, fromMs).at(-1)
    const isLooping = workloadsOf(end, target).some((app) => keepsFailing(end, app))
    const keepsChanging = isTeam(target.workload) ? last && last.wanted > last.serving : isLooping
    if (outcome !== null && keepsChanging) return { atMs: changeMs, isFinal: true }
    // A restarted agent has rejoined a moment before it sends the status updates that it has held.
    const isLastChange = outcome !== null && lastChangeMs(run.scenario, toMs) <= changeMs
    const reportedMs = isLastChange ? reportMs(end, target, outcome) : 0
    return { atMs: Math.max(changeMs, last?.atMs ?? 0, reportedMs), isFinal: true }
  }
}
