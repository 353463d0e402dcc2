import { groupBy } from '#base/collections.ts'
import type { Why } from '#model/explanation.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { hasTooFewTasks } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import { isTransient } from '#facts/waits/causeClasses.ts'
import type { Chapter, Overview } from '../chapters/chapter.ts'
import { overviewOf, scanOf } from '../chapters/overview.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { Formats } from '../text/whyText.ts'
import { pageOverviewOf } from './pageOverview.ts'

/** A run may end between two tasks of a queue. That wait says nothing about why the queue is long. */
const isBriefWait = ({ outcome, why, fromMs, toMs }: Chapter): boolean =>
  outcome === 'waiting' && toMs - fromMs < LASTING_MS && (!why || isTransient(why as Why))

/** Whether two frameworks lack tasks. What a hoarder or an outside scheduler wants is unknown, so these always count. */
function isContested({ history, scenario }: Scan, ordinal: number): boolean {
  const unknown = scenario.frameworks.filter(({ kind }) => kind === 'hoarder' || kind === 'external')
  const waiting = history.workloads.filter((workload) => hasTooFewTasks(workload, ordinal))
  return new Set([...unknown.map(({ id }) => id), ...waiting.map(({ framework }) => framework)]).size > 1
}

/** The page's chapters. A summary has no tracks beside it, so a team that has ended or waits keeps its last chapter. */
export function summaryOverviewOf(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const page = pageOverviewOf(trace, scenario, words)
  const chaptersAt = (cursor: number): readonly Chapter[] => {
    const scan = scanOf(trace, scenario)
    const shown = page.chaptersAt(cursor)
    const shownIds = new Set(shown.map(({ id }) => id))
    const hidden = overviewOf(trace, scenario, words)
      .chaptersAt(cursor)
      .filter(({ id, kind, owner }) => kind !== 'offer' && owner?.app === null && !shownIds.has(id))
    const ends = [...groupBy(hidden, ({ subject }) => subject).values()]
      .flatMap((ofTeam) => ofTeam.findLast((chapter) => !isBriefWait(chapter)) ?? [])
      .filter(({ outcome }) => outcome !== null && outcome !== 'running')
    // Only a phase of a contest has no subject.
    const isNews = ({ kind, subject, firstOrdinal }: Chapter): boolean =>
      kind !== 'offer' || subject === null || isContested(scan, firstOrdinal)
    return [...shown.filter(isNews), ...ends].sort((a, b) => a.firstOrdinal - b.firstOrdinal)
  }
  return { ...page, chaptersAt }
}
