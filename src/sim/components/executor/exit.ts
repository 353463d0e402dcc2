/** What every executor does when a task's process has exited: report the final state, and at last exit itself. */
import type { TaskExit } from '#model/messages/executorBodies.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { type ExecutorApi, SupervisedTask, timerNameOf, withTask } from './data.ts'
import { outOfMemoryStatus, memoryLimitMb, memoryMb } from './forcedFailures.ts'
import { stopChecks } from './health.ts'
import { sendStatus, type StatusDetails } from './supervise.ts'

/** Reports and returns the final state of a task whose process was reaped. Source: launcher/executor.cpp, reaped. */
export function reportEnd(api: ExecutorApi, task: SupervisedTask, end: TaskExit): string {
  const { taskId } = task.info
  stopChecks(api, task)
  api.cancelTimer(timerNameOf(api, task, 'killGrace'))
  api.cancelTimer(timerNameOf(api, task, 'maxCompletionTime'))
  api.data.tasks.delete(taskId)
  api.removeMachine(task.process)
  const { state: outOfMemoryState, ...limitation } = outOfMemoryOverrides(task, end)
  const state = outOfMemoryState ?? stateAtEnd(task, end.exitCode)
  // Once the default executor has killed one unhealthy task, it reports every further end as unhealthy.
  const isUnhealthy = task.unhealthy || (api.data.traits.runsTaskGroups && api.data.hasKilledUnhealthyTask)
  sendStatus(api, taskId, state, {
    message: api.data.traits.docker ? containerText(end) : commandText(end),
    ...(task.exceededMaxTime ? { reason: 'REASON_MAX_COMPLETION_TIME_REACHED' } : {}),
    ...(isUnhealthy ? { healthy: false } : {}),
    ...limitation,
  })
  return state
}

/** Handles the event `exit` for an executor with a single task, which `withTask` looks up. */
export const onExit = on(
  'exit',
  withTask((api, task, { body }: Received<'executor', 'exit'>) => reportEnd(api, task, body)),
)

function stateAtEnd(task: SupervisedTask, exitCode: number | null): string {
  if (task.exceededMaxTime) return 'TASK_FAILED'
  if (task.killed) return 'TASK_KILLED'
  return exitCode === 0 ? 'TASK_FINISHED' : 'TASK_FAILED'
}

/** Source: stout, WSTRINGIFY. */
function commandText({ exitCode, signal }: TaskExit): string {
  return signal === null ? `Command exited with status ${exitCode}` : `Command terminated with signal ${signal}`
}

/** Exit statuses of `docker run` for a container that a signal ended: 128 and the signal's number. */
const SIGNAL_STATUS: Readonly<Record<string, number>> = { Terminated: 143, Killed: 137 }

/**
 * The executor's child is `docker run`, which always exits by itself, also if a signal ended the container. Source:
 * docker/executor.cpp, _reaped.
 */
function containerText({ exitCode, signal }: TaskExit): string {
  return `Container exited with status ${signal === null ? exitCode : SIGNAL_STATUS[signal]}`
}

/** Status fields that override the usual ones if the task ran out of memory. Source: default_executor.cpp, waited. */
function outOfMemoryOverrides({ info }: SupervisedTask, end: TaskExit): StatusDetails & { readonly state?: string } {
  if (!end.outOfMemory) return {}
  const limitMb = memoryLimitMb(info)
  const limitation = outOfMemoryStatus(limitMb === Infinity ? memoryMb(info.resources) : limitMb)
  return { ...limitation, message: `${commandText(end)}: ${limitation.message}` }
}

/** Delay of a v0 executor's exit, so that its last update is sent first. Source: launcher/executor.cpp, reaped. */
const SELF_EXIT_MS = 1000
/**
 * Maximum wait of a v1 executor for acknowledgements before it exits. Source: launcher/executor.cpp, reaped;
 * default_executor.cpp, _shutdown.
 */
const FAIL_SAFE_MS = 60_000

export function waitToExit(api: ExecutorApi): void {
  if (!api.data.input.v1) return api.startTimer('selfExit', SELF_EXIT_MS)
  api.startTimer('selfExit', FAIL_SAFE_MS)
  if (api.data.unacknowledged === 0) api.sendEvent(api.id, { type: 'settled' })
}

/** Sends the executor's state machine `settled` when all updates are acknowledged. A v1 executor then exits. */
export function countAcknowledged(api: ExecutorApi): void {
  const { data } = api
  data.unacknowledged = Math.max(0, data.unacknowledged - 1)
  if (data.unacknowledged === 0) api.sendEvent(api.id, { type: 'settled' })
}

/** Stops the driver, and with it the process. */
export function stopDriver(api: ExecutorApi): void {
  api.send(api.data.input.driver, 'stop', {})
}
