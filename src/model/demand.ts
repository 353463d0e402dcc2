/**
 * What one instance needs (its demand), and the needs that some resources of an agent do not meet (misfits). The
 * simulated Marathon decides on offers with this code, and `facts/why` applies it to agents that were not offered.
 * Source: ResourceMatcher.scala.
 */
import type { Misfit } from './explanation.ts'
import {
  type PreparedConstraint,
  type Site,
  dividesByZero,
  prepareConstraints,
  regionAllowed,
} from './marathon/constraints.ts'
import { type DiskNeed, matchDisks } from './marathon/disks.ts'
import type { Hosts } from './marathon/hostnames.ts'
import { unmetConstraints } from './marathon/hosts.ts'
import {
  type Resources,
  sizeOfRanges,
  formatMilli,
  formatRanges,
  portRanges,
  quantities,
  toMilli,
} from './resources.ts'
import type { MarathonSpec, TaskSpec } from './scenario/types.ts'
import { NO_MATCH_REASONS } from './trace/series.ts'
import { INSUFFICIENT, SCALARS, type ScalarName } from './shortages.ts'

export interface Demand {
  /** In thousandths. */
  readonly scalars: Readonly<Record<ScalarName, number>>
  /** Volumes on path and mount disks; `scalars.disk` is the root disk. */
  readonly disks: readonly DiskNeed[]
  readonly fixedPorts: readonly number[]
  /** Number of dynamic ports. */
  readonly anyPorts: number
  readonly constraints: readonly PreparedConstraint[]
  /** Number of wanted instances, which GROUP_BY needs. */
  readonly instances: number
  /** Roles whose reservations Marathon accepts; null for all roles of the framework. */
  readonly acceptedRoles: readonly string[] | null
  /** Whether agents with GPUs are reserved for apps that need them. */
  readonly avoidsGpuAgents: boolean
  /** Whether Marathon uses only agents in the master's region. */
  readonly staysInRegion: boolean
  /** More than one for a task group, whose tasks are launched together. */
  readonly taskCount: number
}

/** Normalised document of a Marathon app, in the form of `GET /v2/apps`. */
interface AppDocument {
  readonly cpus?: number
  readonly mem?: number
  readonly disk?: number
  readonly gpus?: number
  readonly instances?: number
  readonly role?: string
  readonly requirePorts?: boolean
  readonly portDefinitions?: readonly { readonly port?: number }[]
  readonly container?: {
    readonly portMappings?: readonly { readonly hostPort?: number | null }[]
    readonly volumes?: readonly { readonly persistent?: DiskNeed }[]
  }
  readonly constraints?: readonly (readonly string[])[]
  readonly acceptedResourceRoles?: readonly string[]
  readonly labels?: Readonly<Record<string, string>>
}

/** The host ports that an app needs; 0 stands for any port. */
function portsOf({ portDefinitions, requirePorts, container }: AppDocument): readonly number[] {
  if (portDefinitions) return portDefinitions.map(({ port }) => (requirePorts === true ? (port ?? 0) : 0))
  return (container?.portMappings ?? []).flatMap(({ hostPort }) => (typeof hostPort === 'number' ? [hostPort] : []))
}

/** Accepted roles of an app, with the default of the flag accepted_resource_roles_default_behavior. */
function acceptedRolesOf({ acceptedResourceRoles, role = '*' }: AppDocument, flags: MarathonSpec['flags'] | null) {
  if (acceptedResourceRoles) return acceptedResourceRoles
  const behavior = flags?.acceptedResourceRolesDefaultBehavior ?? 'any'
  if (behavior === 'any') return [...new Set([role, '*'])]
  return behavior === 'reserved' ? [role] : ['*']
}

