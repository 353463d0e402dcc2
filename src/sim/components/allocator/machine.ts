/**
 * The allocator's states. Calls of the master change its data, and some queue a run. A run is dispatched separately,
 * so that calls of the same instant share it. While paused, triggers are ignored and a queued run does nothing. The
 * events `pause` and `resume` are calls; `paused` and `resumed` report the allocator's own pause after a failover.
 * `filter` means that an offer filter has expired. Source: hierarchical.cpp, initialize, generateOffers, pause, resume.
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
        queued: { target: 'queued', actions: 'dispatch' },
        pause: { target: 'paused', actions: 'pause' },
        resume: { actions: 'resume' },
        paused: 'paused',
        filter: { actions: 'expire' },
      },
    },
    /** A run is dispatched. A filter that expires now is removed after it, because the removal is dispatched too. */
    queued: {
      on: {
        allocate: { target: 'idle', actions: ['run', 'expireDeferred'] },
        pause: { target: 'queuedPaused', actions: 'pause' },
        resume: { actions: 'resume' },
        paused: 'queuedPaused',
        filter: { actions: 'expireLater' },
      },
    },
    paused: {
      on: {
        pause: { actions: 'pause' },
        resume: { target: 'idle', actions: 'resume' },
        resumed: 'idle',
        filter: { actions: 'expire' },
      },
    },
    queuedPaused: {
      on: {
        allocate: { target: 'paused', actions: ['run', 'expireDeferred'] },
        pause: { actions: 'pause' },
        resume: { target: 'queued', actions: 'resume' },
        resumed: 'queued',
        filter: { actions: 'expireLater' },
      },
    },
  },
  on: {
    ...sameNameTransitions(MASTER_CALL_EFFECTS),
    allocationInterval: { actions: 'batch' },
    allocatorRecoveryTimeout: { actions: 'endRecovery' },
    recover: { actions: 'recover' },
    inverseFilter: { actions: 'inverseFilter' },
  },
})
