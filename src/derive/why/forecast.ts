/** Predicts whether an app would find room before it is submitted, and proposes an agent to add if not. */
import { partitionPoint } from '#base/search.ts'
import type { AgentCapacity } from '#model/explanation.ts'
import { normalise, ports, portRanges, type Resources, subtractResources } from '#model/resources.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { formatDemand, type Demand, demandOfApp, acceptedResources } from '#model/demand.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { designAgent, type NewAgent } from './newAgent.ts'
import { bestFittingAgents } from './nearest.ts'
import { demandOfMany, disksTaken, type Packing, packings, packedInstanceCount } from './packing.ts'
import { type AgentFit, type FitSearch, makeFitSearch } from './search.ts'
import { offerHoardingFrameworks } from './offerHistory.ts'
import { type AgentSnapshot, agentSnapshots } from './agentSnapshots.ts'
import { idlePendingWorkload } from './pendingWorkload.ts'
import { noRoomCause } from './roomCauses.ts'
import type { Cause } from './cause.ts'

export interface Forecast {
  readonly wanted: number
  /** Number of instances that will run: resources, ports, roles, quotas and constraints allow them. */
  readonly fit: number
  /** More than `fit` if constraints make the number depend on the order of the offers. */
  readonly fitAtBest: number
  /** Reason why not a single instance fits, or null if one does. */
  readonly cause: Cause | null
  /** Reason why the instances beyond `fit` do not fit, or null if all do. */
  readonly causeOfRest: Cause | null
  /** The resources of one instance, as Mesos prints them. */
  readonly asks: string
  readonly agents: readonly AgentCapacity[]
  readonly newAgent: NewAgent | null
  /** Frameworks that keep their offers: the room is lost if one of them is offered it first. */
  readonly hoarders: readonly string[]
}

export interface ForecastRequest {
  readonly framework: string
  /** Normalised document of the app. */
  readonly app: unknown
  /** The agents to test, from `forecastCandidates`. */
  readonly candidates: readonly AgentSnapshot[]
}

export function forecast(
  moment: TraceMoment,
  { framework, app, candidates }: ForecastRequest,
  document: ScenarioDocument,
): Forecast | null {
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind !== 'marathon') return null
  const demand = demandOfApp(app, spec.flags)
  const wanted = demand.instances
  const { role } = app as { readonly role?: string }
  const roles = role === undefined ? spec.roles : [role]
  // We pretend that all instances wait for an offer, and test the agents as for a real wait.
  const workload = { ...idlePendingWorkload(spec), roles, wanted, awaitingOffer: wanted, demand }
  const search = makeFitSearch(moment, workload, demand, candidates)
  const { fit, fitAtBest, causeOfRest, packing } = placeInstances(search)
  const cause = fit === 0 && wanted > 0 ? (noRoomCause(search) ?? causeOfRest) : null
  const placed = agentPerInstance(packing).map(({ site }) => site)
  const shortage = { demand, missing: wanted - fit, placed, roles }
  // A framework that holds all offers would hold those of a new agent too.
  const wouldAgentHelp = fit < wanted && causeOfRest?.why !== 'HeldByOthers'
  const newAgent = wouldAgentHelp ? designAgent(shortage, moment.scenario, document) : null
  const agents = bestFittingAgents(search, cause)
  const hoarders = offerHoardingFrameworks(moment)
  return { wanted, fit, fitAtBest, cause, causeOfRest, asks: formatDemand(demand), agents, newAgent, hoarders }
}

/** A packing is a count of instances per agent. The forecast relies on the one for the worst order of offers. */
function placeInstances(search: FitSearch) {
  const { worst: packing, best } = packings(search)
  const { allowed: fitAtBest, quotaCause } = withinQuota(search, packedInstanceCount(best))
  const countWithRoom = packedInstanceCount(packing)
  if (fitAtBest < countWithRoom) return { packing, fitAtBest, fit: fitAtBest, causeOfRest: quotaCause }
  const causeOfRest = countWithRoom < search.workload.wanted ? causeAfterPacking(search, packing) : null
  return { packing, fitAtBest, fit: countWithRoom, causeOfRest }
}

