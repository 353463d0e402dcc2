/**
 * Chooses the Overview chapter that is open at the playback position, `cursor`, which is a record's index (ordinal).
 */
import type { Scan } from './scan/scan.ts'
import { settledAt } from './settled.ts'
import { previousStop } from './stops.ts'

/** The open chapter stays open for at least this much virtual time after one of its rows. */
const LINGER_MS = 1000

/** Chooses between the chapter of the user's latest action and the chapter whose diagram got the latest row. */
export function defaultOpenChapter(
  scan: Scan,
  cursor: number,
  lastRow = previousStop(scan, cursor + 1),
): string | null {
  const actionChapter = scan.chapters.findLast(
    ({ origin, visibleFromOrdinal }) => visibleFromOrdinal <= cursor && (origin === 'action' || origin === 'start'),
  )
  const rowChapter = lastRow && scan.chaptersById.get(lastRow.chapterId)
  if (!lastRow || !rowChapter) return actionChapter?.id ?? null
  const isActionChapterNewer = actionChapter !== undefined && actionChapter.firstOrdinal > rowChapter.firstOrdinal
  if (!isActionChapterNewer) return rowChapter.id
  const isActionAfterRow = actionChapter.firstOrdinal > lastRow.ordinal
  if (isActionAfterRow) return actionChapter.id
  // What a lost message does to a launch is drawn in the launch's chapter.
  if (actionChapter.action?.do === 'loseMessage' && rowChapter.workload) return rowChapter.id
  // The end of a crash loop is recognized late, and its chapter then takes over the rows of the last launch.
  const sequel = rowChapter.nextChapterAt(cursor)
  if (rowChapter.hadCrashLoop && sequel && sequel.firstOrdinal > actionChapter.firstOrdinal) return sequel.id
  // An older chapter has got a row since the action. It stays open until it has its outcome.
  const hasLingered = scan.timeOf(cursor) - scan.timeOf(lastRow.ordinal) >= LINGER_MS
  const isDone = hasLingered && (settledAt(scan, rowChapter) ?? Infinity) <= cursor
  if (!isDone) return rowChapter.id
  // The action's own chapter may report a wait that is over, so we return to the newest chapter of its workload.
  let newest = actionChapter
  while (newest.next && newest.nextChapterAt(cursor)) newest = newest.next
  return newest.id
}
