/** Finds the result at which the run of a row pauses. */
import { findResult } from '#derive/moment/findResult.ts'
import type { Moment, MomentWords } from '#derive/moment/moment.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { keepsFailing } from '#derive/why/relaunching.ts'
import type { Subject } from '#features/whatIf/model/trial.ts'
import type { Plan } from './plan.ts'
import { isTeam, workloadsOf } from './subjects.ts'
import { trackOf } from './track.ts'

export type RowPeriod = Pick<Plan, 'fromMs' | 'toMs' | 'lastChangeMs'> & { readonly target: Subject }

/** The result of the last change, unless a timer changes the subject's service after that. */
export function resultOrdinal(
  { trace, scenario }: Pick<TraceMoment, 'trace' | 'scenario'>,
  { target, fromMs, toMs, lastChangeMs }: RowPeriod,
  words: MomentWords,
  momentAt: (ordinal: number) => Moment,
): number {
  const end = { trace, scenario, at: toMs, ordinal: trace.ordinalAt(toMs) }
  const track = trackOf(end, target, fromMs)
  const last = track.at(-1)
  const isLooping = workloadsOf(end, target).some((app) => keepsFailing(end, app))
  const keepsChanging = isTeam(target.workload) ? last && last.wanted > last.serving : isLooping
  const settledMs = Math.max(lastChangeMs, last?.atMs ?? 0)
  return findResult({ ...end, at: Infinity }, words, lastChangeMs, (outcome) => ({
    atMs: outcome !== null && keepsChanging ? 0 : settledMs,
    isFinal: true,
  })).recordIn(momentAt)
}
