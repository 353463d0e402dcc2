/**
 * Dragging of an arrow's head along the receiver's lane, by mouse or touch; Esc cancels. Reports the result to its
 * callbacks.
 */
import type { Arrow } from '#derive/diagram/geometry.ts'
import type { Controller } from '../../../diagram/controller.ts'
import { placeIn } from '../../../diagram/enlargement.ts'

export interface Grip {
  readonly arrow: Arrow
  /** Position in px in the diagram's body. */
  readonly x0: number
  readonly y0: number
  readonly x1: number
  readonly y: number
  /** Arrival time at that height, in whole virtual ms; never before the sending. */
  readonly atMs: number
  readonly moved: boolean
}

export interface GripEnds {
  readonly onGrip: (grip: Grip | null) => void
  readonly onDrop: (arrow: Arrow, atMs: number) => void
  /** Ordinal of the selected message. By touch, only this one can be dragged, as scrolling may start on any arrow. */
  readonly selected: () => number | null
}

/**
 * Maximum distance from the tip at which an arrow can be grabbed, and distance up to which a press counts as a click,
 * px.
 */
const MOUSE_PX = 12
const FINGER_PX = 26
const CLICK_PX = 4

class Gripping {
  private readonly body: HTMLElement
  private readonly controller: Controller
  private readonly ends: GripEnds
  private held: { readonly arrow: Arrow; readonly id: number; readonly startY: number; moved: boolean } | null = null

  constructor(body: HTMLElement, controller: Controller, ends: GripEnds) {
    this.body = body
    this.controller = controller
    this.ends = ends
  }

  private at(event: PointerEvent): readonly [number, number] {
    return placeIn(this.body, event)
  }

  /** The movable arrow whose tip is under the pointer, or null. */
  private tipAt(event: PointerEvent): Arrow | null {
    // Arrows extend below the lane heads, where they cannot be grabbed.
    if (!this.body.contains(event.target as Node)) return null
    const [x, y] = this.at(event)
    const finger = event.pointerType === 'touch'
    const hit = this.controller.hit(x, y, finger)
    if (hit?.what !== 'message') return null
    const { arrow } = hit
    const { camera } = this.controller
    const reach = finger ? FINGER_PX : MOUSE_PX
    const isTip = Math.hypot(arrow.x1 - camera.x - x, arrow.y1 - camera.y - y) <= reach
    const isReal = arrow.phase !== 'lost' && !arrow.stub && !arrow.copy && !arrow.transitive
    return isTip && isReal && (!finger || this.ends.selected() === arrow.sent) ? arrow : null
  }

  down(event: PointerEvent): void {
    if (event.button !== 0 || this.held) return
    const arrow = this.tipAt(event)
    if (!arrow) return
    event.stopImmediatePropagation()
    event.preventDefault()
    this.body.setPointerCapture(event.pointerId)
    this.body.focus({ preventScroll: true })
    this.controller.current?.props.onPeek?.(null, null)
    this.held = { arrow, id: event.pointerId, startY: event.clientY, moved: false }
  }

  move(event: PointerEvent): void {
    const { held } = this
    if (!held) {
      if (event.pointerType !== 'touch') this.body.toggleAttribute('data-grip', this.tipAt(event) !== null)
      return
    }
    event.stopImmediatePropagation()
    if (event.pointerId !== held.id) return
    held.moved ||= Math.abs(event.clientY - held.startY) > CLICK_PX
    if (held.moved) this.ends.onGrip(this.gripAt(held.arrow, event))
  }

  private gripAt(arrow: Arrow, event: PointerEvent): Grip {
    const { camera } = this.controller
    const y0 = arrow.y0 - camera.y
    const y = Math.max(y0, this.at(event)[1])
    const at = this.controller.cursorAt(y)?.at ?? arrow.sentAt
    const atMs = Math.max(arrow.sentAt, Math.round(at))
    return { arrow, x0: arrow.x0 - camera.x, y0, x1: arrow.x1 - camera.x, y, atMs, moved: true }
  }

  up(event: PointerEvent): void {
    const { held } = this
    if (!held || event.pointerId !== held.id) return
    event.stopImmediatePropagation()
    const grip = held.moved ? this.gripAt(held.arrow, event) : null
    this.end()
    if (grip) this.ends.onDrop(grip.arrow, grip.atMs)
    else this.controller.current?.props.onSelect(held.arrow.sent)
  }

  cancel(): boolean {
    const was = this.held !== null
    this.end()
    return was
  }

  private end(): void {
    if (this.held && this.body.hasPointerCapture(this.held.id)) this.body.releasePointerCapture(this.held.id)
    this.held = null
    this.ends.onGrip(null)
  }
}

/** Adds listeners that run before the diagram's own gestures; returns a function that removes them. */
export function listenForGrip(
  around: HTMLElement,
  body: HTMLElement,
  controller: Controller,
  ends: GripEnds,
): () => void {
  const gripping = new Gripping(body, controller, ends)
  const stop = new AbortController()
  const early = { signal: stop.signal, capture: true }
  around.addEventListener('pointerdown', (event) => gripping.down(event), early)
  around.addEventListener('pointermove', (event) => gripping.move(event), early)
  around.addEventListener('pointerup', (event) => gripping.up(event), early)
  around.addEventListener('pointercancel', () => gripping.cancel(), early)
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !gripping.cancel()) return
    event.stopImmediatePropagation()
    event.preventDefault()
  }
  window.addEventListener('keydown', onKey, early)
  return () => {
    stop.abort()
    gripping.cancel()
    body.removeAttribute('data-grip')
  }
}
