/**
 * Finds the time from which a proposed fix takes effect in its test run. The baseline is the original run at the moment
 * that the user asks about (the question). The test run is improved while more instances serve than in the baseline. If
 * 1 of 3 served at 60 s, and with the fix a second one serves from 12 s until after 60 s, the result is 12 s.
 */
import { partitionPoint, lastAtMost } from '#base/search.ts'
import { historyOf } from '#derive/history/history.ts'
import { type ServingCounts, servingCountsAt } from '#derive/trace/seriesIndex.ts'
import { pendingWorkloadOf } from '#derive/why/explain.ts'
import { isSchedulerGone } from '#derive/why/connections.ts'
import { isWaiting } from '#derive/why/instances.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { registrationAt } from '#derive/why/registrations.ts'
import type { PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { Subject } from '#model/questions.ts'
import { appSeries, taskSeries, type TaskPoint } from '#model/trace/series.ts'

export interface Baseline {
  readonly subject: Subject
  readonly pending: PendingWorkload
  /** Virtual ms of the begin of the wait, and of the question. */
  readonly since: number
  readonly at: number
}

type Run = Pick<TraceMoment, 'trace' | 'scenario'>

/** Minimum duration of additional instances after the moment of the question, or after the launch. */
const LASTS_MS = 10

function endOf({ trace }: Run): number {
  return trace.at[trace.count - 1] as number
}

function isImproved({ subject, pending: before }: Baseline, moment: TraceMoment, needsScheduler = true): boolean {
  const now = pendingWorkloadOf(moment, subject)
  // A repair beside the cause is no fix while the scheduler stays down.
  if (now === null || (needsScheduler && now.isDone !== true && isSchedulerGone(moment, now.framework))) return false
  // An app that is destroyed or scaled to nothing does not wait any more, and nothing runs.
  const isWanted = now.wanted > 0 || now.isDone === true
  return now.serving > before.serving || (isWanted && !isWaiting(moment, now.framework, now))
}

/** Whether the scheduler's counts can mean an improvement; only then the details are computed. */
function mayBeImproved({ pending }: Baseline, served: ServingCounts | null): boolean {
  return served !== null && (served.serving > pending.serving || served.serving >= served.wanted)
}

/**
 * The first ms, from `fromMs` on, of the improvement that holds at `improvedMs`. The scheduler's counts may have
 * been as high before, with instances on an agent that was cut off, so every change of a component is checked.
 */
function improvementStart(run: Run, fromMs: number, improvedMs: number, baseline: Baseline): number {
  // More instances also serve while their scheduler is down for a while.
  const isImprovedAt = (at: number): boolean =>
    isImproved(baseline, { ...run, ordinal: run.trace.ordinalAt(at), at }, false)
  const changes = historyOf(run).components.flatMap(({ steps }) => steps.map(({ atMs }) => atMs - 1))
  const before = [fromMs, ...changes.filter((ms) => ms > fromMs && ms < improvedMs).sort((a, b) => a - b)]
  const last = before.findLastIndex((ms) => !isImprovedAt(ms))
  return last < 0
    ? fromMs
    : partitionPoint(before[last] as number, before[last + 1] ?? improvedMs, (ms) => !isImprovedAt(ms))
}

export function makeImprovementTest(run: Run, baseline: Baseline): (at: number) => boolean {
  return (at) => isImproved(baseline, { ...run, ordinal: run.trace.ordinalAt(at), at })
}

/** Begin of the first period with more instances that lasts beyond the moment of the question. */
function appLaunchTime(run: Run, baseline: Baseline, app: string): number | null {
  const { since, at: questionMs } = baseline
  const { trace } = run
  const end = endOf(run)
  const isImprovedAt = makeImprovementTest(run, baseline)
  const series = trace.series.get(appSeries(baseline.pending.framework, app))
  const pointTimes = series?.ats ?? []
  const mayBeImprovedAt = (k: number): boolean =>
    series !== undefined && mayBeImproved(baseline, servingCountsAt(trace, series, k))
  // Earlier points matter only if there is an improvement at the moment itself: they then contain its begin.
  const questionIndex = Math.max(0, lastAtMost(pointTimes, questionMs))
  let start: number | null = null
  for (let k = questionIndex; k < pointTimes.length; k += 1) {
    if (!mayBeImprovedAt(k)) {
      start = null
      continue
    }
    let first = k
    if (k === questionIndex)
      while (first > 0 && (pointTimes[first] as number) > since && mayBeImprovedAt(first - 1)) first -= 1
    start ??= Math.max(pointTimes[first] as number, since)
    const mustLastUntilMs = Math.max(questionMs, start) + LASTS_MS
    const lastMs = (pointTimes[k + 1] ?? end) - 1
    // A repaired link or agent helps without a point in the app's own series.
    const confirmedMs = lastMs < mustLastUntilMs ? undefined : [mustLastUntilMs, lastMs].find(isImprovedAt)
    if (confirmedMs !== undefined) return improvementStart(run, start, confirmedMs, baseline)
  }
  return null
}

/** Changes of the number of a framework's running tasks, from the master's series. */
function runningCountChanges({ trace }: Run, framework: string): readonly (readonly [at: number, by: number])[] {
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

/** Like `appLaunchTime` for a batch framework. Tasks that have all ended by then ran earlier. */
function batchLaunchTime(run: Run, baseline: Baseline): number | null {
  const { pending, since, at: questionMs } = baseline
  const steps = runningCountChanges(run, pending.framework)
  const end = endOf(run)
  const isImprovedAt = makeImprovementTest(run, baseline)
  let running = 0
  let start: number | null = null
  let first: number | null = null
  for (const [k, [at, by]] of steps.entries()) {
    running += by
    const until = steps[k + 1]?.[0] ?? end
    start = running > pending.serving ? (start ?? at) : null
    if (start === null || until < since) continue
    if (first === null && isImprovedAt(Math.max(start, since))) first = Math.max(start, since)
    const mustLastUntilMs = Math.max(questionMs, start) + LASTS_MS
    if (until > mustLastUntilMs && isImprovedAt(mustLastUntilMs))
      return improvementStart(run, Math.max(start, since), mustLastUntilMs, baseline)
  }
  if (end <= questionMs || !isImprovedAt(end)) return null
  // The number of running tasks does not increase if a scheduler reconnects to its tasks; lost tasks are no longer
  // wanted.
  const now = pendingWorkloadOf({ ...run, ordinal: run.trace.count - 1, at: end }, baseline.subject)
  return (
    first ??
    ((now?.serving ?? 0) > 0 && now?.wanted === pending.wanted
      ? improvementStart(run, questionMs, end, baseline)
      : null)
  )
}

/** Launch time, or null if it is not within the run so far. */
export function launchTime(run: Run, baseline: Baseline): number | null {
  const { subject } = baseline
  return 'app' in subject ? appLaunchTime(run, baseline, subject.app) : batchLaunchTime(run, baseline)
}
