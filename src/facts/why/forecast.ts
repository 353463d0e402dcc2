/**
 * Predicts whether an app would find room before it is submitted, and proposes an agent to add if not. We first pack as
 * many instances as possible on the agents (a `Packing` is a count per agent), and then cap that number by the quotas.
 * To explain why the rest does not fit, we subtract the packed instances' resources and test the agents again.
 */
import { partitionPoint } from '#base/search.ts'
import type { AgentCapacity } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { formatDemand, acceptedResources } from '#model/demand.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { afterLaunches } from './afterLaunches.ts'
import { afterLaunchesUnderWay } from './launchesUnderWay.ts'
import { designAgent, type NewAgent } from './newAgent.ts'
import { bestFittingAgents } from './nearest.ts'
import { demandOfMany, type Packing, packings, packedInstanceCount } from './packing.ts'
import { type FitSearch, makeFitSearch } from './search.ts'
import { offerHoardingFrameworks } from './offerHistory.ts'
import { type AgentSnapshot, agentSnapshots } from './agentSnapshots.ts'
import { emptyWorkloadOf, marathonNeeds } from './pendingWorkload.ts'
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
  /** Frameworks that neither use nor decline offers. The app will wait if one of them gets the resources first. */
  readonly hoarders: readonly string[]
}

export interface ForecastRequest {
  readonly framework: string
  /** The app's JSON definition, with Marathon's defaults filled in. */
  readonly app: unknown
  /** The agents to test, from `forecastCandidates`. */
  readonly candidates: readonly AgentSnapshot[]
}

export function forecast(moment: TraceMoment, request: ForecastRequest, document: ScenarioDocument): Forecast | null {
  const { framework, app, candidates } = request
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind !== 'marathon') return null
  const { roles, demand } = marathonNeeds(spec, app)
  const wanted = demand.instances
  // Pretend that all instances await an offer, and test each agent as for a real wait. `search` has the results.
  const workload = { ...emptyWorkloadOf(spec), roles, wanted, awaitingOfferCount: wanted, demand }
  const search = makeFitSearch(moment, workload, demand, candidates)
  const { fit, fitAtBest, causeOfRest, packing } = placeInstances(search)
  const cause = fit === 0 && wanted > 0 ? (noRoomCause(search) ?? causeOfRest) : null
  const placedSites = agentPerInstance(packing).map(({ site }) => site) // Host, zone and attributes, for constraints.
  const shortage = { demand, missing: wanted - fit, placed: placedSites, roles }
  // A framework that holds all offers would hold those of a new agent too.
  const wouldAgentHelp = fit < wanted && causeOfRest?.why !== 'HeldByOthers'
  const newAgent = wouldAgentHelp ? designAgent(shortage, moment.scenario, document) : null
  const agents = bestFittingAgents(search, cause)
  const hoarders = offerHoardingFrameworks(moment)
  return { wanted, fit, fitAtBest, cause, causeOfRest, asks: formatDemand(demand), agents, newAgent, hoarders }
}

/** Marathon cannot choose the order of its offers, so `fit` assumes the worst order. Quotas cap both counts. */
function placeInstances(search: FitSearch) {
  const { worst: packing, best: bestPacking } = packings(search)
  const { countWithinQuota: fitAtBest, quotaCause } = capByQuota(search, packedInstanceCount(bestPacking))
  const countWithRoom = packedInstanceCount(packing)
  if (fitAtBest < countWithRoom) return { packing, fit: fitAtBest, fitAtBest, causeOfRest: quotaCause }
  const causeOfRest = countWithRoom < search.workload.wanted ? causeAfterPacking(search, packing) : null
  return { packing, fit: countWithRoom, fitAtBest, causeOfRest }
}

const agentPerInstance = (packing: Packing) => [...packing].flatMap(([agent, n]) => Array<AgentSnapshot>(n).fill(agent))

/** Number of instances, up to `maxCount`, that the quotas allow, and the quota that stops the next one. */
function capByQuota({ checkQuota, workload, demand, agentFits }: FitSearch, maxCount: number) {
  const usable = agentFits.flatMap(({ free }) => acceptedResources(demand, free))
  const reserved = usable.filter(({ role }) => role !== '*') // Using a reservation costs no further quota.
  const violationBy = (count: number) => checkQuota(workload.roles[0] ?? '*', demandOfMany(demand, count), reserved)
  const countWithinQuota = partitionPoint(0, maxCount, (count) => violationBy(count + 1) === null)
  return { countWithinQuota, quotaCause: countWithinQuota < maxCount ? violationBy(countWithinQuota + 1) : null }
}

/** Reason why one more instance does not fit after those of `packing` are placed. */
function causeAfterPacking({ moment, workload, demand, agentFits }: FitSearch, packing: Packing): Cause | null {
  const candidates = agentFits.map((tested) => afterLaunches(demand, tested, packing.get(tested.snapshot) ?? 0))
  const placedOn = agentPerInstance(packing).map(({ agent: id }) => id)
  const cause = noRoomCause(makeFitSearch(moment, { ...workload, placedOn }, demand, candidates))
  // These facts would blame others for filling a large enough agent, but here the app's own instances fill it.
  const { busy: _busy, executorsOn: _executorsOn, ...facts } = cause?.facts ?? {}
  return cause && { ...cause, facts }
}

/** Agents at a moment, including those that are registering. Can be reused for several forecasts. */
export function forecastCandidates(moment: TraceMoment, framework: string): readonly AgentSnapshot[] {
  // A request follows all events of its millisecond. Within one, the master may know a task that the allocator does not.
  const settled = { ...moment, ordinal: moment.trace.ordinalAt(moment.at) }
  return afterLaunchesUnderWay(settled, agentSnapshots(settled, framework, 'alsoRegistering'))
}
