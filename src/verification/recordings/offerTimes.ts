/**
 * Compares the times of offers in a real cluster's recording (`theirs`) and the simulated run (`ours`). A batch is the
 * allocator's periodic run. The batches of the two are not in step, so we check only that an offer comes with the first
 * batch after it became possible, and that the recorded batches are whole intervals apart.
 */
import { makeEarliestOfferTime } from './batches.ts'
import { BATCH_TIMER, rootCauseOf } from './causes.ts'
import { type Difference, type Pair, type Sides, secondsLabel, describeMessage } from './matching.ts'
import { LATENCY_MS } from './times.ts'

/** Additional delay of each batch, because the next interval begins when a run is over. */
const DRIFT_PER_BATCH_MS = 3
/** Measuring tolerance for the time of a batch. */
const PHASE_TOLERANCE_MS = 60
/** Maximum delay of a batch on a busy machine, which never begins early: 45 ms in one of three recordings. */
const LATE_BATCH_MS = 150
/** Maximum difference between the recorded time of an answer and the time at which the allocator handles it. */
const EARLY_MS = 20

/** An offer of a periodic allocation, and the ms since it became possible in each log; null if unknown. */
interface BatchOffer {
  readonly pair: Pair
  readonly theirWaitMs: number | null
  readonly ourWaitMs: number | null
}

function waitedFor(earliestTime: ReturnType<typeof makeEarliestOfferTime>, { event, offer }: Pair['ours']) {
  const since = offer && earliestTime(event, offer)
  return since === null ? null : event.at - since
}

function batchDifference({ pair, theirWaitMs, ourWaitMs }: BatchOffer, intervalMs: number): Difference | null {
  if (theirWaitMs === null || ourWaitMs === null) return null
  const maxWaitMs = intervalMs + LATENCY_MS / 2
  const inBatch = (wait: number): boolean => wait >= -EARLY_MS && wait <= maxWaitMs
  // If the simulated offer missed the first batch too, the two waits need only be within one batch of each other.
  const alike = inBatch(ourWaitMs) ? inBatch(theirWaitMs) : Math.abs(theirWaitMs - ourWaitMs) <= maxWaitMs
  if (alike) return null
  const { at } = pair.theirs.event
  return {
    at,
    text: `${describeMessage(pair.theirs)}: offered ${secondsLabel(theirWaitMs)} after it could be, ours after ${secondsLabel(ourWaitMs)} (one batch takes ${intervalMs} ms)`,
  }
}

/**
 * Differences in the intervals between batches, which are whole intervals plus a small drift. Offers made as soon as
 * possible are excluded, because they may have come from an allocation of their own.
 */
function phaseDifferences(batches: readonly BatchOffer[], intervalMs: number): readonly Difference[] {
  const offers = batches
    .filter(({ theirWaitMs }) => theirWaitMs === null || theirWaitMs > PHASE_TOLERANCE_MS)
    .map(({ pair }) => pair.theirs)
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

export function offerDifferences({ trace, scenario, theirs, ours }: Sides, pairs: readonly Pair[]): Difference[] {
  const intervalMs = scenario.master.allocationIntervalMs
  const recorded = makeEarliestOfferTime(theirs, intervalMs)
  const simulated = makeEarliestOfferTime(ours, intervalMs)
  const batches = pairs
    .filter(({ ours: { offer, event } }) => offer !== null && rootCauseOf(trace, event.position).root === BATCH_TIMER)
    .map((pair) => ({
      pair,
      theirWaitMs: waitedFor(recorded, pair.theirs),
      ourWaitMs: waitedFor(simulated, pair.ours),
    }))
  const late = batches.flatMap((batch) => batchDifference(batch, intervalMs) ?? [])
  return [...late, ...phaseDifferences(batches, intervalMs)]
}
