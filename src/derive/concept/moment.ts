/** State of the concept figure at a moment: the state of each box, and the messages in flight between boxes. */
import type { TaskPoint } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { cpusOf } from '../trace/agentCpus.ts'
import type { Box, ConceptComponents } from './components.ts'
import { executionsOf } from '../trace/executions.ts'
import type { MessageLook } from '../diagram/messages.ts'
import { holdingsOf } from './holdings.ts'
import type { Transcript } from '../panels/transcript.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import type { Cursor } from '../view.ts'

export interface Flight {
  /** Ordinal of the `sent` record. */
  readonly sent: number
  readonly look: MessageLook
  /** Step of the figure, or 0. */
  readonly step: number
  readonly from: Box
  readonly to: Box
  /** Travelled fraction of the path, 0..1; 1 if delivered, the position of the loss if lost. */
  readonly part: number
  readonly phase: 'flying' | 'delivered' | 'lost'
  /** 0 for a message in flight or just arrived; 1, 2 for earlier ones. */
  readonly age: number
}

export interface Flights {
  readonly flights: readonly Flight[]
  /** Number of further messages in flight that are not listed. */
  readonly more: number
}

/** Maximum number of messages in flight that can be distinguished. */
const MAX_FLYING = 14
/** Maximum number of recently arrived messages. */
const MAX_ARRIVED = 3
const LOST_PART = 0.6

/** An arrived message is no longer drawn after this time, unless it is the newest. */
const RECENT_MS = 200
/** Number of rows before the cursor that are searched for messages in flight. */
const MAX_LOOK = 2000

/** The `sent` records of the last messages up to a record, oldest first. */
function sentUntil(transcript: Transcript, ordinal: number): readonly number[] {
  const end = transcript.rowAt(ordinal) + 1
  const from = Math.max(0, end - MAX_LOOK)
  const rows = Array.from({ length: end - from }, (_, k) => transcript.ordinals.at(from + k))
  return rows.filter((row) => transcript.trace.typeOf(row) === 'sent')
}

export function flightsOf(transcript: Transcript, components: ConceptComponents, cursor: Cursor): Flights {
  const { trace } = transcript
  const endOf = (sent: number): number => ((trace.fate[sent] as number) < 0 ? Infinity : (trace.fate[sent] as number))
  const endMs = (sent: number): number => trace.at[endOf(sent)] ?? Infinity
  const messages = sentUntil(transcript, cursor.ordinal)
  const underWay = messages.filter((sent) => endOf(sent) > cursor.ordinal)
  const flying = underWay.slice(-MAX_FLYING).flatMap((sent) => {
    const sentMs = trace.at[sent] as number
    const part = Math.min(1, (cursor.at - sentMs) / (endMs(sent) - sentMs)) || 0
    return flightOf(transcript, components, { sent, part, phase: 'flying', age: 0 })
  })
  const newestFirst = messages.filter((sent) => endOf(sent) <= cursor.ordinal).sort((a, b) => endOf(b) - endOf(a))
  const arrived = newestFirst.slice(0, MAX_ARRIVED).flatMap((sent, age) => {
    if (age > 0 && cursor.at - endMs(sent) > RECENT_MS) return []
    const isLost = trace.typeOf(endOf(sent)) === 'lost'
    const phase = isLost ? 'lost' : 'delivered'
    return flightOf(transcript, components, { sent, part: isLost ? LOST_PART : 1, phase, age })
  })
  return { flights: [...arrived.toReversed(), ...flying], more: Math.max(0, underWay.length - MAX_FLYING) }
}

/**
 * The moment at a fraction of a step from the cursor to the record `stop`. The pause before the step's first message
 * is skipped, so that the whole step shows motion.
 */
export function momentDuring(transcript: Transcript, cursor: Cursor, stop: number, part: number): Cursor {
  const { trace } = transcript
  const arrives = (sent: number): boolean =>
    (trace.fate[sent] as number) > cursor.ordinal && (trace.fate[sent] as number) <= stop
  const fromMs = Math.max(cursor.at, trace.at[sentUntil(transcript, stop).find(arrives) ?? stop] as number)
  const at = fromMs + part * ((trace.at[stop] as number) - fromMs)
  return { ordinal: Math.max(cursor.ordinal, Math.min(stop, trace.ordinalAt(at))), at }
}

