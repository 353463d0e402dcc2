/** Collects the data that the inspector shows: of a record, or of a component at the cursor. */
import { modelOf } from '#store/commands/playCommands.ts'
import { headOf } from '#store/playback/follow.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { MessageLook } from '#derive/diagram/messages.ts'
import { stateOf, type StateAt } from '#derive/trace/stateIndex.ts'
import type { Receipt } from '#model/messages/catalogue.ts'
import { recordReceipt, refusalReceipt, taskReasonReceipt, timerReceipt } from '#model/receipts.ts'
import type { Role } from '#model/roles.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface Inspected {
  /** The record; for a message always its `sent` record. */
  readonly record: TraceRecord
  readonly look: MessageLook | null
  readonly body: unknown
  /** Virtual ms of the arrival or loss; null if it is not known yet. */
  readonly endedAt: number | null
  readonly lost: string | null
  /** States of the involved components at that time. */
  readonly states: readonly StateAt[]
  /** Maps a component to the one whose lane represents it in this view. */
  readonly standsFor: (id: string) => string
  /** Sources of the behaviour in Mesos, Marathon or BCS. */
  readonly receipts: readonly Receipt[]
  /** Whether the user selected the record; false if it is the one at the cursor. */
  readonly chosen: boolean
}

const MAX_LOOK = 60
const MAX_STATES = 8

/** The last message at or before a record, or the record itself if there is none nearby. */
function messageBefore(trace: TraceStore, ordinal: number): number {
  for (let i = ordinal; i >= 0 && i > ordinal - 400; i -= 1) {
    const type = trace.type[i] as number
    if (type === 0 || type === 1 || type === 2 || type === 8) return i
  }
  return ordinal
}

export function inspectedAt(session: Session, cursorOrdinal: number): Inspected | null {
  const { trace } = currentBranch(session)
  const { selection } = session
  const chosen = selection?.kind === 'record' ? selection.ordinal : -1
  const { marks, looks, lanes } = modelOf(session)
  // Without a selection: the last record that the diagram shows.
  const mark = marks.ord.lastAtMost(cursorOrdinal)
  const shown = mark > 0 ? marks.ord.at(mark) : -1
  const ordinal = chosen >= 0 ? chosen : shown >= 0 ? shown : messageBefore(trace, cursorOrdinal)
  if (ordinal < 0 || ordinal >= trace.count) return null
  const head = headOf(trace, ordinal)
  const record = recordAt(trace, head)
  const isMessage = record.type === 'sent'
  const look = isMessage ? looks.at(head) : null
  const fate = isMessage ? (trace.fate[head] as number) : -1
  const end = fate >= 0 ? recordAt(trace, fate) : null
  return {
    record,
    look,
    body: isMessage ? record.body : null,
    endedAt: end ? end.at : isMessage ? record.arrivesAt : null,
    lost: end?.type === 'lost' ? end.why : null,
    states: isMessage
      ? changedBy(trace, fate < 0 ? head : fate)
      : record.type === 'state'
        ? [stateOf(trace, head)]
        : [],
    receipts: receiptsOf(record, look, (id) => lanes.roleOf(id)),
    standsFor: (id) => lanes.laneOf(id).component ?? id,
    chosen: chosen >= 0,
  }
}

/** Sources of a record: the message's, the timer's, or those of the reasons in an allocation run or task state. */
function receiptsOf(record: TraceRecord, look: MessageLook | null, roleOf: (id: string) => Role): readonly Receipt[] {
  switch (record.type) {
    case 'sent':
      return present([look?.entry?.receipt])
    case 'timer':
      return present([timerReceipt(roleOf(record.of), record.name)])
    case 'allocation':
      return present([recordReceipt(record.type), ...record.refusals.map(({ reason }) => refusalReceipt(reason))])
    case 'task':
      return present([record.reason === null ? recordReceipt(record.type) : taskReasonReceipt(record.reason)])
    default:
      return present([recordReceipt(record.type)])
  }
}

/** Removes missing and duplicate receipts. */
function present(receipts: readonly (Receipt | undefined)[]): readonly Receipt[] {
  const bySource = new Map(receipts.flatMap((receipt) => (receipt ? [[receipt.source, receipt] as const] : [])))
  return [...bySource.values()]
}

/** States that a record changed: those caused at the same virtual time, directly or through calls. */
function changedBy(trace: TraceStore, ordinal: number): readonly StateAt[] {
  const caused = new Set([ordinal])
  const found: StateAt[] = []
  const end = Math.min(trace.count, ordinal + MAX_LOOK)
  for (let i = ordinal + 1; i < end && trace.at[i] === trace.at[ordinal]; i += 1) {
    if (!caused.has(trace.cause[i] as number)) continue
    caused.add(i)
    if (trace.typeOf(i) === 'state') found.push(stateOf(trace, i))
  }
  return found.slice(0, MAX_STATES)
}
