/** Draws the label box attached to a message in flight, and the time at which it is due at the receiver. */
import type { Arrow } from '#derive/diagram/geometry.ts'
import arrowsStyles from './arrows.module.css'
import tones from '../tones.module.css'
import { type Arrows, colorStyle } from './arrows.ts'
import type { Ends } from './arrowShape.ts'
import type { Frame } from './frame.ts'
import { badgeWidth, LabelNode } from './labelNode.ts'
import type { WidthOf } from '../../widgets/textWidth.ts'
import type { Pen } from './pen.ts'
import { Pool, type Pooled } from './pool.ts'

const MAX_RIDERS = 8
const HEIGHT = 24
const GAP = 18
const PADDING_PX = 10
const MAX_TEXT_PX = 300
/** Width of the axis labels, with room for a due time next to them. */
const AXIS_PX = 150
/** Half the width of a filter's clock. */
const BAR_PX = 7

export interface RiderBox {
  readonly left: number
  readonly top: number
  readonly width: number
}

interface RiderRequest {
  /** Position of the flight's head. */
  readonly x: number
  readonly y: number
  readonly rightward: boolean
  readonly width: number
  /** Whether the box is placed below the head: offers occupy the area above. */
  readonly isLow?: boolean
}

interface Limits {
  readonly left: number
  readonly right: number
}

/**
 * Box above the head (or below it) and slightly ahead; on the other side or farther away if another box is there; null
 * if there is no room.
 */
export function riderBox(
  { x, y, rightward, width, isLow = false }: RiderRequest,
  taken: readonly RiderBox[],
  limits: Limits,
): RiderBox | null {
  const near = rightward ? x - 18 : x - width + 18
  const inside = (left: number): number => Math.min(Math.max(limits.left, left), limits.right - width)
  const above = y - HEIGHT - GAP
  const below = y + GAP
  const far = rightward ? x - width + 18 : x - 18
  const row = HEIGHT + 4
  const tops = [...(isLow ? [below, above] : [above, below]), above - row, below + row, below + 2 * row]
  for (const top of tops) {
    for (const left of [near, far]) {
      const box = { left: inside(left), top, width }
      if (taken.every((other) => apart(box, other))) return box
    }
  }
  return null
}

function apart(a: RiderBox, b: RiderBox, height = HEIGHT + 2): boolean {
  return Math.abs(a.top - b.top) >= height || a.left + a.width + 2 <= b.left || b.left + b.width + 2 <= a.left
}

class DueNode implements Pooled {
  readonly root: Pen
  seen = 0

  constructor(parent: Pen) {
    this.root = parent.add('text', arrowsStyles.due)
  }
}

/** Areas around the flights that are already occupied. */
export interface Crowd {
  /** Boxes that are never covered. */
  readonly taken: readonly RiderBox[]
  /** Beams of parallel messages, the largest first. */
  readonly beams: readonly Ride[]
}

/** Subject of a box: a single flight or a beam. */
export interface Ride {
  readonly arrow: Arrow
  readonly count: number
  readonly x: number
  readonly y: number
}

interface Riding {
  readonly arrow: Arrow
  readonly box: RiderBox
  readonly text: string
}

export class Riders {
  private readonly boxes: Pool<LabelNode>
  private readonly dues: Pool<DueNode>
  private readonly widthOf: WidthOf

  constructor(parent: Pen, widthOf: WidthOf) {
    this.widthOf = widthOf
    const dues = parent.add('g')
    const boxes = parent.add('g')
    this.dues = new Pool(() => new DueNode(dues))
    this.boxes = new Pool(() => new LabelNode(boxes))
  }

  /** Returns the boxes of the drawn texts. A text without a free place is omitted. */
  draw(frame: Frame, arrows: Arrows, { taken, beams }: Crowd): readonly RiderBox[] {
    const narrow = frame.layout.form === 'narrow'
    const flying = frame.scene.arrows.filter(({ phase, stub }) => phase === 'flying' && !stub)
    const many = narrow ? [] : beams.slice(0, MAX_RIDERS)
    const few = narrow || many.length > 0 ? [] : flying.slice(-MAX_RIDERS)
    const said: RiderBox[] = []
    const dues = few.filter((arrow) => {
      const box = Number.isNaN(arrow.arrivesAt) ? null : this.dueBox(arrow, frame, arrows)
      const isFree =
        box && taken.every((other) => apart(box, other, 20)) && said.every((other) => apart(box, other, 15))
      if (isFree) said.push(box)
      return isFree
    })
    const placed = this.riding([...many, ...rides(few, frame, arrows)], frame, { taken: [...taken, ...said], beams })
    this.boxes.draw(
      placed,
      ({ arrow }) => arrow.key,
      (node, riding) => putRider(node, riding, frame),
    )
    this.dues.draw(
      dues,
      ({ key }) => key,
      (node, arrow) => putDue(node, arrow, frame, arrows.endsOf(arrow, frame), this.dueWidth(arrow, frame)),
    )
    return [...said, ...placed.map(({ box }) => box)]
  }

