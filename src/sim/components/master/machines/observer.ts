/**
 * SlaveObserver: one per registered agent. It sends a ping at once and after every agent_ping_timeout. If the previous
 * ping is still unanswered at that time, it counts as missed. Source: master.cpp, SlaveObserver.
 */
import { assign } from 'xstate'
import { setupMachine } from '../../define.ts'
import type { OBSERVER_EFFECTS } from '../observers.ts'

export interface ObserverInput {
  readonly agent: string
  readonly slaveId: string
  readonly pingTimeoutMs: number
  readonly maxPingTimeouts: number
}

export interface ObserverContext {
  /** Number of consecutive missed pings. */
  readonly missed: number
  readonly awaitsPong: boolean
  /** max_agent_ping_timeouts: this many missed pings make the agent unreachable. */
  readonly missLimit: number
}

const observer = setupMachine<typeof OBSERVER_EFFECTS, ObserverContext, ObserverInput>().extend({
  guards: {
    reachesMissLimit: ({ context }) => context.awaitsPong && context.missed + 1 >= context.missLimit,
    isPingUnanswered: ({ context }) => context.awaitsPong,
  },
  actions: {
    countMiss: assign({ missed: ({ context }) => context.missed + 1 }),
    expectPong: assign({ awaitsPong: true }),
    resetMisses: assign({ missed: 0, awaitsPong: false }),
  },
})

export const observerMachine = observer.createMachine({
  id: 'observer',
  context: ({ input }) => ({ missed: 0, awaitsPong: true, missLimit: input.maxPingTimeouts }),
  initial: 'connected',
  entry: 'sendPing',
  // `sendPing` tells the agent this state, so that a disconnected agent registers again.
  states: {
    connected: { on: { disconnect: 'disconnected' } },
    disconnected: { on: { reconnect: 'connected' } },
  },
  on: {
    agentPingTimeout: [
      { guard: 'reachesMissLimit', actions: ['countMiss', 'sendPing', 'markUnreachable'] },
      { guard: 'isPingUnanswered', actions: ['countMiss', 'sendPing'] },
      { actions: ['expectPong', 'sendPing'] },
    ],
    PongSlaveMessage: { actions: ['resetMisses', 'cancelMarkUnreachable'] },
  },
})
