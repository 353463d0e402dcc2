/**
 * Copies text to the clipboard. The Clipboard API exists only on https and localhost; on plain http, the text is copied
 * from a selected field.
 */

/** A link whose title is its text in chats and documents that take rich text. As plain text, it is the bare address. */
export interface TitledLink {
  readonly url: string
  readonly title: string
}

/** The content by MIME type. */
function formatsOf(content: string | TitledLink): Readonly<Record<string, string>> {
  if (typeof content === 'string') return { 'text/plain': content }
  const anchor = Object.assign(document.createElement('a'), { href: content.url, textContent: content.title })
  // Without the charset, programs on macOS read the text as Latin-1.
  return { 'text/plain': content.url, 'text/html': `<meta charset="utf-8">${anchor.outerHTML}` }
}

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
 * Copies a text or a link that is still being made; null leaves the clipboard as it is. Call this before any `await`:
 * Safari allows a write only during the user's gesture.
 */
export async function copyPending(
  pending: Promise<string | TitledLink | null>,
  { isLink = false } = {},
): Promise<boolean> {
  const toBlob = async (type: string): Promise<Blob> => {
    const content = await pending
    if (content === null) throw new Error('there is nothing to copy')
    return new Blob([formatsOf(content)[type] ?? ''], { type })
  }
  const blobs = (isLink ? ['text/plain', 'text/html'] : ['text/plain']).map((type) => [type, toBlob(type)] as const)
  for (const [, blob] of blobs) blob.catch(() => null) // A browser without `ClipboardItem` never awaits it.
  try {
    await navigator.clipboard.write([new ClipboardItem(Object.fromEntries(blobs))])
    return true
  } catch {
    const content = await pending
    if (content === null) return false
    if (typeof content === 'string') return copyText(content)
    // Some browsers allow only `writeText`.
    return copyViaTextarea(content) || copyText(content.url)
  }
}

/** Puts the field into the open dialog, if any: elements outside a modal dialog are inert and cannot be selected. */
function copyViaTextarea(content: string | TitledLink): boolean {
  const formats = formatsOf(content)
  const focused = document.activeElement
  const field = document.createElement('textarea')
  field.value = formats['text/plain'] ?? ''
  field.addEventListener('copy', (event) => {
    for (const [type, data] of Object.entries(formats)) event.clipboardData?.setData(type, data)
    event.preventDefault()
  })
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
