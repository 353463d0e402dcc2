/**
 * Builds the SVG elements of one row of the sequence diagram, at any point of its animation. A hop is an arrow, and its
 * `fate` says whether the message arrived. A mark is a pill on a lifeline that names a new state.
 */
import { clamp } from '#base/clamp.ts'
import type { DiagramHop } from '#derive/diagram/types.ts'
import type { Columns } from './columns.ts'
import { BADGE_RADIUS, MARK_LINE_PX, type PlacedHop, type PlacedMark } from './markLayout.ts'
import { type SvgNode, svgNode } from './nodes.ts'
import { EDGE_PX, type Label, LINE_PX, SYMBOL_PX } from './rowLayout.ts'
import type { PlacedRow } from './rowStack.ts'

/** Drawn fraction of an arrow's length. `sent` is still in flight; `unseen` is assumed, as no record shows it. */
const DRAWN_FRACTION: Readonly<Record<DiagramHop['fate'], number>> = { arrived: 1, unseen: 1, lost: 0.6, sent: 0.55 }
/** The fraction of a row's animation in which the arrows travel; in the rest, the last state appears. */
const ARROW_PHASE = 0.75
export const HEAD_PX = 9
const MIN_ARROW_PX = 20
const TIME_WIDTH_PX = 60
const BASELINE_PX = 12
const HALF_SPACE_PX = 1.7

/** A placed row with its name for screen readers. A highlighted row is bold. */
export type PaintedRow = PlacedRow & { readonly name: string; readonly isBold: boolean }

export interface RowScene {
  readonly columns: Columns
  /** Index in the trace of the state change that the open state chart shows. */
  readonly transition?: number | null | undefined
  /** Indexes of the state changes that a lesson points at. */
  readonly subjects?: readonly number[] | undefined
}

/** The x at which a line is centred. Compensates for a trailing space, which is kept so that the text is searchable. */
const middleOf = (line: string, x: number): number => (line.endsWith(' ') ? x + HALF_SPACE_PX : x)

/** `progress`: 0 when the message leaves, 1 when it has arrived and its state is shown. */
export function rowShapes(placed: PaintedRow, progress: number, scene: RowScene): readonly SvgNode[] {
  const { row, label, height, y, hops, marks, time } = placed
  const { width, gutter } = scene.columns
  // A pause, or a row of collapsed repetitions (a fold), is a dotted line that begins after the column of times.
  const hasRule = row.shape === 'pause' || row.shape === 'fold'
  const ruleStart = time === '' ? EDGE_PX : Math.max(gutter, TIME_WIDTH_PX) + EDGE_PX
  const timeY = gutter > 0 ? Math.min(y + 4, height - 5) : label.top + BASELINE_PX
  const clickTarget = { key: 'target', class: 'target', x: 3, width: Math.max(0, width - 6), height, rx: 6 }
  const shapes = [
    ...(hasRule ? [svgNode('path', { key: 'rule', class: 'rule', d: `M${ruleStart},${y}H${width - EDGE_PX}` })] : []),
    ...(time === '' ? [] : [svgNode('text', { key: 'time', class: 'time', x: EDGE_PX, y: timeY }, time)]),
    ...labelShapes(label, { isBold: placed.isBold, attributes: { 'data-row-label': '' } }),
    ...arrowShapes(placed, progress),
    ...symbolShapes(placed),
    ...marks.map((mark) => markShape(mark, y, markOpacity(mark, hops, progress), scene)),
  ]
  // Screen readers get one sentence instead of the scattered texts.
  return [
    svgNode('rect', { ...clickTarget, role: 'img', 'aria-label': placed.name }),
    ...shapes.map((shape) => ({ ...shape, attributes: { 'aria-hidden': 'true', ...shape.attributes } })),
  ]
}

/** The hops of a row travel one after the other. */
function arrowShapes({ hops, y }: PlacedRow, progress: number): readonly SvgNode[] {
  const timePerHop = ARROW_PHASE / hops.length
  return hops.flatMap((placed, i) => {
    const flown = progressInInterval(progress, i * timePerHop, timePerHop)
    const awaitsItsTurn = flown === 0 && i > 0
    const followsHopInFlight = hops.slice(0, i).some(({ hop }) => hop.fate === 'sent')
    return awaitsItsTurn || followsHopInFlight ? [] : [hopShape(placed, i, y, flown)]
  })
}

/** `flown` is from 0 to 1. A late message, sent in an earlier row, gets its line from `backgroundShapes.ts`. */
function hopShape({ hop, direction, tailX, tipX, step }: PlacedHop, index: number, y: number, flown: number): SvgNode {
  const isLate = hop.sentAfter !== undefined && hop.fate === 'arrived'
  const initialTipX = tailX + direction * Math.min(MIN_ARROW_PX, Math.abs(tipX - tailX))
  const x = isLate ? tipX : initialTipX + (tipX - initialTipX) * flown * DRAWN_FRACTION[hop.fate]
  // A lost message keeps an ordinary tip until it stops moving.
  const drawnFate = hop.fate === 'lost' && flown < 1 ? 'arrived' : hop.fate
  const line = `M${tailX},${y}H${drawnFate === 'lost' ? x : x - direction * HEAD_PX}`
  return svgNode('g', { key: `hop ${index}`, class: hop.fate === 'unseen' ? 'hop assumed' : 'hop' }, [
    ...(isLate ? [] : [svgNode('path', { key: 'line', class: 'line', d: line })]),
    tipShape(x, y, direction, drawnFate),
    ...(step === null || isLate ? [] : [badgeShape(tailX, y, step)]),
  ])
}

