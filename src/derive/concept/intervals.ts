/**
 * Intervals such as offers, added in order of their begin. An end may become
 * known later, so it is read when needed. A block whose intervals have all ended is skipped by its latest end.
 */
import { lastAtMost } from '#base/search.ts'

const BLOCK_BITS = 6
const BLOCK = 1 << BLOCK_BITS

export class Intervals<T> {
  private readonly items: T[] = []
  private readonly starts: number[] = []
  /** Latest end within each block, or NaN while one of its intervals has no end. */
  private readonly latest: number[] = []
  private readonly endOf: (item: T) => number

  /** `endOf` returns the end of an item, or Infinity while it has none. */
  constructor(endOf: (item: T) => number) {
    this.endOf = endOf
  }

  add(start: number, item: T): void {
    if (this.items.length % BLOCK === 0) this.latest.push(Number.NaN)
    this.items.push(item)
    this.starts.push(start)
  }

  /** The items that have begun at a point and end after it. Cost: the blocks before the point, and the hits. */
  at(point: number): readonly T[] {
    const stop = lastAtMost(this.starts, point) + 1
    const found: T[] = []
    for (let first = 0; first < stop; first += BLOCK) {
      if (this.latestEnd(first >> BLOCK_BITS) <= point) continue
      found.push(...this.items.slice(first, Math.min(stop, first + BLOCK)).filter((item) => this.endOf(item) > point))
    }
    return found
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
}