/** `flags`: Marathon's command-line flags, or null for none. Source: docs/reference/marathon.md#resource-matching. */
export function demandOfApp(document: unknown, flags: MarathonSpec['flags'] | null): Demand {
  const app = (document ?? {}) as AppDocument
  const volumes = (app.container?.volumes ?? []).flatMap(({ persistent }) => persistent ?? [])
  const disks = volumes.filter(({ type }) => type === 'path' || type === 'mount')
  const rootDisk = volumes.reduce((sum, volume) => (disks.includes(volume) ? sum : sum + volume.size), app.disk ?? 0)
  const ports = portsOf(app)
  const gpuLabel = app.labels?.['GPU_SCHEDULING_BEHAVIOR']
  const gpuPolicy = gpuLabel === 'restricted' || gpuLabel === 'unrestricted' ? gpuLabel : flags?.gpuSchedulingBehavior
  return {
    scalars: {
      cpus: toMilli(app.cpus ?? 0),
      mem: toMilli(app.mem ?? 0),
      disk: toMilli(rootDisk),
      gpus: toMilli(app.gpus ?? 0),
    },
    disks,
    fixedPorts: [...new Set(ports)].filter((port) => port !== 0),
    anyPorts: ports.filter((port) => port === 0).length,
    constraints: prepareConstraints(app.constraints ?? []),
    instances: app.instances ?? 1,
    // An app with volumes reserves only unreserved resources, whatever roles it accepts.
    acceptedRoles: volumes.length > 0 ? ['*'] : acceptedRolesOf(app, flags),
    avoidsGpuAgents: gpuPolicy === 'restricted' && (app.gpus ?? 0) === 0,
    staysInRegion: flags !== null, // This is Marathon's rule, so it applies only together with Marathon's flags.
    taskCount: 1,
  }
}

/**
 * Demand of a task. For a task group, `count` is the number of its tasks, and their executor is added. Source:
 * docs/reference/mesos.md#task-group-checks.
 */
export function demandOfTask({ cpus, mem, disk, gpus, ports, group }: TaskSpec, count: number): Demand {
  const taskCount = group ? count : 1
  const executor = group ? { cpus: 0.1, mem: 32, disk: 10 } : { cpus: 0, mem: 0, disk: 0 }
  return {
    scalars: {
      cpus: toMilli(cpus * taskCount + executor.cpus),
      mem: toMilli(mem * taskCount + executor.mem),
      disk: toMilli(disk * taskCount + executor.disk),
      gpus: toMilli(gpus * taskCount),
    },
    disks: [],
    fixedPorts: [],
    anyPorts: ports * taskCount,
    constraints: [],
    instances: count,
    acceptedRoles: null,
    avoidsGpuAgents: false,
    staysInRegion: false,
    taskCount,
  }
}

/** Scalars of the demand, as Mesos prints them. */
export function formatDemand(demand: Demand): string {
  const totalDisk = demand.disks.reduce((sum, { size }) => sum + toMilli(size), demand.scalars.disk)
  const scalars = { ...demand.scalars, disk: totalDisk }
  return SCALARS.flatMap((name) => (scalars[name] > 0 ? [`${name}:${formatMilli(scalars[name])}`] : [])).join(';')
}

/** What constraints are checked against. A site is an agent's host name, region, zone and attributes. */
export interface PlacementSite {
  readonly site: Site
  /** Sites of the instances that count for the constraints. */
  readonly placed: readonly Site[]
  /** Absent if each agent's host name is its id. */
  readonly hosts?: Hosts
  /** Whether to reproduce the bugs of Marathon's last release. */
  readonly asImplemented?: boolean
  readonly mastersRegion: string | null
}

