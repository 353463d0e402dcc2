/**
 * Matches an offer with an app: returns the resources to take, or the reasons that Marathon gives for declining. The
 * checks themselves are in `model/demand.ts`. Source: ResourceMatcher.scala, NoOfferMatchReason.scala;
 * docs/reference/marathon.md#resource-matching.
 */
import type { RngState } from '#base/rng.ts'
import { acceptedResources, type Demand, misfitsOf, type PlacementSite } from '#model/demand.ts'
import { matchDisks } from '#model/marathon/disks.ts'
import type { PortNeed } from '#model/marathon/task.ts'
import type { Misfit } from '#model/explanation.ts'
import { type Resource, type Resources, normalise, scalar } from '#model/resources.ts'
import { NO_MATCH_REASONS, type NoMatch } from '#model/trace/series.ts'
import { SCALARS } from '#model/shortages.ts'
import { takeAmount } from '../takeAmount.ts'
import { matchPorts } from './ports.ts'

export interface MatchRequest extends PlacementSite {
  readonly demand: Demand
  /** In the order in which the app declares them. */
  readonly ports: readonly PortNeed[]
  /** Whether the agent's host is in maintenance, or will be soon. */
  readonly inMaintenance: boolean
  readonly rng: RngState
}

export type MatchResult =
  | { readonly fits: true; readonly taken: Resources; readonly hostPorts: readonly (number | null)[] }
  | { readonly fits: false; readonly reasons: readonly NoMatch[] }

/** Picks scalars and disks from an offer that is known to fit. One amount may be taken from several roles. */
function takeScalars({ scalars, disks }: Demand, accepted: Resources): readonly Resource[] {
  // Entries with a `source` are MOUNT and PATH disks, which `matchDisks` picks.
  const usable = (name: string) => accepted.filter((entry) => entry.name === name && entry.source === undefined)
  const parts = SCALARS.flatMap((name) => takeAmount(usable(name), scalars[name]))
  const taken = parts.map(({ name, milli, role }) => scalar(name, milli, role)) // Without reservation labels.
  const match = disks.length === 0 ? null : matchDisks(disks, accepted)
  return match?.fits ? [...taken, ...match.taken] : taken
}

/** Lists each of Marathon's reasons once, in its order. Marathon has none for an agent of another region. */
function noMatch(misfits: readonly Misfit[]): MatchResult {
  const reasons: NoMatch[] = []
  for (const reason of NO_MATCH_REASONS) {
    const misfit = misfits.find((one) => one.reason === reason)
    if (misfit) reasons.push({ ...misfit, reason })
  }
  return { fits: false, reasons }
}

export function matchOffer(request: MatchRequest, offered: Resources): MatchResult {
  const { demand, ports, inMaintenance, rng } = request
  const misfits = misfitsOf(demand, offered, request)
  // Marathon looks at ports only if everything else fits.
  const nonPortMisfits = misfits.filter(({ reason }) => reason !== 'InsufficientPorts')
  // If earlier launches have used up the offer, it has no resource of any role, so the role counts as unfulfilled.
  if (offered.length === 0)
    nonPortMisfits.push({ reason: 'UnfulfilledRole', needed: demand.acceptedRoles?.join(', ') ?? '', offered: '' })
  // Maintenance counts as a constraint too. Source: ResourceMatcher.scala, checkAvailability.
  if (inMaintenance) nonPortMisfits.push({ reason: 'UnfulfilledConstraint' }, { reason: 'AgentMaintenance' })
  if (nonPortMisfits.length > 0) return noMatch(nonPortMisfits)
  const accepted = acceptedResources(demand, offered).filter(({ revocable }) => !revocable)
  const offeredPorts = accepted.filter(({ name }) => name === 'ports')
  const matched = matchPorts(rng, ports, offeredPorts)
  if (!matched) return noMatch(misfits) // Here, `misfits` can only be about ports.
  const taken = normalise([...takeScalars(demand, accepted), ...matched.taken])
  return { fits: true, taken, hostPorts: matched.hostPorts }
}
