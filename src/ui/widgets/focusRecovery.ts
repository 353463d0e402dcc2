/**
 * Moves the focus when the focused element is removed or hidden, in the story and in the lab. The first of these gets it:
 *
 * 1. for a keyboard user, a control that has taken its place: Restart after Power off. Not within the main content,
 *    where a second Enter must not choose the next experiment or answer
 * 2. the nearest focusable element around it, such as the diagram or a dialog
 * 3. the screen's main content, marked with `data-main-focus`
 *
 * It waits for the next frame, so that a component that places the focus itself goes first.
 */
type Focusable = HTMLElement | SVGElement

const MAIN_CONTENT = '[data-main-focus]'
/** How long to wait for a screen that is still loading. */
const MAX_WAIT_FRAMES = 300

const isFocusable = (node: unknown): node is Focusable => node instanceof HTMLElement || node instanceof SVGElement

/** (`checkVisibility` would need Safari 17.4.) */
export const isRendered = (element: Element): boolean => element.getClientRects().length > 0

function focusFirst(candidates: readonly Node[]): boolean {
  return candidates.filter(isFocusable).some((candidate) => {
    if (!isRendered(candidate)) return false
    candidate.focus({ preventScroll: true })
    return document.activeElement === candidate
  })
}

/** Focuses the caption, a lesson's text or the story's current screen, or else the diagram. */
export function focusMainContent(): boolean {
  return focusFirst([...document.querySelectorAll(MAIN_CONTENT), ...document.querySelectorAll('[data-diagram]')])
}

function ancestorsOf({ parentElement }: Element): readonly Element[] {
  return parentElement ? [parentElement, ...ancestorsOf(parentElement)] : []
}

/** An open dialog places the focus itself, and an embedded page must not take it from its host. */
function isFocusTaken(lost: Element, ancestors: readonly Node[]): boolean {
  const { activeElement, body } = document
  if (activeElement !== body && activeElement !== lost) return true
  const dialog = document.querySelector('[role=dialog]')
  return (dialog !== null && !ancestors.includes(dialog)) || (window.parent !== window && !document.hasFocus())
}

/** Observes only the element and its ancestors, so that drawing elsewhere costs nothing. Returns how to stop. */
function watch(element: Focusable): () => void {
  const ancestors = ancestorsOf(element)
  const containers = ancestors.filter((ancestor) => ancestor.hasAttribute('tabindex'))
  const acceptsReplacement = element.matches('button:focus-visible') && !element.closest(MAIN_CONTENT)
  const replacements: Node[] = []
  let wasDetached = false
  let frame = 0
  const recover = (framesLeft: number): void => {
    if (!wasDetached && isRendered(element)) return document.activeElement === element ? undefined : stop()
    if (framesLeft === 0 || isFocusTaken(element, ancestors)) return stop()
    // An element that was only moved within the page gets the focus back.
    if (!focusFirst([element, ...replacements, ...containers]) && !focusMainContent()) schedule(framesLeft - 1)
  }
  const schedule = (framesLeft = MAX_WAIT_FRAMES): void => {
    cancelAnimationFrame(frame)
    frame = requestAnimationFrame(() => recover(framesLeft))
  }
  const removals = new MutationObserver((changes) => {
    if (document.activeElement === element) return
    wasDetached ||= changes.some(({ removedNodes }) => [...removedNodes].some((node) => node.contains(element)))
    // The page can change several times before the next frame.
    for (const { target, addedNodes } of changes)
      if (acceptsReplacement && target === ancestors[0]) replacements.push(...addedNodes)
    schedule()
  })
  const hiding = new ResizeObserver(([entry]) => entry?.contentRect.width === 0 && schedule())
  const onBlur = (): void => schedule()
  const stop = (): void => {
    cancelAnimationFrame(frame)
    removals.disconnect()
    hiding.disconnect()
    element.removeEventListener('blur', onBlur)
  }
  for (const ancestor of ancestors) removals.observe(ancestor, { childList: true })
  hiding.observe(element)
  element.addEventListener('blur', onBlur)
  return stop
}

let stopWatching: (() => void) | undefined

function onFocus({ target }: FocusEvent): void {
  stopWatching?.()
  if (isFocusable(target)) stopWatching = watch(target)
}

/** A second call has no effect. */
export function enableFocusRecovery(): void {
  document.addEventListener('focusin', onFocus, { capture: true })
}
