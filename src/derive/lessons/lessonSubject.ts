/** Finds the record at which a part of a lesson stops, and what the diagram shows of it. */
import type { Lesson } from '#model/lesson.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { DiagramModel } from '../diagram/model.ts'
import { SENT } from '../diagram/marks.ts'
import { isEvent, lessonPlaces } from './lessonProgress.ts'

/** A message that ended more marks ago than this may have scrolled out of view. */
const NEAR_MARKS = 10

/** The record at which a part stops: -1 for the start of the run, null if the run has not reached it. */
export function stopOf(lesson: Lesson, trace: TraceStore, step: number): number | null {
  const { opensAt } = lesson
  if (step > 0 || !opensAt) return lessonPlaces(lesson, trace)[step]?.begins ?? null
  for (let i = 0; i < trace.count; i += 1) if (isEvent(trace, i, opensAt)) return i
  return null
}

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
