/**
 * Builds the rows and lanes (lifelines) of one chapter of the detailed sequence diagram. A chapter is an episode of the
 * run, such as a launch, and its section is its range of trace records. `cursor` is the index of the user's current
 * record, and `newest` the last row that has arrived by then. The messages in flight come below it.
 * `follow` filters by app or instance. `revealed` records are shown despite the filters and the zoom level (`depth`).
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

export function detailBody(base: Context, view: ViewOptions, sections: Sections, section: Section): DiagramBody {
  const { run, cursor } = base
  const { end, follow } = section
  const list = sections.rowListOf(section)
  const revealed = (view.revealed ?? []).filter((record) => record < run.trace.count)
  const context = { ...base, dialect: view.dialect, isOneInstance: follow.kind === 'instance', list, end, revealed }
  const newest = list.rowAt(Math.min(cursor, end - 1))
  const { inFlight, lanes } = inFlightAndLanesOf(context, newest)
  const count = newest + 1 + inFlight.length
  const rowAtIndex = (row: number) =>
    row <= newest ? buildRow(context, row) : inFlightRow(context, inFlight[row - newest - 1] as number)
  return {
    count,
    newest,
    slice: (from, to) => range(Math.max(0, from), Math.min(to, count)).map(rowAtIndex),
    indexOf: (record) => {
      if (record < 0 || record >= run.trace.count) return -1
      const inFlightIndex = inFlight.indexOf(run.sentRecordOf(record))
      if (inFlightIndex >= 0) return newest + 1 + inFlightIndex
      const event = list.rowOf(record) >= 0 ? record : rowEventOf(run, record, view.depth)
      return event <= cursor ? list.rowOf(event) : -1
    },
    markOf: (record) => buildStateMark(run, base.words, record, list.visibility.laneOf(run.from(record))),
    hidden: list.visibility.filteredOut.lastAtMost(cursor) + 1, // The number of filtered events so far.
    lanes,
    follow: followMenuOf(base.words, run.trace, section),
  }
}

/** The `sent` records of the messages in flight that get a row, in the order of their arrival. */
function messagesInFlight({ run, list, cursor, end, revealed }: RowContext, newest: number): readonly number[] {
  if (cursor >= end) return []
  // Pings and client notifications are collapsed on arrival, so their rows would only flicker. We show them
  // only if the run has halted, because then they never arrive.
  const willCollapse = (sent: number): boolean =>
    (run.messageTypeOf(sent).isPeriodic || isClientNotification(run, sent)) && run.delayMsOf(sent) === 0
  const hasHalted = run.trace.typeOf(cursor) === 'halted'
  const isShown = (sent: number): boolean => (hasHalted || !willCollapse(sent)) && list.visibility.showsMessage(sent)
  const inFlight = new Set(run.inFlight(cursor).filter(isShown))
  // A shared URL may point at the sending of a ping or of an instant call, which the filter above leaves out.
  const isAtNextButtonStop = newest >= 0 && list.stopOf(newest, end) === cursor
  if (!isAtNextButtonStop && run.isSent(cursor) && list.visibility.showsMessage(cursor)) inFlight.add(cursor)
  for (const i of revealed) if (run.isSent(i) && i <= cursor && !run.hasEndedBy(i, cursor)) inFlight.add(i)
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
