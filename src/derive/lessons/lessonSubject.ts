/** Finds the arrow or row that shows a record. */
import type { TraceStore } from '#model/trace/store.ts'
import type { DiagramModel } from '../diagram/model.ts'
import { SENT } from '../diagram/marks.ts'
import type { Overview, Row } from '../overview/chapter.ts'

/** A message that ended more marks ago than this may have scrolled out of view. */
const NEAR_MARKS = 10

/** Whether the diagram draws a message close to a record. */
function isDrawnNear({ marks, axis }: DiagramModel, sent: number, ordinal: number): boolean {
  const start = marks.markOf(sent)
  if (start < 0 || marks.kind.at(start) !== SENT || axis.foldAt(start)) return false
  const end = marks.mate.at(start)
  return end < 0 || marks.ord.lastAtMost(ordinal) - end <= NEAR_MARKS
}

export type ShownSubject = { readonly sent: number } | { readonly lane: string }

/** The message that a record belongs to or that led to it, if it is in view; else the lane of the record's component. */
export function shownSubject(model: DiagramModel, ordinal: number): ShownSubject {
  const { trace, lanes } = model
  for (let i = ordinal; i >= 0; i = trace.cause[i] as number) {
    const type = trace.typeOf(i)
    const sent = type === 'delivered' || type === 'lost' ? (trace.link[i] as number) : i
    if (trace.typeOf(sent) === 'sent' && isDrawnNear(model, sent, ordinal)) return { sent }
    if (type === 'timer' && i !== ordinal) break
  }
  const type = ordinal < 0 ? null : trace.typeOf(ordinal)
  const component = type === 'delivered' ? trace.to[ordinal] : trace.from[ordinal]
  const hasComponent = type !== null && ['sent', 'delivered', 'lost', 'state', 'timer', 'exited'].includes(type)
  const lane = hasComponent ? lanes.laneOfNumber(trace, component as number) : lanes.laneOf('allocator')
  return { lane: lane.hidden ? 'master' : lane.id }
}

/** The row of the open chapter that a record belongs to or follows from; else the newest row. */
export function shownRow(overview: Overview, trace: TraceStore, cursor: number, ordinal: number): Row | undefined {
  const chapter = overview.openAt(cursor)
  const all = chapter === null ? [] : overview.bodyAt(chapter, cursor).rows
  // At a stop, the Overview leaves out the messages that are still under way.
  const isAtStop = overview.previousStop(cursor + 1)?.ordinal === cursor
  const rows = isAtStop ? all.filter(({ stop }) => stop <= cursor) : all
  const sent = ['delivered', 'lost'].includes(ordinal < 0 ? '' : trace.typeOf(ordinal)) ? trace.link[ordinal] : ordinal
  return (
    rows.findLast(({ stop }) => stop === ordinal) ??
    rows.findLast(({ records }) => records.some((record) => record === ordinal || record === sent)) ??
    rows.at(-1)
  )
}
