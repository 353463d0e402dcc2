/** A finished chapter keeps the count of its last moment. A result that quotes the chapter needs the current count. */
import { censusAt, headcountOf } from '#facts/history/census.ts'
import { serviceAt } from '#facts/history/service.ts'
import { eventsUntil, stepAt } from '#facts/history/steps.ts'
import type { OverviewContext } from '../context.ts'
import { truncateCaption } from '../../text/phrases.ts'
import { withLossInLaunch } from './losses.ts'
import { workloadLine } from './workloadLine.ts'
import { workloadContext } from './workloadStatus.ts'

/** Null unless it is an app's latest chapter, and another number of instances is serving at the cursor. */
export function recountedCaption(context: OverviewContext) {
  const { scan, chapter, cursor } = context
  const app = chapter.workload?.isAppOrBcsProcess && chapter.workload.history
  const end = chapter.endAt(cursor)
  if (!app || !end || chapter.nextChapterAt(cursor) || (stepAt(app.service, cursor)?.ordinal ?? 0) <= end.ordinal)
    return null
  const atEnd = workloadContext(context)
  if (atEnd.census.serving === serviceAt(app, cursor)) return null
  const [rows, moment] = [censusAt(scan.traceMomentAt(cursor), app), scan.momentOfRecord(cursor)]
  const census = { ...atEnd.census, ...headcountOf(rows, atEnd.census.wanted, moment.atMs), rows, moment }
  const events = eventsUntil(chapter.events, cursor)
  const line = withLossInLaunch({ ...context, events }, workloadLine(context, { ...atEnd, census }))
  return { ...truncateCaption(line.caption()), isTrouble: line.isResultTrouble }
}