/** A label on an opaque rectangle, so that no lifeline shows between its words. */
export function labelShapes(
  { lines, left, top, width, plainWidth }: Label,
  { isBold = false, attributes = {} } = {},
): readonly SvgNode[] {
  const spans = lines.flatMap(({ text, remark }, i) => {
    const start = { x: middleOf(text + remark, left + width / 2), y: top + BASELINE_PX + i * LINE_PX }
    return [
      ...(text ? [svgNode('tspan', start, text)] : []),
      ...(remark ? [svgNode('tspan', { class: 'remark', ...(text ? {} : start) }, remark)] : []),
    ]
  })
  // `width` is the text's width in bold. The rectangle is 4 px wider than the text on each side.
  const plateWidth = (isBold ? width : plainWidth) + 8
  const plate = { x: left + (width - plateWidth) / 2, y: top, width: plateWidth, height: lines.length * LINE_PX, rx: 3 }
  return [
    svgNode('rect', { key: 'plate', class: 'plate', ...plate }),
    svgNode('text', { key: 'label', class: 'label', ...attributes }, spans),
  ]
}

function tipShape(x: number, y: number, direction: number, fate: DiagramHop['fate']): SvgNode {
  if (fate === 'lost')
    return svgNode('path', { key: 'tip', class: 'cross', d: `M${x - 5},${y - 5}l10,10m0,-10l-10,10` })
  const d = `M${x},${y}l${-direction * HEAD_PX},-4.5v9z`
  return svgNode('path', { key: 'tip', class: fate === 'sent' ? 'tip open' : 'tip', d })
}

function badgeShape(x: number, y: number, step: number): SvgNode {
  return svgNode('g', { key: 'step', class: 'step' }, [
    svgNode('circle', { cx: x, cy: y, r: BADGE_RADIUS }),
    svgNode('text', { x, y: y + 4.2 }, String(step)),
  ])
}

function markShape(placed: PlacedMark, y: number, opacity: number, scene: RowScene) {
  const { mark, left, width, height, lines } = placed
  const top = y - height / 2
  const spans = lines.flatMap(({ subject, state }, i) => {
    const start = { x: middleOf(subject + state, left + width / 2), y: top + 13 + i * MARK_LINE_PX }
    return [
      ...(subject ? [svgNode('tspan', { class: 'of', ...start }, subject)] : []),
      ...(state ? [svgNode('tspan', subject ? {} : start, state)] : []),
    ]
  })
  const attributes = {
    class: `mark${mark.isTrouble ? ' bad' : ''}${mark.ordinal === scene.transition ? ' open' : ''}`,
    'data-transition': mark.ordinal,
    ...(opacity < 1 ? { opacity } : {}),
    ...(scene.subjects?.includes(mark.ordinal) ? { 'data-subject': '', 'data-phase': 'delivered' } : {}),
  }
  const pill = svgNode('rect', { x: left, y: top, width, height, rx: 9 })
  return svgNode('g', attributes, [pill, svgNode('text', {}, spans)])
}

/** A timer's clock, or the loop of a call from a lifeline to itself. */
function symbolShapes({ row, symbol, y }: PlacedRow): readonly SvgNode[] {
  if (!symbol) return []
  const { x, direction } = symbol
  if (row.shape === 'timer') {
    const cx = x + (direction * SYMBOL_PX) / 2
    const face = [svgNode('circle', { cx, cy: y, r: 7.5 }), svgNode('path', { d: `M${cx},${y - 4.5}V${y}h3.5` })]
    return [svgNode('g', { key: 'clock', class: 'clock' }, face)]
  }
  const loop = `M${x},${y - 6}h${direction * SYMBOL_PX}v11H${x + direction * HEAD_PX}`
  const tip = tipShape(x, y + 5, -direction, row.hops[0]?.fate ?? 'arrived')
  return [svgNode('g', { key: 'loop', class: 'hop' }, [svgNode('path', { class: 'line', d: loop }), tip])]
}

/** Rescales `progress` so that it is 0 at `start` and 1 at `start + length`. */
const progressInInterval = (progress: number, start: number, length: number): number =>
  clamp((progress - start) / length, 0, 1)

/** A mark fades in when the hop to its lifeline has arrived; without such a hop, at once. */
function markOpacity({ x }: PlacedMark, hops: readonly PlacedHop[], progress: number): number {
  const i = hops.findIndex(({ receiverX }) => receiverX === x)
  const arrival = i < 0 ? 0 : (ARROW_PHASE * (i + 1)) / hops.length
  return progressInInterval(progress, arrival, 1 - ARROW_PHASE)
}
