import { acceptedTasks } from '../context.ts'
import { countsAt, versionCreatedBy } from '../facts.ts'
import { instanceCount } from '#facts/history/census.ts'
import type { ChapterLog } from '../scan/types.ts'

/**
 * The offer with which an upgrade launches its last instances; Infinity until they are accepted, and for any other
 * chapter. The middle waves of a long upgrade may share their rows, but the last one has its own.
 */
export function lastWaveOrdinal(chapter: ChapterLog, untilOrdinal: number): number {
  if (!chapter.workload || chapter.failures.length > 0 || !versionCreatedBy(chapter, untilOrdinal)) return Infinity
  const last = chapter.ownEventsUntil(untilOrdinal).findLast(({ kind }) => kind === 'accept')
  const wanted = last && countsAt(chapter.workload, last.ordinal)?.wanted
  if (!wanted || instanceCount(acceptedTasks(chapter, last.ordinal)) < wanted) return Infinity
  return last.round?.sentOrdinal ?? last.ordinal
}
