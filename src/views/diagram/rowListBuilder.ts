/**
 * Reads trace records in order, and decides which of them get a row in the sequence diagram. Only events can: arrivals,
 * losses, timers, restarts and user actions. A record is passed as its index, and `run.from(record)` is the component
 * it comes from. A fold is a row of collapsed repetitions. What the user's filters hide is counted in `filteredOut`.
 *
 * `depth` is the zoom level: `messages` shows what passes between programs, `inside` adds the calls between the
 * components of one program (a scheduler and its driver), and `wire` shows everything.
 */
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf, causingEventOf, isHiddenTimer } from '#facts/records/effects.ts'
import { isLateOrCopy, Repetitions } from './repetitions.ts'
import { routineOf } from './routine.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { stateChangeRank, MAJOR_RANK, MINOR_RANK } from './stateMarks.ts'
import type { RowList } from './rowList.ts'
import { actorOf, isCreation, workFinishedBy } from './work.ts'

function isOnTimeStatusUpdate(run: RunIndex, record: number): boolean {
  const isDelivered = run.trace.type[record] === RECORD.delivered
  return isDelivered && run.messageTypeOf(record).isStatusUpdate && !isLateOrCopy(run, record)
}

export class RowListBuilder {
  /** The first record that is not read yet. */
  nextRecord: number
  private readonly list: RowList
  /** Events that the user asked to see. Each gets its own row, whatever the depth and the filters. */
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
      if (type === RECORD.state || type === RECORD.timer) list.spans.read(record)
    }
    return list
  }

  /** Handles a message's arrival or loss: hides it, folds it, appends it to the last row, or gives it a new row. */
  private readMessage(record: number): void {
    const { list, repetitions } = this
    const { run, visibility } = list
    const sent = run.sentRecordOf(record)
    if (!visibility.isShownAtDepth(sent)) return
    if (!visibility.passesFilter(sent)) return visibility.filteredOut.push(record)
    const isRepetition = repetitions.observeMessage(record, visibility.depth)
    const isBookkeeping = visibility.depth === DEPTH.inside && routineOf(run, record) === 'allocator'
    const aside = list.asideOf(record)
    if (aside) list.addToAside(record, aside)
    else if (isRepetition || isBookkeeping) list.addToFold(record)
    else if (this.isNextHopOfLastRow(record)) list.appendHop(record)
    else list.addRow(record)
  }

  /** At the depth `messages`, the hops of a status update share one row as long as each arrives on time. */
  private isNextHopOfLastRow(record: number): boolean {
    const { run, visibility, endsInFold, lastEvent } = this.list
    if (visibility.depth !== DEPTH.messages || endsInFold || lastEvent === undefined) return false
    if (!isOnTimeStatusUpdate(run, record) || !isOnTimeStatusUpdate(run, lastEvent)) return false
    const sent = run.sentRecordOf(record)
    return causingEventOf(run, sent, DEPTH.messages) === lastEvent && !this.list.isRelayStep(sent)
  }

  /** An action gets a row unless it sends a request from the client, which has a row as a message. */
  private readAction(record: number): void {
    const { run, visibility } = this.list
    const [sent] = effectsOf(run, record, visibility.depth).sent
    if (sent === undefined || run.from(sent).role !== 'client') this.list.addRow(record)
  }

  /** A timer, a broken connection (`exited`) or a restart has a row if it leads to a visible message or state. */
  private readLocalEvent(record: number): void {
    const { list, repetitions } = this
    const { run, visibility } = list
    const { depth } = visibility
    const isTimer = run.trace.type[record] === RECORD.timer
    if (isTimer && isHiddenTimer(run, record, depth) && !isCreation(run, record)) return
    if (workFinishedBy(run, record)) return this.readEndOfWork(record)
    const effects = effectsOf(run, record, depth)
    const component = run.from(record)
    // State changes are ranked by importance. A timer that causes only minor ones has a row only at `wire`.
    const minRank = depth === DEPTH.wire || !isTimer ? MINOR_RANK : MAJOR_RANK
    const isInSameProgram = (i: number): boolean => run.from(i).program === component.program
    const statesAtDepth = effects.states.filter((i) => isInSameProgram(i) && stateChangeRank(run, i) >= minRank)
    const messagesAtDepth = effects.sent.filter((i) => visibility.isShownAtDepth(i))
    if (statesAtDepth.length === 0 && messagesAtDepth.length === 0) return
    const shownMessages = messagesAtDepth.filter((i) => visibility.passesFilter(i))
    const shownStates = statesAtDepth.filter((state) => visibility.showsStatesOf(run.from(state)))
    if (visibility.isLaneHidden(component) || shownMessages.length + shownStates.length === 0)
      return visibility.filteredOut.push(record)
    const isRepetition = isTimer && repetitions.observeTimer(record, shownMessages, shownStates)
    const aside = list.asideOf(record)
    if (aside) list.addToAside(record, aside)
    else if (isRepetition) list.addToFold(record)
    else list.addRow(record)
  }

  private readEndOfWork(timer: number): void {
    const { run, visibility, spans } = this.list
    if (!visibility.showsStatesOf(actorOf(run, timer))) visibility.filteredOut.push(timer)
    else if (!spans.hasEnded(timer)) this.list.addRow(timer)
  }
}
