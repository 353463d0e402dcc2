/** ExecutorProcess: the v0 driver of an executor. Actions named `call…` run its callbacks. Source: exec.cpp. */
import { and } from 'xstate'
import { isTerminal } from '#model/taskState.ts'
import type { Definition, Effects } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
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
    exited: { guard: 'isLinkToAgent', target: '.shuttingDown' },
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
          { guard: and(['isLinkToAgent', 'isCheckpointing']), target: 'disconnected' },
          { guard: 'isLinkToAgent', target: 'shuttingDown' },
        ],
      },
    },
    disconnected: {
      entry: 'startRecoveryTimer',
      exit: 'cancelRecoveryTimer',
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
        executorShutdownGrace: 'stopped', // A timer that `callShutdown` starts.
      },
    },
    stopped: { type: 'final', entry: 'endProcess' },
  },
})

const on = receiver<ExecDriverApi, 'execdriver'>()

const EFFECTS = {
  register: (api) => {
    const { agent, frameworkId, executorId } = api.data.input
    api.link(agent)
    api.send(agent, 'RegisterExecutorMessage', { frameworkId, executorId })
  },
  /** Registers with a restarted agent, with all tasks and updates that the agent may not have stored. */
  reregister: (api) => {
    const { input, tasks, updates } = api.data
    const { agent, frameworkId, executorId } = input
    api.link(agent)
    api.send(agent, 'ReregisterExecutorMessage', {
      executorId,
      frameworkId,
      tasks: [...tasks.values()],
      updates: [...updates.values()],
    })
  },
  callRegistered: on('ExecutorRegisteredMessage', (api, { body: { executorInfo, frameworkInfo, slaveInfo } }) =>
    common.callExecutor(api, 'registered', { executorInfo, frameworkInfo, slaveInfo }),
  ),
  callReregistered: on('ExecutorReregisteredMessage', (api, { body: { slaveInfo } }) =>
    common.callExecutor(api, 'reregistered', { slaveInfo }),
  ),
  callLaunch: on('RunTaskMessage', (api, { body: { task } }) => {
    api.data.tasks.set(task.taskId, task)
    common.callExecutor(api, 'launchTask', { task })
  }),
  /**
   * The v0 `killTask` callback has no kill policy. Mesos makes an exception for the docker executor, which gets the
   * message's policy. Source: exec.cpp, killTask.
   */
  callKill: on('KillTaskMessage', (api, { body: { taskId, killPolicy } }) => {
    common.callExecutor(api, 'killTask', { taskId, ...(killPolicy && api.data.input.docker ? { killPolicy } : {}) })
  }),
  sendUpdate: on('sendStatusUpdate', (api, event) => {
    const update = common.keepUpdate(api, event)
    api.send(api.data.input.agent, 'StatusUpdateMessage', { update, pid: api.id })
  }),
  sendMessage: on('sendFrameworkMessage', (api, { body: { data } }) => {
    const { agent, slaveId, frameworkId, executorId } = api.data.input
    api.send(agent, 'ExecutorToFrameworkMessage', { slaveId, frameworkId, executorId, data })
  }),
  /**
   * The docker executor's driver stops once the task's terminal update is acknowledged. Source: exec.cpp,
   * statusUpdateAcknowledgement.
   */
  forgetUpdate: on('StatusUpdateAcknowledgementMessage', (api, { body }) => {
    const { updates, input } = api.data
    const isTerminalUpdate = isTerminal(updates.get(body.uuid)?.status.state ?? '')
    common.forgetUpdate(api, body)
    if (isTerminalUpdate && input.docker) api.sendEvent(api.id, { type: 'stop' })
  }),
  ...common.COMMON_DRIVER_EFFECTS,
} satisfies Effects<ExecDriverApi>

export const EXEC_DRIVER: Definition = defineComponent<ExecDriverApi>({
  kind: 'execdriver',
  machine: driverMachine,
  data: common.execDriverData,
  effects: EFFECTS,
})
