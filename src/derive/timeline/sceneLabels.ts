/**
 * Places the texts in a row of the timeline, a Gantt chart. All positions are in px. A row shows, for example, a
 * workload (an app or job), one of its instances, a component such as an agent, or the user's actions:
 *
 *     [ running        ] × exit 1       [  ] starting
 *       bar's label        mark's label      label of a bar that is still growing
 *
 * A `Bar` is a period, and is drawn as a `Box`. A `Mark` is an instant, and is drawn as a `Glyph`, which close marks
 * share. Each bar or mark offers several texts, longest first, and the first that fits is drawn. Bars grow during
 * playback, because they are cut off at `seenMs`, the furthest time that the user has seen.
 */
import { greatest, min } from 'd3'
import type { Owner } from '../trace/owners.ts'
import type { Area, Band, Box, Glyph, SceneContext } from './scene.ts'
import { shareText } from './shareLines.ts'
import type { Bar, BarVariant, Mark, TrackRow, ShareLine, TimelineWords } from './types.ts'

export interface Label {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly text: string
  /** What is behind the text. 'pattern' is anything busy, so the text gets an opaque backing. 'plain' is nothing. */
  readonly background: 'solid' | 'dots' | 'pattern' | 'plain'
  /** For the label of an action: the `x` of its glyph. */
  readonly glyphX?: number
  readonly owner?: Owner
}

type Extent = Pick<Area, 'x' | 'width'>
type Gap = Readonly<Record<'left' | 'right', number>>

interface RowShapes {
  /** The vertical extent of the row's bars. */
  readonly band: Band
  readonly boxes: readonly Box[]
  readonly glyphs: readonly Glyph[]
  /** The very thin boxes, which are painted over the others. */
  readonly slivers: readonly Box[]
}

const PADDING_PX = { tight: 2, normal: 4, wide: 8, afterDots: 12 }
/** How far a label may reach beyond the plot's right edge. */
const OVERHANG_PX = { mark: 8, growingBar: 16 }
const MIN_LABELLED_PX = { bar: 16, share: 24 }
const MAX_CARRY_OVER_PX = 16
const MAX_SHIFT_PX = 24
const LINE_HEIGHT_PX = 16
const HALF_TEXT_HEIGHT_PX = 6
const MAX_NAMED_ACTIONS = 3

const BACKGROUNDS: Readonly<Partial<Record<BarVariant, Label['background']>>> = {
  serving: 'solid',
  outage: 'solid',
  unconfirmed: 'dots',
  missing: 'pattern',
  unhealthy: 'pattern',
}

const middleOf = ({ y, height }: Band): number => y + height / 2

/** Where a label may stand, and how much room it has. */
type Place = Omit<Label, 'text' | 'width'> & { readonly freePx: number }

/** The room to the right of a glyph, up to the next one. The glyph stands for all `marks`; `mark` gives its icon. */
type GlyphSlot = Glyph & { readonly place: Place }

/** All labels of a row with bars or marks. Those of the marks have priority. */
export function rowLabels(row: TrackRow, shapes: RowShapes, context: SceneContext): readonly Label[] {
  const labelsOfMarks = markLabels(row, shapes, context)
  const markTextExtents = labelsOfMarks.map(({ x, width }) => ({ x, width: width + PADDING_PX.wide }))
  const obstacles = [...shapes.glyphs, ...markTextExtents, ...shapes.slivers]
  const labels = [...labelsOfMarks, ...barLabels(row, shapes.boxes, obstacles, context)]
  if (row.kind !== 'workload' && row.kind !== 'component') return labels
  return [...labels, ...growingBarLabel(row.content().bars ?? [], shapes.band, labels, context)]
}

function markLabels({ kind }: TrackRow, { glyphs, boxes }: RowShapes, context: SceneContext): Label[] {
  const slots = glyphs.map((glyph, index): GlyphSlot => {
    const x = glyph.x + glyph.width + PADDING_PX.tight
    const endX = glyphs[index + 1]?.x ?? context.axis.width + OVERHANG_PX.mark
    // The text may lie on a bar or on a break in the time axis, so it needs the opaque backing of 'pattern'.
    return { ...glyph, place: { x, y: middleOf(glyph), freePx: endX - x - PADDING_PX.normal, background: 'pattern' } }
  })
  if (kind === 'workload') return slots.flatMap((slot) => versionLabel(slot, context))
  if (kind === 'instance') return slots.flatMap((slot) => taskEndLabel(slot, boxes, context))
  return actionLabels(slots, context)
}

