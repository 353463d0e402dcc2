/**
 * The agent's lifecycle; `agent.ts` implements the actions. Capitalized events are messages or signals, the others
 * timers and internal events. `exited` means that the link to `event.peer` broke. Source: slave.cpp.
 */
import { isMessage } from '../../kernel/handlers.ts'
import { assign } from 'xstate'
import type { AgentSpec } from '#model/scenario/types.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { setupMachine } from '../define.ts'
import { MASTER } from '../detector.ts'
import type { AGENT_EFFECTS } from './agent.ts'

interface AgentContext {
  /** Null until a master has registered the agent. */
  readonly slaveId: string | null
}

/** The agent id in a registration message, or null. */
function slaveIdOf(event: SimEvent): string | null {
  const isRegistered =
    isMessage(event, 'agent', 'SlaveRegisteredMessage') || isMessage(event, 'agent', 'SlaveReregisteredMessage')
  return isRegistered ? event.body.slaveId : null
}

const agent = setupMachine<typeof AGENT_EFFECTS, AgentContext, AgentSpec>().extend({
  actions: {
    storeAssignedId: assign({ slaveId: ({ event }) => slaveIdOf(event) }),
    storeRecoveredId: assign({ slaveId: ({ event }) => (event['slaveId'] as string | null | undefined) ?? null }),
  },
  guards: {
    fromMaster: ({ event }) => event.from === MASTER,
    hasLeader: ({ event }) => event['leader'] === MASTER,
    isLinkToMaster: ({ event }) => event.peer === MASTER,
    masterSeesDisconnected: ({ event }) => isMessage(event, 'agent', 'PingSlaveMessage') && !event.body.connected,
    isFirstId: ({ context, event }) => event.from === MASTER && context.slaveId === null,
    isOwnId: ({ context, event }) => event.from === MASTER && context.slaveId === slaveIdOf(event),
    hasId: ({ context }) => context.slaveId !== null,
  },
})

const fromMaster = <const A extends string>(...actions: readonly A[]) => ({ guard: 'fromMaster' as const, actions })

/** Messages that the agent accepts from its master, registered or not. */
const masterMessages = {
  RunTaskMessage: fromMaster('runTask'),
  RunTaskGroupMessage: fromMaster('runTaskGroup'),
  KillTaskMessage: fromMaster('killTask'),
  DrainSlaveMessage: fromMaster('drain'),
  ApplyOperationMessage: fromMaster('applyOperation'),
  AcknowledgeOperationStatusMessage: fromMaster('acknowledgeOperation'),
  ReconcileOperationsMessage: fromMaster('reconcileOperations'),
  ShutdownMessage: { guard: 'fromMaster', target: '#agent.terminating' },
} as const

/** Messages of executors and local events, which are handled with or without a master. */
const localEvents = {
  RegisterExecutorMessage: { actions: 'registerExecutor' },
  ReregisterExecutorMessage: { actions: 'reregisterExecutor' },
  SUBSCRIBE: { actions: 'subscribeExecutor' },
  HEARTBEAT: { actions: 'replyAccepted' },
  launchAuthorization: { actions: 'launchAuthorized' },
  SIGUSR1: [{ guard: 'hasId', target: '#agent.terminating', actions: 'unregister' }, { target: '#agent.terminating' }],
} as const

const toRunning = {
  target: '#agent.running',
  actions: ['storeAssignedId', 'checkpointId', 'resumeUpdates', 'sendTotals'],
} as const

