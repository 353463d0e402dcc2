/** Steps from record to record, for the keys "next", "previous" and "settle". */
import type { Lane } from './lanes.ts'
import { SENT, START } from './marks.ts'
import type { DiagramModel } from './model.ts'
import type { Cursor } from '../view.ts'

/** Cursor at the next shown record, or at the end of the computed run. A fold counts as one step. @internal */
export function nextStep(model: DiagramModel, cursor: Cursor): Cursor {
  const { axis, marks, trace } = model
  const k = marks.ord.lastAtMost(cursor.ordinal) + 1
  if (k >= marks.length) return settled(model, trace.count - 1)
  const fold = axis.foldAt(k)
  return settled(model, marks.ord.at(fold ? fold.endMark - 1 : k))
}

/** Cursor at the previous shown record, or at the start. @internal */
export function previousStep(model: DiagramModel, cursor: Cursor): Cursor {
  const { axis, marks } = model
  const here = marks.ord.lastAtMost(cursor.ordinal)
  // If the cursor is between two shown records, the first step back goes to the earlier one.
  const isOn = marks.ord.at(here) === cursor.ordinal && !(cursor.within !== undefined && cursor.within > 0)
  const fold = axis.foldAt(here)
  const k = fold ? fold.firstMark - 1 : isOn ? here - 1 : here
  return k <= 0 ? { ordinal: 0, at: 0 } : settled(model, marks.ord.at(k))
}

/** Cursor exactly at a record, before its effects in the same instant. */
export function settled({ trace }: DiagramModel, ordinal: number): Cursor {
  const i = Math.min(Math.max(0, ordinal), Math.max(0, trace.count - 1))
  return { ordinal: i, at: trace.count === 0 ? 0 : (trace.at[i] as number) }
}

/**
 * Next or previous message up to `last`, on one lane if given. Returns the ordinal of the `sent` record. A folded
 * repetition counts as one message with the ordinal that opens it; on a single lane it is skipped.
 */
export function nextMessage(
  { marks, trace, lanes, axis }: DiagramModel,
  from: number,
  direction: 1 | -1,
  last: number,
  lane?: Lane,
): number | null {
  const here = Math.max(0, marks.ord.lastAtMost(from))
  const within = axis.foldAt(here)
  const isOn = marks.ord.at(here) === from
  let k = within
    ? direction === 1
      ? within.endMark - 1
      : within.firstMark
    : direction === -1 && !isOn
      ? here + 1
      : here
  for (k += direction; k > 0 && k < marks.length; k += direction) {
    const ordinal = marks.ord.at(k)
    if (ordinal > last) return null
    const fold = axis.foldAt(k)
    if (fold && !lane) return fold.ordinal
    if (marks.kind.at(k) !== SENT || fold) continue
    const ends = [trace.from[ordinal] as number, trace.to[ordinal] as number]
    if (!lane || ends.some((end) => lanes.laneOfNumber(trace, end) === lane)) return ordinal
  }
  return null
}

/** Number of shown records up to a cursor, and in total: `event 37 of 212`. @internal */
export function countOf({ marks }: DiagramModel, cursor: Cursor): { readonly past: number; readonly all: number } {
  const start = marks.kind.at(0) === START ? 1 : 0
  return { past: Math.max(0, marks.ord.lastAtMost(cursor.ordinal) + 1 - start), all: marks.length - start }
}
