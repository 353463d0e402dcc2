/**
 * Draws the sequence diagram's rows with D3, at the positions from `rowLayout.ts`. Each call updates the SVG to match
 * the scene. A hop is an arrow, a mark is a state label on a lifeline, and a flight is the animation of one row.
 */
import type { DiagramRow } from '#derive/diagram/types.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { Flight } from '#store/playback/status.ts'
import { easeSinInOut, local, select } from 'd3'
import { stopTween, tween } from '../widgets/tween.ts'
import { sideOfMark } from './markLayout.ts'
import type { Column, Columns } from './columns.ts'
import { renderSvgNodes, type SvgNode, svgNode, setAttributes } from './nodes.ts'
import type { PlacedRow, RowLayout } from './rowLayout.ts'
import { HEAD_PX, labelShapes, type MarkHighlights, type PaintedRow, rowShapes } from './rowShapes.ts'

/** Why a row is highlighted or dimmed. */
export interface Emphasis {
  /** The newest row. */
  readonly current?: boolean
  readonly selected?: boolean
  /** The first difference of a comparison. */
  readonly marked?: boolean
  /** What a lesson points at. */
  readonly subject?: boolean
  /** A match of the search. */
  readonly match?: boolean
  /** A cause or an effect of the selected row. */
  readonly related?: boolean
  readonly dimmed?: boolean
}

export interface Scene extends MarkHighlights {
  readonly layout: RowLayout
  readonly columns: Columns
  /** Index of the first placed row among all rows of the chapter. */
  readonly first: number
  readonly flight?: Flight | null | undefined
  /** The record since which a column's component is down. */
  readonly downSince: (column: Column) => number | undefined
  readonly emphasisOf: (row: DiagramRow, index: number) => Emphasis
  readonly colorOf: (owner: Owner | null) => string
  /** Name of a row for screen readers. */
  readonly nameOf: (row: DiagramRow) => string
}

interface RowAnimation {
  readonly flight: Flight
  /** From 0 to 1. */
  progress: number
  /** Replaced at each redraw, so that a running animation paints the newest layout. */
  paint: (progress: number) => void
}

const animations = local<RowAnimation>()

/** What a row's element shows, so that a step paints only the rows that have changed. */
const paintedContent = local<string>()

function layer(svg: SVGSVGElement, name: string) {
  const found = select(svg).selectChild<SVGGElement>(`.${name}`)
  return found.empty() ? select(svg).append('g').attr('class', name) : found
}

const isBold = ({ current, selected, marked, subject, related }: Emphasis = {}): boolean =>
  Boolean(current || selected || marked || subject || related)

const colorOfRow = (row: DiagramRow, { colorOf }: Scene): string =>
  row.isTrouble ? 'var(--trouble)' : colorOf(row.owner)

/** The lifeline of a component turns red at the first row after it went down. */
function lifelines({ columns, layout, downSince }: Scene): readonly SvgNode[] {
  return columns.all.flatMap((column) => {
    const since = downSince(column) ?? Infinity
    const end = layout.rows.find(({ row }) => (row.records[0] ?? -1) >= since)?.top ?? layout.height
    const alive = svgNode('path', { class: 'lifeline', d: `M${column.x},0V${end}` })
    const down = svgNode('path', { class: 'lifeline down', d: `M${column.x},${end}V${layout.height}` })
    return end < layout.height ? [alive, down] : [alive]
  })
}

/** A slope starts at the sender's mark in `row`, or else under that row; at the top if the row is not drawn. */
function slopeStart(row: PlacedRow | undefined, senderX: number, direction: number): readonly [x: number, y: number] {
  if (!row) return [senderX, 0]
  const mark = row.marks.find(({ x }) => x === senderX)
  return mark ? [sideOfMark(mark, direction), row.top + row.y] : [senderX, row.top + row.height + 1]
}

/** A late or crossing message slopes from the row after which it was sent to the row of its arrival. */
function slopes(scene: Scene): readonly SvgNode[] {
  const { rows } = scene.layout
  return rows.flatMap(({ row, top, y, hops }) =>
    hops.flatMap(({ hop, senderX, tipX, direction }) => {
      if (hop.sentAfter === undefined || hop.fate !== 'arrived') return []
      const [x0, y0] = slopeStart(rows[hop.sentAfter - scene.first], senderX, direction)
      const [x1, y1] = [tipX - direction * HEAD_PX, top + y]
      const middle = (x0 + x1) / 2
      const line = svgNode('path', { class: 'line', d: `M${x0},${y0}C${middle},${y0} ${middle},${y1} ${x1},${y1}` })
      const start = svgNode('circle', { class: 'tip', cx: x0, cy: y0, r: 3 })
      const attributes = { key: `${row.id} ${senderX}`, class: `slope ${row.shape}` }
      return [svgNode('g', { ...attributes, style: `--kind: ${colorOfRow(row, scene)}` }, [line, start])]
    }),
  )
}

