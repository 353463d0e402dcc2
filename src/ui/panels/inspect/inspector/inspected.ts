/**
 * Collects what the inspector panel shows of a trace record and of its row in the sequence diagram. An ordinal is a
 * record's index in the trace (`record.i`). A `Branch` is one run: a scenario with its trace.
 */
import type { Words } from '#content/locales/words.ts'
import { hostNameOf, launchOf } from '#views/diagram/hostNames.ts'
import { statesCausedBy } from '#facts/records/effects.ts'
import { isTargetOf } from '#facts/records/messageTarget.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepsUntil } from '#facts/history/steps.ts'
import { type MessageType, type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { explainRecord } from '#views/steps/explainRecord.ts'
import { readStateRecord } from '#facts/trace/stateIndex.ts'
import { processCallReceipt, recordReceipt, refusalReceipt, taskReasonReceipt, timerReceipt } from '#model/receipts.ts'
import { recordAt } from '#model/trace/decode.ts'
import type { TraceRecord } from '#model/trace/records.ts'
import { findShownCause } from '#store/playback/causeAndEffect.ts'
import { type Branch, currentBranch, type Session } from '#store/session/session.ts'
import { momentOf } from '#store/playback/moment.ts'

export interface RecordWithType {
  /** For a message always its `sent` record. */
  readonly record: TraceRecord
  readonly messageType: MessageType | null
  /** The diagram's name for a message, such as `docker run`, if the trace has another. */
  readonly hostName: string | undefined
}

export type InspectedRecord = NonNullable<ReturnType<typeof inspectRecord>>

/** A row of the Overview (the least detailed diagram) may stand for thousands of messages. */
const MAX_ROW_MESSAGES = 24

/** Inspects the selected record, or else the newest row at the shown moment. */
export function inspectRecord(session: Session, words: Words, cursorOrdinal: number) {
  const subject = recordToInspect(session, words, cursorOrdinal)
  if (!subject) return null
  const { ordinal, rowMessages } = subject
  const branch = currentBranch(session)
  const { trace, scenario } = branch
  const run = runIndex(trace, scenario)
  const withMessageType = (i: number): RecordWithType => ({
    record: recordAt(trace, i),
    messageType: trace.typeOf(i) === 'sent' ? run.messageTypeOf(i) : null,
    hostName: run.isSent(i) ? hostNameOf({ run, words: words.with('arrows') }, i) : undefined,
  })
  const { record, messageType, hostName } = withMessageType(ordinal)
  const causeOrdinal = findShownCause(trace, ordinal)
  const shownOrdinals = rowMessages.includes(ordinal) ? rowMessages : [ordinal]
  const stateRecords = shownOrdinals.flatMap((i) =>
    trace.typeOf(i) === 'state' ? [i] : statesCausedBy(trace, scenario, i),
  )
  const citations = citationsOf(run, record).filter((citation) => citation !== undefined)
  return {
    record,
    messageType,
    hostName,
    explanation: explainRecord(run, words, ordinal, /* cursor */ trace.count - 1),
    body: record.type === 'sent' ? record.body : null,
    ...arrivalOrLoss(branch, record),
    /** The messages of its row, in order; empty unless the row has several. */
    siblings: shownOrdinals.length > 1 ? shownOrdinals.map(withMessageType) : [],
    /** The message or action that caused it. */
    cause: causeOrdinal < 0 ? null : withMessageType(causeOrdinal),
    /** The changes of state that the messages of its row have caused. */
    states: [...new Set(stateRecords)].map((i) => readStateRecord(trace, i)),
    /** Citations of the real source code that the record simulates, each source once. */
    receipts: [...new Map(citations.map((citation) => [citation.source, citation])).values()],
    /** Maps a component to the one whose lane represents it in this view. */
    standsFor: (id: string) => run.shownAs(id, session.view.depth),
    /** Whether the user selected the record; false if it is the one at the cursor. */
    isSelected: session.selection?.kind === 'record',
  }
}

/** The ordinal of the record to inspect, and those of the messages in its row; null if there is no record. */
function recordToInspect(session: Session, words: Words, cursorOrdinal: number) {
  const { trace } = currentBranch(session)
  const { selection } = session
  if (selection?.kind === 'record' && selection.ordinal >= trace.count) return null
  // A delivery or loss is shown as its `sent` record.
  const selected = selection?.kind === 'record' ? trace.sentRecordOf(selection.ordinal) : null
  const { row, isSelected } = momentOf(session, words)
  const rowRecords = row && (isSelected || selected === null) ? row.records : []
  const rowMessages = rowRecords.filter((i) => trace.typeOf(i) === 'sent').slice(0, MAX_ROW_MESSAGES)
  if (selected !== null) return { ordinal: selected, rowMessages }
  const atCursor = rowMessages[0] ?? rowRecords[0] ?? cursorOrdinal
  const isBeforeRun = atCursor < 0
  return isBeforeRun ? null : { ordinal: trace.sentRecordOf(atCursor), rowMessages }
}

/** When the user had this message dropped: the last action that names it, or whose `from`, `to` and `name` match. */
function droppedAtMs(branch: Branch, sent: Extract<TraceRecord, { type: 'sent' }>): number | null {
  const matchesMessage = (filter: Readonly<Record<string, unknown>>): boolean =>
    (['from', 'to', 'name'] as const).every((key) => !(key in filter) || filter[key] === sent[key])
  const actions = stepsUntil(historyOf(branch).actions, branch.trace.outcomeOrdinal[sent.i] ?? sent.i)
  return (
    actions.findLast(({ action, atMs }) =>
      action.do === 'loseMessage'
        ? isTargetOf(branch.trace, action, atMs, sent.i)
        : action.do === 'loseNext' && matchesMessage(action),
    )?.atMs ?? null
  )
}

/** The virtual ms at which a message arrives or is lost (`endedAt`, null if not known yet), and why it was `lost`. */
function arrivalOrLoss(branch: Branch, record: TraceRecord) {
  if (record.type !== 'sent') return { endedAt: null, lost: null, droppedAtMs: null }
  // The ordinal of the delivery or loss; negative until that is simulated.
  const endOrdinal = branch.trace.outcomeOrdinal[record.i] as number
  const end = endOrdinal >= 0 ? recordAt(branch.trace, endOrdinal) : null
  if (end?.type !== 'lost') return { endedAt: end?.at ?? record.arrivesAt, lost: null, droppedAtMs: null }
  const isDropped = end.why === 'lost by an action'
  return { endedAt: end.at, lost: end.why, droppedAtMs: isDropped ? droppedAtMs(branch, record) : null }
}

/** Looks up the citations (receipts) of a message, a timer, or the reasons in an allocation run or task state. */
function citationsOf(run: RunIndex, record: TraceRecord) {
  if (record.type === 'sent') return [processCallCitation(run, record.i) ?? run.messageTypeOf(record.i)?.entry?.receipt]
  if (record.type === 'timer') return [timerReceipt(run.from(record.i).role, record.name)]
  if (record.type === 'task' && record.reason !== null) return [taskReasonReceipt(record.reason)]
  const refusals = record.type === 'allocation' ? record.refusals : []
  return [recordReceipt(record.type), ...refusals.map(({ reason }) => refusalReceipt(reason))]
}

/** Each kind of executor starts and stops a process with its own code. */
function processCallCitation(run: RunIndex, sent: number) {
  if (run.to(sent).role !== 'task') return undefined
  const { isDocker, isPod } = launchOf(run, run.to(sent), sent)
  return isDocker || isPod ? processCallReceipt(isDocker ? 'docker' : 'default', run.trace.nameAt(sent)) : undefined
}
