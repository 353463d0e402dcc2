/** Finds the tasks that explain a result, for the state machines beside it. */
import { isRollback } from '#facts/history/changes.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { stepAt, tasksUntil } from '#facts/history/steps.ts'
import type { Task, TaskStep, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Result } from './types.ts'

type Test = (step: TaskStep, task: Task) => boolean

const hasFailed: Test = (step) => step.state === 'ended' && !step.end.planned
const isLive: Test = ({ state }) => state !== 'ended' && state !== 'stopping' && state !== 'unreachable'
const isNotServing: Test = (step, task) =>
  isLive(step, task) && (step.state !== 'running' || step.discrepancy === 'dead')
const isLost: Test = (step, task) => step.state === 'unreachable' || hasFailed(step, task)
const isUntracked: Test = ({ discrepancy }) => discrepancy === 'stillRunning'

/** The subject's tasks that explain the result equally well, in order of launch. Empty if it has launched none. */
export function explainingTasks({ ordinal }: TraceMoment, subject: Workload, result: Result): readonly Task[] {
  const { chapter, period, waiting, isTrouble } = result
  const version = stepAt(subject.versions, ordinal)?.number
  const hasChanged: Test = (step) => step.ordinal >= period.change.ordinal
  const isNew: Test = (step, task) => task.acceptOrdinal >= period.ordinal && isLive(step, task)
  const isNewVersion: Test = (step, task) => task.version === version && isNew(step, task)
  const isRestored: Test = (step, task) => isRollback(stepAt(subject.versions, ordinal)) && isLive(step, task)
  const isNewlyLost: Test = (step, task) => step.ordinal >= period.ordinal && isLost(step, task)
  const hasJustStopped: Test = (step, task) => step.ordinal >= period.ordinal && !isLive(step, task)
  const tasks = tasksUntil(subject, ordinal)
  const passing = (test: Test): readonly Task[] =>
    tasks.filter((task) => test(stepAt(task.steps, ordinal) as TaskStep, task))
  const lastFailure = chapter.outcome === 'failing' ? passing(hasFailed).slice(-1) : []
  if (lastFailure.length > 0) return lastFailure
  const bestFirst = [
    ...(waiting ? [isNotServing, isNewlyLost, hasJustStopped] : []),
    // An earlier loss explains nothing once it has been replaced.
    ...(waiting && lacksInstances(subject, ordinal) ? [isLost] : []),
    ...(isTrouble && !result.affected ? [isUntracked] : []),
    isNewVersion,
    isNew,
    isRestored,
    hasChanged,
    isLive,
  ]
  for (const test of bestFirst) {
    const found = passing(test)
    if (found.length > 0) return found
  }
  return tasks
}
