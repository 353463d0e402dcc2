/**
 * Reads the instances of a large app from their log. Listing them in each `AppPoint` would take quadratic space, so the
 * scheduler logs only the changes. A point's value is a position in the list, and its body is the `AppTask` that now
 * stands there. A point without a body removes the entry.
 */
import { getOrAdd } from '#base/collections.ts'
import type { AppTask } from './series.ts'
import type { Series, TraceStore } from './store.ts'

/** An `AppPoint` holds this many entries itself. */
export const MAX_INLINE_TASKS = 100

/** A point with this value empties the list. Every log begins with one. */
export const CLEAR_LIST = -1

/** A scheduler's id is that of its component: two may share a framework. */
export const instancesSeries = (scheduler: string, app: string): string => `instances/${scheduler}/${app}`

interface Reader {
  readonly truncationCount: number
  /** The decoded bodies, by the index of their point. */
  readonly bodies: Map<number, AppTask | null>
  /** The index of the last point that is applied to `entries`. */
  index: number
  entries: (AppTask | null)[]
}

const readers = new WeakMap<Series, Reader>()

function readerOf({ truncationCount }: TraceStore, log: Series): Reader {
  const cached = readers.get(log)
  if (cached?.truncationCount === truncationCount) return cached
  const reader: Reader = { truncationCount, bodies: new Map(), index: -1, entries: [] }
  readers.set(log, reader)
  return reader
}

/** The list after the log's point at `index`. */
export function readInstanceLog(trace: TraceStore, log: Series, index: number): readonly AppTask[] {
  const reader = readerOf(trace, log)
  // We go on from the last call, unless that was later or the list has been emptied since.
  let start = index
  while (start !== reader.index && log.values[start] !== CLEAR_LIST) start -= 1
  if (start !== reader.index) reader.entries = []
  const newestPoints = new Map<number, number>()
  for (let k = start + 1; k <= index; k += 1) newestPoints.set(log.values[k] as number, k)
  for (const [position, k] of newestPoints)
    reader.entries[position] = getOrAdd(reader.bodies, k, () => trace.pointBody(log, k) as AppTask | null)
  reader.index = index
  return reader.entries.filter((entry) => entry !== null)
}
