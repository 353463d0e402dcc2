/**
 * The entry point of the Overview, which summarizes a run as chapters of one cause and its outcome each
 * (README.md). It connects and caches the parts: `scan/` sorts trace records into chapters, `lines/` writes
 * each chapter's summary (its line), `rows/` builds its diagram (its body), and `stops.ts` finds the records at which
 * the Back and Next buttons stop. An `ordinal` is the index of a trace record, here usually the playback position.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastValueCache, withLazyFields } from '#base/once.ts'
import type { OnProgress } from '#base/progress.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceSentences } from '../text/serviceText.ts'
import type { Formats } from '../text/whyText.ts'
import { ambiguousIds } from '#facts/trace/appName.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import type { Chapter, ChapterBody, ChapterStart, Overview } from './chapter.ts'
import { ChapterLineCache, ownerOfChapter } from './lines/lineCache.ts'
import { newerStatuses } from './lines/newerStatuses.ts'
import { type PeriodsByChapter, periodsByChapter, spanOtherWait } from './lines/service.ts'
import { defaultOpenChapter } from './openChapter.ts'
import { Phrases, nonEmptyTexts, truncateCaption } from '../text/phrases.ts'
import { buildChapterRows } from './rows/rows.ts'
import type { Scan } from './scan/scan.ts'
import { Scanner } from './scan/scanner.ts'
import { settledAt } from './settled.ts'
import { nextStop, previousStop } from './stops.ts'

const NO_BODY: ChapterBody = { rows: [], caption: { headline: '', sentences: [] } }

/** One scan of a trace serves all languages. It reads new records as the trace grows. */
class ScanCache {
  scanner: Scanner | null = null
  starts: { readonly idCount: number; readonly list: readonly ChapterStart[] } | null = null
  readonly linesByWording = new Map<string, ChapterLineCache>()
  readonly memoizeBody = lastValueCache<ChapterBody>()
  readonly memoizePeriods = lastValueCache<PeriodsByChapter>()

  resume(trace: TraceStore, keptCount: number): boolean {
    if (!this.scanner?.resume(trace, keptCount)) return false
    this.starts = null
    for (const lines of this.linesByWording.values()) lines.resume(keptCount, this.scanner.recordsRead)
    return true
  }
}

const scanCacheOf = memoizePerTrace(() => new ScanCache())
/** The results of `overviewOf`, by trace and wording. */
const OVERVIEWS = new WeakMap<TraceStore, Map<string, { readonly scenario: Scenario; readonly overview: Overview }>>()

/** Memoized. The result reads new records at each call, and after an edit resumes before it. */
export function overviewOf(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const byWording = getOrAdd(OVERVIEWS, trace, () => new Map())
  const key = wordingKey(words)
  if (byWording.get(key)?.scenario !== scenario) byWording.delete(key)
  return getOrAdd(byWording, key, () => ({ scenario, overview: makeOverview(trace, scenario, words) })).overview
}

/** A wording is a language, with or without causes. Exercises hide these, because the user must find them. */
function wordingKey({ lang, hidesCauses }: Formats): string {
  return hidesCauses ? `${lang} without causes` : lang
}

/** The one-line summaries of a scan's chapters, in one wording. */
function lineCacheOf(scan: Scan, words: Formats): ChapterLineCache {
  const byWording = scanCacheOf(scan.trace).linesByWording
  // A new action can make an id ambiguous, which renames the app in earlier lines too.
  const key = [wordingKey(words), ...ambiguousIds(scan.scenario)].join(' ')
  return getOrAdd(byWording, key, () => new ChapterLineCache(scan, new Phrases(words, scan.scenario)))
}

