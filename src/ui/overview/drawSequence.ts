/** Draws the open chapter as a sequence diagram with D3. Every call gives the picture of its arguments. */
import type { LaneId, Row } from '#derive/overview/chapter.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { Flight } from '#store/playback/pace.ts'
import { easeSinInOut, interrupt, local, select, type Selection, transition } from 'd3'
import { draw, drawn } from '../diagram/nodes.ts'
import type { Lanes } from './lanes.ts'
import { type Frame, LINE_PX, type PlacedRow, type RowLayout } from './rowLayout.ts'
import { labelShape, plateShape, rowShapes } from './rowShapes.ts'

export interface SequenceScene {
  readonly layout: RowLayout
  readonly lanes: Lanes
  /** Lanes whose component is down at the cursor, with the record since which. */
  readonly down?: ReadonlyMap<LaneId, number>
  readonly width: number
  /** Ids of the row that the caption explains, and of the selected one. */
  readonly current: string | null
  readonly selected: string | null
  readonly flight: Flight | null
  readonly colorOf: (owner: Owner | null) => string
  readonly isDimmed: (owner: Owner | null) => boolean
  /** Name of a row for screen readers. */
  readonly nameOf: (row: Row) => string
  readonly onSelect: (row: Row) => void
}

type Root = Selection<SVGSVGElement, unknown, null, undefined>

/** The flight that a row's element animates, and how far it is. */
const flights = local<{ readonly flight: Flight; progress: number; paint: () => void }>()

function layer(root: Root, name: string) {
  return root.selectAll<SVGGElement, string>(`g.${name}`).data([name]).join('g').attr('class', name)
}

/** The line of a component that is down turns red at the first row after its end. */
function drawLifelines(root: Root, { lanes, layout, down }: SequenceScene): void {
  const parts = lanes.ids.flatMap((lane) => {
    const since = down?.get(lane) ?? Infinity
    const end = layout.rows.find(({ row }) => (row.records[0] ?? -1) >= since)?.top ?? layout.height
    const x = lanes.x(lane)
    const alive = { d: `M${x},0V${end}`, isDown: false }
    return end < layout.height ? [alive, { d: `M${x},${end}V${layout.height}`, isDown: true }] : [alive]
  })
  layer(root, 'lifelines')
    .selectAll('path')
    .data(parts)
    .join('path')
    .classed('down', ({ isDown }) => isDown)
    .attr('d', ({ d }) => d)
}

function drawFrames(root: Root, { layout }: SequenceScene): void {
  layer(root, 'frames')
    .selectAll<SVGGElement, Frame>('g')
    .data(layout.frames, ({ id }) => id)
    .join('g')
    .each(({ left, right, top, bottom, label }, k, elements) =>
      draw(elements[k] as SVGGElement, [
        drawn('rect', { x: left, y: top, width: right - left, height: bottom - top, rx: 8 }),
        plateShape(label, bottom - label.lines.length * LINE_PX - 6),
        labelShape(label, bottom - label.lines.length * LINE_PX - 6),
      ]),
    )
}

/** Paints a row. A travelling one gets a transition; a redraw on the way continues it, anything else ends it. */
function paintRow(element: SVGGElement, placed: PlacedRow, scene: SequenceScene): void {
  const paintAt = (progress: number): void =>
    draw(element, rowShapes(placed, scene, progress, placed.row.id === scene.current))
  const flight = scene.flight?.stop.row === placed.row.id ? scene.flight : null
  if (!flight) {
    interrupt(element, 'flight')
    flights.remove(element)
    return paintAt(1)
  }
  const running = flights.get(element)
  const state = running?.flight === flight ? running : { flight, progress: 0, paint: () => undefined }
  state.paint = () => void paintAt(state.progress)
  state.paint()
  if (state === running) return
  flights.set(element, state)
  select(element)
    .transition(transition('flight').duration(flight.durationMs).ease(easeSinInOut))
    .tween('progress', () => (progress) => {
      state.progress = progress
      state.paint()
    })
}

function drawRows(root: Root, scene: SequenceScene): void {
  const { layout, current, selected, colorOf, isDimmed, nameOf, onSelect } = scene
  layer(root, 'rows')
    .selectAll<SVGGElement, PlacedRow>('g.row')
    .data(layout.rows, ({ row }) => row.id)
    .join(
      (enter) => enter.append('g').attr('role', 'button').attr('tabindex', 0),
      (update) => update,
      (exit) => exit.interrupt('flight').remove(),
    )
    .attr('class', ({ row }) => `row ${row.shape}`)
    .classed('current', ({ row }) => row.id === current)
    .classed('trouble', ({ row }) => row.isTrouble)
    .classed('dimmed', ({ row }) => isDimmed(row.owner))
    .attr('data-row', ({ row }) => row.id)
    .attr('aria-label', ({ row }) => nameOf(row))
    .attr('aria-pressed', ({ row }) => row.id === selected)
    .attr('transform', ({ top }) => `translate(0 ${top})`)
    .style('--kind', ({ row }) => (row.isTrouble ? 'var(--trouble)' : colorOf(row.owner)))
    .on('click', (_, { row }) => onSelect(row))
    .on('keydown', (event: KeyboardEvent, { row }) => {
      if (event.key !== 'Enter' && event.key !== ' ') return
      event.preventDefault()
      onSelect(row)
    })
    .each((placed, k, elements) => paintRow(elements[k] as SVGGElement, placed, scene))
}

export function drawSequence(svg: SVGSVGElement, scene: SequenceScene): void {
  const root = select(svg).attr('width', scene.width).attr('height', scene.layout.height)
  drawLifelines(root, scene)
  drawFrames(root, scene)
  drawRows(root, scene)
}
