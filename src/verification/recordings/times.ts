/**
 * Compares the causal order and the timer-driven times of messages that both logs contain. `theirs` is the recording
 * of a real cluster, and `ours` the simulated run. Times count from a message's cause: a retry that was recorded
 * 10.2 s after the first attempt matches a simulated one after 10 s, whenever the first attempts happened.
 * A batch is the allocator's periodic run. An ordinal is the index of a record in the simulated trace. A label
 * describes a message as `SENDER → RECEIVER about TOPIC: MESSAGE`.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { collectOfferConditions, earliestOfferTime, type OfferConditions } from './batches.ts'
import { BATCH_TIMER, causeOf, randomWaitMs, type Cause } from './causes.ts'
import { effectiveTime, type LoggedEvent, type EventLog } from './eventLog.ts'
import { findHeldBackUpdates } from './heldBack.ts'
import { type Difference, type Matching, type Pair, type Sides, secondsLabel, describeStrandItem } from './matching.ts'

/** Maximum extra delay of a message or a timer in the recorded cluster, a slow build on a busy machine. */
export const LATENCY_MS = 400
/** Timers that stand for the test's own script and not for Mesos, so that their times may differ. */
const SCRIPT_TIMERS: ReadonlySet<string> = new Set(['stopAt'])
const SCRIPT_MS = 1500
/** Additional delay of each batch, because the next interval begins when a run is over. */
const DRIFT_PER_BATCH_MS = 3
/** Measuring tolerance for the time of a batch. */
const PHASE_TOLERANCE_MS = 60
/** Maximum delay of a batch on a busy machine, which never begins early: 45 ms in one of three recordings. */
const LATE_BATCH_MS = 150
/** Maximum difference between the recorded time of an answer and the time at which the allocator handles it. */
const EARLY_MS = 20

interface DescribedItem {
  readonly item: LoggedEvent
  readonly label: string
}

/** The recorded event that matches each simulated record, by the record's ordinal, in ascending order. */
type Counterparts = ReadonlyMap<number, DescribedItem>

function counterpartsOf({ pairs, breaks }: Matching): Counterparts {
  const counterparts = new Map<number, DescribedItem>()
  for (const { theirs, ours } of pairs)
    if (!counterparts.has(ours.item.position))
      counterparts.set(ours.item.position, { item: theirs.item, label: describeStrandItem(theirs) })
  for (const [item, ours] of breaks)
    counterparts.set(ours.position, {
      item,
      label: `${item.to.role} notices the end of ${item.from.role} ${item.from.id}`,
    })
  return new Map([...counterparts].sort(([a], [b]) => a - b))
}

/** Time in ms from a reference event, described by `what`, to a message, in each of the two logs. */
interface Wait {
  readonly theirs: number
  readonly ours: number
  readonly what: string
  /** Maximum sum of the random delays before the common reference time, ms. */
  readonly spreadMs: number
}

/** Time since the cause of a message; without a recorded cause, since the first message with the same origin. */
function waitSinceCause(cause: Cause, message: Wait, counterparts: Counterparts, firstByRoot: Map<string, Wait>) {
  const { theirs, ours, spreadMs } = message
  if (cause.trigger !== null) {
    const before = counterparts.get(cause.trigger)
    return (
      before && { theirs: theirs - effectiveTime(before.item), ours: ours - cause.at, what: before.label, spreadMs }
    )
  }
  // The first message of an origin becomes the reference for later ones.
  const first = getOrAdd(firstByRoot, cause.root, () => message)
  if (first === message) return undefined
  return { ...first, theirs: theirs - first.theirs, ours: ours - first.ours, spreadMs: first.spreadMs + spreadMs }
}

function waitDifference(wait: Wait, cause: Cause, recorded: DescribedItem): Difference | null {
  const { theirs, ours, what, spreadMs } = wait
  const at = recorded.item.at
  if (cause.trigger !== null && theirs < 0)
    return { at, text: `${recorded.label}: recorded at ${secondsLabel(at)}, before what leads to it (${what})` }
  const scriptToleranceMs = cause.timers.some((timer) => SCRIPT_TIMERS.has(timer)) ? SCRIPT_MS : 0
  if (Math.abs(theirs - ours) <= LATENCY_MS + spreadMs + scriptToleranceMs) return null
  const by = cause.timers.length > 0 ? `by ${[...new Set(cause.timers)].join(', ')}: ` : ''
  return {
    at,
    text: `${recorded.label}: ${by}recorded ${secondsLabel(theirs)} after ${what}, ours ${secondsLabel(ours)}`,
  }
}

/** Differences in times that messages and timers determine; offers of batches are compared separately. */
function waitDifferences(trace: TraceStore, scenario: Scenario, counterparts: Counterparts): readonly Difference[] {
  const firstByRoot = new Map<string, Wait>()
  return [...counterparts].flatMap(([ordinal, recorded]) => {
    const cause = causeOf(trace, ordinal, (other) => counterparts.has(other))
    if (cause.timers.includes(BATCH_TIMER)) return []
    const spreadMs = cause.timers.reduce((sum, timer) => sum + randomWaitMs(timer, scenario), 0)
    // The message's wait since the start of the run.
    const absolute = { theirs: recorded.item.at, ours: trace.at[ordinal] as number, what: recorded.label, spreadMs }
    const wait = waitSinceCause(cause, absolute, counterparts, firstByRoot)
    const difference = wait && waitDifference(wait, cause, recorded)
    return difference ? [difference] : []
  })
}

