/** The `action` records of a trace, extended with it. */
import type { Action } from '#model/scenario/document.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { IntColumn } from '../columns.ts'
import { perTrace } from '../perTrace.ts'

/** An action as stored in its record. */
export type ActionDone = Action & { readonly impossible?: string }

export class ActionIndex {
  private readonly ordinals = new IntColumn(8)
  private read = 0
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    for (let i = this.read; i < this.trace.count; i += 1)
      if (this.trace.type[i] === RECORD.action) this.ordinals.push(i)
    this.read = this.trace.count
  }

  /** Ordinals of the newest actions up to a record, newest first; at most `most`. */
  until(ordinal: number, most: number): readonly number[] {
    const last = this.ordinals.lastAtMost(ordinal)
    return Array.from({ length: Math.min(most, last + 1) }, (_, back) => this.ordinals.at(last - back))
  }

  at(ordinal: number): ActionDone {
    return this.trace.body(ordinal) as ActionDone
  }
}

export const actionIndex = perTrace((trace) => new ActionIndex(trace))
