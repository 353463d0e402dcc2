/** The address of the page in links for other people. A trainer who works on localhost sets the public one. */
import { readVersioned, type LocalStorage, writeVersioned } from '../persistence/versioned.ts'
import { HAS_SHAREABLE_ADDRESS } from '../standalone.ts'

const KEY = 'mesoscope.address'
const VERSION = 1
const MAX_LENGTH = 200

/** Whether only the machine itself can open this address. */
export function isLocalAddress(address: string): boolean {
  const { protocol, hostname } = new URL(address)
  return protocol === 'file:' || /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(hostname)
}

/** The page's address in a typed text, without credentials, query and fragment; null unless it is http or https. */
export function parseAddress(text: string): string | null {
  const typed = text.trim()
  if (typed === '' || typed.length > MAX_LENGTH || /\s/.test(typed)) return null
  // The lookahead keeps `host:8080` from counting as a scheme.
  const hasScheme = /^[a-z][a-z\d+-]*:(?!\d+(?:\/|$))/i.test(typed)
  // A laptop in a classroom has no certificate.
  const scheme = /^(?:\d+(?:\.\d+){3}|[\w-]+\.local)(?:[:/]|$)/.test(typed) ? 'http' : 'https'
  try {
    const { protocol, origin, pathname } = new URL(hasScheme ? typed : `${scheme}://${typed}`)
    return protocol === 'http:' || protocol === 'https:' ? `${origin}${pathname}` : null
  } catch {
    return null
  }
}

/** The text that the user typed, or empty. */
export function readPublicAddress(storage: LocalStorage): string {
  const address = readVersioned(storage, KEY, VERSION)?.['address']
  return typeof address === 'string' ? address : ''
}

export function savePublicAddress(storage: LocalStorage, address: string): void {
  writeVersioned(storage, KEY, VERSION, { address: address.slice(0, MAX_LENGTH) })
}

/**
 * The URL before a shared link's fragment. A page on localhost uses the public address instead of its own. The
 * standalone page has no other, so it gets null until the user enters one.
 */
export function sharedAddress(
  typed: string,
  { origin, pathname }: Pick<Location, 'origin' | 'pathname'>,
): string | null {
  if (!HAS_SHAREABLE_ADDRESS) return parseAddress(typed)
  const own = `${origin}${pathname}`
  return (isLocalAddress(own) ? parseAddress(typed) : null) ?? own
}
