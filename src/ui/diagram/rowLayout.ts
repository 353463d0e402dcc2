/**
 * Lays out the sequence diagram's rows, in px. A row has its label on top, and under it its hops (arrows) and marks
 * (state changes). The gutter is the column of times at the left:
 *
 *                  accepts agent-1
 *     11.006 s   (6)─────────▶( task staging )
 *
 * A row without an arrow has its label beside its symbol, if there is room.
 */
import type { DiagramRow } from '#derive/diagram/types.ts'
import { extent, group, max } from 'd3'
import {
  BADGE_RADIUS,
  type PlacedHop,
  type PlacedMark,
  placeHops,
  placeMarks,
  type LayoutContext,
} from './markLayout.ts'
import { wrap } from './wrap.ts'

export const LINE_PX = 16
export const SYMBOL_PX = 18
/** Space that a label leaves to the edges. */
const EDGE_PX = 8
/** A label is further from the row above it than from its own arrow. */
const LABEL_TOP_PX = 4
const MAX_LABEL_PX = 640
const MIN_SIDE_LABEL_PX = 100
/** A label that would fill more lines than this is replaced by its short form. */
const MAX_LABEL_LINES = 2.8
/** Without a gutter, only a row that comes this long after the one above it has a time, virtual ms. */
const LONG_GAP_MS = 5000

export interface Label {
  /** `remark` is drawn in red. */
  readonly lines: readonly { readonly text: string; readonly remark: string }[]
  readonly left: number
  readonly top: number
  /** Width in bold, which the layout reserves so that emphasis keeps a row's height. `plainWidth`: when not bold. */
  readonly width: number
  readonly plainWidth: number
}

/** Positions within a row are relative to its top. */
interface RowParts {
  readonly height: number
  /** The line of the arrows and marks. */
  readonly y: number
  readonly label: Label
  readonly marks: readonly PlacedMark[]
  readonly hops: readonly PlacedHop[]
  /** A timer's clock, or the loop of a call within one column. It reaches from `x` in `direction`. */
  readonly symbol?: { readonly x: number; readonly direction: number }
}

export interface PlacedRow extends RowParts {
  readonly row: DiagramRow
  readonly top: number
  readonly time: string
}

/** A frame around a repeated exchange, or the line of a marker (a user's bookmark), which has no height. */
export interface RowGroupFrame {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
  readonly label: Label
}

export interface RowLayout {
  readonly rows: readonly PlacedRow[]
  readonly frames: readonly RowGroupFrame[]
  readonly height: number
}

export interface RowLayoutContext extends LayoutContext {
  /** `all`: whenever the time has changed. `gaps`: after a long gap. */
  readonly times: 'all' | 'gaps' | 'none'
  /** Start of the chapter, from which the first gap is measured. A lesson may add a row from before it. */
  readonly fromMs?: number | undefined
  readonly timeText: (ms: number) => string
  /** Names of the markers that follow a row. */
  readonly markersAfter?: (row: DiagramRow) => readonly string[]
}

type Range = readonly [left: number, right: number]

/** Wraps a label to fit between two x positions, and centres it as near to `middle` as they allow. */
function placeLabel([from, to]: Range, middle: number, [text, remark]: readonly string[], ctx: LayoutContext): Label {
  const { widthOf, plainWidthOf } = ctx
  const maxWidth = Math.min(MAX_LABEL_PX, to - from)
  const [main, red] = [remark ? `${text} · ` : (text ?? ''), remark ?? '']
  const lines =
    widthOf(main + red) <= maxWidth
      ? [{ text: main, remark: red }]
      : [
          ...wrap(main, maxWidth, widthOf).map((line) => ({ text: line, remark: '' })),
          ...(red ? wrap(red, maxWidth, widthOf) : []).map((line) => ({ text: '', remark: line })),
        ]
  const widest = (measure: typeof widthOf): number =>
    max(lines, (line) => measure((line.text + line.remark).trim())) ?? 0
  const width = widest(widthOf)
  return {
    lines,
    width,
    plainWidth: widest(plainWidthOf),
    top: LABEL_TOP_PX,
    left: Math.max(from, Math.min(to - width, middle - width / 2)),
  }
}