/** On a workload's bar, a failure is labelled with the failed task's version, unless that is the first one. */
function versionLabel({ mark, place }: GlyphSlot, context: SceneContext): Label[] {
  const version = mark.task?.version ?? 1
  return version > 1 ? firstFittingLabel([`v${version}`], place, context) : []
}

function firstFittingLabel(texts: readonly string[], { freePx, ...place }: Place, { measure }: SceneContext): Label[] {
  const text = texts.find((candidate) => measure(candidate) <= freePx)
  return text === undefined ? [] : [{ ...place, text, width: measure(text) }]
}

/** Why a task ended, in the gap before the row's next bar. */
function taskEndLabel({ mark, place }: GlyphSlot, boxes: readonly Box[], context: SceneContext): Label[] {
  const nextBarX = min(boxes, (box) => (box.x + box.width > place.x ? box.x : undefined)) ?? Infinity
  const freePx = Math.min(place.freePx, nextBarX - place.x)
  return firstFittingLabel(mark.text().labels, { ...place, freePx, background: 'plain' }, context)
}

/** An action whose label does not fit is carried over into the label of the next action, if that is close. */
function actionLabels(slots: readonly GlyphSlot[], context: SceneContext): Label[] {
  const labels: Label[] = []
  let carriedOver: Mark[] = []
  let freeFromX = 0
  for (const { x, marks, place } of slots) {
    carriedOver = carriedOver.concat(marks)
    const [label] = firstFittingLabel(actionTexts(carriedOver, context.words), place, context)
    if (label) labels.push({ ...label, glyphX: x, x: xClearOfCursor(label, { left: freeFromX, right: x }, context) })
    freeFromX = place.x + (label?.width ?? 0)
    if (label || place.freePx >= MAX_CARRY_OVER_PX) carriedOver = []
  }
  return labels
}

/**
 * The cursor mostly rests at `seenMs`. A label that it would cross goes into the gap before its glyph, or behind the
 * cursor if that is still next to the glyph.
 */
function xClearOfCursor({ x, width }: Label, gap: Gap, { axis, seenMs }: SceneContext): number {
  const cursorX = axis.x(seenMs)
  if (cursorX < x || cursorX > x + width) return x
  const beforeGlyph = gap.right - PADDING_PX.normal - width
  if (beforeGlyph >= gap.left + 2 * PADDING_PX.wide) return beforeGlyph
  return cursorX - x <= MAX_SHIFT_PX && cursorX + width <= axis.width ? cursorX + PADDING_PX.wide : x
}

/** The labels of actions that share one place, longest first. */
function actionTexts(marks: readonly Mark[], { t }: TimelineWords): readonly string[] {
  const count = marks.length
  if (count > MAX_NAMED_ACTIONS) return [t('actions', { count })]
  const textsByMark = marks.map((mark) => mark.text().labels)
  const longTexts = textsByMark.map((texts) => texts[0] ?? '')
  const shortTexts = textsByMark.map((texts) => texts.at(-1) ?? '')
  if (count === 1) return [...longTexts, ...shortTexts, ...longTexts.flatMap(truncations)]
  return [
    longTexts.join(t('mark.separator')),
    new Set(shortTexts).size === 1
      ? t('times', { what: shortTexts[0] ?? '', count })
      : shortTexts.join(t('mark.separator')),
    t('actions', { count }),
  ]
}

/** `Crash the master` gives `Crash the…` and `Crash…`. */
function truncations(text: string): readonly string[] {
  return [...text.matchAll(/ /g)].map(({ index }) => `${text.slice(0, index)}…`).reverse()
}

