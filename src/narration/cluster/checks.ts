/**
 * Measures how long a running task takes to pass its first health and readiness checks, for the phases of a launch. It
 * reads the snapshots (points) that Marathon records for the app, in which `lacks` names a task's pending check.
 */
import { getOrAdd } from '#base/collections.ts'
import { appSeries, type AppTask } from '#model/trace/series.ts'
import { appTask } from '#model/trace/appPoints.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'

/** What the app's points before `nextPoint` say about one task. */
interface Scan {
  nextPoint: number
  /** Each check that the task waited for, with the point at which that wait began. */
  readonly waits: { readonly check: NonNullable<AppTask['lacks']>; readonly point: number }[]
  /** Set once the task has passed its checks (`done`), or no longer runs. */
  end?: { readonly progress: 'done' | 'failed'; readonly point: number }
}

/** A wait may span thousands of points, and playback asks at every step. So each scan resumes where it stopped. */
const scansOf = memoizePerTrace(() => new Map<string, Scan>())

/** `fromRecord`: where the scheduler learns that the task runs. Returns null if the task had no check to wait for. */
export function healthCheckPhases(moment: TraceMoment, { framework, app }: Owner, taskId: string, fromRecord: number) {
  const { trace } = moment
  const series = app === null ? undefined : trace.series.get(appSeries(framework, app))
  if (!series) return null
  const first = Math.max(0, trace.pointIndexAt(series, fromRecord))
  const last = trace.pointIndexAt(series, moment.ordinal)
  const scan = getOrAdd(scansOf(trace), `${framework} ${taskId} ${first}`, () => ({ nextPoint: first, waits: [] }))
  while (!scan.end && scan.nextPoint <= last) readNextPoint(scan, appTask(trace, series, scan.nextPoint, taskId))

  // After a rewind, the scan is ahead of the moment, so we leave out what it has found beyond `last`.
  const { waits, end } = scan
  const timeOf = (point: number) => series.timesMs[point] as number
  const starts = waits.filter(({ point }) => point <= last).map(({ check, point }) => [check, timeOf(point)] as const)
  if (starts.length === 0) return null
  if (end && end.point <= last) return { starts, endMs: timeOf(end.point), progress: end.progress }
  return { starts, endMs: moment.at, progress: 'underWay' } as const
}

function readNextPoint(scan: Scan, task: AppTask | null): void {
  const point = scan.nextPoint
  scan.nextPoint += 1
  if (task?.condition !== 'Running') {
    const mayStillBeStarting = task !== null && scan.waits.length === 0
    if (!mayStillBeStarting) scan.end = { progress: 'failed', point }
  } else if (!task.lacks) scan.end = { progress: 'done', point }
  else if (task.lacks !== scan.waits.at(-1)?.check) scan.waits.push({ check: task.lacks, point })
}
