/** Causes and effects of a record, by the `cause` column. */
import type { TraceStore } from '#model/trace/store.ts'

/** Ordinals of the record and all its causes, newest first. A record has one cause, so this is a path. */
export function pastOf(trace: TraceStore, ordinal: number, most = 2000): number[] {
  const path: number[] = []
  for (let i = ordinal; i >= 0 && path.length < most; i = trace.cause[i] as number) path.push(i)
  return path
}

/**
 * Ordinals of the record and all its effects up to the record `until`, ascending. Cost: the records in between, at
 * most `within`.
 */
export function futureOf(trace: TraceStore, ordinal: number, until: number, within = 50_000): number[] {
  const found = [ordinal]
  const known = new Set(found)
  const last = Math.min(trace.count - 1, until, ordinal + within)
  for (let i = ordinal + 1; i <= last; i += 1) {
    if (!known.has(trace.cause[i] as number)) continue
    known.add(i)
    found.push(i)
  }
  return found
}

/** First effect of a record, used by the key for "effect"; null if there is none. @internal */
export function firstEffect(trace: TraceStore, ordinal: number, within = 50_000): number | null {
  const last = Math.min(trace.count - 1, ordinal + within)
  for (let i = ordinal + 1; i <= last; i += 1) if (trace.cause[i] === ordinal) return i
  return null
}

/**
 * The message whose delivery caused the sender to send this message, or null at the beginning of a chain. Ordinals
 * of `sent` records.
 * @internal
 */
export function causingMessage(trace: TraceStore, sent: number): number | null {
  for (let i = trace.cause[sent] as number; i >= 0; i = trace.cause[i] as number) {
    if (trace.typeOf(i) === 'delivered') return trace.link[i] as number
  }
  return null
}

/**
 * The first message caused by the delivery of a message, among those that pass the filter; null if there is none.
 * @internal
 */
export function causedMessage(
  trace: TraceStore,
  sent: number,
  passes: (ordinal: number) => boolean = () => true,
  within = 50_000,
): number | null {
  for (const i of futureOf(trace, sent, trace.count - 1, within)) {
    if (i !== sent && trace.typeOf(i) === 'sent' && passes(i)) return i
  }
  return null
}
