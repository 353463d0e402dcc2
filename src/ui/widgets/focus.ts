/**
 * Restores the focus when the focused element disappears. The focus never falls back to the document, where
 * keyboard navigation would start from the top.
 */
import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'

/** Temporary elements: after they close, the focus returns to the element used before them. */
const TEMPORARY = '[role=dialog], [role=menu]'

/** The element outside dialogs and menus that was focused last, or null. */
let lastPageFocus: HTMLElement | null = null

function isOnPage(target: EventTarget | null): target is HTMLElement {
  return target instanceof HTMLElement && !target.closest(TEMPORARY)
}

if (typeof document !== 'undefined') {
  document.addEventListener('focusin', ({ target }) => {
    if (isOnPage(target)) lastPageFocus = target
  })
  document.addEventListener('focusout', ({ target, relatedTarget }) => {
    if (isOnPage(target) && relatedTarget === null) lastPageFocus = null
  })
}

const DIAGRAM = '[data-diagram]'

/** Focuses the diagram, which is a single tab stop in the middle of the page. */
export function focusDiagram(): void {
  document.querySelector<HTMLElement>(DIAGRAM)?.focus({ preventScroll: true })
}

/** Focuses the caption (the text that explains the diagram), so that Tab reaches its buttons; else the diagram. */
function focusCaption(): void {
  const caption = document.querySelector<HTMLElement>('[data-caption]')
  if (caption) caption.focus({ preventScroll: true })
  else focusDiagram()
}

/** Whether the open dialog has started an action, so that the focus goes to its result. */
let hasDialogActed = false

export function focusResultAfterDialog(): void {
  hasDialogActed = true
}

/** What a closing dialog focuses: the caption after an action, else its opener or the diagram; `true`: the default. */
export function useFocusAfterDialog(): () => HTMLElement | true {
  const [opener] = useState(lastPageFocus)
  useEffect(() => void (hasDialogActed = false), [])
  return () => {
    const target = (hasDialogActed && document.querySelector<HTMLElement>('[data-caption]')) || opener
    // A hidden or removed element has no boxes. (`checkVisibility` would need Safari 17.4.)
    if (target && target.getClientRects().length > 0) return target
    return document.querySelector<HTMLElement>(DIAGRAM) ?? true
  }
}

/**
 * For components that may be removed while they contain the focus. The focus then moves to the caption if the component
 * was in the caption, in the form below it or in What if, and otherwise to the diagram.
 */
export function useRefocusOnRemoval(component: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const element = component.current
    const focus = element?.closest('[data-caption], [data-form], [data-what-if]') ? focusCaption : focusDiagram
    return () => {
      // Deferred, because the target may be hidden behind the component until this render is complete.
      if (element?.contains(document.activeElement)) queueMicrotask(focus)
    }
  }, [component])
}

/** Returns the focus to the element that had it before, if that can still take it. */
export function returnFocus(previousFocus: Element | null): void {
  if (previousFocus instanceof HTMLElement && previousFocus.isConnected && previousFocus !== document.body) {
    previousFocus.focus({ preventScroll: true })
  } else focusDiagram()
}

/** For fields that take the focus when they appear and return it when they are removed. */
export function useFocusWhileOpen(field: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const previousFocus = document.activeElement
    field.current?.focus()
    return () => {
      if (document.activeElement === document.body) returnFocus(previousFocus)
    }
  }, [field])
}
