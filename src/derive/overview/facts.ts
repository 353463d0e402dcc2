/**
 * Looks up the state of tasks and workloads at one trace record (`ordinal`), for the Overview. A step is one state in a
 * task's history. A topic is the app or job that a chapter of the Overview is about; its `id` is empty for a job.
 */
import { stepAt } from '../history/steps.ts'
import type { InstanceCounts, EndCause, RecordStamp, Task, TaskStep, Version } from '../history/types.ts'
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

/** Undefined before the scheduler has stored an app. A job wants its tasks even before its scheduler has heard of them. */
export function instanceCountsAt({ kind, workload, parts }: Topic, ordinal: number): TopicCounts | undefined {
  if (kind !== 'job') return stepAt(workload?.counts ?? [], ordinal) ?? (kind === 'outside' ? NO_COUNTS : undefined)
  let [wanted, running, confirmed] = [0, 0, 0]
  for (const { spec, taken } of parts) {
    const counts = taken && taken.ordinal <= ordinal ? stepAt(taken.workload.counts, ordinal) : undefined
    wanted += counts?.wanted ?? spec.count ?? 1
    running += counts?.serving ?? 0
    confirmed += counts?.confirmed ?? 0
  }
  return { ...NO_COUNTS, wanted, running, confirmed, serving: running }
}

/** Whether fewer instances run than are wanted. */
export function hasTooFewRunning(topic: Topic, ordinal: number): boolean {
  const counts = instanceCountsAt(topic, ordinal)
  return counts !== undefined && counts.running < counts.wanted
}

export function versionAt({ id, workload }: Topic, ordinal: number): Version | undefined {
  return id === '' || !workload ? undefined : stepAt(workload.versions, ordinal)
}

/** Returns the app version that the chapter's request created, unless it is the app's first version. */
export function versionCreatedBy(chapter: ChapterLog, ordinal: number): Version | undefined {
  const { topic, first, opened, origin, events } = rootChapterOf(chapter)
  if (!topic || origin === 'loss' || opened > ordinal) return undefined
  // The apps of a group get their chapters with the answer, after their definitions were stored.
  const since = events[0]?.since ?? first
  const version = topic.workload?.versions.findLast((one) => one.ordinal >= since && one.ordinal <= ordinal)
  return topic.id !== '' && version?.cause !== 'created' ? version : undefined
}

/** The tasks of a workload's newest version that run and have passed their checks, without surplus ones. */
export function runningTasks(topic: Topic, ordinal: number): readonly Task[] {
  const newest = versionAt(topic, ordinal)?.number ?? 0
  const all = topic.tasks.filter((task) => taskStepAt(task, ordinal)?.state === 'running' && task.version >= newest)
  const staying = all.filter((task) => isServing(taskStepAt(task, ordinal)))
  return hasTooFewRunning(topic, ordinal) ? all : staying
}
