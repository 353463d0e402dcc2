/** Chooses the chapter whose outcome a result tells, which is not always the one that the diagram has open. */
import type { Workload } from '../history/types.ts'
import type { Chapter } from '../overview/chapter.ts'
import type { Scan } from '../overview/scan/scan.ts'
import { isApp } from './impacts.ts'
import type { Period } from './period.ts'

export const isStuck = (chapter: Chapter | undefined): boolean =>
  chapter?.outcome === 'waiting' || chapter?.outcome === 'failing'

export function workloadOfChapter(scan: Scan, { id }: Chapter): Workload | null {
  const workload = scan.chaptersById.get(id)?.workload
  return workload?.history ?? workload?.jobParts[0]?.received?.history ?? null
}

/**
 * The open chapter may be about a round of offers or an older crash loop, or say only that an agent has joined. The
 * news is then the app that the change has left waiting, or the one whose wait it has ended.
 */
export function subjectChapter(
  scan: Scan,
  chapters: readonly Chapter[],
  { change, helped }: Period,
  open: Chapter,
): Chapter {
  const [action] = change.actions
  if (!action) return open
  const logOf = ({ id }: Chapter) => scan.chaptersById.get(id)
  const own = chapters.findLast((chapter) => logOf(chapter)?.root === action)
  const isAboutOffers = open.kind === 'offer'
  if (own && isStuck(own) && (isAboutOffers || open.id === action.id)) return own
  const isContest = isAboutOffers && !logOf(open)
  const ofHelped = helped
    .filter((workload) => !isContest || isApp(workload))
    .flatMap((workload) => chapters.findLast((chapter) => workloadOfChapter(scan, chapter) === workload) ?? [])
  const unblocked = ofHelped.findLast(({ outcome }) => outcome === 'running') ?? ofHelped.findLast(isStuck)
  const isOlder = (logOf(open)?.root.firstOrdinal ?? Infinity) < change.ordinal
  const isUnrelated = isOlder && (open.outcome === 'failing' || action.workload !== null)
  return unblocked ?? (isUnrelated && own ? own : open)
}
