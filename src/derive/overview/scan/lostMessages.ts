/**
 * Shows lost, repeated and delayed messages in the Overview chapter of the fault that is to blame, such as "Cut the
 * link between agent-1 and the master". `ordinal` is the index of the trace record being read.
 */
import { fieldOf } from '#base/json.ts'
import { namesComponent } from '#model/roles.ts'
import { hasEnded } from '../facts.ts'
import type { ClusterEventKind } from './eventKinds.ts'
import { linkEndOf, linkIdOf } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ActionBody, ChapterLog } from './types.ts'

/** The master pings each agent from a component `observer:AGENT`. Marathon sends its checks to `task:ID`. */
const OBSERVER = 'observer:'
const TASK = 'task:'
/** Attempts to register are shown when they are sent, whether or not they arrive. */
const REGISTRATION = /^(?:Reregister|Register)Slave|^SUBSCRIBE$/
const EFFECTS: Partial<Record<ActionBody['do'], ClusterEventKind>> = { loseNext: 'lost', duplicateNext: 'doubled' }

/** A message does not arrive, because a link is cut or its receiver is down. */
export function scanLostMessage(scan: Scan, ordinal: number): void {
  const [from, to] = [scan.senderOf(ordinal), scan.receiverOf(ordinal)]
  const observer = [from, to].find((component) => component.startsWith(OBSERVER))
  if (observer) return scanLostPing(scan, ordinal, observer.slice(OBSERVER.length))
  if (to.startsWith(TASK)) return scanLostCheck(scan, ordinal, to.slice(TASK.length))
  const name = scan.trace.nameAt(ordinal)
  if (!REGISTRATION.test(name)) showIfFault(scan, latestAboutLink(scan, from, to), ordinal, 'lost', name)
}

function scanLostPing(scan: Scan, ordinal: number, agent: string): void {
  // The master sends one more ping in the instant in which it gives up, and does not count that one.
  if (scan.isAgentInState(agent, 'unreachable', ordinal)) return
  showIfFault(scan, scan.latest.chapterAbout('agent', agent), ordinal, 'ping', agent)
}

/** `subject` is what the event's text names: the agent, or the message. */
function showIfFault(
  scan: Scan,
  chapter: ChapterLog | null,
  ordinal: number,
  kind: ClusterEventKind,
  subject: string,
): void {
  if (chapter?.kind === 'fault') chapter.addEvent({ ordinal, kind, messages: [scan.sentOrdinalOf(ordinal)], subject })
}

function scanLostCheck(scan: Scan, ordinal: number, taskId: string): void {
  const task = scan.history.tasksWithId(taskId, ordinal).findLast((candidate) => !hasEnded(candidate, ordinal))
  const chapter = latestAboutLink(scan, scan.senderOf(ordinal), task?.agent ?? scan.receiverOf(ordinal))
  if (!chapter) return
  const checkId = String(fieldOf(scan.trace.body(scan.sentOrdinalOf(ordinal)), 'check'))
  showIfFault(scan, chapter, ordinal, checkId.includes('/readiness:') ? 'readinessProbe' : 'probe', task?.agent ?? '')
}

function latestAboutLink(scan: Scan, from: string, to: string): ChapterLog | null {
  return scan.latest.chapterAbout('link', linkIdOf(linkEndOf(scan, from), linkEndOf(scan, to)))
}

/** Shows a message that is being sent in the chapter of the first action that waits to lose, repeat or delay it. */
export function scanMessageFault(scan: Scan, ordinal: number): void {
  const waiting = scan.latest.messageFaults
  for (const fault of waiting) {
    if (!isAimedAtMessage(scan, fault.action, ordinal)) continue
    const subject = scan.trace.nameAt(ordinal)
    fault.chapter.addEvent({ ordinal, kind: EFFECTS[fault.action.do] ?? 'late', messages: [ordinal], subject })
    fault.messagesLeft -= 1
    if (fault.messagesLeft === 0) waiting.splice(waiting.indexOf(fault), 1)
    return
  }
}

function isAimedAtMessage({ trace }: Scan, action: ActionBody, ordinal: number): boolean {
  if (action.do === 'deliverAt') return action['message'] === trace.messageId(ordinal)
  const { from, to, name } = action
  if (!namesComponent(from, trace.fromAt(ordinal)) || !namesComponent(to, trace.toAt(ordinal))) return false
  return typeof name !== 'string' || name === trace.nameAt(ordinal)
}
