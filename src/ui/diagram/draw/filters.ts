/**
 * Draws decline filters next to the master: pale dashed bars, and below the now rule a clock with the remaining time of
 * the newest.
 */
import type { FilterBar } from '#derive/diagram/geometry.ts'
import gutterStyles from './gutter.module.css'
import textStyles from './text.module.css'
import { filterShapes, type Shape } from './filterShape.ts'
import type { Frame } from './frame.ts'
import { Inputs } from './inputs.ts'
import { Parts } from './parts.ts'
import type { WidthOf } from '../../widgets/textWidth.ts'
import { halves, type Pen } from './pen.ts'
import { Pool, type Pooled } from './pool.ts'
import type { RiderBox } from './riders.ts'
import { hasRoom } from './room.ts'
import { piePath } from './shapes.ts'

/** Fill and dashed edges of many bars; the dashes are a pattern. */
class ShapePens {
  private readonly fill: Pen
  private readonly edge: Pen

  constructor(parent: Pen, ahead: boolean) {
    const mark = ahead ? '' : null
    this.fill = parent.add('path', gutterStyles.filterFill).attr('data-ahead', mark)
    this.edge = parent.add('path', gutterStyles.filterEdge).attr('data-ahead', mark)
  }

  draw({ fill, edge }: Shape, dash: string): void {
    this.fill.attr('d', fill)
    this.edge.attr('fill', `url(#${dash})`).attr('d', edge)
  }
}

/** Clock with the remaining time of one filter. */
class ClockNode implements Pooled {
  readonly root: Pen
  readonly ring: Pen
  readonly pie: Pen
  readonly parts: Parts
  seen = 0

  constructor(parent: Pen) {
    this.root = parent.add('g')
    this.ring = this.root.add('circle', gutterStyles.pieRing).attr('r', 6)
    this.pie = this.root.add('path', gutterStyles.pie)
    this.parts = new Parts(this.root)
  }
}

export class Filters {
  /** Boxes of the countdowns and their notes in the last drawing. */
  readonly written: RiderBox[] = []
  private readonly past: readonly [still: ShapePens, moving: ShapePens]
  private readonly ahead: readonly [still: ShapePens, moving: ShapePens]
  private readonly ends: readonly [past: Pen, ahead: Pen]
  private readonly slashes: Pen
  private readonly clocks: Pool<ClockNode>
  private readonly inputs = new Inputs()
  private readonly widthOf: WidthOf

  constructor(parent: Pen, widthOf: WidthOf) {
    this.widthOf = widthOf
    this.past = [new ShapePens(parent, false), new ShapePens(parent, false)]
    this.ahead = [new ShapePens(parent, true), new ShapePens(parent, true)]
    const end = (mark: string | null): Pen => parent.add('path', gutterStyles.filterEnd).attr('data-ahead', mark)
    this.ends = [end(null), end('')]
    this.slashes = parent.add('path', gutterStyles.slash)
    const clocks = parent.add('g')
    this.clocks = new Pool(() => new ClockNode(clocks))
  }

  draw(frame: Frame, pitch: number): void {
    const { filters } = frame.scene
    this.drawBars(frame, pitch)
    this.written.length = 0
    const holding = new Map<number, number>()
    for (const { x, holds } of filters) if (holds) holding.set(x, (holding.get(x) ?? 0) + 1)
    this.clocks.draw(
      filters.filter(({ holds, slot }) => holds && slot === 0),
      ({ id }) => id,
      (node, bar) => this.putClock(node, bar, frame, holding.get(bar.x) === 1),
    )
  }

  private drawBars(frame: Frame, pitch: number): void {
    const { filters, top, bottom } = frame.scene
    const places: unknown[] = []
    for (const bar of filters)
      places.push(bar.x, bar.slot, bar.y0, halves(bar.y1), bar.untilY, bar.holds, bar.cancelled)
    if (this.inputs.areSame(pitch, frame.origin, top, bottom, ...places)) return
    const { past, ahead, ends, slashes } = filterShapes(filters, pitch, { origin: frame.origin, top, bottom })
    const { dash } = frame.patterns
    this.past[0].draw(past.still, dash)
    this.past[1].draw(past.moving, dash)
    this.ahead[0].draw(ahead.still, dash)
    this.ahead[1].draw(ahead.moving, dash)
    this.ends[0].attr('d', ends.past)
    this.ends[1].attr('d', ends.ahead)
    this.slashes.attr('d', slashes)
  }

  /** `alone`: no other filter is active on this agent. */
  private putClock({ ring, pie, parts }: ClockNode, bar: FilterBar, frame: Frame, alone: boolean): void {
    const { origin, layout, words } = frame
    const { x } = bar
    const y = halves(bar.y1 - origin)
    const left = words.duration(bar.remainingMs)
    // Measured with the widest digits, so that the countdown does not appear and disappear.
    const width = this.widthOf(left.replace(/\d/g, '0'))
    const room = hasRoom(layout, x, width)
    if (alone && room) this.written.push({ left: x + 10, top: y + 8, width })
    ring.attr('cx', x).attr('cy', y + 20)
    pie.attr('d', piePath(bar.left)).attr('transform', `translate(${x} ${(y + 20).toFixed(1)})`)
    parts
      .part('text', 'text', gutterStyles.countdown, alone && room)
      ?.text(left)
      .attr('x', x + 10)
      .attr('y', y + 24)
    const hasNote = alone && layout.gutter?.columns.at(-1)?.x === x && layout.form !== 'narrow'
    if (hasNote) this.written.push({ left: x + 10, top: y + 24, width: this.widthOf(words.filters) })
    parts
      .part('note', 'text', textStyles.text2, hasNote)
      ?.text(words.filters)
      .attr('x', x + 10)
      .attr('y', y + 40)
  }
}
