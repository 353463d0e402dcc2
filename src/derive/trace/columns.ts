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
   * Index of the last entry ≤ value among ascending entries, or -1. The general `lastAtMost` sees many kinds of arrays
   * and is slower for that; a frame searches thousands of times.
   */
  lastAtMost(value: number): number {
    const { data } = this
    let after = 0
    for (let high = this.length; after < high;) {
      const middle = (after + high) >> 1
      if ((data[middle] as number) <= value) after = middle + 1
      else high = middle
    }
    return after - 1
  }

  /** The entries must be ascending. */
  includes(value: number): boolean {
    return this.at(this.lastAtMost(value)) === value
  }
}
