/** Draws the labels of messages: along the arrows, or in the margin on a phone. */
import { type Arrow, LAST_SLOT, type OfferBar } from '#derive/diagram/geometry.ts'
import arrowsStyles from './arrows.module.css'
import type { Arrows } from './arrows.ts'
import type { Ends } from './arrowShape.ts'
import { isCrowded } from './crowded.ts'
import type { Frame } from './frame.ts'
import { isDim } from './isDim.ts'
import { type Area, type Box, boxAt } from './labelBox.ts'
import { countedText, fitted, placedLabels, type Label, type Wanted } from './labels.ts'
import { type Counted, type MarginRow, marginRows } from './marginRows.ts'
import type { WidthOf } from '../../widgets/textWidth.ts'
import { badgeWidth, LabelNode } from './labelNode.ts'
import type { Pen } from './pen.ts'
import { Pool } from './pool.ts'
import type { RiderBox } from './riders.ts'

/** Minimum distance between a label and the chip of the now rule. */
const CHIP_PX = 20
/** Width of an offer's name next to its bar, which labels avoid. */
const NAME_PX = 34
/** Half the width of a bar, with padding, the distance of bars in one column, and the height of the symbol at an end. */
const HALF_BAR_PX = 7
const SLOT_PX = 11
const END_PX = 10
/** Distance from the top of a text to its middle, and from that of a gap's chip to the middles of its two halves. */
const WRITTEN_PX = 8
const CHIP_HALVES_PX = [6, 16] as const

/** Distance from the middle of a label to its baseline. */
const BASELINE_PX = 4

/** Distance of a label in the margin from the right edge. */
const EDGE_PX = 4

interface Row extends MarginRow {
  readonly arrow: Arrow
}

export class LabelLayer {
  private readonly along: Pool<LabelNode>
  private readonly margin: Pool<LabelNode>
  private readonly leaders: Pen
  private readonly widthOf: WidthOf
  private placed: Label[] = []
  private signature = ''
  private meanings: Frame['meanings'] | null = null
  /** Boxes of the labels of delivered messages. */
  readonly boxes: RiderBox[] = []

  constructor(parent: Pen, widthOf: WidthOf) {
    this.widthOf = widthOf
    this.leaders = parent.add('path', arrowsStyles.leader)
    const standing = parent.add('g')
    this.along = new Pool(() => new LabelNode(standing))
    this.margin = new Pool(() => new LabelNode(standing))
  }

  /**
   * `chips`: boxes of the gaps' labels, `written`: boxes of texts; labels avoid both.
   */
  draw(frame: Frame, arrows: Arrows, chips: readonly RiderBox[], written: readonly RiderBox[]): void {
    const narrow = frame.layout.form === 'narrow'
    this.drawAlong(frame, arrows, narrow ? [] : this.placement(frame, chips, written))
    this.drawMargin(frame, narrow, chips)
  }

  /**
   * Computes the labels' positions; cached until the set of arrows changes, so that a flight keeps its label's
   * position.
   */
  private placement(frame: Frame, chips: readonly RiderBox[], written: readonly RiderBox[]): readonly Label[] {
    const { scene, view, words, selection } = frame
    const signature = signatureOf(frame)
    if (signature === this.signature && frame.meanings === this.meanings) return this.placed
    this.meanings = frame.meanings
    this.signature = signature
    const few = !isCrowded(frame)
    const wanted: Wanted[] = []
    for (const arrow of scene.arrows) {
      const must = arrow.sent === selection || arrow.sent === frame.subject
      if (!must && (!few || arrow.stub)) continue
      const { look } = arrow
      const short = words.messageShort(look, view.dialect)
      wanted.push({
        arrow,
        text: words.message(look, view.dialect),
        short,
        must,
        detailed: frame.meanings.labelsOf(arrow),
      })
    }
    const boxOf = ({ left, top, width }: RiderBox, middle: number): Box => {
      const half = width / 2
      return { x: left + half, y: top + middle + frame.origin, half, cos: 1, sin: 0 }
    }
    const taken = [
      ...written.map((text) => boxOf(text, WRITTEN_PX)),
      ...chips.flatMap((chip) => CHIP_HALVES_PX.map((middle) => boxOf(chip, middle))),
    ]
    this.placed = placedLabels(wanted, this.widthOf, {
      stripe: stripeOf(frame),
      bars: barsOf(frame),
      written: taken,
      span: [frame.left + frame.layout.timeRight, frame.left + frame.width],
    })
    return this.placed
  }

