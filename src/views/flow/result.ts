/** When Flow shows a result. What it then says is the Overview's result at that moment. */
import { TRAITS } from '#model/actions/traits.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { serviceAt } from '#facts/history/service.ts'
import { failureAt, stepAt } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { type Change, refusalOf } from '#narration/result/change.ts'
import { resultAt } from '#narration/result/result.ts'
import type { Result } from '#narration/result/types.ts'
import type { Formats } from '#narration/text/whyText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { upgradesSince } from './versions.ts'

/** By then, a request has had its first offers. */
const MAX_NARRATION_MS = 6000
/** A round of an upgrade that takes longer is held up by something, which the result explains. */
const MAX_ROUND_MS = 15_000

/** Playback narrates an upgrade that goes well to its end, because its result would announce a new loss in each round. */
function isUpgradeProgressing(now: TraceMoment, change: Change): boolean {
  const { at, ordinal } = now
  const hasFailed = (task: Task): boolean => task.acceptOrdinal > change.ordinal && Boolean(failureAt(task, ordinal))
  const isProgressing = (app: Workload): boolean =>
    at < (stepAt(app.counts, ordinal)?.atMs ?? 0) + MAX_ROUND_MS &&
    serviceAt(app, ordinal) > 0 &&
    !app.tasks.some(hasFailed)
  const apps = upgradesSince(now, change.ordinal)
  return apps.length > 0 && apps.every(isProgressing)
}

/** Null while the rows that follow a change are narrated, and while nothing has been asked of the cluster. */
export function dueResultAt(now: TraceMoment, words: Formats, change: Change, isPlaying = false): Result | null {
  const { atMs, ordinal, actions } = change
  if (now.ordinal < ordinal) return null
  const isFault = actions.some(({ action }) => action && TRAITS[action.do].kind === 'fault')
  const isNarrated = now.at < atMs + MAX_NARRATION_MS || (isPlaying && isUpgradeProgressing(now, change))
  const isRefused = actions.some((chapter) => refusalOf(chapter, now.ordinal) !== undefined)
  if (!isFault && !isRefused && isNarrated) {
    const overview = pageOverviewOf(now.trace, now.scenario, words)
    const outcome = findOutcomeRecord(overview, { ...now, at: Infinity }, { atMs })
    if (outcome === null || outcome > now.ordinal) return null
  }
  const result = resultAt(now, words)
  return result && (actions.length > 0 || result.subject || result.splits.length > 0) ? result : null
}

/** Whether what its headline is about is still going on. */
export function isUnfinished({ isTrouble, subject, verdictOn, waiting, chapter }: Result): boolean {
  const isOver = subject !== null && verdictOn(subject).ms !== undefined
  // The chapter of a component never gets an outcome.
  const isAppUnderWay = chapter.outcome === null && Boolean(chapter.owner?.app)
  return (isTrouble && !isOver) || waiting !== null || isAppUnderWay
}

/** Whether its text can change by the mere passing of time. */
export const isOpen = (result: Result): boolean =>
  isUnfinished(result) || result.chapter.outcome === null || result.others.some((line) => line.isTrouble)
