/** When Flow shows a result. What it then says is the Overview's result at that moment. */
import { TRAITS } from '#model/actions/traits.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { findOutcomeRecord } from '../outcome.ts'
import type { Change } from '../result/change.ts'
import { resultAt } from '../result/result.ts'
import type { Result } from '../result/types.ts'
import type { Formats } from '../text/whyText.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** By then, a request has had its first offers. */
const MAX_NARRATION_MS = 6000

/** Null while the rows that follow a change are narrated, and while nothing has been asked of the cluster. */
export function dueResultAt(now: TraceMoment, words: Formats, { atMs, ordinal, actions }: Change): Result | null {
  if (now.ordinal < ordinal) return null
  const isFault = actions.some(({ action }) => action && TRAITS[action.do].kind === 'fault')
  if (!isFault && now.at < atMs + MAX_NARRATION_MS) {
    const overview = pageOverviewOf(now.trace, now.scenario, words)
    const outcome = findOutcomeRecord(overview, { ...now, at: Infinity }, { atMs })
    if (outcome === null || outcome > now.ordinal) return null
  }
  const result = resultAt(now, words)
  return result && (actions.length > 0 || result.subject || result.splits.length > 0) ? result : null
}

/** Whether its text can change by the mere passing of time. */
export function isOpen({ isTrouble, subject, verdictOn, waiting, chapter, others }: Result): boolean {
  const isOver = subject !== null && verdictOn(subject).ms !== undefined
  return (isTrouble && !isOver) || waiting !== null || chapter.outcome === null || others.some((line) => line.isTrouble)
}
