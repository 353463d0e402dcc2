/**
 * Draws the moving parts of the concept figure: lines in one SVG group and their labels in one element, both owned only
 * by this class (ADR 0004). Drawing the same moment twice changes nothing.
 */
import { placedChips, type Chip, type ChipRequest } from '#derive/concept/chips.ts'
import { alongWay, obstacles, wayBetween, type Along, type ConceptLayout, type XY } from '#derive/concept/layout.ts'
import type { Flight } from '#derive/concept/moment.ts'
import { select, type Selection } from 'd3'
import { widthsIn, type WidthOf } from '../../../widgets/textWidth.ts'
import styles from './concept.module.css'
import { crossAt, FILLED, headPath } from './heads.ts'
import tones from './tones.module.css'

export interface Picture {
  readonly layout: ConceptLayout
  readonly flights: readonly Flight[]
  /** Ordinal of a `sent` record. */
  readonly selected: number | null
  readonly label: (flight: Flight) => string
  /** Accessible name of a message. */
  readonly name: (flight: Flight) => string
}

interface Drawn {
  readonly flight: Flight
  readonly way: readonly XY[]
  readonly at: Along
}

export class ConceptDrawing {
  private readonly group: SVGGElement
  private readonly chips: HTMLElement
  private readonly buttons = new Map<number, HTMLButtonElement>()
  private readonly widthOf: WidthOf
  private readonly onSelect: (sent: number) => void

  constructor(group: SVGGElement, chips: HTMLElement, onSelect: (sent: number) => void) {
    this.group = group
    this.chips = chips
    this.onSelect = onSelect
    this.widthOf = widthsIn('500 12px')
  }

  draw(picture: Picture): void {
    const { layout, flights } = picture
    const drawn = flights.map((flight): Drawn => {
      const way = wayBetween(layout, flight.from, flight.to)
      return { flight, way, at: alongWay(way, flight.part) }
    })
    drawFlights(select(this.group), drawn, picture.selected)
    this.drawChips(drawn, picture)
  }

  destroy(): void {
    this.chips.replaceChildren()
  }

  /** Places the labels, with the selected and the newest messages first. */
  private drawChips(drawn: readonly Drawn[], picture: Picture): void {
    const { layout, selected } = picture
    const rank = ({ flight }: Drawn): number =>
      flight.sent === selected ? -1 : flight.phase === 'flying' ? 0 : flight.age + 1
    const byRank = drawn.toSorted((a, b) => rank(a) - rank(b))
    const labelled = layout.narrow ? byRank.filter(({ flight }) => flight.age === 0) : byRank
    const requests = labelled.map((item) => this.requestOf(item, picture))
    const placed = placedChips(requests, { width: layout.width, height: layout.height, boxes: obstacles(layout) })
    const byKey = new Map(drawn.map((item) => [item.flight.sent, item.flight]))
    for (const [key, button] of this.buttons) {
      if (placed.some((chip) => chip.key === key)) continue
      button.remove()
      this.buttons.delete(key)
    }
    for (const chip of placed) this.putChip(chip, byKey.get(chip.key) as Flight, picture)
  }

  private requestOf({ flight, way, at }: Drawn, { label }: Picture): ChipRequest {
    // Keeps a distance from both ends, so that labels do not cover the boxes.
    const { x, y, ux, uy } = alongWay(way, 0.2 + 0.6 * flight.part)
    const step = flight.step > 0 ? this.widthOf(String(flight.step)) + 5 : 0
    const width = Math.ceil(this.widthOf(label(flight)) + step + 20)
    const shared = { key: flight.sent, width, modest: flight.age > 0 }
    return at.done.length > 2 ? { ...shared, x: at.x, y: at.y, ux: at.ux, uy: at.uy } : { ...shared, x, y, ux, uy }
  }

  private putChip({ key, left, top }: Chip, flight: Flight, picture: Picture): void {
    const button = this.buttons.get(key) ?? this.makeChip(key)
    button.className = `${styles.chip} ${tones[flight.look.kind]}`
    button.dataset['phase'] = flight.phase
    button.dataset['age'] = String(flight.age)
    button.setAttribute('aria-pressed', String(picture.selected === flight.sent))
    button.dataset['sent'] = String(flight.sent)
    button.style.transform = `translate(${left.toFixed(1)}px, ${top.toFixed(1)}px)`
    const [step, words] = button.children as unknown as [HTMLElement, HTMLElement]
    write(step, flight.step > 0 ? String(flight.step) : '')
    write(words, picture.label(flight))
    const name = picture.name(flight)
    if (button.getAttribute('aria-label') !== name) button.setAttribute('aria-label', name)
  }

  private makeChip(key: number): HTMLButtonElement {
    const button = document.createElement('button')
    button.type = 'button'
    button.append(document.createElement('b'), document.createElement('span'))
    button.addEventListener('click', () => this.onSelect(Number(button.dataset['sent'])))
    this.chips.append(button)
    this.buttons.set(key, button)
    return button
  }
}

function write(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text
}

type Group = Selection<SVGGElement, unknown, null, undefined>

/** The paths of one message: a band if it is selected, the way ahead, the way so far, and the head. */
function pathsOf({ flight, way, at }: Drawn, selected: number | null) {
  const isLost = flight.phase === 'lost'
  const { glyph } = flight.look
  return [
    { part: styles.band, d: flight.sent === selected ? path(way) : null },
    { part: styles.rest, d: flight.phase === 'delivered' ? null : path(way) },
    { part: styles.line, d: path(at.done) },
    { part: styles.head, d: isLost ? crossAt(at) : headPath(glyph, at), isHollow: isLost || !FILLED.has(glyph) },
  ]
}

function drawFlights(group: Group, drawn: readonly Drawn[], selected: number | null): void {
  group
    .selectAll<SVGGElement, Drawn>('g')
    .data(drawn, ({ flight }) => flight.sent)
    .join('g')
    .attr('class', ({ flight }) => `${styles.flight} ${tones[flight.look.kind]}`)
    .attr('data-age', ({ flight }) => flight.age)
    .attr('data-phase', ({ flight }) => flight.phase)
    .selectAll('path')
    .data((item) => pathsOf(item, selected))
    .join('path')
    .attr('class', ({ part }) => part ?? null)
    .attr('d', ({ d }) => d)
    .attr('data-hollow', ({ isHollow }) => (isHollow ? '' : null))
}

const CORNER_PX = 9

/** Path along the points, with rounded corners. */
export function path(points: readonly XY[]): string {
  const [first] = points
  if (!first) return ''
  let d = `M${first.x} ${first.y}`
  for (let i = 1; i < points.length; i += 1) {
    const [before, corner, after] = [points[i - 1] as XY, points[i] as XY, points[i + 1]]
    const [inside, room] = towards(corner, before, CORNER_PX)
    if (!after || room < 1) {
      d += `L${corner.x} ${corner.y}`
      continue
    }
    const [out] = towards(corner, after, CORNER_PX)
    d += `L${inside.x} ${inside.y}Q${corner.x} ${corner.y} ${out.x} ${out.y}`
  }
  return d
}

/** The point at a distance `by` from a corner towards another point, at most half way, and the actual distance. */
function towards(corner: XY, to: XY, by: number): readonly [XY, number] {
  const [dx, dy] = [to.x - corner.x, to.y - corner.y]
  const length = Math.hypot(dx, dy) || 1
  const room = Math.min(by, length / 2)
  return [{ x: corner.x + (dx / length) * room, y: corner.y + (dy / length) * room }, room]
}
