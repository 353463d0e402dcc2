/**
 * The Overview lists a run as chapters: a cause with its consequences. This file adds lost, duplicated and delayed
 * messages to the chapter of the fault that is to blame, such as "Cut the link between agent-1 and the master". An
 * event's `subject` is the agent or message that its text names. `ordinal` is the index of the trace record being read.
 */
import { fieldOf } from '#base/json.ts'
import { LOST_BY_ACTION } from '#model/actions/losses.ts'
import { matchesComponent } from '#model/roles.ts'
import { lostPingCandidates } from '#facts/history/contact.ts'
import { isTargetOf } from '#facts/records/messageTarget.ts'
import { hasEnded } from '../facts.ts'
import { chapterOfCause } from './causeChapters.ts'
import type { EventKind } from './eventKinds.ts'
import { hostOfComponent, linkIdOf } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ActionBody } from '#facts/history/types.ts'
import type { ChapterLog, NewEvent } from './types.ts'

/** The master pings each agent from a component `observer:AGENT`. Marathon sends its checks to `task:ID`. */
const OBSERVER_PREFIX = 'observer:'
const TASK_PREFIX = 'task:'
/** Attempts to register are shown when they are sent, so their loss gets no second event. */
const REGISTRATION = /^(?:Reregister|Register)Slave|^SUBSCRIBE$/
/** The event for an action that tampers with a message. The remaining such actions delay it (`late`). */
const EVENT_BY_ACTION: Partial<Record<ActionBody['do'], EventKind>> = { loseNext: 'lost', duplicateNext: 'doubled' }

/** A message does not arrive, because a link is cut or its receiver is down. */
export function scanLostMessage(scan: Scan, ordinal: number): void {
  if (scanChosenLoss(scan, ordinal)) return
  const [from, to] = [scan.senderOf(ordinal), scan.receiverOf(ordinal)]
  const observer = [from, to].find((component) => component.startsWith(OBSERVER_PREFIX))
  if (observer) return scanLostPing(scan, ordinal, observer.slice(OBSERVER_PREFIX.length))
  if (to.startsWith(TASK_PREFIX)) return scanLostCheck(scan, ordinal, to.slice(TASK_PREFIX.length))
  const subject = scan.trace.nameAt(ordinal)
  if (!REGISTRATION.test(subject))
    addIfFaultChapter(scan, chapterOfLink(scan, from, to), { ordinal, kind: 'lost', subject })
}

/** `loseMessage` can hit a message that is already in flight, or none at all, so it is read from the `lost` record. */
function scanChosenLoss(scan: Scan, ordinal: number): boolean {
  const { trace, latest } = scan
  const sent = trace.sentRecordOf(ordinal)
  const fault = latest.messageFaults.findLast(
    ({ action, chapter }) =>
      action.do === 'loseMessage' && isTargetOf(trace, action, scan.timeOf(chapter.firstOrdinal), sent),
  )
  if (!fault || fieldOf(trace.body(ordinal), 'why') !== LOST_BY_ACTION) return false
  fault.chapter.addEvent({ ordinal, kind: 'lost', messages: [sent], subject: trace.nameAt(sent) })
  latest.messageFaults.splice(latest.messageFaults.indexOf(fault), 1)
  return true
}

function scanLostPing(scan: Scan, ordinal: number, agent: string): void {
  // The master sends one more ping in the instant in which it gives up, and does not count it. Neither do we.
  if (scan.isAgentInState(agent, 'unreachable', ordinal) || isSentWithVerdict(scan, ordinal)) return
  const outages = lostPingCandidates(scan, agent, ordinal)
  addIfFaultChapter(scan, chapterOfCause(scan, outages), { ordinal, kind: 'ping', subject: agent })
}

/** Whether the timeout that sent a lost ping, or the ping of a lost pong, also reached the missed ping limit. */
function isSentWithVerdict({ trace, causes }: Scan, lossOrdinal: number): boolean {
  const sent = trace.sentRecordOf(lossOrdinal)
  const ping = trace.nameAt(sent) === 'PongSlaveMessage' ? trace.sentRecordOf(causes.causeOf(sent)) : sent
  for (let i = ping + 1; i < trace.count && trace.at[i] === trace.at[ping]; i += 1) {
    if (trace.typeOf(i) === 'sent') return trace.cause[i] === trace.cause[ping] && trace.nameAt(i) === 'markUnreachable'
  }
  return false
}

/** The latest chapter about a link may be its repair, which is not to blame for a loss. */
function addIfFaultChapter(scan: Scan, chapter: ChapterLog | null, event: NewEvent): void {
  if (chapter?.kind === 'fault') chapter.addEvent({ ...event, messages: [scan.trace.sentRecordOf(event.ordinal)] })
}

/** A health check (`probe`) or a readiness check of Marathon does not reach its task. */
function scanLostCheck(scan: Scan, ordinal: number, taskId: string): void {
  const task = scan.history.tasksWithId(taskId, ordinal).findLast((candidate) => !hasEnded(candidate, ordinal))
  const chapter = chapterOfLink(scan, scan.senderOf(ordinal), task?.agent ?? scan.receiverOf(ordinal))
  if (!chapter) return // Saves decoding the message.
  const checkId = String(fieldOf(scan.trace.body(scan.trace.sentRecordOf(ordinal)), 'check'))
  const kind = checkId.includes('/readiness:') ? 'readinessProbe' : 'probe'
  addIfFaultChapter(scan, chapter, { ordinal, kind, subject: task?.agent ?? '' })
}

function chapterOfLink(scan: Scan, from: string, to: string): ChapterLog | null {
  return scan.latest.chapterAbout('link', linkIdOf(hostOfComponent(scan, from), hostOfComponent(scan, to)))
}

/** Called for each sent message. Adds it to the chapter of the first action that is set to tamper with it. */
export function scanMessageFault(scan: Scan, ordinal: number): void {
  const armedFaults = scan.latest.messageFaults
  for (const fault of armedFaults) {
    if (!isAimedAtMessage(scan, fault.action, fault.chapter, ordinal)) continue
    const subject = scan.trace.nameAt(ordinal)
    fault.chapter.addEvent({ ordinal, kind: EVENT_BY_ACTION[fault.action.do] ?? 'late', messages: [ordinal], subject })
    fault.messagesLeft -= 1
    if (fault.messagesLeft === 0) armedFaults.splice(armedFaults.indexOf(fault), 1)
    return
  }
}

/** `deliverAt` names one message. The other actions have the optional filters `from`, `to` and `name`. */
function isAimedAtMessage(scan: Scan, action: ActionBody, chapter: ChapterLog, ordinal: number): boolean {
  const { trace } = scan
  if (action.do === 'loseMessage') return false
  if (action.do === 'deliverAt') return isTargetOf(trace, action, scan.timeOf(chapter.firstOrdinal), ordinal)
  const { from, to, name } = action
  if (!matchesComponent(from, trace.fromAt(ordinal)) || !matchesComponent(to, trace.toAt(ordinal))) return false
  return typeof name !== 'string' || name === trace.nameAt(ordinal)
}
