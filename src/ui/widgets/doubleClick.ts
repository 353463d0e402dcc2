const OVERLAYS = '[role$=dialog], [role=menu]'
/** A phone counts two quick taps as a double tap even if they are on neighbouring buttons. */
const SAME_SPOT_PX = 30

/** What a click has hit, as it was at that time. */
function buttonOf({ target }: MouseEvent) {
  const element = target instanceof Element ? target.closest('button, [role^=menuitem]') : null
  if (!element) return null
  const name = element.getAttribute('aria-label') ?? element.textContent
  return { element, name, isInOverlay: element.closest(OVERLAYS) !== null }
}

type Hit = ReturnType<typeof buttonOf>

function mayRepeat(first: Hit, second: Hit): boolean {
  if (!first || !second) return first === second
  if (second.element.matches('[type=submit]')) return false
  if (first.element === second.element) return true
  // On the page itself, a button such as Next may be rendered anew between quick clicks.
  return first.name === second.name && !first.isInOverlay && !second.isInOverlay
}

/**
 * The first click of a double click can put something else under the pointer. The second click would then select text,
 * move the playback position, or press a button that the user has not seen yet. So it reaches only the same button.
 */
export function ignoreDoubleClicksBehindButtons(): void {
  let first: Hit = null
  let firstPress: MouseEvent | undefined
  const onMouseEvent = (event: MouseEvent): void => {
    const { detail: clickCount, clientX, clientY } = event
    const distancePx = firstPress ? Math.hypot(clientX - firstPress.clientX, clientY - firstPress.clientY) : 0
    if (event.type === 'mousedown' && (clickCount === 1 || distancePx > SAME_SPOT_PX)) {
      first = buttonOf(event)
      firstPress = event
    }
    if (clickCount < 2 || clickCount === firstPress?.detail || mayRepeat(first, buttonOf(event))) return
    event.preventDefault()
    event.stopPropagation()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    document.addEventListener(type, onMouseEvent, { capture: true })
}

/** For a button that stays after its first click, and must not act twice, such as Power off. */
export const onSingleClick =
  (run: () => unknown) =>
  ({ detail }: { readonly detail: number }): void => {
    if (detail < 2) run()
  }
