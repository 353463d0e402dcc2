/** The typical number of tasks of a framework in a contest. */
import { cumsum, sort } from 'd3'
import { durationOf, type Level } from '../history/service.ts'
import type { Workload } from '../history/types.ts'
import type { WorkloadChapter } from '../overview/scan/types.ts'

export const jobsOfTeam = ({ workload }: WorkloadChapter): readonly Workload[] =>
  workload.jobParts.flatMap(({ received }) => received?.history ?? [])

/** The median over time. */
export function usualCount(levels: readonly Level[]): number {
  const ascending = sort(levels, ({ serving }) => serving)
  const halfMs = durationOf(levels) / 2
  return ascending[cumsum(ascending, ({ fromMs, toMs }) => toMs - fromMs).findIndex((ms) => ms >= halfMs)]?.serving ?? 0
}
