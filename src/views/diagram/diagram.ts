/**
 * Entry point for the data of the sequence diagram (docs/diagram.md). The diagram lists a run as episodes (chapters),
 * such as a launch. One chapter is open and shows its rows (its body). `view.figure` selects where they come from:
 * - 'overview': the Overview summarizes each chapter in a few rows.
 * - 'sequence': the detailed diagram shows single messages. At its first zoom level (`view.depth`), `DEPTH.messages`,
 *   these are the messages between programs. The deeper levels add the calls within programs, for one instance.
 *
 * For the detailed diagram, `Sections` cuts the trace into one range of records for each chapter. The cuts depend on
 * the filter `view.follow` (an app or instance) and on the trace, which keeps growing, so each query cuts anew.
 *
 * A `record` is an index into the run's trace, which fields call an ordinal. `cursor` is the record at the playback
 * position, and a stop is a record at which the Next and Back buttons halt.
 */
import type { Words } from '#content/locales/words.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Overview, OverviewRow } from '#narration/chapters/chapter.ts'
import { pageChapterStarts, pageOverviewOf, pageStops } from '#narration/contest/pageOverview.ts'
import type { Formats } from '#narration/text/whyText.ts'
import type { Follow, ViewOptions } from '#facts/settings/view.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { detailBody } from './detail.ts'
import { nextDetailStop, previousDetailStop } from './detailStops.ts'
import { rowEventOf } from '#facts/records/effects.ts'
import { overviewBody } from './overviewBody.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { followedInstance } from './relay.ts'
import { withFollowedLaunch } from './relayRows.ts'
import { withRelayStops } from './relayStops.ts'
import { Sections } from './sections.ts'
import { instancesOfRecord } from '#facts/records/instances.ts'
import type { DiagramBody, DiagramModel, DiagramStops } from './types.ts'

/** Number of the newest chapters in which the Overview's row of a record is searched. */
const MAX_SEARCHED_CHAPTERS = 30

/** Translations. `hidesCauses` leaves the reasons of failures out of labels, for exercises. */
type ModelWords = Words & Pick<Formats, 'hidesCauses'>
/** Which chapter is open by default, which chapter shows a record, and which rows a chapter has. */
type ChapterQueries = Pick<DiagramModel, 'defaultChapterAt' | 'chapterOf' | 'bodyAt'>

/** Cheap to call: what it reads from the trace is memoized for each trace and chapter. */
export function diagramModelOf(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  words: ModelWords,
): DiagramModel {
  const { chaptersAt } = pageOverviewOf(trace, scenario, words)
  const queriesOf = view.figure === 'overview' ? overviewQueries : detailQueries
  return { chaptersAt, ...diagramStopsOf(trace, scenario, view), ...queriesOf(trace, scenario, view, words) }
}

/** Finds the next and the previous stop. Unlike `diagramModelOf`, this needs no translations. */
export function diagramStopsOf(trace: TraceStore, scenario: Scenario, view: ViewOptions): DiagramStops {
  if (view.figure === 'overview') {
    const stops = pageStops(trace, scenario)
    return view.followsLaunch ? withRelayStops(stops, () => scanOf(trace, scenario)) : stops
  }
  return {
    nextStop: (cursor) => nextDetailStop(new Sections(trace, scenario, view), Math.min(cursor, trace.count - 1)),
    // The search excludes the cursor itself, so it must be allowed to start one past the last record.
    previousStop: (cursor) => previousDetailStop(new Sections(trace, scenario, view), Math.min(cursor, trace.count)),
  }
}

function overviewQueries(trace: TraceStore, scenario: Scenario, view: ViewOptions, words: ModelWords): ChapterQueries {
  const overview = pageOverviewOf(trace, scenario, words)
  const stopAt = (cursor: number) => {
    const stop = diagramStopsOf(trace, scenario, view).previousStop(cursor + 1) // The search excludes its start.
    return stop?.ordinal === cursor ? stop : null
  }
  const chapterOf = (record: number, cursor: number) => overviewChapterOf(overview, record, cursor)
  const bodyAt = (chapter: string, requestedCursor: number): DiagramBody => {
    const context = contextAt(trace, scenario, words, requestedCursor)
    const { cursor } = context
    const app = pageChapterStarts(trace, scenario).find(({ id }) => id === chapter)?.owner?.app
    // The user or a lesson can ask to see (reveal) records that would otherwise have no row.
    const isInChapter = (record: number) => record >= 0 && record <= cursor && chapterOf(record, cursor) === chapter
    const revealed = view.revealed?.filter(isInChapter) ?? []
    const plain = overview.bodyAt(chapter, cursor).rows
    const rows = view.followsLaunch ? withFollowedLaunch(scanOf(trace, scenario), chapter, cursor, plain) : plain
    const isAtStop = stopAt(cursor) !== null || overview.previousStop(cursor + 1)?.ordinal === cursor
    return overviewBody({ ...context, app, revealed }, view, isAtStop ? rowsAtStop(rows, cursor, revealed) : rows)
  }
  const defaultChapterAt = (cursor: number) => {
    const stop = stopAt(cursor)
    return stop?.record === undefined ? overview.defaultChapterAt(cursor) : stop.chapterId
  }
  return { defaultChapterAt, chapterOf, bodyAt }
}

