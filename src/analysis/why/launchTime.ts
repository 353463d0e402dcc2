/**
 * The user asks why an app or framework (the `subject`) waits, and we simulate the scenario again with a proposed fix.
 * This file finds the time from which that test run is better than the baseline, which is the state of the original run
 * at the time of the question.
 *
 * Example: at the question, at 60 s, 1 of 3 instances serves. With the fix, a second one serves from 12 s until after
 * 60 s, so the result is 12 s. Had it stopped again at 30 s, it would not count.
 *
 * Examining one moment is slow, so we take three steps: the instance counts in the trace give candidate periods,
 * `isFixedAt` confirms one of them, and a bisection finds the first millisecond of the improvement.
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

/** A period counts only if it lasts this long beyond both its own start and the question. */
const MIN_DURATION_MS = 10

/** When the improvement starts for the waiting app or framework (`subject`); null if not within the run so far. */
export function improvedSinceMs(run: Replay, baseline: Baseline): number | null {
  const { subject } = baseline
  if ('app' in subject) return firstConfirmedStart(run, baseline, appPeriods(run, baseline, subject.app))
  const periods = [...batchPeriods(run, baseline)]
  return firstConfirmedStart(run, baseline, periods) ?? finishedOrReconnectedStart(run, baseline, periods)
}

/** Whether more of the subject's instances serve `now` than in the baseline, or the subject no longer waits. */
function isImproved(moment: TraceMoment, now: PendingWorkload, baseline: Baseline): boolean {
  if (now.serving > baseline.workload.serving) return true
  // An app that is scaled to zero does not wait any more either, but that is no improvement.
  const isScaledToZero = now.wanted === 0 && !now.isDone
  return !isScaledToZero && !isWaiting(moment, now.framework, now)
}

/** Whether the subject is improved and still has a scheduler. Only a batch framework that is done needs none. */
export function isFixedAt(run: Replay, baseline: Baseline, atMs: number): boolean {
  const moment = run.momentAt(atMs)
  const now = pendingWorkloadOf(moment, baseline.subject)
  if (!now || !isImproved(moment, now, baseline)) return false
  return now.isDone === true || !isSchedulerGone(moment, now.framework)
}

/** Since when the subject has been improved without a break, looking back from `improvedMs` as far as `fromMs`. */
function improvementStart(run: Replay, baseline: Baseline, fromMs: number, improvedMs: number): number {
  const isNotImproved = (ms: number): boolean => {
    const moment = run.momentAt(ms)
    const now = pendingWorkloadOf(moment, baseline.subject)
    return !now || !isImproved(moment, now, baseline)
  }
  // Bisection needs a range with a single switch to "improved", but an outage can interrupt an improvement. To find the
  // last such range, we probe the millisecond before each change in an outage of the master, an agent or a scheduler.
  const beforeChangesMs = historyOf(run).components.flatMap(({ steps }) => steps.map(({ atMs }) => atMs - 1))
  const probesMs = [fromMs, ...beforeChangesMs.filter((ms) => ms > fromMs && ms < improvedMs).sort((a, b) => a - b)]
  const lastUnimprovedMs = probesMs.findLast(isNotImproved)
  if (lastUnimprovedMs === undefined) return fromMs
  const firstImprovedMs = probesMs.find((ms) => ms > lastUnimprovedMs) ?? improvedMs
  return partitionPoint(lastUnimprovedMs, firstImprovedMs, isNotImproved)
}

/** The start of the first improvement that `isFixedAt` confirms after the question. */
function firstConfirmedStart(run: Replay, baseline: Baseline, periods: Iterable<Period>): number | null {
  for (const { startMs, endMs } of periods) {
    const earliestMs = Math.max(baseline.questionMs, startMs) + MIN_DURATION_MS
    const lastMs = endMs - 1
    if (lastMs < earliestMs) continue
    // The last ms is tested too, because a healed link or a restart helps without changing the recorded counts.
    const confirmedMs = [earliestMs, lastMs].find((ms) => isFixedAt(run, baseline, ms))
    if (confirmedMs !== undefined) return improvementStart(run, baseline, startMs, confirmedMs)
  }
  return null
}

/**
 * A fix can help a batch framework although no additional task runs after the question, in two cases:
 * 1. The tasks ran and finished before the question.
 * 2. The tasks ran all along, and the scheduler has reconnected to them.
 */
function finishedOrReconnectedStart(run: Replay, baseline: Baseline, periods: readonly Period[]): number | null {
  const endMs = lastRecordMs(run)
  if (endMs <= baseline.questionMs || !isFixedAt(run, baseline, endMs)) return null
  const earlyPeriod = periods.find(({ startMs }) => isFixedAt(run, baseline, startMs))
  if (earlyPeriod) return earlyPeriod.startMs
  // A framework also stops waiting when its tasks are lost, which must not pass for case 2.
  const now = pendingWorkloadOf(run.momentAt(endMs), baseline.subject)
  const hasKeptTasks = now !== null && now.serving > 0 && now.wanted === baseline.workload.wanted
  return hasKeptTasks ? improvementStart(run, baseline, baseline.questionMs, endMs) : null
}
