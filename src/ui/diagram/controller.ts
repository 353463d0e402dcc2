/**
 * Controls a mounted diagram: takes the props from React, moves the camera, draws, and reports gestures. There is one
 * controller for each mounted diagram; it owns the content of the group, the list of names and the camera.
 */
import type { Scene } from '#derive/diagram/geometry.ts'
import { lanesStandAlike, type Layout } from '#derive/diagram/layout.ts'
import type { DiagramModel } from '#derive/diagram/model.ts'
import { momentOf, sceneOf } from '#derive/diagram/scene.ts'
import type { Cursor } from '#derive/view.ts'
import { RECORD } from '#model/trace/records.ts'
import { Camera, eased } from './camera.ts'
import { Cones } from './cones.ts'
import type { Frame, Patterns } from './draw/frame.ts'
import { labelWidths } from '../widgets/textWidth.ts'
import { DiagramLayers } from './draw/layers.ts'
import { enlargementOf } from './enlargement.ts'
import { boundsOf, Following } from './following.ts'
import { hitAt, type Hit } from './hit.ts'
import { DiagramLens } from './lens.ts'
import { Meanings } from './meanings.ts'
import { Names } from './names.ts'
import { NamesTiming } from './namesTiming.ts'
import type { Drawn } from './signs.ts'
import type { DiagramProps, PagePosition } from './types.ts'

export interface Elements {
  readonly root: HTMLElement
  readonly body: HTMLElement
  readonly svg: SVGSVGElement
  readonly group: SVGGElement
  readonly names: HTMLElement
  readonly heads: HTMLElement
  /** Backgrounds below the drawing: the area after the cursor, and the stripe of the gutter. */
  readonly ahead: HTMLElement
  readonly gutter: HTMLElement
}

export interface Input {
  readonly props: DiagramProps
  readonly model: DiagramModel
  readonly layout: Layout
  readonly width: number
  readonly height: number
}

const MORPH_MS = 400
/** The drawn range extends beyond the view and moves in steps, so that small scrolls need no new drawing. */
const OVERSCAN_PX = 200
const WINDOW_STEP = 256
/**
 * Height of the SVG element, which the compositor moves while scrolling, so that only newly visible parts are painted.
 * Near its edge the element is repositioned around the camera, which also keeps coordinates small in a run of a million
 * rows.
 */
export const SHEET_PX = 60_000
const SHEET_EDGE_PX = 4000
/** Space kept at both sides of a selected message that is scrolled into view. */
const SIDE_ROOM_PX = 60

/** Whether the selection or the positions of the lanes changed, for example because a panel opened next to them. */
function isSelectionMoved(before: Input, { props, width }: Input): boolean {
  const isOther = before.props.selection !== props.selection || before.props.subject !== props.subject
  return isOther || before.width !== width || before.props.view !== props.view
}

export class Controller {
  readonly camera = new Camera()
  /** Zoom commands. Each keeps a given moment at its position on the screen. */
  readonly lens = new DiagramLens(
    this.camera,
    () => this.input,
    (zoom, moment, screenY) => {
      this.anchor = { moment, screenY }
      this.camera.follows = false
      this.input?.props.onZoom(zoom)
    },
  )
  private readonly following = new Following(this.camera)
  hovered: number | null = null
  /** Called after a draw that scrolled the diagram, to synchronize a second diagram. */
  onCamera: ((y: number) => void) | null = null
  private reportedY = Number.NaN
  private readonly elements: Elements
  private readonly layers: DiagramLayers
  private readonly names: Names
  private readonly patterns: Patterns
  private readonly onLeft: (left: number) => void
  private input: Input | null = null
  private scene: Scene | null = null
  private origin = 0
  private picked: readonly [number, number] | null = null
  private frameId = 0
  private readonly namesTiming = new NamesTiming(() => this.name())
  private morphStart = -Infinity
  private readonly cones = new Cones()
  private meanings: Meanings | null = null
  /** A moment that keeps its position on the screen during the next change of zoom or view. */
  private anchor: { readonly moment: Cursor; readonly screenY: number } | null = null

