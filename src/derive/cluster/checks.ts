/**
 * Measures how long a running task takes to pass its first health and readiness checks, for the phases of a launch. It
 * reads the snapshots (points) that Marathon records for the app, in which `lacks` names a task's pending check.
 */
import { appSeries, type AppTask } from '#model/trace/series.ts'
import { appTask } from '#model/trace/appPoints.ts'
import type { Owner } from '../trace/owners.ts'
import type { TraceMoment } from '../trace/moment.ts'

/** A check that the task waited for, with the start of its wait. */
type CheckStart = readonly [check: NonNullable<AppTask['lacks']>, atMs: number]

/** Maximum number of changes of the app that are read. */
const MAX_POINTS = 500

/** `fromRecord`: where the scheduler learns that the task runs. Returns null if the task had no check to wait for. */
export function healthCheckPhases(moment: TraceMoment, { framework, app }: Owner, taskId: string, fromRecord: number) {
  const { trace } = moment
  const series = app === null ? undefined : trace.series.get(appSeries(framework, app))
  if (!series) return null
  const first = Math.max(0, trace.pointIndexAt(series, fromRecord))
  const last = Math.min(trace.pointIndexAt(series, moment.ordinal), first + MAX_POINTS)
  const starts: CheckStart[] = []
  for (let point = first; point <= last; point += 1) {
    const task = appTask(trace, series, point, taskId)
    const atMs = series.timesMs[point] as number
    const isRunning = task?.condition === 'Running'
    if (isRunning && task.lacks) {
      if (starts.at(-1)?.[0] !== task.lacks) starts.push([task.lacks, atMs])
      continue
    }
    // The wait is over: the task has passed its checks, or no longer runs.
    if (starts.length > 0) return { starts, endMs: atMs, progress: isRunning ? 'done' : 'failed' } as const
    // The task runs without a check, or is gone. Otherwise it may still be starting, and we read on.
    if (isRunning || !task) return null
  }
  return starts.length > 0 ? ({ starts, endMs: moment.at, progress: 'underWay' } as const) : null
}
