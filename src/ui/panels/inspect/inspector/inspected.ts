/** Collects what the inspector shows of a trace record and its diagram row. An ordinal is a record's index. */
import type { Words } from '#content/locales/words.ts'
import { diagramModelOf } from '#derive/diagram/diagram.ts'
import { statesCausedBy } from '#derive/diagram/effects.ts'
import { type MessageType, runIndex } from '#derive/diagram/runIndex.ts'
import type { DiagramRow } from '#derive/diagram/types.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepsUntil } from '#derive/history/steps.ts'
import { readStateRecord, type StateAt } from '#derive/trace/stateIndex.ts'
import { findShownCause, sentRecordOrSelf } from '#store/playback/causeAndEffect.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'
import type { Receipt } from '#model/messages/catalogue.ts'
import { recordReceipt, refusalReceipt, taskReasonReceipt, timerReceipt } from '#model/receipts.ts'
import type { Role } from '#model/roles.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceRecord } from '#model/trace/records.ts'

export interface RecordWithType {
  /** For a message always its `sent` record. */
  readonly record: TraceRecord
  readonly messageType: MessageType | null
}

export interface InspectedRecord extends RecordWithType {
  readonly body: unknown
  /** Virtual ms of the arrival or loss; null if it is not known yet. */
  readonly endedAt: number | null
  /** Why the message was lost; null if it was not. */
  readonly lost: string | null
  /** Virtual ms of the user's action that dropped the message; null if there is none. */
  readonly droppedByMs: number | null
  /** The messages of its row, in order; empty unless the row has several. */
  readonly siblings: readonly RecordWithType[]
  /** The message or action that caused it. */
  readonly cause: RecordWithType | null
  /** The changes of state that the messages of its row have caused. */
  readonly states: readonly StateAt[]
  /** Maps a component to the one whose lane represents it in this view. */
  readonly standsFor: (id: string) => string
  /** Sources of the behaviour in Mesos, Marathon or BCS. */
  readonly receipts: readonly Receipt[]
  /** Whether the user selected the record; false if it is the one at the cursor. */
  readonly isSelected: boolean
}

/** A row of the Overview (the least detailed diagram) may stand for thousands of messages. */
const MAX_SIBLINGS = 24

/** The row that shows a record, or without a record the newest row of the chapter (episode) open at the cursor. */
function rowOf(session: Session, words: Words, cursor: number, record: number | null): DiagramRow | undefined {
  const { trace, scenario } = currentBranch(session)
  const diagram = diagramModelOf(trace, scenario, session.view, words)
  const chapter = record === null ? diagram.openAt(cursor) : diagram.chapterOf(record, cursor)
  const body = chapter === null ? null : diagram.bodyAt(chapter, cursor)
  const index = (record === null ? body?.newest : body?.indexOf(record)) ?? -1
  return index < 0 ? undefined : body?.slice(index, index + 1)[0]
}

/** Time of the last action that asked to lose a message like this one. */
function droppedByMs(branch: Branch, sent: TraceRecord): number | null {
  const facts: Readonly<Record<string, unknown>> = { ...sent }
  const fits = (action: object): boolean =>
    Object.entries(action).every(([key, value]) => !['from', 'to', 'name'].includes(key) || value === facts[key])
  const actions = stepsUntil(historyOf(branch).actions, sent.i)
  return actions.findLast(({ action }) => action.do === 'loseNext' && fits(action))?.atMs ?? null
}

/** The selected record, or else the newest row at the cursor. */
export function inspectRecord(session: Session, words: Words, cursor: number): InspectedRecord | null {
  const branch = currentBranch(session)
  const { trace } = branch
  const chosen = session.selection?.kind === 'record' ? session.selection.ordinal : null
  if (chosen !== null && chosen >= trace.count) return null
  const row = rowOf(session, words, cursor, chosen === null ? null : sentRecordOrSelf(trace, chosen))
  const messages = (row?.records ?? []).filter((i) => trace.typeOf(i) === 'sent').slice(0, MAX_SIBLINGS)
  const ordinal = chosen ?? messages[0] ?? row?.records[0] ?? cursor
  if (ordinal < 0) return null
  const run = runIndex(trace, branch.scenario)
  const withMessageType = (i: number): RecordWithType => ({
    record: recordAt(trace, i),
    messageType: trace.typeOf(i) === 'sent' ? run.messageTypeOf(i) : null,
  })
  // A delivery or loss is shown as its `sent` record. `trace.fate` leads from there to the end, or is negative.
  const subject = sentRecordOrSelf(trace, ordinal)
  const { record, messageType } = withMessageType(subject)
  const isMessage = record.type === 'sent'
  const endOrdinal = isMessage ? (trace.fate[subject] as number) : -1
  const end = endOrdinal >= 0 ? recordAt(trace, endOrdinal) : null
  const lost = end?.type === 'lost' ? end.why : null
  const cause = findShownCause(trace, subject)
  const changes = (messages.includes(subject) ? messages : [subject]).flatMap((i) =>
    trace.typeOf(i) === 'state' ? [i] : statesCausedBy(trace, branch.scenario, i),
  )
  return {
    record,
    messageType,
    body: isMessage ? record.body : null,
    endedAt: end ? end.at : isMessage ? record.arrivesAt : null,
    lost,
    droppedByMs: lost === 'lost by an action' ? droppedByMs(branch, record) : null,
    siblings: messages.length > 1 && messages.includes(subject) ? messages.map(withMessageType) : [],
    cause: cause < 0 ? null : withMessageType(cause),
    states: [...new Set(changes)].map((i) => readStateRecord(trace, i)),
    receipts: receiptsOf(record, messageType, () => run.from(subject).role),
    standsFor: (id) => run.shownAs(id, session.view.depth),
    isSelected: chosen !== null,
  }
}

/** Sources of a record: the message's, the timer's, or those of the reasons in an allocation run or task state. */
function receiptsOf(record: TraceRecord, messageType: MessageType | null, roleOf: () => Role): readonly Receipt[] {
  switch (record.type) {
    case 'sent':
      return distinct([messageType?.entry?.receipt])
    case 'timer':
      return distinct([timerReceipt(roleOf(), record.name)])
    case 'allocation':
      return distinct([recordReceipt(record.type), ...record.refusals.map(({ reason }) => refusalReceipt(reason))])
    case 'task':
      return distinct([record.reason === null ? recordReceipt(record.type) : taskReasonReceipt(record.reason)])
    default:
      return distinct([recordReceipt(record.type)])
  }
}

/** Removes missing and duplicate receipts. */
function distinct(receipts: readonly (Receipt | undefined)[]): readonly Receipt[] {
  const bySource = new Map(receipts.flatMap((receipt) => (receipt ? [[receipt.source, receipt] as const] : [])))
  return [...bySource.values()]
}
