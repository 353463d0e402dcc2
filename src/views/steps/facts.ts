/** What an explanation can know about one message or timer. */
import { getOrAdd } from '#base/collections.ts'
import { isPlainObject } from '#base/json.ts'
import type { TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'

export interface Facts {
  readonly run: RunIndex
  /** A `sent` or `timer` record. */
  readonly record: number
  readonly cursor: number
  /** The message's delivery, if that has happened by the cursor. */
  readonly arrival: number | null
  /** Sender and receiver, or the timer's owner. */
  readonly ends: readonly TraceParticipant[]
  /** The plain values of a key in the body; undefined without that key. */
  readonly all: (key: string) => readonly unknown[] | undefined
  /** The first of them as text, or ''. */
  readonly text: (key: string) => string
}

/** Users choose the keys within these, and the values may be secret. */
const USER_DATA: ReadonlySet<string> = new Set(['env', 'environment', 'labels', 'attributes', 'secrets'])

/** Searches level by level, and keeps for each key the values of the first level that has it. */
function valuesByKey(body: unknown): ReadonlyMap<string, readonly unknown[]> {
  const found = new Map<string, unknown[]>()
  for (let level = [body].filter(isPlainObject); level.length > 0;) {
    const above = new Set(found.keys())
    const below: typeof level = []
    for (const [key, member] of level.flatMap((object) => Object.entries(object))) {
      // An executor's own resources would hide those of its tasks, which lie deeper.
      if (key === 'executor' && isPlainObject(member)) {
        below.push({ executorId: member['executorId'] })
        continue
      }
      const values: unknown[] = Array.isArray(member) ? member : [member]
      if (USER_DATA.has(key) || member === null) continue
      if (values.some(isPlainObject)) below.push(...values.filter(isPlainObject))
      else if (!above.has(key)) getOrAdd(found, key, () => []).push(...values)
    }
    level = below
  }
  return found
}

export function factsOf(run: RunIndex, record: number, cursor: number): Facts {
  const isMessage = run.isSent(record)
  const end = isMessage && run.hasEndedBy(record, cursor) ? run.arrivalOrLossOf(record) : null
  const values = valuesByKey(isMessage ? run.trace.body(record) : null)
  return {
    run,
    record,
    cursor,
    arrival: end !== null && run.trace.typeOf(end) === 'delivered' ? end : null,
    ends: isMessage ? [run.from(record), run.to(record)] : [run.from(record)],
    all: (key) => values.get(key),
    text: (key) => String(values.get(key)?.[0] ?? ''),
  }
}
