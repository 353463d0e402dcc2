/** Once an app exists, the scenario's recurring jobs are in the background. Flow draws only their launches. */
import { isRecurring } from '#model/scenario/arrivals.ts'
import { waitingJobs } from '#narration/refusals/declineReason.ts'
import { historyOf } from '#facts/history/history.ts'
import { isApp, workloadsUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'

function backgroundOf(run: RunIndex, framework: string | null, ordinal: number) {
  const spec = run.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind !== 'batch' || !spec.tasks.some(isRecurring)) return null
  if (!workloadsUntil(historyOf(run), ordinal).some(isApp)) return null
  return { spec, hasJob: (id: string) => spec.tasks.some((job) => job.id === id && isRecurring(job)) }
}

export function isBackgroundTask(run: RunIndex, { framework, workload }: Task, ordinal: number): boolean {
  return backgroundOf(run, framework, ordinal)?.hasJob(workload.id) ?? false
}

/** A scheduler is in the foreground for as long as another of its jobs needs an offer. */
export function isBackgroundScheduler(run: RunIndex, framework: string | null, ordinal: number): boolean {
  const background = backgroundOf(run, framework, ordinal)
  if (!background) return false
  return waitingJobs(momentOfRecord(run, ordinal), background.spec).every(({ task }) => background.hasJob(task.id))
}
