/** Says at which result the run of a row pauses. */
import type { StopCondition } from '#views/moment/findResult.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import type { Plan } from '#features/whatIf/narration/plan.ts'
import { isTeam, workloadsOf } from '#features/whatIf/facts/subjects.ts'
import { trackOf } from '#features/whatIf/facts/track.ts'

export type RowPeriod = Pick<Plan, 'fromMs' | 'toMs' | 'lastChangeMs'> & { readonly target: Subject }

/** Stops at the last change of the subject's service, which a timer may cause, unless it keeps changing. */
export function whenSettled({ target, fromMs, toMs }: RowPeriod): StopCondition {
  return (run, changeMs, outcome) => {
    const end = { ...run, at: toMs, ordinal: run.trace.ordinalAt(toMs) }
    const last = trackOf(end, target, fromMs).at(-1)
    const isLooping = workloadsOf(end, target).some((app) => keepsFailing(end, app))
    const keepsChanging = isTeam(target.workload) ? last && last.wanted > last.serving : isLooping
    return { atMs: outcome !== null && keepsChanging ? changeMs : Math.max(changeMs, last?.atMs ?? 0), isFinal: true }
  }
}
