/**
 * Checksum of a trace up to a record (`ordinal` is its index). A shared URL stores the checksum to detect that the run
 * now replays differently. It covers events, times, components and causes, but no bodies or hints for display. Strings
 * are hashed by content, so that the checksum does not depend on their index in the string table.
 */
import { hashText } from '#base/rng.ts'
import { FLAG_TIMER_EVENT_MASK, FLAG_TIMER_EVENT_SHIFT } from '../trace/chunk.ts'
import { RECORD } from '../trace/records.ts'
import type { TraceStore } from '../trace/store.ts'

/**
 * The meaning of a record's `link` depends on its type. For these types it is the index of a string, which we hash.
 * Refused actions have a string there too, but adding them would change the checksums of existing URLs.
 */
const TYPES_WITH_STRING_LINK = new Set<number>([RECORD.state, RECORD.task])

/** Number of records in a block. The hash at the end of each block is cached. */
const BLOCK_SIZE = 4096
const INITIAL_HASH = 0x811c9dc5
const NAN_BITS = 0x7fc00000

function mixHash(hash: number, word: number): number {
  const h = Math.imul(hash ^ word, 0x9e3779b1)
  return h ^ (h >>> 15)
}

/** Hashes the low and high 32 bits of a whole number; NaN differs from every number. */
function mixNumber(hash: number, value: number): number {
  if (Number.isNaN(value)) return mixHash(hash, NAN_BITS)
  return mixHash(mixHash(hash, value | 0), Math.floor(value / 2 ** 32))
}

/**
 * Checksums of one trace, which may grow. After a truncation of the trace they are invalid. The first
 * query for a record costs O(records before it), about 0.1 µs each; later ones at most 4096 records.
 */
export class TraceChecksums {
  private readonly trace: TraceStore
  /** Cached hashes: entry n covers the first n blocks of records. */
  private readonly prefixHashes: number[] = [INITIAL_HASH]
  /** Hash of each interned string, by index. */
  private readonly stringHashes: number[] = []

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  /**
   * Computes cached hashes that `at` needs, for about `maxRecords` further records. Returns whether all are available.
   * For callers that must not block on a long run: call it repeatedly, with pauses.
   */
  prepare(ordinal: number, maxRecords: number): boolean {
    const end = Math.min(ordinal, this.trace.count - 1) + 1
    const fullBlocks = Math.floor(end / BLOCK_SIZE)
    const cachedBlocks = this.prefixHashes.length - 1
    const maxNewBlocks = 1 + Math.floor(maxRecords / BLOCK_SIZE) // At least one, so that every call makes progress.
    for (let block = cachedBlocks; block < Math.min(fullBlocks, cachedBlocks + maxNewBlocks); block += 1) {
      const from = block * BLOCK_SIZE
      this.prefixHashes.push(this.hashRange(this.prefixHashes[block] as number, from, from + BLOCK_SIZE))
    }
    return this.prefixHashes.length > fullBlocks
  }

  /** Checksum of the records 0 to `ordinal`, both included, as 8 hex digits; -1 stands for no records. */
  at(ordinal: number): string {
    const end = Math.min(ordinal, this.trace.count - 1) + 1
    this.prepare(ordinal, Infinity)
    const block = Math.floor(end / BLOCK_SIZE)
    const hash = this.hashRange(this.prefixHashes[block] as number, block * BLOCK_SIZE, end)
    return (hash >>> 0).toString(16).padStart(8, '0')
  }

  private hashRange(hashSoFar: number, from: number, to: number): number {
    let hash = hashSoFar
    for (let i = from; i < to; i += 1) hash = this.hashRecord(hash, i)
    return hash
  }

  private hashRecord(hashSoFar: number, i: number): number {
    const { trace } = this
    const type = trace.type[i] as number
    const link = trace.link[i] as number
    let hash = mixNumber(mixHash(hashSoFar, type), trace.at[i] as number)
    hash = mixHash(hash, this.hashString(trace.from[i] as number))
    hash = mixHash(hash, this.hashString(trace.to[i] as number))
    hash = mixHash(hash, this.hashString(trace.name[i] as number))
    hash = mixHash(hash, TYPES_WITH_STRING_LINK.has(type) ? this.hashString(link) : link)
    hash = mixNumber(mixHash(hash, trace.cause[i] as number), trace.due[i] as number)
    const timerEvent = ((trace.flags[i] as number) >> FLAG_TIMER_EVENT_SHIFT) & FLAG_TIMER_EVENT_MASK
    return mixHash(hash, timerEvent)
  }

  private hashString(index: number): number {
    if (index < 0) return 0
    return (this.stringHashes[index] ??= hashText(this.trace.text(index)))
  }
}
