/**
 * Entry point for the data of the sequence diagram (docs/diagram.md). A run is divided into chapters, such as a launch.
 * - The Overview summarizes each chapter in a few rows.
 * - The detailed zoom levels (`view.depth`) show the single messages of a chapter's section: the range of trace records
 *   up to the next chapter. If the diagram follows (filters by) one app or instance, other apps' chapters are ignored.
 *
 * `cursor`, `record` and `event` are indexes of trace records. `openAt` returns the chapter that is expanded at one.
 */
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import type { Words } from '#content/locales/words.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Overview, OverviewRow } from '../overview/chapter.ts'
import { chapterStarts, overviewOf, overviewStops } from '../overview/overview.ts'
import type { Formats } from '../text/whyText.ts'
import type { Follow, ViewOptions } from '../view.ts'
import { DEPTH } from './depths.ts'
import { detailBody } from './detail.ts'
import { nextDetailStop, previousDetailStop } from './detailStops.ts'
import { rowEventOf } from './effects.ts'
import { overviewBody } from './overviewBody.ts'
import { runIndex } from './runIndex.ts'
import { Sections } from './sections.ts'
import { instancesOfRecord } from './instances.ts'
import type { DiagramBody, DiagramModel, DiagramStops } from './types.ts'

/** Number of the newest chapters in which the Overview's row of a record is searched. */
const MAX_SEARCHED_CHAPTERS = 30

/** Translations. `hidesCauses` leaves the reasons of failures out of labels, for exercises. */
type ModelWords = Words & Pick<Formats, 'hidesCauses'>
type ChapterQueries = Pick<DiagramModel, 'openAt' | 'chapterOf' | 'bodyAt'>

/** Cheap to call: what it reads from the trace is memoized for each trace and chapter. */
export function diagramModelOf(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  words: ModelWords,
): DiagramModel {
  const { chaptersAt } = overviewOf(trace, scenario, words)
  const queriesOf = view.figure === 'overview' ? overviewQueries : detailQueries
  return { chaptersAt, ...diagramStopsOf(trace, scenario, view), ...queriesOf(trace, scenario, view, words) }
}

/** The records at which the Next and Back buttons stop. Unlike `diagramModelOf`, this needs no translations. */
export function diagramStopsOf(trace: TraceStore, scenario: Scenario, view: ViewOptions): DiagramStops {
  if (view.figure === 'overview') return overviewStops(trace, scenario)
  return {
    nextStop: (cursor) => nextDetailStop(new Sections(trace, scenario, view), Math.min(cursor, trace.count - 1)),
    previousStop: (cursor) => previousDetailStop(new Sections(trace, scenario, view), Math.min(cursor, trace.count)),
  }
}

function overviewQueries(trace: TraceStore, scenario: Scenario, view: ViewOptions, words: ModelWords): ChapterQueries {
  const overview = overviewOf(trace, scenario, words)
  const chapterOf = (record: number, cursor: number) => overviewChapterOf(overview, record, cursor)
  const bodyAt = (chapter: string, requestedCursor: number): DiagramBody => {
    const context = contextAt(trace, scenario, words, requestedCursor)
    const { cursor } = context
    const app = chapterStarts(trace, scenario).find(({ id }) => id === chapter)?.owner?.app
    // Where the Next button has stopped, hide rows that have not arrived, unless the user asked to see (revealed) them.
    const lastStopUpToCursor = overview.previousStop(cursor + 1)
    const isAtStop = lastStopUpToCursor?.ordinal === cursor
    const revealed = view.revealed?.filter((i) => i >= 0 && i <= cursor && chapterOf(i, cursor) === chapter) ?? []
    const isShown = (row: OverviewRow): boolean =>
      !isAtStop || row.completeOrdinal <= cursor || revealed.some((record) => row.records.includes(record))
    return overviewBody({ ...context, app, revealed }, view, overview.bodyAt(chapter, cursor).rows.filter(isShown))
  }
  return { openAt: overview.openAt, chapterOf, bodyAt }
}

function detailQueries(trace: TraceStore, scenario: Scenario, view: ViewOptions, words: ModelWords): ChapterQueries {
  const openAt = (record: number): string | null =>
    record < 0 ? null : (new Sections(trace, scenario, view).at(record)?.chapter.id ?? null)
  const chapterOf = (record: number, cursor: number): string | null => {
    // A message's row is in the chapter of its arrival.
    const event = record < trace.count ? rowEventOf(runIndex(trace, scenario), record, view.depth) : record
    return openAt(Math.min(event, cursor))
  }
  const bodyAt = (chapter: string, cursor: number): DiagramBody => {
    const context = contextAt(trace, scenario, words, cursor)
    const sections = new Sections(trace, scenario, view)
    const section = cursor < 0 ? null : sections.forChapter(chapter)
    const emptyBody = () => overviewBody({ ...context, revealed: [] }, view, [])
    return section ? detailBody(context, view, sections, section) : emptyBody()
  }
  return { openAt, chapterOf, bodyAt }
}

/**
 * The zoom levels above the lowest show one instance at a time. If the cursor's record is about another one, returns
 * a filter for that instance; otherwise the view's own filter. Null leaves each chapter its default filter.
 */
export function instanceToFollowAt(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  cursor: number,
): Follow | null {
  if (view.figure !== 'sequence' || view.depth === DEPTH.messages || cursor < 0 || cursor >= trace.count) return null
  const instanceIds = instancesOfRecord(runIndex(trace, scenario), cursor)
  const filter = new Sections(trace, scenario, view).at(cursor)?.follow
  const isFilteredOut = filter?.kind === 'instance' && !instanceIds.includes(filter.id)
  const [id] = instanceIds
  if (id === undefined || !isFilteredOut) return view.follow ?? null
  // Follow the record's instance, but only in the chapter that then shows the record.
  const chapter = new Sections(trace, scenario, { ...view, follow: { kind: 'instance', id } }).at(cursor)?.chapter.id
  return chapter === undefined ? null : { kind: 'instance', id, chapter }
}

/** Returns the id of the Overview chapter that has a row for a record, or else of the one open at that record. */
function overviewChapterOf(overview: Overview, record: number, cursor: number): string | null {
  const hasRowForRecord = (id: string): boolean =>
    overview.bodyAt(id, cursor).rows.some(({ records }) => records.includes(record))
  const earlier = overview.chaptersAt(cursor).filter(({ firstOrdinal }) => firstOrdinal <= record)
  const recentIds = earlier.slice(-MAX_SEARCHED_CHAPTERS).map(({ id }) => id)
  const openId = overview.openAt(cursor)
  if (openId !== null && hasRowForRecord(openId)) return openId
  return recentIds.findLast(hasRowForRecord) ?? overview.openAt(Math.min(record, cursor))
}

function contextAt(trace: TraceStore, scenario: Scenario, words: ModelWords, cursor: number) {
  const rowWords = { ...words.with(ARROW_TEXTS), hidesCauses: words.hidesCauses ?? false }
  return { run: runIndex(trace, scenario), words: rowWords, cursor: Math.min(cursor, trace.count - 1) }
}
