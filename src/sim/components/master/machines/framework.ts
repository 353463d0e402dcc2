/**
 * The master's state machine of a framework. Mesos' flag *active* is a substate of `connected`. Source: master.hpp,
 * Framework::State; master.cpp, _subscribe, failoverFramework, _exited, removeFramework.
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

/** A first SUBSCRIBE stores the FrameworkInfo. A later one updates it, which also informs the allocator. */
const STORE_INFO = ['storeFailoverTimeout', 'storeSubscription'] as const
const UPDATE_INFO = ['storeFailoverTimeout', 'updateSubscription'] as const
/** Actions when another scheduler takes over. */
const FAIL_OVER = [...UPDATE_INFO, 'notifyOldScheduler', 'storeAddress', 'discardOffers'] as const
/** Actions when the same scheduler subscribes again. */
const RESUBSCRIBE = [...UPDATE_INFO, 'rescindOffers', 'storeAddress'] as const
const REGISTERED = ['answerRegistered', 'updateOnAgents'] as const
const REREGISTERED = ['answerReregistered', 'updateOnAgents'] as const
/** The transition for a scheduler that subscribes while no other scheduler of the framework is connected. */
const CONNECT = { target: 'connected', actions: [...UPDATE_INFO, 'storeAddress', 'activate', ...REGISTERED] } as const
const REMOVE = { target: 'completed', actions: 'removeFramework' } as const

const framework = setupMachine<typeof FRAMEWORK_EFFECTS, FrameworkContext, string>().extend({
  delays: { failoverTimeout: ({ context }) => context.failoverTimeoutMs },
  guards: {
    isSameAddress: ({ event }) => event['sameAddress'] === true,
    takesOver: ({ event }) => event['takesOver'] === true, // A v1 SUBSCRIBE, or a v0 one with `force`.
  },
  actions: {
    storeFailoverTimeout: assign({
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
        SUBSCRIBE: { target: 'connected', actions: [...STORE_INFO, 'storeAddress', 'addActive', 'answerRegistered'] },
        recover: { target: 'recovered', actions: 'addRecovered' },
      },
    },
    // Known from before the master's failover; its scheduler has not subscribed again.
    recovered: { on: { SUBSCRIBE: CONNECT, remove: REMOVE } },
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
            exited: { target: '#framework.disconnected', actions: ['onDisconnected', 'deactivate', 'rescindOffers'] },
            remove: { target: '#framework.completed', actions: ['deactivate', 'discardOffers', 'removeFramework'] },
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
        exited: { target: 'disconnected', actions: 'onDisconnected' },
        remove: REMOVE,
      },
    },
    disconnected: {
      after: { failoverTimeout: REMOVE },
      on: {
        SUBSCRIBE: [
          { guard: 'takesOver', ...CONNECT },
          { guard: 'isSameAddress', target: 'connected', actions: [...RESUBSCRIBE, 'activate', ...REREGISTERED] },
          { actions: 'refuseNewcomer' },
        ],
        call: { actions: 'refuseDisconnected' }, // Any other call of the scheduler.
        remove: REMOVE,
      },
    },
    completed: { type: 'final' },
  },
})
