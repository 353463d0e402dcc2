/** Bars of a scene: offers and filters in the gutter, timers, waiting updates. */
import type { OfferPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { FOLDED } from './axis.ts'
import { type FilterBar, LAST_SLOT, type OfferBar, type TimerPie } from './geometry.ts'
import type { SceneContext } from './scene.ts'

/** Maximum number of bars of one column in a window; later ones are omitted. */
const MAX_BARS = 80
/** Minimum height of a drawn bar. */
const MIN_PX = 1.5
/** Height below an accepted offer in which its remaining resources are shown. */
const AFTER_PX = 46

/** Free positions side by side in one column, by the height at which they become free. */
class Slots {
  private readonly ends: number[] = []
  /** Bars on the last drawn position. */
  private readonly stacked = new Set<string>()

  /** Whether a bar would cover another one exactly, so that drawing it changes nothing. */
  covers(slot: number, y0: number, y1: number): boolean {
    if (slot < LAST_SLOT) return false
    const place = `${Math.round(y0)} ${Math.round(y1)}`
    if (this.stacked.has(place)) return true
    this.stacked.add(place)
    return false
  }

  take(y0: number, y1: number): number {
    const free = this.ends.findIndex((end) => end <= y0)
    const slot = free < 0 ? this.ends.length : free
    this.ends[slot] = y1
    return slot
  }
}

/** Calls `put` for each bar of a column in a range of records, at most `MAX_BARS` times. */
function inColumns(
  { layout, model }: SceneContext,
  things: 'offers' | 'filters',
  [from, to]: readonly [number, number],
  put: (thing: Thing) => void,
): void {
  const of = model.holdings[things]
  for (const { agent, x } of layout.gutter?.columns ?? []) {
    const slots = new Slots()
    let count = 0
    const intervals = agent === null ? of.all : of.of(agent)
    intervals.overlapping(from, to, (series, start, end, index) => {
      // The group column skips agents with their own column.
      if (agent === null && model.lanes.hasOwnLane(of.agents[index] as string)) return true
      count += 1
      put({ series, start, end, x, slots })
      return count < MAX_BARS
    })
  }
}

interface Thing {
  readonly series: Series
  readonly start: number
  readonly end: number
  readonly x: number
  readonly slots: Slots
}

/** Whether an interval begins and ends inside folded repetitions, which represent it. */
function isFolded({ model }: SceneContext, start: number, end: number): boolean {
  const { axis, marks } = model
  const first = marks.ord.lastAtMost(start)
  const last = end === Infinity ? first : marks.ord.lastAtMost(end)
  return axis.segment.at(first) === FOLDED && end < Infinity && axis.segment.at(last) === FOLDED
}

function yOfOrdinal({ model }: SceneContext, ordinal: number): number {
  return model.axis.yOf({ ordinal, at: model.trace.at[ordinal] as number })
}

/** Ordinals of the past records in the window. */
function ordinalsIn({ model, cursor, top, bottom }: SceneContext): readonly [number, number] {
  const { axis } = model
  return [axis.cursorAt(top).ordinal, Math.min(cursor.ordinal, axis.cursorAt(Math.max(top, bottom)).ordinal)]
}

export function offerBars(moment: SceneContext): OfferBar[] {
  const { holdings } = moment.model
  const bars: OfferBar[] = []
  const [from, to] = ordinalsIn(moment)
  // The tail of an accepted offer is below its end, so the search begins above the window.
  const above = moment.model.axis.cursorAt(moment.top - AFTER_PX).ordinal
  inColumns(moment, 'offers', [Math.min(from, above), to], ({ series, start, end, x, slots }) => {
    if (isFolded(moment, start, end)) return
    const offer = holdings.offer(series, moment.cursor.ordinal)
    const bar = offerBar(moment, { series, start, end, offer, x })
    if (bar.y1 - bar.y0 < MIN_PX) return
    const slot = slots.take(bar.y0, bar.y1)
    if (!slots.covers(slot, bar.y0, bar.y1)) bars.push({ ...bar, slot })
  })
  return bars.sort((a, b) => a.ordinal - b.ordinal)
}

interface OfferPlace {
  readonly series: Series
  readonly start: number
  readonly end: number
  readonly offer: OfferPoint
  readonly x: number
}

function offerBar(moment: SceneContext, { start, end, offer, x }: OfferPlace): OfferBar {
  const { nowY, cursor } = moment
  const ended = end <= cursor.ordinal
  const y1 = ended ? yOfOrdinal(moment, end) : nowY
  const used = ended && offer.end === 'accepted'
  return {
    id: offer.offer,
    ordinal: start,
    x,
    slot: 0,
    y0: yOfOrdinal(moment, start),
    y1,
    end: ended ? (offer.end ?? 'discarded') : null,
    framework: offer.framework,
    agent: offer.agent,
    afterY: used ? Math.max(y1, Math.min(nowY, y1 + AFTER_PX)) : y1,
    count: 1,
  }
}

export function filterBars(moment: SceneContext): FilterBar[] {
  const { holdings } = moment.model
  const bars: FilterBar[] = []
  inColumns(moment, 'filters', ordinalsIn(moment), ({ series, start, end, x, slots }) => {
    if (isFolded(moment, start, end)) return
    const filter = holdings.filter(series)
    if (!filter) return
    const { agent, framework } = filter
    const bar = filterBar(moment, { series, start, end, x, agent, framework })
    bars.push({ ...bar, slot: slots.take(bar.y0, bar.untilY) })
  })
  return bars.sort((a, b) => a.ordinal - b.ordinal)
}

interface FilterPlace {
  readonly series: Series
  readonly start: number
  readonly end: number
  readonly x: number
  readonly agent: string
  readonly framework: string
}

function filterBar(moment: SceneContext, { series, start, end, x, agent, framework }: FilterPlace): FilterBar {
  const { model, cursor, nowY } = moment
  const { trace, axis } = model
  const k = trace.pointAt(series, cursor.ordinal)
  const until = series.values.findLast((value, i) => i <= k && value > 0) ?? 0
  const startAt = series.ats[0] as number
  const gone = end <= cursor.ordinal
  const endAt = gone ? Math.min(until, trace.at[end] as number) : until
  const over = endAt <= cursor.at
  const y0 = yOfOrdinal(moment, start)
  const goneY = gone && (trace.at[end] as number) <= until ? yOfOrdinal(moment, end) : axis.yOfTime(endAt)
  const y1 = over ? goneY : nowY
  return {
    id: series.name,
    ordinal: start,
    x,
    slot: 0,
    y0,
    y1: Math.max(y0, y1),
    untilY: over ? Math.max(y0, y1) : Math.max(nowY, axis.yOfTime(until)),
    holds: !over,
    cancelled: gone && endAt < until,
    remainingMs: over ? 0 : until - cursor.at,
    left: over ? 0 : Math.min(1, Math.max(0, (until - cursor.at) / Math.max(1, until - startAt))),
    framework,
    agent,
  }
}

/** Maximum number of pies on one lane. */
const MAX_PIES = 3

/** Running timers as pies, from depth 2 on; the twelve steps have no timers. */
export function timerPies({ model, layout, cursor }: SceneContext): TimerPie[] {
  if (model.view.depth < 2) return []
  return layout.shown.flatMap((lane) =>
    model.timers
      .running(lane.n, cursor.ordinal)
      .filter(({ dueAt }) => dueAt > cursor.at)
      .slice(0, MAX_PIES)
      .map(({ ordinal, name, armedAt, dueAt }, place) => ({
        ordinal,
        lane,
        x: layout.x[lane.n] as number,
        place,
        name,
        remainingMs: dueAt - cursor.at,
        left: (dueAt - cursor.at) / Math.max(1, dueAt - armedAt),
      })),
  )
}
