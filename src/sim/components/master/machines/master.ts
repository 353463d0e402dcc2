/**
 * The master's state machine: reads the registry, then leads. Before that it ignores every message, but answers v1
 * schedulers with 503, or with 307 while ZooKeeper still names the previous leader. Source: master.cpp, initialize,
 * consume, _recover.
 */
import { setupMachine, sameNameTransitions } from '../../define.ts'
import { LEADING_EFFECTS } from '../leading.ts'
import type { MASTER_EFFECTS } from '../master.ts'

export interface MasterInput {
  readonly registryFetchTimeoutMs: number
}

const master = setupMachine<typeof MASTER_EFFECTS, MasterInput>().extend({
  delays: { registryFetchTimeout: ({ context }) => context.registryFetchTimeoutMs },
})

export const masterMachine = master.createMachine({
  id: 'master',
  context: ({ input }) => input,
  initial: 'recovering',
  states: {
    recovering: {
      entry: 'readRegistry',
      after: { registryFetchTimeout: { actions: 'exitFatally' } },
      on: {
        registryRead: { target: 'leading', actions: 'startLeading' },
        SUBSCRIBE: { actions: 'replyUnavailable' },
        outranked: 'contending', // ZooKeeper still names the previous leader.
      },
    },
    contending: { entry: 'awaitSessionExpiry', on: { elected: 'recovering', SUBSCRIBE: { actions: 'redirect' } } },
    leading: { on: { ...sameNameTransitions(LEADING_EFFECTS), registryStoreTimeout: { actions: 'exitFatally' } } },
  },
})
