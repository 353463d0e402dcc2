/**
 * Chooses which chapter (an episode of the run, such as a launch) is open, and which caption explains it to the user.
 *
 * All captions come from the Overview, the least detailed diagram. It has one for each row, and one that sums up each
 * chapter. An ordinal is the index of a trace record. A row's `completeOrdinal` is the record at which its message
 * arrives, or Infinity while the message is in flight. A stop is a record at which the Next and Back buttons land.
 */
import type { Caption, Chapter, Overview, OverviewRow } from '#derive/overview/chapter.ts'

export interface OpenChapter {
  readonly chapter: Chapter
  /** The row that the caption explains; null if the caption sums up the whole chapter. */
  readonly current: OverviewRow | null
  /** The row of the record that the user has selected. */
  readonly selected: OverviewRow | null
  readonly caption: Caption
}

/** Where the user is in the run. */
export interface Position {
  /** The last record that is shown. */
  readonly ordinal: number
  /** Whether the message that arrives at `ordinal` is being animated. */
  readonly isFlying?: boolean
  /** Whether playback has paused automatically here. False if the user paused it. */
  readonly isPaused?: boolean
  /** Whether the view is more detailed than the Overview, so that several steps pass through one Overview row. */
  readonly hasFinerSteps?: boolean
  /** The ordinal of the record that the user has selected. */
  readonly selectedRecord?: number | null
  /** Id of the row that the user clicked last: several rows can stand for the selected record. */
  readonly clickedRow?: string | null
}

/** Beyond so many records, a detailed view shows the chapter's summary, as building the rows would slow each step. */
const MAX_CHAPTER_RECORDS = 20_000

/**
 * The chapter that is open unless the user opens another. A run that begins from a real cluster's imported state opens
 * the chapter about that import, not one about the unused offers that follow, until the user steps or acts.
 */
export function defaultChapter(overview: Overview, chapters: readonly Chapter[], ordinal: number): Chapter | undefined {
  const isIdleImport =
    chapters[0]?.kind === 'import' && chapters.every(({ kind }) => kind === 'import' || kind === 'offer')
  if (isIdleImport && !isAtStop(overview, ordinal)) return chapters[0]
  const id = overview.defaultChapterAt(ordinal)
  return chapters.find((chapter) => chapter.id === id)
}

/** Chooses the caption of the open chapter: that of one of its rows, or its summary. */
export function captionedChapter(overview: Overview, chapter: Chapter, position: Position): OpenChapter {
  const { ordinal } = position
  if (position.hasFinerSteps && ordinal - chapter.firstOrdinal > MAX_CHAPTER_RECORDS)
    return { chapter, current: null, selected: null, caption: overview.captionAt(chapter.id, ordinal) }
  const { rows: allRows, caption: summary } = overview.bodyAt(chapter.id, ordinal)
  // Where the Next button has landed, hide the rows still in flight: later presses will show them.
  const rows = isAtStop(overview, ordinal)
    ? allRows.filter(({ completeOrdinal }) => completeOrdinal <= ordinal)
    : allRows
  const selected = selectedRow(rows, position)
  const newest = position.hasFinerSteps ? rowInProgress(rows, ordinal) : arrivingRow(rows, ordinal)
  // An animated message is explained first, then the user's selection. Without either, the caption follows the newest
  // row until it is time to sum up the chapter.
  const hasOutcome = chapter.outcome !== null
  const isTimeForSummary = hasOutcome || position.isPaused
  const defaultRow = isTimeForSummary ? null : newest
  const current = position.isFlying ? newest : (selected ?? defaultRow)
  return { chapter, current, selected, caption: current ? current.caption : summary }
}

/** A record is a stop if Back leads to it from the next record. */
function isAtStop(overview: Overview, ordinal: number): boolean {
  return overview.previousStop(ordinal + 1)?.ordinal === ordinal
}

/** Of the rows that stand for the selected record, prefers the clicked one, and then a message to a text note. */
function selectedRow(rows: readonly OverviewRow[], { selectedRecord, clickedRow }: Position): OverviewRow | null {
  const found = rows.filter(({ records }) => records.includes(selectedRecord ?? -1))
  return found.find(({ id }) => id === clickedRow) ?? found.find(({ shape }) => shape !== 'note') ?? found[0] ?? null
}

/** The last row that arrives at this very record or is still in flight. */
function arrivingRow(rows: readonly OverviewRow[], ordinal: number): OverviewRow | null {
  return rows.findLast(({ completeOrdinal }) => completeOrdinal === ordinal || completeOrdinal === Infinity) ?? null
}

/** The row that a detailed view is stepping through: the one after all completed rows, or else the last. */
function rowInProgress(rows: readonly OverviewRow[], ordinal: number): OverviewRow | null {
  const lastCompleted = rows.findLastIndex(({ completeOrdinal }) => completeOrdinal < ordinal)
  return rows[lastCompleted + 1] ?? rows.at(-1) ?? null
}
