/** Makes a block draggable by mouse, pen or finger; a press without movement is left to the button's click handler. */
import { type DOMAttributes, type MouseEvent, type RefObject, useRef } from 'react'

/** Distance up to which a press counts as a click. */
const SLOP_PX = 6

interface Dragging extends DOMAttributes<HTMLElement> {
  /** Whether a click is only the end of a drag. */
  readonly endsDrag: (click: MouseEvent) => boolean
}

function isCentreInside(rect: DOMRect, { left, top, right, bottom }: DOMRect): boolean {
  const [x, y] = [(rect.left + rect.right) / 2, (rect.top + rect.bottom) / 2]
  return x > left && x < right && y > top && y < bottom
}

/** Calls `onDrop` with the block's position after a drop over the target. A null `onDrop` disables dragging. */
export function useDrag(target: RefObject<HTMLElement | null>, onDrop: ((from: DOMRect) => void) | null): Dragging {
  const start = useRef<{ readonly x: number; readonly y: number } | null>(null)
  const isDragged = useRef(false)
  const end = (element: HTMLElement): void => {
    start.current = null
    element.style.translate = ''
    delete element.dataset['dragged']
  }
  return {
    onPointerDown: (event) => {
      isDragged.current = false
      if (event.button !== 0 || !onDrop) return
      start.current = { x: event.clientX, y: event.clientY }
      event.currentTarget.setPointerCapture(event.pointerId)
    },
    onPointerMove: ({ clientX, clientY, currentTarget }) => {
      if (!start.current) return
      const [x, y] = [clientX - start.current.x, clientY - start.current.y]
      if (!isDragged.current && Math.hypot(x, y) < SLOP_PX) return
      isDragged.current = true
      currentTarget.dataset['dragged'] = ''
      currentTarget.style.translate = `${x}px ${y}px`
    },
    onPointerUp: ({ currentTarget }) => {
      const from = currentTarget.getBoundingClientRect()
      const targetRect = target.current?.getBoundingClientRect()
      if (isDragged.current && start.current && targetRect && isCentreInside(from, targetRect)) onDrop?.(from)
      end(currentTarget)
    },
    onPointerCancel: ({ currentTarget }) => end(currentTarget),
    // A click from the keyboard has the `detail` 0.
    endsDrag: ({ detail }) => detail > 0 && isDragged.current,
  }
}
