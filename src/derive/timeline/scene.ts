/**
 * Lays out the timeline's visible rows: a bar (a period) becomes a `Box`, marks (instants) a `Glyph`. Positions are px
 * from the plot's left edge and the first row's top. Bars end at `seenMs`, the furthest time that the user has seen.
 */
import { partitionPoint } from '#base/search.ts'
import { curveStepAfter, greatest, line, max, pairs, scaleLinear } from 'd3'
import type { Owner } from '../trace/owners.ts'
import type { TimeAxis } from './axis.ts'
import { shareText } from './shareLines.ts'
import {
  BAR_VARIANTS,
  type Bar,
  type BarVariant,
  MARK_VARIANTS,
  type Mark,
  type TrackRow,
  type ShareLine,
  type TimelineWords,
} from './types.ts'

/** Minimum width of a bar, so that brief states stay visible. */
const MIN_PX = 3
/** Marks that are closer than this are drawn as one. */
const MARK_PX = 8
const PAD_PX = 4
const MAX_NAMED_ACTIONS = 3
export const INSTANCE_PX = 16

const HEIGHTS: Readonly<Record<TrackRow['kind'], number>> = {
  actions: 18,
  side: 18,
  component: 18,
  shares: 36,
  workload: 24,
  rest: 24,
  instance: INSTANCE_PX,
}

const GROUNDS: Readonly<Partial<Record<BarVariant, Label['ground']>>> = {
  serving: 'solid',
  outage: 'solid',
  unconfirmed: 'dots',
  missing: 'pattern',
  unhealthy: 'pattern',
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
}

export interface Box extends Area {
  readonly bar: Bar
}

export interface Glyph extends Area {
  /** The worst of `marks`, which share the place. */
  readonly mark: Mark
  readonly marks: readonly Mark[]
}

export interface Label {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly text: string
  /** The label's background. On a pattern or on dots, an opaque rectangle (a plate) is drawn behind the text. */
  readonly ground: 'solid' | 'dots' | 'pattern' | 'plain'
  readonly owner?: Owner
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
  readonly words: TimelineWords
  readonly measure: (text: string) => number
}

export function placeRows(rows: readonly TrackRow[]): readonly PlacedRow[] {
  let bottom = 0
  return rows.map((row) => {
    const height = HEIGHTS[row.kind]
    return { row, height, top: (bottom += height) - height }
  })
}

export function totalRowsHeight(placed: readonly PlacedRow[]): number {
  const last = placed.at(-1)
  return last ? last.top + last.height : 0
}

export function rowsBetween(placed: readonly PlacedRow[], top: number, bottom: number): readonly PlacedRow[] {
  const after = (y: number): number => partitionPoint(0, placed.length, (k) => (placed[k] as PlacedRow).top <= y)
  return placed.slice(Math.max(0, after(top) - 1), after(bottom - 1))
}

type Extent = Pick<Area, 'x' | 'width'>
type Band = Pick<Area, 'y' | 'height'>

function bandOf({ row, top, height }: PlacedRow): Band {
  const margin = row.kind === 'workload' || row.kind === 'rest' ? 2 : 1
  return { y: top + margin, height: height - 2 * margin }
}

/** A higher rank is a worse state. */
const rank = ({ variant }: Bar): number => BAR_VARIANTS.indexOf(variant)

const isSliver = ({ width }: Extent): boolean => width < 2 * MIN_PX

/**
 * In order of painting: slivers over wider bars, and worse over better. Of the narrow bars that share a place only the
 * worst is kept, so that their number is bounded.
 */
function boxesOf(bars: readonly Bar[], band: Band, { axis, seenMs }: SceneContext): readonly Box[] {
  const wide: Box[] = []
  const narrow = new Map<number, Box>()
  for (const bar of bars) {
    const toMs = Math.min(bar.toMs, seenMs)
    if (toMs < axis.window[0] || bar.fromMs > Math.min(seenMs, axis.window[1])) continue
    const x = Math.max(0, axis.x(bar.fromMs))
    const width = Math.min(axis.width, axis.x(toMs)) - x
    const cell = Math.floor(x / MIN_PX)
    const rival = narrow.get(cell)
    if (width >= MIN_PX) wide.push({ ...band, x, width, bar })
    else if (!rival) narrow.set(cell, { ...band, x, width: MIN_PX, bar })
    // Two narrow bars share a cell: show the worse one, wide enough for both so that no gap opens.
    else
      narrow.set(cell, {
        ...rival,
        width: Math.max(rival.width, x + width - rival.x),
        bar: rank(bar) >= rank(rival.bar) ? bar : rival.bar,
      })
  }
  // A bar that has just begun grows to the left: on the right the cursor would hide it.
  const lastX = Math.max(0, axis.x(seenMs) - MIN_PX)
  const widened = [...narrow.values()].map((box) => ({ ...box, x: Math.min(box.x, lastX) }))
  return [...wide, ...widened].sort((a, b) => Number(isSliver(a)) - Number(isSliver(b)) || rank(a.bar) - rank(b.bar))
}