export const agentMachine = agent.createMachine({
  id: 'agent',
  context: { slaveId: null },
  initial: 'recovering',
  entry: 'watchDisk',
  on: {
    diskWatchInterval: { actions: 'watchDisk' },
    sandboxLeft: { actions: 'startGcTimer' }, // An executor has ended and left its sandbox behind.
    gcDelay: { actions: 'removeSandbox' },
    PingSlaveMessage: { actions: 'sendPong' },
    StatusUpdateMessage: { actions: 'executorUpdate' },
    UPDATE: { actions: 'executorCallUpdate' },
    // The status-update manager asks to `forward` an update, or has stored an update or its acknowledgement.
    forward: {}, // Ignored unless `running`.
    updated: { actions: 'acknowledgeExecutor' },
    acknowledged: { actions: 'onSchedulerAckStored' },
    exited: { actions: 'executorExited' },
  },
  states: {
    recovering: {
      initial: 'containers',
      entry: 'recover',
      exit: 'stopRecovering',
      on: {
        RegisterExecutorMessage: { actions: 'refuseExecutor' },
        recovered: { target: 'disconnected', actions: 'storeRecoveredId' },
      },
      states: {
        containers: {
          on: {
            containersRecovered: { target: 'executors', actions: 'storeRecoveredId' },
            SUBSCRIBE: { actions: 'replyUnavailable' },
          },
        },
        executors: {
          entry: 'reconnectExecutors',
          on: {
            ReregisterExecutorMessage: { actions: 'reregisterExecutor' },
            SUBSCRIBE: { actions: 'subscribeExecutor' },
            executorReregistrationRetry: { actions: 'reconnectAgain' },
            executorReregistrationTimeout: { target: '#agent.disconnected', actions: 'killUnregisteredExecutors' },
          },
        },
      },
    },
    disconnected: {
      initial: 'noMaster',
      entry: 'pauseUpdates',
      on: { ...localEvents, detected: [{ guard: 'hasLeader', target: '.registering' }, { target: '.noMaster' }] },
      states: {
        noMaster: { entry: 'findLeader' },
        registering: {
          entry: ['linkMaster', 'waitToRegister'],
          exit: 'stopRegistering',
          on: {
            ...masterMessages,
            registrationBackoff: { actions: 'register' },
            SlaveRegisteredMessage: [
              { ...toRunning, guard: 'isFirstId' },
              { ...toRunning, guard: 'isOwnId' },
            ],
            SlaveReregisteredMessage: {
              guard: 'isOwnId',
              target: '#agent.running',
              actions: ['resumeUpdates', 'sendTotals', 'reconcileTasks'],
            },
            exited: [{ guard: 'isLinkToMaster', actions: 'masterExited' }, { actions: 'executorExited' }],
            leaderLost: '#agent.disconnected.noMaster',
          },
        },
      },
    },
    running: {
      entry: 'restartPingWatchdog',
      exit: 'cancelPingWatchdog',
      on: {
        ...masterMessages,
        ...localEvents,
        // As in Mesos, the agent exits if the master confirms a registration with a different agent id.
        SlaveRegisteredMessage: [
          { guard: 'isOwnId', actions: 'sendTotals' },
          { guard: 'fromMaster', target: 'crashed' },
        ],
        SlaveReregisteredMessage: [
          { guard: 'isOwnId', actions: ['sendTotals', 'reconcileTasks'] },
          { guard: 'fromMaster', target: 'crashed' },
        ],
        PingSlaveMessage: [
          { guard: 'masterSeesDisconnected', target: 'disconnected', actions: 'sendPong' },
          { actions: ['sendPong', 'restartPingWatchdog'] },
        ],
        pingWatchdog: 'disconnected',
        detected: 'disconnected',
        leaderLost: 'disconnected',
        exited: [{ guard: 'isLinkToMaster', actions: 'masterExited' }, { actions: 'executorExited' }],
        forward: { actions: 'forwardUpdateToMaster' },
        operationRetry: { actions: 'operationRetry' },
        ShutdownExecutorMessage: fromMaster('shutdownExecutor'),
        ShutdownFrameworkMessage: fromMaster('shutdownFramework'),
        StatusUpdateAcknowledgementMessage: fromMaster('onSchedulerAck'),
        UpdateFrameworkMessage: fromMaster('updateFramework'),
        FrameworkToExecutorMessage: { actions: 'relayToExecutor' },
        ExecutorToFrameworkMessage: { actions: 'relayToMaster' },
        MESSAGE: { actions: ['replyAccepted', 'relayCallToMaster'] },
      },
    },
    terminating: {
      entry: 'shutdown',
      on: {
        RegisterExecutorMessage: { actions: 'refuseExecutor' },
        ReregisterExecutorMessage: { actions: 'refuseExecutor' },
        SUBSCRIBE: { actions: 'refuseExecutor' },
        launchAuthorization: { actions: 'launchAuthorized' },
        ShutdownExecutorMessage: fromMaster('shutdownExecutor'),
        lastFrameworkRemoved: 'ended',
      },
    },
    ended: { type: 'final', entry: 'endAgent' },
    crashed: { type: 'final', entry: 'crash' },
  },
})
