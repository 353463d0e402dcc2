/**
 * Builds the rows and lanes (lifelines) of the detailed sequence diagram for one chapter: an episode of the run, such
 * as a launch. Trace records are given by their index. The chapter's `section` is its range of records, up to but
 * excluding `end`, and `cursor` is the record at the playback position. The diagram has two parts:
 *
 *     rows 0 to `newest`   the events up to the cursor (arrivals, losses, timers, actions), from the chapter's `list`
 *     the rows below       the messages that are in flight at the cursor
 *
 * The user can hide rows by the zoom level (`depth`), or by following one app or instance. `revealed` records are
 * shown all the same. The `dialect` is the API version whose names the messages get.
 */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { range } from 'd3'
import type { ViewOptions } from '../view.ts'
import { followMenuOf } from './followMenu.ts'
import { rowEventOf } from './effects.ts'
import type { LabelContext } from './labels.ts'
import { buildLanes } from './laneHeads.ts'
import { isClientNotification } from './repetitions.ts'
import type { RowList } from './rowList.ts'
import { inFlightRow, buildRow, type RowContext } from './rows.ts'
import type { Section, Sections } from './sections.ts'
import { buildStateMark } from './stateMarks.ts'
import type { DiagramBody, Lane } from './types.ts'

type Context = Pick<LabelContext, 'run' | 'words' | 'cursor'>

const NO_ROW = -1

export function detailBody(base: Context, view: ViewOptions, sections: Sections, section: Section): DiagramBody {
  const { run, cursor } = base
  const { end, follow } = section
  const list = sections.rowListOf(section)
  const revealed = (view.revealed ?? []).filter((record) => record < run.trace.count)
  const context = {
    ...base,
    dialect: view.dialect,
    followsOneInstance: follow.kind === 'instance',
    list,
    end,
    revealed,
  }
  const newest = list.lastRowUntil(Math.min(cursor, end - 1))
  const { inFlight, lanes } = inFlightAndLanesOf(context, newest)
  const firstInFlightRow = newest + 1
  const count = firstInFlightRow + inFlight.length
  const rowAtIndex = (row: number) =>
    row <= newest ? buildRow(context, row) : inFlightRow(context, inFlight[row - firstInFlightRow] as number)
  const rowIndexOfRecord = (record: number): number => {
    if (record < 0 || record >= run.trace.count) return NO_ROW
    const inFlightIndex = inFlight.indexOf(run.sentRecordOf(record))
    if (inFlightIndex >= 0) return firstInFlightRow + inFlightIndex
    // A record that is not an event itself, such as a change of state, is shown in the row of the event that caused it.
    const event = list.rowOfEvent(record) === NO_ROW ? rowEventOf(run, record, view.depth) : record
    return event <= cursor ? list.rowOfEvent(event) : NO_ROW
  }
  const lastHiddenIndex = list.visibility.filteredOut.lastAtMost(cursor)
  return {
    count,
    newest,
    slice: (from, to) => range(Math.max(0, from), Math.min(to, count)).map(rowAtIndex),
    indexOf: rowIndexOfRecord,
    markOf: (record) => buildStateMark(run, base.words, record, list.visibility.laneOf(run.from(record))),
    hidden: lastHiddenIndex + 1, // The number of events so far that the filters hide.
    lanes,
    follow: followMenuOf(base.words, run.trace, section),
  }
}

/** The `sent` records of the messages in flight that get a row, in the order of their arrival. */
function messagesInFlight({ run, list, cursor, end, revealed }: RowContext, newest: number): readonly number[] {
  if (cursor >= end) return []
  // Pings and client notifications are collapsed when they arrive on time, so their rows would only flicker. We show
  // them if the run has halted, because then they never arrive.
  const isRoutine = (sent: number): boolean => run.messageTypeOf(sent).isPeriodic || isClientNotification(run, sent)
  const willCollapse = (sent: number): boolean => isRoutine(sent) && run.delayMsOf(sent) === 0
  const hasHalted = run.trace.typeOf(cursor) === 'halted'
  const isShown = (sent: number): boolean => (hasHalted || !willCollapse(sent)) && list.visibility.showsMessage(sent)
  const inFlight = new Set(run.inFlight(cursor).filter(isShown))

  // If the cursor is on the sending of a message, as a shared URL may ask for, we show even a ping. But the Next button
  // stops on the last effect of the newest row, which may be such a sending by mere chance.
  const isAtNextButtonStop = newest !== NO_ROW && list.stopOf(newest, end) === cursor
  if (!isAtNextButtonStop && run.isSent(cursor) && list.visibility.showsMessage(cursor)) inFlight.add(cursor)

  const isInFlight = (record: number) => run.isSent(record) && record <= cursor && !run.hasEndedBy(record, cursor)
  for (const sent of revealed.filter(isInFlight)) inFlight.add(sent)
  const dueMs = run.trace.due
  return [...inFlight].sort((a, b) => (dueMs[a] as number) - (dueMs[b] as number) || a - b)
}

interface InFlightAndLanes {
  readonly key: string
  readonly inFlight: readonly number[]
  readonly lanes: readonly Lane[]
}

const IN_FLIGHT_CACHE = new WeakMap<RowList, InFlightAndLanes>()

/**
 * The messages in flight and the lanes at a cursor. A large cluster has thousands in flight, so the newest result is
 * cached. Unchanged lanes keep their array, so that callers can compare them by identity.
 */
function inFlightAndLanesOf(context: RowContext, newest: number): InFlightAndLanes {
  const { run, list, cursor, end, revealed, words, dialect } = context
  const key = [cursor, end, run.trace.count, words.lang, dialect, ...revealed].join()
  const cached = IN_FLIGHT_CACHE.get(list)
  if (cached?.key === key) return cached
  const inFlight = messagesInFlight(context, newest)
  const lanes = buildLanes(context, run.scenario, usedLanes(context, inFlight))
  const computed = { key, inFlight, lanes: cached && sameJson(cached.lanes, lanes) ? cached.lanes : lanes }
  IN_FLIGHT_CACHE.set(list, computed)
  return computed
}

/** The lanes of the chapter's rows, plus those that only a message in flight or a revealed state needs. */
function usedLanes({ run, list, revealed }: RowContext, inFlight: readonly number[]) {
  const laneUses = new Map(list.lanes)
  // A message that arrives within the chapter has its lanes already.
  const lacksOwnRow = (sent: number): boolean => !list.hasOwnRow(run.arrivalOrLossOf(sent))
  const revealedStates = revealed.filter((record) => run.trace.typeOf(record) === 'state')
  for (const record of [...inFlight.filter(lacksOwnRow), ...revealedStates])
    for (const participant of list.visibility.participantsOf(record))
      getOrAdd(laneUses, list.visibility.laneOf(participant), () => ({ participant, rows: 0 }))
  return laneUses
}
