/**
 * Draws the moving messages of the concept figure (the architecture diagram) with D3; only this module touches their
 * elements, React never does. Drawing the same moment twice changes nothing.
 * - Flight: a message, identified by `sent`, its trace index. `pathFraction` is the travelled part of its route.
 * - A flight's `age` is 0 while it travels or has just arrived, and 1 or 2 for the earlier messages that still show.
 * - A flight's `launchStep` is its number among the twelve steps of a launch, or 0 if it is not one of them.
 * - Chip: a flight's clickable label.
 */
import type { Point } from '#derive/charts/geometry.ts'
import { placeMessageLabels, type PlacedLabel, type LabelRequest } from '#derive/concept/messageLabels.ts'
import { obstacles, type ConceptLayout } from '#derive/concept/layout.ts'
import { pointAlongPath, messagePath, type PathPoint } from '#derive/concept/paths.ts'
import type { Flight } from '#derive/concept/flights.ts'
import { select, type Selection, sort } from 'd3'
import { textMeasurer } from '../../../widgets/textWidth.ts'
import styles from './concept.module.css'
import { crossAt, headPath } from './heads.ts'

export interface Picture {
  readonly layout: ConceptLayout
  readonly flights: readonly Flight[]
  /** The `sent` of the selected flight. */
  readonly selected: number | null
  readonly label: (flight: Flight) => string
  readonly colorOf: (flight: Flight) => string
  /** Accessible name of a message. */
  readonly name: (flight: Flight) => string
  readonly onSelect: (sent: number) => void
}

interface PlacedFlight {
  readonly flight: Flight
  readonly route: readonly Point[]
  /** The message's position on its route; `travelled` lists the points that it has passed. */
  readonly position: PathPoint
}

export function drawMessages(group: SVGGElement, chipLayer: HTMLElement, picture: Picture): void {
  const placedFlights = picture.flights.map((flight): PlacedFlight => {
    const route = messagePath(picture.layout, flight.from, flight.to)
    return { flight, route, position: pointAlongPath(route, flight.pathFraction) }
  })
  drawFlights(select(group), placedFlights, picture)
  drawChips(chipLayer, placedFlights, picture)
}

const isCurrent = ({ age }: Flight): boolean => age === 0

/** Places the chips. The selected message gets the best place, then those still travelling, then the newest. */
function drawChips(parent: HTMLElement, placedFlights: readonly PlacedFlight[], picture: Picture): void {
  const { layout, selected } = picture
  // D3 sorts by each key in turn, and false comes before true.
  const byPriority = sort(
    placedFlights,
    ({ flight }) => flight.sent !== selected,
    ({ flight }) => flight.phase !== 'flying',
    ({ flight }) => flight.age,
  )
  const labelled = layout.narrow ? byPriority.filter(({ flight }) => isCurrent(flight)) : byPriority
  const requests = labelled.map((item) => chipRequestOf(item, picture))
  const area = { width: layout.width, height: layout.height, boxes: obstacles(layout) }
  const placedLabels = placeMessageLabels(requests, area)
  // Sort by `key`, which is the flight's `sent`, because a button that moved in the DOM would lose the focus.
  const chips = placedLabels
    .toSorted((a, b) => a.key - b.key)
    .map((chip) => ({ ...chip, ...(picture.flights.find(({ sent }) => sent === chip.key) as Flight) }))
  const buttons = select(parent)
    .selectAll<HTMLButtonElement, PlacedLabel>('button')
    .data(chips, ({ key }) => key)
    .join((enter) => enter.append('button').attr('type', 'button'))
    .attr('class', styles.chip)
    .style('--kind', picture.colorOf)
    .attr('data-phase', ({ phase }) => phase)
    .attr('data-age', ({ age }) => age)
    .attr('data-sent', ({ sent }) => sent)
    .attr('aria-pressed', ({ sent }) => sent === selected)
    .attr('aria-label', picture.name)
    .style('transform', ({ left, top }) => `translate(${left.toFixed(1)}px, ${top.toFixed(1)}px)`)
    .on('click', (_, { sent }) => picture.onSelect(sent))
  // Each button has two spans: the number of the launch step, if any, and the message's name.
  buttons
    .selectAll('span')
    .data((flight) => [flight.launchStep ? `${flight.launchStep} ` : '', picture.label(flight)])
    .join('span')
    .text(String)
}

const STEP_NUMBER_GAP = 5
const CHIP_PADDING = 20

function chipRequestOf({ flight, route, position }: PlacedFlight, { label }: Picture): LabelRequest {
  const widthOf = textMeasurer('500 12px')
  const hasTurnedCorner = position.travelled.length > 2 // More points than the start and the present position.
  // Before the first corner, the chip stays within 20 to 80 % of the route, clear of the components at its ends.
  const anchor = hasTurnedCorner ? position : pointAlongPath(route, 0.2 + 0.6 * flight.pathFraction)
  const stepNumberWidth = flight.launchStep > 0 ? widthOf(String(flight.launchStep)) + STEP_NUMBER_GAP : 0
  const width = Math.ceil(widthOf(label(flight)) + stepNumberWidth + CHIP_PADDING)
  return { ...anchor, key: flight.sent, width, isOptional: !isCurrent(flight) }
}

type Group = Selection<SVGGElement, unknown, null, undefined>

/** The paths of one message: a highlight if it is selected, its whole route, the travelled part, and the arrowhead. */
function pathsOf({ flight, route, position }: PlacedFlight, selected: number | null) {
  const isLost = flight.phase === 'lost'
  return [
    { className: styles.band, d: flight.sent === selected ? roundedSvgPath(route) : null },
    { className: styles.rest, d: flight.phase === 'delivered' ? null : roundedSvgPath(route) },
    { className: styles.line, d: roundedSvgPath(position.travelled) },
    { className: styles.head, d: isLost ? crossAt(position) : headPath(position) },
  ]
}

function drawFlights(group: Group, placedFlights: readonly PlacedFlight[], { selected, colorOf }: Picture): void {
  group
    .selectAll<SVGGElement, PlacedFlight>('g')
    .data(placedFlights, ({ flight }) => flight.sent)
    .join('g')
    .attr('class', styles.flight)
    .style('--kind', ({ flight }) => colorOf(flight))
    .attr('data-shape', ({ flight }) => flight.shape)
    .attr('data-kind', ({ flight }) => flight.messageType.kind)
    .attr('data-age', ({ flight }) => flight.age)
    .attr('data-phase', ({ flight }) => flight.phase)
    .selectAll('path')
    .data((item) => pathsOf(item, selected))
    .join('path')
    .attr('class', ({ className }) => className ?? null)
    .attr('d', ({ d }) => d)
}

const CORNER_PX = 9

/** Path along the points, with rounded corners. */
export function roundedSvgPath(points: readonly Point[]): string {
  const segments = points.map((corner, i) => {
    const [before, after] = [points[i - 1], points[i + 1]]
    const xy = `${corner.x} ${corner.y}`
    if (!before) return `M${xy}`
    return after ? `L${curveEnd(corner, before)}Q${xy} ${curveEnd(corner, after)}` : `L${xy}`
  })
  return segments.join('')
}

/** Returns the coordinates at which a corner's curve meets the line to a neighbouring point, at most half way there. */
function curveEnd(corner: Point, neighbour: Point): string {
  const [dx, dy] = [neighbour.x - corner.x, neighbour.y - corner.y]
  const fraction = Math.min(CORNER_PX / Math.hypot(dx, dy), 0.5)
  return `${corner.x + dx * fraction} ${corner.y + dy * fraction}`
}
