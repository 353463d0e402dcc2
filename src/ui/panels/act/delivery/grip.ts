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

/** The movable arrow whose tip is under the pointer, or null. */
function tipAt(body: HTMLElement, controller: Controller, event: PointerEvent, ends: GripEnds): Arrow | null {
  // Arrows extend below the lane heads, where they cannot be grabbed.
  if (!body.contains(event.target as Node)) return null
  const [x, y] = placeIn(body, event)
  const finger = event.pointerType === 'touch'
  const hit = controller.hit(x, y, finger)
  if (hit?.what !== 'message') return null
  const { arrow } = hit
  const { camera } = controller
  const isTip = Math.hypot(arrow.x1 - camera.x - x, arrow.y1 - camera.y - y) <= (finger ? FINGER_PX : MOUSE_PX)
  const isReal = arrow.phase !== 'lost' && !arrow.stub && !arrow.copy && !arrow.transitive
  return isTip && isReal && (!finger || ends.selected() === arrow.sent) ? arrow : null
}

function gripAt(body: HTMLElement, controller: Controller, event: PointerEvent, arrow: Arrow): Grip {
  const { camera } = controller
  const y0 = arrow.y0 - camera.y
  const y = Math.max(y0, placeIn(body, event)[1])
  const atMs = Math.max(arrow.sentAt, Math.round(controller.cursorAt(y)?.at ?? arrow.sentAt))
  return { arrow, x0: arrow.x0 - camera.x, y0, x1: arrow.x1 - camera.x, y, atMs }
}

/** Adds listeners that run before the diagram's own gestures; returns a function that removes them. */
export function listenForGrip(
  around: HTMLElement,
  body: HTMLElement,
  controller: Controller,
  ends: GripEnds,
): () => void {
  let held: { readonly arrow: Arrow; readonly id: number; readonly startY: number; moved: boolean } | null = null
  const down = (event: PointerEvent): void => {
    const arrow = event.button === 0 && !held && tipAt(body, controller, event, ends)
    if (!arrow) return
    event.stopImmediatePropagation()
    event.preventDefault()
    body.setPointerCapture(event.pointerId)
    body.focus({ preventScroll: true })
    controller.current?.props.onPeek?.(null, null)
    held = { arrow, id: event.pointerId, startY: event.clientY, moved: false }
  }
  const move = (event: PointerEvent): void => {
    if (held) event.stopImmediatePropagation()
    else if (event.pointerType !== 'touch')
      body.toggleAttribute('data-grip', tipAt(body, controller, event, ends) !== null)
    if (event.pointerId !== held?.id) return
    held.moved ||= Math.abs(event.clientY - held.startY) > CLICK_PX
    if (held.moved) ends.onGrip(gripAt(body, controller, event, held.arrow))
  }
  const release = (): void => {
    if (held && body.hasPointerCapture(held.id)) body.releasePointerCapture(held.id)
    held = null
    ends.onGrip(null)
  }
  const up = (event: PointerEvent): void => {
    if (event.pointerId !== held?.id) return
    event.stopImmediatePropagation()
    const { arrow, moved } = held
    const grip = moved ? gripAt(body, controller, event, arrow) : null
    release()
    if (grip) ends.onDrop(arrow, grip.atMs)
    else controller.current?.props.onSelect(arrow.sent)
  }
  const onKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape' || !held) return
    release()
    event.stopImmediatePropagation()
    event.preventDefault()
  }
  const stop = new AbortController()
  const early = { signal: stop.signal, capture: true }
  around.addEventListener('pointerdown', down, early)
  around.addEventListener('pointermove', move, early)
  around.addEventListener('pointerup', up, early)
  around.addEventListener('pointercancel', release, early)
  window.addEventListener('keydown', onKey, early)
  return () => {
    stop.abort()
    release()
    body.removeAttribute('data-grip')
  }
}
