/** How many tasks a framework in a contest typically runs, and how many it has queued. */
import { initialCount } from '#model/scenario/arrivals.ts'
import { cumsum, sort, sum } from 'd3'
import { durationOf, type Level } from '#facts/history/service.ts'
import type { WorkloadChapter } from '../chapters/scan/types.ts'

/** The median over time. */
export function usualCount(levels: readonly Level[]): number {
  const ascending = sort(levels, ({ serving }) => serving)
  const halfMs = durationOf(levels) / 2
  return ascending[cumsum(ascending, ({ fromMs, toMs }) => toMs - fromMs).findIndex((ms) => ms >= halfMs)]?.serving ?? 0
}

export function queuedAt({ workload: { jobParts, tasks } }: WorkloadChapter, ordinal: number): number {
  return (
    sum(jobParts, ({ spec }) => initialCount(spec)) - sum(tasks, ({ acceptOrdinal }) => +(acceptOrdinal <= ordinal))
  )
}
