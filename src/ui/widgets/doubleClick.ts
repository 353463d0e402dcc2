/**
 * A button may disappear at the first click of a double click, for example with its dialog. The second click would
 * then select the text behind the button, or move the playback position to a row of the diagram.
 */
export function ignoreDoubleClicksBehindButtons(): void {
  let wasFirstClickOnButton = false
  const onMouseEvent = (event: MouseEvent): void => {
    const isOnButton = event.target instanceof Element && event.target.closest('button, [role^=menuitem]') !== null
    const clickCount = event.detail
    if (clickCount === 1 && event.type === 'mousedown') wasFirstClickOnButton = isOnButton
    if (clickCount < 2 || !wasFirstClickOnButton || isOnButton) return
    event.preventDefault()
    event.stopPropagation()
  }
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    document.addEventListener(type, onMouseEvent, { capture: true })
}
