/** Follows causes and effects through the trace. `trace.cause[i]` is the index (ordinal) of record i's cause. */
import type { TraceStore } from '#model/trace/store.ts'

const MAX_CAUSES = 2000
const MAX_SEARCHED = 50_000

/** Ordinals of the record and all its causes, newest first. A record has one cause, so this is a path. */
export function causeChainOf(trace: TraceStore, ordinal: number): number[] {
  const path: number[] = []
  for (let i = ordinal; i >= 0 && path.length < MAX_CAUSES; i = trace.cause[i] as number) path.push(i)
  return path
}

/** Ordinals of the record and all its effects up to the record `until`, ascending. */
export function allEffectsOf(trace: TraceStore, ordinal: number, until: number): number[] {
  const found = [ordinal]
  const known = new Set(found)
  const last = Math.min(trace.count - 1, until, ordinal + MAX_SEARCHED)
  for (let i = ordinal + 1; i <= last; i += 1) {
    if (!known.has(trace.cause[i] as number)) continue
    known.add(i)
    found.push(i)
  }
  return found
}
