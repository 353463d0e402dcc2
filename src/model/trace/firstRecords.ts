/** File format for the precomputed start of a built-in scenario's trace, which is shown while the simulator loads. */
import { bytesOfText, decodeText } from '#base/platform.ts'
import type { TraceChunk } from './chunk.ts'

export interface FirstRecords {
  /** The document, as the page sends it to the worker. */
  readonly text: string
  readonly chunk: TraceChunk
  /** The records are complete up to this time. */
  readonly aheadMs: number
}

const ARRAY_TYPES = { Float64Array, Int32Array, Uint32Array, Uint16Array, Uint8Array }

interface PackedColumn {
  readonly column: keyof typeof ARRAY_TYPES
  /** Null stands for NaN. */
  readonly values: readonly (number | null)[]
}

const isPacked = (value: unknown): value is PackedColumn => value instanceof Object && 'column' in value

/** `arena`, the UTF-8 bytes of all message bodies, is written as text, which compresses far better than numbers. */
export function printFirstRecords(first: FirstRecords): string {
  return JSON.stringify(first, (key, value: unknown) => {
    if (value instanceof Uint8Array && key === 'arena') return decodeText(value, 0, value.length)
    const type = Object.values(ARRAY_TYPES).find((one) => value instanceof one)
    return type && value instanceof type ? { column: type.name, values: [...value] } : value
  })
}

export function parseFirstRecords(text: string): FirstRecords {
  return JSON.parse(text, (key, value: unknown) => {
    if (typeof value === 'string' && key === 'arena') return bytesOfText(value)
    return isPacked(value) ? new ARRAY_TYPES[value.column](value.values.map((one) => one ?? Number.NaN)) : value
  })
}
