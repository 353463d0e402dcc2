/** Unpacks gzip with the platform's DecompressionStream: a diagnostics bundle stores the master's state that way. */
import { joinBytes, UnreadableFileError } from './input.ts'
import { type Source, splitIntoMembers } from './gzipMembers.ts'
import { PaddedInput } from './gzipPadding.ts'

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

type ZlibError = { readonly code?: string; readonly cause?: ZlibError }

/** The unpacked bytes, or null if there are more than `limit`. */
export async function gunzip(bytes: Uint8Array, limit: number): Promise<Uint8Array | null> {
  // The size at the end of the file cannot be trusted: in a truncated file, those bytes are random.
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of gunzipStream([bytes])) {
    if ((size += chunk.length) > limit) return null
    chunks.push(chunk)
  }
  return joinBytes(chunks)
}

/** Unpacks a stream piece by piece. `cat *.gz` gives several members, of which a DecompressionStream reads only one. */
export async function* gunzipStream(source: Source): AsyncGenerator<Uint8Array> {
  for await (const member of splitIntoMembers(source)) yield* gunzippedMember(member)
}

async function* gunzippedMember(source: Source): AsyncGenerator<Uint8Array> {
  const input = new PaddedInput()
  const reader = startUnpacking(input.pieces(source))
  let size = 0
  try {
    for (let next = await reader.read(); next.value; next = await reader.read()) {
      size += next.value.length
      yield next.value
    }
  } catch (error) {
    // Zero padding after a complete file is harmless, unless Node reports a wrong checksum (Z_DATA_ERROR).
    const { code } = (error as ZlibError).cause ?? (error as ZlibError)
    if (code === 'Z_DATA_ERROR' || !input.isCompleteAndPadded(size)) throw new UnreadableFileError({ why: 'damaged' })
  } finally {
    await reader.cancel().catch(() => undefined)
  }
}

/** Feeds a new DecompressionStream in the background, and returns its reader, which also reports the source's errors. */
function startUnpacking(source: Source) {
  const { readable, writable } = new (globalThis as unknown as Platform).DecompressionStream('gzip')
  const writer = writable.getWriter()
  const feed = async (): Promise<void> => {
    for await (const bytes of source) await writer.write(bytes)
    await writer.close()
  }
  feed().catch((error: unknown) => writer.abort(error).catch(() => undefined))
  return readable.getReader()
}
