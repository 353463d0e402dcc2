/**
 * The entry point of the Overview, which summarizes a run as chapters of one cause and its outcome each
 * (docs/overview.md). It connects and caches the parts: `scan/` sorts trace records into chapters, `lines/` writes
 * their summaries, `rows/` builds their diagrams, and `stops.ts` finds where Back and Next stop.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { historyOf } from '../history/history.ts'
import type { Formats } from '../text/whyText.ts'
import type { Chapter, ChapterBody, ChapterStart, Overview } from './chapter.ts'
import { ChapterLineCache, ownerOfChapter } from './lines/lines.ts'
import { Phrases, truncateCaption } from './phrases.ts'
import { buildChapterRows } from './rows/rows.ts'
import type { Scan } from './scan/scan.ts'
import { Scanner } from './scan/scanner.ts'
import { PlaybackStops } from './stops.ts'

const NO_BODY: ChapterBody = { rows: [], caption: { headline: '', sentences: [] } }

/** Virtual ms for which an earlier chapter stays open after its outcome, before that of the latest action returns. */
const LINGER_MS = 1000

/** What is known of a trace in any language. */
interface Index {
  readonly scanner: Scanner
  readonly stops: PlaybackStops
  starts: readonly ChapterStart[]
  readonly languages: Map<string, { readonly phrases: Phrases; readonly lines: ChapterLineCache }>
}

const INDEXES = new WeakMap<TraceStore, Index>()
const OVERVIEWS = new WeakMap<TraceStore, Map<string, { readonly scenario: Scenario; readonly overview: Overview }>>()

function indexOf(trace: TraceStore, scenario: Scenario): Index {
  const history = historyOf({ trace, scenario })
  let index = INDEXES.get(trace)
  if (index?.scanner.scan.history !== history || !index.scanner.scan.adoptScenario(scenario)) {
    const scanner = new Scanner(trace, scenario, history)
    index = { scanner, stops: new PlaybackStops(scanner.scan), starts: [], languages: new Map() }
    INDEXES.set(trace, index)
  }
  index.scanner.grow()
  return index
}

/** All chapters of the trace so far, in the order in which they are listed. */
export function chapterStarts(trace: TraceStore, scenario: Scenario): readonly ChapterStart[] {
  const index = indexOf(trace, scenario)
  const { chapters } = index.scanner.scan
  if (index.starts.length !== chapters.length)
    index.starts = chapters
      .map((log) => ({ id: log.id, first: log.first, listed: log.listed, owner: ownerOfChapter(log) }))
      .sort((a, b) => a.listed - b.listed)
  return index.starts
}

/** The stops of the Overview, which are the same in every language. */
export function overviewStops(trace: TraceStore, scenario: Scenario): Pick<Overview, 'nextStop' | 'previousStop'> {
  return {
    nextStop: (cursor) => indexOf(trace, scenario).stops.next(Math.min(cursor, trace.count - 1)),
    previousStop: (cursor) => indexOf(trace, scenario).stops.previous(Math.min(cursor, trace.count)),
  }
}

function wordingKey({ lang, hidesCauses }: Formats): string {
  return hidesCauses ? `${lang} without causes` : lang
}

/** The chapter of the last stop, until it has its outcome; then, or after a newer action, that of the newest action. */
function defaultOpenChapter(scan: Scan, stops: PlaybackStops, at: number): string | null {
  const stop = stops.previous(at + 1)
  const action = scan.chapters.findLast(
    ({ origin, listed }) => listed <= at && (origin === 'action' || origin === 'start'),
  )
  const stopChapter = stop && scan.byId.get(stop.chapter)
  if (!action || !stop || !stopChapter) return action?.id ?? stop?.chapter ?? null
  const hasLingered = action.first > stopChapter.first && scan.timeOf(at) - scan.timeOf(stop.ordinal) >= LINGER_MS
  const isOver = hasLingered && (stops.settledAt(stopChapter) ?? Infinity) <= at
  return isOver || action.first > stop.ordinal ? action.id : stopChapter.id
}

function makeOverview(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const upToDate = () => {
    const { scanner, stops, languages } = indexOf(trace, scenario)
    const { scan } = scanner
    const wording = getOrAdd(languages, wordingKey(words), () => {
      const phrases = new Phrases(words)
      return { phrases, lines: new ChapterLineCache(scan, phrases) }
    })
    return { scan, stops, ...wording }
  }
  const clampToTrace = (cursor: number): number => Math.min(cursor, trace.count - 1)
  const lineAt = (id: string, cursor: number) => {
    const { scan, lines } = upToDate()
    const chapter = scan.byId.get(id)
    return chapter && chapter.listed <= clampToTrace(cursor) ? lines.lineAt(chapter, clampToTrace(cursor)) : null
  }
  let lastChapters: readonly Chapter[] = []
  /** The newest body: the diagram and the caption ask for the same one. */
  let cachedBody: { readonly key: readonly unknown[]; readonly body: ChapterBody } | null = null
  return {
    chaptersAt: (cursor) => {
      const { scan, lines } = upToDate()
      const at = clampToTrace(cursor)
      const chapters = scan.chapters.filter(({ listed }) => listed <= at).map((chapter) => lines.chapterAt(chapter, at))
      if (chapters.length !== lastChapters.length || chapters.some((chapter, k) => chapter !== lastChapters[k]))
        lastChapters = chapters
      return lastChapters
    },
    bodyAt: (id, cursor) => {
      const { scan, lines, phrases, stops } = upToDate()
      const chapter = scan.byId.get(id)
      const at = clampToTrace(cursor)
      if (!chapter || chapter.listed > at) return NO_BODY
      const key = [chapter, at, trace.count]
      if (cachedBody?.key.every((part, k) => part === key[k])) return cachedBody.body
      const rows = buildChapterRows({ scan, phrases, cursor: at }, chapter, stops.ofChapter(chapter).byRow)
      cachedBody = { key, body: { rows, caption: truncateCaption(lines.lineAt(chapter, at).caption()) } }
      return cachedBody.body
    },
    captionAt: (id, cursor) => truncateCaption(lineAt(id, cursor)?.caption() ?? NO_BODY.caption),
    detailsAt: (id, cursor) => {
      const line = lineAt(id, cursor)
      return (line?.details?.() ?? line?.caption().sentences ?? []).filter((one): one is string => Boolean(one))
    },
    factsAt: (id, cursor) => lineAt(id, cursor)?.facts?.() ?? null,
    openAt: (cursor) => {
      const { scan, stops } = upToDate()
      return defaultOpenChapter(scan, stops, clampToTrace(cursor))
    },
    ...overviewStops(trace, scenario),
    settledAt: (id) => {
      const { scan, stops } = upToDate()
      const chapter = scan.byId.get(id)
      return chapter ? stops.settledAt(chapter) : null
    },
  }
}

/** Memoized. The result reads new records at each call, and starts again when an edit truncates the trace. */
export function overviewOf(trace: TraceStore, scenario: Scenario, words: Formats): Overview {
  const byWording = OVERVIEWS.get(trace) ?? new Map()
  OVERVIEWS.set(trace, byWording)
  const key = wordingKey(words)
  if (byWording.get(key)?.scenario !== scenario)
    byWording.set(key, { scenario, overview: makeOverview(trace, scenario, words) })
  return byWording.get(key).overview
}