  private drawAlong(frame: Frame, arrows: Arrows, labels: readonly Label[]): void {
    const flying = new Set(frame.scene.arrows.flatMap(({ key, phase }) => (phase === 'flying' ? key : [])))
    const arrivedOf = ({ arrows: named }: Label): number => named.filter(({ key }) => !flying.has(key)).length
    const standing = labels.filter((label) => arrivedOf(label) > 0)
    this.boxes.length = 0
    this.along.draw(
      standing,
      ({ arrow }) => arrow.key,
      (node, label) => {
        const ends = arrows.endsOf(label.arrow, frame)
        node.root.shown(ends !== null)
        if (!ends) return
        this.boxes.push(...labelBoxes(ends, label))
        const { step, copy } = label.arrow
        const text = countedText(label.text, arrivedOf(label))
        const width = badgeWidth(step) + this.widthOf(text)
        node.say({ step, text, copy }, -width / 2, BASELINE_PX)
        node.plate(-width / 2, BASELINE_PX, width)
        node.root.attr('data-dim', label.arrows.every((arrow) => isDim(arrow, frame)) ? '' : null)
        node.root.attr('transform', transformOf(boxAt(ends, label.side, label.along, width)))
      },
    )
  }

  private drawMargin(frame: Frame, narrow: boolean, chips: readonly RiderBox[]): void {
    const rows: Row[] = []
    const besideNow = heightBesideNow(frame, chips)
    if (narrow && !isCrowded(frame)) {
      for (const arrow of frame.scene.arrows) {
        if (arrow.stub) continue
        const middle = (arrow.y0 + arrow.y1) / 2
        // The chip of the now rule is also in the margin.
        const y = Math.abs(middle - frame.scene.nowY) < CHIP_PX ? besideNow : middle
        const must = arrow.sent === frame.selection || arrow.sent === frame.subject
        rows.push({ arrow, text: this.marginText(frame, arrow, y), y: y - frame.origin, must })
      }
    }
    const kept = marginRows(rows, 16, frame.scene.nowY - CHIP_PX - frame.origin).map((row) => this.inMargin(frame, row))
    const led = kept.filter(({ x }) => x === marginOf(frame).left)
    this.leaders.attr('d', led.map(({ x, y }) => `M${x - 10} ${y.toFixed(1)}h6`).join(''))
    this.margin.draw(
      kept,
      ({ arrow }) => arrow.key,
      (node, { arrow, text, x, y }) => {
        node.say({ step: arrow.step, text, copy: arrow.copy }, 0, BASELINE_PX)
        node.plate(0, BASELINE_PX, badgeWidth(arrow.step) + this.widthOf(text))
        node.root.attr('data-dim', isDim(arrow, frame) ? '' : null)
        node.root.attr('transform', `translate(${x} ${y.toFixed(1)})`)
      },
    )
  }

  /** The most informative label that fits beside the drawing at a height of the run. */
  private marginText(frame: Frame, arrow: Arrow, y: number): string {
    const { left, right } = roomAt(frame, y)
    const room = right - left - badgeWidth(arrow.step)
    const detailed = frame.meanings.labelsOf(arrow).find((text) => this.widthOf(text) <= room)
    return detailed ?? frame.words.messageShort(arrow.look, frame.view.dialect)
  }

  /** Text and position of a row. A long text begins left of the margin, as far as nothing is drawn there. */
  private inMargin(frame: Frame, { arrow, text, y, count }: Counted<Row>): Row & { readonly x: number } {
    const { left, right } = roomAt(frame, y + frame.origin)
    const end = right - badgeWidth(arrow.step) - this.widthOf(countedText('', count))
    const x = Math.min(marginOf(frame).left, Math.max(Math.floor(end - this.widthOf(text)), left))
    return { arrow, x, y, text: countedText(fitted(text, end - x, this.widthOf), count) }
  }
}

/** Distance of a label in the margin from other drawings, and the height around the now rule with queues and timers. */
const CLEAR_PX = 10
const AROUND_NOW_PX = 80

type Span = Pick<Area, 'left' | 'right'>

/** The margin stays at the right edge of the view, also over the lanes of a diagram that is wider. */
function marginOf({ layout, left, width }: Frame): Span {
  const hidden = Math.max(0, layout.width - left - width)
  return { left: layout.marginLeft - hidden, right: layout.width - hidden - EDGE_PX }
}

