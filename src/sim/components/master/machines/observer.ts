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

interface ObserverContext {
  /** Number of consecutive missed pings. */
  readonly missed: number
  /** Whether the last ping is unanswered. */
  readonly awaiting: boolean
  /** max_agent_ping_timeouts: this many missed pings make the agent unreachable. */
  readonly max: number
}

const observer = setupMachine<typeof OBSERVER_EFFECTS, ObserverContext, ObserverInput>().extend({
  guards: {
    missesLast: ({ context }) => context.awaiting && context.missed + 1 >= context.max,
    misses: ({ context }) => context.awaiting,
  },
  actions: {
    count: assign({ missed: ({ context }) => context.missed + 1 }),
    await: assign({ awaiting: true }),
    hear: assign({ missed: 0, awaiting: false }),
  },
})

export const observerMachine = observer.createMachine({
  id: 'observer',
  context: ({ input }) => ({ missed: 0, awaiting: true, max: input.maxPingTimeouts }),
  initial: 'connected',
  entry: 'ping',
  states: {
    connected: { on: { disconnect: 'disconnected' } },
    disconnected: { on: { reconnect: 'connected' } },
  },
  on: {
    agentPingTimeout: [
      { guard: 'missesLast', actions: ['count', 'ping', 'markUnreachable'] },
      { guard: 'misses', actions: ['count', 'ping'] },
      { actions: ['await', 'ping'] },
    ],
    PongSlaveMessage: { actions: ['hear', 'pong'] },
  },
})
