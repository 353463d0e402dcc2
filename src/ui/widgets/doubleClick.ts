/**
 * A button may disappear at the first click of a double click, for example with its dialog or its page of a menu. The
 * second click would then select text, move the playback position, or press a button that the user has not seen yet.
 */
export function ignoreDoubleClicksBehindButtons(): void {
  let firstButton: Element | null = null
  let wasInOverlay = false
  const onMouseEvent = (event: MouseEvent): void => {
    const button = event.target instanceof Element ? event.target.closest('button, [role^=menuitem]') : null
    const isInOverlay = Boolean(button?.closest('[role$=dialog], [role=menu]'))
    const clickCount = event.detail
    if (clickCount === 1 && event.type === 'mousedown') [firstButton, wasInOverlay] = [button, isInOverlay]
    if (clickCount < 2 || !firstButton || button === firstButton) return
    // On the page itself, quick clicks must keep working on a button that is rendered anew.
    if (button && !wasInOverlay && !isInOverlay) return
    event.preventDefault()
    event.stopPropagation()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    document.addEventListener(type, onMouseEvent, { capture: true })
}

/** For a button that can appear or change at the first click of a double click, as Power off becomes Restart. */
export const onSingleClick =
  (run: () => unknown) =>
  ({ detail }: { readonly detail: number }): void => {
    if (detail < 2) run()
  }
