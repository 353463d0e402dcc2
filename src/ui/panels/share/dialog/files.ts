/** Saves files that are created in the page and sent nowhere. */

/** Time for which the browser can read the saved data, ms. */
const REVOKE_AFTER_MS = 10_000

export function saveBlob(name: string, blob: Blob): void {
  const url = URL.createObjectURL(blob)
  Object.assign(document.createElement('a'), { href: url, download: name }).click()
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_AFTER_MS)
}

export function saveText(name: string, type: string, text: string): void {
  saveBlob(name, new Blob([text], { type }))
}

/** Creates a file name from a title: letters and digits of any script, separated by `-`. */
export function fileName(title: string, fallback = 'scenario'): string {
  const plain = title
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')
    .replace(/^-/, '')
  // At most 4 bytes for each character, which leaves room for an extension within the usual limit of 255 bytes.
  return Array.from(plain).slice(0, 60).join('').replace(/-$/, '') || fallback
}
