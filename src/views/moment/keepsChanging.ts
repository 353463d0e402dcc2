import { historyOf } from '#facts/history/history.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'

/** Whether tasks start or end after the cursor. The backoff of a crash loop may outlast the simulated part of the run. */
export function keepsChanging(now: TraceMoment): boolean {
  const { events, workloads } = historyOf(now)
  const lastChange = events.findLast(({ kind }) => kind === 'task')
  return (lastChange?.step.ordinal ?? -1) > now.ordinal || workloads.some((workload) => keepsFailing(now, workload))
}
