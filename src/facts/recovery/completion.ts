/** Finds the record at which a scheduler sees a launch complete. */
import type { Launch } from '#model/loss.ts'
import { parsePodTaskId } from '#model/marathon/ids.ts'
import { baseComponentOf } from '#model/roles.ts'
import { readAppSummary } from '#model/trace/appPoints.ts'
import { RECORD } from '#model/trace/records.ts'
import { appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { appAt } from '../trace/seriesIndex.ts'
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
    if (isComplete && hasBegun && !countsBrokenPod(trace, launch, series.ordinals[k] as number))
      return series.ordinals[k] as number
    hasBegun ||= !isComplete
  }
  return null
}

/**
 * Marathon takes a pod for running while any container runs and none starts. So when it kills an overdue pod, the
 * pod may count as running between the ends of two containers. Source: Instance.scala, conditionFromTasks.
 */
function countsBrokenPod(trace: TraceStore, launch: Launch, ordinal: number): boolean {
  const tasks = appAt(trace, launch.framework, launch.app ?? '', ordinal)?.point.tasks ?? []
  const counted = new Set(tasks.flatMap(({ id, leaves }) => (leaves ? [] : (podLaunchOf(id) ?? []))))
  if (counted.size === 0) return false
  return [...taskRecordsOf(trace, launch, ordinal)].some(
    (record) => trace.nameAt(record) === 'TASK_KILLED' && counted.has(podLaunchOf(trace.taskIdAt(record)) ?? ''),
  )
}

/** What the containers of one launch of a pod have in common. Null for any other task. */
function podLaunchOf(taskId: string): string | null {
  const task = parsePodTaskId(taskId)
  return task && `${task.instance} ${task.incarnation}`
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
