/**
 * Checks whether an instance that its scheduler lists is really alive. The news of a task's end goes from the agent to
 * the master and on to the scheduler, and either can miss it. A task's `steps` are its states as the master knew them,
 * with the `discrepancy` 'dead' if in truth its process had ended. An ordinal is the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { isTerminal } from '#model/taskState.ts'
import { taskSeries, type TaskPoint } from '#model/trace/series.ts'
import { historyOf } from '../history/history.ts'
import { countStepsUntil, IN_FLIGHT_MS, stepAt, taskAt } from '../history/steps.ts'
import type { EndCause, TaskStep } from '../history/types.ts'
import { seriesLookup, taskPoint } from '../trace/seriesIndex.ts'
import { registrationStartOrdinal, registrationAt } from './registrations.ts'
import { schedulerDisconnectionCause, unreachableSince } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PlacedInstance } from './instances.ts'

export type Reality =
  | 'asListed' // The scheduler is right, or is about to get the news.
  | 'endKnownToMaster' // The task has ended, and only the scheduler has missed that.
  | 'endUnknownToMaster' // The process has ended, and the master has missed that too.
  | 'agentUnreachable'

/** Whether the scheduler believes that an instance runs, is still wanted, and has passed its checks. */
export const isServing = ({ stage, isOutgoing, lacks: pendingCheck }: PlacedInstance): boolean =>
  stage === 'running' && !isOutgoing && !pendingCheck

/** Returns a function that finds the `Reality` of each instance. Its calls share their look-ups. */
export function makeRealityCheck(moment: TraceMoment, framework: string, isSchedulerConnected: boolean) {
  const findMasterEntry = masterTaskLookup(moment, framework)
  const isEndKnownOnlyToMaster = (listed: PlacedInstance): boolean => {
    const taskId = representativeTask(moment, framework, listed.task)
    const inMaster = findMasterEntry(taskId)
    // A teardown ends tasks without status updates. If the framework later registers with a restarted master, it still
    // believes that these tasks serve, while the master has no entry for them.
    if (!inMaster) return isServing(listed) && endedDueTo('teardown', taskHistoryStepAt(moment, framework, listed.task))
    if (!isTerminal(inMaster.state)) return false
    if (!isSchedulerConnected) return true
    // A connected scheduler will correct its own list in a moment, unless it has missed the status update.
    return isServing(listed) && hasMissedEnd(moment, framework, taskId)
  }
  const history = historyOf(moment)
  // Most instances of a large app simply run, which is much cheaper to find out than who has missed an end.
  const mayHaveEnded = ({ task: id }: PlacedInstance): boolean => {
    const own = history.task(id, framework)
    const task = own?.workload.kind === 'pod' ? history.task(representativeTask(moment, framework, id), framework) : own
    const step = task && stepAt(task.steps, moment.ordinal)
    return step?.state !== 'running' || step.discrepancy === 'dead'
  }
  const unreachableCache = new Map<string, boolean>()
  return (listed: PlacedInstance): Reality => {
    const isInDoubt = (isServing(listed) || !isSchedulerConnected) && mayHaveEnded(listed)
    if (isInDoubt && isEndKnownOnlyToMaster(listed)) return 'endKnownToMaster'
    if (getOrAdd(unreachableCache, listed.agent, () => unreachableSince(moment, listed.agent) !== null))
      return 'agentUnreachable'
    return isInDoubt && isServing(listed) && isDeadUnnoticed(moment, framework, listed)
      ? 'endUnknownToMaster'
      : 'asListed'
  }
}

/** The master's view of a framework's tasks. Tasks of an earlier registration may have the same ids and are ignored. */
export function masterTaskLookup({ trace, ordinal }: TraceMoment, framework: string) {
  const registration = registrationAt(trace, 'framework', framework, ordinal)
  if (!registration) return () => null
  const startOrdinal = registrationStartOrdinal(trace, registration)
  const seriesOf = seriesLookup(trace, taskSeries(registration.key, ''))
  return (taskId: string): TaskPoint | null => {
    const series = seriesOf(taskId)
    if (!series) return null
    const index = trace.pointIndexAt(series, ordinal) // The newest of the task's recorded states, or -1.
    return index >= 0 && (series.ordinals[index] as number) >= startOrdinal ? taskPoint(trace, series, index) : null
  }
}

export function taskHistoryStepAt(moment: TraceMoment, framework: string, taskId: string): TaskStep | undefined {
  return stepAt(taskAt(historyOf(moment), framework, taskId, moment.ordinal)?.steps ?? [], moment.ordinal)
}

const endedDueTo = (cause: EndCause, step?: TaskStep): boolean => step?.state === 'ended' && step.end.cause === cause

/** The task that represents an instance. A pod outlives a container that finishes, so we then pick another one. */
export function representativeTask(moment: TraceMoment, framework: string, taskId: string): string {
  const history = historyOf(moment)
  const task = history.task(taskId, framework)
  if (task?.workload.kind !== 'pod') return taskId
  const containers = history.launchedBy(task.acceptOrdinal).filter(({ instance }) => instance === task.instance)
  return containers.find(({ steps }) => !endedDueTo('finished', stepAt(steps, moment.ordinal)))?.id ?? taskId
}

/** Whether the processes of an instance that its scheduler still lists ended without the master noticing then. */
export function isDeadUnnoticed(moment: TraceMoment, framework: string, listed: PlacedInstance): boolean {
  const task = historyOf(moment).task(representativeTask(moment, framework, listed.task), framework)
  if (!task) return false
  const count = countStepsUntil(task.steps, moment.ordinal)
  const [last, previous] = [task.steps[count - 1], task.steps[count - 2]]
  // The master has caught up with a death that it had missed. The scheduler, which still lists the task, has not.
  if (last?.state === 'ended') return previous?.discrepancy === 'dead'
  if (last?.discrepancy !== 'dead') return false
  if (task.workload.kind !== 'pod') return true
  // One dead container does not prove that a pod is dead, so we check all tasks that the instance has ever had.
  const containers = task.workload.tasks.filter(({ instance }) => instance === task.instance)
  const steps = containers.flatMap((container) => stepAt(container.steps, moment.ordinal) ?? [])
  return steps.every(({ state, discrepancy }) => state === 'ended' || discrepancy === 'dead')
}

/** Whether the scheduler missed an end that the master knows: it was disconnected then, or the update is overdue. */
function hasMissedEnd(moment: TraceMoment, framework: string, taskId: string): boolean {
  const step = taskHistoryStepAt(moment, framework, taskId)
  if (step?.state !== 'ended') return false
  const atEnd = { ...moment, ordinal: step.ordinal, at: step.atMs }
  return moment.at - step.atMs > IN_FLIGHT_MS || schedulerDisconnectionCause(atEnd, framework) !== null
}
