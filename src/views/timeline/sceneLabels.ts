/**
 * Places the texts in a row of the timeline, a Gantt chart. All positions are in px. A row shows, for example, a
 * workload (an app or job), one of its instances, a component such as an agent, or the user's actions:
 *
 *     [ running        ] × exit 1       [  ] down
 *       bar's label        mark's label      label of a bar that is still growing
 *
 * A `Bar` is a period, and is drawn as a `Box`. A `Mark` is an instant, and is drawn as a `Glyph`, which close marks
 * share. Each bar or mark offers several texts, longest first, and the first that fits is drawn. Bars grow during
 * playback, because they are cut off at `seenMs`, the furthest time that the user has seen.
 */
import { clamp } from '#base/clamp.ts'
import { greatest, min, sort, sum } from 'd3'
import type { Owner } from '#facts/trace/owners.ts'
import type { Area, Band, Box, Glyph, SceneContext } from './scene.ts'
import { shareText } from './shareLines.ts'
import type { Bar, BarVariant, Mark, TrackRow, ShareLine, TimelineWords } from './types.ts'

export interface Label {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly text: string
  /** What is behind the text. 'busy' needs an opaque backing. 'plain' is nothing, and neither is 'trouble', whose pole is red. */
  readonly background: 'solid' | 'dots' | 'busy' | 'plain' | 'trouble'
  /** For the label of an action: the middle of its glyph, from which a line rises to the label. */
  readonly poleX?: number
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
const POLE_GAP_PX = 3
const MIN_LABELLED_PX = 16
const LINE_HEIGHT_PX = 16
const MAX_NAMED_ACTIONS = 3
const MAX_WORKLOAD_LABELS = 3

/** A workload's head says how it is, so only these of its bars, and blocked ones, get a label. */
const TROUBLE: ReadonlySet<BarVariant> = new Set(['missing', 'unhealthy', 'unconfirmed'])
const ROUTINE: ReadonlySet<BarVariant> = new Set(['serving', 'starting', 'stopping'])

const BACKGROUNDS: Readonly<Partial<Record<BarVariant, Label['background']>>> = {
  outage: 'solid',
  unconfirmed: 'dots',
  missing: 'trouble',
}

const middleOf = ({ y, height }: Band): number => y + height / 2

/** Where a label may stand, and how much room it has. */
type Place = Omit<Label, 'text' | 'width'> & { readonly freePx: number }

/** All labels of a row with bars or marks. Those of the marks have priority. */
export function rowLabels(row: TrackRow, shapes: RowShapes, context: SceneContext): readonly Label[] {
  const { band, boxes, glyphs, slivers } = shapes
  if (row.kind === 'actions' || row.kind === 'side') return actionLabels(glyphs, context)
  const { bars = [] } = row.content()
  if (row.kind === 'instance') {
    const ends = glyphs.flatMap((glyph, index) => taskEndLabel(glyph, glyphs[index + 1], boxes, context))
    const endExtents = ends.map(({ x, width }) => ({ x, width: width + PADDING_PX.wide }))
    const inRow = [...ends, ...barLabels(boxes, [...glyphs, ...endExtents, ...slivers], context)]
    return [...inRow, ...growingBarLabel(bars, band, inRow, context)]
  }
  const isLabelled = ({ variant, isBlocked = false }: Bar): boolean =>
    row.kind === 'component' || isBlocked || TROUBLE.has(variant)
  const widestFirst = sort(boxes, ({ width }) => -width).filter(({ bar }) => isLabelled(bar))
  const fitting = barLabels(widestFirst, [...glyphs, ...slivers], context)
  const labels = withoutRepeats(fitting).slice(0, MAX_WORKLOAD_LABELS)
  return withoutRepeats([...labels, ...growingBarLabel(bars.filter(isLabelled), band, labels, context)])
}

/** A crash loop would repeat its label for every launch, and “6 of 9” adds nothing to “6 of 9 for 165 s”. */
function withoutRepeats(labels: readonly Label[]): readonly Label[] {
  const continues = (longer: string, text: string): boolean =>
    longer.startsWith(text) && /\D/.test(longer.charAt(text.length))
  return labels.filter(
    ({ text }, index) => !labels.some((other, k) => (other.text === text ? k < index : continues(other.text, text))),
  )
}

function firstFittingLabel(texts: readonly string[], { freePx, ...place }: Place, { measure }: SceneContext): Label[] {
  const text = texts.find((candidate) => measure(candidate) <= freePx)
  return text === undefined ? [] : [{ ...place, text, width: measure(text) }]
}

/** Why a task ended, in the gap before the row's next bar. */
function taskEndLabel(glyph: Glyph, next: Glyph | undefined, boxes: readonly Box[], context: SceneContext): Label[] {
  const x = glyph.x + glyph.width + PADDING_PX.tight
  const nextBarX = min(boxes, (box) => (box.x + box.width > x ? box.x : undefined)) ?? Infinity
  const endX = Math.min(nextBarX, (next?.x ?? context.axis.width + OVERHANG_PX.mark) - PADDING_PX.normal)
  const place: Place = { x, y: middleOf(glyph), freePx: endX - x, background: 'plain' }
  return firstFittingLabel(glyph.mark.text().labels, place, context)
}

const isFault = ({ variant }: Pick<Mark, 'variant'>): boolean => variant === 'fault'

/** The only fault that is drawn in red. */
export const latestFaultOf = (glyphs: readonly Glyph[]): Glyph | undefined =>
  glyphs.findLast(({ mark }) => isFault(mark))

/**
 * A label hangs like a flag on a pole that rises from its glyph, and ends before the next one. Faults are named first,
 * the newest of them first, and their labels may pass other glyphs. The label of a fault or of the last action goes to
 * the left of its pole if it has more room there.
 */
function actionLabels(glyphs: readonly Glyph[], context: SceneContext): Label[] {
  const labels: Label[] = []
  const latestFault = latestFaultOf(glyphs)
  const ruler = { x: -OVERHANG_PX.mark, width: context.axis.width + 2 * OVERHANG_PX.mark }
  for (const glyph of sort(glyphs.toReversed(), ({ mark }) => !isFault(mark))) {
    const hasFault = isFault(glyph.mark)
    const next = hasFault ? undefined : glyphs[glyphs.indexOf(glyph) + 1]
    const poleX = poleOf(glyph)
    const gap = gapsBetween(ruler, labels.map(withMargin)).find(({ left, right }) => left <= poleX && poleX < right)
    if (!gap) continue
    const rightPx = Math.min(gap.right, next ? poleOf(next) - PADDING_PX.normal : Infinity) - poleX - POLE_GAP_PX
    const leftPx = next ? 0 : poleX - POLE_GAP_PX - gap.left
    const texts = actionTexts(hasFault ? glyph.marks.filter(isFault) : glyph.marks, context.words)
    const place = { x: poleX + POLE_GAP_PX, y: glyph.y - LINE_HEIGHT_PX / 2, freePx: Math.max(leftPx, rightPx) }
    const background = glyph === latestFault ? 'trouble' : 'plain'
    const [label] = firstFittingLabel(texts, { ...place, background }, context)
    if (label) labels.push({ ...label, poleX, x: label.width <= rightPx ? label.x : poleX - POLE_GAP_PX - label.width })
  }
  return labels
}

export const poleOf = ({ x, width }: Glyph): number => x + width / 2

const withMargin = ({ x, width }: Extent): Extent => ({ x: x - PADDING_PX.wide, width: width + 2 * PADDING_PX.wide })

/** The labels of actions that share one place, longest first. */
function actionTexts(marks: readonly Mark[], { t }: TimelineWords): readonly string[] {
  const count = marks.length
  if (count > MAX_NAMED_ACTIONS) return [t('actions', { count })]
  const textsByMark = marks.map((mark) => mark.text().labels)
  const longTexts = textsByMark.map((texts) => texts[0] ?? '')
  const shortTexts = textsByMark.map((texts) => texts.at(-1) ?? '')
  if (count === 1) return [...longTexts, ...shortTexts, ...longTexts.flatMap(truncations)]
  const joined = (texts: readonly string[]): string =>
    new Set(texts).size === 1 ? t('times', { what: texts[0] ?? '', count }) : texts.join(t('mark.separator'))
  return [joined(longTexts), joined(shortTexts), t('actions', { count })]
}

/** `Crash the master` gives `Crash the…` and `Crash…`. A single Chinese character would say nothing. */
function truncations(text: string): readonly string[] {
  return [...text.matchAll(/(?<=..) /g)].map(({ index }) => `${text.slice(0, index)}…`).reverse()
}

/** Labels each bar in its widest part that is free of `obstacles`, the things that are drawn over the bars. */
function barLabels(boxes: readonly Box[], obstacles: readonly Extent[], context: SceneContext): Label[] {
  return boxes.flatMap((box) => {
    if (box.width < MIN_LABELLED_PX) return []
    const { fromMs, toMs } = box.bar
    const { labels } = box.bar.text(Math.min(toMs, context.seenMs) - fromMs)
    const [y, background] = [middleOf(box), BACKGROUNDS[box.bar.variant] ?? 'plain']
    const { left, right } = widestGap(box, obstacles)
    // On a dotted bar, indent the label so that some dots show where the bar begins.
    const x = left + (background === 'dots' ? PADDING_PX.afterDots : PADDING_PX.normal)
    return firstFittingLabel(labels, { x, y, background, freePx: right - x - PADDING_PX.tight }, context)
  })
}

function gapsBetween({ x, width }: Extent, obstacles: readonly Extent[]): readonly Gap[] {
  const inside = obstacles.filter((over) => over.x + over.width > x && over.x < x + width).sort((a, b) => a.x - b.x)
  const gaps: Gap[] = []
  let freeFromX = x
  for (const obstacle of inside) {
    gaps.push({ left: freeFromX, right: obstacle.x })
    freeFromX = Math.max(freeFromX, obstacle.x + obstacle.width) // One obstacle may lie within another.
  }
  return [...gaps, { left: freeFromX, right: x + width }]
}

function widestGap(extent: Extent, obstacles: readonly Extent[]): Gap {
  return greatest(gapsBetween(extent, obstacles), ({ left, right }) => right - left) as Gap
}

/** Puts the label of the bar that is still growing to its right, as long as the bar is too short to hold it. */
function growingBarLabel(bars: readonly Bar[], band: Band, labels: readonly Label[], context: SceneContext): Label[] {
  const { axis, seenMs } = context
  const bar = bars.find(({ toMs }) => toMs > seenMs)
  if (!bar || seenMs < axis.window[0]) return []
  const texts = bar.text(seenMs - bar.fromMs).labels
  const rightmost = greatest(labels, ({ x }) => x)
  // Add nothing if the bar has a label already, or the previous label says the same.
  if (rightmost && (rightmost.x >= axis.x(bar.fromMs) || texts.includes(rightmost.text))) return []
  const background = ROUTINE.has(bar.variant) ? 'plain' : 'trouble'
  const start = { x: axis.x(seenMs) + PADDING_PX.wide, y: middleOf(band), background } as const
  return firstFittingLabel(texts, { ...start, freePx: axis.width + OVERHANG_PX.growingBar - start.x }, context)
}

/**
 * The row of DRF shares has step lines in place of bars. Their values at the cursor stand beside it in two lines of
 * text, the higher shares above. They go to its left only if the right has no room, since there they cover the lines.
 */
export function shareLabels(lines: readonly ShareLine[], band: Band, context: SceneContext): readonly Label[] {
  const { axis, seenMs, cursorMs = seenMs, words, measure } = context
  const atMs = clamp(cursorMs, ...axis.window)
  const current = lines
    .filter(({ steps }) => steps.some(([, share]) => share > 0))
    .map((line) => ({ ...line, share: line.steps.findLast(([fromMs]) => fromMs <= atMs)?.[1] ?? 0 }))
    .sort((a, b) => b.share - a.share)
  const half = Math.ceil(current.length / 2)
  const place = (side: keyof Gap, hasNames: boolean): Label[] =>
    [current.slice(0, half), current.slice(half)].flatMap((shares, n) => {
      const texts = shares.map(({ name, share }) => (hasNames ? `${name} ` : '') + shareText(words, share))
      const offsetOf = (count: number): number => sum(texts.slice(0, count), (text) => measure(text) + PADDING_PX.wide)
      const left = axis.x(atMs) + (side === 'right' ? PADDING_PX.wide : -offsetOf(texts.length))
      const y = middleOf(band) + (n - 0.5) * LINE_HEIGHT_PX
      return shares.map(({ owner }, k): Label => {
        const text = texts[k] as string
        return { x: left + offsetOf(k), y, width: measure(text), text, background: 'busy', owner }
      })
    })
  const fits = ({ x, width }: Label): boolean => x >= 0 && x + width <= axis.width + OVERHANG_PX.growingBar
  const choices = [place('right', true), place('right', false), place('left', true), place('left', false)]
  return choices.find((labels) => labels.every(fits)) ?? []
}
