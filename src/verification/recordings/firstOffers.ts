/** Compares the DRF order of a real recording and the simulation, by the frameworks that get each agent's first offer. */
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
const numberOf = (offerId: string): number => Number(/O(\d+)$/.exec(offerId)?.[1] ?? 0)

/** The first offer of each agent, in the order in which the master made them. */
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

/** The offers' receivers as text, in groups of the given sizes: `a + b, c`. The order within a group is ignored. */
function groupedLike(firsts: readonly FirstOffer[], sizes: readonly number[]): string {
  const remaining = firsts.map(({ to }) => to)
  return sizes.map((size) => remaining.splice(0, size).sort().join(' + ')).join(', ')
}

/** `real` is the recording, `sim` the simulation. Offers that either side made simultaneously may be swapped. */
export function firstOffersDifference({ real, sim }: Sides): readonly Difference[] {
  // Skips clusters whose agents are not all identical.
  if (real.index.agentsByResources.size > 1 || sim.index.agentsByResources.size > 1) return []
  const recorded = firstOffersOf(real)
  // Only the order counts here. matching.ts reports the offers that one side lacks.
  const simulated = firstOffersOf(sim).slice(0, recorded.length)
  const groupings = [recorded, simulated].map((firsts) =>
    groupAdjacent(firsts, isSimultaneous).map(({ length }) => length),
  )
  if (groupings.some((sizes) => groupedLike(recorded, sizes) === groupedLike(simulated, sizes))) return []
  const list = (firsts: readonly FirstOffer[]): string => firsts.map(({ to }) => to).join(', ')
  const at = recorded[0]?.at ?? 0
  return [{ at, text: `agents were first offered to ${list(recorded)}; in ours to ${list(simulated)}` }]
}
