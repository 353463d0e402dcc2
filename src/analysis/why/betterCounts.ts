/**
 * Lists the periods of a test run (a simulation with a proposed fix) in which more instances serve than in the
 * baseline: the original run at the moment that the user asks about (the question). This is a quick filter;
 * `improvement.ts` confirms a period.
 */
import { lastAtMost } from '#base/search.ts'
import { servingCountsAt } from '#facts/trace/seriesIndex.ts'
import { isBeingDeleted, type PendingWorkload } from '#facts/why/pendingWorkload.ts'
import { registrationAt } from '#facts/why/registrations.ts'
import type { Subject } from '#model/explanation.ts'
import { appSeries, taskSeries, type TaskPoint } from '#model/trace/series.ts'
import type { Replay } from './replay.ts'

/** A period in which the recorded counts suggest an improvement. It excludes `endMs`. */
export interface Period {
  readonly startMs: number
  readonly endMs: number
}

export const lastRecordMs = ({ trace }: Replay): number => trace.at[trace.count - 1] as number

export interface Baseline {
  /** The app or framework that waits. */
  readonly subject: Subject
  /** The subject's instances at the question. */
  readonly workload: PendingWorkload
  readonly waitStartMs: number
  readonly questionMs: number
}

/**
 * Yields one period per snapshot of the app with improved counts, from the question on. Each starts where the
 * improvement began: better snapshots at 10 s and 12 s, and a worse one at 15 s, give 10–12 s and 10–15 s. A snapshot
 * is better if more instances serve than in the baseline, or all wanted ones do.
 */
export function* appPeriods(
  run: Replay,
  { workload, waitStartMs, questionMs }: Baseline,
  app: string,
): Generator<Period> {
  const series = run.trace.series.get(appSeries(workload.framework, app))
  if (!series) return
  // The index after the last snapshot stands for the end of the run.
  const timeOf = (index: number): number => series.timesMs[index] ?? lastRecordMs(run)
  const countsAreBetter = (index: number): boolean => {
    const counts = servingCountsAt(run.trace, series, index)
    if (counts === null) return isBeingDeleted(workload)
    return counts.serving > workload.serving || counts.serving >= counts.wanted
  }
  const questionIndex = Math.max(0, lastAtMost(series.timesMs, questionMs))
  // The counts may have been better since before the question.
  let startIndex = questionIndex
  while (startIndex > 0 && timeOf(startIndex) > waitStartMs && countsAreBetter(startIndex - 1)) startIndex -= 1
  for (let index = questionIndex; index < series.timesMs.length; index += 1) {
    if (countsAreBetter(index)) yield { startMs: Math.max(timeOf(startIndex), waitStartMs), endMs: timeOf(index + 1) }
    else startIndex = index + 1
  }
}

/** Changes of the number of a framework's running tasks, as the master recorded them. */
function runningCountChanges({ trace }: Replay, framework: string) {
  const changes: { atMs: number; delta: number }[] = []
  // Each task has a time series, whose name begins with the key of its framework's registration. We take the latest.
  const frameworkKey = registrationAt(trace, 'framework', framework, trace.count - 1)?.key ?? framework
  const taskSeriesPrefix = taskSeries(frameworkKey, '')
  for (const [name, series] of trace.series) {
    if (!name.startsWith(taskSeriesPrefix)) continue
    let wasRunning = false
    for (const [index, atMs] of series.timesMs.entries()) {
      const isRunning = (trace.pointBody(series, index) as TaskPoint | null)?.state === 'TASK_RUNNING'
      if (isRunning !== wasRunning) changes.push({ atMs, delta: isRunning ? 1 : -1 })
      wasRunning = isRunning
    }
  }
  return changes.sort((a, b) => a.atMs - b.atMs)
}

/** Like `appPeriods` for a batch framework, from the start of the wait on. */
export function* batchPeriods(run: Replay, { workload, waitStartMs }: Baseline): Generator<Period> {
  const changes = runningCountChanges(run, workload.framework)
  let running = 0
  let betterSinceMs: number | null = null
  for (const [index, { atMs, delta }] of changes.entries()) {
    running += delta
    betterSinceMs = running > workload.serving ? (betterSinceMs ?? atMs) : null
    const endMs = changes[index + 1]?.atMs ?? lastRecordMs(run)
    if (betterSinceMs !== null && endMs >= waitStartMs) yield { startMs: Math.max(betterSinceMs, waitStartMs), endMs }
  }
}
