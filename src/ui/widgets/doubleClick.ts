/**
 * A button may disappear at the first click of a double click. The browser would then take the second click for a
 * double click on the text behind the button, and select that text.
 */
export function preventSelectionAfterButtonClick(): void {
  let wasFirstClickOnButton = false
  document.addEventListener('mousedown', (event) => {
    const isOnButton = event.target instanceof Element && event.target.closest('button, [role^=menuitem]') !== null
    const clickCount = event.detail
    if (clickCount === 1) wasFirstClickOnButton = isOnButton
    else if (clickCount > 1 && wasFirstClickOnButton && !isOnButton) event.preventDefault()
  })
}