/** Everything that lies under the rows. */
function backgroundShapes(scene: Scene, emphases: readonly Emphasis[]): readonly SvgNode[] {
  const { layout, columns } = scene
  const bands = layout.rows.flatMap(({ top, height }, k) => {
    const box = { x: 3, y: top, width: Math.max(0, columns.width - 6), height, rx: 6 }
    return emphases[k]?.current || emphases[k]?.marked ? [svgNode('rect', { class: 'band', ...box })] : []
  })
  const frames = layout.frames.map(({ left, right, top, bottom, label }) =>
    svgNode('g', { class: 'frame' }, [
      // SVG does not draw a rectangle of height 0, which is what a marker's line is.
      svgNode('rect', { x: left, y: top, width: Math.max(0, right - left), height: bottom - top || 0.1, rx: 8 }),
      ...labelShapes(label),
    ]),
  )
  return Object.entries({ bands, lifelines: lifelines(scene), slopes: slopes(scene), frames }).map(([key, shapes]) =>
    svgNode('g', { key }, shapes),
  )
}

function paintStaticRow(element: SVGGElement, placed: PaintedRow, scene: Scene): void {
  stopTween(element)
  animations.remove(element)
  // A row that only moves (`top`) needs no repaint. Of `row`, the shapes read only the shape and a self-call's hop.
  const { row, top: _, ...parts } = placed
  const { width, gutter } = scene.columns
  const content = JSON.stringify([parts, row.shape, row.hops[0], width, gutter, scene.transition, scene.subjects])
  if (paintedContent.get(element) !== content) renderSvgNodes(element, rowShapes(placed, scene.columns, 1, scene))
  paintedContent.set(element, content)
}

/** Starts a row's animation. A redraw during the same flight continues it. */
function animateRow(element: SVGGElement, placed: PaintedRow, scene: Scene, flight: Flight): void {
  paintedContent.remove(element)
  const paint = (progress: number): void => renderSvgNodes(element, rowShapes(placed, scene.columns, progress, scene))
  const running = animations.get(element)
  if (running?.flight === flight) {
    running.paint = paint
    return paint(running.progress)
  }
  const animation = { flight, progress: 0, paint }
  animations.set(element, animation)
  paint(0)
  tween(element, flight.durationMs, (elapsed) => {
    animation.progress = easeSinInOut(elapsed)
    animation.paint(animation.progress)
  })
}

function phaseOf({ hops, fold }: DiagramRow): string {
  if (fold) return 'folded'
  if (hops.some(({ fate }) => fate === 'lost')) return 'lost'
  return hops.some(({ fate }) => fate === 'sent') ? 'flying' : 'delivered'
}

function attributesOf({ row, top }: PlacedRow, emphasis: Emphasis, scene: Scene) {
  const flags = Object.entries({ ...emphasis, trouble: row.isTrouble, bold: isBold(emphasis) })
  return {
    role: 'button',
    class: ['row', row.shape, ...flags.filter(([, isOn]) => isOn).map(([name]) => name)].join(' '),
    'data-row': row.id,
    'data-records': row.records.join(' '),
    'data-phase': phaseOf(row),
    'data-marked': emphasis.marked ? '' : null,
    'data-subject': emphasis.subject ? '' : null,
    'aria-pressed': String(row.fold ? row.fold.isOpen : emphasis.selected === true),
    transform: `translate(0 ${top})`,
    style: `--kind: ${colorOfRow(row, scene)}`,
  }
}

export function drawRows(svg: SVGSVGElement, scene: Scene): void {
  const { layout, columns, first, flight } = scene
  setAttributes(svg, { width: columns.width, height: layout.height })
  const emphases = layout.rows.map(({ row }, k) => scene.emphasisOf(row, first + k))
  renderSvgNodes(
    layer(svg, 'ground').attr('aria-hidden', true).node() as SVGGElement,
    backgroundShapes(scene, emphases),
  )
  // The rows are one stop of the Tab key.
  const selected = emphases.findIndex((emphasis) => emphasis.selected)
  const tabStop = selected < 0 ? emphases.length - 1 : selected
  const oldRows = layer(svg, 'rows').selectChildren<SVGGElement, PlacedRow>()
  const ids = new Set(layout.rows.map(({ row }) => row.id))
  // After a jump no row stays. Rewriting the old elements in order is then faster than making new ones.
  const isJump = !oldRows.data().some(({ row }) => ids.has(row.id))
  oldRows
    .data(layout.rows, ({ row }, k) => (isJump ? k : row.id))
    .join('g')
    .each((placed, k, elements) => {
      const [element, emphasis = {}] = [elements[k] as SVGGElement, emphases[k]]
      setAttributes(element, { ...attributesOf(placed, emphasis, scene), tabindex: k === tabStop ? 0 : -1 })
      const named = { ...placed, isBold: isBold(emphasis), name: scene.nameOf(placed.row) }
      if (flight && placed.row.id === flight.stop.row) animateRow(element, named, scene, flight)
      else paintStaticRow(element, named, scene)
    })
}
