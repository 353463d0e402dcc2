/**
 * Copies text to the clipboard. The Clipboard API exists only on https and localhost; on plain http, the text is copied
 * from a selected field.
 */

/** Resolves to whether the text was copied. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    return copyViaTextarea(text)
  }
}

/**
 * Copies a text that is still being made; null leaves the clipboard as it is. Call this before any `await`: Safari
 * allows a write only during the user's gesture.
 */
export async function copyPendingText(pending: Promise<string | null>): Promise<boolean> {
  const toBlob = async (): Promise<Blob> => {
    const text = await pending
    if (text === null) throw new Error('there is nothing to copy')
    return new Blob([text], { type: 'text/plain' })
  }
  const blob = toBlob()
  blob.catch(() => null) // A browser without `ClipboardItem` never awaits it.
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })])
    return true
  } catch {
    const text = await pending
    return text !== null && copyText(text)
  }
}

/** Puts the field into the open dialog, if any: elements outside a modal dialog are inert and cannot be selected. */
function copyViaTextarea(text: string): boolean {
  const focused = document.activeElement
  const field = document.createElement('textarea')
  field.value = text
  field.readOnly = true
  field.setAttribute('aria-hidden', 'true')
  field.style.cssText = 'position: fixed; inset-inline-start: 0; top: 0; opacity: 0; pointer-events: none'
  const place = focused?.closest('[role="dialog"]') ?? document.querySelector('[role="dialog"]') ?? document.body
  place.append(field)
  field.select()
  // Deprecated, but the only way to copy on plain http.
  const isCopied = document.execCommand('copy')
  field.remove()
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true })
  return isCopied
}
