/**
 * The state of each box in the concept figure, an animated architecture diagram, at the playback cursor. A box stands
 * for one component, or for all tasks or all executors of an agent. Its `role` is the type of component.
 *
 * The trace is the run's list of records, and an ordinal is an index in it. The trace also has a time series for each
 * offer, task and agent (the series' topic), whose points each have a number (`value`) and a JSON `body`.
 */
import { resourcesOf, scalarMilli } from '#model/resources.ts'
import { agentSeries, updatesSeries, type AgentPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { historyOf } from '../history/history.ts'
import { tasksUntil } from '../history/steps.ts'
import type { Task } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { openOffersAt } from '../trace/offers.ts'
import { readSeriesAt, seriesIndex, taskPoint } from '../trace/seriesIndex.ts'
import { stateIndex } from '../trace/stateIndex.ts'
import type { Box, ConceptComponents } from './components.ts'

/** The state that the trace records for a component that has ended. */
const ENDED = ''

export interface BoxState {
  readonly box: Box
  /** The state machine's state, as `parent.child`; null if no component has started, `ENDED` if all have ended. */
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
  if (agent !== null && role === 'task') return taskBoxState(moment, agent)
  if (agent !== null && role === 'executor') return executorBoxState(moment, agent)
  const recorded = component !== null && stateIndex(trace).at(component, ordinal)
  if (!recorded) return {}
  const componentState = { state: recorded.state, alive: recorded.state === ENDED ? 0 : 1 }
  if (role === 'master') return { ...componentState, offers: openOffersAt(trace, moment.ordinal).length }
  return agent === null ? componentState : { ...componentState, ...agentBoxState(moment, agent) }
}

function agentBoxState(moment: TraceMoment, agent: string): Partial<BoxState> {
  const streamNames = new Set(tasksLaunchedOn(moment, agent).map(({ id }) => updatesSeries(agent, id)))
  const updateStreams = [...streamNames].flatMap((name) => moment.trace.series.get(name) ?? [])
  return { cpus: cpusOf(moment, agent), waiting: sumOfValuesAt(moment, updateStreams) }
}

/** An offer's or a task's value is 1 while it is live. An update stream's is its number of waiting updates. */
function sumOfValuesAt({ trace, ordinal }: Pick<TraceMoment, 'trace' | 'ordinal'>, all: readonly Series[]): number {
  return all.reduce((sum, series) => sum + (series.values[trace.pointIndexAt(series, ordinal)] ?? 0), 0)
}

/** The CPUs of an agent as the master counts them; null unless the agent is registered and active. */
function cpusOf({ trace, ordinal }: TraceMoment, agent: string): BoxState['cpus'] {
  const series = trace.series.get(agentSeries(agent))
  const point = series && readSeriesAt<AgentPoint>(trace, series, ordinal)
  const isActive = point && point.value > 0 // An agent's value says whether it is active.
  if (!isActive) return null
  const parseResources = (texts: string[]) => texts.flatMap((text) => resourcesOf(text))
  const cpusIn = (...texts: string[]): number => scalarMilli(parseResources(texts), 'cpus') / 1000
  return { used: cpusIn(...Object.values(point.body.used)), total: cpusIn(point.body.total) }
}

function tasksLaunchedOn(moment: TraceMoment, agent: string): readonly Task[] {
  return tasksUntil({ tasks: historyOf(moment).tasksOn(agent) }, moment.ordinal)
}

/** The tasks of an agent as the master sees them. */
function taskBoxState({ trace, ordinal }: TraceMoment, agent: string): Partial<BoxState> {
  const isLaunched = (series: Series) => trace.pointIndexAt(series, ordinal) >= 0
  const firstPoint = (series: Series) => taskPoint(trace, series, 0)
  const taskSeries = seriesIndex(trace).withTopic('task')
  const seriesOnAgent = taskSeries.filter((series) => isLaunched(series) && firstPoint(series).agent === agent)
  const newest = seriesOnAgent.at(-1)
  if (!newest) return {}
  const { task: taskId, state } = taskPoint(trace, newest, trace.pointIndexAt(newest, ordinal))
  const alive = sumOfValuesAt({ trace, ordinal }, seriesOnAgent)
  return { state: alive > 0 ? 'running' : ENDED, taskState: state, alive, newest: taskId }
}

/** The executors of an agent. Their box also holds the daemon with which BCS (Tencent's framework) starts processes. */
function executorBoxState(moment: TraceMoment, agent: string): Partial<BoxState> {
  const executorIds = new Set(tasksLaunchedOn(moment, agent).map(({ executor }) => `executor:${executor}@${agent}`))
  const started = [`daemon:${agent}`, ...executorIds].flatMap(
    (id) => stateIndex(moment.trace).at(id, moment.ordinal) ?? [],
  )
  const alive = started.filter(({ state }) => state !== ENDED)
  const newest = alive.at(-1) ?? started.at(-1)
  if (!newest) return {}
  const { state, of: componentId } = newest
  return { state, alive: alive.length, newest: componentId }
}
