/**
 * Sliding window over consecutively numbered values, removed mostly oldest first. For tens of thousands of
 * short-lived objects: a `Map` of this size would rehash repeatedly. Plain data, so that it can be cloned.
 */
export interface SlidingWindow<T> {
  /** Values by number minus `first`; null if the value was removed. */
  readonly entries: (T | null)[]
  /** Sequence number of `entries[0]`. */
  first: number
  /** Number of removed entries at the front. */
  removedAtFront: number
  /** Number of values in the window. */
  size: number
}

/** The removed entries at the front are cut off once there are this many, and they fill half of the array. */
const COMPACT_THRESHOLD = 16_384

export function makeWindow<T>(): SlidingWindow<T> {
  return { entries: [], first: 0, removedAtFront: 0, size: 0 }
}

/** Sequence number of the next value to be added. */
export function nextNumber({ entries, first }: SlidingWindow<unknown>): number {
  return first + entries.length
}

/** Adds a value and returns its number: 0, 1, 2, … */
export function addToWindow<T>(window: SlidingWindow<T>, value: T): number {
  window.size += 1
  return window.first + window.entries.push(value) - 1
}

/** Uses up the next number for a value that is stored elsewhere. */
export function skipNumber(window: SlidingWindow<unknown>): number {
  const number = nextNumber(window)
  window.entries.push(null)
  if (window.removedAtFront === window.entries.length - 1) window.removedAtFront += 1
  return number
}

/** The value with this sequence number, or null if it was removed or not yet added. */
export function valueAt<T>({ entries, first }: SlidingWindow<T>, number: number): T | null {
  const index = number - first
  return index >= 0 && index < entries.length ? (entries[index] as T | null) : null
}

/** Removes the value with this sequence number. Does nothing if it was removed before. */
export function removeFromWindow<T>(window: SlidingWindow<T>, number: number): void {
  if (valueAt(window, number) === null) return
  const { entries } = window
  entries[number - window.first] = null
  window.size -= 1
  while (window.removedAtFront < entries.length && entries[window.removedAtFront] === null) window.removedAtFront += 1
  if (window.removedAtFront < COMPACT_THRESHOLD || 2 * window.removedAtFront < entries.length) return
  entries.splice(0, window.removedAtFront)
  window.first += window.removedAtFront
  window.removedAtFront = 0
}

/** All values of the window, oldest first. The result is a copy: values may be removed while iterating. */
export function windowValues<T>({ entries, removedAtFront }: SlidingWindow<T>): T[] {
  return entries.slice(removedAtFront).filter((value) => value !== null)
}
