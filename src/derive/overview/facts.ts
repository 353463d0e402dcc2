/**
 * Looks up the state of tasks and workloads at one trace record (`ordinal`), for the Overview. A step is one state in a
 * task's history. A topic is the app or job that a chapter of the Overview is about.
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

export type TopicCounts = Omit<InstanceCounts, keyof RecordStamp>

export const NO_COUNTS: TopicCounts = {
  wanted: 0,
  running: 0,
  serving: 0,
  unconfirmed: 0,
  confirmed: 0,
  old: 0,
  deploying: false,
  presence: 'present',
}

/**
 * A job has one part for each kind of task that was submitted. It has no versions, so all serving tasks count as
 * running.
 */
function jobCountsAt({ parts }: Topic, ordinal: number): TopicCounts {
  let [wanted, serving, confirmed] = [0, 0, 0]
  for (const { spec, taken } of parts) {
    const isKnownToScheduler = taken !== null && taken.ordinal <= ordinal
    const counts = isKnownToScheduler ? stepAt(taken.workload.counts, ordinal) : undefined
    wanted += counts?.wanted ?? spec.count ?? 1
    serving += counts?.serving ?? 0
    confirmed += counts?.confirmed ?? 0
  }
  return { ...NO_COUNTS, wanted, serving, running: serving, confirmed }
}

/** Undefined for an app or process that its scheduler has not stored yet. */
export function instanceCountsAt(topic: Topic, ordinal: number): TopicCounts | undefined {
  if (topic.kind === 'job') return jobCountsAt(topic, ordinal)
  const counts = stepAt(topic.workload?.counts ?? [], ordinal)
  return isAppOrProcess(topic) ? counts : (counts ?? NO_COUNTS)
}

/** Whether fewer instances run than are wanted. */
export function hasTooFewRunning(topic: Topic, ordinal: number): boolean {
  const counts = instanceCountsAt(topic, ordinal)
  return counts !== undefined && counts.running < counts.wanted
}

export function versionAt(topic: Topic, ordinal: number): Version | undefined {
  return isAppOrProcess(topic) && topic.workload ? stepAt(topic.workload.versions, ordinal) : undefined
}

/** Returns the app version that the chapter's request created, unless it is the app's first version. */
export function versionCreatedBy(chapter: ChapterLog, ordinal: number): Version | undefined {
  const { topic, firstOrdinal, openedOrdinal, origin, events } = rootChapterOf(chapter)
  const isRequestAccepted = origin !== 'loss' && openedOrdinal <= ordinal
  if (!topic || !isAppOrProcess(topic) || !isRequestAccepted) return undefined
  // An app in a group gets its chapter only after its version was stored. Its first event points back to the request.
  const requestOrdinal = events[0]?.sinceOrdinal ?? firstOrdinal
  const version = versionAt(topic, ordinal)
  return version && version.ordinal >= requestOrdinal && version.cause !== 'created' ? version : undefined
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
