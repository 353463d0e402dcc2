/** When Flow shows a result. What it then says is the Overview's result at that moment. */
import { TRAITS } from '#model/actions/traits.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { stepAt } from '../history/steps.ts'
import { findOutcomeRecord } from '../outcome.ts'
import type { Change } from '../result/change.ts'
import { resultAt } from '../result/result.ts'
import type { Result } from '../result/types.ts'
import type { Formats } from '../text/whyText.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { upgradingApps } from './versions.ts'

/** By then, a request has had its first offers. */
const MAX_NARRATION_MS = 6000
/** A round of an upgrade that takes longer is held up by something, which the result explains. */
const MAX_ROUND_MS = 15_000

/** Playback narrates such an upgrade to its end, because its result would announce a new loss in each round. */
function isUpgradeProgressing({ at, ordinal }: TraceMoment, { actions }: Change): boolean {
  return upgradingApps(actions, ordinal).some((app) => at < (stepAt(app.counts, ordinal)?.atMs ?? 0) + MAX_ROUND_MS)
}

/** Null while the rows that follow a change are narrated, and while nothing has been asked of the cluster. */
export function dueResultAt(now: TraceMoment, words: Formats, change: Change, isPlaying = false): Result | null {
  const { atMs, ordinal, actions } = change
  if (now.ordinal < ordinal) return null
  const isFault = actions.some(({ action }) => action && TRAITS[action.do].kind === 'fault')
  const isNarrated = now.at < atMs + MAX_NARRATION_MS || (isPlaying && isUpgradeProgressing(now, change))
  if (!isFault && isNarrated) {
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
  return (isTrouble && !isOver) || waiting !== null || chapter.outcome === null
}

/** Whether its text can change by the mere passing of time. */
export const isOpen = (result: Result): boolean => isUnfinished(result) || result.others.some((line) => line.isTrouble)