  constructor(elements: Elements, prefix: string, patterns: Patterns, onLeft: (left: number) => void) {
    this.elements = elements
    this.patterns = patterns
    this.onLeft = onLeft
    this.layers = new DiagramLayers(elements.group, labelWidths(elements.body), SHEET_PX / 2, () => this.redraw())
    this.names = new Names(elements.names, prefix)
    // The diagram is a single tab stop; arrow keys select the messages inside it.
    elements.body.tabIndex = 0
    elements.svg.style.height = `${SHEET_PX}px`
  }

  get current(): Input | null {
    return this.input
  }

  /** Draws new props synchronously; animations continue in later frames. */
  update(input: Input): void {
    const before = this.input && this.input.width > 0 ? this.input : null
    this.input = input
    if (input.width === 0 || input.height === 0) return this.busy(true)
    if (before && before.model !== input.model) this.changeModel(before, input)
    else if (before && before.props.view !== input.props.view) this.keepPlace(before.model, input)
    const { cursor, playing, scrubbing = false } = input.props
    if (before?.props.cursor !== cursor && (scrubbing || !playing)) this.namesTiming.sought(scrubbing)
    this.following.follow(before, input, this.now())
    this.moveSideways(before && isSelectionMoved(before, input) ? this.toSelection(input) : 0)
    this.draw()
    this.settle()
  }

  destroy(): void {
    cancelAnimationFrame(this.frameId)
    this.namesTiming.cancel()
  }

  private now(): number {
    return performance.now()
  }

  private changeModel(before: Input, input: Input): void {
    const { props, layout } = input
    const edited = before.props.view === props.view && lanesStandAlike(before.layout, layout)
    if (!edited && !props.reducedMotion && before.props.trace === props.trace) {
      this.layers.beginMorph()
      this.morphStart = this.now()
    }
    this.cones.forget()
    this.keepPlace(before.model, input)
  }

  /** Keeps the user's position on the screen when zoom, depth or folds change. */
  private keepPlace(before: DiagramModel, input: Input): void {
    const { axis } = input.model
    const anchor = this.anchor ?? this.cursorAnchor(before, input)
    this.anchor = null
    if (!anchor) return
    this.camera.set(axis.yOf(anchor.moment) - anchor.screenY, boundsOf(input))
  }

  private cursorAnchor(before: DiagramModel, input: Input): { moment: Cursor; screenY: number } | null {
    if (!this.scene || before.trace !== input.model.trace) return null
    const { ordinal, at } = input.props.cursor
    const screenY = this.scene.nowY - this.camera.y
    if (screenY >= 0 && screenY <= input.height) return { moment: { ordinal, at }, screenY }
    const middle = this.lastMomentAt(input.height / 2)
    return middle ? { moment: middle, screenY: input.height / 2 } : null
  }

  private lastMoment: { readonly y: number; readonly cursor: Cursor } | null = null

  private lastMomentAt(screenY: number): Cursor | null {
    return this.lastMoment && Math.abs(this.lastMoment.y - screenY) < 1 ? this.lastMoment.cursor : null
  }

  /** Draws immediately. */
  draw(byHand = false): void {
    const input = this.input
    if (!input || input.width === 0) return
    this.camera.step(this.now())
    const { y } = this.camera
    if (Math.abs(y - this.origin) > SHEET_PX / 2 - SHEET_EDGE_PX) this.origin = Math.round(y / 1000) * 1000
    const top = Math.floor((y - OVERSCAN_PX) / WINDOW_STEP) * WINDOW_STEP
    const bottom = Math.ceil((y + input.height + OVERSCAN_PX) / WINDOW_STEP) * WINDOW_STEP
    this.scene = sceneOf(momentOf(input.model, input.layout, input.props.cursor, [top, bottom]), input.props.marks)
    this.layers.draw(this.frame(input, this.scene))
    this.place(input, this.scene)
    this.lastMoment = { y: input.height / 2, cursor: input.model.axis.cursorAt(y + input.height / 2) }
    const motion = input.props.playing ? 'playback' : this.camera.gliding ? 'glide' : 'step'
    this.namesTiming.drawn(byHand ? 'gesture' : motion)
    if (y === this.reportedY) return
    this.reportedY = y
    this.onCamera?.(y)
  }

