/**
 * Decides which rows of the sequence diagram are highlighted or dimmed, and which are scrolled into view. A row shows
 * one or more records of the run's trace. `rows.newest` is the index of the row at the playback position (cursor).
 */
import { isOverviewRow } from '#views/diagram/phases.ts'
import type { DiagramBody, DiagramRow } from '#views/diagram/types.ts'
import type { DiagramSubjects } from '#views/subjects/lessonSubject.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { Emphasis } from './drawRows.ts'
import type { ScrollTarget } from './useRowWindow.ts'

/** The reasons to highlight a row. All numbers are indexes of trace records. */
export interface Highlights {
  readonly selection?: number | null | undefined
  /** Id of the selected row, if several rows show the selected record. */
  readonly selectedRow?: string | null | undefined
  /** The records at which two compared runs first differ. Undefined if no runs are compared. */
  readonly marked?: readonly number[] | undefined
  /** The state change that the user clicked to open a state chart. Its row stays in view. */
  readonly anchor?: number | null | undefined
  /** What a guided lesson points at. Only `records` matter here. */
  readonly subjects?: (Pick<DiagramSubjects, 'records' | 'lanes'> & Partial<DiagramSubjects>) | undefined
  /** Whether the user has unfolded another chapter than the moment's. None of its rows is the current one. */
  readonly isAside?: boolean | undefined
  /** Whether the page shows a result that waits for nothing. No row is the current one then either. */
  readonly isFinished?: boolean | undefined
  /** Whether the selected row is in a chapter above. */
  readonly isLater?: boolean | undefined
  /** Matches of the search. */
  readonly matches?: ReadonlySet<number> | undefined
  /** Causes and effects of the selection. */
  readonly related?: ReadonlySet<number> | undefined
  /** Whether to dim the rows of an app or framework, because the user has highlighted another one. */
  readonly isDimmed?: ((owner: Owner | null) => boolean) | undefined
}

/** Number of rows below the newest one that stay in view. They show the messages that are still in flight. */
const IN_FLIGHT_ROWS = 3

/** `isSelectionNew`: whether the user has set or cleared the selection since the playback cursor last moved. */
export function emphasize(rows: DiagramBody, highlights: Highlights, isSelectionNew: boolean) {
  const { selectedRow: selectedRowId, matches, related, isDimmed } = highlights
  const selectedIndex = selectedIndexOf(rows, highlights)
  const [clickedStateIndex] = rowIndexesOf(rows, [highlights.anchor])
  const differenceIndexes = rowIndexesOf(rows, highlights.marked)
  const lessonIndexes = rowIndexesOf(rows, highlights.subjects?.records)
  const isComparison = highlights.marked !== undefined
  // Normally the newest row stands out as the current one, but it must not distract from a lesson or a comparison.
  const highlightsNewest = lessonIndexes.length === 0 && !isComparison && !highlights.isAside && !highlights.isFinished
  // A selected row takes its place.
  const currentIndex = highlightsNewest && selectedIndex === undefined ? rows.newest : -1

  const emphasisOf = (row: DiagramRow, index: number): Emphasis => {
    const isSelected = selectedRowId ? row.id === selectedRowId : index === selectedIndex
    const isRelated = showsAnyOf(row, related)
    const isUnrelated = related !== undefined && !isRelated
    return {
      current: index === currentIndex || lessonIndexes.includes(index),
      selected: isSelected,
      marked: differenceIndexes.includes(index),
      subject: lessonIndexes.includes(index),
      match: showsAnyOf(row, matches),
      later: highlights.isLater ?? (!isComparison && index > (selectedIndex ?? Infinity)),
      related: !isSelected && isRelated,
      dimmed: !isSelected && (isUnrelated || isDimmed?.(row.owner) === true),
    }
  }

  // What the user has just clicked comes first, then what a lesson or a comparison points at, then the newest row.
  const chooseScrollTarget = (): ScrollTarget => {
    if (clickedStateIndex !== undefined && !isComparison) return scrollTarget(rows, [clickedStateIndex], 'nearest')
    if (selectedIndex !== undefined && isSelectionNew) return scrollTarget(rows, [selectedIndex], 'nearest')
    if (lessonIndexes.length > 0) return scrollTarget(rows, lessonIndexes, 'middle')
    // In a comparison, the clicked state change counts only if no row shows the difference.
    const comparedIndex = differenceIndexes[0] ?? clickedStateIndex
    if (comparedIndex !== undefined) return scrollTarget(rows, [comparedIndex], 'middle')
    const lastInFlight = Math.min(rows.count - 1, rows.newest + IN_FLIGHT_ROWS)
    const newestTarget = scrollTarget(rows, [Math.max(0, rows.newest), lastInFlight], 'bottom')
    // If the user has just cleared the selection, the view should move as little as possible.
    return isSelectionNew ? { ...newestTarget, align: 'nearest' } : newestTarget
  }

  const strongIndex = selectedIndex ?? lessonIndexes.at(-1) ?? currentIndex
  const [strongRow] = strongIndex < 0 ? [] : rows.slice(strongIndex, strongIndex + 1)
  return { emphasisOf, target: chooseScrollTarget(), strongIndex, activeLanes: strongRow ? endsOf(strongRow) : [] }
}

/** In the Overview, a note and a message may show the same record. The id then says which of them is selected. */
function selectedIndexOf(rows: DiagramBody, { selection, selectedRow }: Highlights): number | undefined {
  const [index] = rowIndexesOf(rows, [selection])
  if (index === undefined || !selectedRow || !isOverviewRow(rows.slice(index, index + 1)[0])) return index
  const indexOfId = rows.slice(0, rows.count).findIndex(({ id }) => id === selectedRow)
  return indexOfId < 0 ? index : indexOfId
}

/** The indexes of the rows that show these records. Records without a row are skipped. */
function rowIndexesOf(rows: DiagramBody, records: readonly (number | null | undefined)[] = []): readonly number[] {
  return records.map((record) => (typeof record === 'number' ? rows.indexOf(record) : -1)).filter((index) => index >= 0)
}

function showsAnyOf(row: DiagramRow, records: ReadonlySet<number> | undefined): boolean {
  return records !== undefined && records.size > 0 && row.records.some((record) => records.has(record))
}

/** The diagram scrolls whenever `key` changes. The row count is part of it, so that new rows scroll it too. */
function scrollTarget(rows: DiagramBody, indexes: readonly number[], align: ScrollTarget['align']): ScrollTarget {
  const [from, to] = [Math.min(...indexes), Math.max(...indexes)]
  return { from, to, align, key: `${from} ${to} ${rows.count} ${align}` }
}

/** The lanes of a row's first sender and last receiver, or the one lane of a timer or note. */
function endsOf({ hops, lane }: DiagramRow): readonly string[] {
  const strong = hops.filter(({ isMuted }) => !isMuted)
  return [strong[0]?.from, strong.at(-1)?.to, lane].filter((id) => typeof id === 'string')
}