/** The label and the remark. A column that several programs share does not tell which one is meant, so the label does. */
function textsOf(row: DiagramRow, { columns, widthOf }: LayoutContext): readonly string[] {
  const label = widthOf(row.label) > MAX_LABEL_LINES * columns.width ? row.shortLabel : row.label
  const lanes = [row.lane ?? '', ...row.hops.flatMap(({ from, to }) => [from, to])]
  const names = [...new Set(lanes.flatMap((lane) => columns.sharedName(lane) ?? []))]
  const missing = names.filter((name) => !label.includes(name)).slice(0, 2)
  const fold = row.fold ? (row.fold.isOpen ? '▾ ' : '▸ ') : ''
  return [`${fold}${[label, ...missing].join(' · ')}`, row.remark ?? '']
}

function labelAbove(label: Label, marks: readonly PlacedMark[], minPx: number) {
  const half = Math.max(minPx, ...marks.map(({ height }) => height / 2))
  const y = label.top + label.lines.length * LINE_PX + half
  return { label, y, height: y + half + 1 }
}

function labelOnLine(label: Label, minPx: number) {
  const height = Math.max(minPx, label.lines.length * LINE_PX) + 10
  return { label: { ...label, top: (height - label.lines.length * LINE_PX) / 2 }, y: height / 2, height }
}

function layoutArrowRow(
  texts: readonly string[],
  range: Range,
  parts: Pick<RowParts, 'marks' | 'hops'>,
  ctx: LayoutContext,
) {
  const { marks, hops } = parts
  const [left, right] = extent(hops.flatMap(({ start, end }) => [start, end])) as Range
  const late = hops.find(({ hop }) => hop.sentAfter !== undefined)
  // A late message is drawn as a curve from an earlier row, which would cross a centred label.
  const pastArrowTip = late && late.end + (Math.sign(late.to - late.from) * ctx.widthOf(texts.join(' '))) / 2
  const label = placeLabel(range, pastArrowTip ?? (left + right) / 2, texts, ctx)
  return { ...parts, ...labelAbove(label, marks, hops.some(({ step }) => step !== null) ? BADGE_RADIUS : 5) }
}

/** A timer, a loop, or a note with a mark: the label stands on the side that has more room. */
function layoutSingleLaneRow(
  row: DiagramRow,
  x: number,
  [minX, end]: Range,
  marks: readonly PlacedMark[],
  ctx: LayoutContext,
) {
  const texts = textsOf(row, ctx)
  const overhang = row.shape === 'timer' ? SYMBOL_PX / 2 : 0
  const [left, right] = extent([
    x - overhang,
    x + overhang,
    ...marks.flatMap((one) => [one.left, one.left + one.width]),
  ]) as Range
  const direction = end - right >= Math.min(left - minX, ctx.widthOf(texts.join(' ')) + 2 * SYMBOL_PX) ? 1 : -1
  const edge = direction > 0 ? right : left
  const hasSymbol = row.shape !== 'note'
  const symbol = { x: marks.length === 0 ? x - direction * overhang : edge + direction * 2, direction }
  const from = (hasSymbol ? symbol.x + direction * SYMBOL_PX : edge) + direction * 7
  const range: Range = direction > 0 ? [from, end] : [minX, from]
  const parts = { marks, hops: [], ...(hasSymbol ? { symbol } : {}) }
  const beside = range[1] - range[0] >= MIN_SIDE_LABEL_PX ? placeLabel(range, from, texts, ctx) : null
  if (beside && beside.lines.length <= 2)
    return { ...parts, ...labelOnLine(beside, Math.max(SYMBOL_PX, ...marks.map(({ height }) => height - 4))) }
  return { ...parts, ...labelAbove(placeLabel([minX, end], x, texts, ctx), marks, SYMBOL_PX / 2) }
}

