/**
 * Finds where the Next and Back buttons land in the detailed sequence diagram. A stop is the trace record at which a
 * row is complete; `cursor` is the user's current record. The trace is divided into sections, each with a list of
 * rows, which are searched one after the other. Sections can overlap, so each counts only until the next one starts
 * (`end`). A fold is a row of collapsed repetitions.
 */
import type { PlaybackStop } from '../overview/chapter.ts'
import { effectsOf } from './effects.ts'
import type { RowList } from './rowList.ts'
import { rowId } from './rows.ts'
import type { Section, Sections } from './sections.ts'

/** Null for a gap in time, a heading, and the run's last fold, which may grow: an idle cluster has no more stops. */
function stopAt(list: RowList, row: number, { chapter }: Section, end: number): PlaybackStop | null {
  const kind = list.kinds[row]
  const first = list.firstEventOf(row)
  if (first >= end || kind === 'pause' || kind === 'foldHeading') return null
  if (kind === 'fold' && row === list.kinds.length - 1 && end === Infinity) return null
  return { ordinal: list.stopOf(row, end), chapterId: chapter.id, rowId: rowId(first) }
}

export function nextDetailStop(sections: Sections, cursor: number): PlaybackStop | null {
  for (let start = Math.max(0, cursor); start < Infinity;) {
    const section = sections.at(start)
    if (!section) return null
    const end = Math.min(section.end, sections.nextStart(start))
    const list = sections.rowListOf(section)
    // A row's stop may lie after its last event. If the user already sees the whole row, Next skips that stop.
    const lastDrawnRow = list.lastRowUntil(cursor)
    const isFullyDrawn = lastDrawnRow >= 0 && (list.eventsOf(lastDrawnRow, end - 1).at(-1) as number) <= cursor
    const firstCandidate = isFullyDrawn ? lastDrawnRow + 1 : Math.max(0, lastDrawnRow)
    for (let row = firstCandidate; row < list.kinds.length && list.firstEventOf(row) < end; row += 1) {
      const stop = stopAt(list, row, section, end)
      if (stop && stop.ordinal > cursor) return stop
    }
    start = end
  }
  return null
}

export function previousDetailStop(sections: Sections, cursor: number): PlaybackStop | null {
  for (let start = cursor - 1; start >= 0;) {
    const section = sections.at(start)
    if (!section) return null
    const end = Math.min(section.end, sections.nextStart(start))
    const list = sections.rowListOf(section)
    for (let row = list.lastRowUntil(start); row >= 0; row -= 1) {
      const stop = stopAt(list, row, section, end)
      if (stop && stop.ordinal < cursor) return stop
    }
    start = list.firstRecord - 1
  }
  return null
}

/** Maximum number of records that `launchStop` searches. */
const MAX_SEARCHED = 100_000

/**
 * The stop at the next or previous launch step. The 12 messages of a launch are numbered as steps; all others have
 * step 0. We stop after the effects of a step's arrival, but before the next step is sent or the next event is drawn.
 */
export function launchStop(sections: Sections, cursor: number, direction: 1 | -1) {
  const { run } = sections
  const { trace } = run
  const start = Math.min(cursor + direction, trace.count - 1)
  for (let i = start; i >= 0 && i < trace.count && Math.abs(i - start) < MAX_SEARCHED; i += direction) {
    if (trace.typeOf(i) !== 'delivered' || trace.stepOf(i) === 0) continue
    const list = sections.rowListAt(i)
    if (!list?.hasOwnRow(i)) continue
    const { last: lastEffect, sent } = effectsOf(run, i, list.visibility.depth)
    const nextStepSent = sent.find((record) => trace.stepOf(record) > 0) ?? Infinity
    const ordinal = Math.min(lastEffect, nextStepSent - 1, list.eventAfter(i) - 1)
    if ((ordinal - cursor) * direction > 0) return { ordinal, step: trace.stepOf(i) }
  }
  return null
}
