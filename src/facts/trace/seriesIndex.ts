/**
 * Looks up apps, tasks and agents at a trace record (`ordinal` is its index). Besides its records, a trace holds time
 * series with names such as `agent/agent-1`, whose first part is the topic. Each sample (point) of a series has a
 * numeric value and a JSON body. A `pointIndex` is a position within one series.
 */
import { getOrAdd } from '#base/collections.ts'
import { type AgentPoint, type AppPoint, appSeries, type TaskPoint } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from './perTrace.ts'
import { appDocument, type AppSummary, readAppPoint, readAppSummary } from '#model/trace/appPoints.ts'

const TOPICS = ['app', 'offer', 'agent', 'task', 'share', 'updates', 'quota', 'suppressed', 'filter'] as const
type Topic = (typeof TOPICS)[number]

/** The series of a trace by topic. Memoized; rebuilt when an edit truncates the trace. */
export const seriesIndex = memoizePerTrace((trace) => {
  const byTopic = new Map<Topic, Series[]>(TOPICS.map((topic) => [topic, []]))
  // A Map iterator also yields entries that are added later, unless it has reported its end. So we count the series
  // and never read past the last one.
  const unread = trace.series.values()
  let seriesRead = 0
  /** Reads the new series. `memoizePerTrace` calls it at every access. */
  function grow(): void {
    for (; seriesRead < trace.series.size; seriesRead += 1) {
      const series = unread.next().value as Series
      byTopic.get(series.name.slice(0, series.name.indexOf('/')) as Topic)?.push(series)
    }
  }
  return { grow, withTopic: (topic: Topic): readonly Series[] => byTopic.get(topic) ?? [] }
})

/** Decoded bodies, because several panels list all apps and tasks at every step. Emptied if the trace is truncated. */
const cachesOf = memoizePerTrace(() => ({
  /** The last definition found for each app, with the range of point indexes for which it is known to hold. */
  definitions: new Map<Series, { readonly first: number; last: number; readonly definition: unknown }>(),
  /** Each app at the point that was read last. */
  apps: new Map<Series, { readonly pointIndex: number; readonly app: AppSnapshot | null }>(),
  /** The same without its definition. */
  appBodies: new Map<Series, { readonly pointIndex: number; readonly body: AppPoint | null }>(),
  seriesByPrefix: new Map<string, Map<string, Series | undefined>>(),
  taskPoints: new Map<Series, TaskPoint[]>(),
  /** The agents' points that were decoded last, by their id in the trace. */
  agentPoints: new Map<number, AgentPoint | null>(),
}))

/** The latest point of the named series at a record, or null before its first. The body is decoded on demand. */
export function pointAt<T>(trace: TraceStore, name: string, ordinal: number) {
  const series = trace.series.get(name)
  const index = series ? trace.pointIndexAt(series, ordinal) : -1
  if (!series || index < 0) return null
  const body = () => trace.pointBody(series, index) as T
  return { ordinal: series.ordinals[index] as number, value: series.values[index] as number, body }
}

export interface AppSnapshot {
  readonly framework: string
  /** The body of the app's latest point, completed with the app's definition in `app`. */
  readonly point: AppPoint
}

/** The app's JSON definition at a point. Only a point that changes the definition contains it, so we search back. */
function definitionAt(trace: TraceStore, series: Series, pointIndex: number): unknown {
  const { definitions } = cachesOf(trace)
  const cached = definitions.get(series)
  for (let i = pointIndex; i >= 0; i -= 1) {
    if (cached && cached.first <= i && i <= cached.last) {
      // The points that we passed on the way here had no definition, so the cached one holds for them too.
      cached.last = Math.max(cached.last, pointIndex)
      return cached.definition
    }
    const definition = appDocument(trace, series, i)
    if (definition === undefined) continue
    definitions.set(series, { first: i, last: pointIndex, definition })
    return definition
  }
  return undefined
}

function cachedAppAt(trace: TraceStore, series: Series, ordinal: number): AppSnapshot | null {
  const pointIndex = trace.pointIndexAt(series, ordinal)
  const { apps } = cachesOf(trace)
  const cached = apps.get(series)
  if (cached?.pointIndex === pointIndex) return cached.app
  const app = decodeApp(trace, series, pointIndex)
  apps.set(series, { pointIndex, app })
  return app
}

function appBody(trace: TraceStore, series: Series, pointIndex: number): AppPoint | null {
  const { appBodies } = cachesOf(trace)
  const cached = appBodies.get(series)
  if (cached?.pointIndex === pointIndex) return cached.body
  const body = pointIndex < 0 ? null : readAppPoint(trace, series, pointIndex)
  appBodies.set(series, { pointIndex, body })
  return body
}

function decodeApp(trace: TraceStore, series: Series, pointIndex: number): AppSnapshot | null {
  const body = appBody(trace, series, pointIndex)
  if (!body) return null
  const definition = definitionAt(trace, series, pointIndex)
  const framework = series.name.split('/')[1] as string // The name begins with `app/FRAMEWORK/`.
  return { framework, point: definition === undefined ? body : { ...body, app: definition } }
}

export interface ServingCounts {
  readonly wanted: number
  /** Serving instances of the newest configuration; if the scheduler does not count them, all running ones. */
  readonly serving: number
}

/** Wanted and serving instances at a point of an app; null if the app does not exist. */
export function servingCountsAt(trace: TraceStore, series: Series, pointIndex: number): ServingCounts | null {
  // `readAppSummary` decodes only the counts and flags at the start of the body.
  const summary = pointIndex < 0 ? null : readAppSummary(trace, series, pointIndex)
  return summary && summary.gone !== true
    ? { wanted: summary.wanted, serving: summary.serving ?? summary.running }
    : null
}