  /** Box of the due time next to the receiver. */
  private dueBox(arrow: Arrow, frame: Frame, arrows: Arrows): RiderBox | null {
    const ends = arrows.endsOf(arrow, frame)
    if (!ends) return null
    const width = this.dueWidth(arrow, frame)
    return { left: isDueRight(ends, frame, width) ? ends.x1 : ends.x1 - width, top: ends.y1 - 2, width }
  }

  private dueWidth(arrow: Arrow, frame: Frame): number {
    return this.widthOf(frame.words.due(arrow.arrivesAt)) + 10
  }

  private riding(requested: readonly Ride[], frame: Frame, crowd: Crowd): Riding[] {
    const limits = { left: frame.left + frame.layout.timeRight + 12, right: frame.left + frame.width - 4 }
    const riding: Riding[] = []
    for (const { arrow, count, x, y } of requested) {
      const name = frame.words.message(arrow.look, frame.view.dialect)
      const detailed = count === 1 && frame.meanings.labelsOf(arrow).find((one) => this.widthOf(one) <= MAX_TEXT_PX)
      const text = count === 1 ? detailed || name : `${name} × ${count}`
      const width = this.widthOf(text) + badgeWidth(arrow.step) + 2 * PADDING_PX
      const taken = [...crowd.taken, ...riding.map(({ box }) => box)]
      const request = { x, y, rightward: arrow.x1 >= arrow.x0, width, isLow: isAcrossOffers(arrow, frame) }
      const box = riderBox(request, taken, limits)
      if (box) riding.push({ arrow, box, text })
    }
    return riding
  }
}

/** Boxes at the heads of flights. */
function rides(flying: readonly Arrow[], frame: Frame, arrows: Arrows): Ride[] {
  return flying.flatMap((arrow) => {
    const ends = arrows.endsOf(arrow, frame)
    if (!ends) return []
    const { x0, y0, x1, y1 } = ends
    return [{ arrow, count: 1, x: x0 + (x1 - x0) * arrow.head, y: y0 + (y1 - y0) * arrow.head }]
  })
}

function putRider(node: LabelNode, { arrow, box, text }: Riding, frame: Frame): void {
  node.root.attr('style', colorStyle(arrow, frame))
  node.root.attr('class', `${arrowsStyles.label} ${tones[arrow.look.kind]}`)
  node.root.attr('transform', `translate(${box.left.toFixed(1)} ${box.top.toFixed(1)})`)
  node.box.shown(true).attr('width', box.width).attr('height', HEIGHT).attr('rx', 6)
  node.say({ step: arrow.step, text, copy: false }, PADDING_PX, 16)
}

/** Whether a flight crosses the stripe with the offers. */
function isAcrossOffers({ x0, x1 }: Arrow, { layout: { gutter } }: Frame): boolean {
  return gutter !== null && Math.min(x0, x1) < gutter.left && Math.max(x0, x1) > gutter.right
}

/** Whether the due time is placed on the right of the receiver's lane: within the view, clear of times and offers. */
function isDueRight({ x0, x1 }: Ends, { left, width, layout }: Frame, duePx: number): boolean {
  const bars = layout.gutter?.columns[0]?.x ?? -Infinity
  const isBarred = x1 < bars && x1 + duePx > bars - BAR_PX
  return (x1 >= x0 && x1 - left + duePx < width && !isBarred) || x1 - left < AXIS_PX
}

function putDue(node: DueNode, arrow: Arrow, frame: Frame, ends: Ends | null, duePx: number): void {
  node.root.shown(ends !== null)
  if (!ends) return
  const rightward = isDueRight(ends, frame, duePx)
  node.root.text(frame.words.due(arrow.arrivesAt)).attr('text-anchor', rightward ? 'start' : 'end')
  node.root.attr('x', ends.x1 + (rightward ? 10 : -10)).attr('y', ends.y1 + 16)
}
