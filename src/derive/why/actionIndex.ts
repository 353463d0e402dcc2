import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** An index of the actions of a trace. Each action is read once, however often the trace grows. */
export abstract class ActionIndex {
  private read = 0
  private readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const { trace } = this
    for (let i = this.read; i < trace.count; i += 1) if (trace.type[i] === RECORD.action) this.add(i, trace.bodyText(i))
    this.read = trace.count
  }

  /** `text`: the action as JSON. Most actions contain a whole app, so only relevant ones should be parsed. */
  protected abstract add(ordinal: number, text: string): void
}