/** Empty if an end of the message has no box. */
function flightOf(
  { trace, looks }: Transcript,
  components: ConceptComponents,
  progress: Pick<Flight, 'sent' | 'part' | 'phase' | 'age'>,
): Flight[] {
  const { sent } = progress
  const [from, to] = [trace.text(trace.from[sent] as number), trace.text(trace.to[sent] as number)]
  const agentOfTask = (task: string): string | null => executionsOf(trace).agentOfTask(task)
  const [a, b] = [components.boxOf(from, to, agentOfTask), components.boxOf(to, from, agentOfTask)]
  return a && b ? [{ look: looks.at(sent), step: trace.stepOf(sent), from: a, to: b, ...progress }] : []
}

export interface BoxState {
  readonly box: Box
  /** Dotted path of the state; null if no component of the box has started, empty if all have ended. */
  readonly state: string | null
  /** State of the newest task, TASK_…; null for other boxes. */
  readonly taskState: string | null
  /** Number of live components that the box represents. */
  readonly alive: number
  /** Id of the newest task or executor in the box. */
  readonly newest: string | null
  readonly cpus: { readonly used: number; readonly total: number } | null
  /** Number of status updates in the agent's streams that wait for an acknowledgement. */
  readonly waiting: number
  /** Number of outstanding offers of the master. */
  readonly offers: number
}

const NOTHING = { state: null, taskState: null, alive: 0, newest: null, cpus: null, waiting: 0, offers: 0 } as const

export function boxStates(trace: TraceStore, components: ConceptComponents, ordinal: number): BoxState[] {
  return components.boxes.map((box) => boxState(trace, box, ordinal))
}

function boxState(trace: TraceStore, box: Box, ordinal: number): BoxState {
  const holdings = holdingsOf(trace)
  const nothing = { ...NOTHING, box }
  if (box.role === 'task') return taskState(trace, box, ordinal)
  if (box.role === 'executor') return executorState(trace, box, ordinal)
  if (box.component === null) return nothing
  const found = stateIndex(trace).at(box.component, ordinal)
  if (!found) return nothing
  const alive = found.state === '' ? 0 : 1
  const shared = { ...nothing, state: found.state, alive }
  if (box.role === 'agent') {
    const cpus = cpusOf(trace, box.component, ordinal)
    return { ...shared, cpus, waiting: holdings.updatesWaiting(box.component, ordinal) }
  }
  return box.role === 'master' ? { ...shared, offers: holdings.openOffers(ordinal) } : shared
}

/** Maximum number of tasks that are searched for one box. */
const MAX_TASKS = 200

function taskState(trace: TraceStore, box: Box, ordinal: number): BoxState {
  const nothing = { ...NOTHING, box }
  if (box.agent === null) return nothing
  const tasks = executionsOf(trace).tasksOf(box.agent)
  let newest: TaskPoint | null = null
  let alive = 0
  for (let n = tasks.length - 1; n >= Math.max(0, tasks.length - MAX_TASKS); n -= 1) {
    const series = tasks[n] as Series
    const k = trace.pointAt(series, ordinal)
    if (k < 0) continue
    newest ??= trace.pointBody(series, k) as TaskPoint
    if ((series.values[k] as number) > 0) alive += 1
  }
  if (!newest) return nothing
  return { ...nothing, state: alive > 0 ? 'running' : '', taskState: newest.state, alive, newest: newest.task }
}

function executorState(trace: TraceStore, box: Box, ordinal: number): BoxState {
  const nothing = { ...NOTHING, box }
  if (box.agent === null) return nothing
  const executors = executionsOf(trace).executorsOf(box.agent)
  const states = stateIndex(trace)
  let newest: { readonly of: string; readonly state: string } | null = null
  let alive = 0
  for (let n = executors.length - 1; n >= Math.max(0, executors.length - MAX_TASKS); n -= 1) {
    const found = states.at(executors[n] as string, ordinal)
    if (!found) continue
    if (found.state !== '') alive += 1
    if (!newest || (newest.state === '' && found.state !== '')) newest = { of: found.of, state: found.state }
  }
  return newest ? { ...nothing, state: newest.state, alive, newest: newest.of } : nothing
}
