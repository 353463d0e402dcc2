/**
 * Intervals that are found by overlap: offers, filters, update streams. They are sorted by begin. An end may become
 * known later, so it is read when needed. A block whose intervals have all ended is skipped by its latest end.
 */
import { lastAtMost } from '#base/search.ts'

const BLOCK_BITS = 6
const BLOCK = 1 << BLOCK_BITS

export class Intervals<T> {
  readonly items: T[] = []
  private readonly starts: number[] = []
  /** Latest end within each block, or NaN while one of its intervals has no end. */
  private readonly latest: number[] = []
  private readonly endOf: (item: T) => number

  /** `endOf` returns the end of an item, or Infinity while it has none. */
  constructor(endOf: (item: T) => number) {
    this.endOf = endOf
  }

  /** Begin of the i-th interval. */
  start(i: number): number {
    return this.starts[i] as number
  }

  add(start: number, item: T): void {
    if (this.items.length % BLOCK === 0) this.latest.push(Number.NaN)
    this.items.push(item)
    this.starts.push(start)
  }

  /**
   * Calls `found` for each interval that overlaps [from, to], in order of begin, until it returns `false`. Cost:
   * blocks before `to` + hits.
   */
  overlapping(from: number, to: number, found: (item: T, start: number, end: number, index: number) => unknown): void {
    const stop = this.firstAfter(to)
    for (let block = 0; block << BLOCK_BITS < stop; block += 1) {
      if (this.latestEnd(block) < from) continue
      const last = Math.min(stop, (block + 1) << BLOCK_BITS)
      for (let i = block << BLOCK_BITS; i < last; i += 1) {
        const item = this.items[i] as T
        const end = this.endOf(item)
        if (end >= from && found(item, this.starts[i] as number, end, i) === false) return
      }
    }
  }

  private latestEnd(block: number): number {
    const known = this.latest[block] as number
    if (!Number.isNaN(known)) return known
    const first = block << BLOCK_BITS
    if (first + BLOCK > this.items.length) return Infinity
    let latest = -Infinity
    for (let i = first; i < first + BLOCK && latest < Infinity; i += 1)
      latest = Math.max(latest, this.endOf(this.items[i] as T))
    if (latest < Infinity) this.latest[block] = latest
    return latest
  }

  private firstAfter(value: number): number {
    return lastAtMost(this.starts, value) + 1
  }
}
