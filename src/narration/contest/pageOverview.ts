/** The Overview as the page shows it: the phases of a contest take the place of its rounds and its teams' chapters. */
import { getOrAdd } from '#base/collections.ts'
import { lastValueCache, once } from '#base/once.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Chapter, ChapterBody, ChapterStart, Overview, PlaybackStop } from '../chapters/chapter.ts'
import { lazyChapter } from '../chapters/lines/lazyChapter.ts'
import { defaultOpenChapter } from '../chapters/openChapter.ts'
import { chapterStarts, overviewOf, scanOf } from '../chapters/overview.ts'
import { Phrases, truncateCaption } from '../text/phrases.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import { nextStop, previousStop } from '../chapters/stops.ts'
import type { Formats } from '../text/whyText.ts'
import { type Contest, contestOf, type Phase } from './contest.ts'
import { phaseRows } from './rows.ts'
import { describeSplit, noRivalSentence, splitDate } from './split.ts'

const OVERVIEWS = new WeakMap<Overview, Overview>()
const STARTS = new WeakMap<Contest, readonly ChapterStart[]>()

const ongoing = ({ kept, isTakenOver }: Contest) => kept.filter((chapter) => !isTakenOver(chapter))

function stopAfter(scan: Scan, ordinal: number): PlaybackStop | null {
  const contest = contestOf(scan)
  if (!contest) return nextStop(scan, ordinal)
  const early = ordinal < contest.firstOrdinal ? nextStop(scan, ordinal, contest.kept) : null
  if (early && early.ordinal < contest.firstOrdinal) return early
  const other = nextStop(scan, ordinal, ongoing(contest))
  for (const { end, plan } of contest.phases) {
    const own = end > ordinal && plan().stops.find((stop) => stop.ordinal > ordinal)
    if (own) return other && other.ordinal <= own.ordinal ? other : own
  }
  return other
}

function stopBefore(scan: Scan, ordinal: number): PlaybackStop | null {
  const contest = contestOf(scan)
  if (!contest) return previousStop(scan, ordinal)
  const other = previousStop(scan, ordinal, ongoing(contest))
  for (const { firstOrdinal, end, plan } of contest.phases.toReversed()) {
    if (other && other.ordinal >= end) return other // This spares the plan of a long phase that is over.
    const own = firstOrdinal < ordinal && plan().stops.findLast((stop) => stop.ordinal < ordinal)
    if (own) return other && other.ordinal >= own.ordinal ? other : own
  }
  if (other && other.ordinal >= contest.firstOrdinal) return other
  return previousStop(scan, Math.min(ordinal, contest.firstOrdinal), contest.kept)
}

/** The stops are the same in every language. */
export function pageStops(trace: TraceStore, scenario: Scenario): Pick<Overview, 'nextStop' | 'previousStop'> {
  return {
    nextStop: (ordinal) => stopAfter(scanOf(trace, scenario), Math.min(ordinal, trace.count - 1)),
    previousStop: (ordinal) => stopBefore(scanOf(trace, scenario), Math.min(ordinal, trace.count)),
  }
}

export function pageChapterStarts(trace: TraceStore, scenario: Scenario): readonly ChapterStart[] {
  const starts = chapterStarts(trace, scenario)
  const contest = contestOf(scanOf(trace, scenario))
  if (!contest) return starts
  return getOrAdd(STARTS, contest, () => {
    const phases = contest.phases.map(({ id, firstOrdinal, visibleFromOrdinal }) => ({
      id,
      firstOrdinal,
      visibleFromOrdinal,
      owner: null,
    }))
    return [...keptOf(contest, starts), ...phases].sort((a, b) => a.visibleFromOrdinal - b.visibleFromOrdinal)
  })
}

function keptOf<T extends { readonly id: string }>({ kept }: Contest, chapters: readonly T[]): T[] {
  const ids = new Set(kept.map(({ id }) => id))
  return chapters.filter(({ id }) => ids.has(id))
}

