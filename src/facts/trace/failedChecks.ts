/** Looks up the failed health checks of a task in the series `failedChecks`. */
import { pushTo } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import { failedChecksSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from './perTrace.ts'

const indexOf = memoizePerTrace((trace) => {
  const pointsByTask = new Map<string, number[]>()
  let pointsRead = 0
  function grow(): void {
    const series = trace.series.get(failedChecksSeries())
    for (; series && pointsRead < series.ordinals.length; pointsRead += 1)
      pushTo(pointsByTask, trace.pointMember(series, pointsRead, 'taskId') ?? '', pointsRead)
  }
  return { pointsByTask, grow }
})

/** The indexes of a task's points up to a record, oldest first. */
export function failedChecksOf(trace: TraceStore, taskId: string, ordinal: number): readonly number[] {
  const ordinals = trace.series.get(failedChecksSeries())?.ordinals
  const points = ordinals && indexOf(trace).pointsByTask.get(taskId)
  if (!points) return []
  const count = partitionPoint(0, points.length, (index) => (ordinals[points[index] as number] as number) <= ordinal)
  return points.slice(0, count)
}

/** The id of a point's task, if the point is its first failure and lies in the grace period. */
export function taskOfFirstGraceFailure(trace: TraceStore, series: Series, point: number): string | undefined {
  if (series.values[point] !== 0) return undefined
  const id = trace.pointMember(series, point, 'taskId') ?? ''
  return indexOf(trace).pointsByTask.get(id)?.[0] === point ? id : undefined
}
