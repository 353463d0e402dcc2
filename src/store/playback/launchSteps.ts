/** Indexes the messages of a run that are among the twelve launch steps of the DC/OS figure. Grows with the trace. */
import type { IntColumn } from '#derive/trace/columns.ts'
import { Ordinals } from '#derive/trace/ordinals.ts'
import { memoizePerTrace } from '#derive/trace/perTrace.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

export class LaunchSteps {
  private readonly sentOnes: Ordinals
  private readonly arrivals: Ordinals
  /** Ordinals of `sent` records that carry a step, ascending. */
  private readonly sent: IntColumn
  /** Ordinals of their `delivered` records, ascending. */
  private readonly arrived: IntColumn
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
    this.sentOnes = new Ordinals(trace, (i) => trace.type[i] === RECORD.sent && trace.stepOf(i) !== 0)
    this.arrivals = new Ordinals(trace, (i) => trace.type[i] === RECORD.delivered && trace.stepOf(i) !== 0)
    this.sent = this.sentOnes.column
    this.arrived = this.arrivals.column
  }

  grow(): void {
    this.sentOnes.grow()
    this.arrivals.grow()
  }

  /** Ordinal of the newest `sent` of a step at or before a record, or -1. */
  at(ordinal: number): number {
    const k = this.sent.lastAtMost(ordinal)
    return k < 0 ? -1 : this.sent.at(k)
  }

  /** Ordinal of the first arrival of `step` in the trace, or -1. */
  firstOf(step: number): number {
    for (let k = 0; k < this.arrived.length; k += 1) {
      if (this.trace.stepOf(this.arrived.at(k)) === step) return this.arrived.at(k)
    }
    return -1
  }
}

/** The memoized launch steps of a trace, up to date; rebuilt after the trace was truncated. */
export const launchStepsIn = memoizePerTrace((trace) => new LaunchSteps(trace))
