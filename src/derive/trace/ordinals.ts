/** Collects the indexes (ordinals) of the trace records that match a test. `grow` reads newly arrived records. */
import type { TraceStore } from '#model/trace/store.ts'
import { IntColumn } from './columns.ts'

export class Ordinals {
  /** Ascending. */
  readonly column = new IntColumn(64)
  private read = 0
  private readonly trace: TraceStore
  private readonly matches: (ordinal: number) => boolean

  /** `matches`: whether a record is of this kind. */
  constructor(trace: TraceStore, matches: (ordinal: number) => boolean) {
    this.trace = trace
    this.matches = matches
  }

  grow(): void {
    for (let i = this.read; i < this.trace.count; i += 1) if (this.matches(i)) this.column.push(i)
    this.read = this.trace.count
  }
}
