/** Where a chapter stands in the list while Next is in it, and where a click on it leads. */
import { contestOf, type Phase } from '#narration/contest/contest.ts'
import { pageChapterStarts, pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { diagramModelOf } from '../diagram/diagram.ts'
import { stepAt } from '#facts/history/steps.ts'
import { interruptedLaunches } from '#narration/pauses/interruptedLaunch.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import type { Chapter, Overview } from '#narration/chapters/chapter.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { isFault } from '#narration/chapters/facts.ts'
import type { ChapterLog } from '#narration/chapters/scan/types.ts'
import { rowsAndStopsOf } from '#narration/chapters/stops.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import type { Moment, MomentWords } from './moment.ts'

/**
 * Chapters overlap: a launch goes on after a later chapter has begun. So that Next never goes up, such a chapter is
 * continued below the lowest one that Next has been in. Returns the id of that one, or null if it keeps its place.
 */
export function continuedBelow(moment: Moment, view: ViewOptions): string | null {
  const { now, chapter, row } = moment
  if (!chapter || !row) return null
  // A click on a row must not move its chapter.
  const unselected = moment.unselected?.()
  if (unselected) return unselected.chapter?.id === chapter.id ? continuedBelow(unselected, view) : null
  if (row.completeOrdinal < now.ordinal && !moment.isStopOfOtherChapter) return null
  const scan = scanOf(now.trace, now.scenario)
  const firstStopOf = (log: ChapterLog | Phase): number =>
    view.figure === 'overview'
      ? (('plan' in log ? log.plan() : rowsAndStopsOf(scan, log)).stops[0]?.ordinal ?? Infinity)
      : log.visibleFromOrdinal
  const startOf = (log: ChapterLog | Phase): number => ('plan' in log ? log.visibleFromOrdinal : log.firstOrdinal)
  const contest = contestOf(scan)
  const listed: readonly (ChapterLog | Phase)[] = contest
    ? [...contest.kept, ...contest.phases].sort((a, b) => startOf(a) - startOf(b))
    : scan.chapters
  const lowest = listed.findLast(
    (log) => log.id === chapter.id || (log.visibleFromOrdinal <= now.ordinal && firstStopOf(log) <= now.ordinal),
  )
  return lowest && lowest.id !== chapter.id ? lowest.id : null
}

/** The list with the open chapter moved below another. */
export function withChapterBelow(chapters: readonly Chapter[], openId: string | null, belowId: string | null) {
  const open = chapters.find(({ id }) => id === openId)
  if (!open || !chapters.some(({ id }) => id === belowId)) return chapters
  return chapters.filter((one) => one !== open).flatMap((one) => (one.id === belowId ? [one, open] : [one]))
}

/** A crash of the master or a scheduler is settled at once, but its result says what became of the launches. */
function resultOfInterruption(
  { trace, scenario, ordinal }: TraceMoment,
  overview: Overview,
  id: string,
): number | null {
  const scan = scanOf(trace, scenario)
  const log = scan.chaptersById.get(id)
  const action = log && isFault(log) ? stepAt(scan.history.actions, log.firstOrdinal) : undefined
  if (!action || !interruptedLaunches(scan, [action]).some(({ isControlPlaneFault }) => isControlPlaneFault))
    return null
  const record = findOutcomeRecord(overview, { trace, scenario, at: Infinity }, action)
  return record !== null && record <= ordinal ? record : null
}

/** The record to show for a chapter: its result, or else its last row so far. */
export function recordOfChapter(now: TraceMoment, view: ViewOptions, words: MomentWords, id: string): number {
  const { trace, scenario, ordinal } = now
  const overview = pageOverviewOf(trace, scenario, words)
  const model = diagramModelOf(trace, scenario, view, words)
  const body = model.bodyAt(id, ordinal)
  const lastRow = body.slice(body.newest, body.newest + 1)[0]?.completeOrdinal
  const visibleFrom = pageChapterStarts(trace, scenario).find((start) => start.id === id)?.visibleFromOrdinal ?? 0
  const settled = resultOfInterruption(now, overview, id) ?? overview.settledAt(id) ?? Infinity
  // A chapter that was stuck may have gone on since.
  const hasGoneOn = (scanOf(trace, scenario).chaptersById.get(id)?.waitsFromOrdinal(ordinal) ?? 0) > settled
  const candidates = [hasGoneOn ? Infinity : settled, lastRow ?? Infinity].filter(
    (record) => record >= visibleFrom && record <= ordinal,
  )
  return candidates[0] ?? ordinal
}
