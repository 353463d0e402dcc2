/** Consistency checks of the master and the allocator, which tests and the fuzzer run after every event. */
import { windowValues } from '#base/window.ts'
import { addResources, containsResources, equalResources, subtractResources } from '#model/resources.ts'
import type { Grant } from '../../allocator/plan.ts'
import { agentUsage } from '../../allocator/views.ts'
import type { Invariant, WorldView } from '../../kernel/definition.ts'
import type { AllocatorData } from '../allocator/data.ts'
import { firstError } from '../define.ts'
import { resourceText, toResources, sumResources } from '../resourceText.ts'
import type { AgentRecord, MasterData } from './data.ts'
import { offersOn, offeredOn } from './offerIndex.ts'

function masterDataOf(view: WorldView): MasterData | null {
  return view.dataOf('master') as MasterData | null
}

/** Checks that offers, tasks and executors together hold at most the agent's total. */
function heldError(agent: AgentRecord): string | null {
  const held = addResources(offeredOn(agent), sumResources(agent.used.values()))
  const fits = containsResources(agent.total, held)
  return fits ? null : `${agent.name} has ${resourceText(agent.total)}, of which ${resourceText(held)} is held`
}

function usedError(agent: AgentRecord): string | null {
  const tasks = [...agent.tasks.values()].filter((task) => task.holdsResources)
  const executors = [...agent.executors.values()].flatMap((byId) => [...byId.values()])
  const sum = sumResources([...tasks, ...executors].map(({ resources }) => resources))
  const used = sumResources(agent.used.values())
  return equalResources(sum, used) ? null : `${agent.name} uses ${resourceText(used)}, its tasks ${resourceText(sum)}`
}

const RESOURCES: Invariant = {
  name: 'resources are conserved on every agent',
  check: (view) =>
    firstError(masterDataOf(view)?.agents.values() ?? [], (agent) => heldError(agent) ?? usedError(agent)),
}

/** Whether all messages between master and allocator are handled. Otherwise their data may differ. */
function isSettled(master: MasterData, allocator: AllocatorData): boolean {
  return master.callsToAllocator === allocator.callsHandled && allocator.callbacksToMaster === master.callbacksHandled
}

function allocatorError(allocator: AllocatorData, agent: AgentRecord): string | null {
  const usage = agentUsage(allocator.state, agent.name)
  const launched = sumResources(usage.held.map((row) => row.launched))
  const offered = sumResources(usage.held.map((row) => row.offered))
  const master = { used: sumResources(agent.used.values()), offered: offeredOn(agent) }
  if (!equalResources(launched, master.used))
    return `${agent.name}: tasks use ${resourceText(master.used)}, the allocator says ${resourceText(launched)}`
  if (!equalResources(offered, master.offered))
    return `${agent.name}: ${resourceText(master.offered)} is on offer, the allocator says ${resourceText(offered)}`
  const free = subtractResources(subtractResources(agent.total, master.used), master.offered)
  return equalResources(free, usage.free)
    ? null
    : `${agent.name}: ${resourceText(free)} is free, the allocator says ${resourceText(usage.free)}`
}

const SAME_SUMS: Invariant = {
  name: 'the allocator counts what the master counts',
  check: (view) => {
    const master = masterDataOf(view)
    const allocator = view.dataOf('allocator') as AllocatorData | null
    if (!master || !allocator || !isSettled(master, allocator)) return null
    return firstError(master.agents.values(), (agent) => allocatorError(allocator, agent))
  },
}

/** Every outstanding offer is counted by one framework and one agent, and its state machine is in `outstanding`. */
const OFFERS: Invariant = {
  name: 'an offer is in exactly one state and offered once',
  check: (view) => {
    const data = masterDataOf(view)
    if (!data) return null
    const ofFrameworks = [...data.frameworks.values()].reduce((sum, { offerCount }) => sum + offerCount, 0)
    const ofAgents = [...data.agents.values()].flatMap(offersOn).length
    if (ofFrameworks !== data.offers.size || ofAgents !== data.offers.size)
      return `${data.offers.size} offers are out, frameworks have ${ofFrameworks}, agents ${ofAgents}`
    for (const offer of windowValues(data.offers)) {
      const state = offer.machine?.state.value ?? 'nothing'
      if (state !== 'outstanding') return `${offer.key} is out, its machine says ${state}`
      if (data.frameworks.get(offer.framework.id) !== offer.framework) return `${offer.key} is not its framework's`
    }
    return null
  },
}

/** Nothing that the latest allocation run (`data.lastRun`) granted matches a decline filter set before that run. */
const FILTERS: Invariant = {
  name: 'no offer is made against a filter',
  check: (view) => {
    const data = view.dataOf('allocator') as AllocatorData | null
    if (!data || data.lastRun.at !== view.now) return null
    return firstError(data.lastRun.grants, (grant) => filterError(data, grant))
  },
}

function filterError(data: AllocatorData, { framework, role, agent, resources }: Grant): string | null {
  const frameworkFilters = data.filters.get(framework)
  if (!frameworkFilters) return null
  for (const filter of windowValues(frameworkFilters)) {
    if (filter.agent !== agent || filter.role !== role || filter.setAfterRun >= data.lastRun.run) continue
    if (containsResources(toResources(filter.resources), resources))
      return `${data.scenarioIdByFramework.get(framework) ?? framework} refused ${filter.resources} of ${agent} and is offered it`
  }
  return null
}

export const MASTER_INVARIANTS: readonly Invariant[] = [RESOURCES, SAME_SUMS, OFFERS, FILTERS]
