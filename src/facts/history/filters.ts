/**
 * Decline filters as the allocator installed and ended them. A run can have millions, so they are read on demand.
 * A filter hides an offer only while the declined resources contain it. Source: hierarchical.cpp, RefusedOfferFilter.
 */
import { filterLifeMs, refuseMsOf } from '#model/filterDuration.ts'
import type { Filters } from '#model/messages/objects.ts'
import { RECORD } from '#model/trace/records.ts'
import { type FilterPoint, filterSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { offersOfMessage } from '../records/offers.ts'
import type { RunIndex } from '../records/runIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import { hasSeveralRoles, subscriptionIn } from './suppression.ts'

interface FilterEnd {
  readonly ordinal: number
  /** `dropped`: together with its framework, role, agent or master. */
  readonly how: 'expired' | 'revived' | 'dropped'
}

export class DeclineFilter {
  /** The master's call to the allocator, which installs the filter in the same instant. */
  readonly ordinal: number
  readonly fromMs: number
  /** When it expires, unless it is cleared before. */
  readonly untilMs: number
  private readonly trace: TraceStore
  private readonly series: Series
  private readonly index: number

  constructor(trace: TraceStore, series: Series, index: number) {
    this.trace = trace
    this.series = series
    this.index = index
    this.ordinal = trace.sentRecordOf(series.ordinals[index] as number)
    this.fromMs = series.timesMs[index] as number
    this.untilMs = series.values[index] as number
  }

  get installedOrdinal(): number {
    return this.series.ordinals[this.index] as number
  }

  get declined(): FilterPoint {
    return this.trace.pointBody(this.series, this.index) as FilterPoint
  }

  /** The record that led to the master's call, usually the sending of a DECLINE. */
  get answerOrdinal(): number {
    return this.trace.sentRecordOf(this.trace.cause[this.ordinal] as number)
  }

  /** Null if it is still active at the record `cursor`. */
  endAt(cursor: number): FilterEnd | null {
    const { trace, series, index } = this
    const ordinal = series.values[index + 1] === 0 ? (series.ordinals[index + 1] as number) : Infinity
    if (ordinal <= cursor) return { ordinal, how: this.howEnded(ordinal) }
    // A master records no end of its filters when it stops. `leading` is the last state before that.
    const masterChange = stateIndex(trace).at('master', cursor)?.ordinal ?? -1
    return masterChange > this.ordinal ? { ordinal: masterChange, how: 'dropped' } : null
  }

  private howEnded(ordinal: number): FilterEnd['how'] {
    const { trace } = this
    if ((trace.at[ordinal] as number) >= this.untilMs) return 'expired'
    const call = trace.sentRecordOf(trace.cause[ordinal] as number)
    const name = trace.nameAt(call)
    const isUnsuppressed = name === 'updateFramework' && subscriptionIn(trace, call).has(this.declined.role)
    return name === 'reviveOffers' || isUnsuppressed ? 'revived' : 'dropped'
  }
}

type Cursor = Pick<TraceMoment, 'trace' | 'ordinal'>

/** Simultaneous filters have numbered series. This is the newest filter of each, whether or not it has ended. */
export function latestFilters({ trace, ordinal }: Cursor, framework: string, role: string, agent: string) {
  const filters: DeclineFilter[] = []
  for (let number = 0; ; number += 1) {
    const series = trace.series.get(filterSeries(framework, role, agent, number))
    if (!series) return filters
    // Playback can stop between the master's call and the point that it leads to.
    let index = trace.pointIndexAt(series, ordinal) + 1
    while (index >= 0 && (!series.values[index] || trace.sentRecordOf(series.ordinals[index] as number) > ordinal))
      index -= 1
    if (index >= 0) filters.push(new DeclineFilter(trace, series, index))
  }
}

export function activeFilters(moment: TraceMoment, framework: string, role: string, agent: string): DeclineFilter[] {
  return latestFilters(moment, framework, role, agent).filter(
    (filter) => filter.untilMs > moment.at && !filter.endAt(moment.ordinal),
  )
}

/** The active filters of a framework, for all its roles and on all agents. */
export function activeFiltersOf(moment: TraceMoment, framework: string): DeclineFilter[] {
  const { trace } = moment
  return seriesIndex(trace)
    .withTopic('filter')
    .filter(({ name }) => name.startsWith(`filter/${framework}/`) && name.endsWith('/0'))
    .flatMap((series) => {
      const { role, agent } = trace.pointBody(series, 0) as FilterPoint
      return activeFilters(moment, framework, role, agent)
    })
}

export type FilterPeriod = Pick<DeclineFilter, 'fromMs' | 'untilMs' | 'endAt'>

/** For a trace that ends in the instant in which the allocator is about to install the filter of the call `sent`. */
function pendingFilter({ trace, scenario }: RunIndex, sent: number): FilterPeriod | 'none' {
  const { filters } = trace.body(sent) as { readonly filters?: Filters }
  const lifeMs = filters ? filterLifeMs(scenario.master, refuseMsOf(filters)) : 0
  const fromMs = trace.at[trace.count - 1] as number
  return lifeMs > 0 ? { fromMs, untilMs: fromMs + lifeMs, endAt: () => null } : 'none'
}

/**
 * The filter that a decline has installed, given any of its hops. `none`: the allocator took the resources back without
 * one. Null if the decline has had no effect by `cursor`: it is in flight or lost, or its offer was gone.
 */
export function filterOfDecline(run: RunIndex, sent: number, cursor: number): FilterPeriod | 'none' | null {
  const { trace } = run
  const arrival = run.arrivalOrLossOf(sent)
  if (trace.nameAt(sent) === 'recoverResources') {
    if (arrival < 0 || arrival + 1 === trace.count) return pendingFilter(run, sent)
    // The filter's timer has the name of its series.
    const series = trace.cause[arrival + 1] === arrival && trace.series.get(trace.nameAt(arrival + 1))
    return series ? new DeclineFilter(trace, series, trace.pointIndexAt(series, arrival)) : 'none'
  }
  if (trace.type[arrival] !== RECORD.delivered || arrival > cursor) return null
  for (let i = arrival + 1; i < trace.count; i += 1) {
    if (trace.cause[i] !== arrival) return null
    if (run.isSent(i) && ['DECLINE', 'recoverResources'].includes(trace.nameAt(i)))
      return filterOfDecline(run, i, cursor)
  }
  return offersOfMessage(trace, sent).some(({ endOrdinal }) => endOrdinal >= arrival) ? pendingFilter(run, sent) : null
}

/** The distinct durations in ms, ascending, of the filters that declines have installed. 0 stands for no filter. */
export function filterDurations(run: RunIndex, declines: readonly number[], cursor: number): readonly number[] {
  const durations = new Set<number>()
  for (const sent of declines) {
    const filter = filterOfDecline(run, sent, cursor)
    if (filter) durations.add(filter === 'none' ? 0 : filter.untilMs - filter.fromMs)
  }
  return [...durations].sort((a, b) => a - b)
}

/** A filter holds for one role. These are the roles of the offers in some messages, if their framework has several. */
export function filterRoles(trace: TraceStore, messages: readonly number[]): readonly string[] {
  const offers = messages.flatMap((sent) => offersOfMessage(trace, sent).map(({ created }) => created))
  const isWorthNaming = offers[0] && hasSeveralRoles(trace, offers[0].framework, messages[0] ?? 0)
  return isWorthNaming ? [...new Set(offers.map(({ role }) => role))] : []
}
