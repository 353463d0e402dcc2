/**
 * Finds the tasks that a trace record is about. `ordinal` is the record's index; later tasks are never returned.
 * `trace.bodyString` reads a field of the record's message.
 */
import { agentOf } from '#model/roles.ts'
import { findFrameworkTask, findTaskOnAgent } from '#facts/history/taskLookup.ts'
import type { Task } from '#facts/history/types.ts'
import type { Scan } from './scan.ts'

/** The driver of an executor is addressed as `execdriver:EXECUTOR@AGENT`. */
const EXECUTOR_DRIVER = 'execdriver:'

/** The tasks that have not ended, of the executor `EXECUTOR@AGENT`. */
export function tasksOfExecutor(scan: Scan, ordinal: number, address: string): readonly Task[] {
  const separator = address.lastIndexOf('@')
  const [executor, agent] = [address.slice(0, separator), address.slice(separator + 1)]
  return scan.history.liveTasksOfExecutor(agent, executor, ordinal)
}

/** The same for the state machine that an agent keeps of an executor, `AGENT/executor:EXECUTOR`. */
export function tasksOfExecutorMachine(scan: Scan, ordinal: number, machine: string): readonly Task[] {
  const [, agent = '', executor = ''] = /^([^/]+)\/executor:(.+)$/.exec(machine) ?? []
  return tasksOfExecutor(scan, ordinal, `${executor}@${agent}`)
}

/** The tasks of a KILL, a SHUTDOWN or a MESSAGE, on its way to the master, the agent or the executor. */
export function addressedTasks(scan: Scan, ordinal: number): readonly Task[] {
  const receiver = scan.receiverOf(ordinal)
  const taskId = scan.trace.bodyString(ordinal, 'taskId')
  if (taskId !== undefined) {
    const task =
      receiver === 'master'
        ? findFrameworkTask(scan.history, ordinal, scan.sendingFramework(ordinal), taskId)
        : findTaskOnAgent(scan, ordinal, agentOf(receiver) ?? receiver, taskId)
    return task ? [task] : []
  }
  // Without a task id, the message is for a whole executor.
  if (receiver.startsWith(EXECUTOR_DRIVER))
    return tasksOfExecutor(scan, ordinal, receiver.slice(EXECUTOR_DRIVER.length))
  const tasks = scan.history.tasksOfExecutor(scan.trace.bodyString(ordinal, 'executorId') ?? '', ordinal)
  // Several agents may have an executor with this id. For a call to the master, we assume the agent of its first task.
  const agent = receiver === 'master' ? tasks[0]?.agent : receiver
  return tasks.filter((task) => task.agent === agent)
}