/** Reasons why an instance does not fit into the free resources of an agent, in Marathon's order; empty if it fits. */
export function misfitsOf(demand: Demand, free: Resources, placement: PlacementSite): readonly Misfit[] {
  const { site, mastersRegion } = placement
  const { acceptedRoles, avoidsGpuAgents, constraints, staysInRegion } = demand
  const usable = acceptedResources(demand, free)
  const misfits = [
    ...constraintMisfits(demand, placement),
    ...insufficientScalars(demand, usable),
    ...insufficientPorts(demand, usable),
  ]
  if (acceptedRoles !== null && free.length > 0 && usable.length === 0) {
    const offeredRoles = [...new Set(free.map(({ role }) => role))]
    misfits.push({ reason: 'UnfulfilledRole', needed: acceptedRoles.join(', '), offered: offeredRoles.join(', ') })
  }
  const gpus = avoidsGpuAgents ? (quantities(free).get('gpus') ?? 0) : 0
  if (gpus > 0) misfits.push({ reason: 'DeclinedScarceResources', needed: '0', offered: formatMilli(gpus) })
  if (staysInRegion && !regionAllowed(constraints, site.region, mastersRegion))
    misfits.push({ reason: 'Region', needed: mastersRegion ?? '', offered: site.region ?? '' })
  return misfits.sort((a, b) => rankInMarathonsOrder(a.reason) - rankInMarathonsOrder(b.reason))
}

export function acceptedResources({ acceptedRoles }: Demand, free: Resources): Resources {
  return acceptedRoles === null ? free : free.filter(({ role }) => acceptedRoles.includes(role))
}

export function insufficientScalars({ scalars, disks }: Demand, offered: Resources): readonly Misfit[] {
  const diskMatch = disks.length === 0 ? null : matchDisks(disks, offered)
  const misfits: Misfit[] = []
  for (const name of SCALARS) {
    const offeredMilli = ordinaryMilli(offered, name)
    if (name === 'disk' && diskMatch?.fits === false)
      misfits.push({
        reason: 'InsufficientDisk',
        needed: `${diskMatch.needed}`,
        offered: `${diskMatch.offered}`,
        disk: diskMatch.type,
      })
    else if (offeredMilli < scalars[name])
      misfits.push({
        reason: INSUFFICIENT[name],
        needed: formatMilli(scalars[name]),
        offered: formatMilli(offeredMilli),
      })
  }
  return misfits
}

/** The amount of a scalar without revocable resources and path or mount disks, in thousandths. */
export function ordinaryMilli(resources: Resources, name: string): number {
  let milli = 0
  for (const resource of resources)
    if (resource.name === name && !resource.revocable && resource.source === undefined) milli += resource.milli
  return milli
}

function insufficientPorts({ fixedPorts, anyPorts }: Demand, offered: Resources): readonly Misfit[] {
  if (fixedPorts.length + anyPorts === 0) return []
  const ranges = portRanges(offered)
  const enough = sizeOfRanges(ranges) >= fixedPorts.length + anyPorts
  if (enough && fixedPorts.every((port) => ranges.some(([low, high]) => low <= port && port <= high))) return []
  const needed = [...fixedPorts.map(String), ...(anyPorts > 0 ? [`${anyPorts} × any`] : [])].join(', ')
  return [{ reason: 'InsufficientPorts', needed, offered: formatRanges(ranges) }]
}

export function constraintText({ field, operator, value }: PreparedConstraint): string {
  return [field, operator, ...(value === null ? [] : [value])].join(':')
}

/** Whether a constraint depends on where the other instances are. */
export function dependsOnOtherInstances({ operator, value }: PreparedConstraint): boolean {
  return operator === 'CLUSTER' ? value === null || value === '' : /^(?:UNIQUE|GROUP_BY|MAX_PER)$/.test(operator)
}

function constraintMisfits({ constraints, instances }: Demand, placement: PlacementSite): readonly Misfit[] {
  const violated = unmetConstraints(constraints, placement, instances)
  const hitsGroupByBug = (constraint: PreparedConstraint) => placement.asImplemented && dividesByZero(constraint)
  const unmet = constraints.filter((constraint) => violated.includes(constraint) || hitsGroupByBug(constraint))
  return unmet.length === 0 ? [] : [{ reason: 'UnfulfilledConstraint', needed: unmet.map(constraintText).join(', ') }]
}

function rankInMarathonsOrder(reason: string): number {
  const rank = (NO_MATCH_REASONS as readonly string[]).indexOf(reason)
  return rank < 0 ? NO_MATCH_REASONS.length : rank
}
