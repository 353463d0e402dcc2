/**
 * Connects the executor of BCS (Tencent's Mesos framework) to its agent, through the v1 executor API. Unlike Mesos'
 * libraries, it retries its subscription forever, never resends unacknowledged updates, and has neither a heartbeat nor
 * a grace period. Actions named `call…` pass an event on to the executor.
 * Source: docs/reference/bcs.md#connections, #executor.
 */
import { devolve as fromV1, evolve as toV1 } from '#model/dialects.ts'
import type { TaskGroupInfo } from '#model/messages/objects.ts'
import type { Effects } from '../../../kernel/definition.ts'
import { receiver } from '../../../kernel/handlers.ts'
import { setupMachine, defineComponent } from '../../define.ts'
import type { ExecutorInput } from '../../executor/input.ts'
import { callAcknowledged, callRegistered, connect } from '../../executor/library.ts'
import { callExecutor, endProcess, type ExecDriverApi, execDriverData } from '../../executor/driverCommon.ts'
import { isAsImplemented } from './data.ts'

const SUBSCRIBE_AGAIN_MS = 1000

const driver = setupMachine<typeof EFFECTS, { readonly agent: string }, ExecutorInput>().extend({
  guards: { isLinkToAgent: ({ context, event }) => event.peer === context.agent },
})

/** Numeric events are the agent's HTTP statuses; `exited` means that the link to `peer` broke. */
export const driverMachine = driver.createMachine({
  id: 'processDriver',
  context: ({ input }) => ({ agent: input.agent }),
  initial: 'connecting',
  // A status update is dropped in every state but `subscribed`.
  on: { stop: '.stopped', sendStatusUpdate: {} },
  states: {
    connecting: { entry: 'connect', on: { connected: 'subscribing', refused: 'waiting' } },
    waiting: { entry: 'waitToSubscribe', on: { subscribeAgain: 'connecting' } },
    subscribing: {
      entry: 'subscribe',
      on: {
        SUBSCRIBED: { target: 'subscribed', actions: 'callRegistered' },
        SHUTDOWN: { actions: 'callShutdown' },
        400: 'waiting',
        403: 'waiting',
        503: 'waiting',
        exited: { guard: 'isLinkToAgent', target: 'waiting' },
      },
    },
    subscribed: {
      on: {
        LAUNCH_GROUP: { actions: 'callLaunchGroup' },
        ACKNOWLEDGED: { actions: 'callAcknowledged' },
        SHUTDOWN: { actions: 'callShutdown' },
        MESSAGE: { actions: 'callMessage' },
        HEARTBEAT: {},
        202: {},
        sendStatusUpdate: { actions: 'sendUpdate' },
        exited: { guard: 'isLinkToAgent', target: 'waiting' },
      },
    },
    stopped: { type: 'final', entry: 'endProcess' },
  },
})

const on = receiver<ExecDriverApi, 'execdriver'>()

const EFFECTS = {
  connect,
  subscribe: (api) => {
    const { agent, frameworkId, executorId } = api.data.input
    api.send(agent, 'SUBSCRIBE', { frameworkId, executorId, unacknowledgedTasks: [], unacknowledgedUpdates: [] })
  },
  waitToSubscribe: (api) => api.startTimer('subscribeAgain', SUBSCRIBE_AGAIN_MS),
  callRegistered: on('SUBSCRIBED', callRegistered),
  callLaunchGroup: on('LAUNCH_GROUP', (api, { body }) => {
    callExecutor(api, 'launchTaskGroup', { taskGroup: fromV1<TaskGroupInfo>(body.taskGroup) })
  }),
  callAcknowledged: on('ACKNOWLEDGED', callAcknowledged),
  callShutdown: (api) => callExecutor(api, 'shutdown', {}),
  /** BCS' design passes a framework message on, but its real code drops it. The scenario chooses between the two. */
  callMessage: on('MESSAGE', (api, { body: { data } }) => {
    const followsDesign = !isAsImplemented(api.scenario, api.data.input.framework)
    if (followsDesign) callExecutor(api, 'frameworkMessage', { data })
  }),
  /** Sends an update once. A lost one is covered by the next report, every 30 s. */
  sendUpdate: on('sendStatusUpdate', (api, { body }) => {
    const { agent, frameworkId, executorId } = api.data.input
    api.send(agent, 'UPDATE', { frameworkId, executorId, status: toV1(body.status) })
  }),
  endProcess,
} satisfies Effects<ExecDriverApi>

export const PROCESS_DRIVER = defineComponent<ExecDriverApi>({
  kind: 'process-driver',
  machine: driverMachine,
  data: execDriverData,
  effects: EFFECTS,
})
