/**
 * Looks up apps, tasks and agents at a trace record (`ordinal` is its index). Besides its records, a trace holds time
 * series with names such as `agent/agent-1`, whose first part is the topic. Each sample (point) of a series has a
 * numeric value and a JSON body. `trace.cuts` rises when an edit truncates the trace, and invalidates the caches.
 */
import { getOrAdd } from '#base/collections.ts'
import { type AgentPoint, type AppPoint, appSeries, type TaskPoint } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from './perTrace.ts'
import { appDocument, appHead } from '#model/trace/appPoints.ts'

const TOPICS = ['app', 'offer', 'agent', 'task', 'share', 'filter', 'suppressed', 'updates'] as const
type Topic = (typeof TOPICS)[number]

export class SeriesIndex {
  private readonly byTopic = new Map<Topic, Series[]>(TOPICS.map((topic) => [topic, []]))
  private seen = 0
  /** Never advanced past the last series, so that this Map iterator also yields the series that are added later. */
  private readonly unread: Iterator<Series>
  readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
    this.unread = trace.series.values()
  }

  grow(): void {
    for (; this.seen < this.trace.series.size; this.seen += 1) {
      const series = this.unread.next().value as Series
      this.byTopic.get(series.name.slice(0, series.name.indexOf('/')) as Topic)?.push(series)
    }
  }

  withTopic(topic: Topic): readonly Series[] {
    return this.byTopic.get(topic) ?? []
  }
}

/** Memoized index of a trace; rebuilt when an edit truncates the trace. */
export const seriesIndex = memoizePerTrace((trace) => new SeriesIndex(trace))

/** Value and body of a series at a record, or null before its first point. */
export function readSeriesAt<T>(trace: TraceStore, series: Series, ordinal: number): { value: number; body: T } | null {
  const k = trace.pointAt(series, ordinal)
  return k < 0 ? null : { value: series.values[k] as number, body: trace.pointBody(series, k) as T }
}

export interface AppSnapshot {
  readonly framework: string
  readonly point: AppPoint
}

/** Caches the last definition found for each app, with the range of points for which it is known to hold. */
const DEFINITIONS = new WeakMap<
  Series,
  { readonly cuts: number; readonly from: number; readonly to: number; readonly app: unknown }
>()

/** The app's JSON definition at the k-th point. Only the points at which the definition changed contain it. */
function definitionAt(trace: TraceStore, series: Series, k: number): unknown {
  const cached = DEFINITIONS.get(series)
  const known = cached?.cuts === trace.cuts ? cached : undefined
  if (known && known.from <= k && k <= known.to) return known.app
  for (let i = k; i >= 0; i -= 1) {
    if (known && i === known.to) {
      DEFINITIONS.set(series, { ...known, to: k })
      return known.app
    }
    const app = appDocument(trace, series, i)
    if (app === undefined) continue
    DEFINITIONS.set(series, { cuts: trace.cuts, from: i, to: k, app })
    return app
  }
  return undefined
}

/** Caches each app at the point that was read last: several panels list all apps at every step. */
const APPS = new WeakMap<Series, { readonly k: number; readonly cuts: number; readonly app: AppSnapshot | null }>()

function cachedApp(trace: TraceStore, series: Series, ordinal: number): AppSnapshot | null {
  const k = trace.pointAt(series, ordinal)
  const known = APPS.get(series)
  if (known?.k === k && known.cuts === trace.cuts) return known.app
  const app = decodeApp(trace, series, k)
  APPS.set(series, { k, cuts: trace.cuts, app })
  return app
}

function decodeApp(trace: TraceStore, series: Series, k: number): AppSnapshot | null {
  const body = k < 0 ? null : (trace.pointBody(series, k) as AppPoint | null)
  if (!body) return null
  const app = definitionAt(trace, series, k)
  const framework = series.name.split('/')[1] as string
  return { framework, point: app === undefined ? body : { ...body, app } }
}

export interface ServingCounts {
  readonly wanted: number
  /** Serving instances of the newest configuration; if the scheduler does not count them, all running ones. */
  readonly serving: number
}

/** Wanted and serving instances at a point of an app; null if the app does not exist. */
export function servingCountsAt(trace: TraceStore, series: Series, k: number): ServingCounts | null {
  const head = appHead(trace, series, k)
  return head && head.gone !== true ? { wanted: head.wanted, serving: head.serving ?? head.running } : null
}

/** The record since which all wanted instances of an app serve, or too few do; null if that is not so at `ordinal`. */
export function servingSince(
  trace: TraceStore,
  series: Series | undefined,
  ordinal: number,
  how: 'all' | 'tooFew',
): number | null {
  let since: number | null = null
  for (let k = series ? trace.pointAt(series, ordinal) : -1; series && k >= 0; k -= 1) {
    const served = servingCountsAt(trace, series, k)
    if (!served) break
    const hasTooFew = served.serving < served.wanted
    if (hasTooFew !== (how === 'tooFew')) break
    since = series.ordinals[k] as number
  }
  return since
}

/** Apps that exist at a record, with their definitions. The point of a destroyed app has no body. */
export function appsAt(trace: TraceStore, ordinal: number): readonly AppSnapshot[] {
  return seriesIndex(trace)
    .withTopic('app')
    .flatMap((series) => cachedApp(trace, series, ordinal) ?? [])
}

/** One app of a framework with its definition, or null if the framework does not have it. */
export function appAt(trace: TraceStore, framework: string, id: string, ordinal: number): AppSnapshot | null {
  const series = trace.series.get(appSeries(framework, id))
  return series ? cachedApp(trace, series, ordinal) : null
}

/** Decoded points of each task by their number in the trace: lists read all tasks several times a second. */
const TASK_POINTS = new WeakMap<Series, Map<number, TaskPoint>>()

/** The k-th point of a task's series. */
export function taskPoint(trace: TraceStore, series: Series, k: number): TaskPoint {
  const decoded = getOrAdd(TASK_POINTS, series, () => new Map<number, TaskPoint>())
  const number = series.points[k] as number
  return getOrAdd(decoded, number, () => trace.pointBody(series, k) as TaskPoint)
}

/** Tasks of all frameworks as the master sees them, newest first; at most `limit`. */
export function tasksAt(trace: TraceStore, ordinal: number, limit: number): readonly TaskPoint[] {
  const all = seriesIndex(trace).withTopic('task')
  const tasks: TaskPoint[] = []
  for (let k = all.length - 1; k >= 0 && tasks.length < limit; k -= 1) {
    const series = all[k] as Series
    const last = trace.pointAt(series, ordinal)
    if (last >= 0) tasks.push(taskPoint(trace, series, last))
  }
  return tasks
}

export interface RegisteredAgentSnapshot {
  readonly agent: string
  readonly active: boolean
  readonly point: AgentPoint
}

/** Agents that the master knows at a record; at most `limit`. */
export function agentsAt(trace: TraceStore, ordinal: number, limit: number): readonly RegisteredAgentSnapshot[] {
  const agents: RegisteredAgentSnapshot[] = []
  for (const series of seriesIndex(trace).withTopic('agent')) {
    if (agents.length >= limit) break
    const found = readSeriesAt<AgentPoint | null>(trace, series, ordinal)
    if (found?.body)
      agents.push({ agent: series.name.slice('agent/'.length), active: found.value > 0, point: found.body })
  }
  return agents
}