function makeOverview(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const currentScan = (): Scan => scanOf(trace, scenario)
  const clampToTrace = (ordinal: number): number => Math.min(ordinal, trace.count - 1)
  const memoizeChapters = lastValueCache<readonly Chapter[]>()

  function visibleChapter(scan: Scan, id: string, ordinal: number) {
    const chapter = scan.chaptersById.get(id)
    return chapter && chapter.visibleFromOrdinal <= clampToTrace(ordinal) ? chapter : null
  }

  function lineAt(id: string, ordinal: number) {
    const scan = currentScan()
    const chapter = visibleChapter(scan, id, ordinal)
    return chapter && lineCacheOf(scan, words).lineAt(chapter, clampToTrace(ordinal))
  }

  const captionAt = (id: string, ordinal: number) => truncateCaption(lineAt(id, ordinal)?.caption() ?? NO_BODY.caption)

  return {
    chaptersAt: (ordinal) => {
      const scan = currentScan()
      const lines = lineCacheOf(scan, words)
      const lastOrdinal = clampToTrace(ordinal)
      const chapters = scan.chapters
        .filter(({ visibleFromOrdinal }) => visibleFromOrdinal <= lastOrdinal)
        .map((chapter) => lines.chapterAt(chapter, lastOrdinal))
      // If all elements are the same as last time, we return the previous array, so that React can skip the list.
      return memoizeChapters(chapters, () => chapters)
    },
    bodyAt: (id, ordinal) => {
      const scan = currentScan()
      const chapter = visibleChapter(scan, id, ordinal)
      if (!chapter) return NO_BODY
      const { phrases } = lineCacheOf(scan, words)
      // Two views ask for the same body, which we build only once.
      return scanCacheOf(scan.trace).memoizeBody(
        [chapter, phrases, clampToTrace(ordinal), trace.count, scan.history],
        () => {
          const rows = buildChapterRows({ scan, phrases, chapter, cursor: clampToTrace(ordinal) })
          return withLazyFields({ rows }, { caption: () => captionAt(id, ordinal) })
        },
      )
    },
    captionAt,
    detailsAt: (id, ordinal) => {
      const line = lineAt(id, ordinal)
      const scan = currentScan()
      const { phrases } = lineCacheOf(scan, words)
      const periods = [...periodsOfChapter(scan, id, clampToTrace(ordinal))]
      // After the periods, a reason for kills reads as the cause of them all.
      const hasOtherCause = periods.some(([, own]) => spanOtherWait(scan, id, own, clampToTrace(ordinal)))
      return nonEmptyTexts([
        ...(line?.clauses?.() ?? []),
        ...serviceSentences(phrases, periods),
        ...(line?.details?.() ?? line?.caption().sentences ?? []),
        ...(hasOtherCause ? [] : (line?.killReasons?.() ?? [])),
      ])
    },
    newerStatusesAt: (ordinal) =>
      newerStatuses(currentScan(), lineCacheOf(currentScan(), words), clampToTrace(ordinal)),
    defaultChapterAt: (ordinal) => defaultOpenChapter(currentScan(), clampToTrace(ordinal)),
    ...overviewStops(trace, currentScan),
  }
}

function periodsOfChapter(scan: Scan, id: string, ordinal: number) {
  const { memoizePeriods } = scanCacheOf(scan.trace)
  const all = memoizePeriods([scan, scan.history, ordinal], () => periodsByChapter(scan, ordinal))
  const chapter = scan.chaptersById.get(id)
  return (chapter && all.get(chapter)) ?? []
}

/** @internal For the test of truth: the typed facts behind the texts of each chapter. */
export function chapterFacts(trace: TraceStore, scenario: Scenario, words: Formats, ordinal: number) {
  const scan = scanOf(trace, scenario)
  const chapters = scan.chapters.filter(({ visibleFromOrdinal }) => visibleFromOrdinal <= ordinal)
  return chapters.map((chapter) => ({
    id: chapter.id,
    facts: lineCacheOf(scan, words).lineAt(chapter, ordinal).facts?.() ?? [],
    periods: [...periodsOfChapter(scan, chapter.id, ordinal)],
  }))
}

/** The scan of a trace, brought up to date with the trace's new records. */
export function scanOf(trace: TraceStore, scenario: Scenario, onProgress?: OnProgress): Scan {
  const history = historyOf({ trace, scenario }) // The lives of all tasks and components, on which the scan builds.
  const cache = scanCacheOf(trace)
  // The scan can switch to this scenario if only actions have changed, but not if agents or frameworks have.
  if (!cache.scanner?.scan.adoptScenario(scenario)) {
    cache.scanner = new Scanner(trace, scenario, history)
    cache.starts = null
    cache.linesByWording.clear()
  }
  cache.scanner.scan.history = history
  cache.scanner.grow(onProgress)
  return cache.scanner.scan
}

/** The stops of the Overview, which are the same in every language. */
function overviewStops(
  trace: TraceStore,
  currentScan: () => Scan,
): Pick<Overview, 'nextStop' | 'previousStop' | 'settledAt'> {
  return {
    settledAt: (id) => {
      const scan = currentScan()
      const chapter = scan.chaptersById.get(id)
      return chapter ? settledAt(scan, chapter) : null
    },
    nextStop: (ordinal) => nextStop(currentScan(), Math.min(ordinal, trace.count - 1)),
    // This ordinal may be one past the last record, so that a stop at the last record is found too.
    previousStop: (ordinal) => previousStop(currentScan(), Math.min(ordinal, trace.count)),
  }
}

/** All chapters of the trace so far, in the order in which they appear during playback. */
export function chapterStarts(trace: TraceStore, scenario: Scenario): readonly ChapterStart[] {
  const scan = scanOf(trace, scenario)
  const cached = scanCacheOf(scan.trace).starts
  if (cached?.idCount === scan.chaptersById.size) return cached.list
  const starts = scan.chapters
    .map((chapter) => ({
      id: chapter.id,
      firstOrdinal: chapter.firstOrdinal,
      visibleFromOrdinal: chapter.visibleFromOrdinal,
      owner: ownerOfChapter(chapter),
      isLoss: chapter.origin === 'loss',
    }))
    .sort((a, b) => a.visibleFromOrdinal - b.visibleFromOrdinal)
  scanCacheOf(scan.trace).starts = { idCount: scan.chaptersById.size, list: starts }
  return starts
}
