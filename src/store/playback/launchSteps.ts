/** Indexes the messages of a run that are among the twelve launch steps of the DC/OS figure. Grows with the trace. */
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

export const LAUNCH_STEP_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const
export type LaunchStepNumber = (typeof LAUNCH_STEP_NUMBERS)[number]

export class LaunchSteps {
  private nextRecord = 0
  /** Ordinal (trace index) of the first `delivered` record of each step. */
  private readonly firstArrivals = new Map<number, number>()
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const { trace, firstArrivals } = this
    for (let i = this.nextRecord; i < trace.count; i += 1) {
      const step = trace.stepOf(i) // 1 to 12, or 0 if the record is not a launch step.
      if (step > 0 && trace.type[i] === RECORD.delivered && !firstArrivals.has(step)) firstArrivals.set(step, i)
    }
    this.nextRecord = trace.count
  }

  /** Ordinal of the first arrival of `step` in the trace, or -1. */
  firstOf(step: number): number {
    return this.firstArrivals.get(step) ?? -1
  }
}

/** The memoized launch steps of a trace, up to date; rebuilt after the trace was truncated. */
export const launchStepsIn = memoizePerTrace((trace) => new LaunchSteps(trace))
