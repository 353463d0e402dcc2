/**
 * Reads trace records in order, and decides which events (arrivals, losses, timers, actions) get a row in the sequence
 * diagram. Records are passed by index. `depth` is the zoom level: from Messages (least detail) to Wire. A fold is a
 * row of collapsed repetitions. Events that the user's filters hide go to `filteredOut`, to be counted.
 */
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'
import { effectsOf, causingEventOf, isHiddenTimer } from './effects.ts'
import { isLateOrCopy, Repetitions } from './repetitions.ts'
import type { RunIndex } from './runIndex.ts'
import { stateChangeRank, MAJOR_RANK, MINOR_RANK } from './stateMarks.ts'
import type { RowList } from './rowList.ts'

function isOnTimeStatusUpdate(run: RunIndex, event: number): boolean {
  const isDelivered = run.trace.type[event] === RECORD.delivered
  return isDelivered && run.messageTypeOf(event).isStatusUpdate && !isLateOrCopy(run, event)
}

export class RowListBuilder {
  /** The first record that is not read yet. */
  nextRecord: number
  private readonly list: RowList
  /** Events that the user asked to see. They get a row of their own in any case. */
  private readonly revealed: readonly number[]
  private readonly repetitions: Repetitions

  constructor(list: RowList, revealed: readonly number[]) {
    this.list = list
    this.revealed = revealed
    this.nextRecord = list.firstRecord
    this.repetitions = new Repetitions(list.run)
  }

  /** Reads the unread records before `end` into the list. */
  readUntil(end: number): RowList {
    const { list, revealed } = this
    const { trace, restarts } = list.run
    for (; this.nextRecord < end; this.nextRecord += 1) {
      const record = this.nextRecord
      const type = trace.type[record]
      this.repetitions.observeRecord(record)
      if (revealed.length > 0 && revealed.includes(record) && type !== RECORD.sent) list.addRow(record)
      else if (type === RECORD.delivered || type === RECORD.lost) this.readMessage(record)
      else if (type === RECORD.action) this.readAction(record)
      else if (type === RECORD.exited || (type === RECORD.state && restarts.has(record))) this.readLocalEvent(record)
      else if (type === RECORD.timer && trace.timerEventOf(record) === 'fired') this.readLocalEvent(record)
    }
    return list
  }

  /** Handles a message's arrival or loss: hides it, folds it, appends it to the last row, or gives it a new row. */
  private readMessage(event: number): void {
    const { list, repetitions } = this
    const { run, visibility } = list
    const sent = run.sentRecordOf(event)
    if (!visibility.isShownAtDepth(sent)) return
    if (!visibility.passesFilter(sent)) return visibility.filteredOut.push(event)
    const isRepetition = repetitions.observeMessage(event, visibility.depth)
    if (isRepetition) list.addToFold(event)
    else if (this.isNextHopOfLastRow(event)) list.appendHop(event)
    else list.addRow(event)
  }

  /** At Messages, the hops of a status update share one row as long as each arrives on time. */
  private isNextHopOfLastRow(event: number): boolean {
    const { run, visibility, endsInFold, lastEvent } = this.list
    if (visibility.depth !== DEPTH.messages || endsInFold || lastEvent === undefined) return false
    if (!isOnTimeStatusUpdate(run, event) || !isOnTimeStatusUpdate(run, lastEvent)) return false
    return causingEventOf(run, run.sentRecordOf(event), DEPTH.messages) === lastEvent
  }

  /** An action gets a row unless it sends a request from the client, which has a row as a message. */
  private readAction(event: number): void {
    const { run, visibility } = this.list
    const [sent] = effectsOf(run, event, visibility.depth).sent
    if (sent === undefined || run.from(sent).role !== 'client') this.list.addRow(event)
  }

  /** A timer, a broken connection (`exited`) or a restart has a row if it leads to a visible message or state. */
  private readLocalEvent(event: number): void {
    const { list, repetitions } = this
    const { run, visibility } = list
    const { depth } = visibility
    const isTimer = run.trace.type[event] === RECORD.timer
    if (isTimer && isHiddenTimer(run, event, depth)) return
    const effects = effectsOf(run, event, depth)
    const participant = run.from(event)
    // State changes are ranked by importance. A minor one earns a timer a row only at Wire.
    const minRank = depth === DEPTH.wire || !isTimer ? MINOR_RANK : MAJOR_RANK
    const isInSameProgram = (i: number): boolean => run.from(i).program === participant.program
    const statesAtDepth = effects.states.filter((i) => isInSameProgram(i) && stateChangeRank(run, i) >= minRank)
    const messagesAtDepth = effects.sent.filter((i) => visibility.isShownAtDepth(i))
    if (statesAtDepth.length === 0 && messagesAtDepth.length === 0) return
    const shownMessages = messagesAtDepth.filter((i) => visibility.passesFilter(i))
    const shownStates = statesAtDepth.filter((state) => visibility.showsStatesOf(run.from(state)))
    if (visibility.isLaneHidden(participant) || shownMessages.length + shownStates.length === 0)
      return visibility.filteredOut.push(event)
    const isRepetition = isTimer && repetitions.observeTimer(event, shownMessages, shownStates)
    if (isRepetition) list.addToFold(event)
    else list.addRow(event)
  }
}
