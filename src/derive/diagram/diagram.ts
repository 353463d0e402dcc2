/**
 * Entry point for the data of the sequence diagram (docs/diagram.md). A run is divided into chapters, such as a launch.
 * The Overview summarizes each; "below" it, depths 1 to 3 (Messages, Inside, Wire) show single messages and can follow
 * (filter by) one app or instance. `cursor` and `record` are indexes of trace records.
 */
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import type { Words } from '#content/locales/words.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Overview } from '../overview/chapter.ts'
import { chapterStarts, overviewOf, overviewStops } from '../overview/overview.ts'
import type { Formats } from '../text/whyText.ts'
import type { Follow, ViewOptions } from '../view.ts'
import { detailBody, launchStop, nextDetailStop, previousDetailStop } from './detail.ts'
import { rowEventOf } from './effects.ts'
import { overviewBody } from './overviewBody.ts'
import type { RowList } from './rowList.ts'
import { runIndex } from './runIndex.ts'
import { Sections } from './sections.ts'
import { instancesOfRecord } from './followFilter.ts'
import type { DiagramBody, DiagramModel, DiagramStops, LaunchStop } from './types.ts'

/** Number of the newest chapters in which the Overview's row of a record is searched. */
const MAX_SEARCHED_CHAPTERS = 30

function sectionsOf(trace: TraceStore, scenario: Scenario, view: ViewOptions): Sections {
  return new Sections(runIndex(trace, scenario), view, chapterStarts(trace, scenario))
}

/** The records at which the Next and Back buttons stop. Unlike `diagramModelOf`, this needs no translations. */
export function diagramStopsOf(trace: TraceStore, scenario: Scenario, view: ViewOptions): DiagramStops {
  if (view.figure === 'overview') return overviewStops(trace, scenario)
  return {
    nextStop: (cursor) => nextDetailStop(sectionsOf(trace, scenario, view), Math.min(cursor, trace.count - 1)),
    previousStop: (cursor) => previousDetailStop(sectionsOf(trace, scenario, view), Math.min(cursor, trace.count)),
  }
}

/** Where the cursor goes for the next or previous of the 12 numbered messages of a launch, at depths 1 to 3. */
export function launchStopAt(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  cursor: number,
  direction: 1 | -1,
): LaunchStop | null {
  return launchStop(runIndex(trace, scenario), sectionsOf(trace, scenario, view), cursor, direction)
}

/** What to follow so that the cursor's record has a row at depths 2 and 3. Null leaves the default filter. */
export function instanceToFollowAt(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  cursor: number,
): Follow | null {
  if (view.figure !== 'sequence' || view.depth === 1 || cursor < 0 || cursor >= trace.count) return null
  const instanceIds = instancesOfRecord(runIndex(trace, scenario), cursor)
  const sectionFor = (follow: Follow | null) => sectionsOf(trace, scenario, { ...view, follow }).at(cursor)
  const showsCursorRecord = (follow?: Follow): boolean => follow?.kind !== 'instance' || instanceIds.includes(follow.id)
  const [id] = instanceIds
  if (id === undefined || showsCursorRecord(sectionFor(view.follow ?? null)?.follow)) return view.follow ?? null
  const chapter = sectionFor({ kind: 'instance', id })?.chapter.id
  return chapter === undefined ? null : { kind: 'instance', id, chapter }
}

/** The list of rows that shows a record below the Overview. */
export function rowListAt(trace: TraceStore, scenario: Scenario, view: ViewOptions, record: number): RowList | null {
  const sections = sectionsOf(trace, scenario, view)
  const section = sections.at(record)
  return section && sections.rowListOf(section)
}

/** Returns the id of the Overview chapter that has a row for a record, or else of the one open at that record. */
function overviewChapterOf(overview: Overview, record: number, cursor: number): string | null {
  const openChapterId = overview.openAt(Math.min(record, cursor))
  const hasRowForRecord = (id: string): boolean =>
    overview.bodyAt(id, cursor).rows.some(({ records }) => records.includes(record))
  const earlier = overview.chaptersAt(cursor).filter(({ first }) => first <= record)
  const recentIds = earlier.slice(-MAX_SEARCHED_CHAPTERS).map(({ id }) => id)
  const candidates = [overview.openAt(cursor) ?? [], recentIds.reverse()].flat()
  return candidates.find(hasRowForRecord) ?? openChapterId
}

/** Cheap to call: what it reads from the trace is memoized for each trace and chapter. */
export function diagramModelOf(
  trace: TraceStore,
  scenario: Scenario,
  view: ViewOptions,
  words: Words & Pick<Formats, 'hidesCauses'>,
): DiagramModel {
  const overview = overviewOf(trace, scenario, words)
  const contextAt = (cursor: number) => ({
    run: runIndex(trace, scenario),
    words: { ...words.with(ARROW_TEXTS), hidesCauses: words.hidesCauses ?? false },
    cursor: Math.min(cursor, trace.count - 1),
  })
  const shared = { chaptersAt: overview.chaptersAt, ...diagramStopsOf(trace, scenario, view) }
  if (view.figure === 'overview') {
    const chapterOf = (record: number, cursor: number) => overviewChapterOf(overview, record, cursor)
    const bodyAt = (chapter: string, cursor: number): DiagramBody => {
      const app = chapterStarts(trace, scenario).find(({ id }) => id === chapter)?.owner?.app
      const context = { ...contextAt(cursor), app }
      const { rows } = overview.bodyAt(chapter, cursor)
      // At a stop of the Next button, hide rows that have not arrived, unless the user asked to see (revealed) them.
      const isAtStop = overview.previousStop(context.cursor + 1)?.ordinal === context.cursor
      const revealed =
        view.revealed?.filter((i) => i >= 0 && i <= context.cursor && chapterOf(i, cursor) === chapter) ?? []
      const isShown = (row: (typeof rows)[number]): boolean =>
        !isAtStop || row.stop <= cursor || revealed.some((record) => row.records.includes(record))
      return overviewBody(context, view, rows.filter(isShown), revealed)
    }
    return { ...shared, openAt: overview.openAt, chapterOf, bodyAt }
  }
  const sectionAt = (record: number) => (record < 0 ? null : sectionsOf(trace, scenario, view).at(record))
  return {
    ...shared,
    openAt: (cursor) => sectionAt(cursor)?.chapter.id ?? null,
    chapterOf: (record, cursor) => {
      const event = record < trace.count ? rowEventOf(runIndex(trace, scenario), record, view.depth) : record
      return sectionAt(Math.min(event, cursor))?.chapter.id ?? null
    },
    bodyAt: (chapter, cursor) => {
      const sections = sectionsOf(trace, scenario, view)
      const section = cursor < 0 ? null : sections.forChapter(chapter)
      if (section) return detailBody(contextAt(cursor), view, sections, section)
      // An empty diagram.
      return overviewBody(contextAt(cursor), view, [], [])
    },
  }
}
