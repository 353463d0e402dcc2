/**
 * Builds the SVG elements of one row of the sequence diagram, at any point of its animation. A hop is an arrow, and its
 * `fate` says whether the message arrived. A mark is a pill on a lifeline that names a new state.
 */
import type { DiagramHop } from '#derive/diagram/types.ts'
import type { Columns } from './columns.ts'
import { BADGE_RADIUS, MARK_LINE_PX, type PlacedHop, type PlacedMark } from './markLayout.ts'
import { type SvgNode, svgNode } from './nodes.ts'
import { type Label, LINE_PX, type PlacedRow, SYMBOL_PX } from './rowLayout.ts'

/** Fraction of an arrow's length that is drawn, by the fate of its message. */
const DRAWN_FRACTION: Readonly<Record<DiagramHop['fate'], number>> = { arrived: 1, unseen: 1, lost: 0.6, sent: 0.55 }
/** The fraction of a row's animation in which the arrows travel; in the rest, the last state appears. */
const ARROW_PHASE = 0.75
export const HEAD_PX = 9
const MIN_ARROW_PX = 20
const HALF_SPACE_PX = 1.7

/** A placed row with its name for screen readers. */
export type NamedRow = PlacedRow & { readonly name: string }

export interface MarkStates {
  /** Ordinals of the `state` records whose chart is open, and that a lesson points at. */
  readonly transition?: number | null | undefined
  readonly subjects?: readonly number[] | undefined
}

/** The x at which a line is centred. Compensates for a trailing space, which is kept so that the text is searchable. */
const middleOf = (line: string, x: number): number => (line.endsWith(' ') ? x + HALF_SPACE_PX : x)

/** A label on an opaque rectangle, so that no lifeline shows between its words. */
export function labelShapes(
  { lines, left, top, width, plainWidth }: Label,
  attributes: SvgNode['attributes'] = {},
): readonly SvgNode[] {
  const spans = lines.flatMap(({ text, remark }, k) => {
    const start = { x: middleOf(text + remark, left + width / 2), y: top + 12 + k * LINE_PX }
    return [
      ...(text ? [svgNode('tspan', start, text)] : []),
      ...(remark ? [svgNode('tspan', { class: 'remark', ...(text ? {} : start) }, remark)] : []),
    ]
  })
  const plate = {
    x: left + (width - plainWidth) / 2 - 4,
    y: top,
    width: plainWidth + 8,
    height: lines.length * LINE_PX,
    rx: 3,
  }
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

/** `flown`: fraction of the way. A late message gets only its tip here; `drawRows.ts` draws its sloping line. */
function hopShape({ hop, from, to, start, end, step }: PlacedHop, index: number, y: number, flown: number): SvgNode {
  const direction = Math.sign(to - from)
  const isSloped = hop.sentAfter !== undefined && hop.fate === 'arrived'
  const shortestEnd = start + direction * Math.min(MIN_ARROW_PX, Math.abs(end - start))
  const x = isSloped ? end : shortestEnd + (end - shortestEnd) * flown * DRAWN_FRACTION[hop.fate]
  // A lost message keeps an ordinary tip until it stops moving.
  const fate = hop.fate === 'lost' && flown < 1 ? 'arrived' : hop.fate
  const line = `M${start},${y}H${fate === 'lost' ? x : x - direction * HEAD_PX}`
  return svgNode('g', { key: `hop ${index}`, class: hop.fate === 'unseen' ? 'hop assumed' : 'hop' }, [
    ...(isSloped ? [] : [svgNode('path', { key: 'line', class: 'line', d: line })]),
    tipShape(x, y, direction, fate),
    ...(step === null || isSloped ? [] : [badgeShape(start, y, step)]),
  ])
}

function markShape({ mark, left, width, height, lines }: PlacedMark, y: number, opacity: number, states: MarkStates) {
  const top = y - height / 2
  const spans = lines.flatMap(({ of, state }, k) => {
    const start = { x: middleOf(of + state, left + width / 2), y: top + 13 + k * MARK_LINE_PX }
    return [
      ...(of ? [svgNode('tspan', { class: 'of', ...start }, of)] : []),
      ...(state ? [svgNode('tspan', of ? {} : start, state)] : []),
    ]
  })
  const attributes = {
    class: `mark${mark.isTrouble ? ' bad' : ''}${mark.ordinal === states.transition ? ' open' : ''}`,
    'data-transition': mark.ordinal,
    ...(opacity < 1 ? { opacity } : {}),
    ...(states.subjects?.includes(mark.ordinal) ? { 'data-subject': '', 'data-phase': 'delivered' } : {}),
  }
  return svgNode('g', attributes, [
    svgNode('rect', { x: left, y: top, width, height, rx: 9 }),
    svgNode('text', {}, spans),
  ])
}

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

/** `progress`: 0 when the message leaves, 1 when it has arrived and its state is shown. */
export function rowShapes(
  placed: NamedRow,
  columns: Columns,
  progress: number,
  states: MarkStates,
): readonly SvgNode[] {
  const { row, label, height, y, hops, marks, time } = placed
  const { width, gutter } = columns
  // Hops travel one after the other. This is the `progress` at which hop k arrives; 0 for k = -1 or without hops.
  const arrivalOf = (k: number): number => (ARROW_PHASE * (k + 1)) / hops.length || 0
  const progressIn = (from: number, to: number): number => Math.max(0, Math.min(1, (progress - from) / (to - from)))
  const firstInFlight = hops.findIndex(({ hop }) => hop.fate === 'sent')
  const arrows = hops.flatMap((hop, k) => {
    const flown = progress === 1 ? 1 : progressIn(arrivalOf(k - 1), arrivalOf(k))
    return (flown === 0 && k > 0) || (firstInFlight >= 0 && k > firstInFlight) ? [] : [hopShape(hop, k, y, flown)]
  })
  const opacityOf = ({ x }: PlacedMark): number => {
    const arrival = arrivalOf(hops.findIndex(({ to }) => to === x))
    return progress === 1 ? 1 : progressIn(arrival, arrival + 1 - ARROW_PHASE)
  }
  const hasRule = row.shape === 'pause' || row.shape === 'fold'
  const ruleStart = time === '' ? 8 : Math.max(gutter, 60) + 8
  const timeY = gutter > 0 ? Math.min(y + 4, height - 5) : label.top + 12
  const clickTarget = { key: 'target', class: 'target', x: 3, width: Math.max(0, width - 6), height, rx: 6 }
  const shapes = [
    ...(hasRule ? [svgNode('path', { key: 'rule', class: 'rule', d: `M${ruleStart},${y}H${width - 8}` })] : []),
    ...(time === '' ? [] : [svgNode('text', { key: 'time', class: 'time', x: 8, y: timeY }, time)]),
    ...labelShapes(label, { 'data-row-label': '' }),
    ...arrows,
    ...symbolShapes(placed),
    ...marks.map((mark) => markShape(mark, y, opacityOf(mark), states)),
  ]
  // Screen readers get one sentence instead of the scattered texts.
  return [
    svgNode('rect', { ...clickTarget, role: 'img', 'aria-label': placed.name }),
    ...shapes.map((shape) => ({ ...shape, attributes: { 'aria-hidden': 'true', ...shape.attributes } })),
  ]
}