const agentPerInstance = (packing: Packing) => [...packing].flatMap(([agent, n]) => Array<AgentSnapshot>(n).fill(agent))

/** Returns the part taken from each entry in turn, until the demand is met. `milli` is an amount in thousandths. */
function takeScalars({ scalars }: Demand, entries: Resources): Resources {
  const missing = new Map(Object.entries(scalars))
  return entries.map((entry) => {
    const needed = missing.get(entry.name) ?? 0
    missing.set(entry.name, Math.max(0, needed - entry.milli))
    return { ...entry, milli: Math.min(entry.milli, needed) }
  })
}

/** Takes the static ports, and the lowest other ports as the dynamic ones. */
function takePorts({ fixedPorts, anyPorts }: Demand, entries: Resources): Resources {
  const fixedRanges = fixedPorts.map((port) => [port, port] as const)
  let missing = anyPorts
  return entries.map((entry) => {
    const taken = [...fixedRanges]
    for (const [low, high] of portRanges(subtractResources([entry], [ports(fixedRanges, entry.role)]))) {
      const count = Math.min(missing, high - low + 1)
      if (count > 0) taken.push([low, low + count - 1])
      missing -= count
    }
    return { ...entry, ranges: portRanges(taken.map((range) => ports([range]))) }
  })
}

/** An agent after `count` instances have taken their resources from `free`, the part that is open to their role. */
function afterLaunches(demand: Demand, { snapshot, free }: AgentFit, count: number): AgentSnapshot {
  if (count === 0) return snapshot
  const total = demandOfMany(demand, count)
  // An entry with a `source` is a path or mount disk.
  const entries = acceptedResources(demand, free).filter(({ source }) => source === undefined)
  const scalars = entries.filter((entry) => entry.ranges === null)
  const ranges = entries.filter((entry) => entry.ranges !== null)
  const taken = [...takeScalars(total, scalars), ...takePorts(total, ranges), ...disksTaken(demand, free, count).flat()]
  return { ...snapshot, freeInAnyRole: subtractResources(snapshot.freeInAnyRole, normalise(taken)) }
}

/** Reason why one more instance does not fit after those of `packing` are placed. */
function causeAfterPacking({ moment, workload, demand, agentFits }: FitSearch, packing: Packing): Cause | null {
  const candidates = agentFits.map((agent) => afterLaunches(demand, agent, packing.get(agent.snapshot) ?? 0))
  const placedOn = agentPerInstance(packing).map(({ agent }) => agent)
  const cause = noRoomCause(makeFitSearch(moment, { ...workload, placedOn }, demand, candidates))
  // We drop the fact that an agent is `busy`, because it is busy with the app's own instances.
  const { busy: _busy, ...facts } = cause?.facts ?? {}
  return cause && { ...cause, facts }
}

/** Number of instances, up to `maxCount`, that the quotas allow, and the quota that stops the next one. */
function withinQuota({ checkQuota, workload, demand, agentFits }: FitSearch, maxCount: number) {
  const reserved = agentFits.flatMap(({ free }) => acceptedResources(demand, free).filter(({ role }) => role !== '*'))
  const quotaAgainst = (count: number) => checkQuota(workload.roles[0] ?? '*', demandOfMany(demand, count), reserved)
  const allowed = partitionPoint(0, maxCount, (count) => quotaAgainst(count + 1) === null)
  return { allowed, quotaCause: allowed < maxCount ? quotaAgainst(allowed + 1) : null }
}

/** Agents at a moment, including those that are registering. Can be reused for several forecasts. */
export const forecastCandidates = (moment: TraceMoment, framework: string) =>
  agentSnapshots(moment, framework, 'alsoRegistering')