  /** Scrolls to the position of another diagram with the same layout. */
  lookAt(y: number, follows: boolean): void {
    this.camera.follows = follows
    if (!this.input || y === this.camera.y) return
    this.camera.set(y, boundsOf(this.input))
    this.draw()
    this.settle()
  }

  /** Moves the SVG element and the backgrounds to the camera's position, without repainting. */
  private place(input: Input, scene: Scene): void {
    const { svg, ahead, gutter } = this.elements
    const { layout, height } = input
    const ratio = window.devicePixelRatio || 1
    const snapped = (px: number): number => Math.round(px * ratio) / ratio
    const left = snapped(-this.camera.x)
    svg.style.transform = `translate(${left}px, ${snapped(this.origin - SHEET_PX / 2 - this.camera.y)}px)`
    svg.style.width = `${layout.width}px`
    const nowY = Math.min(height, Math.max(0, scene.nowY - this.camera.y))
    ahead.style.transform = `translateY(${snapped(nowY)}px)`
    gutter.hidden = layout.gutter === null
    if (layout.gutter) {
      gutter.style.transform = `translateX(${layout.gutter.left + left}px)`
      gutter.style.width = `${layout.gutter.right - layout.gutter.left}px`
    }
    if (this.namedAt !== null) this.elements.names.style.transform = `translateY(${this.namedAt - this.camera.y}px)`
  }

  private namedAt: number | null = null

  private frame(input: Input, scene: Scene): Frame {
    const { props, layout, width, height } = input
    const t = (this.now() - this.morphStart) / MORPH_MS
    if (!this.meanings?.holdsFor(props)) this.meanings = new Meanings(props)
    return {
      scene,
      layout,
      words: props.words,
      view: props.view,
      origin: this.origin,
      top: this.camera.y,
      left: this.camera.x,
      width,
      height,
      picked: this.picked,
      selection: props.selection,
      hovered: this.hovered,
      subject: props.subject ?? null,
      meanings: this.meanings,
      matches: props.matches ?? null,
      cone: this.cones.of(props),
      morph: t >= 1 ? 1 : eased(Math.max(0, t)),
      reducedMotion: props.reducedMotion,
      patterns: this.patterns,
    }
  }

  /** Requests further frames while an animation runs, and updates `aria-busy`. */
  private settle(): void {
    const input = this.input
    const moves =
      this.camera.gliding || this.now() - this.morphStart < MORPH_MS || this.scene?.density?.isExact === false
    this.busy(input?.props.loading === true || moves)
    cancelAnimationFrame(this.frameId)
    if (!moves) return
    this.frameId = requestAnimationFrame(() => {
      this.draw()
      this.settle()
    })
  }

  /** Draws in the next frame, after gestures. */
  redraw(): void {
    cancelAnimationFrame(this.frameId)
    this.frameId = requestAnimationFrame(() => {
      this.draw(true)
      this.settle()
    })
  }

  /** Sets `aria-busy` on the whole diagram including the heads, and on the drawing, which has a role and a name. */
  private busy(is: boolean): void {
    const { root, body } = this.elements
    const value = String(is)
    if (root.getAttribute('aria-busy') === value) return
    root.setAttribute('aria-busy', value)
    body.setAttribute('aria-busy', value)
  }

