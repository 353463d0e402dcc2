/**
 * Matches an offer with an app. All tests are made, so that a refusal may have several reasons. Source:
 * ResourceMatcher.scala, NoOfferMatchReason.scala; docs/reference/marathon.md#resource-matching.
 */
import type { RngState } from '#base/rng.ts'
import { type PreparedConstraint, type Site, dividesByZero, regionAllowed } from '#model/marathon/constraints.ts'
import { type DiskNeed, matchDisks } from '#model/marathon/disks.ts'
import { type Hosts, unmetConstraints } from '#model/marathon/hosts.ts'
import type { Needs, PortNeed } from '#model/marathon/task.ts'
import {
  type Resource,
  type Resources,
  formatMilli,
  formatRanges,
  normalise,
  portRanges,
  scalar,
} from '#model/resources.ts'
import { NO_MATCH_REASONS, type NoMatch } from '#model/trace/series.ts'
import { INSUFFICIENT } from '#model/shortages.ts'
import { matchPorts } from './ports.ts'

export interface MatchRequest {
  readonly needs: Needs
  /** Volumes to be reserved on path and mount disks. */
  readonly disks?: readonly DiskNeed[]
  readonly constraints: readonly PreparedConstraint[]
  /** Accepted resource roles. */
  readonly roles: readonly string[]
  /** Target number of the app's instances, as used by its constraints. */
  readonly instances: number
  /** Whether to reproduce the bugs of Marathon's last release. */
  readonly asImplemented: boolean
  readonly site: Site
  readonly placed: readonly Site[]
  /** Absent if each agent's host name is its id. */
  readonly hosts?: Hosts
  readonly mastersRegion: string | null
  /** Whether agents with GPUs are reserved for apps that need them. */
  readonly gpusAreScarce: boolean
  /** Whether the agent's host is in maintenance, or will be soon. */
  readonly inMaintenance: boolean
  readonly rng: RngState
}

export type MatchResult =
  | { readonly fits: true; readonly taken: Resources; readonly hostPorts: readonly (number | null)[] }
  | { readonly fits: false; readonly reasons: readonly NoMatch[] }

/** In the order of Marathon's checks. */
const SCALARS = [
  ['cpus', 'cpusMilli'],
  ['mem', 'memMilli'],
  ['gpus', 'gpusMilli'],
  ['disk', 'diskMilli'],
] as const satisfies readonly (readonly [string, keyof Needs])[]

interface Scalars {
  readonly taken: readonly Resource[]
  readonly reasons: readonly NoMatch[]
}

/** Takes scalars from several roles together, in the offer's order. */
function matchScalars({ needs, disks = [] }: MatchRequest, accepted: readonly Resource[]): Scalars {
  const taken: Resource[] = []
  const reasons: NoMatch[] = []
  for (const [name, member] of SCALARS) {
    const reason = INSUFFICIENT[name]
    const need = needs[member]
    let left = need
    for (const { role, milli } of accepted.filter(
      (entry) => entry.name === name && entry.ranges === null && entry.source === undefined,
    )) {
      const part = Math.min(left, milli)
      if (part > 0) taken.push(scalar(name, part, role))
      left -= part
    }
    if (left > 0) reasons.push({ reason, needed: formatMilli(need), offered: formatMilli(need - left) })
  }
  if (disks.length === 0) return { taken, reasons }
  const match = matchDisks(disks, accepted)
  if (match.fits) taken.push(...match.taken)
  else if (reasons.every(({ reason }) => reason !== 'InsufficientDisk'))
    reasons.push({ reason: 'InsufficientDisk', needed: String(match.needed), offered: String(match.offered) })
  return { taken, reasons }
}

function constraintText({ field, operator, value }: PreparedConstraint): string {
  return [field, operator, ...(value === null ? [] : [value])].join(':')
}

function placeReasons(request: MatchRequest): readonly NoMatch[] {
  const { constraints, instances, asImplemented, inMaintenance } = request
  const violated = unmetConstraints(constraints, request, instances)
  const unmet = constraints.filter(
    (constraint) => (asImplemented && dividesByZero(constraint)) || violated.includes(constraint),
  )
  const reasons: NoMatch[] = []
  if (unmet.length > 0) reasons.push({ reason: 'UnfulfilledConstraint', needed: unmet.map(constraintText).join(', ') })
  // Counts as a constraint too, so that the funnel hides AgentMaintenance. Source: ResourceMatcher.scala,
  // checkAvailability.
  else if (inMaintenance) reasons.push({ reason: 'UnfulfilledConstraint' })
  if (inMaintenance) reasons.push({ reason: 'AgentMaintenance' })
  return reasons
}

function gpuReasons({ gpusAreScarce, needs }: MatchRequest, offered: Resources): readonly NoMatch[] {
  const gpus = offered.filter(({ name }) => name === 'gpus').reduce((sum, { milli }) => sum + milli, 0)
  const scarce = gpusAreScarce && needs.gpusMilli === 0 && gpus > 0
  return scarce ? [{ reason: 'DeclinedScarceResources', needed: '0', offered: formatMilli(gpus) }] : []
}

function portsText(needs: readonly PortNeed[]): string {
  const dynamic = needs.filter(({ kind }) => kind === 'dynamic').length
  const fixed = needs.flatMap((need) => (need.kind === 'static' ? [String(need.port)] : []))
  return [...fixed, ...(dynamic > 0 ? [`${dynamic} × any`] : [])].join(', ')
}

function inFunnelOrder(reasons: readonly NoMatch[]): readonly NoMatch[] {
  return reasons.toSorted((a, b) => NO_MATCH_REASONS.indexOf(a.reason) - NO_MATCH_REASONS.indexOf(b.reason))
}

/** Matches an offer. Ports are matched only if everything else fits, because their random start draws from `rng`. */
export function matchOffer(request: MatchRequest, offered: Resources): MatchResult {
  const { needs, roles, constraints, site, mastersRegion } = request
  const accepted = offered.filter(({ role, revocable }) => roles.includes(role) && !revocable)
  const scalars = matchScalars(request, accepted)
  const offeredRoles = [...new Set(offered.map(({ role }) => role))]
  const noRole: readonly NoMatch[] =
    accepted.length > 0
      ? []
      : [{ reason: 'UnfulfilledRole', needed: roles.join(', '), offered: offeredRoles.join(', ') }]
  const reasons = [...scalars.reasons, ...noRole, ...placeReasons(request), ...gpuReasons(request, offered)]
  const isWrongRegion = !regionAllowed(constraints, site.region, mastersRegion)
  if (reasons.length > 0 || isWrongRegion) return { fits: false, reasons: inFunnelOrder(reasons) }
  const matched = matchPorts(
    request.rng,
    needs.ports,
    accepted.filter(({ name }) => name === 'ports'),
  )
  if (!matched) {
    const found = formatRanges(portRanges(accepted))
    return { fits: false, reasons: [{ reason: 'InsufficientPorts', needed: portsText(needs.ports), offered: found }] }
  }
  return { fits: true, taken: normalise([...scalars.taken, ...matched.taken]), hostPorts: matched.hostPorts }
}
