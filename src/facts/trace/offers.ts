/**
 * Finds offers in a trace. An offer's id is its master's id and a number, but its series is named after the number
 * alone, and each master numbers its offers from 0. After a restart, one series therefore holds several offers:
 *
 *     offer/O0    1 (11 s)   0 (11 s)   1 (60 s)   0 (60 s)
 *                 first-O0              second-O0
 *
 * An inverse offer takes a number too, but has no series, so a master's numbers may have gaps.
 *
 * Only this file reads these series by name or by point.
 */
import { pushTo } from '#base/collections.ts'
import { lastAtMost, partitionPoint } from '#base/search.ts'
import { RECORD } from '#model/trace/records.ts'
import { type OfferPoint, offerSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from './perTrace.ts'
import { seriesIndex } from './seriesIndex.ts'

/** A master that has made offers, from its first offer until the next master's. */
interface Term {
  /** The master's id and a dash. Empty if the trace does not show it. */
  readonly idPrefix: string
  readonly fromOrdinal: number
  toOrdinal: number
  /** The number of offers that earlier masters have made. */
  readonly earlierOffers: number
  /** Begins with the series of this master's offers, in the order of their creation. */
  series: readonly Series[]
}

const keyOf = ({ name }: Series): string => name.slice(name.indexOf('/') + 1)

export class TracedOffer {
  private readonly trace: TraceStore
  private readonly term: Term
  private readonly series: Series
  /** The index of the point that creates the offer. */
  private readonly first: number

  constructor(trace: TraceStore, term: Term, series: Series, first: number) {
    this.trace = trace
    this.term = term
    this.series = series
    this.first = first
  }

  /** The full id, as in messages. */
  get id(): string {
    return this.term.idPrefix + keyOf(this.series)
  }

  get agent(): string {
    return this.trace.pointMember(this.series, this.first, 'agent') ?? ''
  }

  get created(): OfferPoint {
    return this.trace.pointBody(this.series, this.first) as OfferPoint
  }

  get createdOrdinal(): number {
    return this.series.ordinals[this.first] as number
  }

  /** Infinity while the offer is open. A crash records no end, so the next master's first offer counts as one. */
  get endOrdinal(): number {
    return Math.min(this.series.ordinals[this.first + 1] ?? Infinity, this.term.toOrdinal)
  }

  /** The `sent` record of the message with the offer, which leaves in the instant in which the offer is created. */
  get messageOrdinal(): number | null {
    return messageAfter(this.trace, this.createdOrdinal)
  }

  /** The time of the offer's end, if the master has recorded one by `ordinal`, or else of its creation. */
  changedMsAt(ordinal: number): number {
    return this.series.timesMs[this.hasEnded(ordinal) ? this.first + 1 : this.first] as number
  }

  /** How the offer has ended; null if the master has recorded no end by `ordinal`. */
  outcomeAt(ordinal: number): OfferPoint | null {
    return this.hasEnded(ordinal) ? (this.trace.pointBody(this.series, this.first + 1) as OfferPoint) : null
  }

  private hasEnded(ordinal: number): boolean {
    const { values, ordinals } = this.series
    return values[this.first + 1] === 0 && (ordinals[this.first + 1] as number) <= ordinal
  }
}

function messageAfter(trace: TraceStore, createdOrdinal: number): number | null {
  for (let i = createdOrdinal; i < trace.count && trace.at[i] === trace.at[createdOrdinal]; i += 1) {
    const name = trace.type[i] === RECORD.sent && trace.nameAt(i)
    if (name === 'ResourceOffersMessage' || name === 'OFFERS') return i
  }
  return null
}

/** The index of the point at which a master creates its offer in a series, or -1. */
function creationIn(trace: TraceStore, series: Series, { fromOrdinal, toOrdinal }: Term): number {
  const index = trace.pointIndexAt(series, fromOrdinal - 1) + 1
  return (series.ordinals[index] ?? Infinity) < toOrdinal ? index : -1
}

function countInTerm(trace: TraceStore, term: Term, ordinal: number): number {
  return partitionPoint(0, term.series.length, (n) => {
    const series = term.series[n] as Series
    const index = creationIn(trace, series, term)
    return index >= 0 && (series.ordinals[index] as number) <= ordinal
  })
}

class Terms {
  readonly terms: Term[] = []
  private readonly trace: TraceStore
  /** The record at which the newest master started. */
  private masterStart = 0
  private recordsRead = 0
  private pointsRead = 0

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const { trace } = this
    if (this.pointsRead === trace.pointCount) return
    for (let i = this.recordsRead; i < trace.count; i += 1) {
      if (trace.type[i] !== RECORD.state || trace.machineAt(i) !== 'master' || trace.oldStateAt(i) !== '') continue
      this.readOffersBefore(i)
      this.masterStart = i
    }
    this.readOffersBefore(Infinity)
    this.recordsRead = trace.count
    this.pointsRead = trace.pointCount
  }

  /** Adds or extends the term of the newest master, if that has made an offer. */
  private readOffersBefore(end: number): void {
    const { trace, terms, masterStart } = this
    const createdAt = (one: Series): number => one.ordinals[trace.pointIndexAt(one, masterStart - 1) + 1] ?? Infinity
    const previous = terms.findLast(({ fromOrdinal }) => fromOrdinal < masterStart)
    const all = seriesIndex(trace).withTopic('offer')
    // The series are in the order in which the first master has created them.
    const series = previous
      ? all.filter((one) => createdAt(one) < end).sort((a, b) => createdAt(a) - createdAt(b))
      : all
    const fromOrdinal = series[0] ? createdAt(series[0]) : Infinity
    if (fromOrdinal >= end) return
    const term = terms.at(-1)
    if (term && term !== previous) {
      term.series = series
      return
    }
    if (previous) previous.toOrdinal = fromOrdinal
    const sent = messageAfter(trace, fromOrdinal)
    const id = (sent !== null && trace.bodyString(sent, 'id')) || ''
    const earlierOffers = previous ? previous.earlierOffers + countInTerm(trace, previous, Infinity) : 0
    terms.push({ idPrefix: idPrefixOf(id), fromOrdinal, toOrdinal: Infinity, earlierOffers, series })
  }
}

