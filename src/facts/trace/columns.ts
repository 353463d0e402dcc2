/** A typed array that grows by doubling. Derived data is stored in columns, as the trace is. */
import { enlargedCopy } from '#base/collections.ts'

export class IntColumn {
  data: Int32Array
  length = 0

  constructor(capacity = 1024) {
    this.data = new Int32Array(capacity)
  }

  push(value: number): void {
    if (this.length === this.data.length) this.data = enlargedCopy(this.data, this.data.length * 2)
    this.data[this.length] = value
    this.length += 1
  }

  at(i: number): number {
    return this.data[i] as number
  }

  /**
   * Index of the last entry ≤ value among ascending entries, or -1. This repeats the search in base/search.ts, because
   * a function that sees only one kind of array runs faster, and drawing one frame takes thousands of searches.
   */
  lastAtMost(value: number): number {
    const { data } = this
    let low = 0
    for (let high = this.length; low < high;) {
      const middle = (low + high) >> 1
      if ((data[middle] as number) <= value) low = middle + 1
      else high = middle
    }
    return low - 1
  }

  /** The entries must be ascending. */
  includes(value: number): boolean {
    return this.at(this.lastAtMost(value)) === value
  }
}