function topicOf(label: string): string {
  return label.slice(label.indexOf(' about '), label.indexOf(': '))
}

/**
 * Differences in the order of an actor's messages about one subject with one cause, such as forwarding an update
 * before acknowledging it.
 */
function orderDifferences(trace: TraceStore, counterparts: Counterparts, theirs: EventLog): readonly Difference[] {
  const last = new Map<string, DescribedItem>()
  const held = findHeldBackUpdates(theirs)
  return [...counterparts].flatMap(([ordinal, recorded]): readonly Difference[] => {
    if (recorded.item.kind === 'broken' || held.has(recorded.item.position)) return []
    const { trigger } = causeOf(trace, ordinal, (other) => counterparts.has(other))
    if (trigger === null) return []
    const { at: sentAt, receivedAt, to } = recorded.item
    // For HTTP events only the reception is recorded, and two connections may swap them.
    const connection = sentAt === receivedAt ? ` ${to.id}` : ''
    const triggerSenderAndTime = `${trigger} ${trace.from[ordinal] as number} ${trace.at[ordinal] as number}`
    const key = `${triggerSenderAndTime}${topicOf(recorded.label)}${connection}`
    const before = last.get(key)
    last.set(key, recorded)
    if (!before || before.item.at <= recorded.item.at) return []
    const { at } = recorded.item
    return [{ at, text: `${recorded.label}: recorded at ${secondsLabel(at)}, before ${before.label}` }]
  })
}

/** An offer of a periodic allocation, and the ms since it became possible in each log; null if unknown. */
interface BatchOffer {
  readonly pair: Pair
  readonly theirs: number | null
  readonly ours: number | null
}

function waitedFor(conditions: OfferConditions, { item, offer }: Pair['ours']): number | null {
  const since = offer && earliestOfferTime(conditions, item, offer)
  return since === null ? null : item.at - since
}

function batchDifference({ pair, theirs, ours }: BatchOffer, intervalMs: number): Difference | null {
  if (theirs === null || ours === null) return null
  const maxWaitMs = intervalMs + LATENCY_MS / 2
  const inBatch = (wait: number): boolean => wait >= -EARLY_MS && wait <= maxWaitMs
  const alike = inBatch(ours) ? inBatch(theirs) : Math.abs(theirs - ours) <= maxWaitMs
  if (alike) return null
  const { at } = pair.theirs.item
  return {
    at,
    text: `${describeStrandItem(pair.theirs)}: offered ${secondsLabel(theirs)} after it could be, ours after ${secondsLabel(ours)} (one batch takes ${intervalMs} ms)`,
  }
}

/**
 * Differences in the intervals between batches, which are whole intervals plus a small drift. Offers made as soon as
 * possible are excluded, because they may have come from an allocation of their own.
 */
function phaseDifferences(batches: readonly BatchOffer[], intervalMs: number): readonly Difference[] {
  const offers = batches
    .filter(({ theirs }) => theirs === null || theirs > PHASE_TOLERANCE_MS)
    .map(({ pair }) => pair.theirs)
    .sort((a, b) => a.item.at - b.item.at)
  return offers.flatMap((recorded, index): readonly Difference[] => {
    const before = offers[index - 1]
    if (!before) return []
    const gap = recorded.item.at - before.item.at
    const phaseErrorMs = gap - Math.round(gap / intervalMs) * intervalMs
    const drift = (DRIFT_PER_BATCH_MS * gap) / intervalMs
    if (phaseErrorMs >= -PHASE_TOLERANCE_MS - drift && phaseErrorMs <= LATE_BATCH_MS + drift) return []
    const text = `${describeStrandItem(recorded)}: recorded at ${secondsLabel(recorded.item.at)}, ${secondsLabel(gap)} after the batch before: no whole number of intervals`
    return [{ at: recorded.item.at, text }]
  })
}

function offerDifferences(
  trace: TraceStore,
  scenario: Scenario,
  { theirs, ours }: Sides,
  { pairs }: Matching,
): readonly Difference[] {
  const intervalMs = scenario.master.allocationIntervalMs
  const recorded = collectOfferConditions(theirs.log, theirs.components.taskAgents, intervalMs)
  const simulated = collectOfferConditions(ours.log, ours.components.taskAgents, intervalMs)
  const batches = pairs
    .filter(
      ({ ours: { offer, item } }) =>
        offer !== null && causeOf(trace, item.position, () => false).timers.includes(BATCH_TIMER),
    )
    .map((pair) => ({ pair, theirs: waitedFor(recorded, pair.theirs), ours: waitedFor(simulated, pair.ours) }))
  const late = batches.flatMap((batch) => batchDifference(batch, intervalMs) ?? [])
  return [...late, ...phaseDifferences(batches, intervalMs)]
}

export function timeDifferences(
  trace: TraceStore,
  scenario: Scenario,
  sides: Sides,
  matching: Matching,
): readonly Difference[] {
  const counterparts = counterpartsOf(matching)
  return [
    ...waitDifferences(trace, scenario, counterparts),
    ...orderDifferences(trace, counterparts, sides.theirs.log),
    ...offerDifferences(trace, scenario, sides, matching),
  ]
}
