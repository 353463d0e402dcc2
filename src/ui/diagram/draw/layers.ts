/** The layers of the drawing, from bottom to top, inside the group that React leaves to D3. */
import { sceneAcross } from '#derive/diagram/sceneAcross.ts'
import { Arrows } from './arrows.ts'
import { Bars } from './bars.ts'
import { Cards } from './cards.ts'
import { DensityLayer } from './density.ts'
import { Flags } from './flags.ts'
import type { Frame } from './frame.ts'
import { Gaps, Ground, NowRule } from './ground.ts'
import { LabelLayer } from './labelLayer.ts'
import type { WidthOf } from '../../widgets/textWidth.ts'
import { Pen } from './pen.ts'
import { type QueueBox, Queues } from './queues.ts'
import { Riders } from './riders.ts'

export class DiagramLayers {
  private readonly root: Pen
  private readonly ground: Ground
  private readonly bars: Bars
  private readonly gaps: Gaps
  private readonly cards: Cards
  private readonly arrows: Arrows
  private readonly density: DensityLayer
  private readonly flags: Flags
  private readonly now: NowRule
  private readonly labels: LabelLayer
  private readonly queues: Queues
  private readonly riders: Riders

  /** `middle`: position of the height 0 in the group. `redraw` requests another draw. */
  constructor(group: SVGGElement, widthOf: WidthOf, middle: number, redraw: () => void) {
    this.root = new Pen(group).add('g').attr('transform', `translate(0 ${middle})`)
    const layer = (): Pen => this.root.add('g')
    this.ground = new Ground(layer())
    this.bars = new Bars(layer(), widthOf)
    this.gaps = new Gaps(layer(), widthOf)
    this.cards = new Cards(layer(), widthOf)
    this.arrows = new Arrows(layer(), redraw)
    this.density = new DensityLayer(layer(), widthOf)
    this.flags = new Flags(layer(), widthOf)
    this.now = new NowRule(layer(), widthOf)
    this.labels = new LabelLayer(layer(), widthOf)
    this.queues = new Queues(layer(), widthOf)
    this.riders = new Riders(layer(), widthOf)
  }

  /** Boxes of the queues' chips in the last drawing, relative to the frame's origin. */
  get queueBoxes(): readonly QueueBox[] {
    return this.queues.boxes
  }

  beginMorph(): void {
    this.arrows.beginMorph()
  }

  draw(whole: Frame): void {
    const frame = acrossView(whole)
    this.ground.draw(frame)
    this.bars.draw(frame)
    this.gaps.draw(frame)
    this.cards.draw(frame)
    const beams = this.arrows.draw(frame)
    this.density.draw(frame)
    this.flags.draw(frame)
    this.labels.draw(frame, this.arrows, this.gaps.chips, this.cards.written)
    const texts = [...this.gaps.chips, ...this.labels.boxes, ...this.cards.written, ...this.bars.written]
    this.queues.draw(frame, this.arrows, texts)
    const taken = [...texts, ...this.queues.boxes]
    const riding = this.riders.draw(frame, this.arrows, { taken, beams })
    this.now.draw(frame, [...taken, ...riding])
  }
}

/**
 * Removes the parts of the scene outside the view. During an animation all parts are kept, as an arrow may start inside
 * the view.
 */
function acrossView(frame: Frame): Frame {
  const { scene, layout, left, width } = frame
  if (layout.width <= width || frame.morph < 1) return frame
  return { ...frame, scene: sceneAcross(scene, left, left + width) }
}
