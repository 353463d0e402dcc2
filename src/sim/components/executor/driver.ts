/** ExecutorProcess: the v0 driver of an executor. Source: exec.cpp. */
import { and } from 'xstate'
import { isTerminal } from '#model/taskState.ts'
import type { Definition, Effects } from '../../kernel/definition.ts'
import { type Received, receiver } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import type { ExecDriverApi } from './driverCommon.ts'
import * as common from './driverCommon.ts'

export const driverMachine = common.execDriverSetup<typeof EFFECTS>().createMachine({
  id: 'execdriver',
  context: common.execDriverContext,
  initial: 'registering',
  on: {
    sendStatusUpdate: { actions: 'sendUpdate' },
    sendFrameworkMessage: { actions: 'sendMessage' },
    StatusUpdateAcknowledgementMessage: { actions: 'forgetUpdate' },
    KillTaskMessage: { actions: 'callKill' },
    ReconnectExecutorMessage: { actions: 'reregister' },
    ShutdownExecutorMessage: '.shuttingDown',
    exited: { guard: 'isAgent', target: '.shuttingDown' },
    stop: '.stopped',
  },
  states: {
    registering: {
      entry: 'register',
      on: { ExecutorRegisteredMessage: { target: 'connected', actions: 'callRegistered' } },
    },
    connected: {
      on: {
        RunTaskMessage: { actions: 'callLaunch' },
        FrameworkToExecutorMessage: { actions: 'callMessage' },
        exited: [
          { guard: and(['isAgent', 'checkpoints']), target: 'disconnected' },
          { guard: 'isAgent', target: 'shuttingDown' },
        ],
      },
    },
    disconnected: {
      entry: 'waitForAgent',
      exit: 'stopWaiting',
      on: {
        ExecutorReregisteredMessage: { target: 'connected', actions: 'callReregistered' },
        exited: {},
        recoveryTimeout: 'shuttingDown',
      },
    },
    // All further messages of the agent are ignored.
    shuttingDown: {
      entry: 'callShutdown',
      on: {
        StatusUpdateAcknowledgementMessage: {},
        KillTaskMessage: {},
        ReconnectExecutorMessage: {},
        ShutdownExecutorMessage: {},
        exited: {},
        executorShutdownGrace: 'stopped',
      },
    },
    stopped: { type: 'final', entry: 'endProcess' },
  },
})

function register(api: ExecDriverApi): void {
  const { agent, frameworkId, executorId } = api.data.input
  common.linkAgent(api)
  api.send(agent, 'RegisterExecutorMessage', { frameworkId, executorId })
}

/** Registers with a restarted agent, with all tasks and updates that the agent may not have stored. */
function reregister(api: ExecDriverApi): void {
  const { input, tasks, updates } = api.data
  const { agent, frameworkId, executorId } = input
  common.linkAgent(api)
  api.send(agent, 'ReregisterExecutorMessage', {
    executorId,
    frameworkId,
    tasks: [...tasks.values()],
    updates: [...updates.values()],
  })
}

function callLaunch(api: ExecDriverApi, event: Received<'execdriver', 'RunTaskMessage'>): void {
  const { task } = event.body
  api.data.tasks.set(task.taskId, task)
  common.callExecutor(api, 'launchTask', { task })
}

/**
 * Calls the executor to kill a task. A v0 callback has no kill policy: only the docker executor gets that of the KILL.
 * Source: exec.cpp, killTask.
 */
function callKill(api: ExecDriverApi, event: Received<'execdriver', 'KillTaskMessage'>): void {
  const { taskId, killPolicy } = event.body
  common.callExecutor(api, 'killTask', { taskId, ...(killPolicy && api.data.input.docker ? { killPolicy } : {}) })
}

function sendUpdate(api: ExecDriverApi, event: Received<'execdriver', 'sendStatusUpdate'>): void {
  const update = common.keepUpdate(api, event)
  api.send(api.data.input.agent, 'StatusUpdateMessage', { update, pid: api.id })
}

/**
 * Handles an acknowledgement. After that of the last update the docker executor's driver stops. Source: exec.cpp,
 * statusUpdateAcknowledgement.
 */
function noteAcknowledged(
  api: ExecDriverApi,
  { body }: Received<'execdriver', 'StatusUpdateAcknowledgementMessage'>,
): void {
  const { updates, input } = api.data
  const ends = isTerminal(updates.get(body.uuid)?.status.state ?? '')
  common.forgetUpdate(api, body)
  if (ends && input.docker) api.sendEvent(api.id, { type: 'stop' })
}

const on = receiver<ExecDriverApi, 'execdriver'>()

const EFFECTS = {
  register,
  reregister,
  callRegistered: on('ExecutorRegisteredMessage', (api, { body: { executorInfo, frameworkInfo, slaveInfo } }) =>
    common.callExecutor(api, 'registered', { executorInfo, frameworkInfo, slaveInfo }),
  ),
  callReregistered: on('ExecutorReregisteredMessage', (api, { body: { slaveInfo } }) =>
    common.callExecutor(api, 'reregistered', { slaveInfo }),
  ),
  callLaunch: on('RunTaskMessage', callLaunch),
  callKill: on('KillTaskMessage', callKill),
  sendUpdate: on('sendStatusUpdate', sendUpdate),
  sendMessage: on('sendFrameworkMessage', (api, { body: { data } }) => {
    const { agent, slaveId, frameworkId, executorId } = api.data.input
    api.send(agent, 'ExecutorToFrameworkMessage', { slaveId, frameworkId, executorId, data })
  }),
  forgetUpdate: on('StatusUpdateAcknowledgementMessage', noteAcknowledged),
  ...common.COMMON_DRIVER_EFFECTS,
} satisfies Effects<ExecDriverApi>

export const EXEC_DRIVER: Definition = defineComponent<ExecDriverApi>({
  kind: 'execdriver',
  machine: driverMachine,
  data: common.execDriverData,
  effects: EFFECTS,
})
