/**
 * Compares the times of offers in a real cluster's recording (`real`) and the simulated run (`sim`). A batch is the
 * allocator's periodic run. The batches of the two are not in step, so we check only that an offer comes with the first
 * batch after it became possible, and that the recorded batches are whole intervals apart. A `Pair` is the same
 * message in both logs.
 */
import { makeEarliestOfferTime } from './earliestOffer.ts'
import { ALLOCATION_TIMER, rootCauseOf } from './causes.ts'
import { type Difference, type Pair, type Sides, secondsLabel, describeMessage } from './matching.ts'
import { LATENCY_MS } from './times.ts'

/** Additional delay of each batch, because the next interval begins when a run is over. */
const DRIFT_PER_BATCH_MS = 3
/** Measuring tolerance for the time of a batch. */
const PHASE_TOLERANCE_MS = 60
/** Allowed delay of a batch on a busy machine. One recording shows 45 ms; the rest is a margin. */
const LATE_BATCH_MS = 150
/** An offer may seem this early, because a scheduler's answer is not recorded exactly when the allocator handles it. */
const EARLY_MS = 20

/** An offer of a periodic allocation, and the ms since it became possible in each log; null if unknown. */
interface BatchOffer {
  readonly pair: Pair
  readonly realWaitMs: number | null
  readonly simWaitMs: number | null
}

export function offerDifferences({ trace, scenario, real, sim }: Sides, pairs: readonly Pair[]): Difference[] {
  const intervalMs = scenario.master.allocationIntervalMs
  const realWaitOf = makeWaitMeasurer(real, intervalMs)
  const simWaitOf = makeWaitMeasurer(sim, intervalMs)
  const batchOffers = pairs
    .filter(
      ({ sim: { offer, event } }) => offer !== null && rootCauseOf(trace, event.position).root === ALLOCATION_TIMER,
    )
    .map((pair) => ({ pair, realWaitMs: realWaitOf(pair.real), simWaitMs: simWaitOf(pair.sim) }))
  const late = batchOffers.flatMap((offer) => waitDifference(offer, intervalMs) ?? [])
  return [...late, ...phaseDifferences(batchOffers, intervalMs)]
}

/** Returns a function that tells how many ms after it became possible an offer of this log was sent. */
function makeWaitMeasurer(log: Sides['real'], intervalMs: number) {
  const earliestTimeOf = makeEarliestOfferTime(log, intervalMs)
  return ({ event, offer }: Pair['real']): number | null => {
    const possibleAt = offer && earliestTimeOf(event, offer)
    return possibleAt === null ? null : event.at - possibleAt
  }
}

function waitDifference({ pair, realWaitMs, simWaitMs }: BatchOffer, intervalMs: number): Difference | null {
  if (realWaitMs === null || simWaitMs === null) return null
  const maxWaitMs = intervalMs + LATENCY_MS / 2 // One interval, plus a tolerance for the real cluster's delays.
  const isFirstBatch = (wait: number): boolean => wait >= -EARLY_MS && wait <= maxWaitMs
  // If the simulated offer missed the first batch too, the two waits need only be within one batch of each other.
  const alike = isFirstBatch(simWaitMs) ? isFirstBatch(realWaitMs) : Math.abs(realWaitMs - simWaitMs) <= maxWaitMs
  if (alike) return null
  const { at } = pair.real.event
  const waits = `offered ${secondsLabel(realWaitMs)} after it could be, ours after ${secondsLabel(simWaitMs)}`
  return { at, text: `${describeMessage(pair.real)}: ${waits} (one batch takes ${intervalMs} ms)` }
}

/**
 * Differences in the intervals between batches, which are whole intervals plus a small drift. Offers made as soon as
 * possible are excluded, because they may have come from an allocation of their own.
 */
function phaseDifferences(batches: readonly BatchOffer[], intervalMs: number): readonly Difference[] {
  const offers = batches
    .filter(({ realWaitMs }) => realWaitMs === null || realWaitMs > PHASE_TOLERANCE_MS)
    .map(({ pair }) => pair.real)
    .sort((a, b) => a.event.at - b.event.at)
  return offers.flatMap((recorded, index): readonly Difference[] => {
    const before = offers[index - 1]
    if (!before) return []
    const gap = recorded.event.at - before.event.at
    const phaseErrorMs = gap - Math.round(gap / intervalMs) * intervalMs
    const drift = (DRIFT_PER_BATCH_MS * gap) / intervalMs
    if (phaseErrorMs >= -PHASE_TOLERANCE_MS - drift && phaseErrorMs <= LATE_BATCH_MS + drift) return []
    const text = `${describeMessage(recorded)}: recorded at ${secondsLabel(recorded.event.at)}, ${secondsLabel(gap)} after the batch before: no whole number of intervals`
    return [{ at: recorded.event.at, text }]
  })
}
