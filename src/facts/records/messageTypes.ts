/**
 * Classifies messages for the sequence diagram, above all by the zoom level (depth) from which on they are shown:
 *
 *     DEPTH.messages   what passes between programs (OS processes), such as an offer from the master to Marathon
 *     DEPTH.inside     also the calls between the components of one program, such as the master and its allocator
 *     DEPTH.wire       everything, including acknowledgements and pings
 *
 * A `role` here is a kind of component, not a Mesos role. `execdriver` is the Mesos library inside an executor.
 */
import type { MessageEntry, MessageKind } from '#model/messages/catalogue.ts'
import { messageEntry } from '#model/messages/index.ts'
import type { Depth } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'
import type { TraceParticipant } from './participants.ts'

/** What all messages with the same name, sender's role and receiver's role have in common. */
export interface MessageType {
  readonly name: string
  /** Its description in the catalogue of known messages. */
  readonly entry: MessageEntry | undefined
  readonly kind: MessageKind
  /** Translation key of its label in the DC/OS docs' figure of a launch (`statusUpdate`). Otherwise its `name`. */
  readonly figure: string
  /** The lowest zoom level at which the message has a row. */
  readonly depth: Depth
  /** Whether it is sent at intervals for as long as both ends live. */
  readonly isPeriodic: boolean
  readonly isStatusUpdate: boolean
  /** Whether it is a scheduler's acknowledgement on its way to the agent. The agent's own to an executor is not. */
  readonly isSchedulerAck: boolean
}

type SenderAndReceiver = Readonly<Record<'from' | 'to', TraceParticipant>>

const PERIODIC = new Set(['PingSlaveMessage', 'PongSlaveMessage', 'ponged', 'HEARTBEAT', 'POST /heartbeat'])
const ACKNOWLEDGEMENTS = new Set(['ACKNOWLEDGE', 'StatusUpdateAcknowledgementMessage'])
const AGENT_REGISTRATION = /^((Register|Reregister|Unregister)Slave|Slave(Registered|Reregistered))Message$/
const EXECUTOR_REGISTRATION = /^((Register|Reregister)Executor|Executor(Registered|Reregistered))Message$|^SUBSCRIBED?$/
/** Messages that the Overview, the summary of a run, shows. They must not vanish when the user zooms in from there. */
const SHOWN_IN_OVERVIEW = new Set(['ExitedExecutorMessage', 'FrameworkToExecutorMessage', 'MESSAGE', 'RECONCILE'])

/** `defaultDepth` is the zoom level that the simulator has stored with the message. */
export function classifyMessage(name: string, defaultDepth: Depth, ends: SenderAndReceiver): MessageType {
  const { from, to } = ends
  const entry = messageEntry(name, from.role, to.role)
  const kind = entry?.kind ?? 'control'
  return {
    name,
    entry,
    kind,
    figure: entry?.figure ?? name,
    depth: depthOf(name, kind, defaultDepth, ends),
    isPeriodic: PERIODIC.has(name),
    isStatusUpdate: entry?.figure === 'statusUpdate' && from.program !== to.program,
    isSchedulerAck: ACKNOWLEDGEMENTS.has(name) && to.role !== 'execdriver',
  }
}

/** The simulator's default ignores which lifelines (lanes) each zoom level has, so we correct it here. */
function depthOf(name: string, kind: MessageKind, defaultDepth: Depth, { from, to }: SenderAndReceiver): Depth {
  // At `DEPTH.messages` a program has a single lane, so a call within it cannot be drawn there.
  if (from.program === to.program) return defaultDepth === DEPTH.wire ? DEPTH.wire : DEPTH.inside
  if (defaultDepth === DEPTH.inside) {
    // This message passes between two programs, so it moves to `DEPTH.messages`, unless it would be clutter there.
    const isExecutorHandshake =
      EXECUTOR_REGISTRATION.test(name) && (from.role === 'execdriver' || to.role === 'execdriver')
    const isRoutineClientNotification = to.role === 'client' && kind !== 'fault'
    return isExecutorHandshake || isRoutineClientNotification ? DEPTH.inside : DEPTH.messages
  }
  const isShownInOverview = AGENT_REGISTRATION.test(name) || SHOWN_IN_OVERVIEW.has(name)
  return isShownInOverview ? DEPTH.messages : defaultDepth
}
