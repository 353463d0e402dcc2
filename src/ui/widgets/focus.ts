/** Returns the focus to the opener of a dialog, menu or card. `focusRecovery.ts` handles all other lost focus. */
import { type RefObject, useEffect, useState } from 'react'
import { isRendered } from './focusRecovery.ts'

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

const DIAGRAM = '[data-diagram], [data-flow] [role=listbox]'

/** Focuses the diagram, which is a single tab stop in the middle of the page. */
export function focusDiagram(): void {
  document.querySelector<HTMLElement>(DIAGRAM)?.focus({ preventScroll: true })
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
    if (target && isRendered(target)) return target
    return document.querySelector<HTMLElement>(DIAGRAM) ?? true
  }
}

/** Returns the focus to the element that had it before, if that can still take it. */
export function returnFocus(previousFocus: Element | null): void {
  if (previousFocus instanceof HTMLElement || previousFocus instanceof SVGElement)
    previousFocus.focus({ preventScroll: true })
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
