/** Positions of labels in the margin of a phone: one below the other, near their arrows. */

export interface MarginRow {
  /** Names the same message as a row with the same text. */
  readonly text: string
  readonly y: number
  /** Whether the row takes the place of others if there is no room for it. */
  readonly must?: boolean
}

/** A row with the number of arrows that it names. */
export type Counted<T> = T & { readonly count: number }

/**
 * Rows that would be too far from their arrow are counted at a near row with the same text; without one they are omitted. No row
 * that belongs above `floor` is moved below it.
 */
export function marginRows<T extends MarginRow>(rows: readonly T[], height: number, floor = Infinity): Counted<T>[] {
  const sorted = rows.toSorted((a, b) => a.y - b.y)
  const kept: Counted<T>[] = []
  const far: T[] = []
  const placeOf = (row: T): number => Math.max(row.y, (kept.at(-1)?.y ?? -Infinity) + height)
  const isFar = (row: T): boolean => placeOf(row) - row.y > height * 0.75
  for (const row of sorted) {
    if (row.must) while (isFar(row)) far.push(kept.pop() as T)
    if (isFar(row)) far.push(row)
    else kept.push({ ...row, y: placeOf(row), count: 1 })
  }
  return raised(joined(kept, far, height), height, floor)
}

/** Counts each row without a position at the nearest row with the same text. */
function joined<T extends MarginRow>(kept: readonly Counted<T>[], far: readonly T[], height: number): Counted<T>[] {
  const counts = new Map<MarginRow, number>()
  for (const { text, y } of far) {
    const near = kept
      .filter((row) => row.text === text && Math.abs(row.y - y) < 4 * height)
      .toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0]
    if (near) counts.set(near, (counts.get(near) ?? 1) + 1)
  }
  return kept.map((row) => ({ ...row, count: counts.get(row) ?? 1 }))
}

/** Places labels that were pushed below the floor onto it, and moves the ones above upwards. */
function raised<T extends MarginRow>(rows: readonly T[], height: number, floor: number): T[] {
  let lowest = floor
  return rows
    .toReversed()
    .map((row) => {
      if (row.y > floor + height) return row
      const y = Math.min(row.y, lowest)
      lowest = y - height
      return { ...row, y }
    })
    .toReversed()
}
