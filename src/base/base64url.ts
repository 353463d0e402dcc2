/** Base64url without padding (RFC 4648, section 5). */
import { platform } from './platform.ts'

/** Well below the number of arguments that a call may have. */
const CHUNK_BYTES = 8192

export function toBase64url(bytes: Uint8Array): string {
  let binary = ''
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES))
  return platform.btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Decodes base64url. Null if the text has a foreign letter, an impossible length or bits left over. */
export function fromBase64url(text: string): Uint8Array | null {
  if (text.length % 4 === 1 || /[^\w-]/.test(text)) return null
  const binary = platform.atob(text.replaceAll('-', '+').replaceAll('_', '/'))
  const bytes = new Uint8Array(binary.length).map((_, i) => binary.charCodeAt(i))
  return toBase64url(bytes) === text ? bytes : null
}
