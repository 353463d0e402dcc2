/**
 * Lays out the timeline's visible rows: a bar (a period) becomes a `Box`, marks (instants) a `Glyph`. Positions are px
 * from the plot's left edge and the first row's top. Bars end at `seenMs`, the furthest time that the user has seen.
 */
import { clamp } from '#base/clamp.ts'
import { partitionPoint } from '#base/search.ts'
import { greatest, max, scaleLinear } from 'd3'
import type { Owner } from '#facts/trace/owners.ts'
import { type Label, poleOf, rowLabels, shareLabels } from './sceneLabels.ts'
import type { TimeAxis } from './axis.ts'
import {
  BAR_VARIANTS,
  type Bar,
  MARK_VARIANTS,
  type Mark,
  type TrackRow,
  type ShareLine,
  type TimelineWords,
} from './types.ts'

/** Minimum width of a bar, so that brief states stay visible. */
const MIN_BAR_PX = 3
/** Marks that are closer than this are drawn as one. */
const MIN_MARK_GAP_PX = 8
const GLYPH_PX = 12
/** Space above a row that has no head, and below the last row. */
const BARS_GAP_PX = 3
/** A finger hits a mark from this far. */
const REACH_PX = 20
/** Space above the line of the highest DRF share. */
const SHARE_HEADROOM_PX = 4
/** The height of a workload's row, and of the line with its name, state and menu. */
export const WORKLOAD_PX = 24
/** Below the name of a BCS process there is a line of buttons. */
const PROCESS_BUTTONS_PX = 26
/** A row of actions has its labels in a line of this height, and its marks below them. */
export const ACTION_LABELS_PX = 18
export const ACTIONS_PX = 32

/** The heights of a row: of its head (the name), and of its bars. */
const HEIGHTS_PX: Readonly<Record<TrackRow['kind'], { readonly head: number; readonly bars: number }>> = {
  actions: { head: ACTIONS_PX, bars: GLYPH_PX },
  side: { head: ACTIONS_PX, bars: GLYPH_PX },
  component: { head: 22, bars: 18 },
  shares: { head: 22, bars: 36 },
  workload: { head: WORKLOAD_PX, bars: 18 },
  rest: { head: WORKLOAD_PX, bars: 18 },
  framework: { head: WORKLOAD_PX, bars: 0 },
  details: { head: 20, bars: 0 },
  instance: { head: 24, bars: 16 },
}

