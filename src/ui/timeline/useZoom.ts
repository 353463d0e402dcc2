/** Zooms the timeline: a drag over a period, a pinch, or Ctrl and the wheel. A sideways wheel pans. */
import { type TimeAxis, windowBetween } from '#views/timeline/axis.ts'
import { timelineView } from '#store/session/timelineView.ts'
import { type PointerEvent, type RefObject, useRef, useState } from 'react'
import { useListener } from '../widgets/useListener.ts'
import { positionIn } from './pointer.ts'

/** A shorter drag is a click. */
const DRAG_PX = 6
const ZOOM_PER_WHEEL_PX = 0.004

/** Zooms by `factor`, and pans so that the time that is now at x = `from` ends up at x = `to`. */
function rescale(axis: TimeAxis, from: number, to: number, factor: number): void {
  const left = from - to / factor
  timelineView.setState({ zoom: windowBetween(axis, left, left + axis.width / factor) })
}

/** `plotX`: offset of the plot from the element's left edge, px. */
export function useWheelZoom(element: RefObject<HTMLElement | null>, axis: TimeAxis, plotX: number): void {
  // React's `onWheel` is passive, and could not keep the browser from zooming the page.
  useListener(element, 'wheel', (event) => {
    if (!element.current) return
    const x = positionIn(element.current, event).x - plotX
    const sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)
    if (event.ctrlKey || event.metaKey) rescale(axis, x, x, Math.exp(-event.deltaY * ZOOM_PER_WHEEL_PX))
    else if (sideways && timelineView.getState().zoom) rescale(axis, x + (event.deltaX || event.deltaY), x, 1)
    else return
    event.preventDefault()
  })
}

/** Whether the pointer is on the head of a row, which in a narrow window stands above the plot and not beside it. */
export function isOnHead({ target, pointerType, clientX, clientY }: PointerEvent): boolean {
  if (!(target instanceof Element) || target.closest('li') === null) return false
  if (pointerType !== 'touch' || target.closest('button') !== null) return true
  // The browser gives a touch on a thin bar to the clickable head beside it.
  return Boolean(document.elementFromPoint(clientX, clientY)?.closest('li'))
}

interface Gesture {
  readonly axis: TimeAxis
  /** By pointer: its first and its last position in the plot. */
  readonly pointers: Map<number, { readonly first: number; readonly last: number }>
  isClick: boolean
}

/** Returns the handlers for the tracks, and the span that is being dragged over, in px. */
export function useDragZoom(
  axis: TimeAxis,
  plotX: number,
  { onClick }: { onClick: (event: PointerEvent<HTMLElement>) => void },
) {
  const gesture = useRef<Gesture | null>(null)
  const [span, setSpan] = useState<{ fromX: number; toX: number } | null>(null)
  const xOf = (event: PointerEvent<HTMLElement>): number => positionIn(event.currentTarget, event).x - plotX
  const onPointerDown = (event: PointerEvent<HTMLElement>): void => {
    const x = xOf(event)
    const isOnScrollbar = x + plotX >= event.currentTarget.clientWidth
    if (event.button !== 0 || x < -DRAG_PX || isOnScrollbar || isOnHead(event)) return
    if (event.isPrimary) gesture.current = { axis, pointers: new Map(), isClick: true }
    gesture.current?.pointers.set(event.pointerId, { first: x, last: x })
    event.currentTarget.setPointerCapture(event.pointerId)
  }
  const onPointerMove = (event: PointerEvent<HTMLElement>): void => {
    const first = gesture.current?.pointers.get(event.pointerId)?.first
    if (!gesture.current || first === undefined) return
    const { pointers } = gesture.current
    const x = Math.min(axis.width, Math.max(0, xOf(event)))
    pointers.set(event.pointerId, { first, last: x })
    gesture.current.isClick &&= pointers.size === 1 && Math.abs(x - first) < DRAG_PX
    const isDrag = pointers.size === 1 && !gesture.current.isClick
    setSpan(isDrag ? { fromX: Math.max(0, Math.min(first, x)), toX: Math.max(first, x) } : null)
    const [a, b] = pointers.values()
    if (!a || !b) return
    // Two pointers are a pinch: zoom by the change of their distance, and pan with their midpoint.
    const factor = Math.max(DRAG_PX, Math.abs(a.last - b.last)) / Math.max(DRAG_PX, Math.abs(a.first - b.first))
    rescale(gesture.current.axis, (a.first + b.first) / 2, (a.last + b.last) / 2, factor)
  }
  const onPointerCancel = (): void => {
    gesture.current = null
    setSpan(null)
  }
  const onPointerUp = (event: PointerEvent<HTMLElement>): void => {
    if (gesture.current?.isClick) onClick(event)
    else if (span && span.toX - span.fromX >= DRAG_PX)
      timelineView.setState({ zoom: windowBetween(axis, span.fromX, span.toX) })
    onPointerCancel()
  }
  return { span, onPointerDown, onPointerMove, onPointerUp, onPointerCancel }
}
