/** Places an app's instances on the agents as Marathon would, to see how many fit. `demand` is what each needs. */
import type { Site } from '#model/marathon/constraints.ts'
import { matchDisks } from '#model/marathon/disks.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { unmetConstraints } from '#model/marathon/hosts.ts'
import {
  sizeOfRanges,
  normalise,
  portRanges,
  type Resources,
  scalarMilli,
  subtractResources,
} from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { dependsOnOtherInstances, type Demand, acceptedResources } from '#model/demand.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'
import { canTakeInstance, type FitSearch, type AgentFit } from './search.ts'

/** Number of instances on each agent. */
export type Packing = ReadonlyMap<AgentSnapshot, number>

/** An agent, and the number of instances that its free resources can take. */
interface AgentRoom {
  readonly snapshot: AgentSnapshot
  readonly capacity: number
}

/**
 * The smallest and the largest packing. They differ if constraints make the result depend on the order of offers.
 * Offers that other frameworks hold are not available.
 */
export function packings(search: FitSearch): { readonly worst: Packing; readonly best: Packing } {
  const { agentFits, demand } = search
  const rooms = agentFits
    .filter((agentFit) => canTakeInstance(agentFit) && isOffered(search, agentFit))
    .map(({ snapshot, free }) => ({ snapshot, capacity: capacityOf(demand, free) }))
  const orders = demand.constraints.some(dependsOnOtherInstances) ? offerOrders(rooms) : [rooms]
  const outcomes = orders.map((order) => packInOrder(search, order))
  outcomes.sort((a, b) => packedInstanceCount(a) - packedInstanceCount(b))
  return { worst: outcomes[0] ?? new Map(), best: outcomes.at(-1) ?? new Map() }
}

/** What several instances on one agent need together, apart from fixed ports. */
export function demandOfMany(demand: Demand, count: number): Demand {
  const { cpus, mem, disk, gpus } = demand.scalars
  const scalars = { cpus: cpus * count, mem: mem * count, disk: disk * count, gpus: gpus * count }
  const disks = demand.disks.length === 0 ? [] : Array.from({ length: count }, () => demand.disks).flat()
  return { ...demand, scalars, disks, anyPorts: demand.anyPorts * count }
}

/** The path and mount disks that each instance takes from `free`, until they run out or `limit` is reached. */
export function disksTaken(demand: Demand, free: Resources, limit: number): readonly Resources[] {
  const perInstance: Resources[] = []
  let rest = acceptedResources(demand, free)
  while (demand.disks.length > 0 && perInstance.length < limit) {
    const match = matchDisks(demand.disks, rest)
    if (!match.fits) break
    perInstance.push(match.taken)
    rest = subtractResources(rest, normalise(match.taken))
  }
  return perInstance
}

/** Number of instances that fit into the free resources of one agent, without regard to constraints. */
function capacityOf(demand: Demand, free: Resources): number {
  // An entry with a `source` is a path or mount disk, which `disksTaken` counts.
  const usable = acceptedResources(demand, free).filter(({ source }) => source === undefined)
  const portCount = demand.anyPorts + demand.fixedPorts.length
  const neededScalars = SCALARS.filter((name) => demand.scalars[name] > 0)
  const limits = neededScalars.map((name) => scalarMilli(usable, name) / demand.scalars[name])
  if (demand.disks.length > 0) limits.push(disksTaken(demand, free, demand.instances).length)
  if (demand.fixedPorts.length > 0) limits.push(1) // Two instances cannot share a port.
  if (portCount > 0) limits.push(sizeOfRanges(portRanges(usable)) / portCount)
  return Math.min(demand.instances, ...limits.map(Math.floor))
}

/** Whether the allocator offers the agent to the framework. Source: hierarchical.cpp, isCapableOfReceivingAgent. */
function isOffered(search: FitSearch, { snapshot }: AgentFit): boolean {
  const { master } = search.moment.scenario
  const { spec } = search.workload
  const takesGpus =
    spec?.kind === 'marathon' &&
    (spec.capabilities?.includes('GPU_RESOURCES') ?? spec.flags.enableFeatures.includes('gpu_resources'))
  const isKeptForGpus = master.filterGpuResources && !takesGpus && scalarMilli(snapshot.total, 'gpus') > 0
  return !isKeptForGpus && search.allocatorVeto(snapshot.agent) !== 'OfferConstraints'
}

/** Checking constraints takes quadratic time, so instances beyond this number are assumed to meet them. */
const MAX_CHECKED_INSTANCES = 1000

function packInOrder({ demand, moment }: FitSearch, rooms: readonly AgentRoom[]): Packing {
  const constraints = demand.constraints.filter(dependsOnOtherInstances) // `canTakeInstance` has checked the others.
  const hosts = hostnamesAt(moment.scenario, moment.at)
  const packing = new Map<AgentSnapshot, number>()
  const placed: Site[] = []
  const allows = (site: Site): boolean =>
    placed.length >= MAX_CHECKED_INSTANCES ||
    unmetConstraints(constraints, { site, placed, hosts }, demand.instances).length === 0
  // An agent that a constraint refused may be allowed after instances were placed elsewhere.
  while (placed.length < demand.instances) {
    const countBefore = placed.length
    for (const { snapshot, capacity } of rooms)
      while ((packing.get(snapshot) ?? 0) < capacity && placed.length < demand.instances && allows(snapshot.site)) {
        packing.set(snapshot, (packing.get(snapshot) ?? 0) + 1)
        placed.push(snapshot.site)
      }
    if (placed.length === countBefore) break
  }
  return packing
}

/** For a few agents every order of offers is tried; for more, only some evenly spaced rotations of the list. */
const MAX_PERMUTED_AGENTS = 4
const MAX_ROTATIONS = 6

function offerOrders(rooms: readonly AgentRoom[]): readonly (readonly AgentRoom[])[] {
  if (rooms.length <= 1) return [rooms]
  if (rooms.length <= MAX_PERMUTED_AGENTS)
    return rooms.flatMap((first) => offerOrders(rooms.filter((room) => room !== first)).map((rest) => [first, ...rest]))
  const count = Math.min(rooms.length, MAX_ROTATIONS)
  const starts = Array.from({ length: count }, (_, n) => Math.floor((n * rooms.length) / count))
  return starts.map((start) => [...rooms.slice(start), ...rooms.slice(0, start)])
}

export function packedInstanceCount(packing: Packing): number {
  return [...packing.values()].reduce((sum, count) => sum + count, 0)
}
