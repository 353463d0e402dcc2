/** Protobuf fields of type `bytes` in JSON, that is base64. A uuid has 16 bytes. */
import { fromBase64url, toBase64url } from '#base/base64url.ts'

export function toBase64(bytes: Uint8Array): string {
  const text = toBase64url(bytes).replaceAll('-', '+').replaceAll('_', '/')
  return text.padEnd(Math.ceil(text.length / 4) * 4, '=')
}

/** Decoded bytes, or null if the text is not base64. */
export function fromBase64(text: string): Uint8Array | null {
  return fromBase64url(text.replace(/=+$/, '').replaceAll('+', '-').replaceAll('/', '_'))
}

/** Converts bytes to text; null if they are not base64 of printable ASCII. */
export function textFromBytes(base64: string): string | null {
  const text = Array.from(fromBase64(base64) ?? [], (byte) => String.fromCodePoint(byte)).join('')
  return /^[\t\n -~]+$/.test(text) ? text : null
}

/** Converts a uuid such as `12345678-1234-…` to the base64 of `TaskStatus.uuid`. */
export function uuidToBytes(uuid: string): string {
  const hex = uuid.replaceAll('-', '')
  return toBase64(Uint8Array.from({ length: 16 }, (_, i) => Number.parseInt(hex.slice(2 * i, 2 * i + 2), 16)))
}

/** Converts bytes to a uuid; null if they have another length. */
export function uuidFromBytes(text: string): string | null {
  const bytes = fromBase64(text)
  if (bytes?.length !== 16) return null
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('')
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-')
}
