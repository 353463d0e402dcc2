/**
 * The allocator's states say whether an allocation run is queued and whether the allocator is paused. While paused, no
 * run is queued, and one that was queued before does nothing. `allocator.ts` implements the actions. The events are:
 *
 *     queued                  a call of the master, or the periodic `batch`, asks for a run
 *     allocate                the run is due: `dispatchRun` defers it, so that calls of the same instant share it
 *     pause, resume           calls of the master
 *     paused, resumed         the allocator has paused or resumed by itself, while agents return after a failover
 *     filter, inverseFilter   the filter of an offer or an inverse offer has expired
 *
 * Source: hierarchical.cpp, initialize, generateOffers, pause, resume.
 */
import { setupMachine, sameNameTransitions } from '../define.ts'
import type { ALLOCATOR_EFFECTS } from './allocator.ts'
import { MASTER_CALL_EFFECTS } from './calls.ts'

export const allocatorMachine = setupMachine<typeof ALLOCATOR_EFFECTS>().createMachine({
  id: 'allocator',
  initial: 'idle',
  entry: 'initialize',
  states: {
    idle: {
      on: {
        queued: { target: 'queued', actions: 'dispatchRun' },
        pause: { target: 'paused', actions: 'pause' },
        resume: { actions: 'resume' },
        paused: 'paused',
        filter: { actions: 'expireFilter' },
      },
    },
    /** A run is dispatched. A filter that expires now is removed after it, because the removal is dispatched too. */
    queued: {
      on: {
        allocate: { target: 'idle', actions: ['run', 'expireDeferredFilters'] },
        pause: { target: 'queuedPaused', actions: 'pause' },
        resume: { actions: 'resume' },
        paused: 'queuedPaused',
        filter: { actions: 'deferFilterExpiry' },
      },
    },
    paused: {
      on: {
        pause: { actions: 'pause' },
        resume: { target: 'idle', actions: 'resume' },
        resumed: 'idle',
        filter: { actions: 'expireFilter' },
      },
    },
    queuedPaused: {
      on: {
        allocate: { target: 'paused', actions: ['run', 'expireDeferredFilters'] },
        pause: { actions: 'pause' },
        resume: { target: 'queued', actions: 'resume' },
        resumed: 'queued',
        filter: { actions: 'deferFilterExpiry' },
      },
    },
  },
  on: {
    ...sameNameTransitions(MASTER_CALL_EFFECTS),
    allocationInterval: { actions: 'batch' },
    allocatorRecoveryTimeout: { actions: 'endRecovery' },
    recover: { actions: 'recover' },
    inverseFilter: { actions: 'endInverseFilter' },
  },
})
