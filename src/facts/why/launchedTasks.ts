/**
 * Finds the launched tasks of a batch framework's jobs at a moment. A wait is sampled many times, so this looks neither
 * at the queue that is still to be launched, nor again at the tasks with which a job has begun and that have finished:
 *
 *     build-0 … build-41    build-42 … build-49    build-50 … build-999
 *     finished: counted     looked up              not launched: unseen
 */
import { getOrAdd, groupBy } from '#base/collections.ts'
import type { TaskSpec } from '#model/scenario/types.ts'
import type { TaskPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import type { Task, Workload } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { restartsWithoutData } from './forgetting.ts'
import { registrationAt, registrationStartOrdinal } from './registrations.ts'

export type Launch = Pick<TaskPoint, 'task' | 'agent' | 'state'>
export type Lookup = (id: string) => Launch | null

interface JobLaunches {
  readonly job: TaskSpec
  /** The number of finished tasks that `tasks` leaves out. */
  readonly skipped: number
  /** In the order of their numbers. */
  readonly tasks: readonly Launch[]
}

/** The first tasks of a workload that have finished: the record at which each was seen so, and each id's place. */
interface Finished {
  readonly seenAt: number[]
  readonly places: Map<string, number>
}

const finishedOf = memoizePerTrace(() => {
  const byKey = new Map<string, Finished>()
  const resume = (_trace: unknown, keptCount: number): boolean => {
    for (const { seenAt, places } of byKey.values()) {
      seenAt.length = seenAt.findLastIndex((ordinal) => ordinal < keptCount) + 1
      for (const [id, place] of places) if (place >= seenAt.length) places.delete(id)
    }
    return true
  }
  return { byKey, resume }
})

/** The number of a task within its job, or -1. */
function numberIn({ id, count }: TaskSpec, taskId: string): number {
  if (count === null) return taskId === id ? 0 : -1
  const n = Number(taskId.slice(id.length + 1))
  return n < count && taskId === `${id}-${n}` ? n : -1
}

/** A new registration, or a restart without stored data, may launch finished tasks again. */
function generationAt(moment: TraceMoment, framework: string): string {
  const registration = registrationAt(moment.trace, 'framework', framework, moment.ordinal)
  const start = registration && registrationStartOrdinal(moment.trace, registration)
  return `${framework} ${registration?.key} ${start} ${restartsWithoutData(moment, framework).length}`
}

/** Splits a workload's tasks into a number of finished ones, and the ids of the others that were launched. */
function splitTasks(moment: TraceMoment, workload: Workload, key: string, isFinished: (id: string) => boolean) {
  const { seenAt, places } = getOrAdd(finishedOf(moment.trace).byKey, key, () => ({ seenAt: [], places: new Map() }))
  const launchedAt = (k: number): Task | undefined =>
    (workload.tasks[k]?.acceptOrdinal ?? Infinity) <= moment.ordinal ? workload.tasks[k] : undefined
  let skipped = seenAt.findLastIndex((ordinal) => ordinal <= moment.ordinal) + 1
  for (let next = launchedAt(skipped); skipped === seenAt.length && next; next = launchedAt(skipped)) {
    if (places.has(next.id) || !isFinished(next.id)) break
    places.set(next.id, skipped)
    skipped = seenAt.push(moment.ordinal)
  }
  const ids: string[] = []
  for (let k = skipped, task = launchedAt(k); task; task = launchedAt((k += 1)))
    if ((places.get(task.id) ?? Infinity) >= skipped) ids.push(task.id)
  return { skipped, ids }
}

/** `others`: tasks of no job, which ran on agents before the scenario began. */
export function launchedTasks(moment: TraceMoment, framework: string, jobs: readonly TaskSpec[], lookup: Lookup) {
  const jobsById = groupBy(jobs, ({ id }) => id)
  const generation = generationAt(moment, framework)
  const skippedByJob = new Map<string, number>()
  const idsByJob = new Map<TaskSpec, Map<number, string>>(jobs.map((job) => [job, new Map()]))
  const others: Launch[] = []
  for (const workload of historyOf(moment).workloads) {
    if (workload.framework !== framework) continue
    const [own, twin] = jobsById.get(workload.id) ?? []
    const isFinished = (id: string): boolean =>
      own !== undefined && !twin && numberIn(own, id) >= 0 && lookup(id)?.state === 'TASK_FINISHED'
    const key = `${generation} ${workload.id} ${own !== undefined && !twin}`
    const { skipped, ids } = splitTasks(moment, workload, key, isFinished)
    skippedByJob.set(workload.id, skipped)
    for (const id of ids) {
      let hasOwner = false
      for (const jobId of [id, id.slice(0, id.lastIndexOf('-'))])
        for (const job of jobsById.get(jobId) ?? []) {
          const number = numberIn(job, id)
          if (number >= 0) idsByJob.get(job)?.set(number, id)
          hasOwner ||= number >= 0
        }
      const other = !hasOwner && lookup(id)
      if (other) others.push(other)
    }
  }
  const byJob = [...idsByJob].map(([job, ids]): JobLaunches => {
    const inOrder = [...ids].sort((a, b) => a[0] - b[0]).map(([, id]) => lookup(id))
    return { job, skipped: skippedByJob.get(job.id) ?? 0, tasks: inOrder.filter((task) => task !== null) }
  })
  return { byJob, others }
}
