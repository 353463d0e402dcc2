import { historyOf } from '#facts/history/history.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import { nextOfferAt } from '#facts/why/nextOffer.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'

/**
 * Whether tasks start or end after the cursor, or waiting work gets further offers. The backoff of a crash loop may
 * outlast the simulated part of the run.
 */
export function keepsChanging(now: TraceMoment): boolean {
  const { events, workloads } = historyOf(now)
  const lastChange = events.findLast(({ kind }) => kind === 'task')
  if ((lastChange?.step.ordinal ?? -1) > now.ordinal) return true
  return workloads.some(
    (workload) =>
      keepsFailing(now, workload) || (waitCauseAt(now, workload)?.why && nextOfferAt(now, workload.framework)),
  )
}
