/**
 * Connects the allocation algorithm (`#sim/allocator`) to the simulation's messages and timers. A run is one allocation
 * cycle, and a grant is a set of resources that it picks for a framework. Source: hierarchical.cpp.
 *
 * The allocator's state machine (`machine.ts`) calls the effects in this file:
 * 1. A call of the master, or the periodic timer (`batch` in Mesos), queues a run and sends the event `queued`.
 * 2. `dispatchRun` starts a 0 ms timer, so that all calls of the same instant share one run.
 * 3. When that timer fires, `run` allocates, writes the result (its `plan`) to the trace, and sends the offers.
 *
 * The counters `callsHandled` and `callbacksToMaster` do not affect allocation. The simulator's consistency checks
 * read them to tell whether a message between master and allocator is still in flight.
 */
import type { OfferCallback } from '#model/messages/allocatorBodies.ts'
import { addResources } from '#model/resources.ts'
import type { Effects } from '../../kernel/definition.ts'
import type { AllocationPlan } from '../../allocator/plan.ts'
import { pause as pauseState, queueBatch, resume as resumeState } from '../../allocator/queue.ts'
import { runAllocation } from '../../allocator/run.ts'
import { defineComponent } from '../define.ts'
import { resourceText, toResources } from '../resourceText.ts'
import { allocationJson } from './json.ts'
import { type AllocatorApi, AllocatorData, type FilterEntry } from './data.ts'
import { MASTER_CALL_EFFECTS, recover } from './calls.ts'
import { allocatorMachine } from './machine.ts'
import { endInverseFilter, generateInverseOffers, agentsWithMaintenance } from './maintenance.ts'
import { writeChangedSorters, writeSortersOfRun } from './sorters.ts'
import { endFilter } from './filterTimers.ts'
import { scenarioFrameworkId, markShareChanged, markAllSharesChanged, writeQuotas, writeShares } from './series.ts'

function startAllocationInterval(api: AllocatorApi): void {
  const { allocationIntervalMs } = api.scenario.master
  api.startTimer('allocationInterval', allocationIntervalMs, { type: 'allocationInterval' }, { isBackground: true })
}

/** Queues the periodic run. The next interval starts when that run is done. */
function queuePeriodicRun(api: AllocatorApi): void {
  const { data } = api
  const isFirstTrigger = queueBatch(data.state) // A trigger is a request for a run. Later ones join the queued run.
  // A paused allocator ignores triggers. With no run to wait for, the next interval starts now.
  if (data.state.triggers.length === 0) return startAllocationInterval(api)
  data.isPeriodicRunQueued = true
  if (isFirstTrigger) api.sendEvent(api.id, { type: 'queued' })
}

function run(api: AllocatorApi): void {
  const { data } = api
  // This reads the agents that are queued for the run, so it must precede the run, which empties that queue.
  const agents = agentsWithMaintenance(api)
  const plan = runAllocation(data.state, api.rng)
  if (plan) {
    recordRun(api, plan)
    sendOffers(api, plan)
  }
  if (agents.length > 0) generateInverseOffers(api, agents)
  if (!data.isPeriodicRunQueued) return
  data.isPeriodicRunQueued = false
  startAllocationInterval(api)
}

/** Writes what the UI shows of a run: its decisions, the dominant shares, the quotas and the DRF sorters. */
function recordRun(api: AllocatorApi, plan: AllocationPlan): void {
  api.data.lastRun = { run: plan.run, at: api.now, grants: plan.grants }
  api.recordAllocation({
    run: plan.run,
    trigger: plan.trigger,
    json: allocationJson(plan, (id) => scenarioFrameworkId(api, id)),
  })
  for (const { role, framework: id } of plan.grants) markShareChanged(api, role, id)
  // A new agent lowers every share. They are written here, once for all agents that joined since the last run.
  if (plan.trigger.includes('addSlave')) markAllSharesChanged(api)
  writeShares(api)
  writeQuotas(api)
  writeSortersOfRun(api, plan) // Writes only if the run granted something and had a choice of frameworks.
  writeChangedSorters(api) // Otherwise, this writes any changes that are not in the trace yet.
}

function sendOffers(api: AllocatorApi, plan: AllocationPlan): void {
  for (const callback of offerCallbacks(api, plan)) {
    api.data.callbacksToMaster += 1
    api.send('master', 'offerCallback', callback)
  }
}

/**
 * One callback per framework, from grants that are ordered by framework and then by agent. Grants of the quota stage
 * and the fair-share stage for the same role and agent are merged into one offer.
 */
function offerCallbacks(api: AllocatorApi, plan: AllocationPlan): OfferCallback[] {
  const callbacks: (Omit<OfferCallback, 'offers'> & { offers: GrantedOffer[] })[] = []
  for (const { framework: frameworkId, agent, role, resources } of plan.grants) {
    let callback = callbacks.at(-1)
    if (callback?.frameworkId !== frameworkId) {
      callback = { framework: scenarioFrameworkId(api, frameworkId), frameworkId, offers: [] }
      callbacks.push(callback)
    }
    const { offers } = callback
    const sameOffer = findOfferToMerge(offers, agent, role)
    if (sameOffer) sameOffer.resources = resourceText(addResources(toResources(sameOffer.resources), resources))
    else offers.push({ agent, role, resources: resourceText(resources) })
  }
  return callbacks
}

type GrantedOffer = { readonly agent: string; readonly role: string; resources: string }

/** Finds an offer for the same agent and role. The agent's offers are at the end of the list. */
function findOfferToMerge(offers: readonly GrantedOffer[], agent: string, role: string): GrantedOffer | undefined {
  for (let i = offers.length - 1; i >= 0 && offers[i]?.agent === agent; i -= 1)
    if (offers[i]?.role === role) return offers[i]
  return undefined
}

export const ALLOCATOR_EFFECTS = {
  initialize: startAllocationInterval,
  batch: queuePeriodicRun,
  dispatchRun: (api) => api.startTimer('allocate', 0),
  run,
  // The timer of a decline filter delivers the filter itself as its event. If a run is queued at that time, the
  // state machine keeps the filter until after the run, as Mesos does.
  expireFilter: (api, event) => endFilter(api, event as FilterEntry),
  deferFilterExpiry: (api, event) => api.data.filtersExpiringAfterRun.push(event as FilterEntry),
  expireDeferredFilters: (api) => {
    for (const entry of api.data.filtersExpiringAfterRun.splice(0)) endFilter(api, entry)
  },
  pause: (api) => {
    api.data.callsHandled += 1
    pauseState(api.data.state)
  },
  resume: (api) => {
    api.data.callsHandled += 1
    resumeState(api.data.state)
  },
  // After a failover, `recover` may pause the allocator until enough agents are back. This runs if that wait times out.
  endRecovery: (api) => {
    resumeState(api.data.state)
    api.sendEvent(api.id, { type: 'resumed' })
  },
  endInverseFilter,
  recover,
  ...MASTER_CALL_EFFECTS,
} satisfies Effects<AllocatorApi>

export const ALLOCATOR = defineComponent<AllocatorApi>({
  kind: 'allocator',
  machine: allocatorMachine,
  data: (_input, scenario) => new AllocatorData(scenario),
  effects: ALLOCATOR_EFFECTS,
})
