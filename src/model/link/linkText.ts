/** Finds a Mesoscope link in a text. JSON never counts as a link, even if one of its strings contains one. */

const JSON_BEGINS = /^\s*[[{"]/

/** The URL fragment from `#` on, whatever the host and path; null if the text has none. Runs in linear time. */
export function findLinkFragment(text: string): string | null {
  if (JSON_BEGINS.test(text)) return null
  const start = text.search(/#\/?[sd]\//)
  return start < 0 ? null : text.slice(start).trim()
}

/** The fragment if the whole text is a single link without blanks, else null. */
export function fragmentOfBareLink(text: string): string | null {
  const plain = text.trim()
  return /\s/.test(plain) ? null : findLinkFragment(plain)
}
