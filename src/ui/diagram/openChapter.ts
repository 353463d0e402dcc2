/**
 * Chooses the open chapter (an episode of the run) and the row that the caption text explains. Rows are those of the
 * Overview, the least detailed diagram. `ordinal` is the current trace record.
 */
import type { Caption, Chapter, Overview, OverviewRow } from '#derive/overview/chapter.ts'

export interface OpenChapter {
  readonly chapter: Chapter
  readonly rows: readonly OverviewRow[]
  /** The row that the caption explains; null if the caption sums up the whole chapter. */
  readonly current: OverviewRow | null
  readonly selected: OverviewRow | null
  readonly caption: Caption
}

export interface Position {
  readonly ordinal: number
  /** Whether a message is travelling to `ordinal`. */
  readonly isFlying?: boolean
  /** Whether playing has paused by itself here. */
  readonly isPaused?: boolean
  /** Whether the view is more detailed than the Overview, so that several steps pass through one Overview row. */
  readonly hasFinerSteps?: boolean
  readonly selectedRecord?: number | null
  /** Id of the row that the user clicked last: several rows can cite the selected record. */
  readonly clickedRow?: string | null
}

/** In a longer chapter, making the Overview's rows just for a caption would slow down each of the finer steps. */
const MAX_RECORDS = 20_000

/**
 * The chapter that is open unless the user opens another. An imported cluster shows its summary, not the idle offers
 * that follow it, until the user steps or acts.
 */
export function defaultChapter(overview: Overview, chapters: readonly Chapter[], ordinal: number): Chapter | undefined {
  const isIdleImport =
    chapters[0]?.kind === 'import' && chapters.every(({ kind }) => kind === 'import' || kind === 'offer')
  if (isIdleImport && !isAtStop(overview, ordinal)) return chapters[0]
  const id = overview.openAt(ordinal)
  return chapters.find((chapter) => chapter.id === id)
}

export function captionedChapter(overview: Overview, chapter: Chapter, position: Position): OpenChapter {
  const { ordinal } = position
  if (position.hasFinerSteps && ordinal - chapter.firstOrdinal > MAX_RECORDS)
    return { chapter, rows: [], current: null, selected: null, caption: overview.captionAt(chapter.id, ordinal) }
  const body = overview.bodyAt(chapter.id, ordinal)
  // Where the Next button has landed, hide the rows still in flight: later presses will show them.
  const rows = isAtStop(overview, ordinal)
    ? body.rows.filter(({ completeOrdinal }) => completeOrdinal <= ordinal)
    : body.rows
  const current = explainedRow(chapter, rows, position)
  return { chapter, rows, current, selected: selectedRow(rows, position), caption: (current ?? body).caption }
}

/**
 * The caption explains, in this order: the travelling message, the selected row, the newest row. It tells the whole
 * chapter instead of the newest row once the chapter has its outcome, or playing has paused by itself.
 */
function explainedRow(chapter: Chapter, rows: readonly OverviewRow[], position: Position): OverviewRow | null {
  const newest = newestRow(rows, position)
  if (position.isFlying) return newest
  const isUnderWay = chapter.outcome === null && !position.isPaused
  return selectedRow(rows, position) ?? (isUnderWay ? newest : null)
}

/** Whether the Next and Back buttons stop at this record. */
function isAtStop(overview: Overview, ordinal: number): boolean {
  return overview.previousStop(ordinal + 1)?.ordinal === ordinal
}

function selectedRow(rows: readonly OverviewRow[], { selectedRecord, clickedRow }: Position): OverviewRow | null {
  const citing = rows.filter(({ records }) => records.includes(selectedRecord ?? -1))
  return citing.find(({ id }) => id === clickedRow) ?? citing.find(({ shape }) => shape !== 'note') ?? citing[0] ?? null
}

/** The last row that has just arrived or is in flight (Infinity). With finer steps: the first such row. */
function newestRow(rows: readonly OverviewRow[], { ordinal, hasFinerSteps }: Position): OverviewRow | null {
  if (hasFinerSteps)
    return rows[rows.findLastIndex(({ completeOrdinal }) => completeOrdinal < ordinal) + 1] ?? rows.at(-1) ?? null
  return rows.findLast(({ completeOrdinal }) => completeOrdinal === ordinal || completeOrdinal === Infinity) ?? null
}
