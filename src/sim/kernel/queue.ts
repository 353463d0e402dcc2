/**
 * The simulator's event queue, ordered by due time (`at`, whole ms) and then by insertion number (`seq`). The entries
 * due in the same millisecond form one list, an `Instant`, and only the instants are in a heap, which keeps the heap
 * small. Plain data, so that a checkpoint can copy it.
 */
import { type Due, popDue, pushDue } from '#base/heap.ts'
import type { QueueEntry } from './world.ts'

interface Instant extends Due {
  /** Ordered by `seq`. Those before `head` were taken, and set to null to free them: there may be ten thousand. */
  readonly entries: (QueueEntry | null)[]
  head: number
}

export interface DueQueue {
  /** Binary heap, ordered by `at`. */
  readonly heap: Instant[]
  readonly instants: Map<number, Instant>
  /** Cache of the last look-up: consecutive entries are mostly due at the same instant. */
  lastUsed: Instant | null
  /** Number of entries. */
  size: number
}

export function makeQueue(): DueQueue {
  return { heap: [], instants: new Map(), lastUsed: null, size: 0 }
}

function instantAt(queue: DueQueue, at: number): Instant {
  if (queue.lastUsed?.at === at) return queue.lastUsed
  let instant = queue.instants.get(at)
  if (instant === undefined) {
    instant = { at, seq: 0, entries: [], head: 0 } // The heap's tie-breaker `seq` is unused: `at` is unique.
    queue.instants.set(at, instant)
    pushDue(queue.heap, instant)
  }
  queue.lastUsed = instant
  return instant
}

/** Adds an entry. Its `seq` must be higher than that of all earlier entries. */
export function putEntry(queue: DueQueue, entry: QueueEntry): void {
  instantAt(queue, entry.at).entries.push(entry)
  queue.size += 1
}

/** Returns the earliest entry without removing it. Discards emptied instants on the way. */
export function peekEntry(queue: DueQueue): QueueEntry | undefined {
  for (;;) {
    const instant = queue.heap[0]
    if (instant === undefined) return undefined
    if (instant.head < instant.entries.length) return instant.entries[instant.head] as QueueEntry
    popDue(queue.heap)
    queue.instants.delete(instant.at)
    if (queue.lastUsed === instant) queue.lastUsed = null
  }
}

/** Removes the entry that `peekEntry` returned last. */
export function dropFirst(queue: DueQueue): void {
  const instant = queue.heap[0] as Instant
  queue.size -= 1
  instant.entries[instant.head] = null
  instant.head += 1
}

/** The queued entries that match. O(n). */
export function findEntries<T extends QueueEntry>(queue: DueQueue, matches: (entry: QueueEntry) => entry is T): T[] {
  return queue.heap.flatMap(({ entries }) => entries.filter((entry): entry is T => entry !== null && matches(entry)))
}

/** Removes an entry that `findEntries` returned. */
export function removeEntry(queue: DueQueue, entry: QueueEntry): void {
  const { entries } = instantAt(queue, entry.at)
  entries.splice(entries.indexOf(entry), 1)
  queue.size -= 1
}

/** Moves a queued entry to another time. Among the entries of that instant it is ordered by its `seq`. */
export function moveEntry(queue: DueQueue, matches: (entry: QueueEntry) => boolean, at: number): boolean {
  for (const { entries } of queue.heap) {
    const found = entries.findIndex((entry) => entry !== null && matches(entry))
    if (found < 0) continue
    const [entry] = entries.splice(found, 1) as [QueueEntry]
    const target = instantAt(queue, at).entries
    const lastEarlier = target.findLastIndex((other) => other === null || other.seq <= entry.seq)
    target.splice(lastEarlier + 1, 0, { ...entry, at })
    return true
  }
  return false
}
