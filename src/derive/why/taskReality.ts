/**
 * Checks what a scheduler believes about an instance against the run's history, in which each task has a list of steps:
 * its states as the master knew them, with a `discrepancy` wherever the master was wrong.
 */
import { getOrAdd } from '#base/collections.ts'
import { isTerminal } from '#model/taskState.ts'
import { taskSeries, type TaskPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS, stepAt, stepsUntil, taskAt } from '../history/steps.ts'
import type { TaskStep } from '../history/types.ts'
import { taskPoint } from '../trace/seriesIndex.ts'
import { registrationStartOrdinal, registrationAt } from './registrations.ts'
import { schedulerConnectionCause, unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PlacedInstance } from './instances.ts'

/** The truth about an instance that its scheduler lists. The master knows of an 'ended' one, but not of a 'dead' one. */
export type Reality = 'asListed' | 'ended' | 'agentUnreachable' | 'dead'

export const isServing = ({ stage, isOutgoing, lacks }: PlacedInstance): boolean =>
  stage === 'running' && !isOutgoing && !lacks

/** Returns a function that finds the `Reality` of each instance. Its calls share their look-ups. */
export function makeRealityCheck(moment: TraceMoment, framework: string, isSchedulerConnected: boolean) {
  const taskInMaster = masterTaskLookup(moment, framework)
  const hasEnded = (listed: PlacedInstance): boolean => {
    const task = decidingTask(moment, framework, listed.task)
    const inMaster = taskInMaster(task)
    if (!inMaster) return isTornDown(moment, framework, listed)
    if (!isTerminal(inMaster.state)) return false
    // A connected scheduler is about to get the update, so its count stands unless it has missed that update.
    return !isSchedulerConnected || (isServing(listed) && hasMissedEnd(moment, framework, task))
  }
  const isUnreachableByAgent = new Map<string, boolean>()
  return (listed: PlacedInstance): Reality => {
    if (hasEnded(listed)) return 'ended'
    if (getOrAdd(isUnreachableByAgent, listed.agent, () => unreachableSince(moment, listed.agent) !== null))
      return 'agentUnreachable'
    return isServing(listed) && isDeadUnnoticed(moment, framework, listed) ? 'dead' : 'asListed'
  }
}

/** The master's view of a framework's tasks. Tasks of an earlier registration may have the same ids and are ignored. */
export function masterTaskLookup({ trace, ordinal }: TraceMoment, framework: string) {
  const registration = registrationAt(trace, 'framework', framework, ordinal)
  if (!registration) return () => null
  const startOrdinal = registrationStartOrdinal(trace, registration)
  return (task: string): TaskPoint | null => {
    const series = trace.series.get(taskSeries(registration.key, task))
    if (!series) return null
    const index = trace.pointAt(series, ordinal) // The newest of the task's recorded states, or -1.
    return index >= 0 && (series.ordinals[index] as number) >= startOrdinal ? taskPoint(trace, series, index) : null
  }
}

export function stepOfTask(moment: TraceMoment, framework: string, task: string): TaskStep | undefined {
  return stepAt(taskAt(historyOf(moment), framework, task, moment.ordinal)?.steps ?? [], moment.ordinal)
}

/** Returns the task whose end ends the instance. In a pod that is a container that has not finished, if there is one. */
function decidingTask(moment: TraceMoment, framework: string, taskId: string): string {
  const history = historyOf(moment)
  const task = history.task(taskId, framework)
  if (task?.workload.kind !== 'pod') return taskId
  const containers = history.launchedBy(task.acceptOrdinal).filter(({ instance }) => instance === task.instance)
  const hasFinished = (step?: TaskStep): boolean => step?.state === 'ended' && step.end.cause === 'finished'
  return containers.find(({ steps }) => !hasFinished(stepAt(steps, moment.ordinal)))?.id ?? taskId
}

/** Whether the processes of an instance have ended without the master's knowledge (the discrepancy 'dead'). */
export function isDeadUnnoticed(moment: TraceMoment, framework: string, { task }: PlacedInstance): boolean {
  const deciding = historyOf(moment).task(decidingTask(moment, framework, task), framework)
  const [last, previous] = stepsUntil(deciding?.steps ?? [], moment.ordinal).toReversed()
  // A death that the master has only just heard of counts as unnoticed, since the scheduler has yet to hear of it.
  if (last?.state === 'ended') return previous?.discrepancy === 'dead'
  if (!deciding || last?.discrepancy !== 'dead') return false
  if (deciding.workload.kind !== 'pod') return true
  // A pod lives as long as one of its containers does.
  const tasks = deciding.workload.tasks.filter(({ instance }) => instance === deciding.instance)
  const steps = tasks.flatMap((container) => stepAt(container.steps, moment.ordinal) ?? [])
  return steps.every(({ state, discrepancy }) => state === 'ended' || discrepancy === 'dead')
}

/** A teardown sends no updates, and a restarted master accepts the removed framework again, without its tasks. */
function isTornDown(moment: TraceMoment, framework: string, placed: PlacedInstance): boolean {
  const step = isServing(placed) ? stepOfTask(moment, framework, placed.task) : undefined
  return step?.state === 'ended' && step.end.cause === 'teardown'
}

/** Whether the scheduler has missed an end that the master knows: it was disconnected then, or the update is overdue. */
function hasMissedEnd(moment: TraceMoment, framework: string, task: string): boolean {
  const step = stepOfTask(moment, framework, task)
  if (step?.state !== 'ended') return false
  const atEnd = { ...moment, ordinal: step.ordinal, at: step.atMs }
  return moment.at - step.atMs > IN_FLIGHT_MS || schedulerConnectionCause(atEnd, framework) !== null
}
