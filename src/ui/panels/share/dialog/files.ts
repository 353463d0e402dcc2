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

/** Creates a file name from a title: letters and digits, separated by `-`. */
export function fileName(title: string, fallback = 'scenario'): string {
  const plain = title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
  return plain.slice(0, 60) || fallback
}
