/**
 * Finds the time from which a proposed fix takes effect in its test run. The baseline is the original run at the moment
 * that the user asks about (the question). The test run is improved while more instances serve than in the baseline. If
 * 1 of 3 served at 60 s, and with the fix a second one serves from 12 s until after 60 s, the result is 12 s.
 *
 * The exact test for an improvement is slow. So the recorded counts first give candidate periods, the exact test then
 * confirms one of them, and a bisection finds its first millisecond.
 */
import { partitionPoint, lastAtMost } from '#base/search.ts'
import { historyOf } from '#derive/history/history.ts'
import { servingCountsAt } from '#derive/trace/seriesIndex.ts'
import { pendingWorkloadOf } from '#derive/why/explain.ts'
import { isSchedulerGone } from '#derive/why/connections.ts'
import { isWaiting } from '#derive/why/instances.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { registrationAt } from '#derive/why/registrations.ts'
import type { PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { Subject } from '#model/explanation.ts'
import { appSeries, taskSeries, type TaskPoint } from '#model/trace/series.ts'
import type { Replay } from './replay.ts'

export interface Baseline {
  readonly subject: Subject
  /** The subject's instances at the question. */
  readonly pending: PendingWorkload
  /** Virtual ms of the start of the wait, and of the question. */
  readonly since: number
  readonly at: number
}

/** A period in which the recorded counts suggest an improvement. It excludes `endMs`. */
interface Period {
  readonly startMs: number
  readonly endMs: number
}

/** An improvement must still hold this long after the question, and after its own start. */
const LASTS_MS = 10

const endOf = ({ trace }: Replay): number => trace.at[trace.count - 1] as number

/** The exact test. Returns the subject's instances if more serve than in the baseline or the wait is over, else null. */
function improvementAt(moment: TraceMoment, baseline: Baseline): PendingWorkload | null {
  const now = pendingWorkloadOf(moment, baseline.subject)
  if (now === null) return null
  // An app that is scaled to nothing does not wait any more either, but that is no improvement.
  const isWanted = now.wanted > 0 || now.isDone === true
  return now.serving > baseline.pending.serving || (isWanted && !isWaiting(moment, now.framework, now)) ? now : null
}

/** Whether the run is improved and has a scheduler. Only a batch framework that is done needs none. */
export function isFixedAt(run: Replay, baseline: Baseline, atMs: number): boolean {
  const moment = run.momentAt(atMs)
  const now = improvementAt(moment, baseline)
  return now !== null && (now.isDone === true || !isSchedulerGone(moment, now.framework))
}

/**
 * The first ms, from `fromMs` on, of the improvement that holds at `improvedMs`. An outage may have interrupted it
 * without changing the recorded counts, so the last ms before each change of a component is tested first.
 */
function improvementStart(run: Replay, baseline: Baseline, fromMs: number, improvedMs: number): number {
  const isNotImproved = (ms: number): boolean => improvementAt(run.momentAt(ms), baseline) === null
  const beforeChanges = historyOf(run).components.flatMap(({ steps }) => steps.map(({ atMs }) => atMs - 1))
  const samples = [fromMs, ...beforeChanges.filter((ms) => ms > fromMs && ms < improvedMs).sort((a, b) => a - b)]
  const lastBadMs = samples.findLast(isNotImproved)
  if (lastBadMs === undefined) return fromMs
  const firstGoodMs = samples.find((ms) => ms > lastBadMs) ?? improvedMs
  return partitionPoint(lastBadMs, firstGoodMs, isNotImproved)
}

/** One period per app snapshot with improved counts, from the question on. Consecutive ones share their start. */
function* appPeriods(run: Replay, { pending, since, at }: Baseline, app: string): Generator<Period> {
  const series = run.trace.series.get(appSeries(pending.framework, app))
  if (!series) return
  const timeOf = (k: number): number => series.ats[k] ?? endOf(run)
  const isHigh = (k: number): boolean => {
    const counts = servingCountsAt(run.trace, series, k)
    return counts !== null && (counts.serving > pending.serving || counts.serving >= counts.wanted)
  }
  const questionIndex = Math.max(0, lastAtMost(series.ats, at))
  // The counts may have been high since before the question.
  let startIndex = questionIndex
  while (startIndex > 0 && timeOf(startIndex) > since && isHigh(startIndex - 1)) startIndex -= 1
  for (let k = questionIndex; k < series.ats.length; k += 1) {
    if (isHigh(k)) yield { startMs: Math.max(timeOf(startIndex), since), endMs: timeOf(k + 1) }
    else startIndex = k + 1
  }
}

/** Changes of the number of a framework's running tasks, from the master's series. */
function runningCountChanges({ trace }: Replay, framework: string): readonly (readonly [at: number, by: number])[] {
  const steps: (readonly [at: number, by: number])[] = []
  const key = registrationAt(trace, 'framework', framework, trace.count - 1)?.key ?? framework
  const prefix = taskSeries(key, '')
  for (const [name, series] of trace.series) {
    if (!name.startsWith(prefix)) continue
    let wasRunning = false
    for (const [k, at] of series.ats.entries()) {
      const isRunning = (trace.pointBody(series, k) as TaskPoint | null)?.state === 'TASK_RUNNING'
      if (isRunning !== wasRunning) steps.push([at, isRunning ? 1 : -1])
      wasRunning = isRunning
    }
  }
  return steps.sort((a, b) => a[0] - b[0])
}

/** Like `appPeriods` for a batch framework, from the start of the wait on. */
function* batchPeriods(run: Replay, { pending, since }: Baseline): Generator<Period> {
  const changes = runningCountChanges(run, pending.framework)
  let running = 0
  let highSinceMs: number | null = null
  for (const [k, [atMs, by]] of changes.entries()) {
    running += by
    highSinceMs = running > pending.serving ? (highSinceMs ?? atMs) : null
    const endMs = changes[k + 1]?.[0] ?? endOf(run)
    if (highSinceMs !== null && endMs >= since) yield { startMs: Math.max(highSinceMs, since), endMs }
  }
}

/** The start of the first improvement that the exact test confirms after the question. */
function firstConfirmedStart(run: Replay, baseline: Baseline, periods: Iterable<Period>): number | null {
  for (const { startMs, endMs } of periods) {
    const earliestMs = Math.max(baseline.at, startMs) + LASTS_MS
    const lastMs = endMs - 1
    if (lastMs < earliestMs) continue
    // The last ms is tested too, because a healed link or a restart helps without changing the recorded counts.
    const confirmedMs = [earliestMs, lastMs].find((ms) => isFixedAt(run, baseline, ms))
    if (confirmedMs !== undefined) return improvementStart(run, baseline, startMs, confirmedMs)
  }
  return null
}

/** For a batch framework that is fixed at the end of the run, although no more tasks ran after the question. */
function startWithoutMoreTasks(run: Replay, baseline: Baseline, periods: readonly Period[]): number | null {
  const endMs = endOf(run)
  if (endMs <= baseline.at || !isFixedAt(run, baseline, endMs)) return null
  // Either the fix let the tasks run and finish before the question,
  const earlier = periods.find(({ startMs }) => isFixedAt(run, baseline, startMs))
  if (earlier) return earlier.startMs
  // or the scheduler has reconnected to its running tasks. A wait that ended because tasks were lost is not fixed.
  const now = pendingWorkloadOf(run.momentAt(endMs), baseline.subject)
  const hasKeptTasks = now !== null && now.serving > 0 && now.wanted === baseline.pending.wanted
  return hasKeptTasks ? improvementStart(run, baseline, baseline.at, endMs) : null
}

/** Launch time, or null if it is not within the run so far. */
export function launchTime(run: Replay, baseline: Baseline): number | null {
  const { subject } = baseline
  if ('app' in subject) return firstConfirmedStart(run, baseline, appPeriods(run, baseline, subject.app))
  const periods = [...batchPeriods(run, baseline)]
  return firstConfirmedStart(run, baseline, periods) ?? startWithoutMoreTasks(run, baseline, periods)
}
