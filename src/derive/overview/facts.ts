/** What the history says about the tasks and workloads of chapters, at a record. */
import { stepAt } from '../history/steps.ts'
import type { Counts, EndCause, TaskStep, Version } from '../history/types.ts'
import { rootOf } from './scan/scan.ts'
import type { ChapterLog, Task, Workload } from './scan/types.ts'

/** Undefined until the history knows the task. */
export function stepOf({ history }: Task, ordinal: number): TaskStep | undefined {
  return history ? stepAt(history.steps, ordinal) : undefined
}

export function hasEnded(task: Task, ordinal: number): boolean {
  return stepOf(task, ordinal)?.state === 'ended'
}

/** Whether a task runs, has passed its checks, and is not about to be killed. */
export function isServing(step: TaskStep | undefined): boolean {
  return step?.state === 'running' && step.stopping === null
}

export function causeIn(step: TaskStep | undefined): EndCause | null {
  return step?.state === 'ended' ? step.end.cause : (step?.stopping ?? null)
}

/** Why a task has ended or is being stopped; null if it is neither. */
export function endCauseOf(task: Task, ordinal: number): EndCause | null {
  return causeIn(stepOf(task, ordinal))
}

/** Whether a task is killed because it came back after it had been given up or replaced. */
export function isKilledOnReturn(task: Task, ordinal: number): boolean {
  const cause = endCauseOf(task, ordinal)
  return cause === 'givenUp' || cause === 'surplus'
}

/** Undefined before the workload exists. */
export function countsAt({ id, history, counts }: Workload, ordinal: number): Counts | undefined {
  return stepAt(id === '' ? counts : (history?.counts ?? []), ordinal)
}

/** Whether fewer instances run than are wanted. */
export function isShort(workload: Workload, ordinal: number): boolean {
  const counts = countsAt(workload, ordinal)
  return counts !== undefined && counts.running < counts.wanted
}

export function versionAt({ id, history }: Workload, ordinal: number): Version | undefined {
  return id === '' || !history ? undefined : stepAt(history.versions, ordinal)
}

/** The definition that the request of a chapter made, if it replaces an earlier one. */
export function newVersionOf(chapter: ChapterLog, ordinal: number): Version | undefined {
  const { workload, first, opened, origin, events } = rootOf(chapter)
  if (!workload || origin === 'loss' || opened > ordinal) return undefined
  // The apps of a group get their chapters with the answer, after their definitions were stored.
  const since = events[0]?.since ?? first
  const version = workload.history?.versions.findLast((one) => one.ordinal >= since && one.ordinal <= ordinal)
  return workload.id !== '' && version?.cause !== 'created' ? version : undefined
}

/** The tasks of a workload's newest version that run and have passed their checks, without surplus ones. */
export function runningTasks(workload: Workload, ordinal: number): readonly Task[] {
  const newest = versionAt(workload, ordinal)?.number ?? 0
  const all = workload.tasks.filter(
    (task) => stepOf(task, ordinal)?.state === 'running' && (task.history?.version ?? 0) >= newest,
  )
  const staying = all.filter((task) => isServing(stepOf(task, ordinal)))
  return isShort(workload, ordinal) ? all : staying
}
