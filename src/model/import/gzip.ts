/** Unpacks gzip with the platform's DecompressionStream: a diagnostics bundle stores the master's state that way. */
import { joinBytes, UnreadableFile } from './input.ts'

/** The part of the stream that is used here. The ES2023 types lack it. */
interface Platform {
  readonly DecompressionStream: new (format: 'gzip') => {
    readonly writable: {
      getWriter(): {
        write(bytes: Uint8Array): Promise<void>
        close(): Promise<void>
        abort(reason: unknown): Promise<void>
      }
    }
    readonly readable: { getReader(): { read(): Promise<{ value?: Uint8Array }>; cancel(): Promise<void> } }
  }
}

/** A browser unpacks each piece at once, and a piece can grow a thousandfold. */
const PIECE = 1 << 14
/** The most that deflate can reach. */
const MAX_RATIO = 1032

/** Unpacks a stream piece by piece. */
export async function* gunzipped(source: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const { readable, writable } = new (globalThis as unknown as Platform).DecompressionStream('gzip')
  const [reader, writer] = [readable.getReader(), writable.getWriter()]
  const feed = async (): Promise<void> => {
    for await (const bytes of source)
      for (let at = 0; at < bytes.length; at += PIECE) await writer.write(bytes.subarray(at, at + PIECE))
    await writer.close()
  }
  // The reader reports the error.
  feed().catch((error: unknown) => writer.abort(error).catch(() => undefined))
  try {
    for (;;) {
      const { value } = await reader.read().catch(() => {
        throw new UnreadableFile({ why: 'damaged' })
      })
      if (!value) return
      yield value
    }
  } finally {
    await reader.cancel().catch(() => undefined)
  }
}

/** The unpacked bytes, or null if there are more than `limit`. */
export async function gunzip(bytes: Uint8Array, limit: number): Promise<Uint8Array | null> {
  // The last four bytes state the size, which allows a quick refusal. In a truncated file they are arbitrary.
  const stated = bytes.subarray(-4).reduceRight((size, byte) => size * 256 + byte, 0)
  if (stated > limit && stated <= bytes.length * MAX_RATIO) return null
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of gunzipped([bytes])) {
    if ((size += chunk.length) > limit) return null
    chunks.push(chunk)
  }
  return joinBytes(chunks)
}
