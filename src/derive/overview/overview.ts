/**
 * The entry point of the Overview, which summarizes a run as chapters of one cause and its outcome each
 * (docs/overview.md). It connects and caches the parts: `scan/` sorts trace records into chapters, `lines/` writes
 * their summaries, `rows/` builds their diagrams, and `stops.ts` finds where Back and Next stop. An ordinal is the
 * index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { historyOf } from '../history/history.ts'
import type { Formats } from '../text/whyText.ts'
import type { Chapter, ChapterBody, ChapterStart, Overview } from './chapter.ts'
import { ChapterLineCache, ownerOfChapter } from './lines/lines.ts'
import { defaultOpenChapter } from './openChapter.ts'
import { Phrases, presentTexts, truncateCaption } from './phrases.ts'
import { buildChapterRows } from './rows/rows.ts'
import type { Scan } from './scan/scan.ts'
import { Scanner } from './scan/scanner.ts'
import { settledAt } from './settled.ts'
import { nextStop, previousStop } from './stops.ts'

const NO_BODY: ChapterBody = { rows: [], caption: { headline: '', sentences: [] } }

/** Everything that is computed from one trace. All languages share the scan, but each has its own summary lines. */
interface TraceCache {
  readonly scanner: Scanner
  /** The cached result of `chapterStarts`. */
  starts: readonly ChapterStart[]
  readonly linesByWording: Map<string, ChapterLineCache>
}

const TRACE_CACHES = new WeakMap<TraceStore, TraceCache>()
const OVERVIEWS = new WeakMap<TraceStore, Map<string, { readonly scenario: Scenario; readonly overview: Overview }>>()

/** Memoized. The result reads new records at each call, and starts again when an edit truncates the trace. */
export function overviewOf(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const byWording = getOrAdd(OVERVIEWS, trace, () => new Map())
  const key = wordingKey(words)
  if (byWording.get(key)?.scenario !== scenario) byWording.delete(key)
  return getOrAdd(byWording, key, () => ({ scenario, overview: makeOverview(trace, scenario, words) })).overview
}

/** `hidesCauses` is set in exercises in which the user must find the cause. */
function wordingKey({ lang, hidesCauses }: Formats): string {
  return hidesCauses ? `${lang} without causes` : lang
}

function makeOverview(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const updatedLines = (): ChapterLineCache => {
    const { scanner, linesByWording } = updatedCache(trace, scenario)
    return getOrAdd(linesByWording, wordingKey(words), () => new ChapterLineCache(scanner.scan, new Phrases(words)))
  }
  const clampToTrace = (cursor: number): number => Math.min(cursor, trace.count - 1)
  const visibleChapter = (id: string, cursor: number) => {
    const chapter = scanOf(trace, scenario).chaptersById.get(id)
    return chapter && chapter.visibleFromOrdinal <= clampToTrace(cursor) ? chapter : null
  }
  const lineAt = (id: string, cursor: number) => {
    const chapter = visibleChapter(id, cursor)
    return chapter && updatedLines().lineAt(chapter, clampToTrace(cursor))
  }
  const captionAt = (id: string, cursor: number) => truncateCaption(lineAt(id, cursor)?.caption() ?? NO_BODY.caption)
  // We reuse the list so that React can skip it, and the body because two views ask for it.
  const cachedList = lastValueCache<readonly Chapter[]>()
  const cachedBody = lastValueCache<ChapterBody>()
  return {
    chaptersAt: (cursor) => {
      const lines = updatedLines()
      const ordinal = clampToTrace(cursor)
      const chapters = lines.scan.chapters
        .filter(({ visibleFromOrdinal }) => visibleFromOrdinal <= ordinal)
        .map((chapter) => lines.chapterAt(chapter, ordinal))
      return cachedList(chapters, () => chapters)
    },
    bodyAt: (id, cursor) => {
      const { scan, phrases } = updatedLines()
      const chapter = visibleChapter(id, cursor)
      if (!chapter) return NO_BODY
      return cachedBody([chapter, clampToTrace(cursor), trace.count], () => ({
        rows: buildChapterRows({ scan, phrases, chapter, cursor: clampToTrace(cursor) }),
        caption: captionAt(id, cursor),
      }))
    },
    captionAt,
    detailsAt: (id, cursor) => {
      const line = lineAt(id, cursor)
      return presentTexts(line?.details?.() ?? line?.caption().sentences ?? [])
    },
    openAt: (cursor) => defaultOpenChapter(scanOf(trace, scenario), clampToTrace(cursor)),
    ...overviewStops(trace, scenario),
    settledAt: (id) => {
      const scan = scanOf(trace, scenario)
      const chapter = scan.chaptersById.get(id)
      return chapter ? settledAt(scan, chapter) : null
    },
  }
}

/** Scans the trace's new records. Starts anew if an edit has replaced the history, or the cluster has changed. */
function updatedCache(trace: TraceStore, scenario: Scenario): TraceCache {
  const history = historyOf({ trace, scenario })
  const oldScan = TRACE_CACHES.get(trace)?.scanner.scan
  // A live session appends actions to its scenario. The scan can adopt such a scenario and go on.
  const wasAdopted = oldScan?.history === history && oldScan.adoptScenario(scenario)
  if (!wasAdopted)
    TRACE_CACHES.set(trace, { scanner: new Scanner(trace, scenario, history), starts: [], linesByWording: new Map() })
  const cache = TRACE_CACHES.get(trace) as TraceCache
  cache.scanner.grow()
  return cache
}

/** Like React's `useMemo`: computes a value again only if its inputs differ from those of the last call. */
function lastValueCache<T>() {
  let last: { readonly inputs: readonly unknown[]; readonly value: T } | undefined
  return (inputs: readonly unknown[], compute: () => T): T => {
    if (last?.inputs.length !== inputs.length || last.inputs.some((input, index) => input !== inputs[index]))
      last = { inputs, value: compute() }
    return last.value
  }
}

/** @internal Exported for tests. */
export function scanOf(trace: TraceStore, scenario: Scenario): Scan {
  return updatedCache(trace, scenario).scanner.scan
}

/** The stops of the Overview, which are the same in every language. */
export function overviewStops(trace: TraceStore, scenario: Scenario): Pick<Overview, 'nextStop' | 'previousStop'> {
  return {
    nextStop: (cursor) => nextStop(scanOf(trace, scenario), Math.min(cursor, trace.count - 1)),
    previousStop: (cursor) => previousStop(scanOf(trace, scenario), Math.min(cursor, trace.count)),
  }
}

/** All chapters of the trace so far, in the order in which they appear during playback. */
export function chapterStarts(trace: TraceStore, scenario: Scenario): readonly ChapterStart[] {
  const cache = updatedCache(trace, scenario)
  const { chapters } = cache.scanner.scan
  if (cache.starts.length !== chapters.length)
    cache.starts = chapters
      .map((chapter) => ({
        id: chapter.id,
        firstOrdinal: chapter.firstOrdinal,
        visibleFromOrdinal: chapter.visibleFromOrdinal,
        owner: ownerOfChapter(chapter),
      }))
      .sort((a, b) => a.visibleFromOrdinal - b.visibleFromOrdinal)
  return cache.starts
}
