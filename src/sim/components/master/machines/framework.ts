/**
 * The master's state machine of a framework. Its flag *active* is a substate of CONNECTED. The actions that apply a
 * SUBSCRIBE are:
 * - `keepTimeout` stores its failover timeout, and `take` stores its sender as the scheduler's address.
 * - For a new framework, `adopt` stores its FrameworkInfo, and `add` adds the framework to the allocator.
 * - For a known framework, `update` stores its FrameworkInfo and passes it to the allocator.
 * Source: master.hpp, Framework::State; master.cpp, _subscribe, failoverFramework, _exited, removeFramework.
 */
import { assign } from 'xstate'
import { setupMachine } from '../../define.ts'
import type { FRAMEWORK_EFFECTS } from '../frameworks.ts'

interface FrameworkContext {
  /** Framework id. */
  readonly id: string
  /** FrameworkInfo.failover_timeout, whole ms. */
  readonly failoverTimeoutMs: number
}

/**
 * Actions of a failover. They do not include `activate`, which only an inactive framework needs: an active one gets its
 * next offers from the next allocation run.
 */
const FAIL_OVER = ['keepTimeout', 'update', 'tellFailedOver', 'take', 'discardOffers'] as const
/** Actions when the same scheduler subscribes again. */
const RESUBSCRIBE = ['keepTimeout', 'update', 'rescindOffers', 'take'] as const
const REGISTERED = ['answerRegistered', 'tellAgents'] as const
const REREGISTERED = ['answerReregistered', 'tellAgents'] as const
/** A scheduler subscribes for a framework that has none. */
const CONNECT = { target: 'connected', actions: ['keepTimeout', 'update', 'take', 'activate', ...REGISTERED] } as const

const framework = setupMachine<typeof FRAMEWORK_EFFECTS, FrameworkContext, string>().extend({
  delays: { failoverTimeout: ({ context }) => context.failoverTimeoutMs },
  guards: {
    isSameAddress: ({ event }) => event['sameAddress'] === true,
    takesOver: ({ event }) => event['takesOver'] === true, // A v1 SUBSCRIBE, or a v0 one with `force`.
  },
  actions: {
    keepTimeout: assign({
      failoverTimeoutMs: ({ event, context }) =>
        typeof event['failoverTimeoutMs'] === 'number' ? event['failoverTimeoutMs'] : context.failoverTimeoutMs,
    }),
  },
})

export const frameworkMachine = framework.createMachine({
  id: 'framework',
  context: ({ input }) => ({ id: input, failoverTimeoutMs: 0 }),
  initial: 'absent',
  states: {
    absent: {
      on: {
        SUBSCRIBE: { target: 'connected', actions: ['keepTimeout', 'adopt', 'take', 'add', 'answerRegistered'] },
        recover: { target: 'recovered', actions: 'addRecovered' },
      },
    },
    recovered: {
      on: {
        SUBSCRIBE: CONNECT,
        remove: { target: 'completed', actions: 'removeFramework' },
      },
    },
    connected: {
      initial: 'active',
      states: {
        active: {
          on: {
            SUBSCRIBE: [
              { guard: 'takesOver', actions: [...FAIL_OVER, ...REGISTERED] },
              { guard: 'isSameAddress', actions: [...RESUBSCRIBE, ...REREGISTERED] },
              { actions: 'refuseNewcomer' },
            ],
            DeactivateFrameworkMessage: { target: 'inactive', actions: ['deactivate', 'rescindOffers'] },
            exited: {
              target: '#framework.disconnected',
              actions: ['tellDisconnected', 'deactivate', 'rescindOffers'],
            },
            remove: {
              target: '#framework.completed',
              actions: ['deactivate', 'discardOffers', 'removeFramework'],
            },
          },
        },
        inactive: {
          on: {
            SUBSCRIBE: [
              { guard: 'takesOver', target: 'active', actions: [...FAIL_OVER, 'activate', ...REGISTERED] },
              { guard: 'isSameAddress', target: 'active', actions: [...RESUBSCRIBE, 'activate', ...REREGISTERED] },
              { actions: 'refuseNewcomer' },
            ],
          },
        },
      },
      on: {
        heartbeat: { actions: 'heartbeat' },
        exited: { target: 'disconnected', actions: 'tellDisconnected' },
        remove: { target: 'completed', actions: 'removeFramework' },
      },
    },
    disconnected: {
      after: { failoverTimeout: { target: 'completed', actions: 'removeFramework' } },
      on: {
        SUBSCRIBE: [
          { guard: 'takesOver', ...CONNECT },
          {
            guard: 'isSameAddress',
            target: 'connected',
            actions: [...RESUBSCRIBE, 'activate', ...REREGISTERED],
          },
          { actions: 'refuseNewcomer' },
        ],
        call: { actions: 'refuseDisconnected' },
        remove: { target: 'completed', actions: 'removeFramework' },
      },
    },
    completed: { type: 'final' },
  },
})
