/**
 * Finds where the Next and Back buttons land (the stops) in the detailed sequence diagram. Positions are indexes of
 * trace records, and `cursor` is the playback position. A row draws one or more events, such as a message's arrival,
 * and its stop is the last record that these cause:
 *
 *     record 40   an offer arrives         the row's event
 *     record 41   a state changes          an effect
 *     record 42   ACCEPT is sent           the last effect, and so the row's stop
 *
 * The diagram shows one section of the trace at a time, so we search the rows of one section after the other.
 */
import type { PlaybackStop } from '../overview/chapter.ts'
import { effectsOf } from './effects.ts'
import type { RowList } from './rowList.ts'
import { rowId } from './rows.ts'
import type { Sections } from './sections.ts'

/** Limits the search for a launch step, because a long run may have no further launch. */
const MAX_SEARCHED_RECORDS = 100_000

interface ShownSection {
  readonly chapterId: string
  readonly list: RowList
  /** The record at which the diagram turns to the next section; Infinity for the last. Later rows do not count. */
  readonly end: number
}

export function nextDetailStop(sections: Sections, cursor: number): PlaybackStop | null {
  let section = sectionShownAt(sections, Math.max(0, cursor))
  while (section) {
    const { list, end } = section
    const rowCount = list.kinds.length
    for (let row = firstUnfinishedRow(section, cursor); row < rowCount && list.firstEventOf(row) < end; row += 1) {
      const stop = stopOfRow(section, row)
      if (stop && stop.ordinal > cursor) return stop
    }
    section = end === Infinity ? null : sectionShownAt(sections, end)
  }
  return null
}

export function previousDetailStop(sections: Sections, cursor: number): PlaybackStop | null {
  let lastUnsearched = cursor - 1
  while (lastUnsearched >= 0) {
    const section = sectionShownAt(sections, lastUnsearched)
    if (!section) return null
    for (let row = section.list.lastRowUntil(lastUnsearched); row >= 0; row -= 1) {
      const stop = stopOfRow(section, row)
      if (stop && stop.ordinal < cursor) return stop
    }
    lastUnsearched = section.list.firstRecord - 1
  }
  return null
}

function sectionShownAt(sections: Sections, record: number): ShownSection | null {
  const section = sections.at(record)
  if (!section) return null
  const end = Math.min(section.end, sections.nextStart(record)) // Sections can overlap.
  return { chapterId: section.chapter.id, list: sections.rowListOf(section), end }
}

/** The first row with an event after the cursor. At record 40 above, the arrow is drawn, so Next skips that row. */
function firstUnfinishedRow({ list, end }: ShownSection, cursor: number): number {
  const currentRow = list.lastRowUntil(cursor)
  if (currentRow < 0) return 0
  const lastEvent = list.eventsOf(currentRow, /* up to */ end - 1).at(-1) as number
  return lastEvent <= cursor ? currentRow + 1 : currentRow
}

function stopOfRow({ chapterId, list, end }: ShownSection, row: number): PlaybackStop | null {
  const kind = list.kinds[row]
  const firstEvent = list.firstEventOf(row)
  if (firstEvent >= end || kind === 'pause' || kind === 'foldHeading') return null
  // A fold is a row of collapsed repetitions, such as pings. In an idle cluster it grows forever, so it has no stop.
  const isLastRowOfRun = end === Infinity && row === list.kinds.length - 1
  if (kind === 'fold' && isLastRowOfRun) return null
  return { ordinal: list.nextButtonStopOf(row, end), chapterId, rowId: rowId(firstEvent) }
}

/** The stop at the next or previous launch step. The messages of a launch are steps 1 to 12; all others have step 0. */
export function launchStop(sections: Sections, cursor: number, direction: 1 | -1) {
  const { trace } = sections.run
  const start = Math.min(cursor + direction, trace.count - 1)
  for (let i = start; i >= 0 && i < trace.count && Math.abs(i - start) < MAX_SEARCHED_RECORDS; i += direction) {
    if (trace.typeOf(i) !== 'delivered' || trace.stepOf(i) === 0) continue
    const list = sections.rowListAt(i)
    if (!list?.hasOwnRow(i)) continue // The message is filtered out, or hidden in a fold.
    const ordinal = lastRecordOfStep(list, i)
    if (Math.sign(ordinal - cursor) === direction) return { ordinal, step: trace.stepOf(i) }
  }
  return null
}

/** A step ends with its last effect, but before anything else is drawn or the next step is sent: at record 41 above. */
function lastRecordOfStep(list: RowList, arrival: number): number {
  const effects = effectsOf(list.run, arrival, list.visibility.depth)
  const nextStepSent = effects.sent.find((sent) => list.run.trace.stepOf(sent) > 0) ?? Infinity
  return Math.min(effects.last, list.eventAfter(arrival) - 1, nextStepSent - 1)
}
