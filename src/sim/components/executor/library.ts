/**
 * The v1 library of an executor: subscribes to its agent, and again when the agent has restarted. Actions named `call…`
 * run its callbacks. Source: executor/executor.cpp, launcher/executor.cpp, default_executor.cpp.
 */
import { and } from 'xstate'
import { nextInt } from '#base/rng.ts'
import { devolve as fromV1, evolve as toV1 } from '#model/dialects.ts'
import type { TaskGroupInfo, TaskInfo } from '#model/messages/objects.ts'
import type { Definition, Effects } from '../../kernel/definition.ts'
import { receiver, type Received } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import type { ExecDriverApi } from './driverCommon.ts'
import * as common from './driverCommon.ts'

/** Interval in which an unanswered SUBSCRIBE is repeated. Source: launcher/executor.cpp, default_executor.cpp. */
const SUBSCRIBE_RETRY_MS = 1000
/** DEFAULT_HEARTBEAT_CALL_INTERVAL. Source: executor/executor.cpp. */
const HEARTBEAT_MS = 30 * 60_000

export const libraryMachine = common.execDriverSetup<typeof EFFECTS>().createMachine({
  id: 'execlibrary',
  context: common.execDriverContext,
  initial: 'connecting',
  // Without a subscription, a status update is only kept. The next SUBSCRIBE carries it.
  on: { sendStatusUpdate: { actions: 'keepUpdate' }, SHUTDOWN: '.shuttingDown', stop: '.stopped' },
  states: {
    connecting: { entry: 'connect', on: { connected: 'subscribing', refused: 'shuttingDown' } },
    subscribing: {
      entry: 'subscribe',
      exit: 'cancelSubscribeRetry',
      on: {
        subscribeRetry: { actions: 'subscribe' },
        SUBSCRIBED: { target: 'subscribed', actions: 'callRegistered' },
        exited: [
          { guard: and(['isLinkToAgent', 'isCheckpointing']), target: 'disconnected' },
          { guard: 'isLinkToAgent', target: 'shuttingDown' },
        ],
      },
    },
    subscribed: {
      entry: 'armHeartbeat',
      exit: 'cancelHeartbeat',
      on: {
        sendStatusUpdate: { actions: 'sendUpdate' },
        sendFrameworkMessage: { actions: 'sendMessage' },
        LAUNCH: { actions: 'callLaunch' },
        LAUNCH_GROUP: { actions: 'callLaunchGroup' },
        KILL: { actions: 'callKill' },
        ACKNOWLEDGED: { actions: 'callAcknowledged' },
        MESSAGE: { actions: 'callMessage' },
        HEARTBEAT: {},
        202: {}, // The agent's HTTP response to an accepted call.
        heartbeat: { actions: 'sendHeartbeat' },
        exited: [
          { guard: and(['isLinkToAgent', 'isCheckpointing']), target: 'disconnected' },
          { guard: 'isLinkToAgent', target: 'shuttingDown' },
        ],
      },
    },
    // Reconnects at once, then after random waits. Source: executor/executor.cpp, backoff.
    disconnected: {
      entry: ['startRecoveryTimer', 'connect'],
      exit: ['cancelRecoveryTimer', 'cancelConnectDelay'],
      on: {
        connectDelay: { actions: 'connect' },
        connected: 'subscribing',
        refused: { actions: 'startConnectDelay' },
        recoveryTimeout: 'shuttingDown',
      },
    },
    // Acknowledgements are still handled: the executor ends when its last updates are stored.
    shuttingDown: {
      entry: 'callShutdown', // Also starts the timer `executorShutdownGrace`.
      on: {
        sendStatusUpdate: { actions: 'sendUpdate' },
        ACKNOWLEDGED: { actions: 'callAcknowledged' },
        SHUTDOWN: {},
        executorShutdownGrace: 'stopped',
      },
    },
    stopped: { type: 'final', entry: 'endProcess' },
  },
})