/**
 * The Next button stops when the messages of a row have arrived. That row should then be the last one on the screen, so
 * at a stop we hide the rows whose messages are still in flight, unless they were revealed.
 */
function rowsAtStop(rows: readonly OverviewRow[], cursor: number, revealed: readonly number[]) {
  const isRevealed = (row: OverviewRow): boolean => revealed.some((record) => row.records.includes(record))
  return rows.filter((row) => row.completeOrdinal <= cursor || isRevealed(row))
}

function detailQueries(trace: TraceStore, scenario: Scenario, view: ViewOptions, words: ModelWords): ChapterQueries {
  const chapterWithRecordInRange = (record: number): string | null =>
    record < 0 ? null : (new Sections(trace, scenario, view).at(record)?.chapter.id ?? null)
  const chapterOf = (record: number, cursor: number): string | null => {
    // A record may be drawn in the row of another. A message sent in one chapter has its row where it arrives.
    const rowRecord = record < trace.count ? rowEventOf(runIndex(trace, scenario), record, view.depth) : record
    return chapterWithRecordInRange(Math.min(rowRecord, cursor))
  }
  const bodyAt = (chapter: string, cursor: number): DiagramBody => {
    const context = contextAt(trace, scenario, words, cursor)
    const sections = new Sections(trace, scenario, view)
    const section = cursor < 0 ? null : sections.forChapter(chapter)
    if (section) return detailBody(context, view, sections, section)
    // There is nothing to show. `detailBody` needs a section, so an Overview without rows serves as the empty body.
    return overviewBody({ ...context, revealed: [] }, view, [])
  }
  return { defaultChapterAt: chapterWithRecordInRange, chapterOf, bodyAt }
}

/**
 * Returns the value for `view.follow` that keeps the cursor's record visible. The deeper zoom levels show one instance
 * at a time. If the user jumps to a message of instance 2 while instance 1 is shown, the filter must switch to
 * instance 2. Null means that no filter is set, so that each chapter uses its default.
 */
export function instanceToFollowAt(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  cursor: number,
): Follow | null {
  const showsOneInstance = view.figure === 'sequence' && (view.depth !== DEPTH.messages || view.followsOne)
  if (!showsOneInstance || cursor < 0 || cursor >= trace.count) return null
  const instancesAtCursor = instancesOfRecord(runIndex(trace, scenario), cursor)
  const [id] = instancesAtCursor
  const activeFilter = new Sections(trace, scenario, view).at(cursor)?.follow // `view.follow`, or the default.
  const showsOtherInstance = activeFilter?.kind === 'instance' && !instancesAtCursor.includes(activeFilter.id)
  const mustSwitch = id !== undefined && showsOtherInstance
  // A row's last effect may concern another instance. A link to that stop must still show the row.
  const isAtStop = () => diagramStopsOf(trace, scenario, view).previousStop(cursor + 1)?.ordinal === cursor
  if (!mustSwitch || isAtStop()) return view.follow ?? null
  // So may that of a row in the Overview, from which the user has just come.
  const merged = diagramStopsOf(trace, scenario, { ...view, figure: 'overview' }).previousStop(cursor + 1)
  const isFromOverview = view.followsLaunch && merged?.ordinal === cursor
  if (isFromOverview && followedInstance(scanOf(trace, scenario), merged.chapterId, cursor) === activeFilter.id)
    return view.follow ?? null
  // The new filter is limited to the chapter that contains the record once the trace is cut for that instance.
  const newSections = new Sections(trace, scenario, { ...view, follow: { kind: 'instance', id } })
  const chapter = newSections.at(cursor)?.chapter.id
  return chapter === undefined ? null : { kind: 'instance', id, chapter }
}

/**
 * Several chapters may have a row for a record. We prefer the one that is open by default, and then the newest. If none
 * has such a row, we return the chapter that was open when playback passed the record.
 */
function overviewChapterOf(overview: Overview, record: number, cursor: number): string | null {
  const hasRowForRecord = (id: string): boolean =>
    overview.bodyAt(id, cursor).rows.some(({ records }) => records.includes(record))
  const defaultChapterId = overview.defaultChapterAt(cursor)
  if (defaultChapterId !== null && hasRowForRecord(defaultChapterId)) return defaultChapterId
  const begunChapters = overview.chaptersAt(cursor).filter(({ firstOrdinal }) => firstOrdinal <= record)
  const recentIds = begunChapters.slice(-MAX_SEARCHED_CHAPTERS).map(({ id }) => id)
  return recentIds.findLast(hasRowForRecord) ?? overview.defaultChapterAt(Math.min(record, cursor))
}

function contextAt(trace: TraceStore, scenario: Scenario, words: ModelWords, cursor: number) {
  const rowWords = { ...words.with('arrows'), hidesCauses: words.hidesCauses ?? false }
  return { run: runIndex(trace, scenario), words: rowWords, cursor: Math.min(cursor, trace.count - 1) }
}
