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

/** Everything that is computed from one trace. */
interface Index {
  readonly scanner: Scanner
  starts: readonly ChapterStart[]
  readonly linesByWording: Map<string, ChapterLineCache>
}

const INDEXES = new WeakMap<TraceStore, Index>()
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
    const { scanner, linesByWording } = updatedIndex(trace, scenario)
    return getOrAdd(linesByWording, wordingKey(words), () => new ChapterLineCache(scanner.scan, new Phrases(words)))
  }
  const clampToTrace = (cursor: number): number => Math.min(cursor, trace.count - 1)
  const visibleChapter = ({ chaptersById }: Scan, id: string, cursor: number) => {
    const chapter = chaptersById.get(id)
    return chapter && chapter.visibleFromOrdinal <= clampToTrace(cursor) ? chapter : null
  }
  const lineAt = (id: string, cursor: number) => {
    const lines = updatedLines()
    const chapter = visibleChapter(lines.scan, id, cursor)
    return chapter && lines.lineAt(chapter, clampToTrace(cursor))
  }
  const captionAt = (id: string, cursor: number) => truncateCaption(lineAt(id, cursor)?.caption() ?? NO_BODY.caption)
  /** Returned again while no chapter changes, so that React can skip the list. */
  let lastChapters: readonly Chapter[] = []
  /** The newest body: the diagram and the caption ask for the same one. */
  let cachedBody: { readonly key: readonly unknown[]; readonly body: ChapterBody } | null = null
  return {
    chaptersAt: (cursor) => {
      const lines = updatedLines()
      const ordinal = clampToTrace(cursor)
      const chapters = lines.scan.chapters
        .filter(({ visibleFromOrdinal }) => visibleFromOrdinal <= ordinal)
        .map((chapter) => lines.chapterAt(chapter, ordinal))
      if (!hasSameItems(chapters, lastChapters)) lastChapters = chapters
      return lastChapters
    },
    bodyAt: (id, cursor) => {
      const { scan, phrases } = updatedLines()
      const chapter = visibleChapter(scan, id, cursor)
      if (!chapter) return NO_BODY
      const key = [chapter, clampToTrace(cursor), trace.count]
      if (cachedBody && hasSameItems(key, cachedBody.key)) return cachedBody.body
      const rows = buildChapterRows({ scan, phrases, chapter, cursor: clampToTrace(cursor) })
      cachedBody = { key, body: { rows, caption: captionAt(id, cursor) } }
      return cachedBody.body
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
function updatedIndex(trace: TraceStore, scenario: Scenario): Index {
  const history = historyOf({ trace, scenario })
  const oldScan = INDEXES.get(trace)?.scanner.scan
  // A live session appends actions to its scenario. The scan can adopt such a scenario and go on.
  const wasAdopted = oldScan?.history === history && oldScan.adoptScenario(scenario)
  if (!wasAdopted)
    INDEXES.set(trace, { scanner: new Scanner(trace, scenario, history), starts: [], linesByWording: new Map() })
  const index = INDEXES.get(trace) as Index
  index.scanner.grow()
  return index
}

function hasSameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  return a.length === b.length && a.every((item, index) => item === b[index])
}

/** @internal Exported for tests. */
export function scanOf(trace: TraceStore, scenario: Scenario): Scan {
  return updatedIndex(trace, scenario).scanner.scan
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
  const index = updatedIndex(trace, scenario)
  const { chapters } = index.scanner.scan
  if (index.starts.length !== chapters.length)
    index.starts = chapters
      .map((log) => ({
        id: log.id,
        first: log.firstOrdinal,
        listed: log.visibleFromOrdinal,
        owner: ownerOfChapter(log),
      }))
      .sort((a, b) => a.listed - b.listed)
  return index.starts
}
