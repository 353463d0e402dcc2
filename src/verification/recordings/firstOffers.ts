/** Checks that a recording and the simulation first offer identical agents to frameworks in the same (DRF) order. */
import { isOffers } from './eventLog.ts'
import type { Difference, Sides } from './matching.ts'
import type { ComparedLog } from './names.ts'
import { groupAdjacent } from './topics.ts'

interface FirstOffer {
  readonly at: number
  readonly to: string
}

/** Offers within this time have no order. */
const SIMULTANEOUS_MS = 2

/** The master's running number of an offer: 17 for `…-O17`. */
function numberOf(offer: string): number {
  return Number(/O(\d+)$/.exec(offer)?.[1] ?? 0)
}

function firstOffersOf({ log, names }: ComparedLog): readonly FirstOffer[] {
  const seen = new Set<string>()
  const firsts: (FirstOffer & { readonly n: number })[] = []
  for (const event of log.items.filter(isOffers)) {
    for (const { id, agent, role } of event.offers) {
      if (seen.has(agent)) continue
      seen.add(agent)
      firsts.push({ at: event.at, to: `${names.framework(event.framework ?? '')} (${role})`, n: numberOf(id) })
    }
  }
  return firsts.sort((a, b) => a.n - b.n)
}

const isSimultaneous = (a: FirstOffer, b: FirstOffer): boolean => Math.abs(a.at - b.at) <= SIMULTANEOUS_MS

/** The offers' receivers as text, in groups of the sizes in `pattern`; the order within a group is ignored. */
function groupedLike(firsts: readonly FirstOffer[], pattern: readonly FirstOffer[][]): string {
  const names = firsts.map(({ to }) => to)
  return pattern.map(({ length }) => names.splice(0, length).sort().join(' + ')).join(', ')
}

/** `theirs` is the recording, `ours` the simulation. The orders must agree under either side's grouping by time. */
export function firstOffersDifference({ theirs, ours }: Sides): readonly Difference[] {
  // Skips clusters whose agents are not all identical.
  if (theirs.index.agentsByResources.size > 1 || ours.index.agentsByResources.size > 1) return []
  const recorded = firstOffersOf(theirs)
  // Only the order counts here. matching.ts reports the offers that one side lacks.
  const simulated = firstOffersOf(ours).slice(0, recorded.length)
  const groupings = [recorded, simulated].map((firsts) => groupAdjacent(firsts, isSimultaneous))
  if (groupings.some((groups) => groupedLike(recorded, groups) === groupedLike(simulated, groups))) return []
  const list = (firsts: readonly FirstOffer[]): string => firsts.map(({ to }) => to).join(', ')
  const at = recorded[0]?.at ?? 0
  return [{ at, text: `agents were first offered to ${list(recorded)}; in ours to ${list(simulated)}` }]
}