/** The ordinal since which `all` of an app's wanted instances have served, or `tooFew`; null if that is not so now. */
export function servingConditionSince(
  trace: TraceStore,
  series: Series | undefined,
  ordinal: number,
  condition: 'all' | 'tooFew',
): number | null {
  if (!series) return null
  let sinceOrdinal: number | null = null
  for (let pointIndex = trace.pointIndexAt(series, ordinal); pointIndex >= 0; pointIndex -= 1) {
    const counts = servingCountsAt(trace, series, pointIndex)
    if (!counts) break
    const conditionAtPoint = counts.serving < counts.wanted ? 'tooFew' : 'all'
    if (conditionAtPoint !== condition) break
    sinceOrdinal = series.ordinals[pointIndex] as number
  }
  return sinceOrdinal
}

/** The apps at a record. Marathon's destroyed apps stay listed, with `gone` set; those of the BCS framework do not. */
export function appsAt(trace: TraceStore, ordinal: number): readonly AppSnapshot[] {
  return seriesIndex(trace)
    .withTopic('app')
    .flatMap((series) => cachedAppAt(trace, series, ordinal) ?? [])
}

/** One app of a framework with its definition, or null if the framework does not have it. */
export function appAt(trace: TraceStore, framework: string, id: string, ordinal: number): AppSnapshot | null {
  const series = trace.series.get(appSeries(framework, id))
  return series ? cachedAppAt(trace, series, ordinal) : null
}

/** An app's JSON definition, if the framework has the app. Cheaper than `appAt`, which decodes its tasks and offers. */
export function appDefinitionAt(trace: TraceStore, framework: string, id: string, ordinal: number): unknown {
  const series = trace.series.get(appSeries(framework, id))
  if (!series) return undefined
  const pointIndex = trace.pointIndexAt(series, ordinal)
  // The last point of an app that was removed is empty.
  const exists = pointIndex >= 0 && trace.pointText(series, pointIndex, 1) !== ''
  return exists ? definitionAt(trace, series, pointIndex) : undefined
}

/** Only the counts and flags of an app. Null if the framework does not have it. */
export function appSummaryAt(trace: TraceStore, framework: string, id: string, ordinal: number): AppSummary | null {
  const series = trace.series.get(appSeries(framework, id))
  const pointIndex = series ? trace.pointIndexAt(series, ordinal) : -1
  return series && pointIndex >= 0 ? readAppSummary(trace, series, pointIndex) : null
}

/** Cheaper than `appAt`, which reads all earlier points until it finds the definition. */
export function appWithoutDefinitionAt(
  trace: TraceStore,
  framework: string,
  id: string,
  ordinal: number,
): Omit<AppPoint, 'app'> | null {
  const series = trace.series.get(appSeries(framework, id))
  return series ? appBody(trace, series, trace.pointIndexAt(series, ordinal)) : null
}

/** Finds series by the rest of their names. Building and hashing a whole name costs more than reading its point. */
export function seriesLookup(trace: TraceStore, prefix: string): (id: string) => Series | undefined {
  const known = getOrAdd(cachesOf(trace).seriesByPrefix, prefix, () => new Map<string, Series | undefined>())
  return (id) => known.get(id) ?? known.set(id, trace.series.get(prefix + id)).get(id)
}

export function taskPoint(trace: TraceStore, series: Series, pointIndex: number): TaskPoint {
  const decoded = getOrAdd(cachesOf(trace).taskPoints, series, () => [])
  return (decoded[pointIndex] ??= trace.pointBody(series, pointIndex) as TaskPoint)
}

/** Tasks of all frameworks as the master sees them, newest first. */
export function tasksAt(trace: TraceStore, ordinal: number): readonly TaskPoint[] {
  const newestFirst = seriesIndex(trace).withTopic('task').toReversed()
  return newestFirst.flatMap((series) => {
    const pointIndex = trace.pointIndexAt(series, ordinal)
    return pointIndex < 0 ? [] : taskPoint(trace, series, pointIndex)
  })
}

/** Successive diagnoses look back over the same ten seconds of an agent's offers. */
const MAX_CACHED_AGENT_POINTS = 500

export function agentPoint(trace: TraceStore, series: Series, pointIndex: number): AgentPoint | null {
  const { agentPoints } = cachesOf(trace)
  if (agentPoints.size > MAX_CACHED_AGENT_POINTS) agentPoints.clear()
  const decode = () => trace.pointBody(series, pointIndex) as AgentPoint | null
  return getOrAdd(agentPoints, series.points[pointIndex] as number, decode)
}

export interface RegisteredAgentSnapshot {
  readonly agent: string
  readonly active: boolean
  readonly point: AgentPoint
}

/** At most `limit` of the agents that the master knows at a record. A series' value is 1 while its agent is active. */
export function agentsAt(trace: TraceStore, ordinal: number, limit = Infinity): readonly RegisteredAgentSnapshot[] {
  const agents: RegisteredAgentSnapshot[] = []
  for (const series of seriesIndex(trace).withTopic('agent')) {
    if (agents.length >= limit) break
    const found = pointAt<AgentPoint | null>(trace, series.name, ordinal)
    const point = found?.body()
    if (found && point) agents.push({ agent: series.name.slice('agent/'.length), active: found.value > 0, point })
  }
  return agents
}
