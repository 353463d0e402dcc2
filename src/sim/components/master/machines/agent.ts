/**
 * The master's state machine of an agent. Each change is written to the registry first, so `registering`,
 * `reregistering`, `marking…` and `removing` wait for the registrar's event `written`. Deactivated, draining and
 * drained are states of a connected agent; when it re-registers, the event's `operatorState` names the one to restore.
 * Source: master.hpp, Slaves; master.cpp, registerSlave … __removeSlave.
 */
import { setupMachine } from '../../define.ts'
import type { AGENT_EFFECTS } from '../master.ts'

export interface AgentContext {
  /** Slave id. */
  readonly id: string
  readonly reregisterTimeoutMs: number
}

/** Transitions back to the state that an operator had set. */
const TO_OPERATOR_STATE = [
  { guard: 'isDrained', target: '#agent.registered.connected.drained' },
  { guard: 'isDraining', target: '#agent.registered.connected.draining' },
  { guard: 'isDeactivated', target: '#agent.registered.connected.deactivated' },
] as const

const READMIT = [...TO_OPERATOR_STATE, { target: 'registered' }].map((to) => ({ ...to, actions: 'readmit' as const }))

const agent = setupMachine<typeof AGENT_EFFECTS, AgentContext>().extend({
  delays: { agentReregisterTimeout: ({ context }) => context.reregisterTimeoutMs },
  guards: {
    isDrained: ({ event }) => event['operatorState'] === 'drained',
    isDraining: ({ event }) => event['operatorState'] === 'draining',
    isDeactivated: ({ event }) => event['operatorState'] === 'deactivated',
    marksGone: ({ event }) => event['markGone'] === true,
  },
})

export const agentMachine = agent.createMachine({
  id: 'agent',
  context: ({ input }) => input,
  initial: 'unknown',
  states: {
    unknown: {
      on: {
        RegisterSlaveMessage: { target: 'registering', actions: 'writeAdmit' },
        ReregisterSlaveMessage: { target: 'reregistering', actions: 'writeReachable' },
        // After a failover, the new master restores each agent from the registry.
        recover: 'recovered',
        recoverUnreachable: 'unreachable',
        recoverGone: 'gone',
      },
    },
    registering: { on: { written: { target: 'registered', actions: 'admit' } } },
    reregistering: { on: { written: READMIT } },
    registered: {
      initial: 'connected',
      states: {
        connected: {
          initial: 'active',
          states: {
            active: {
              on: { deactivate: { target: 'deactivated', actions: ['deactivate', 'rescindOffers'] } },
            },
            deactivated: { on: { reactivate: { target: 'active', actions: 'activate' } } },
            draining: {
              on: {
                drained: [
                  { guard: 'marksGone', target: '#agent.markingGone', actions: ['finishDraining', 'writeGone'] },
                  { target: 'drained', actions: 'finishDraining' },
                ],
              },
            },
            drained: { on: { reactivate: { target: 'active', actions: 'activate' } } },
          },
          on: {
            drain: { target: '.draining', actions: ['deactivate', 'rescindOffers', 'startDraining'] },
            RegisterSlaveMessage: { actions: 'resendRegistered' },
            ReregisterSlaveMessage: { actions: ['reconcile', 'sendDrainAndFrameworks'] },
            exited: { target: 'disconnected', actions: ['disconnect', 'rescindOffers', 'endUncheckpointedTasks'] },
          },
        },
        disconnected: {
          after: { agentReregisterTimeout: { actions: 'removeWhenPermitted' } },
          on: {
            // The agent did not return in time. `removeWhenPermitted` sends this once the removal rate limit allows.
            notBack: { target: '#agent.markingUnreachable', actions: 'writeUnreachable' },
            RegisterSlaveMessage: { target: '#agent.removing', actions: 'writeRemovalOfReplaced' },
            ReregisterSlaveMessage: [
              ...TO_OPERATOR_STATE.map((transition) => ({
                ...transition,
                actions: ['reconcile', 'reconnect', 'sendDrainAndFrameworks'] as const,
              })),
              { target: 'connected', actions: ['reconcile', 'reconnect', 'activate', 'sendDrainAndFrameworks'] },
            ],
            drain: { actions: 'startDraining' },
            drained: [
              { guard: 'marksGone', target: '#agent.markingGone', actions: ['finishDraining', 'writeGone'] },
              { actions: 'finishDraining' },
            ],
          },
        },
      },
      on: {
        markUnreachable: { target: 'markingUnreachable', actions: 'writeUnreachable' },
        markGone: { target: 'markingGone', actions: 'writeGone' },
        UnregisterSlaveMessage: { target: 'removing', actions: 'writeRemoval' },
        machineDown: { target: 'removing', actions: 'takeDown' },
      },
    },
    recovered: {
      on: {
        ReregisterSlaveMessage: READMIT,
        markUnreachable: { target: 'markingUnreachable', actions: 'writeUnreachable' },
        markGone: { target: 'markingGone', actions: 'writeGone' },
      },
    },
    markingUnreachable: { on: { written: { target: 'unreachable', actions: 'becomeUnreachable' } } },
    unreachable: {
      on: {
        ReregisterSlaveMessage: { target: 'reregistering', actions: 'writeReachable' },
        markGone: { target: 'markingGone', actions: 'writeGone' },
      },
    },
    markingGone: { on: { written: { target: 'gone', actions: 'becomeGone' } } },
    gone: { on: { ReregisterSlaveMessage: { actions: 'shutDown' } } },
    removing: { on: { written: { target: 'removed', actions: 'becomeRemoved' } } },
    removed: { on: { ReregisterSlaveMessage: { target: 'reregistering', actions: 'writeReachable' } } },
  },
})
