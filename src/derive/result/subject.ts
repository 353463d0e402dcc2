/** Chooses the chapter whose outcome a result tells, which is not always the one that the diagram has open. */
import type { Chapter } from '../overview/chapter.ts'
import type { Scan } from '../overview/scan/scan.ts'
import type { Change } from './change.ts'

/**
 * The open chapter may be about a round of offers, or say only that an agent has joined. The news is then the app that
 * the change has left waiting, or the one whose wait it has ended.
 */
export function subjectChapter(scan: Scan, chapters: readonly Chapter[], change: Change, open: Chapter): Chapter {
  const [action] = change.actions
  if (!action || (open.kind !== 'offer' && open.id !== action.id)) return open
  const logOf = ({ id }: Chapter) => scan.chaptersById.get(id)
  if (action.workload) {
    const own = chapters.findLast((chapter) => logOf(chapter)?.root === action)
    return own?.outcome === 'waiting' || own?.outcome === 'failing' ? own : open
  }
  const isUnblocked = (chapter: Chapter): boolean =>
    chapter.outcome === 'running' &&
    chapter.firstOrdinal > change.ordinal &&
    (logOf(chapter)?.root.firstOrdinal ?? Infinity) < change.ordinal
  const isContest = open.kind === 'offer' && !logOf(open)
  return (action.action?.do === 'addAgent' && !isContest && chapters.findLast(isUnblocked)) || open
}
