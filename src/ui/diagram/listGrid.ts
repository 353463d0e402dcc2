/**
 * A chapter's element contains all its rows, also those that stand below the line of a later chapter. A grid then puts
 * lines and stretches of rows in their order:
 *
 *     grid row   element of A    element of B
 *     1          line
 *     2          stretch
 *     3                          line
 *     4                          stretch
 *     5          stretch
 */
import type { CSSProperties } from 'react'

/** Consecutive rows of one chapter, below the line of the chapter `lineId`. */
export interface ListedStretch {
  readonly id: string
  readonly chapterId: string
  readonly lineId: string
  /** Whether its chapter's heading is repeated above it. */
  readonly isContinued?: boolean | undefined
}

export interface ListGrid {
  /** For a line without a chapter, or a chapter's whole element. */
  readonly ofItem: (key: string) => CSSProperties
  /** Within its chapter's element. */
  readonly ofStretch: (stretch: ListedStretch) => CSSProperties
  /** Whether anything of another chapter stands between a chapter's line and its last row. */
  readonly isSplit: (chapterId: string) => boolean
}

/** `keys` are the list's items from top to bottom. Null if each chapter's rows follow its own line. */
export function listGridOf(keys: readonly string[], stretches: readonly ListedStretch[]): ListGrid | null {
  if (stretches.every(({ chapterId, lineId }) => chapterId === lineId)) return null
  const order = keys.flatMap((key) => [key, ...stretches.filter(({ lineId }) => lineId === key)])
  const rowOf = (item: string | ListedStretch): number => order.indexOf(item) + 1
  const ownRows = (key: string): number[] => stretches.filter(({ chapterId }) => chapterId === key).map(rowOf)
  return {
    ofItem: (key) => ({ gridRow: `${rowOf(key)} / ${Math.max(rowOf(key), ...ownRows(key)) + 1}` }),
    ofStretch: (stretch) => ({ gridRow: rowOf(stretch) - rowOf(stretch.chapterId) + 1 }),
    isSplit: (chapterId) => ownRows(chapterId).some((row) => row > rowOf(chapterId) + 1),
  }
}
