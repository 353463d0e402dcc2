/** Puts the rows that two compared runs share at the same height, with a gap where only the other run has rows. */
import { isOverviewRow } from '#views/diagram/phases.ts'
import { forBothSides, type SideName } from '#views/compare/chapters.ts'
import { type ComparedRun, pairRows } from '#views/compare/differences.ts'
import type { DiagramRow } from '#views/diagram/types.ts'
import { layoutRows, type RowLayout } from '../../../diagram/rowStack.ts'
import { MAX_UNWINDOWED_ROWS } from '../../../diagram/useRowWindow.ts'

/** The other run at the cursor, and the id of its open chapter. */
type OtherRun = ComparedRun & { readonly chapter: string | null }

const topsOf = ({ rows }: RowLayout) => new Map(rows.map(({ row, top }) => [row, top]))

/** Both diagrams have the same columns, so each can work out where the other's rows stand. */
export function stackRowsBeside(other: OtherRun, side: SideName): typeof layoutRows {
  return (rows, context) => {
    const plain = layoutRows(rows, context)
    const ordinal = Math.min(other.ordinal, other.trace.count - 1)
    const chapter = other.diagram.chaptersAt(ordinal).find(({ id }) => id === other.chapter)
    const body = chapter && other.diagram.bodyAt(chapter.id, ordinal)
    // In a longer chapter, the positions are estimates.
    if (!body || body.count > MAX_UNWINDOWED_ROWS) return plain
    const otherRows = body.slice(0, body.count)
    const [tops, otherTops] = [topsOf(plain), topsOf(layoutRows(otherRows, { ...context, fromMs: chapter.fromMs }))]
    const gaps = new Map<DiagramRow, number>()
    let lastOffsetPx = 0
    for (const { left, right } of pairRows(forBothSides((name) => (name === side ? rows : otherRows)))) {
      const [row, partner] = side === 'left' ? [left, right] : [right, left]
      if (row.shape === 'pause' && isOverviewRow(row)) continue // It may stand beside the row above it.
      const offsetPx = (otherTops.get(partner) ?? 0) - (tops.get(row) ?? 0)
      gaps.set(row, Math.max(0, offsetPx - lastOffsetPx))
      lastOffsetPx = offsetPx
    }
    return layoutRows(rows, { ...context, gaps })
  }
}
