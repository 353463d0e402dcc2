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
    noteId: assign({ slaveId: ({ event }) => slaveIdOf(event) }),
    noteRecovered: assign({ slaveId: ({ event }) => (event['slaveId'] as string | null | undefined) ?? null }),
  },
  guards: {
    fromMaster: ({ event }) => event.from === MASTER,
    leads: ({ event }) => event['leader'] === MASTER,
    isMaster: ({ event }) => event.peer === MASTER,
    isDisconnected: ({ event }) => isMessage(event, 'agent', 'PingSlaveMessage') && !event.body.connected,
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
  HEARTBEAT: { actions: 'acceptCall' },
  launchAuthorization: { actions: 'launchAuthorized' },
  SIGUSR1: [{ guard: 'hasId', target: '#agent.terminating', actions: 'unregister' }, { target: '#agent.terminating' }],
} as const

const toRunning = {
  target: '#agent.running',
  actions: ['noteId', 'checkpointId', 'resumeUpdates', 'tellTotals'],
} as const

export const agentMachine = agent.createMachine({
  id: 'agent',
  context: { slaveId: null },
  initial: 'recovering',
  entry: 'watchDisk',
  on: {
    diskWatchInterval: { actions: 'watchDisk' },
    sandboxLeft: { actions: 'scheduleRemoval' },
    gcDelay: { actions: 'removeSandbox' },
    PingSlaveMessage: { actions: 'pong' },
    StatusUpdateMessage: { actions: 'executorUpdate' },
    UPDATE: { actions: 'executorCallUpdate' },
    forward: {}, // Status updates go to the master only in the state `running`.
    updated: { actions: 'acknowledgeExecutor' },
    acknowledged: { actions: 'updateAcknowledged' },
    exited: { actions: 'executorExited' },
  },
  states: {
    recovering: {
      initial: 'containers',
      entry: 'recover',
      exit: 'stopRecovering',
      on: {
        RegisterExecutorMessage: { actions: 'refuseExecutor' },
        recovered: { target: 'disconnected', actions: 'noteRecovered' },
      },
      states: {
        containers: {
          on: {
            containersRecovered: { target: 'executors', actions: 'noteRecovered' },
            SUBSCRIBE: { actions: 'refuseCall' },
          },
        },
        executors: {
          entry: 'reconnectExecutors',
          on: {
            ReregisterExecutorMessage: { actions: 'reregisterExecutor' },
            SUBSCRIBE: { actions: 'subscribeExecutor' },
            executorReregistrationRetry: { actions: 'reconnectAgain' },
            executorReregistrationTimeout: { target: '#agent.disconnected', actions: 'dropUnreturned' },
          },
        },
      },
    },
    disconnected: {
      initial: 'noMaster',
      entry: 'pauseUpdates',
      on: { ...localEvents, detected: [{ guard: 'leads', target: '.registering' }, { target: '.noMaster' }] },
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
              actions: ['resumeUpdates', 'tellTotals', 'reconcileTasks'],
            },
            exited: [{ guard: 'isMaster', actions: 'masterExited' }, { actions: 'executorExited' }],
            leaderLost: '#agent.disconnected.noMaster',
          },
        },
      },
    },
    running: {
      entry: 'watchMaster',
      exit: 'stopWatching',
      on: {
        ...masterMessages,
        ...localEvents,
        // As in Mesos, the agent exits if the master confirms a registration with a different agent id.
        SlaveRegisteredMessage: [
          { guard: 'isOwnId', actions: 'tellTotals' },
          { guard: 'fromMaster', target: 'crashed' },
        ],
        SlaveReregisteredMessage: [
          { guard: 'isOwnId', actions: ['tellTotals', 'reconcileTasks'] },
          { guard: 'fromMaster', target: 'crashed' },
        ],
        PingSlaveMessage: [
          { guard: 'isDisconnected', target: 'disconnected', actions: 'pong' },
          { actions: ['pong', 'watchMaster'] },
        ],
        pingWatchdog: 'disconnected',
        detected: 'disconnected',
        leaderLost: 'disconnected',
        exited: [{ guard: 'isMaster', actions: 'masterExited' }, { actions: 'executorExited' }],
        forward: { actions: 'forward' },
        operationRetry: { actions: 'operationRetry' },
        ShutdownExecutorMessage: fromMaster('shutdownExecutor'),
        ShutdownFrameworkMessage: fromMaster('shutdownFramework'),
        StatusUpdateAcknowledgementMessage: fromMaster('acknowledgeUpdate'),
        UpdateFrameworkMessage: fromMaster('updateFramework'),
        FrameworkToExecutorMessage: { actions: 'relayToExecutor' },
        ExecutorToFrameworkMessage: { actions: 'relayToMaster' },
        MESSAGE: { actions: ['acceptCall', 'relayCallToMaster'] },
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