  private name(): void {
    const { input, scene } = this
    if (!input || !scene) return
    const { words, selection } = input.props
    const looking = { scene, words, top: this.camera.y, left: this.camera.x, height: input.height, selection }
    const active = this.names.draw(looking)
    this.namedAt = this.camera.y
    this.elements.names.style.transform = ''
    const { body } = this.elements
    if (active === null) body.removeAttribute('aria-activedescendant')
    else body.setAttribute('aria-activedescendant', active)
  }

  // Called by gestures.

  moveBy(dx: number, dy: number): void {
    if (!this.input) return
    if (dy !== 0) this.camera.move(dy, boundsOf(this.input))
    if (dx !== 0) this.moveSideways(dx)
    this.redraw()
  }

  /**
   * Horizontal scroll, px, that brings the selected message into view; 0 if it is visible or as visible as possible.
   */
  private toSelection({ props, layout, model, width }: Input): number {
    const { trace } = props
    const selection = props.selection ?? props.subject ?? null
    if (selection === null || selection >= trace.count || trace.type[selection] !== RECORD.sent) return 0
    const ends = [trace.from[selection] as number, trace.to[selection] as number]
    const xs = ends
      .map((end) => layout.x[model.lanes.laneOfNumber(trace, end).n] as number)
      .filter((x) => !Number.isNaN(x))
    if (xs.length === 0) return 0
    const [low, high] = [Math.min(...xs) - SIDE_ROOM_PX, Math.max(...xs) + SIDE_ROOM_PX]
    const { x } = this.camera
    if (low < x) return low - x
    return high > x + width ? Math.min(high - x - width, low - x) : 0
  }

  private moveSideways(dx: number): void {
    if (!this.input) return
    const most = Math.max(0, this.input.layout.width - this.input.width)
    const x = Math.min(most, Math.max(0, this.camera.x + dx))
    if (x === this.camera.x && dx !== 0) return
    this.camera.x = x
    this.elements.heads.style.transform = x === 0 ? '' : `translateX(${-x}px)`
    this.onLeft(x)
  }

  /** Whether the view shows the density of messages instead of single ones. */
  get isDense(): boolean {
    return (this.scene?.density ?? null) !== null
  }

  /** Sets the area that the user drags, as heights on the screen; null removes it. */
  pick(area: readonly [number, number] | null): void {
    this.picked = area
    this.redraw()
  }

  hit(screenX: number, screenY: number, finger: boolean): Hit | null {
    if (!this.input || !this.scene) return null
    return hitAt(this.scene, this.input.layout, screenX + this.camera.x, screenY + this.camera.y, finger)
  }

  /** The last drawing, to find elements in it; null before the first. */
  get drawn(): Drawn | null {
    if (!this.input || !this.scene) return null
    const { scene, origin, camera, elements } = this
    return { scene, layout: this.input.layout, origin, camera, body: elements.body, queues: this.layers.queueBoxes }
  }

  cursorAt(screenY: number): Cursor | null {
    return this.input?.model.axis.cursorAt(this.camera.y + screenY) ?? null
  }

  hover(ordinal: number | null): void {
    if (ordinal === this.hovered) return
    this.hovered = ordinal
    this.elements.body.toggleAttribute('data-over', ordinal !== null)
    this.redraw()
  }

  /** Position of a message on the page, for menus and cards. */
  placeOf(ordinal: number): PagePosition | null {
    const arrow = this.scene?.arrows.find(({ sent }) => sent === ordinal)
    if (!arrow) return null
    const box = this.elements.body.getBoundingClientRect()
    const scale = enlargementOf(this.elements.body)
    return {
      left: box.left + (Math.min(arrow.x0, arrow.x1) - this.camera.x) * scale,
      top: box.top + (arrow.y0 - this.camera.y) * scale,
      width: Math.abs(arrow.x1 - arrow.x0) * scale,
      height: (arrow.y1 - arrow.y0) * scale,
    }
  }
}