/** `change` is the Overview's chapter of the weight or quota that begins the phase. */
function chapterOfPhase(
  scan: Scan,
  phrases: Phrases,
  phase: Phase,
  cursor: number,
  change: Chapter | undefined,
): Chapter {
  const { id, visibleFromOrdinal, teams, end } = phase
  // A phase that has stepped back appears late, but has rows from that time too.
  const firstRow = visibleFromOrdinal > phase.firstOrdinal ? phase.plan().rows[0] : undefined
  const firstOrdinal = Math.min(visibleFromOrdinal, firstRow?.completeOrdinal ?? Infinity)
  const line = once(() => {
    const { result, caption } = describeSplit(scan, phrases, phase, cursor)
    const names = phrases.words.list(teams.map(({ workload }) => phrases.nameOf(workload)))
    const hasNames = teams.every(({ workload }) => caption.headline.includes(phrases.nameOf(workload)))
    const headline = hasNames ? caption.headline : phrases.withDetail(names, caption.headline)
    const outcome = cursor >= (phase.plan().resultOrdinal ?? Infinity) ? ('running' as const) : null
    const toMs = scan.timeOf(Math.min(cursor, end))
    return {
      label: change?.label ?? phrases.t('contest.label', { names }),
      result,
      title: phrases.paragraph([change?.label, headline]),
      remark: splitDate(scan, phrases, phase, cursor, scan.timeOf(firstOrdinal)),
      outcome,
      toMs,
      caption: () => caption,
    }
  })
  return lazyChapter(
    { id, kind: 'offer', firstOrdinal, fromMs: scan.timeOf(firstOrdinal), subject: null, owner: null },
    line,
  )
}

export function pageOverviewOf(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const overview = overviewOf(trace, scenario, words)
  return getOrAdd(OVERVIEWS, overview, () => withContest(overview, trace, scenario, new Phrases(words, scenario)))
}

function withContest(overview: Overview, trace: TraceStore, scenario: Scenario, phrases: Phrases): Overview {
  const scan = (): Scan => scanOf(trace, scenario)
  const clamp = (cursor: number): number => Math.min(cursor, trace.count - 1)
  const phasesAt = (cursor: number) => contestOf(scan())?.phases.filter((one) => one.visibleFromOrdinal <= cursor) ?? []
  const phaseAt = (id: string, cursor: number) => phasesAt(cursor).find((phase) => phase.id === id)
  const [memoizeChapters, memoizeBody] = [lastValueCache<readonly Chapter[]>(), lastValueCache<ChapterBody>()]
  const captionAt = (id: string, cursor: number) => {
    const phase = phaseAt(id, cursor)
    if (phase) return describeSplit(scan(), phrases, phase, clamp(cursor)).caption
    const caption = overview.captionAt(id, cursor)
    const noRival = noRivalSentence(scan(), phrases, id, cursor)
    return noRival ? truncateCaption({ ...caption, sentences: [noRival, ...caption.sentences] }) : caption
  }
  return {
    ...pageStops(trace, scenario),
    captionAt,
    newerStatusesAt: overview.newerStatusesAt,
    detailsAt: (id, cursor) => (phaseAt(id, cursor) ? captionAt(id, cursor).sentences : overview.detailsAt(id, cursor)),
    chaptersAt: (cursor) => {
      const contest = contestOf(scan())
      if (!contest) return overview.chaptersAt(cursor)
      return memoizeChapters([contest, clamp(cursor)], () => {
        const all = overview.chaptersAt(cursor)
        const phases = phasesAt(cursor).map((phase) =>
          chapterOfPhase(
            scan(),
            phrases,
            phase,
            clamp(cursor),
            all.find(({ id }) => id === phase.id),
          ),
        )
        return [...keptOf(contest, all), ...phases].sort((a, b) => a.firstOrdinal - b.firstOrdinal)
      })
    },
    bodyAt: (id, cursor) => {
      const phase = phaseAt(id, cursor)
      if (!phase) return overview.bodyAt(id, cursor)
      return memoizeBody([phase, clamp(cursor)], () => ({
        rows: phaseRows(scan(), phrases, phase, clamp(cursor)),
        caption: captionAt(id, cursor),
      }))
    },
    defaultChapterAt: (cursor) => {
      const lastRow = stopBefore(scan(), clamp(cursor) + 1)
      const phase = phasesAt(cursor).at(-1)
      const isPhaseNewest =
        phase &&
        cursor < phase.end &&
        (lastRow?.chapterId === phase.id || (lastRow?.ordinal ?? Infinity) < phase.firstOrdinal)
      return isPhaseNewest ? phase.id : defaultOpenChapter(scan(), clamp(cursor), lastRow)
    },
    settledAt: (id) => {
      const phase = phaseAt(id, Infinity)
      if (!phase) return overview.settledAt(id)
      return phase.plan().resultOrdinal ?? (phase.end < Infinity ? phase.end - 1 : null)
    },
  }
}
