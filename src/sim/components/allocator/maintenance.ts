/**
 * Maintenance: frameworks with resources on an agent that will be down get an inverse offer, which asks them to leave.
 * Their answers change no resources. Source: hierarchical.cpp, updateUnavailability, updateInverseOffer,
 * generateInverseOffers.
 */
import { pushTo } from '#base/collections.ts'
import type { InverseOfferCallback } from '#model/messages/allocatorBodies.ts'
import type { Unavailability } from '#model/messages/objects.ts'
import { LONGEST_REFUSE_MS } from '#model/filterDuration.ts'
import { heldOn } from '../../allocator/views.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { AllocatorApi } from './data.ts'
import { scenarioFrameworkId } from './series.ts'

function timerOf(api: AllocatorApi, frameworkId: string, agent: string): string {
  return `inverseFilter/${scenarioFrameworkId(api, frameworkId)}/${agent}`
}

/** Sets or cancels a maintenance window. A new window sends inverse offers to all frameworks again. */
export function setUnavailability(api: AllocatorApi, agent: string, unavailability: Unavailability | null): void {
  const { maintenance } = api.data
  for (const frameworkId of maintenance.get(agent)?.filtered ?? []) api.cancelTimer(timerOf(api, frameworkId, agent))
  if (unavailability === null) maintenance.delete(agent)
  else maintenance.set(agent, { unavailability, outstanding: new Set(), filtered: new Set() })
}

/**
 * Called when an inverse offer is answered or rescinded. The framework gets another one after its filter has expired;
 * with a `refuseMs` of 0, in the next run.
 */
export function answerInverseOffer(api: AllocatorApi, frameworkId: string, agent: string, refuseMs: number): void {
  const scheduled = api.data.maintenance.get(agent)
  if (!scheduled) return
  scheduled.outstanding.delete(frameworkId)
  const waitMs = Math.min(refuseMs, LONGEST_REFUSE_MS)
  if (waitMs === 0) return
  scheduled.filtered.add(frameworkId)
  api.startTimer(timerOf(api, frameworkId, agent), waitMs, { type: 'inverseFilter', frameworkId, agent })
}

export function endInverseFilter(api: AllocatorApi, event: SimEvent): void {
  api.data.maintenance.get(event['agent'] as string)?.filtered.delete(event['frameworkId'] as string)
}

export function dropInverseFilters(api: AllocatorApi, frameworkId: string): void {
  for (const [agent, { filtered }] of api.data.maintenance)
    if (filtered.delete(frameworkId)) api.cancelTimer(timerOf(api, frameworkId, agent))
}

export function forgetInverseOffers(api: AllocatorApi, frameworkId: string): void {
  dropInverseFilters(api, frameworkId)
  for (const { outstanding } of api.data.maintenance.values()) outstanding.delete(frameworkId)
}

/** Agents with maintenance that the next allocation run will visit. The run resets `candidate`, so ask before it. */
export function agentsWithMaintenance({ data }: AllocatorApi): readonly string[] {
  const { state, maintenance } = data
  if (maintenance.size === 0 || state.paused) return []
  return [...maintenance.keys()].filter((agent) => state.agents.candidate[state.agents.index.get(agent) ?? -1] === 1)
}

/** Sends inverse offers. Called after the offers of a run, so that it includes the resources just offered. */
export function generateInverseOffers(api: AllocatorApi, agents: readonly string[]): void {
  const { state, maintenance } = api.data
  const agentsByFramework = new Map<string, InverseOfferCallback['agents'][number][]>()
  for (const agent of agents) {
    const scheduled = maintenance.get(agent)
    if (!scheduled) continue
    const { unavailability, outstanding, filtered } = scheduled
    for (const { framework } of heldOn(state, agent)) {
      const isActive = state.frameworkIndex.get(framework)?.active === true
      if (!isActive || outstanding.has(framework) || filtered.has(framework)) continue
      outstanding.add(framework)
      pushTo(agentsByFramework, framework, { agent, unavailability })
    }
  }
  for (const [frameworkId, list] of agentsByFramework) {
    api.data.callbacksToMaster += 1 // Lets invariant checks wait until the master has handled all callbacks.
    const framework = scenarioFrameworkId(api, frameworkId)
    api.send('master', 'inverseOfferCallback', { framework, frameworkId, agents: list })
  }
}
