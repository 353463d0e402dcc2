/** Predicts whether an app would find room before it is submitted, and describes a missing agent. */
import type { AgentCapacity } from '#model/questions.ts'
import { normalise, ports, portRanges, type Resources, subtractResources } from '#model/resources.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { SCALARS } from '#model/shortages.ts'
import { formatDemand, type Demand, demandOfApp, acceptedResources } from '#model/demand.ts'
import type { Cause } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { designAgent, type NewAgent } from './newAgent.ts'
import { bestFittingAgents } from './nearest.ts'
import { lastingCause } from './offerCauses.ts'
import { disksTaken, type Packing, packings, packedInstanceCount } from './packing.ts'
import { type FitSearch, makeFitSearch } from './search.ts'
import { offerHoardingFrameworks, type AgentSnapshot, agentSnapshots } from './agentSnapshots.ts'
import { idlePendingWorkload, type PendingWorkload } from './pendingWorkload.ts'

export interface Forecast {
  readonly wanted: number
  /** Number of instances that will run: resources, ports, roles, quotas and constraints allow them. */
  readonly fit: number
  /** More than `fit` if constraints make the number depend on the order of the offers. */
  readonly fitAtBest: number
  /** Reason why not a single instance fits, or null if one does. */
  readonly cause: Cause | null
  /** Reason why the instances beyond `fit` do not fit, or null if all do. */
  readonly rest: Cause | null
  readonly asks: string
  readonly agents: readonly AgentCapacity[]
  readonly newAgent: NewAgent | null
  /** Frameworks that keep their offers: the room is lost if one of them is offered it first. */
  readonly keepers: readonly string[]
}

/** Unused resources of an agent after `count` instances have taken theirs. */
function afterLaunches(demand: Demand, free: Resources, candidate: AgentSnapshot, count: number): Resources {
  const needed = new Map<string, number>(SCALARS.map((name) => [name, demand.scalars[name] * count]))
  let anyPorts = demand.anyPorts * count
  // Each resource entry gives what it can, which counts `needed` and `anyPorts` down. Path and mount disks come last.
  const taken = acceptedResources(demand, free)
    .filter(({ source }) => source === undefined)
    .map((entry) => {
      if (entry.ranges === null) {
        const milli = Math.min(entry.milli, needed.get(entry.name) ?? 0)
        needed.set(entry.name, (needed.get(entry.name) ?? 0) - milli)
        return { ...entry, milli }
      }
      const fixed = ports(
        demand.fixedPorts.map((port) => [port, port]),
        entry.role,
      )
      const ranges = portRanges(subtractResources([entry], [fixed])).flatMap(([low, high]) => {
        const size = Math.min(anyPorts, high - low + 1)
        anyPorts -= size
        return size > 0 ? [[low, low + size - 1] as const] : []
      })
      return { ...entry, ranges: portRanges([fixed, ports(ranges)]) }
    })
  return subtractResources(candidate.unused, normalise([...taken, ...disksTaken(demand, free, count).flat()]))
}

/** Reason why one more instance does not fit after those of `packing` (a count per agent) are placed. */
function causeAfter({ moment, pending, demand, agentFits }: FitSearch, packing: Packing): Cause | null {
  const candidates = agentFits.map(({ candidate, free }) => {
    const count = packing.get(candidate) ?? 0
    return count === 0 ? candidate : { ...candidate, unused: afterLaunches(demand, free, candidate, count) }
  })
  const placedOn = [...packing].flatMap(([{ agent }, count]) => Array.from({ length: count }, () => agent))
  const cause = lastingCause(makeFitSearch(moment, { ...pending, placedOn }, demand, candidates))
  // The agent is busy with the app's own instances, which is not worth a sentence.
  const { busy: _busy, ...facts } = cause?.facts ?? {}
  return cause && { ...cause, facts }
}

/** Number of instances, up to `most`, that the quotas allow, and the quota that stops the next one. */
function withinQuota(
  { checkQuota, pending, demand, agentFits }: FitSearch,
  most: number,
): { count: number; stop: Cause | null } {
  const reserved = agentFits.flatMap(({ free }) => acceptedResources(demand, free).filter(({ role }) => role !== '*'))
  const blockingQuotaFor = (count: number): Cause | null => {
    const scalars = Object.fromEntries(SCALARS.map((name) => [name, demand.scalars[name] * count]))
    return checkQuota(pending.roles[0] ?? '*', { ...demand, scalars: scalars as Demand['scalars'] }, reserved)
  }
  let [low, high] = [0, most]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (blockingQuotaFor(middle) === null) low = middle
    else high = middle - 1
  }
  return { count: low, stop: low < most ? blockingQuotaFor(low + 1) : null }
}

/** Agents at a moment, including those that are registering. Can be reused for several forecasts. */
export const forecastCandidates = (moment: TraceMoment, framework: string) =>
  agentSnapshots(moment, framework, 'active')

export interface ForecastRequest {
  readonly framework: string
  /** Normalised document of the app. */
  readonly app: unknown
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
  const pending: PendingWorkload = {
    ...idlePendingWorkload(spec),
    roles: role === undefined ? spec.roles : [role],
    wanted,
    unmatched: wanted,
    demand,
  }
  const search = makeFitSearch(moment, pending, demand, candidates)
  const { worst, best } = packings(search)
  const { count: fitAtBest, stop } = withinQuota(search, packedInstanceCount(best))
  const fit = Math.min(fitAtBest, packedInstanceCount(worst))
  const rest = fit >= wanted ? null : fit < packedInstanceCount(worst) ? stop : causeAfter(search, worst)
  const cause = fit === 0 && wanted > 0 ? (lastingCause(search) ?? rest) : null
  const placed = [...worst].flatMap(([{ site }, count]) => Array.from({ length: count }, () => site))
  const shortage = { demand, missing: wanted - fit, placed, roles: pending.roles }
  // A framework that holds all offers would hold those of a new agent too.
  const newAgent =
    fit >= wanted || rest?.why === 'HeldByOthers' ? null : designAgent(shortage, moment.scenario, document)
  const [agents, keepers] = [bestFittingAgents(search, cause), offerHoardingFrameworks(moment)]
  return { wanted, fit, fitAtBest, cause, rest, asks: formatDemand(demand), agents, newAgent, keepers }
}