export interface Area {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface PlacedRow {
  readonly row: TrackRow
  readonly top: number
  readonly height: number
  readonly headHeight: number
  readonly band: Band
}

export interface Box extends Area {
  readonly bar: Bar
}

export interface Glyph extends Area {
  /** The worst of `marks`, which share the place. */
  readonly mark: Mark
  readonly marks: readonly Mark[]
}

export interface RowScene extends PlacedRow {
  readonly boxes: readonly Box[]
  readonly glyphs: readonly Glyph[]
  readonly labels: readonly Label[]
  readonly curves: readonly { readonly path: string; readonly owner: Owner }[]
}

export interface SceneContext {
  readonly axis: TimeAxis
  readonly seenMs: number
  /** The time whose shares are labelled, if it is not `seenMs`. */
  readonly cursorMs?: number
  readonly words: TimelineWords
  readonly measure: (text: string) => number
}

/** The part of a row's height that its bars fill. */
export type Band = Pick<Area, 'y' | 'height'>

/** `BAR_VARIANTS` lists the states from the most harmless to the worst. */
const severityOf = ({ variant }: Bar): number => BAR_VARIANTS.indexOf(variant)

/** A sliver is a box of only a few pixels. It is painted over its neighbours, which would otherwise hide it. */
const isSliver = ({ width }: Area): boolean => width < 2 * MIN_BAR_PX

export function rowScene(placed: PlacedRow, context: SceneContext): RowScene {
  const { row, band } = placed
  const { bars = [], marks = [], lines = [] } = row.content()
  const boxes = boxesOf(bars, band, context)
  // A workload that is unfolded (`isOpen`) gets no marks, because its instance rows show the failures.
  const glyphs = row.isOpen ? [] : glyphsOf(marks, band, context)
  const shapes = { band, boxes, glyphs, slivers: boxes.filter(isSliver) }
  const labels = row.kind === 'shares' ? shareLabels(lines, band, context) : rowLabels(row, shapes, context)
  return { ...placed, boxes, glyphs, labels, curves: shareCurves(lines, band, context) }
}

/**
 * In order of painting: slivers last, and worse over better. Tiny bars are widened to `MIN_BAR_PX`, and of those in
 * one cell of that width only the worst is kept, so that their number is bounded.
 */
function boxesOf(bars: readonly Bar[], band: Band, { axis, seenMs }: SceneContext): readonly Box[] {
  const wide: Box[] = []
  const tinyByCell = new Map<number, Box>()
  for (const bar of bars) {
    const toMs = Math.min(bar.toMs, seenMs)
    if (toMs < axis.window[0] || bar.fromMs > Math.min(seenMs, axis.window[1])) continue
    const x = Math.max(0, axis.x(bar.fromMs))
    const width = Math.min(axis.width, axis.x(toMs)) - x
    const box = { ...band, x, width, bar }
    const cell = Math.floor(x / MIN_BAR_PX)
    if (width >= MIN_BAR_PX) wide.push(box)
    else tinyByCell.set(cell, mergeTinyBox(tinyByCell.get(cell), box))
  }
  // A bar that has just begun grows to the left: on the right the cursor would hide it.
  const maxX = Math.max(0, axis.x(seenMs) - MIN_BAR_PX)
  const widened = [...tinyByCell.values()].map((box) => ({ ...box, x: Math.min(box.x, maxX) }))
  return [...wide, ...widened].sort(
    (a, b) => Number(isSliver(a)) - Number(isSliver(b)) || severityOf(a.bar) - severityOf(b.bar),
  )
}

/** Of two tiny bars in a cell, the worse one is shown, wide enough for both so that no gap opens. */
function mergeTinyBox(earlier: Box | undefined, box: Box): Box {
  if (!earlier) return { ...box, width: MIN_BAR_PX }
  const width = Math.max(earlier.width, box.x + box.width - earlier.x)
  return { ...earlier, width, bar: severityOf(box.bar) >= severityOf(earlier.bar) ? box.bar : earlier.bar }
}

function glyphsOf(marks: readonly Mark[], band: Band, { axis }: SceneContext): readonly Glyph[] {
  const groups: { x: number; marks: Mark[] }[] = []
  for (const mark of marks) {
    if (mark.fromMs < axis.window[0] || mark.fromMs > axis.window[1]) continue
    const [x, last] = [axis.x(mark.fromMs), groups.at(-1)]
    if (last && x - last.x < MIN_MARK_GAP_PX) last.marks.push(mark)
    else groups.push({ x, marks: [mark] })
  }
  return groups.map(({ x, marks: all }) => {
    const mark = greatest(all, ({ variant }) => MARK_VARIANTS.indexOf(variant)) as Mark
    return { ...band, x: x - GLYPH_PX / 2, width: GLYPH_PX, mark, marks: all }
  })
}

function shareScale(lines: readonly ShareLine[], { y, height }: Band): (share: number) => number {
  const highest = max(lines, ({ steps }) => max(steps, ([, share]) => share)) || 1
  return scaleLinear([0, highest], [y + height - 1, y + SHARE_HEADROOM_PX])
}

/** An SVG path that keeps the height of each point until the next one. */
function stepPath(points: readonly (readonly [x: number, y: number])[]): string {
  const rounded = points.map((point) => point.map((px) => Math.round(px * 10) / 10))
  return rounded.map(([x, y], index) => (index === 0 ? `M${x},${y}` : `H${x}V${y}`)).join('')
}

function shareCurves(lines: readonly ShareLine[], band: Band, { axis, seenMs }: SceneContext): RowScene['curves'] {
  const y = shareScale(lines, band)
  return lines.map(({ owner, steps }) => {
    // The last share is extended up to `seenMs`.
    const corners = [...steps, [seenMs, steps.at(-1)?.[1] ?? 0] as const]
    return { owner, path: stepPath(corners.map(([ms, share]) => [clamp(axis.x(ms), 0, axis.width), y(share)])) }
  })
}

interface Placing {
  /** There is no room for a column of heads, so each stands above its bars. */
  readonly isStacked?: boolean
  /** Which rows have only their bars, to save height. */
  readonly hasNoHead?: (row: TrackRow) => boolean
}

export function placeRows(rows: readonly TrackRow[], { isStacked, hasNoHead }: Placing = {}): readonly PlacedRow[] {
  const placed: PlacedRow[] = []
  for (const row of rows) {
    const top = bottomOfRows(placed)
    placed.push(hasNoHead?.(row) ? placeBars(row, top, row === rows.at(-1)) : placeRow(row, top, isStacked))
  }
  return placed
}

function placeBars(row: TrackRow, top: number, isLast: boolean): PlacedRow {
  const { bars } = HEIGHTS_PX[row.kind]
  const height = bars + BARS_GAP_PX * (isLast ? 2 : 1)
  return { row, top, height, headHeight: 0, band: { y: top + BARS_GAP_PX, height: bars } }
}

export function placeRow(row: TrackRow, top: number, isStacked = false): PlacedRow {
  const { head, bars } = HEIGHTS_PX[row.kind]
  if (row.kind === 'actions' || row.kind === 'side') {
    const nameLinePx = isStacked ? HEIGHTS_PX.details.head : 0
    const band = { y: top + nameLinePx + ACTION_LABELS_PX, height: bars }
    return { row, top, height: nameLinePx + head, headHeight: nameLinePx || head, band }
  }
  const hasButtons = row.kind === 'workload' && row.workload?.kind === 'process'
  const hasTwoLines = isStacked && row.kind === 'details'
  const headHeight = (hasTwoLines ? 2 * head : head) + (hasButtons ? PROCESS_BUTTONS_PX : 0)
  if (isStacked) return { row, top, height: headHeight + bars, headHeight, band: { y: top + headHeight, height: bars } }
  const band = { y: top + Math.max(0, head - bars) / 2, height: bars }
  return { row, top, height: Math.max(headHeight, bars), headHeight, band }
}

export function bottomOfRows(placed: readonly PlacedRow[]): number {
  const last = placed.at(-1)
  return last ? last.top + last.height : 0
}

export function rowsBetween(placed: readonly PlacedRow[], top: number, bottom: number): readonly PlacedRow[] {
  const firstBelow = (y: number) => partitionPoint(0, placed.length, (k) => (placed[k] as PlacedRow).top <= y)
  return placed.slice(Math.max(0, firstBelow(top) - 1), firstBelow(bottom - 1))
}

/** What is drawn at a horizontal position of a row: a mark, else the topmost bar, else the mark of a label or a near one. */
export function itemAt({ glyphs, boxes, labels }: RowScene, x: number): Glyph | Box | undefined {
  const containsX = (area: Area | Label): boolean => x >= area.x && x <= area.x + area.width
  const labelled = glyphs.find((glyph) => poleOf(glyph) === labels.find(containsX)?.poleX)
  const isNear = (glyph: Glyph): boolean => Math.abs(poleOf(glyph) - x) <= REACH_PX
  return glyphs.findLast(containsX) ?? boxes.findLast(containsX) ?? labelled ?? glyphs.find(isNear)
}

/** The patterns and symbols that are drawn, for the legend. */
export function legendVariants(scenes: readonly RowScene[]): readonly string[] {
  const bars = scenes.flatMap(({ boxes }) => boxes.map(({ bar }) => bar))
  const marks = scenes.flatMap(({ glyphs }) => glyphs.map(({ mark }) => mark))
  // Tasks of an app's later versions are drawn in other shades, for which the legend has the entry 'versions'.
  const hasVersionShades = bars.some(({ variant, task }) => variant === 'serving' && (task?.version ?? 1) > 1)
  const variants = new Set([...bars, ...marks].map(({ variant }) => variant))
  return [...variants, ...(hasVersionShades ? ['versions'] : [])].sort()
}
