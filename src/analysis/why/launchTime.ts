/**
 * Finds the time from which a proposed fix takes effect in its test run. The baseline is the original run at the moment
 * that the user asks about (the question). The test run is improved while more instances serve than in the baseline. If
 * 1 of 3 served at 60 s, and with the fix a second one serves from 12 s until after 60 s, the result is 12 s.
 *
 * The exact test for an improvement is slow. So the recorded counts first give candidate periods, the exact test then
 * confirms one of them, and a bisection finds its first millisecond.
 */
import { partitionPoint } from '#base/search.ts'
import { historyOf } from '#derive/history/history.ts'
import { pendingWorkloadOf } from '#derive/why/explain.ts'
import { isSchedulerGone } from '#derive/why/connections.ts'
import { isWaiting } from '#derive/why/instances.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { Replay } from './replay.ts'
import { appPeriods, batchPeriods, type Baseline, type Period, lastRecordMs } from './betterCounts.ts'

/** An improvement must still hold this long after the question, and after its own start. */
const LASTS_MS = 10

/** When the improvement starts for the waiting app or framework (`subject`); null if not within the run so far. */
export function launchTime(run: Replay, baseline: Baseline): number | null {
  const { subject } = baseline
  if ('app' in subject) return firstConfirmedStart(run, baseline, appPeriods(run, baseline, subject.app))
  const periods = [...batchPeriods(run, baseline)]
  return firstConfirmedStart(run, baseline, periods) ?? startWithoutMoreTasks(run, baseline, periods)
}

/** The exact test. Returns the subject's instances if more serve than in the baseline or the wait is over, else null. */
function workloadIfImproved(moment: TraceMoment, baseline: Baseline): PendingWorkload | null {
  const now = pendingWorkloadOf(moment, baseline.subject)
  if (now === null) return null
  // An app that is scaled to nothing does not wait any more either, but that is no improvement.
  const isWanted = now.wanted > 0 || now.isDone === true
  return now.serving > baseline.workload.serving || (isWanted && !isWaiting(moment, now.framework, now)) ? now : null
}

/** Whether the run is improved and has a scheduler. Only a batch framework that is done needs none. */
export function isFixedAt(run: Replay, baseline: Baseline, atMs: number): boolean {
  const moment = run.momentAt(atMs)
  const now = workloadIfImproved(moment, baseline)
  return now !== null && (now.isDone === true || !isSchedulerGone(moment, now.framework))
}

/**
 * The first ms, from `fromMs` on, of the improvement that holds at `improvedMs`. An outage may have interrupted it
 * without changing the recorded counts, so the last ms before each change of a component is tested first.
 */
function improvementStart(run: Replay, baseline: Baseline, fromMs: number, improvedMs: number): number {
  const isNotImproved = (ms: number): boolean => workloadIfImproved(run.momentAt(ms), baseline) === null
  const beforeChanges = historyOf(run).components.flatMap(({ steps }) => steps.map(({ atMs }) => atMs - 1))
  const samples = [fromMs, ...beforeChanges.filter((ms) => ms > fromMs && ms < improvedMs).sort((a, b) => a - b)]
  const lastUnimprovedMs = samples.findLast(isNotImproved)
  if (lastUnimprovedMs === undefined) return fromMs
  const firstImprovedMs = samples.find((ms) => ms > lastUnimprovedMs) ?? improvedMs
  return partitionPoint(lastUnimprovedMs, firstImprovedMs, isNotImproved)
}

/** The start of the first improvement that the exact test confirms after the question. */
function firstConfirmedStart(run: Replay, baseline: Baseline, periods: Iterable<Period>): number | null {
  for (const { startMs, endMs } of periods) {
    const earliestMs = Math.max(baseline.questionMs, startMs) + LASTS_MS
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
  const endMs = lastRecordMs(run)
  if (endMs <= baseline.questionMs || !isFixedAt(run, baseline, endMs)) return null
  // Either the fix let the tasks run and finish before the question,
  const earlier = periods.find(({ startMs }) => isFixedAt(run, baseline, startMs))
  if (earlier) return earlier.startMs
  // or the scheduler has reconnected to its running tasks. A wait that ended because tasks were lost is not fixed.
  const now = pendingWorkloadOf(run.momentAt(endMs), baseline.subject)
  const hasKeptTasks = now !== null && now.serving > 0 && now.wanted === baseline.workload.wanted
  return hasKeptTasks ? improvementStart(run, baseline, baseline.questionMs, endMs) : null
}
