/**
 * Assembles the process-executor of BCS, Tencent's framework. The executor asks a daemon on its host to run processes
 * (`loops.ts`), and reports their states to Mesos. Source: docs/reference/bcs.md#task-states, #executor-states.
 */
import { secondsAt } from '#base/units.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import { on, type Received } from '../../../kernel/handlers.ts'
import type { Effects } from '../../../kernel/definition.ts'
import { defineComponent } from '../../define.ts'
import type { ExecutorInput } from '../../executor/input.ts'
import { type ExecutorApi, ExecutorData, ownTask } from './data.ts'
import * as health from './health.ts'
import { inspectRound, sendHeartbeats, startInspecting } from './inspectLoop.ts'
import { launch } from './launchLoop.ts'
import { daemonGone, onDaemonAnswer, requestTimedOut } from './loops.ts'
import { executorMachine } from './machine.ts'
import { sendToDaemon } from './requests.ts'
import { armShutdownRound, shutdownRound } from './shutdownLoop.ts'
import { taskMachine } from './taskMachine.ts'

/** Maximum wait for acknowledgements, and interval of the check whether the executor has finished. */
const ACK_WAIT_MS = 5000
const EXIT_POLL_MS = 1000

const MESOS_STATE_BY_MACHINE_STATE: Readonly<Record<string, string>> = {
  starting: 'TASK_STARTING',
  running: 'TASK_RUNNING',
  killing: 'TASK_KILLING',
  finish: 'TASK_FINISHED',
  failed: 'TASK_FAILED',
  error: 'TASK_ERROR',
}

/**
 * Sends a status update. Each task has only one pending update: a newer one replaces it, and a late acknowledgement of
 * the older one is ignored.
 */
function sendUpdate(api: ExecutorApi): void {
  const task = ownTask(api)
  const { input, pendingUpdates } = api.data
  const { framework, agent } = input
  const state = MESOS_STATE_BY_MACHINE_STATE[api.stateOf(api.id) ?? ''] ?? 'TASK_RUNNING'
  const uuid = api.uuid()
  const status: TaskStatus = {
    taskId: task.id,
    state,
    message: task.message,
    source: 'SOURCE_EXECUTOR',
    slaveId: input.slaveId,
    executorId: input.executorId,
    timestamp: Math.floor(secondsAt(api.now)),
    uuid,
    ...(task.healthy === null ? {} : { healthy: task.healthy }),
  }
  pendingUpdates.set(task.id, uuid)
  api.recordTask({ framework, task: task.id, agent, state, seenBy: 'executor', reason: null })
  api.send(input.driver, 'sendStatusUpdate', { status })
}

/** Handles an acknowledgement, if its task and uuid match a pending update. */
function forgetUpdate(api: ExecutorApi, event: Received<'executor', 'acknowledged'>): void {
  const { taskId, uuid } = event.body
  const { pendingUpdates } = api.data
  if (pendingUpdates.get(taskId) !== uuid) return
  pendingUpdates.delete(taskId)
  if (pendingUpdates.size === 0) api.sendEvent(api.id, { type: 'acknowledgedAll' })
}

/** Passes the scheduler's RELOAD and RESTART on to the daemon. */
function reloadOrRestart(api: ExecutorApi, event: Received<'executor', 'frameworkMessage'>): void {
  const command = event.body.data
  if (command !== 'RELOAD' && command !== 'RESTART') return
  const name = command === 'RELOAD' ? 'PUT /process/{id}/reload' : 'PUT /process/{id}/restart'
  for (const id of api.data.tasks.keys()) sendToDaemon(api, name, { id })
}

export const EXECUTOR_EFFECTS = {
  storeStartTime: (api) => {
    api.data.startedAt = api.now
  },
  launch: on('launchTaskGroup', launch),
  startInspecting,
  inspectRound,
  armShutdownRound,
  shutdownRound,
  onDaemonAnswer: on('200', onDaemonAnswer),
  requestTimedOut,
  daemonGone,
  markShutdownRequested: (api) => {
    api.data.isShutdownRequested = true
  },
  forgetUpdate: on('acknowledged', forgetUpdate),
  reloadOrRestart: on('frameworkMessage', reloadOrRestart),
  sendHeartbeats,
  scheduleHealthCheck: health.scheduleFirstCheck,
  runHealthCheck: health.check,
  onHealthResult: on('checked', health.checked),
  awaitAcknowledgements: (api) => {
    if (api.data.pendingUpdates.size === 0) api.sendEvent(api.id, { type: 'acknowledgedAll' })
    else api.startTimer('ackWait', ACK_WAIT_MS)
  },
  cancelAckWait: (api) => api.cancelTimer('ackWait'),
  /** Waits for the next tick of BCS' main loop, which checks every second since the start whether to exit. */
  exitSoon: (api) => {
    const uptimeMs = api.now - api.data.startedAt
    api.startTimer('exitLook', EXIT_POLL_MS - (uptimeMs % EXIT_POLL_MS))
  },
  exit: (api) => api.send(api.data.input.driver, 'stop', {}),
} satisfies Effects<ExecutorApi>

export const PROCESS_EXECUTOR = defineComponent<ExecutorApi>({
  kind: 'process-executor',
  machine: executorMachine,
  data: (input, scenario) => new ExecutorData(input as ExecutorInput, scenario),
  effects: EXECUTOR_EFFECTS,
})

/** The actions of the state machine that each task has. */
export const TASK_EFFECTS = {
  sendUpdate,
  shutDownGroup: (api) => void api.sendEvent(api.data.input.executorComponent, { type: 'taskEnded' }),
  startHealthChecks: health.startChecking,
} satisfies Effects<ExecutorApi>

export const PROCESS_EXECUTOR_TASK = defineComponent<ExecutorApi>({
  kind: 'process-executor/task',
  machine: taskMachine,
  effects: TASK_EFFECTS,
})
