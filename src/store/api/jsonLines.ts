/** Exports a run's trace in the JSON Lines format. */
import { jsonLine } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** JSON lines of the records `from` to `to`, inclusive, each with a line break. */
export function traceAsJsonLines(trace: TraceStore, from: number, to: number): string {
  let text = ''
  for (let i = Math.max(0, from); i <= Math.min(to, trace.count - 1); i += 1) text += `${jsonLine(trace, i)}\n`
  return text
}
