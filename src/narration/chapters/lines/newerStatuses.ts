/** A chapter needs an event that somebody notices. A summary also ends with the real count if nobody has. */
import { groupBy } from '#base/collections.ts'
import { type Headcount, isOrdinary } from '#model/headcount.ts'
import { headcountAt } from '#facts/history/census.ts'
import { isApp, workloadsUntil } from '#facts/history/steps.ts'
import { censusClauses, countStatement } from '../../text/censusText.ts'
import type { NewerStatus } from '../chapter.ts'
import type { Scan } from '../scan/scan.ts'
import { MIN_PRINTED_PERIOD_MS } from '../summary.ts'
import type { ChapterLineCache } from './lineCache.ts'

const figuresOf = (census: Headcount): string => JSON.stringify([census.serving, isOrdinary(census) || census.groups])

export function newerStatuses(scan: Scan, lines: ChapterLineCache, ordinal: number): readonly NewerStatus[] {
  const { phrases } = lines
  const visible = scan.chapters.filter(({ visibleFromOrdinal }) => visibleFromOrdinal <= ordinal)
  const chaptersByApp = groupBy(visible, ({ workload }) => workload?.history)
  return workloadsUntil(scan.history, ordinal).flatMap((workload) => {
    const census = headcountAt(scan.traceMomentAt(ordinal), workload)
    const isBatch = !isApp(workload)
    if (isBatch && !census.groups.some(({ kind }) => kind === 'stopping')) return []
    const last = chaptersByApp.get(workload)?.findLast((one) => lines.lineAt(one, ordinal).census)
    const { census: told, toMs = 0 } = last ? lines.lineAt(last, ordinal) : {}
    // A printed period that ends early reads as the end of what the line reports.
    const seemsOver =
      last && toMs - scan.timeOf(last.firstOrdinal) >= MIN_PRINTED_PERIOD_MS && toMs < scan.timeOf(ordinal)
    const isTold = told && figuresOf(told) === figuresOf(census)
    if (isOrdinary(census) ? !told || isTold : isTold && !seemsOver) return []
    const status = { ...census, framework: workload.framework, isBatch }
    const isGone = census.wanted === 0 && census.serving === 0 && census.groups.every(({ kind }) => kind === 'ended')
    const all = isGone
      ? phrases.t('line.noneLeft', { name: phrases.nameOf(workload) })
      : countStatement(phrases.words, status, phrases.nameOf(workload))
    const title = phrases.t('line.atEnd', { all })
    return { atMs: scan.timeOf(ordinal), title, clauses: censusClauses(phrases.words, status) }
  })
}
