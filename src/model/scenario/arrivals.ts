/** When the tasks of a batch framework's job are due: all at `atMs`, or one every `intervalMs` from then on. */
import type { TaskSpec } from './types.ts'

/** The time between two tasks of a job; null if all arrive at once, as those of a task group always do. */
export function arrivalIntervalMs({ intervalMs, count, group }: TaskSpec): number | null {
  return group || count === null ? null : (intervalMs ?? null)
}

export const isRecurring = (job: TaskSpec): boolean => arrivalIntervalMs(job) !== null

/** The number of a job's tasks that have arrived by a time. */
export function arrivedCount(job: TaskSpec, nowMs: number): number {
  if (nowMs < job.atMs) return 0
  const count = job.count ?? 1
  const intervalMs = arrivalIntervalMs(job)
  return intervalMs === null ? count : Math.min(count, Math.floor((nowMs - job.atMs) / intervalMs) + 1)
}

/** The number of tasks with which a job begins. */
export const initialCount = (job: TaskSpec): number => arrivedCount(job, job.atMs)

/** The time of the newest arrival up to `nowMs`, or of the first if that is still to come. */
export function lastArrivalMs(job: TaskSpec, nowMs: number): number {
  return job.atMs + Math.max(0, arrivedCount(job, nowMs) - 1) * (arrivalIntervalMs(job) ?? 0)
}

/** The first time after `nowMs` at which a task arrives; null if all have. */
export function nextArrivalMs(job: TaskSpec, nowMs: number): number | null {
  const arrived = arrivedCount(job, nowMs)
  return arrived === (job.count ?? 1) ? null : job.atMs + arrived * (arrivalIntervalMs(job) ?? 0)
}

/** The jobs as far as they have arrived by a time: a recurring job has the `count` of its tasks so far. */
export function arrivedJobs(jobs: readonly TaskSpec[], nowMs: number): readonly TaskSpec[] {
  return jobs
    .filter(({ atMs }) => atMs <= nowMs)
    .map((job) => (isRecurring(job) ? { ...job, count: arrivedCount(job, nowMs) } : job))
}