/** Chooses one of three layouts: arrows between columns, a symbol on one lifeline, or only a text. */
function layoutRow(row: DiagramRow, time: string, ctx: LayoutContext): RowParts {
  const { columns } = ctx
  const { gutter, width } = columns
  const afterTime = Math.max(gutter, time === '' ? 0 : ctx.smallWidthOf(time) + 4) + EDGE_PX
  const range: Range = [afterTime, width - EDGE_PX]
  const marks = placeMarks(row, gutter > 0 ? afterTime - 4 : 2, ctx)
  const hops = placeHops(row, marks, ctx)
  if (hops.length > 0) return layoutArrowRow(textsOf(row, ctx), range, { marks, hops }, ctx)
  const x = columns.x(row.lane ?? row.hops[0]?.to ?? '') ?? columns.x(row.hops[0]?.from ?? '')
  const isTextOnly = row.shape === 'note' && marks.length === 0
  if (x !== undefined && !isTextOnly && row.shape !== 'pause' && row.shape !== 'fold') {
    const singleLane = layoutSingleLaneRow(row, x, range, marks, ctx)
    const leftEdges = [...marks.map(({ left }) => left), ...(gutter === 0 && time !== '' ? [x - SYMBOL_PX] : [])]
    const overlapsTime =
      singleLane.label.top + singleLane.label.lines.length * LINE_PX > singleLane.y &&
      leftEdges.some((left) => left < afterTime - 4)
    if (!overlapsTime) return singleLane
    // Move the symbol and the marks to a line of their own, under the time and the label.
    return { ...singleLane, ...labelAbove(placeLabel(range, x, textsOf(row, ctx), ctx), marks, SYMBOL_PX / 2) }
  }
  const label = placeLabel([afterTime + 6, width - EDGE_PX - 6], x ?? (gutter + width) / 2, textsOf(row, ctx), ctx)
  return { marks: [], hops, ...labelOnLine(label, 0) }
}

function frameAround(rows: readonly PlacedRow[], text: string, ctx: LayoutContext): RowGroupFrame {
  const { width } = ctx.columns
  const edges = rows.flatMap(({ label, hops, marks }) => [
    ...[label, ...marks].flatMap((box) => [box.left, box.left + box.width]),
    ...hops.flatMap(({ from, to }) => [from, to]),
  ])
  const [from, to] = extent(edges) as Range
  const last = rows.at(-1) as PlacedRow
  const label = {
    ...placeLabel([EDGE_PX, width - EDGE_PX], (from + to) / 2, [text], ctx),
    top: last.top + last.height + 2,
  }
  return {
    label,
    left: Math.max(2, Math.min(from, label.left) - 14),
    right: Math.min(width - 2, Math.max(to, label.left + label.width) + 14),
    top: (rows[0] as PlacedRow).top - 4,
    bottom: label.top + label.lines.length * LINE_PX + 4,
  }
}

export function layoutRows(rows: readonly DiagramRow[], ctx: RowLayoutContext): RowLayout {
  const { width } = ctx.columns
  const placed: PlacedRow[] = []
  const frames: RowGroupFrame[] = []
  let [top, groupNumber] = [4, 0]
  let lastMs: number | undefined
  const timeOf = ({ atMs }: DiagramRow): string => {
    if (atMs === undefined || ctx.times === 'none') return ''
    const isShown =
      ctx.times === 'all' ? atMs !== lastMs : Math.abs(atMs - (lastMs ?? ctx.fromMs ?? atMs)) >= LONG_GAP_MS
    lastMs = atMs
    return isShown ? ctx.timeText(atMs) : ''
  }
  const addFrame = (frame: RowGroupFrame): void => {
    frames.push(frame)
    top = frame.label.top + frame.label.lines.length * LINE_PX + 8
  }
  // Group consecutive rows of the same repeated exchange, which share a frame. Any other row is a group of its own.
  const groups = group(rows, (row, k) =>
    row.repeat && rows[k - 1]?.repeat?.id === row.repeat.id ? groupNumber : (groupNumber += 1),
  )
  for (const members of groups.values()) {
    const { repeat } = members.at(-1) as DiagramRow
    top += repeat ? 8 : 0
    for (const row of members) {
      const time = timeOf(row)
      const parts = layoutRow(row, time, ctx)
      placed.push({ ...parts, row, top, time })
      top += parts.height
    }
    if (repeat) addFrame(frameAround(placed.slice(-members.length), repeat.label, ctx))
    for (const name of members.flatMap((row) => ctx.markersAfter?.(row) ?? [])) {
      const label = { ...placeLabel([EDGE_PX, width - EDGE_PX], width, [`⚑ ${name}`], ctx), top: top + 2 }
      addFrame({ label, left: EDGE_PX, right: label.left - 4, top: top + 10, bottom: top + 10 })
    }
  }
  return { rows: placed, frames, height: top + 4 }
}