function glyphsOf(marks: readonly Mark[], band: Band, { axis }: SceneContext): readonly Glyph[] {
  const groups: { x: number; marks: Mark[] }[] = []
  for (const mark of marks) {
    if (mark.fromMs < axis.window[0] || mark.fromMs > axis.window[1]) continue
    const [x, last] = [axis.x(mark.fromMs), groups.at(-1)]
    if (last && x - last.x < MARK_PX) last.marks.push(mark)
    else groups.push({ x, marks: [mark] })
  }
  return groups.map(({ x, marks: all }) => {
    const mark = greatest(all, ({ variant }) => MARK_VARIANTS.indexOf(variant)) as Mark
    return { ...band, x: x - MARK_PX * 0.75, width: MARK_PX * 1.5, mark, marks: all }
  })
}

function firstFittingLabel(
  texts: readonly string[],
  freePx: number,
  at: Omit<Label, 'text' | 'width'>,
  context: SceneContext,
): Label[] {
  const text = texts.find((one) => context.measure(one) <= freePx)
  return text === undefined ? [] : [{ ...at, text, width: context.measure(text) }]
}

/** The widest part of a box that nothing is drawn over. */
function freePart({ x, width }: Extent, covers: readonly Extent[]): readonly [number, number] {
  const inside = covers.filter((it) => it.x + it.width > x && it.x < x + width).sort((a, b) => a.x - b.x)
  const edges = [{ x, width: 0 }, ...inside, { x: x + width, width: 0 }]
  const gaps = pairs(edges, (a, b) => [a.x + a.width, b.x] as const)
  return greatest(gaps, ([left, right]) => right - left) as readonly [number, number]
}

function barLabels(row: TrackRow, boxes: readonly Box[], covers: readonly Extent[], context: SceneContext): Label[] {
  const slivers = boxes.filter(isSliver)
  const found = boxes.flatMap((box) => {
    if (box.width < 4 * PAD_PX) return []
    const { variant, fromMs, toMs, level = 0, text } = box.bar
    const { labels } = text(Math.min(toMs, context.seenMs) - fromMs)
    // `level` is the part of the bar's height that is filled as serving; a partial fill is no even background.
    const ground = level > 0 ? 'pattern' : (GROUNDS[variant] ?? 'plain')
    const [left, right] = freePart(box, [...covers, ...slivers])
    // On a dotted bar, indent the label so that some dots show where the bar begins.
    const x = left + (ground === 'dots' ? 3 : 1) * PAD_PX
    return firstFittingLabel(labels, right - x - 2, { x, y: box.y + box.height / 2, ground }, context)
  })
  // A crash loop would repeat its label for every launch.
  return found.sort((a, b) => a.x - b.x).filter(({ text }, k) => row.kind === 'instance' || text !== found[k - 1]?.text)
}

/** The newest numbers of a workload, to the right of a bar that is still too short for them. */
function newestLabel(bars: readonly Bar[], band: Band, labels: readonly Label[], context: SceneContext): Label[] {
  const { axis, seenMs } = context
  const bar = bars.find(({ toMs }) => toMs > seenMs)
  if (!bar || seenMs < axis.window[0]) return []
  const texts = bar.text(seenMs - bar.fromMs).labels
  const last = greatest(labels, ({ x }) => x)
  // Add nothing if the bar has a label already, or the previous label says the same.
  if (last && (last.x >= axis.x(bar.fromMs) || texts.includes(last.text))) return []
  const at = { x: axis.x(seenMs) + 2 * PAD_PX, y: band.y + band.height / 2, ground: 'plain' } as const
  return firstFittingLabel(texts, axis.width + 4 * PAD_PX - at.x, at, context)
}

/** `Crash the master` gives `Crash the…` and `Crash…`. */
function truncations(text: string): readonly string[] {
  return [...text.matchAll(/ /g)].map(({ index }) => `${text.slice(0, index)}…`).reverse()
}

/** The labels of actions that share one place, longest first. */
function actionTexts(marks: readonly Mark[], { t }: TimelineWords): readonly string[] {
  const count = marks.length
  if (count > MAX_NAMED_ACTIONS) return [t('actions', { count })]
  const labels = marks.map((mark) => mark.text(0).labels)
  const [long, short] = [labels.map((one) => one[0] ?? ''), labels.map((one) => one.at(-1) ?? '')]
  if (count === 1) return [...long, ...short, ...long.flatMap(truncations)]
  return [
    long.join(t('mark.separator')),
    new Set(short).size === 1 ? t('times', { what: short[0] ?? '', count }) : short.join(t('mark.separator')),
    t('actions', { count }),
  ]
}

