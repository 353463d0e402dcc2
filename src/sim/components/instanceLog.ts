/** Logs the changes in a large app's list of instances. `model/trace/instanceLog.ts` describes the format. */
import { sameJson } from '#base/json.ts'
import { CLEAR_LIST } from '#model/trace/instanceLog.ts'
import type { AppTask } from '#model/trace/series.ts'
import type { Api } from '../kernel/definition.ts'

type Writer = Pick<Api<object>, 'recordPoint'>

/** The list as the trace has it. */
export interface InstanceLog {
  readonly series: string
  readonly entries: Map<string, { readonly position: number; readonly task: AppTask }>
  nextPosition: number
}

export function startInstanceLog(api: Writer, series: string): InstanceLog {
  api.recordPoint(series, CLEAR_LIST)
  return { series, entries: new Map(), nextPosition: 0 }
}

/** Adds or updates an entry, or removes it if `task` is undefined. Returns whether that changed the list. */
export function logInstance(api: Writer, log: InstanceLog, key: string, task: AppTask | undefined): boolean {
  const logged = log.entries.get(key)
  if (sameJson(logged?.task, task)) return false
  const position = logged?.position ?? log.nextPosition
  if (!logged) log.nextPosition += 1
  if (task) log.entries.set(key, { position, task })
  else log.entries.delete(key)
  api.recordPoint(log.series, position, task)
  return true
}