const termsOf = memoizePerTrace((trace) => new Terms(trace))

const idPrefixOf = (id: string): string => id.slice(0, id.lastIndexOf('-') + 1)

/** The offer with a full id, such as `MASTER_ID-O7`; null if no master has made it. */
export function findOffer(trace: TraceStore, id: string): TracedOffer | null {
  const idPrefix = idPrefixOf(id)
  const term = termsOf(trace).terms.findLast((one) => one.idPrefix === idPrefix)
  const series = trace.series.get(offerSeries(id.slice(idPrefix.length)))
  const first = term && series ? creationIn(trace, series, term) : -1
  return term && series && first >= 0 ? new TracedOffer(trace, term, series, first) : null
}

/** How many offers all masters have made up to a record. */
export function offerCountAt(trace: TraceStore, ordinal: number): number {
  const term = termsOf(trace).terms.findLast(({ fromOrdinal }) => fromOrdinal <= ordinal)
  return term ? term.earlierOffers + countInTerm(trace, term, ordinal) : 0
}

/** The offer at a position in the order of creation, which must be below `offerCountAt`. */
export function nthOffer(trace: TraceStore, position: number): TracedOffer {
  const term = termsOf(trace).terms.findLast(({ earlierOffers }) => earlierOffers <= position) as Term
  const series = term.series[position - term.earlierOffers] as Series
  return new TracedOffer(trace, term, series, creationIn(trace, series, term))
}

/** The offers that were made up to a record, the newest first. */
export function* offersUntil(trace: TraceStore, ordinal: number): Generator<TracedOffer> {
  for (const term of termsOf(trace).terms.toReversed())
    for (let n = countInTerm(trace, term, ordinal) - 1; n >= 0; n -= 1) {
      const series = term.series[n] as Series
      yield new TracedOffer(trace, term, series, creationIn(trace, series, term))
    }
}

/** The offers of each agent, oldest first, as positions for `nthOffer`. */
const offerIndex = memoizePerTrace((trace: TraceStore) => {
  const byAgent = new Map<string, number[]>()
  let indexedCount = 0
  const grow = (): void => {
    const count = offerCountAt(trace, Infinity)
    for (; indexedCount < count; indexedCount += 1) pushTo(byAgent, nthOffer(trace, indexedCount).agent, indexedCount)
  }
  return { byAgent, grow }
})

export const offeredAgents = (trace: TraceStore): readonly string[] => [...offerIndex(trace).byAgent.keys()]

/** As `offersUntil`, for one agent. */
export function* agentOffersUntil(trace: TraceStore, agent: string, ordinal: number): Generator<TracedOffer> {
  const positions = offerIndex(trace).byAgent.get(agent) ?? []
  for (let n = lastAtMost(positions, offerCountAt(trace, ordinal) - 1); n >= 0; n -= 1)
    yield nthOffer(trace, positions[n] as number)
}

/** The offers that are open at a record. Those of an earlier master are not. */
export function openOffersAt(trace: TraceStore, ordinal: number): readonly TracedOffer[] {
  const term = termsOf(trace).terms.findLast(({ fromOrdinal }) => fromOrdinal <= ordinal)
  const open: TracedOffer[] = []
  for (const series of seriesIndex(trace).withTopic('offer')) {
    const index = trace.pointIndexAt(series, ordinal)
    if (term && series.values[index] === 1 && (series.ordinals[index] as number) >= term.fromOrdinal)
      open.push(new TracedOffer(trace, term, series, index))
  }
  return open
}
