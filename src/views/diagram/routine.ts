/** Tells routine messages, which teach little one by one, from those that bring news. Records are given by index. */
import { fieldOf } from '#base/json.ts'
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'

export type Routine = 'allocator' | 'events' | 'heartbeats'

export function routineOf(run: RunIndex, record: number): Routine | null {
  if (!run.isMessage(record) || run.trace.type[record] === RECORD.lost) return null
  if (run.to(record).role === 'allocator') return 'allocator'
  if (isClientNotification(run, record)) return 'events'
  return isHeartbeat(run, record) ? 'heartbeats' : null
}

/** Whether a record belongs to a notification on Marathon's event stream, other than a status update or a fault. */
export function isClientNotification(run: RunIndex, event: number): boolean {
  if (!run.isMessage(event) || run.trace.type[event] === RECORD.lost || run.to(event).role !== 'client') return false
  const { name, kind, isStatusUpdate } = run.messageTypeOf(event)
  // Notifications are named in snake case, such as `deployment_info`.
  return name.includes('_') && kind !== 'fault' && !isStatusUpdate
}

/** Whether a message is a ping or heartbeat, or the call by which a driver passes one on to its scheduler. */
export function isHeartbeat(run: RunIndex, record: number): boolean {
  if (run.messageTypeOf(record).isPeriodic) return true
  if (run.from(record).role !== 'driver') return false
  const cause = run.causeOf(run.sentRecordOf(record))
  return run.isMessage(cause) && run.messageTypeOf(run.sentRecordOf(cause)).isPeriodic
}

/** Whether an event is the arrival of a ping or heartbeat, or the timer that sends one. */
export function isPing(run: RunIndex, event: number): boolean {
  const message = run.isMessage(event) ? event : effectsOf(run, event, DEPTH.wire).sent[0]
  return message !== undefined && routineOf(run, message) === 'heartbeats'
}

/** If a message is the answer of BCS' daemon to the executor's poll, and changes a task: the poll and what it found. */
export function newsOfPoll(run: RunIndex, sent: number): { readonly poll: number; readonly status: string } | null {
  if (run.from(sent).role !== 'daemon' || !run.isMessage(run.causeOf(sent))) return null
  const [poll, arrival] = [run.sentRecordOf(run.causeOf(sent)), run.arrivalOrLossOf(sent)]
  if (arrival < 0 || run.trace.nameAt(poll) !== 'GET /process/{id}/status') return null
  if (effectsOf(run, arrival, DEPTH.wire).states.length === 0) return null
  const status = fieldOf(fieldOf(run.trace.body(sent), 'data'), 'status')
  return { poll, status: typeof status === 'string' ? status : run.trace.nameAt(sent) }
}
