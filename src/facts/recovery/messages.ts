/** Finds messages by their ids, and tells which of them can be lost. */
import type { Loss } from '#model/loss.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { instancesInMessage } from '../records/instances.ts'
import { toInstanceId } from '../records/participants.ts'
import type { RunIndex } from '../records/runIndex.ts'
import type { Follow } from '../settings/view.ts'

/** The `sent` record of the message with this id, if it is sent at `fromMs` or later. */
export function findMessage(trace: TraceStore, id: string, fromMs: number): number | null {
  const serial = Number(id.slice(id.lastIndexOf('#') + 1))
  for (let i = trace.ordinalAt(fromMs - 1) + 1; i < trace.count; i += 1)
    if (trace.type[i] === RECORD.sent && trace.link[i] === serial && trace.messageId(i) === id) return i
  return null
}

export function isLost(trace: TraceStore, sent: number): boolean {
  return trace.type[trace.outcomeOrdinal[sent] as number] === RECORD.lost
}

/** Whether a record sends a message over a connection: no call within a program, no signal and no exit status. */
export function canBeLost(run: RunIndex, record: number): boolean {
  if (!run.isSent(record) || isLost(run.trace, record)) return false
  const roles = [run.from(record).role, run.to(record).role]
  if (roles.includes('process')) return false
  return roles.includes('daemon') || !run.isInternalCall(record)
}

/** A row of the diagram: its arrows, and the records that it shows. */
interface Row {
  readonly hops: readonly unknown[]
  readonly records: readonly number[]
}

/** The messages of a row that can be lost, those of the followed instance first. */
export function messagesOfRow(run: RunIndex, row: Row | null, follow?: Follow | null): readonly number[] {
  const messages = row && row.hops.length > 0 ? row.records.filter((record) => canBeLost(run, record)) : []
  if (follow?.kind !== 'instance') return messages
  const followed = messages.filter((sent) => instancesInMessage(run, sent).includes(toInstanceId(follow.id)))
  return [...new Set([...followed, ...messages])]
}

export function lossOf(trace: TraceStore, sent: number): Loss {
  const atMs = trace.at[sent] as number
  return { atMs, do: 'loseMessage', message: trace.messageId(sent), name: trace.nameAt(sent), to: trace.toAt(sent) }
}
