/** Compression of links with the browser's raw deflate. */
import { joinBytes } from '#model/import/input.ts'

async function transformBytes(bytes: Uint8Array, through: GenericTransformStream, limit: number): Promise<Uint8Array> {
  const reader = new Blob([bytes as BlobPart]).stream().pipeThrough<Uint8Array<ArrayBuffer>>(through).getReader()
  const parts: Uint8Array[] = []
  let size = 0
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    size += read.value.length
    if (size > limit) {
      await reader.cancel()
      throw new RangeError(`more than ${limit} bytes`)
    }
    parts.push(read.value)
  }
  return joinBytes(parts)
}

export function deflate(bytes: Uint8Array): Promise<Uint8Array> {
  return transformBytes(bytes, new CompressionStream('deflate-raw'), Infinity)
}

/**
 * Decompresses bytes. Rejects with a `RangeError` once the output exceeds `limit` bytes, and with another error if the
 * data is damaged.
 */
export function inflate(bytes: Uint8Array, limit: number): Promise<Uint8Array> {
  return transformBytes(bytes, new DecompressionStream('deflate-raw'), limit)
}
