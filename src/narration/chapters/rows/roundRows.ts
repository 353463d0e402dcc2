/**
 * Remembers which rows of the Overview's sequence diagram show each round: one offers message and its answers. Rounds
 * share rows in two ways. Offers of different agents are merged into one sum, and repetitions are only counted.
 */
import { getOrAdd } from '#base/collections.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { OfferRound } from '../scan/offers.ts'
import type { RowPlan } from './plan.ts'

export class RoundRows {
  private readonly rowsByRound = new Map<OfferRound, Map<EventKind, RowPlan>>()
  private readonly firstRoundByKey = new Map<string, OfferRound>()
  /** The agents whose offers a row sums up. Filled on first use, because decoding offers is costly. */
  private readonly agentsByOfferRow = new Map<RowPlan, Set<string>>()

  /** Notes that a row shows the round's offers, its declines, or another kind of its events. */
  add(round: OfferRound, row: RowPlan): void {
    getOrAdd(this.rowsByRound, round, () => new Map()).set(row.kind, row)
  }

  /** Notes that a row now also sums up the offers of this round. */
  addMergedOffers(round: OfferRound, offerRow: RowPlan): void {
    for (const { agent } of round.offers) this.agentsOf(offerRow).add(agent)
  }

  rowOf(round: OfferRound | undefined, kind: EventKind): RowPlan | undefined {
    return round && this.rowsByRound.get(round)?.get(kind)
  }

  /** The earlier round that this one repeats; `key` is equal for such rounds. If there is none, remembers this one. */
  findOrRegisterOriginal(round: OfferRound, key: string): OfferRound | undefined {
    const first = getOrAdd(this.firstRoundByKey, key, () => round)
    return first === round ? undefined : first
  }

  /** Whether each offer is for a different agent that the row lacks, so that merging counts no resources twice. */
  hasOnlyNewAgents(offerRow: RowPlan, { offers, offerCount }: OfferRound): boolean {
    const rowAgents = this.agentsOf(offerRow)
    const newAgents = new Set(offers.map(({ agent }) => agent).filter((agent) => !rowAgents.has(agent)))
    return newAgents.size === offerCount
  }

  private agentsOf(row: RowPlan): Set<string> {
    return getOrAdd(this.agentsByOfferRow, row, () => new Set(row.events[0].round?.offers.map(({ agent }) => agent)))
  }
}
