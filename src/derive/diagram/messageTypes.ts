/** Classifies the trace's messages for the sequence diagram. A program is an OS process, such as the master. */
import type { MessageEntry, MessageKind } from '#model/messages/catalogue.ts'
import { messageEntry } from '#model/messages/index.ts'
import type { Depth } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'
import type { TraceParticipant } from './participants.ts'

/** What all messages with the same name, sender's role and receiver's role have in common. */
export interface MessageType {
  readonly name: string
  readonly entry: MessageEntry | undefined
  readonly kind: MessageKind
  /** Key of its label in the DC/OS documentation's figure of a task launch: `message.<figure>` in the locales. */
  readonly figure: string
  /** The lowest zoom level at which the message has a row: 1 is Messages, 2 Inside, 3 Wire. */
  readonly depth: Depth
  /** Whether it is sent at intervals for as long as both ends live. */
  readonly isPeriodic: boolean
  readonly isStatusUpdate: boolean
  readonly isAcknowledgement: boolean
}

type Ends = Readonly<Record<'from' | 'to', TraceParticipant>>

const PERIODIC = new Set(['PingSlaveMessage', 'PongSlaveMessage', 'ponged', 'HEARTBEAT', 'POST /heartbeat'])
const ACKNOWLEDGEMENTS = new Set(['ACKNOWLEDGE', 'StatusUpdateAcknowledgementMessage'])
const AGENT_REGISTRATION = /^((Register|Reregister|Unregister)Slave|Slave(Registered|Reregistered))Message$/
const EXECUTOR_REGISTRATION = /^((Register|Reregister)Executor|Executor(Registered|Reregistered))Message$|^SUBSCRIBED?$/
const SHOWN_IN_OVERVIEW = new Set(['ExitedExecutorMessage', 'FrameworkToExecutorMessage', 'MESSAGE', 'RECONCILE'])

/** `recorded`: the zoom level that the simulator has given the message. */
export function classifyMessage(name: string, recorded: Depth, ends: Ends): MessageType {
  const { from, to } = ends
  const entry = messageEntry(name, from.role, to.role)
  const kind = entry?.kind ?? 'control'
  return {
    name,
    entry,
    kind,
    figure: entry?.figure ?? name,
    depth: depthOf(name, kind, recorded, ends),
    isPeriodic: PERIODIC.has(name),
    isStatusUpdate: entry?.figure === 'statusUpdate' && from.program !== to.program,
    isAcknowledgement: ACKNOWLEDGEMENTS.has(name) && to.role !== 'execdriver',
  }
}

/** The lowest zoom level at which the diagram shows a message. It differs from the depth recorded in the trace. */
function depthOf(name: string, kind: MessageKind, recorded: Depth, { from, to }: Ends): Depth {
  // At Messages a program has a single lane, so calls within it need at least Inside.
  if (from.program === to.program) return recorded === DEPTH.wire ? DEPTH.wire : DEPTH.inside
  if (recorded === DEPTH.inside) {
    // Messages between programs move up to Messages, except for two kinds that would clutter it.
    const isHandshake = EXECUTOR_REGISTRATION.test(name) && (from.role === 'execdriver' || to.role === 'execdriver')
    const isNewsForClient = to.role === 'client' && kind !== 'fault'
    return isHandshake || isNewsForClient ? DEPTH.inside : DEPTH.messages
  }
  // What the Overview (the summary above Messages) shows must not vanish when the user zooms in.
  return AGENT_REGISTRATION.test(name) || SHOWN_IN_OVERVIEW.has(name) ? DEPTH.messages : recorded
}
