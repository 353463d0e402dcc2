/**
 * The timeline's axis. It is linear, except that a long period in which nothing changes in the cluster is squeezed to a
 * fixed width (a fold). With changes only at 5 s and 3,600 s, it looks like this:
 *
 *     0 s    10 s    20 s ╱╱ 59 min ╱╱  3,590 s    3,600 s    3,610 s
 */
import { clamp } from '#base/clamp.ts'
import { pairs, range, scaleLinear, sum } from 'd3'

export type Period = readonly [fromMs: number, toMs: number]

const lengthOf = ([fromMs, toMs]: Period): number => toMs - fromMs
/** Cutting the run at both ends of each fold gives periods that alternate: normal time, fold, normal time, … */
const isFold = (periodIndex: number): boolean => periodIndex % 2 === 1

/** Shorter quiet periods are never folded: a user who waits for a timeout should see how long that is. */
const MIN_QUIET_MS = 300_000
const MAX_FOLDS = 4
/** Part of the width that one fold takes. */
const FOLD_SHARE = 0.09
/** Time that stays unfolded at each side of a fold, so that the bars there have room for their labels. */
const MIN_MARGIN_MS = 15_000
/** In a longer run the margin is the unfolded time divided by this. */
const MARGIN_DIVISOR = 10
const DAY_MS = 86_400_000
/** Tolerances for rounding errors. */
const EPSILON = { px: 0.5, ms: 0.001 }
const MIN_WINDOW_MS = 10
const MIN_TICK_SPACING_PX = 76
const TICK_STEPS_MS = [1, 2, 5, 10, 20, 50, 100, 200, 500].concat(
  [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600, 7200, 21_600, 86_400].map((s) => s * 1000),
)

/** A gap between changes is folded if it lasts at least `MIN_QUIET_MS`, and at least half of all unfolded time. */
export function findFoldedPeriods(changesMs: readonly number[], endMs: number): readonly Period[] {
  const folded = pairs([0, ...changesMs, endMs])
    .filter((period) => lengthOf(period) >= MIN_QUIET_MS)
    .sort((a, b) => lengthOf(b) - lengthOf(a))
    .slice(0, MAX_FOLDS)
  const unfoldedMs = (): number => endMs - sum(folded, lengthOf)
  // Unfold the shortest period, one at a time, because each adds to the unfolded time and so raises the bar.
  while (folded.some((period) => lengthOf(period) < unfoldedMs() / 2)) folded.pop()
  const marginMs = Math.max(MIN_MARGIN_MS, unfoldedMs() / MARGIN_DIVISOR)
  return folded.map(([from, to]): Period => [from + marginMs, to - marginMs]).sort(([a], [b]) => a - b)
}

export interface TimeAxis {
  readonly endMs: number
  readonly width: number
  /** The visible period. */
  readonly window: Period
  readonly folds: readonly Period[]
  /** Px from the left edge of the plot; outside of 0 to `width` for times that are not visible. */
  readonly x: (ms: number) => number
  /** The time at a position, within the run. */
  readonly timeAt: (x: number) => number
}

export function timeAxis(endMs: number, folds: readonly Period[], width: number, zoom?: Period | null): TimeAxis {
  // A piecewise linear scale: each breakpoint has its fraction of the whole run's width.
  const breakpointsMs = [0, ...folds.flat(), endMs]
  const sharePerMs = (1 - folds.length * FOLD_SHARE) / (endMs - sum(folds, lengthOf))
  const periodShares = pairs(breakpointsMs).map((period, index) =>
    isFold(index) ? FOLD_SHARE : lengthOf(period) * sharePerMs,
  )
  const breakpointFractions = [0]
  for (const share of periodShares) breakpointFractions.push((breakpointFractions.at(-1) as number) + share)
  const msToFraction = scaleLinear(breakpointsMs, breakpointFractions)
  const window: Period = zoom && zoom[0] < endMs ? [zoom[0], Math.min(zoom[1], endMs)] : [0, endMs]
  const fractionToPx = scaleLinear([msToFraction(window[0]), msToFraction(window[1])], [0, width])
  const msToPx = scaleLinear(breakpointsMs, breakpointFractions.map(fractionToPx))
  return { endMs, width, window, folds, x: (ms) => msToPx(ms), timeAt: (x) => clamp(msToPx.invert(x), 0, endMs) }
}

/**
 * The period to show after a zoom or pan, whose edges are at `left` and `right` px of the current axis. It is shifted
 * so that it lies within the run. Null means that the whole run is shown.
 */
export function windowBetween({ x, timeAt, endMs }: TimeAxis, left: number, right: number): Period | null {
  if (right - left >= x(endMs) - x(0) - EPSILON.px) return null
  const pxBeforeStart = Math.max(0, x(0) - left)
  const pxAfterEnd = Math.max(0, right - x(endMs))
  const shiftPx = pxBeforeStart - pxAfterEnd
  const [from, to] = [timeAt(left + shiftPx), timeAt(right + shiftPx)]
  // A window that is too short grows on both sides, or only to the right at the start of the run.
  const missingMs = Math.max(0, MIN_WINDOW_MS - (to - from))
  return from < missingMs ? [from, to + missingMs] : [from - missingMs / 2, to + missingMs / 2]
}

/** Round times in the visible periods that are not folded, and the step between them. */
export function ticksOf({ x, endMs, folds, window }: TimeAxis): readonly (readonly [ms: number, stepMs: number])[] {
  return pairs([0, ...folds.flat(), endMs]).flatMap(([start, end], index) => {
    const [from, to] = [Math.max(start, window[0]), Math.min(end, window[1])]
    if (isFold(index) || from >= to) return []
    const minStepMs = ((to - from) * MIN_TICK_SPACING_PX) / (x(to) - x(from))
    const step = TICK_STEPS_MS.find((ms) => ms >= minStepMs) ?? Math.ceil(minStepMs / DAY_MS) * DAY_MS
    return range(Math.ceil(from / step) * step, to + EPSILON.ms, step).map((ms) => [ms, step] as const)
  })
}
