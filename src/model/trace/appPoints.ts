/**
 * Reads parts of an `AppPoint`, a scheduler's JSON snapshot of an app, without parsing all of it: a snapshot can be
 * tens of kilobytes long, and one is recorded for every offer. Only this file depends on the order of its keys: first
 * the small members (`AppSummary`), then one of the lists of `FIRST_LIST`, then the other large members.
 *
 * In the points of a large app, `tasks` names a log of instances (`instanceLog.ts`), and `offers` a log of offers.
 */
import { readInstanceLog } from './instanceLog.ts'
import type { AppPoint, AppTask, UnusedOffer } from './series.ts'
import type { Series, TraceStore } from './store.ts'

/** The members that precede the lists. */
export type AppSummary = Omit<
  AppPoint,
  | 'funnel'
  | 'funnelLastOffers'
  | 'offers'
  | 'tasks'
  | 'tasksOmitted'
  | 'failures'
  | 'outdated'
  | 'placedOn'
  | 'excluded'
  | 'app'
>

export const unusedOffersSeries = (scheduler: string, app: string): string => `unused/${scheduler}/${app}`

export const byAgent = (a: UnusedOffer, b: UnusedOffer): number => (a.agent < b.agent ? -1 : 1)

/** Stands for the newest offers in a log of `count` different agents. */
interface LoggedOffers {
  readonly series: string
  readonly count: number
}

export type StoredPoint = Omit<AppPoint, 'tasks' | 'offers'> & {
  readonly tasks: AppPoint['tasks'] | string
  readonly offers?: AppPoint['offers'] | LoggedOffers
}

const FIRST_LIST = /,"(?:funnel|offers|tasks)":/
/** Bytes to decode on the first try; enough for nearly every `AppSummary`. */
const SUMMARY_BYTES = 512

/** The leading members of the series' point at `index`. Null for the empty last point of an app that was removed. */
export function readAppSummary(trace: TraceStore, series: Series, index: number): AppSummary | null {
  const start = trace.pointText(series, index, SUMMARY_BYTES)
  const text = FIRST_LIST.test(start) ? start : trace.pointText(series, index)
  const end = text.search(FIRST_LIST)
  return text === '' ? null : (JSON.parse(end < 0 ? text : `${text.slice(0, end)}}`) as AppSummary)
}

/** The app's document, if it changed at this point. */
export function appDocument(trace: TraceStore, series: Series, index: number): unknown {
  const text = trace.pointText(series, index)
  return text.includes('"app":') ? (JSON.parse(text) as AppPoint).app : undefined
}

/** The last point of `other` that was written before a point of `series`, or -1. */
function indexBefore(trace: TraceStore, other: Series, series: Series, index: number): number {
  let k = trace.pointIndexAt(other, series.ordinals[index] as number)
  // One record may have several points.
  while (k >= 0 && (other.points[k] as number) > (series.points[index] as number)) k -= 1
  return k
}

function loggedTasks(trace: TraceStore, series: Series, index: number, name: string): readonly AppTask[] {
  const log = trace.series.get(name)
  const k = log ? indexBefore(trace, log, series, index) : -1
  return log && k >= 0 ? readInstanceLog(trace, log, k) : []
}

function loggedOffers(trace: TraceStore, series: Series, index: number, logged: LoggedOffers): readonly UnusedOffer[] {
  const log = trace.series.get(logged.series)
  if (!log) return []
  const newest = new Map<string, UnusedOffer>()
  for (let k = indexBefore(trace, log, series, index); k >= 0 && newest.size < logged.count; k -= 1) {
    const offer = trace.pointBody(log, k) as UnusedOffer
    if (!newest.has(offer.agent)) newest.set(offer.agent, offer)
  }
  return [...newest.values()].sort(byAgent)
}

/** The whole point. Null for the empty last point of an app that was removed. */
export function readAppPoint(trace: TraceStore, series: Series, index: number): AppPoint | null {
  const point = trace.pointBody(series, index) as StoredPoint | null
  if (!point) return null
  const { tasks, offers } = point
  return {
    ...point,
    ...(typeof tasks === 'string' && { tasks: loggedTasks(trace, series, index, tasks) }),
    ...(offers && 'series' in offers && { offers: loggedOffers(trace, series, index, offers) }),
  } as AppPoint
}

const TASKS_SERIES = /^"tasks":("[^"]+")/

/** The entry of `tasks` with this id, or null. The entries are flat objects, so the nearest braces delimit one. */
export function appTask(trace: TraceStore, series: Series, index: number, id: string): AppTask | null {
  const point = trace.pointText(series, index)
  const text = point.slice(Math.max(0, point.indexOf('"tasks":')))
  const log = TASKS_SERIES.exec(text)?.[1]
  if (log) return loggedTasks(trace, series, index, JSON.parse(log) as string).find((task) => task.id === id) ?? null
  const at = text.indexOf(`"id":${JSON.stringify(id)}`)
  if (at < 0) return null
  return JSON.parse(text.slice(text.lastIndexOf('{', at), text.indexOf('}', at) + 1)) as AppTask
}
