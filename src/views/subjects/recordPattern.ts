/** Matches trace records against a lesson's patterns, such as `{ type: 'sent', where: { name: 'ACCEPT' } }`. */
import type { RecordPattern } from '#model/lesson/document.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** A wanted text that ends in `*` matches any text with that beginning. */
export function matchesValue(wanted: unknown, value: unknown): boolean {
  if (typeof wanted === 'string' && wanted.endsWith('*'))
    return typeof value === 'string' && value.startsWith(wanted.slice(0, -1))
  return wanted === value
}

/** Whether the value at the path equals `wanted`; a `*` in the path matches any entry of a list. */
function matchesPath(value: unknown, [key, ...rest]: readonly string[], wanted: unknown): boolean {
  if (key === undefined) return matchesValue(wanted, value)
  if (key === '*') return Array.isArray(value) && value.some((entry) => matchesPath(entry, rest, wanted))
  if (typeof value !== 'object' || value === null) return false
  return matchesPath((value as Readonly<Record<string, unknown>>)[key], rest, wanted)
}

/** Record types whose `name` the trace can supply without decoding the record. */
const NAMED = new Set(['sent', 'delivered', 'lost', 'timer'])

/** Whether a record matches a pattern, apart from its `nth`. Decodes the body only if type and name match. */
export function matchesRecord(trace: TraceStore, i: number, { type, where = {}, fromMs = 0 }: RecordPattern): boolean {
  if (trace.typeOf(i) !== type || (trace.at[i] as number) < fromMs) return false
  const name = where['name']
  if (typeof name === 'string' && NAMED.has(type) && !matchesValue(name, trace.nameAt(i))) return false
  const record = recordAt(trace, i)
  return Object.entries(where).every(([path, wanted]) => matchesPath(record, path.split('.'), wanted))
}
