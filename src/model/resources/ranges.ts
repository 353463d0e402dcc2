/** Sets of numbers, such as ports, as lists of inclusive ranges. Source: values.cpp. */
export type Range = readonly [low: number, high: number]

/** Sorts ranges and merges overlapping and adjacent ones. */
export function mergeRanges(ranges: readonly Range[]): readonly Range[] {
  const merged: [number, number][] = []
  for (const [low, high] of ranges.toSorted((a, b) => a[0] - b[0])) {
    const last = merged.at(-1)
    if (last && low <= last[1] + 1) last[1] = Math.max(last[1], high)
    else merged.push([low, high])
  }
  return merged
}

/** Sorts and merges ranges only if they overlap or are out of order, which saves a copy in the usual case. */
function sorted(ranges: readonly Range[]): readonly Range[] {
  for (let i = 1; i < ranges.length; i += 1)
    if ((ranges[i] as Range)[0] <= (ranges[i - 1] as Range)[1]) return mergeRanges(ranges)
  return ranges
}

/** Subtracts ranges in one pass over both lists: an agent with thousands of tasks has thousands of ranges in use. */
export function subtractRanges(from: readonly Range[], taken: readonly Range[]): readonly Range[] {
  const holes = sorted(taken)
  const rest: Range[] = []
  let holeIndex = 0
  for (const [low, high] of sorted(from)) {
    let start = low // The part of this range before `start` is done.
    for (; holeIndex < holes.length; holeIndex += 1) {
      const [holeLow, holeHigh] = holes[holeIndex] as Range
      if (holeLow > high) break
      if (holeLow > start) rest.push([start, holeLow - 1])
      start = Math.max(start, holeHigh + 1)
      if (holeHigh > high) break // The hole may reach into the next range.
    }
    if (start <= high) rest.push([start, high])
  }
  return rest
}

/** Adjacent ranges of `whole` must be merged already, because each range of `part` is looked for in a single one. */
export function containsRanges(whole: readonly Range[], part: readonly Range[]): boolean {
  const candidates = sorted(whole)
  let i = 0
  return sorted(part).every(([low, high]) => {
    while (i < candidates.length && (candidates[i] as Range)[1] < low) i += 1
    const candidate = candidates[i]
    return candidate !== undefined && candidate[0] <= low && high <= candidate[1]
  })
}

export function sizeOfRanges(ranges: readonly Range[]): number {
  return ranges.reduce((sum, [low, high]) => sum + high - low + 1, 0)
}
