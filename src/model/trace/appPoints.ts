/**
 * Reads parts of an `AppPoint`, a scheduler's JSON snapshot of an app, without parsing all of it: a snapshot can be
 * tens of kilobytes long, and one is recorded for every offer. Only this file depends on the order of its keys: first
 * the small members (`AppSummary`), then one of the lists of `FIRST_LIST`, then the other large members.
 *
 * In the points of a large app, `tasks` is the name of the series that has the list.
 */
import type { AppPoint, AppTask } from './series.ts'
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

/** The lists of a large app's instances. A scheduler's id is that of its component: two may share a framework. */
export const instancesSeries = (scheduler: string, app: string): string => `instances/${scheduler}/${app}`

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

/** The list that the series `name` had when the app's point was written. */
function listedTasksText(trace: TraceStore, series: Series, index: number, name: string): string {
  const lists = trace.series.get(name)
  if (!lists) return '[]'
  let k = trace.pointIndexAt(lists, series.ordinals[index] as number)
  // One record may have several points.
  while (k >= 0 && (lists.points[k] as number) > (series.points[index] as number)) k -= 1
  return k < 0 ? '[]' : trace.pointText(lists, k)
}

/** The whole point. Null for the empty last point of an app that was removed. */
export function readAppPoint(trace: TraceStore, series: Series, index: number): AppPoint | null {
  const point = trace.pointBody(series, index) as
    | (Omit<AppPoint, 'tasks'> & { tasks: AppPoint['tasks'] | string })
    | null
  if (typeof point?.tasks !== 'string') return point as AppPoint | null
  return { ...point, tasks: JSON.parse(listedTasksText(trace, series, index, point.tasks)) as AppTask[] }
}

const TASKS_SERIES = /^"tasks":("[^"]+")/

/** The entry of `tasks` with this id, or null. The entries are flat objects, so the nearest braces delimit one. */
export function appTask(trace: TraceStore, series: Series, index: number, id: string): AppTask | null {
  const point = trace.pointText(series, index)
  const fromTasks = point.slice(Math.max(0, point.indexOf('"tasks":')))
  const name = TASKS_SERIES.exec(fromTasks)?.[1]
  const text = name === undefined ? fromTasks : listedTasksText(trace, series, index, JSON.parse(name) as string)
  const at = text.indexOf(`"id":${JSON.stringify(id)}`)
  if (at < 0) return null
  return JSON.parse(text.slice(text.lastIndexOf('{', at), text.indexOf('}', at) + 1)) as AppTask
}