/** Labels each bar in its widest part that is free of `obstacles`, the things that are drawn over the bars. */
function barLabels(row: TrackRow, boxes: readonly Box[], obstacles: readonly Extent[], context: SceneContext): Label[] {
  const found = boxes.flatMap((box) => {
    if (box.width < MIN_LABELLED_PX.bar) return []
    const { variant, fromMs, toMs, level: filledFraction = 0 } = box.bar
    const seenDurationMs = Math.min(toMs, context.seenMs) - fromMs
    const { labels } = box.bar.text(seenDurationMs)
    const background = filledFraction > 0 ? 'pattern' : (BACKGROUNDS[variant] ?? 'plain')
    const { left, right } = widestGap(box, obstacles)
    // On a dotted bar, indent the label so that some dots show where the bar begins.
    const x = left + (background === 'dots' ? PADDING_PX.afterDots : PADDING_PX.normal)
    return firstFittingLabel(labels, { x, y: middleOf(box), background, freePx: right - x - PADDING_PX.tight }, context)
  })
  const sorted = found.toSorted((a, b) => a.x - b.x)
  // A crash loop would repeat its label for every launch, so we drop repeats, except in instance rows.
  return row.kind === 'instance' ? sorted : sorted.filter(({ text }, index) => text !== sorted[index - 1]?.text)
}

function widestGap({ x, width }: Extent, obstacles: readonly Extent[]): Gap {
  const inside = obstacles.filter((over) => over.x + over.width > x && over.x < x + width).sort((a, b) => a.x - b.x)
  const gaps: Gap[] = []
  let freeFromX = x
  for (const obstacle of inside) {
    gaps.push({ left: freeFromX, right: obstacle.x })
    freeFromX = Math.max(freeFromX, obstacle.x + obstacle.width) // One obstacle may lie within another.
  }
  gaps.push({ left: freeFromX, right: x + width })
  return greatest(gaps, ({ left, right }) => right - left) as Gap
}

/** Puts the label of the bar that is still growing to its right, as long as the bar is too short to hold it. */
function growingBarLabel(bars: readonly Bar[], band: Band, labels: readonly Label[], context: SceneContext): Label[] {
  const { axis, seenMs } = context
  const bar = bars.find(({ toMs }) => toMs > seenMs)
  const [visibleFromMs] = axis.window
  if (!bar || seenMs < visibleFromMs) return []
  const texts = bar.text(seenMs - bar.fromMs).labels
  const rightmost = greatest(labels, ({ x }) => x)
  // Add nothing if the bar has a label already, or the previous label says the same.
  if (rightmost && (rightmost.x >= axis.x(bar.fromMs) || texts.includes(rightmost.text))) return []
  const start = { x: axis.x(seenMs) + PADDING_PX.wide, y: middleOf(band), background: 'plain' } as const
  return firstFittingLabel(texts, { ...start, freePx: axis.width + OVERHANG_PX.growingBar - start.x }, context)
}

/** The row of DRF shares has step lines in place of bars. Labels each step that has room with its name and value. */
export function shareLabels(
  lines: readonly ShareLine[],
  band: Band,
  yOf: (share: number) => number,
  context: SceneContext,
): readonly Label[] {
  const { axis, seenMs, words } = context
  const labels: Label[] = []
  for (const { owner, name, steps } of lines)
    for (const [index, [fromMs, share]] of steps.entries()) {
      const toMs = steps[index + 1]?.[0] ?? seenMs
      const right = Math.min(axis.width, axis.x(toMs))
      const left = Math.max(0, axis.x(fromMs))
      if (right - left < MIN_LABELLED_PX.share || share === 0) continue
      const y = Math.min(yOf(share), band.y + band.height - HALF_TEXT_HEIGHT_PX)
      const neighbours = labels.filter((label) => Math.abs(label.y - y) < LINE_HEIGHT_PX)
      const gap = widestGap({ x: left, width: right - left }, neighbours)
      const x = gap.left + PADDING_PX.wide
      const place: Place = { x, y, freePx: gap.right - x - PADDING_PX.normal, background: 'pattern', owner }
      const value = shareText(words, share)
      labels.push(...firstFittingLabel([`${name} ${value}`, value], place, context))
    }
  return labels
}
