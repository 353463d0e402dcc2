/**
 * Finds where a part (page) of a lesson pauses the run. The lesson describes that as a `Moment`: a record pattern, a
 * record's index (ordinal) or a time. The result is a `Cursor`, a playback position with an ordinal and a time in ms
 * (`at`). The trace, the run's list of records, still grows while we search.
 */
import type { Moment, OrdinalMoment, RecordPattern } from '#model/lesson/document.ts'
import { locatePosition } from '#model/link/moment.ts'
import { UNTIMED } from '#model/link/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Cursor } from '#facts/settings/view.ts'
import { matchesRecord } from './recordPattern.ts'

export const RUN_START: Cursor = { ordinal: -1, at: 0 }

/** Returns the position, or null while the trace has not reached it. Each call continues the previous one. */
export type MomentSearch = () => Cursor | null

function cursorAt(trace: TraceStore, ordinal: number): Cursor {
  return ordinal < 0 ? RUN_START : { ordinal, at: trace.at[ordinal] as number }
}

function hasEnded(trace: TraceStore): boolean {
  return trace.count > 0 && trace.typeOf(trace.count - 1) === 'halted'
}

function isSimulatedBeyond(trace: TraceStore, atMs: number): boolean {
  return hasEnded(trace) || (trace.count > 0 && (trace.at[trace.count - 1] as number) > atMs)
}

/** A time after the end of the run stands for its end. */
function byTime(trace: TraceStore, at: number): Cursor | null {
  if (!isSimulatedBeyond(trace, at)) return null
  const ordinal = trace.ordinalAt(at)
  const isEndOfRun = ordinal === trace.count - 1
  return isEndOfRun ? cursorAt(trace, ordinal) : { ordinal, at }
}

/** Finds a record that was saved with its index, and perhaps with its time and name. */
function byOrdinal(trace: TraceStore, { ordinal, atMs, name = '' }: OrdinalMoment): Cursor | null {
  if (ordinal < 0) return RUN_START
  const isSimulated = atMs === undefined ? trace.count > ordinal || hasEnded(trace) : isSimulatedBeyond(trace, atMs)
  if (!isSimulated) return null
  // A lesson may pause between two records, as at 5 s with records at 4 s and 6 s. Such a moment has no name.
  const isInGap = name === '' && atMs !== undefined && trace.ordinalAt(atMs) === ordinal
  if (isInGap) return { ordinal, at: atMs }
  // If the run has changed, the index may be wrong. `locatePosition` then finds the record by its time and name.
  return cursorAt(trace, locatePosition(trace, { ordinal, at: atMs ?? UNTIMED, name, checksum: null }).ordinal)
}

/** Searches for the `nth` record after `after` that matches the pattern and passes `isAccepted`. */
export function searchPattern(
  trace: TraceStore,
  pattern: RecordPattern,
  after: Cursor,
  isAccepted: (ordinal: number) => boolean = () => true,
): MomentSearch {
  let nextOrdinal = after.ordinal + 1
  let matchesLeft = pattern.nth ?? 1
  return () => {
    for (; matchesLeft > 0 && nextOrdinal < trace.count; nextOrdinal += 1)
      if (matchesRecord(trace, nextOrdinal, pattern) && isAccepted(nextOrdinal)) matchesLeft -= 1
    return matchesLeft === 0 ? cursorAt(trace, nextOrdinal - 1) : null
  }
}

/** `after` is where the lesson's previous part paused, or where the learner completed that part's exercise. */
export function searchMoment(trace: TraceStore, moment: Moment | undefined, after: Cursor): MomentSearch {
  if (!moment) return () => after
  if ('type' in moment) return searchPattern(trace, moment, after)
  if ('ordinal' in moment) return () => byOrdinal(trace, moment)
  const at = 'afterMs' in moment ? after.at + moment.afterMs : moment.atMs
  return () => byTime(trace, at)
}