/** Agent and executor are on one host, so a connection fails at once if the agent does not run. */
export function connect(api: ExecDriverApi): void {
  const up = api.isUp(api.data.input.agent)
  if (up) api.link(api.data.input.agent)
  api.sendEvent(api.id, { type: up ? 'connected' : 'refused' })
}

function subscribe(api: ExecDriverApi): void {
  const { input, tasks, updates } = api.data
  const { agent, frameworkId, executorId } = input
  api.send(agent, 'SUBSCRIBE', {
    frameworkId,
    executorId,
    unacknowledgedTasks: [...tasks.values()].map((task) => toV1(task)),
    unacknowledgedUpdates: [...updates.values()].map(({ status }) => ({ status: toV1(status) })),
  })
  api.startTimer('subscribeRetry', SUBSCRIBE_RETRY_MS)
}

export function callRegistered(api: ExecDriverApi, event: Received<'execdriver', 'SUBSCRIBED'>): void {
  const { executorInfo, frameworkInfo, agentInfo } = event.body
  common.callExecutor(api, 'registered', { executorInfo, frameworkInfo, slaveInfo: agentInfo })
}

export function callAcknowledged(api: ExecDriverApi, event: Received<'execdriver', 'ACKNOWLEDGED'>): void {
  common.forgetUpdate(api, event.body)
  common.callExecutor(api, 'acknowledged', event.body)
}

function armHeartbeat(api: ExecDriverApi): void {
  api.startTimer('heartbeat', HEARTBEAT_MS, { type: 'heartbeat' }, { isBackground: true })
}

const on = receiver<ExecDriverApi, 'execdriver'>()

const EFFECTS = {
  connect,
  startConnectDelay: (api) => api.startTimer('connectDelay', nextInt(api.rng, 0, api.data.input.reconnectBackoffMs)),
  cancelConnectDelay: (api) => api.cancelTimer('connectDelay'),
  subscribe,
  cancelSubscribeRetry: (api) => api.cancelTimer('subscribeRetry'),
  callRegistered: on('SUBSCRIBED', callRegistered),
  callLaunch: on('LAUNCH', (api, event) => {
    const task = fromV1<TaskInfo>(event.body.task)
    api.data.tasks.set(task.taskId, task)
    common.callExecutor(api, 'launchTask', { task })
  }),
  callLaunchGroup: on('LAUNCH_GROUP', (api, event) => {
    const taskGroup = fromV1<TaskGroupInfo>(event.body.taskGroup)
    for (const task of taskGroup.tasks) api.data.tasks.set(task.taskId, task)
    common.callExecutor(api, 'launchTaskGroup', { taskGroup })
  }),
  callKill: on('KILL', (api, { body: { taskId, killPolicy } }) => {
    common.callExecutor(api, 'killTask', { taskId, ...(killPolicy ? { killPolicy } : {}) })
  }),
  callAcknowledged: on('ACKNOWLEDGED', callAcknowledged),
  keepUpdate: on('sendStatusUpdate', common.keepUpdate),
  sendUpdate: on('sendStatusUpdate', (api, event) => {
    const { agent, frameworkId, executorId } = api.data.input
    const { status } = common.keepUpdate(api, event)
    api.send(agent, 'UPDATE', { frameworkId, executorId, status: toV1(status) })
  }),
  sendMessage: on('sendFrameworkMessage', (api, { body: { data } }) => {
    const { agent, frameworkId, executorId } = api.data.input
    api.send(agent, 'MESSAGE', { frameworkId, executorId, data })
  }),
  armHeartbeat,
  cancelHeartbeat: (api) => api.cancelTimer('heartbeat'),
  sendHeartbeat: (api) => {
    const { agent, frameworkId, executorId } = api.data.input
    api.send(agent, 'HEARTBEAT', { frameworkId, executorId })
    armHeartbeat(api)
  },
  ...common.COMMON_DRIVER_EFFECTS,
} satisfies Effects<ExecDriverApi>

export const EXEC_LIBRARY: Definition = defineComponent<ExecDriverApi>({
  kind: 'exec-library',
  machine: libraryMachine,
  data: common.execDriverData,
  effects: EFFECTS,
})
