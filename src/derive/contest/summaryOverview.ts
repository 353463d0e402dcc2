import type { Why } from '#model/explanation.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { LASTING_MS } from '../history/thresholds.ts'
import { isTransient } from '../waits/causeClasses.ts'
import type { Chapter, Overview } from '../overview/chapter.ts'
import { overviewOf } from '../overview/overview.ts'
import type { Formats } from '../text/whyText.ts'
import { pageOverviewOf } from './pageOverview.ts'

/** A run may end between two tasks of a queue. That wait says nothing about why the queue is long. */
const isBriefWait = ({ outcome, why, fromMs, toMs }: Chapter): boolean =>
  outcome === 'waiting' && toMs - fromMs < LASTING_MS && (!why || isTransient(why as Why))

/** The page's chapters. A summary has no tracks beside it, so a team that has ended or waits keeps its last chapter. */
export function summaryOverviewOf(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const page = pageOverviewOf(trace, scenario, words)
  const chaptersAt = (cursor: number): readonly Chapter[] => {
    const shown = page.chaptersAt(cursor)
    const shownIds = new Set(shown.map(({ id }) => id))
    const ofJobs = overviewOf(trace, scenario, words)
      .chaptersAt(cursor)
      .filter(({ kind, owner }) => kind !== 'offer' && owner?.app === null)
      .filter((chapter) => !isBriefWait(chapter))
    const lastOfTeams = new Map(ofJobs.flatMap((one) => (shownIds.has(one.id) ? [] : [[one.subject, one] as const])))
    const ends = [...lastOfTeams.values()].filter(({ outcome }) => outcome !== null && outcome !== 'running')
    return [...shown, ...ends].sort((a, b) => a.firstOrdinal - b.firstOrdinal)
  }
  return { ...page, chaptersAt }
}
