/**
 * Density replaces arrows if rows are too close to distinguish: it shows the number of messages by kind that left
 * and arrived at each lane, in bins of a few px. Counts are exact; until the sums of a very long run are computed,
 * they are estimated from a sample and marked as such.
 */
import { firstNot } from '#base/search.ts'
import { MESSAGE_KINDS, type MessageKind } from '#model/messages/catalogue.ts'
import { firstFold, FOLD_PX, type Fold } from './axis.ts'
import { densityCounts, KINDS } from './densityCounts.ts'
import type { Density, DensityBar, Tick } from './geometry.ts'
import type { DiagramModel } from './model.ts'
import type { SceneContext } from './scene.ts'

/** Minimum number of marks for density; fewer are drawn individually. */
const MIN_MARKS = 800
/** Marks per px of height from which rows cannot be told apart. */
const DENSE_PER_PX = 2.5
/** Minimum height at which a folded repetition is readable and counts as one mark. */
const READABLE_FOLD_PX = 24
const BIN_PX = 4
/** Number of marks in a sample. */
const SAMPLED = 20_000
const TICK_PX = 64
/** Maximum width of a bar as a fraction of the distance between lanes; and px for each doubling of a count. */
const MAX_WIDTH = 0.8
const DOUBLING_PX = 7

export function isDense(moment: SceneContext): boolean {
  const { first, last, top, bottom, nowMark } = moment
  const until = Math.min(last, nowMark)
  const marks = until - first
  const least = Math.max(MIN_MARKS, DENSE_PER_PX * (bottom - top))
  return marks > least && marks - folded(moment.model, first, until) > least
}

/** Number of marks in [first, until) that are inside readable folds. */
function folded({ axis }: DiagramModel, first: number, until: number): number {
  if (FOLD_PX * axis.squeeze < READABLE_FOLD_PX) return 0
  const { folds } = axis
  let count = 0
  for (let f = firstFold(folds, first); f < folds.length && (folds[f] as Fold).firstMark <= until; f += 1) {
    const { firstMark, endMark } = folds[f] as Fold
    count += Math.min(endMark, until + 1) - Math.max(firstMark, first)
  }
  return count
}

/** Past messages in the window as bars whose width shows their number. */
export function densityOf(moment: SceneContext): Density {
  const { model, first, last, nowMark } = moment
  const until = Math.min(last, nowMark) + 1
  const isExact = densityCounts(model).grow(until)
  const bins = isExact ? exactBins(moment, first, until) : sampledBins(moment, first, until)
  const most = MAX_WIDTH * nearest(moment)
  const bars: DensityBar[] = []
  let count = 0
  for (const { bin, counts } of bins) {
    for (const n of counts) count += n
    barsOf(moment, { bin, counts, most }, bars)
  }
  return { bars, count, isExact }
}

interface Bin {
  /** Height in units of `BIN_PX`. */
  readonly bin: number
  /** By lane × kind. */
  readonly counts: Uint32Array
}

/** Exact bins for the marks in [first, until). */
function exactBins({ model }: SceneContext, first: number, until: number): Bin[] {
  const { axis } = model
  const sums = densityCounts(model)
  const bins: Bin[] = []
  for (let k = first; k < until;) {
    const bin = Math.floor(axis.y(k) / BIN_PX)
    const next = Math.min(until, firstBelow(model, (bin + 1) * BIN_PX, k + 1))
    bins.push({ bin, counts: sums.between(k, next) })
    k = next
  }
  return bins
}

/** First mark from `from` on at or below a height. */
function firstBelow({ axis }: DiagramModel, y: number, from: number): number {
  return firstNot(from, axis.length, (k) => axis.y(k) < y)
}

/** Estimated bins: every n-th mark counts n times. */
function sampledBins({ model }: SceneContext, first: number, until: number): Bin[] {
  const sums = densityCounts(model)
  const stride = Math.ceil((until - first) / SAMPLED)
  const lanes = model.lanes.lanes.length
  const bins = new Map<number, Uint32Array>()
  for (let k = first; k < until; k += stride) {
    const place = sums.placeOf(k)
    if (place < 0) continue
    const bin = Math.floor(model.axis.y(k) / BIN_PX)
    let counts = bins.get(bin)
    if (!counts) bins.set(bin, (counts = new Uint32Array(lanes * KINDS)))
    counts[place] = (counts[place] ?? 0) + stride
  }
  return [...bins].map(([bin, counts]) => ({ bin, counts }))
}

/** Minimum distance between two shown lanes. */
function nearest({ layout }: SceneContext): number {
  const at = layout.shown.map(({ n }) => layout.x[n] as number)
  return at.slice(1).reduce((least, x, i) => Math.min(least, x - (at[i] as number)), 240)
}

function barsOf(
  { layout }: SceneContext,
  { bin, counts, most }: Bin & { readonly most: number },
  bars: DensityBar[],
): void {
  for (let place = 0; place < counts.length; place += KINDS) {
    let total = 0
    for (let n = 0; n < KINDS; n += 1) total += counts[place + n] as number
    const x = layout.x[place / KINDS] as number
    if (total === 0 || x === undefined || Number.isNaN(x)) continue
    const width = Math.min(most, 2 + DOUBLING_PX * Math.log2(1 + total))
    let left = x - width / 2
    for (let n = 0; n < KINDS; n += 1) {
      const count = counts[place + n] as number
      if (count === 0) continue
      const part = (width * count) / total
      const kind = MESSAGE_KINDS[n] as MessageKind
      bars.push({ kind, x: left, y: bin * BIN_PX, width: part, height: BIN_PX - 1, count })
      left += part
    }
  }
}

/** Time labels at regular heights. */
export function densityTicks({ model, top, bottom }: SceneContext): Tick[] {
  const ticks: Tick[] = []
  const end = Math.min(bottom, model.axis.endY)
  for (let y = Math.max(0, Math.ceil(top / TICK_PX) * TICK_PX); y <= end; y += TICK_PX) {
    ticks.push({ y, at: Math.round(model.axis.cursorAt(y).at), full: true })
  }
  return ticks
}
