/**
 * Builds the rows and lanes (lifelines) of the detailed sequence diagram for one chapter: an episode of the run, such
 * as a launch. Trace records are given by their index. The chapter's `section` is its range of records, up to but
 * excluding `end`, and `cursor` is the record at the playback position. The diagram has two parts:
 *
 *     up to `newestRow`    the events up to the cursor (arrivals, losses, timers, actions), from the `RowList`
 *     the rows below       the messages that are in flight at the cursor
 *
 * The user can hide rows by the zoom level (`depth`), or by following one app or instance. Records that the user
 * or a lesson has asked to see (`revealed`) are shown all the same. The `dialect` is the API version whose names the
 * messages get, and `words` are the translations.
 */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { range } from 'd3'
import type { ViewOptions } from '#facts/settings/view.ts'
import { followMenuOf } from './followMenu.ts'
import { effectsOf, rowEventOf } from '#facts/records/effects.ts'
import type { LabelContext } from './labels.ts'
import { buildLanes } from './laneHeads.ts'
import { messagesInFlight } from './inFlightMessages.ts'
import type { RowList } from './rowList.ts'
import { inFlightRow, buildRow, extraRow, type RowContext } from './rows.ts'
import { withSpans } from './rowSpans.ts'
import type { Section, Sections } from './sections.ts'
import { buildStateMark } from './stateMarks.ts'
import type { DiagramBody, DiagramRow, Lane } from './types.ts'

type Context = Pick<LabelContext, 'run' | 'words' | 'cursor'>

const NO_ROW = -1

export function detailBody(
  labelContext: Context,
  view: ViewOptions,
  sections: Sections,
  section: Section,
): DiagramBody {
  const { run, cursor } = labelContext
  const { end, follow } = section
  const rowList = sections.rowListOf(section)
  const revealed = (view.revealed ?? []).filter((record) => record < run.trace.count)
  const followsOneInstance = follow.kind === 'instance'
  const context: RowContext = {
    ...labelContext,
    dialect: view.dialect,
    followsOneInstance,
    list: rowList,
    end,
    revealed,
    hidesStepNumbers: view.stepNumbers === false,
  }
  const newestRow = rowList.lastRowUntil(Math.min(cursor, end - 1))
  const { inFlight, lanes } = inFlightAndLanesOf(context, newestRow)
  const [collapsed] = collapsedEventsAtCursor(context, newestRow)
  const newest = collapsed === undefined ? newestRow : newestRow + 1
  const firstInFlightRow = newest + 1
  const count = firstInFlightRow + inFlight.length
  const makeRow = (row: number): DiagramRow => {
    if (row > newest) return inFlightRow(context, inFlight[row - firstInFlightRow] as number)
    return row > newestRow ? extraRow(context, collapsed as number) : buildRow(context, row)
  }
  // The lane heads, the contents and the drawing all ask for the current row.
  const builtRows = new Map<number, DiagramRow>()
  const rowAtIndex = (row: number) => getOrAdd(builtRows, row, () => withSpans(context, makeRow(row), row, newestRow))
  const rowIndexOfRecord = (record: number): number => {
    if (record < 0 || record >= run.trace.count) return NO_ROW
    const inFlightIndex = inFlight.indexOf(run.sentRecordOf(record))
    if (inFlightIndex >= 0) return firstInFlightRow + inFlightIndex
    // A record that is not an event itself, such as a change of state, is shown in the row of the event that caused it.
    const event = rowList.rowOfEvent(record) === NO_ROW ? rowEventOf(run, record, view.depth) : record
    if (event === collapsed) return newest
    return event <= cursor ? rowList.rowOfEvent(event) : NO_ROW
  }
  // `filteredOut` lists the hidden events in order, and `lastAtMost` returns an index into it.
  const hiddenEventCount = rowList.visibility.filteredOut.lastAtMost(cursor) + 1
  return {
    count,
    newest,
    slice: (from, to) => range(Math.max(0, from), Math.min(to, count)).map(rowAtIndex),
    indexOf: rowIndexOfRecord,
    markOf: (record) => buildStateMark(run, labelContext.words, record, rowList.visibility.laneOf(run.from(record))),
    hidden: hiddenEventCount,
    lanes,
    follow: followMenuOf(labelContext.words, run.trace, section),
  }
}

/** A link or a jump can put the cursor on an event of a collapsed aside. That one event then gets a row. */
function collapsedEventsAtCursor({ run, list, cursor, end }: RowContext, newestRow: number): readonly number[] {
  const index = list.collapsedEvents.lastAtMost(cursor)
  if (index < 0 || cursor >= end) return []
  const event = list.collapsedEvents.at(index)
  if (list.eventAfter(event) <= cursor || effectsOf(run, event, list.visibility.depth).last < cursor) return []
  const isAtStop = list.kinds[newestRow] !== 'aside' && list.nextButtonStopOf(newestRow, end) === cursor
  return isAtStop ? [] : [event]
}

interface InFlightAndLanes {
  readonly key: string
  readonly inFlight: readonly number[]
  readonly lanesKey: string
  readonly lanes: readonly Lane[]
}

const LAST_RESULTS = new WeakMap<RowList, InFlightAndLanes>()

/**
 * The messages in flight and the lanes at a cursor. A large cluster has thousands in flight, so the last result is
 * cached. Unchanged lanes keep their array, so that callers can compare them by identity.
 */
function inFlightAndLanesOf(context: RowContext, newestRow: number): InFlightAndLanes {
  const { run, list: rowList, cursor, end, revealed, words, dialect } = context
  const key = [cursor, end, run.trace.count, words.lang, dialect, ...revealed].join()
  const cached = LAST_RESULTS.get(rowList)
  if (cached?.key === key) return cached
  const inFlight = messagesInFlight(context, newestRow)
  const uses = usedLanes(context, inFlight, newestRow)
  const lanesKey = [
    words.lang,
    dialect,
    ...[...uses].map(([id, use]) => `${id} ${use.participant.component} ${use.rows}`),
  ].join()
  const lanes = cached?.lanesKey === lanesKey ? cached.lanes : buildLanes(context, run.scenario, uses)
  const computed = { key, inFlight, lanesKey, lanes: cached && sameJson(cached.lanes, lanes) ? cached.lanes : lanes }
  LAST_RESULTS.set(rowList, computed)
  return computed
}

/** The lanes of the chapter's rows, plus those that only a message in flight or a revealed state needs. */
function usedLanes(context: RowContext, inFlight: readonly number[], newestRow: number) {
  const { run, list: rowList, revealed } = context
  const laneUses = new Map(rowList.lanes) // For each lane, its participant and the number of rows that touch it.
  // If the arrival of a message is one of the chapter's rows, its lanes are in `rowList` already.
  const mayNeedLanes = (sent: number): boolean => !rowList.hasOwnRow(run.arrivalOrLossOf(sent))
  const revealedStates = revealed.filter((record) => run.trace.typeOf(record) === 'state')
  for (const record of [
    ...inFlight.filter(mayNeedLanes),
    ...revealedStates,
    ...collapsedEventsAtCursor(context, newestRow),
  ])
    for (const participant of rowList.visibility.participantsOf(record))
      getOrAdd(laneUses, rowList.visibility.laneOf(participant), () => ({ participant, rows: 0 }))
  return laneUses
}