/** Room for a label at a height of the run: right of what is drawn there, or left of it if that reaches the margin. */
function roomAt(frame: Frame, y: number): Span {
  const { scene, layout } = frame
  const margin = marginOf(frame)
  const crossing = [...scene.arrows, ...scene.folds].filter(({ y0, y1 }) => y0 - CLEAR_PX < y && y < y1 + CLEAR_PX)
  const points = scene.points.filter((point) => Math.abs(point.y - y) < CHIP_PX)
  const isNearNow = Math.abs(y - scene.nowY) < AROUND_NOW_PX
  const edges = [
    ...crossing.flatMap(({ x0, x1 }) => [x0, x1]),
    ...points.flatMap(({ x, x1 }) => [x, x1]),
    ...(isNearNow ? [...scene.timers.map(({ x }) => x), ...scene.waiting.map(({ x }) => x + AROUND_NOW_PX)] : []),
  ].filter(Number.isFinite)
  const freeFrom = Math.max(layout.gutter?.right ?? layout.marginLeft, ...edges) + CLEAR_PX
  const before = { left: frame.left + EDGE_PX, right: Math.min(margin.left, ...edges) - CLEAR_PX }
  const coversMargin = margin.left < layout.marginLeft && edges.some((x) => x > margin.left)
  const fitsBefore = before.right - before.left >= margin.right - margin.left
  return coversMargin && fitsBefore ? before : { left: Math.min(margin.left, freeFrom), right: margin.right }
}

/** Height of a label next to the now rule: above the rule's chip, or below it if a gap's chip is there. */
function heightBesideNow({ scene, origin }: Frame, chips: readonly RiderBox[]): number {
  const above = scene.nowY - CHIP_PX
  const taken = chips.some(({ top }) => Math.abs(top + 11 - (above - origin)) < CHIP_PX)
  return taken ? scene.nowY + CHIP_PX : above
}

/** The columns of offers and filters as a whole. */
function stripeOf({ layout }: Frame): Area | null {
  const columns = layout.gutter?.columns
  const first = columns?.[0]
  const last = columns?.at(-1)
  return first && last
    ? { left: first.x - HALF_BAR_PX, right: last.x + NAME_PX, top: -Infinity, bottom: Infinity }
    : null
}

/** Each offer and each filter, with the symbol at its end. */
function barsOf({ scene }: Frame): readonly Area[] {
  return [
    ...scene.offers.map((bar) => areaOf(bar, bar.end === null ? Infinity : bar.afterY)),
    ...scene.filters.map((bar) => areaOf(bar, bar.untilY)),
  ]
}

function areaOf({ x, slot, y0 }: Pick<OfferBar, 'x' | 'slot' | 'y0'>, bottom: number): Area {
  const middle = x + Math.min(slot, LAST_SLOT) * SLOT_PX
  return { left: middle - HALF_BAR_PX, right: middle + HALF_BAR_PX, top: y0, bottom: bottom + END_PX }
}

function signatureOf({ scene, view, layout, selection, subject, words, left, width }: Frame): string {
  let sum = 0
  for (const arrow of scene.arrows) sum = (sum * 31 + arrow.key * 7 + arrow.y1 + arrow.y0 + arrow.x1) % 4_294_967_291
  return `${sum} ${scene.arrows.length} ${view.dialect} ${layout.width} ${left} ${width} ${selection} ${subject} ${words.now}`
}

/** Height that a slanted label may climb within one of its upright boxes. */
const CLIMB_PX = 12

/** Upright boxes that cover a label: one for a level label, a stair of them for a slanted one. */
function labelBoxes(ends: Ends, { along, side, width }: Label): RiderBox[] {
  const { x, y, cos, sin } = boxAt(ends, side, along, width)
  const count = Math.max(1, Math.ceil((width * Math.abs(sin)) / CLIMB_PX))
  const across = (width * cos) / count + CLIMB_PX * Math.abs(sin)
  return Array.from({ length: count }, (_, k) => {
    const shift = ((k + 0.5) / count - 0.5) * width
    return { left: x + shift * cos - across / 2, top: y + shift * sin - 12, width: across }
  })
}

/** Transform to the middle of a label's box, turned like it. */
function transformOf({ x, y, cos, sin }: Box): string {
  const angle = (Math.atan2(sin, cos) * 180) / Math.PI
  return `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${angle.toFixed(1)})`
}
