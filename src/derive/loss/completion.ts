/** Finds the record at which a scheduler sees a launch complete. */
import type { Launch } from '#model/loss.ts'
import { baseComponentOf } from '#model/roles.ts'
import { readAppSummary } from '#model/trace/appPoints.ts'
import { RECORD } from '#model/trace/records.ts'
import { appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findMessage, isLost } from './messages.ts'

/** Null if that does not happen up to the record `last`. */
export function completionOf(trace: TraceStore, launch: Launch, last = trace.count - 1): number | null {
  if (launch.app === null) return jobCompletion(trace, launch, last)
  const series = trace.series.get(appSeries(launch.framework, launch.app))
  const first = arrivalOfRequest(trace, launch)
  if (!series || first === null) return null
  let hasBegun = false
  for (let k = trace.pointIndexAt(series, first - 1) + 1; (series.ordinals[k] ?? Infinity) <= last; k += 1) {
    const app = readAppSummary(trace, series, k)
    if (!app || app.gone) continue
    const isComplete = (app.serving ?? app.running) >= app.wanted && app.deployments.length === 0
    if (isComplete && hasBegun) return series.ordinals[k] as number
    hasBegun ||= !isComplete
  }
  return null
}

function arrivalOfRequest(trace: TraceStore, { request, fromMs }: Launch): number | null {
  if (request === null) return trace.ordinalAt(fromMs - 1) + 1
  const sent = findMessage(trace, request, fromMs)
  const arrival = sent === null || isLost(trace, sent) ? -1 : (trace.outcomeOrdinal[sent] as number)
  return arrival < 0 ? null : arrival
}

/** A task whose TASK_RUNNING is lost counts once it has finished. */
function jobCompletion(trace: TraceStore, launch: Launch, last: number): number | null {
  const awaited = new Set(launch.tasks)
  for (const record of taskRecordsOf(trace, launch, last)) {
    if (trace.seenBy(record) === 'scheduler' && /^TASK_(?:RUNNING|FINISHED)$/.test(trace.nameAt(record)))
      awaited.delete(trace.taskIdAt(record))
    if (awaited.size === 0) return record
  }
  return null
}

/** The `task` records of the launch's framework, from its beginning up to the record `last`. */
export function* taskRecordsOf(trace: TraceStore, { framework, fromMs }: Launch, last: number): Generator<number> {
  for (let i = trace.ordinalAt(fromMs - 1) + 1; i <= last; i += 1)
    if (trace.type[i] === RECORD.task && baseComponentOf(trace.fromAt(i)) === framework) yield i
}
