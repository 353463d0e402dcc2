/**
 * Looks up the state of tasks and workloads at one trace record (`ordinal`), for the Overview. A step is one state in a
 * task's history. A topic is the app or job that a chapter of the Overview is about. A chapter may continue an
 * earlier one, its root.
 */
import { stepAt } from '../history/steps.ts'
import type { EndCause, InstanceCounts, RecordStamp, Task, TaskStep, Version } from '../history/types.ts'
import { isAppOrProcess } from './context.ts'
import { rootChapterOf } from './scan/scan.ts'
import type { ChapterLog, Topic } from './scan/types.ts'

/** Undefined until the master has heard of the task. */
export function taskStepAt({ steps }: Task, ordinal: number): TaskStep | undefined {
  return stepAt(steps, ordinal)
}

export function hasEnded(task: Task, ordinal: number): boolean {
  return taskStepAt(task, ordinal)?.state === 'ended'
}

/** Whether a task runs, has passed its checks, and is not about to be killed. */
export function isServing(step: TaskStep | undefined): boolean {
  return step?.state === 'running' && step.stopping === null
}

export function endCauseOfStep(step: TaskStep | undefined): EndCause | null {
  return step?.state === 'ended' ? step.end.cause : (step?.stopping ?? null)
}

/** Why a task has ended or is being stopped; null if it is neither. */
export function endCauseOf(task: Task, ordinal: number): EndCause | null {
  return endCauseOfStep(taskStepAt(task, ordinal))
}

/** Whether a task is killed because it came back after it had been given up or replaced. */
export function isKilledOnReturn(task: Task, ordinal: number): boolean {
  const cause = endCauseOf(task, ordinal)
  return cause === 'givenUp' || cause === 'surplus'
}

/** `serving` counts all versions, and `running` only the newest. Confirmed instances are neither cut off nor dead. */
export type TopicCounts = Omit<InstanceCounts, keyof RecordStamp>

export const NO_COUNTS: TopicCounts = {
  wanted: 0,
  running: 0,
  serving: 0,
  unconfirmed: 0,
  confirmedRunning: 0,
  old: 0,
  deploying: false,
  presence: 'present',
}

/** Sums up the parts of a job, one per kind of task. A job has no versions, so all serving tasks count as running. */
function jobCountsAt({ parts }: Topic, ordinal: number): TopicCounts {
  let [wanted, serving, confirmedRunning] = [0, 0, 0]
  for (const { spec, received } of parts) {
    const isKnownToScheduler = received !== null && received.ordinal <= ordinal
    const counts = isKnownToScheduler ? stepAt(received.workload.counts, ordinal) : undefined
    wanted += counts?.wanted ?? spec.count ?? 1
    serving += counts?.serving ?? 0
    confirmedRunning += counts?.confirmedRunning ?? 0
  }
  return { ...NO_COUNTS, wanted, serving, running: serving, confirmedRunning }
}

/** Undefined for an app or process that its scheduler has not stored yet. */
export function instanceCountsAt(topic: Topic, ordinal: number): TopicCounts | undefined {
  if (topic.kind === 'job') return jobCountsAt(topic, ordinal)
  const counts = stepAt(topic.workload?.counts ?? [], ordinal)
  const isOfOutsideScheduler = topic.kind === 'outside'
  return isOfOutsideScheduler ? (counts ?? NO_COUNTS) : counts
}

/** Whether fewer instances run than are wanted. */
export function hasTooFewRunning(topic: Topic, ordinal: number): boolean {
  const counts = instanceCountsAt(topic, ordinal)
  return counts !== undefined && counts.running < counts.wanted
}

export function versionAt(topic: Topic, ordinal: number): Version | undefined {
  return isAppOrProcess(topic) && topic.workload ? stepAt(topic.workload.versions, ordinal) : undefined
}

/** A chapter begins with its request, except that of an app in a group: its first event points back to the request. */
function requestOrdinalOf({ events, firstOrdinal }: ChapterLog): number {
  return events[0]?.sinceOrdinal ?? firstOrdinal
}

/** Returns the app version that the chapter's request created, unless it is the app's first version. */
export function versionCreatedBy(chapter: ChapterLog, ordinal: number): Version | undefined {
  const root = rootChapterOf(chapter)
  const hasRequest = root.origin !== 'loss'
  // A chapter becomes its app's current one when the scheduler accepts the request.
  const isAccepted = root.currentSinceOrdinal <= ordinal
  if (!root.topic || !hasRequest || !isAccepted) return undefined
  const version = versionAt(root.topic, ordinal)
  return version && version.ordinal >= requestOrdinalOf(root) && version.cause !== 'created' ? version : undefined
}

/**
 * The tasks of a workload's newest version that run and have passed their checks. Tasks that are about to be killed are
 * left out as surplus, but only if enough instances run.
 */
export function runningTasks(topic: Topic, ordinal: number): readonly Task[] {
  const newest = versionAt(topic, ordinal)?.number ?? 0
  const all = topic.tasks.filter((task) => taskStepAt(task, ordinal)?.state === 'running' && task.version >= newest)
  return hasTooFewRunning(topic, ordinal) ? all : all.filter((task) => isServing(taskStepAt(task, ordinal)))
}
