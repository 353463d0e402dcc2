/**
 * Selects and counts the tasks of an app or job (`topic`) for the summary of an Overview chapter. A step is one state
 * in a task's history, and `cursor` is the index of the trace record that the summary describes.
 */
import type { Task } from '../../history/types.ts'
import { isAppOrProcess } from '../context.ts'
import { runningTasks, taskStepAt } from '../facts.ts'
import { groupBy } from '../phrases.ts'
import { mesosStateText } from '../rows/endings.ts'
import type { WorkloadContext } from './workloadStatus.ts'

export function tasksInStates({ topic, cursor }: WorkloadContext, ...states: readonly string[]): readonly Task[] {
  return topic.tasks.filter((task) => states.includes(taskStepAt(task, cursor)?.state ?? ''))
}

/** The tasks that run as far as the master knows, minus those that have died unnoticed, unless all of them have. */
export function tasksShownAsRunning({ topic, cursor }: WorkloadContext): readonly Task[] {
  const all = runningTasks(topic, cursor)
  const alive = all.filter((task) => taskStepAt(task, cursor)?.discrepancy !== 'dead')
  return alive.length > 0 ? alive : all
}

export function taskEnds(context: WorkloadContext) {
  return context.topic.tasks.flatMap((task) => {
    const step = taskStepAt(task, context.cursor)
    return step?.state === 'ended' ? [step.end] : []
  })
}

/** `2 finished, 1 killed` or `all finished` for a job; empty for an app. */
export function endCountsText(context: WorkloadContext): string {
  const { phrases, topic, state } = context
  if (isAppOrProcess(topic)) return ''
  const endsByState = [...groupBy(taskEnds(context), ({ status }) => mesosStateText(context, status))]
  const key = endsByState.length === 1 && state === 'ended' ? 'all' : 'counted'
  return phrases.words.series(endsByState.map(([name, ends]) => phrases.t(key, { count: ends.length, state: name })))
}
