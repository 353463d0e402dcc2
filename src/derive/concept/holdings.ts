/** The master's open offers and the agents' queued status updates at a record, from the trace's series. */
import { getOrAdd } from '#base/collections.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { perTrace } from '../trace/perTrace.ts'
import { Intervals } from './intervals.ts'

function endOrdinal({ values, ordinals }: Series): number {
  return (values.at(-1) as number) > 0 ? Infinity : (ordinals.at(-1) as number)
}

class Holdings {
  private readonly offers = new Intervals<Series>(endOrdinal)
  /** By agent. */
  private readonly updates = new Map<string, Intervals<Series>>()
  private readonly trace: TraceStore
  /** Never advanced past the last series, so that it continues with later ones. */
  private readonly unread: MapIterator<Series>
  private read = 0

  constructor(trace: TraceStore) {
    this.trace = trace
    this.unread = trace.series.values()
  }

  grow(): void {
    for (; this.read < this.trace.series.size; this.read += 1) {
      const series = this.unread.next().value
      if (!series) return
      const [topic, agent = ''] = series.name.split('/')
      const start = series.ordinals[0] as number
      if (topic === 'offer') this.offers.add(start, series)
      else if (topic === 'updates') getOrAdd(this.updates, agent, () => new Intervals(endOrdinal)).add(start, series)
    }
  }

  openOffers(ordinal: number): number {
    return this.offers.at(ordinal).length
  }

  updatesWaiting(agent: string, ordinal: number): number {
    const streams = this.updates.get(agent)?.at(ordinal) ?? []
    return streams.reduce((sum, series) => sum + (series.values[this.trace.pointAt(series, ordinal)] ?? 0), 0)
  }
}

export const holdingsOf = perTrace((trace) => new Holdings(trace))
