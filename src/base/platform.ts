/**
 * Pure functions of the platform that the ES2023 types lack but Node and every browser have. None has side effects
 * outside the program.
 */
interface PurePlatform {
  readonly TextEncoder: new () => {
    encode(text: string): Uint8Array
    encodeInto(text: string, target: Uint8Array): { readonly written: number }
  }
  readonly TextDecoder: new (label: string, options?: { ignoreBOM: boolean; fatal?: boolean }) => Decoder
  readonly URLSearchParams: new (query: string) => Iterable<[name: string, value: string]>
  structuredClone<T>(value: T): T
  btoa(binary: string): string
  atob(base64: string): string
}

export interface Decoder {
  decode(bytes: Uint8Array, options?: { stream: boolean }): string
}

export const platform = globalThis as unknown as PurePlatform // -- the ES2023 types lack these members

/** A deep copy of plain data: objects, arrays, maps, sets, typed arrays. */
export function cloneData<T>(value: T): T {
  return platform.structuredClone(value)
}

const encoder = new platform.TextEncoder()

export const bytesOfText = (text: string): Uint8Array => encoder.encode(text)

/**
 * Writes `text` as UTF-8 at `offset` and returns the offset after it. The target must have room: 3 bytes per UTF-16
 * unit.
 */
export function encodeText(target: Uint8Array, offset: number, text: string): number {
  return offset + encoder.encodeInto(text, offset === 0 ? target : target.subarray(offset)).written
}

const decoder = new platform.TextDecoder('utf-8', { ignoreBOM: true })

/** Reads well-formed UTF-8 between two offsets. */
export function decodeText(source: Uint8Array, start: number, end: number): string {
  return decoder.decode(source.subarray(start, end))
}

/** A decoder for an encoding such as `utf-16le`. It drops a byte order mark and replaces malformed bytes. */
export const decoderOf = (encoding: string): Decoder => new platform.TextDecoder(encoding)

const strictDecoder = new platform.TextDecoder('utf-8', { ignoreBOM: true, fatal: true })

/** Null if the bytes are not well-formed UTF-8. */
export function decodeStrictly(bytes: Uint8Array): string | null {
  try {
    return strictDecoder.decode(bytes)
  } catch {
    return null
  }
}
