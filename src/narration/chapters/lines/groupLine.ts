/**
 * Writes the summary line of a chapter (an episode of a run) about a request for a group of apps, such as
 * "Submit the group /shop: 2 of 3 apps are done". Each app of the group has a chapter of its own, called a member, and
 * we combine the members' lines. `cursor` is the playback position.
 */
import type { LineContext } from '../context.ts'
import { countsAt, memberChapters } from '../facts.ts'
import type { ChapterLog } from '../scan/types.ts'
import { actionText } from './actionText.ts'
import type { ChapterLine } from './line.ts'

const MAX_TROUBLED_APPS_IN_CAPTION = 3

type LineOf = (member: ChapterLog) => ChapterLine

/** Null if the chapter has no members so far. */
export function groupLine(context: LineContext, lineOf: LineOf): ChapterLine | null {
  const { scan, phrases, cursor, chapter } = context
  const members = memberChapters(chapter, cursor).map((member) => chapterWithOutcome(member, cursor, lineOf))
  if (!chapter.action || members.length === 0) return null
  const lines = members.map(lineOf)
  const toMs = lines.reduce((latestMs, line) => Math.max(latestMs, line.toMs ?? 0), 0)
  const done = lines.filter(({ outcome }) => outcome === 'running' || outcome === 'stopped').length
  // An app that was done early may have been removed before the last one had its outcome.
  const lastOrdinal = Math.min(cursor, scan.trace.ordinalAt(toMs))
  const isEmpty = members.every(({ workload }) => workload && countsAt(workload, lastOrdinal)?.wanted === 0)
  const troubled = lines.filter(({ isTrouble }) => isTrouble).slice(0, MAX_TROUBLED_APPS_IN_CAPTION)
  // If a chapter continues earlier ones, the user's action is in the first of them, its `root`.
  const isCancelled = members.some((member) => member.root.action?.do === 'cancelDeployment')
  const label = actionText(context)
  const result = phrases.t(isCancelled ? 'line.group.cancelled' : 'line.group', { done, count: lines.length })
  const progress = done < lines.length ? 'underWay' : 'done'
  const headlineKey = `head.group.${troubled.length > 0 ? 'stuck' : progress}` as const
  return {
    label,
    result,
    isResultTrouble: troubled.length > 0,
    title: phrases.paragraph([label, result]),
    toMs,
    ...combinedOutcome(lines, isEmpty),
    // The members' lines change without any event in this chapter, so the line must not be cached.
    dependsOnTime: true,
    details: () => [], // Each app has its own line.
    caption: () =>
      phrases.caption(
        isCancelled ? result : phrases.t(headlineKey),
        ...troubled.map((line) => phrases.sentence(line.title)),
      ),
  }
}

/** The chapter that has an app's outcome: a sequel or a later request may have taken over, unless that removes the app. */
function chapterWithOutcome(chapter: ChapterLog, cursor: number, lineOf: LineOf): ChapterLog {
  const next = chapter.nextChapterAt(cursor)
  if (!next || !(next.isSequel || chapter.endAt(cursor)?.state === 'interrupted')) return chapter
  const isRemoval = !next.isSequel && next.action?.do !== 'cancelDeployment' && lineOf(next).outcome === 'stopped'
  return isRemoval ? chapter : chapterWithOutcome(next, cursor, lineOf)
}

/** One failing or waiting app decides the group's outcome. Otherwise the group has none until every app has one. */
function combinedOutcome(
  lines: readonly ChapterLine[],
  isEmpty: boolean,
): Pick<ChapterLine, 'outcome' | 'why' | 'isTrouble'> {
  for (const outcome of ['failing', 'waiting'] as const) {
    const line = lines.find((member) => member.outcome === outcome)
    if (line) return { outcome, why: () => line.why?.() ?? null, isTrouble: true }
  }
  if (lines.some(({ outcome }) => !outcome)) return { outcome: null }
  return { outcome: !isEmpty && lines.some(({ outcome }) => outcome === 'running') ? 'running' : 'stopped' }
}
