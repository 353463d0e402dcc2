/** Reads the members of a trace's records. */
import type { TraceStore } from '#model/trace/store.ts'

export function nameAt(trace: TraceStore, i: number): string {
  return trace.text(trace.name[i] as number)
}

export function fromAt(trace: TraceStore, i: number): string {
  return trace.text(trace.from[i] as number)
}

export function toAt(trace: TraceStore, i: number): string {
  return trace.text(trace.to[i] as number)
}

/** Body of the message of a `delivered` record. */
export function deliveredBody(trace: TraceStore, i: number): unknown {
  return trace.body(trace.link[i] as number)
}
