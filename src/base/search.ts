/** Binary search in sorted data. */

/**
 * First index in [low, high) for which `holds` is false, or `high`. `holds` must be true up to some index and false
 * after it.
 */
export function partitionPoint(low: number, high: number, holds: (index: number) => boolean): number {
  let [from, to] = [low, high]
  while (from < to) {
    const mid = Math.floor((from + to) / 2)
    if (holds(mid)) from = mid + 1
    else to = mid
  }
  return from
}

/** Index of the last entry ≤ value among the first `length` entries of an ascending list, or -1. */
export function lastAtMost(sorted: ArrayLike<number>, value: number, length: number = sorted.length): number {
  let low = 0
  let high = length
  while (low < high) {
    const mid = (low + high) >> 1
    if ((sorted[mid] as number) <= value) low = mid + 1
    else high = mid
  }
  return low - 1
}
