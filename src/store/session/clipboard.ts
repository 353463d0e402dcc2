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
