/**
 * Bars beside the master (offers and decline filters, from begin to end) and queues of agents. Read from the trace's
 * series (`offer/…`, `filter/…`, `updates/…`) by binary search, and decoded when shown.
 */
import type { FilterPoint, OfferPoint } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { Intervals } from './intervals.ts'

function endOrdinal(series: Series): number {
  const last = series.values.length - 1
  return (series.values[last] as number) > 0 ? Infinity : (series.ordinals[last] as number)
}

/** End of a filter: its timeout, also if no record reports it. */
function filterEnd(trace: TraceStore, series: Series): number {
  const endedAt = endOrdinal(series)
  if (endedAt < Infinity || trace.count === 0) return endedAt
  const until = series.values.at(-1) as number
  return until < (trace.at[trace.count - 1] as number) ? trace.ordinalAt(until) : Infinity
}

/** The agent is the last part but one in the name of a filter's series. */
function filterAgent({ name }: Series): string {
  const end = name.lastIndexOf('/')
  return name.slice(name.lastIndexOf('/', end - 1) + 1, end)
}

/** Intervals on agents, sorted by begin: all of them, and separate lists for the agents that were queried. */
class AtAgents {
  readonly all: Intervals<Series>
  /** The agent of each of `all`. */
  readonly agents: string[] = []
  private readonly asked = new Map<string, Intervals<Series>>()
  private readonly endOf: (series: Series) => number
  private readonly agentOf: (series: Series) => string

  constructor(endOf: (series: Series) => number, agentOf: (series: Series) => string) {
    this.all = new Intervals(endOf)
    this.endOf = endOf
    this.agentOf = agentOf
  }

  add(start: number, series: Series): void {
    this.all.add(start, series)
    const agent = this.agentOf(series)
    this.agents.push(agent)
    this.asked.get(agent)?.add(start, series)
  }

  /** Intervals of one agent. The first call scans all intervals. */
  of(agent: string): Intervals<Series> {
    const known = this.asked.get(agent)
    if (known) return known
    const own = new Intervals(this.endOf)
    this.asked.set(agent, own)
    this.all.items.forEach((series, i) => {
      if (this.agents[i] === agent) own.add(this.all.start(i), series)
    })
    return own
  }
}

/** Series by topic, in order of first appearance. */
export class Holdings {
  readonly offers: AtAgents
  readonly filters: AtAgents
  private readonly updates = new Map<string, Intervals<Series>>()
  private readonly trace: TraceStore
  /** Caches the last decoded point of a series: a bar in view is drawn in every frame. */
  private readonly read = new WeakMap<Series, { readonly k: number; readonly body: unknown }>()
  private entries: MapIterator<[string, Series]>
  private seen = 0

  constructor(trace: TraceStore) {
    this.trace = trace
    this.offers = new AtAgents(endOrdinal, (series) => trace.pointMember(series, 0, 'agent') ?? '')
    this.filters = new AtAgents((series) => filterEnd(trace, series), filterAgent)
    this.entries = trace.series.entries()
  }

  /**
   * Reads the new series. The map's iterator is never advanced past the last entry, so that it continues with later
   * ones.
   */
  grow(): void {
    while (this.seen < this.trace.series.size) {
      const next = this.entries.next()
      if (next.done) return
      this.seen += 1
      this.take(next.value[1])
    }
  }

  private take(series: Series): void {
    const { name } = series
    const start = series.ordinals[0] as number
    if (name.startsWith('offer/')) this.offers.add(start, series)
    else if (name.startsWith('filter/')) this.filters.add(start, series)
    else if (name.startsWith('updates/')) {
      const agent = name.split('/')[1] as string
      const known = this.updates.get(agent) ?? new Intervals<Series>(endOrdinal)
      this.updates.set(agent, known)
      known.add(start, series)
    }
  }

  offer(series: Series, ordinal: number): OfferPoint {
    const k = Math.max(0, this.trace.pointAt(series, ordinal))
    const known = this.read.get(series)
    if (known?.k === k) return known.body as OfferPoint
    const body = this.trace.pointBody(series, k) as OfferPoint
    this.read.set(series, { k, body })
    return body
  }

  /** Data of a filter, or null if the trace contains only its end. */
  filter(series: Series): FilterPoint | null {
    const known = this.read.get(series)
    if (known) return known.body as FilterPoint | null
    const body = this.trace.pointBody(series, 0) as FilterPoint | null
    this.read.set(series, { k: 0, body })
    return body
  }

  /** Number of status updates that wait in the streams of an agent. */
  updatesWaiting(agent: string, ordinal: number): number {
    let waiting = 0
    this.updates.get(agent)?.overlapping(ordinal, ordinal, (series) => {
      const k = this.trace.pointAt(series, ordinal)
      if (k >= 0) waiting += series.values[k] as number
    })
    return waiting
  }
}
