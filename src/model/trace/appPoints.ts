/**
 * Reads parts of an `AppPoint`, a scheduler's JSON snapshot of an app, without parsing all of it: a snapshot can be
 * tens of kilobytes long, and one is recorded for every offer. Only this file depends on the order of its keys: first
 * the small members (`AppSummary`), then one of the lists of `FIRST_LIST`, then the other large members.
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

/** The entry of `tasks` with this id, or null. The entries are flat objects, so the nearest braces delimit one. */
export function appTask(trace: TraceStore, series: Series, index: number, id: string): AppTask | null {
  const text = trace.pointText(series, index)
  const at = text.indexOf(`"id":${JSON.stringify(id)}`, text.indexOf('"tasks":'))
  if (at < 0) return null
  return JSON.parse(text.slice(text.lastIndexOf('{', at), text.indexOf('}', at) + 1)) as AppTask
}
