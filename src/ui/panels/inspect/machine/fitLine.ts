/** Chooses the states and events of a line that fit its width. */
import { sum } from 'd3'
import { textWidth } from '../../../widgets/textWidth.ts'
import type { NamedStop } from './boardTexts.ts'

/** A state's padding with its shortest arrow, the "+3" for collapsed states, and the usual distance between states. */
const PX = { stop: 29, collapsed: 26, pitch: 110 }

/** The oldest stops collapse first, but not those of this step or the one before the current; then those furthest ahead. */
export function fittingRange(stops: readonly NamedStop[], width: number): readonly [from: number, to: number] {
  const current = Math.max(
    0,
    stops.findLastIndex(({ phase }) => phase !== 'ahead'),
  )
  let [from, to] = [0, stops.length]
  const neededPx = (): number =>
    sum(stops.slice(from, to), ({ name }) => textWidth(name) + PX.stop) +
    PX.collapsed * (Number(from > 0) + Number(to < stops.length))
  while (to - from > 1 && neededPx() > width) {
    if ((from < current - 1 && !stops[from]?.isLit) || to === current + 1) from += 1
    else to -= 1
  }
  return [from, to]
}

/** The lit stops whose event is written above their arrow. Of two that would overlap, the later one wins. */
export function labelledStops(
  stops: readonly NamedStop[],
  width: number,
  collapsedCount: number,
): ReadonlySet<NamedStop> {
  const leastPx = stops.map(({ name }) => textWidth(name) + PX.stop)
  const sparePx = (width - collapsedCount * PX.collapsed - sum(leastPx)) / stops.length
  const pitches = leastPx.map((px) => Math.max(px, Math.min(PX.pitch, px + sparePx)))
  const labelled = new Set<NamedStop>()
  let freeUntil = Infinity
  for (const [n, stop] of [...stops.entries()].reverse()) {
    const labelPx = textWidth(stop.event)
    const left = Math.max(0, sum(pitches.slice(0, n)) - labelPx / 2)
    if (!stop.isLit || stop.event === '' || left + labelPx > freeUntil) continue
    labelled.add(stop)
    freeUntil = left - 4
  }
  return labelled
}
