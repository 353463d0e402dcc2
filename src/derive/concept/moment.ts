/**
 * Computes what the concept figure, an animated architecture diagram, shows at the playback cursor: the state of each
 * component's box, and the flights (messages that are on their way or have just arrived). A message is identified by
 * the ordinal (index) of its `sent` record in the trace.
 */
import { resourcesOf, scalarMilli } from '#model/resources.ts'
import { agentSeries, updatesSeries, type AgentPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { historyOf } from '../history/history.ts'
import { tasksUntil } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { readSeriesAt, seriesIndex, taskPoint } from '../trace/seriesIndex.ts'
import type { Box, ConceptComponents } from './components.ts'
import type { MessageType } from '../diagram/runIndex.ts'
import type { Transcript } from '../panels/transcript.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import type { Cursor } from '../view.ts'

export interface Flight {
  /** Ordinal of the `sent` record. */
  readonly sent: number
  readonly messageType: MessageType
  /** Which of the twelve steps of a launch the message is; 0 if none. */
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
const LOST_AT_PATH_FRACTION = 0.6

/** An arrived message is no longer drawn after this time, unless it is the newest. */
const RECENT_MS = 200
/** Number of transcript (message list) rows before the cursor that are searched for messages in flight. */
const MAX_SEARCHED_ROWS = 2000

/** The `sent` records of the last messages up to a record, oldest first. */
function sentUntil(transcript: Transcript, ordinal: number): readonly number[] {
  const end = transcript.rowAt(ordinal) + 1
  const from = Math.max(0, end - MAX_SEARCHED_ROWS)
  const rows = Array.from({ length: end - from }, (_, k) => transcript.ordinals.at(from + k))
  return rows.filter((row) => transcript.trace.typeOf(row) === 'sent')
}

export function flightsAtCursor(transcript: Transcript, components: ConceptComponents, cursor: Cursor): Flights {
  const { trace } = transcript
  // `trace.fate` holds the index of the record at which a message arrives or is lost; negative if there is none yet.
  const arrivalRecord = (sent: number): number =>
    (trace.fate[sent] as number) < 0 ? Infinity : (trace.fate[sent] as number)
  const endMs = (sent: number): number => trace.at[arrivalRecord(sent)] ?? Infinity
  const messages = sentUntil(transcript, cursor.ordinal)
  const underWay = messages.filter((sent) => arrivalRecord(sent) > cursor.ordinal)
  const flying = underWay.slice(-MAX_FLYING).flatMap((sent) => {
    const sentMs = trace.at[sent] as number
    const part = Math.min(1, (cursor.at - sentMs) / (endMs(sent) - sentMs)) || 0
    return flightOf(transcript, components, { sent, part, phase: 'flying', age: 0 })
  })
  const newestFirst = messages
    .filter((sent) => arrivalRecord(sent) <= cursor.ordinal)
    .sort((a, b) => arrivalRecord(b) - arrivalRecord(a))
  const arrived = newestFirst.slice(0, MAX_ARRIVED).flatMap((sent, age) => {
    if (age > 0 && cursor.at - endMs(sent) > RECENT_MS) return []
    const isLost = trace.typeOf(arrivalRecord(sent)) === 'lost'
    const phase = isLost ? 'lost' : 'delivered'
    return flightOf(transcript, components, { sent, part: isLost ? LOST_AT_PATH_FRACTION : 1, phase, age })
  })
  return { flights: [...arrived.toReversed(), ...flying], more: Math.max(0, underWay.length - MAX_FLYING) }
}

/**
 * The moment at a fraction of a step from the cursor to the record `stop`. The pause before the step's first message
 * is skipped, so that the whole step shows motion.
 */
export function cursorDuringStep(transcript: Transcript, cursor: Cursor, stop: number, part: number): Cursor {
  const { trace } = transcript
  const arrives = (sent: number): boolean =>
    (trace.fate[sent] as number) > cursor.ordinal && (trace.fate[sent] as number) <= stop
  const fromMs = Math.max(cursor.at, trace.at[sentUntil(transcript, stop).find(arrives) ?? stop] as number)
  const at = fromMs + part * ((trace.at[stop] as number) - fromMs)
  return { ordinal: Math.max(cursor.ordinal, Math.min(stop, trace.ordinalAt(at))), at }
}

/** Returns one flight, or none if the sender or the receiver has no box. */
function flightOf(
  { trace, scenario, run }: Transcript,
  components: ConceptComponents,
  progress: Pick<Flight, 'sent' | 'part' | 'phase' | 'age'>,
): Flight[] {
  const { sent } = progress
  const [from, to] = [trace.fromAt(sent), trace.toAt(sent)]
  const agentOfTask = (task: string): string | null => historyOf({ trace, scenario }).task(task)?.agent ?? null
  const [a, b] = [components.boxOf(from, to, agentOfTask), components.boxOf(to, from, agentOfTask)]
  return a && b ? [{ messageType: run.messageTypeOf(sent), step: trace.stepOf(sent), from: a, to: b, ...progress }] : []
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

const EMPTY_BOX = { state: null, taskState: null, alive: 0, newest: null, cpus: null, waiting: 0, offers: 0 } as const

export function boxStates(moment: TraceMoment, components: ConceptComponents): BoxState[] {
  return components.boxes.map((box) => ({ ...EMPTY_BOX, box, ...boxState(moment, box) }))
}

function boxState(moment: TraceMoment, { role, agent, component }: Box): Partial<BoxState> {
  const { trace, ordinal } = moment
  if (agent !== null && role === 'task') return taskState(moment, agent)
  if (agent !== null && role === 'executor') return executorState(moment, agent)
  const found = component !== null && stateIndex(trace).at(component, ordinal)
  if (!found) return {}
  const shared = { state: found.state, alive: found.state === '' ? 0 : 1 }
  if (role === 'master') return { ...shared, offers: sumAt(moment, seriesIndex(trace).withTopic('offer')) }
  if (agent === null) return shared
  const streams = new Set(tasksOn(moment, agent).flatMap(({ id }) => trace.series.get(updatesSeries(agent, id)) ?? []))
  return { ...shared, cpus: cpusOf(moment, agent), waiting: sumAt(moment, [...streams]) }
}

/** Sums time series at the cursor. An offer's or a task's series is 1 while it is live, so the sum is a count. */
function sumAt({ trace, ordinal }: Pick<TraceMoment, 'trace' | 'ordinal'>, all: readonly Series[]): number {
  return all.reduce((sum, series) => sum + (series.values[trace.pointAt(series, ordinal)] ?? 0), 0)
}

/** The CPUs of an agent as the master counts them; null unless the agent is registered and active. */
function cpusOf({ trace, ordinal }: TraceMoment, agent: string): BoxState['cpus'] {
  const series = trace.series.get(agentSeries(agent))
  const point = series && readSeriesAt<AgentPoint>(trace, series, ordinal)
  if (!point?.value) return null
  const parseAll = (texts: string[]) => texts.flatMap((text) => resourcesOf(text))
  const cpusIn = (...texts: string[]): number => scalarMilli(parseAll(texts), 'cpus') / 1000
  return { used: cpusIn(...Object.values(point.body.used)), total: cpusIn(point.body.total) }
}

function tasksOn(moment: TraceMoment, agent: string): readonly Task[] {
  return tasksUntil({ tasks: historyOf(moment).tasksOn(agent) }, moment.ordinal)
}

/** The tasks of an agent as the master sees them. */
function taskState({ trace, ordinal }: TraceMoment, agent: string): Partial<BoxState> {
  const isHere = (series: Series) => trace.pointAt(series, ordinal) >= 0 && taskPoint(trace, series, 0).agent === agent
  const tasks = seriesIndex(trace).withTopic('task').filter(isHere)
  const newest = tasks.at(-1)
  if (!newest) return {}
  const { task, state } = taskPoint(trace, newest, trace.pointAt(newest, ordinal))
  const alive = sumAt({ trace, ordinal }, tasks)
  return { state: alive > 0 ? 'running' : '', taskState: state, alive, newest: task }
}

/** BCS' daemon shares the box of the executors. */
function executorState(moment: TraceMoment, agent: string): Partial<BoxState> {
  const ids = new Set(tasksOn(moment, agent).map(({ executor }) => `executor:${executor}@${agent}`))
  const started = [`daemon:${agent}`, ...ids].flatMap((id) => stateIndex(moment.trace).at(id, moment.ordinal) ?? [])
  const alive = started.filter(({ state }) => state !== '')
  const newest = alive.at(-1) ?? started.at(-1)
  return newest ? { state: newest.state, alive: alive.length, newest: newest.of } : {}
}
