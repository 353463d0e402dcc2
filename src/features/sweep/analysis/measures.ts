/**
 * A sweep simulates many runs, and searches them for a condition such as `waits(/web) > 5s`. This file computes the
 * measures in such conditions, here `waits` with the `args` ['/web']. Each returns a number, and the ordinal (index) of
 * a trace record to show to the user.
 */
import { memberAt } from '#base/json.ts'
import { type Matcher, recordTypeMatcher } from '#views/search/matchers.ts'
import { findOffer } from '#facts/trace/offers.ts'
import type { MeasureName } from '#features/sweep/model/measures.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { periodsBelowWanted, seriesOfApp } from './waits.ts'

export interface Measurement {
  readonly value: number
  /** Where a maximum was reached, or the first record that was counted. Without either, the run's last record. */
  readonly ordinal: number
  /** Ordinal of the first record at which the value was above a bound, or else `ordinal`. Absent for counts. */
  readonly firstOrdinalAbove?: (bound: number) => number
}

type Measure = (trace: TraceStore, args: readonly string[]) => Measurement

export const MEASURES: Readonly<Record<MeasureName, Measure>> = {
  waits: longestWait,
  share: maxShare,
  count: (trace, [name]) => countRecords(trace, recordTypeMatcher(trace, 'sent', name)),
  lost: (trace, [name]) => countLost(trace, name),
  task: (trace, [state]) => countRecords(trace, recordTypeMatcher(trace, 'task', state)),
  timer: (trace, [name]) =>
    countRecords(
      trace,
      (i) => trace.typeOf(i) === 'timer' && trace.timerEventOf(i) === 'fired' && trace.nameAt(i) === name,
    ),
  rescindedDuringAccept,
  broken: (trace) => countRecords(trace, recordTypeMatcher(trace, 'broken')), // Violated invariants.
  records: (trace) => ({ value: trace.count, ordinal: lastOrdinal(trace) }),
}

const lastOrdinal = (trace: TraceStore): number => trace.count - 1

/** Number of matching records, with the first of them. */
function countRecords(trace: TraceStore, matches: Matcher): Measurement {
  let value = 0
  let firstOrdinal: number | undefined
  for (let i = 0; i < trace.count; i += 1) {
    if (!matches(i)) continue
    value += 1
    firstOrdinal ??= i
  }
  return { value, ordinal: firstOrdinal ?? lastOrdinal(trace) }
}

/** Number of lost messages with a name, or of lost status updates with a state. */
function countLost(trace: TraceStore, name: string | undefined): Measurement {
  if (!name?.startsWith('TASK_')) return countRecords(trace, recordTypeMatcher(trace, 'lost', name))
  return countRecords(trace, (i) => {
    if (trace.typeOf(i) !== 'lost') return false
    const body = trace.body(trace.sentRecordOf(i))
    // An internal message wraps the status in `update`; an event of the scheduler API does not.
    return (memberAt(body, ['update', 'status', 'state']) ?? memberAt(body, ['status', 'state'])) === name
  })
}

/** Longest virtual time in ms during which the app wanted more instances than were running, healthy or not. */
function longestWait(trace: TraceStore, args: readonly string[]): Measurement {
  const periods = seriesOfApp(trace, args).flatMap((series) => periodsBelowWanted(trace, series))
  const longest = periods.reduce((a, b) => (b.ms > a.ms ? b : a), { ms: 0, ordinal: lastOrdinal(trace) })
  // The first record after the moment at which any wait exceeded the bound.
  const firstOrdinalAbove = (bound: number): number => {
    const first = periods.find(({ ms }) => ms > bound)
    return first ? Math.min(lastOrdinal(trace), trace.ordinalAt(first.fromMs + bound) + 1) : longest.ordinal
  }
  return { value: longest.ms, ordinal: longest.ordinal, firstOrdinalAbove }
}

/** Maximum of a dominant share, read from the time series `share/<role>` or `share/<role>/<framework>`. */
function maxShare(trace: TraceStore, args: readonly string[]): Measurement {
  const { values = [], ordinals = [] } = trace.series.get(`share/${args.join('/')}`) ?? {}
  const maximum = values.reduce((most, value) => Math.max(most, value), 0)
  const ordinal = maximum > 0 ? (ordinals[values.indexOf(maximum)] as number) : lastOrdinal(trace)
  const firstOrdinalAbove = (bound: number): number => ordinals[values.findIndex((value) => value > bound)] ?? ordinal
  return { value: maximum, ordinal, firstOrdinalAbove }
}

/** Number of ACCEPT calls with an offer that was rescinded while the call was in flight. */
function rescindedDuringAccept(trace: TraceStore): Measurement {
  const isAccept = recordTypeMatcher(trace, 'sent', 'ACCEPT')
  return countRecords(trace, (i) => {
    if (!isAccept(i)) return false
    const { offerIds } = trace.body(i) as { offerIds: readonly string[] }
    const arrivalOrdinal = trace.outcomeOrdinal[i] as number
    return offerIds.some((offer) => hasOfferEndedBetween(trace, offer, i, arrivalOrdinal))
  })
}

/** Whether an offer ended between two records. `arrivalOrdinal` is negative while the call is in flight. */
function hasOfferEndedBetween(trace: TraceStore, id: string, sentOrdinal: number, arrivalOrdinal: number): boolean {
  const offer = findOffer(trace, id)
  if (!offer || arrivalOrdinal < 0) return false
  // The ACCEPT itself ends the offer when it arrives, so we look at the record before that.
  return offer.endOrdinal > sentOrdinal && offer.outcomeAt(arrivalOrdinal - 1) !== null
}
