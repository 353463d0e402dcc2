/** Finds the hop at which a launch has stopped: to the agent, to the executor, or on the way back to the scheduler. */
import type { SeenBy } from '#model/trace/records.ts'
import { historyOf } from '../history/history.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { StateChange } from '../trace/stateIndex.ts'
import { recordedStateAt } from './connections.ts'
import { findFrameworkTask } from '../history/taskLookup.ts'

const MAX_DELIVERY_MS = 1000
/** The master sends a launch within so many records of its first record of the task. */
const MAX_RECORDS_TO_LAUNCH = 8

export function launchedTask(moment: TraceMoment, framework: string, id: string): Task | undefined {
  return findFrameworkTask(historyOf(moment), moment.ordinal, framework, id)
}

/** Whether what follows from a record should have arrived by now. */
export function isOverdue({ trace, at }: TraceMoment, record = -1): boolean {
  return at - (trace.at[record] ?? at) > MAX_DELIVERY_MS
}

function recordsSeenBy({ trace, ordinal }: TraceMoment, { records }: Task, observer: SeenBy): readonly number[] {
  return records.filter((record) => record <= ordinal && trace.seenBy(record) === observer)
}

function isLaunchLost(moment: TraceMoment, task: Task): boolean {
  const { trace, ordinal } = moment
  const [staged = ordinal] = recordsSeenBy(moment, task, 'master')
  for (let sent = staged; sent < Math.min(ordinal, staged + MAX_RECORDS_TO_LAUNCH); sent += 1) {
    if (trace.typeOf(sent) !== 'sent' || !trace.nameAt(sent).startsWith('RunTask')) continue
    const outcome = trace.outcomeOrdinal[sent] ?? -1
    return outcome >= 0 && outcome <= ordinal && trace.typeOf(outcome) === 'lost'
  }
  return false
}

export const hasReachedAgent = (moment: TraceMoment, task: Task): boolean =>
  recordsSeenBy(moment, task, 'agent').length > 0

/** Whether the agent should have heard of a task by now, but has not. */
export function isLaunchUndelivered(moment: TraceMoment, task: Task): boolean {
  if (hasReachedAgent(moment, task)) return false
  return isOverdue(moment, task.acceptOrdinal) || isLaunchLost(moment, task)
}

/** Whether the agent has the task and a registered executor for it (`executor`), which has not begun the task. */
export function isExecutorIdle(moment: TraceMoment, task: Task, executor: StateChange | undefined): boolean {
  if (executor?.state !== 'running' || !isOverdue(moment, executor.ordinal)) return false
  if (recordsSeenBy(moment, task, 'executor').length > 0) return false
  // BCS' executor reports nothing before the process starts, but has a state machine for each of its tasks.
  const inBcsExecutor = recordedStateAt(moment, `executor:${task.executor}@${task.agent}/task:${task.id}`)
  return inBcsExecutor.state === null && isOverdue(moment, recordsSeenBy(moment, task, 'agent')[0])
}

/** For an instance that counts as launching: whether its executor has reported all its tasks as running. */
export function isStartUnreported(moment: TraceMoment, { acceptOrdinal, instance }: Task): boolean {
  const { trace } = moment
  const hasStarted = (task: Task): boolean => {
    const reports = recordsSeenBy(moment, task, 'executor')
    // BCS may start a process again within the same task.
    const lastStarting = reports.findLast((record) => trace.nameAt(record) === 'TASK_STARTING') ?? -1
    const running = reports.find((record) => record > lastStarting && trace.nameAt(record) === 'TASK_RUNNING')
    return isOverdue(moment, running)
  }
  const tasks = historyOf(moment)
    .launchedBy(acceptOrdinal)
    .filter((task) => task.instance === instance)
  return tasks.length > 0 && tasks.every(hasStarted)
}