/** Labels to the right of marks. An action that has no room for its label is named with the next one, if that is close. */
function markLabels(row: TrackRow, glyphs: readonly Glyph[], boxes: readonly Box[], context: SceneContext): Label[] {
  let unlabelled: readonly Mark[] = []
  return glyphs.flatMap(({ x: left, y, width, height, mark, marks }, k) => {
    const at = { x: left + width + 2, y: y + height / 2, ground: 'plain' } as const
    const nextBar = boxes.reduce((least, box) => (box.x + box.width > at.x ? Math.min(least, box.x) : least), Infinity)
    const freePx = Math.min(glyphs[k + 1]?.x ?? Infinity, context.axis.width + 2 * PAD_PX) - at.x - PAD_PX
    // On a workload's bar, a failure mark is labelled with the failed task's version.
    const version = mark.task?.version ?? 1
    if (row.kind === 'workload')
      return version > 1 ? firstFittingLabel([`v${version}`], freePx, { ...at, ground: 'pattern' }, context) : []
    if (row.kind === 'instance')
      return firstFittingLabel(mark.text(0).labels, Math.min(freePx, nextBar - at.x), at, context)
    const all = [...unlabelled, ...marks]
    // `pattern` gives the text an opaque background, which hides the zigzag of a collapsed period behind it.
    const found = firstFittingLabel(actionTexts(all, context.words), freePx, { ...at, ground: 'pattern' }, context)
    unlabelled = found.length === 0 && freePx < 2 * MARK_PX ? all : []
    return found
  })
}

function shareScale(lines: readonly ShareLine[], { y, height }: Band): (share: number) => number {
  const highest = max(lines, ({ steps }) => max(steps, ([, share]) => share)) || 1
  return scaleLinear([0, highest], [y + height - 1, y + PAD_PX])
}

function shareCurves(lines: readonly ShareLine[], band: Band, { axis, seenMs }: SceneContext): RowScene['curves'] {
  const y = shareScale(lines, band)
  const x = (ms: number): number => Math.min(axis.width, Math.max(0, axis.x(ms)))
  const draw = line<readonly [number, number]>(
    ([ms]) => x(ms),
    ([, share]) => y(share),
  )
    .curve(curveStepAfter)
    .digits(1)
  return lines.map(({ owner, steps }) => ({ owner, path: draw([...steps, [seenMs, steps.at(-1)?.[1] ?? 0]]) ?? '' }))
}

/** Name and value on each level that lasts long enough, where they hide no other label. */
function shareLabels(lines: readonly ShareLine[], band: Band, context: SceneContext): readonly Label[] {
  const { axis, seenMs, words } = context
  const scale = shareScale(lines, band)
  const labels: Label[] = []
  for (const { owner, name, steps } of lines)
    for (const [k, [fromMs, share]] of steps.entries()) {
      const right = Math.min(axis.width, axis.x(steps[k + 1]?.[0] ?? seenMs))
      const left = Math.max(0, axis.x(fromMs))
      if (right - left < 6 * PAD_PX || share === 0) continue
      const y = Math.min(scale(share), band.y + band.height - 6)
      const [from, to] = freePart(
        { x: left, width: right - left },
        labels.filter((it) => Math.abs(it.y - y) < INSTANCE_PX),
      )
      const [value, at] = [shareText(words, share), { x: from + 2 * PAD_PX, y, ground: 'pattern', owner } as const]
      labels.push(...firstFittingLabel([`${name} ${value}`, value], to - at.x - PAD_PX, at, context))
    }
  return labels
}

export function rowScene(placed: PlacedRow, context: SceneContext): RowScene {
  const { row } = placed
  const { bars = [], marks = [], lines = [] } = row.content()
  const band = bandOf(placed)
  const boxes = boxesOf(bars, band, context)
  // The instances of an unfolded workload show its failures.
  const glyphs = row.isOpen ? [] : glyphsOf(marks, band, context)
  const beside = markLabels(row, glyphs, boxes, context)
  const labels = [
    ...beside,
    ...barLabels(row, boxes, [...glyphs, ...beside.map(({ x, width }) => ({ x, width: width + PAD_PX }))], context),
    ...shareLabels(lines, band, context),
  ]
  if (row.kind === 'workload' || row.kind === 'component') labels.push(...newestLabel(bars, band, labels, context))
  return { ...placed, boxes, glyphs, labels, curves: shareCurves(lines, band, context) }
}

/** What is drawn at a horizontal position of a row: a mark, else the topmost bar. */
export function itemAt({ glyphs, boxes }: RowScene, x: number): Glyph | Box | undefined {
  const holds = (area: Area): boolean => x >= area.x && x <= area.x + area.width
  return glyphs.findLast(holds) ?? boxes.findLast(holds)
}

/** The patterns and symbols that are drawn, for the key. */
export function legendVariants(scenes: readonly RowScene[]): readonly string[] {
  const items = scenes.flatMap(({ boxes, glyphs }) => [
    ...boxes.map(({ bar }) => bar),
    ...glyphs.map(({ mark }) => mark),
  ])
  const hasShades = items.some(({ variant, task }) => variant === 'serving' && (task?.version ?? 1) > 1)
  return [...new Set(items.map(({ variant }) => variant)), ...(hasShades ? ['versions'] : [])].sort()
}
