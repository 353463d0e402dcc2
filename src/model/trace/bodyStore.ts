/** Keeps the JSON bodies of a trace's records, or of its series' points, as the UTF-8 bytes in which they arrived. */
import { assert } from '#base/assert.ts'
import { partitionPoint } from '#base/search.ts'
import { readUtf8 } from '#base/utf8.ts'
import type { TraceChunk } from './chunk.ts'

/** `count` bodies, numbered from `first`. The k-th is in `arena` from `bodyStart[k]` to `bodyStart[k + 1]`. */
type BodyChunk = Pick<TraceChunk, 'first' | 'count' | 'bodyStart' | 'arena'>

/** One body: the bytes of `arena` from `from` up to `to`. */
export type BodyBytes = { readonly arena: Uint8Array; readonly from: number; readonly to: number }

export class BodyStore {
  private chunks: BodyChunk[] = []
  private forgottenChunkCount = 0

  append(first: number, { count, bodyStart, arena }: Omit<BodyChunk, 'first'>): void {
    this.chunks.push({ first, count, bodyStart, arena })
  }

  /** The last chunk that stays may have bodies beyond `count`. They do no harm, because a later chunk wins. */
  truncate(count: number): void {
    this.chunks = this.chunks.filter(({ first }) => first < count)
  }

  /** The copy shares the bytes, which never change. */
  copy(): BodyStore {
    const copy = new BodyStore()
    copy.chunks = [...this.chunks]
    return copy
  }

  /** Frees memory by making all bodies so far empty. */
  forget(): void {
    for (; this.forgottenChunkCount < this.chunks.length; this.forgottenChunkCount += 1) {
      const { first, count } = this.chunks[this.forgottenChunkCount] as BodyChunk
      const empty = { first, count, bodyStart: new Uint32Array(count + 1), arena: new Uint8Array(0) }
      this.chunks[this.forgottenChunkCount] = empty
    }
  }

  /** Finds body `i` in the last chunk that starts at or before it. */
  bytesAt(i: number): BodyBytes {
    const { chunks } = this
    const chunk = chunks[partitionPoint(0, chunks.length, (k) => (chunks[k] as BodyChunk).first <= i) - 1]
    assert(chunk !== undefined && i - chunk.first < chunk.count, `record ${i} has an arena`)
    const k = i - chunk.first
    return { arena: chunk.arena, from: chunk.bodyStart[k] as number, to: chunk.bodyStart[k + 1] as number }
  }

  textAt(i: number, maxBytes = Infinity): string {
    const { arena, from, to } = this.bytesAt(i)
    return readUtf8(arena, from, Math.min(to, from + maxBytes))
  }
}
