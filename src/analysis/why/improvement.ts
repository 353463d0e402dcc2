/**
 * The user asks why an app or framework (the `subject`) waits, and we simulate the scenario again with a proposed fix.
 * This file finds the time from which that test run is better than the baseline, which is the state of the original run
 * at the time of the question.
 *
 * Example: at the question, at 60 s, 1 of 3 instances serves. With the fix, a second one serves from 12 s until after
 * 60 s, so the result is 12 s. Had it stopped again at 30 s, it would not count.
 *
 * The subject is "improved" if more of its instances serve than in the baseline, or if it no longer waits. It is
 * "fixed" if it also still has a scheduler. Testing that is slow, so we take three steps:
 * 1. The instance counts in the trace give the periods in which the subject may be improved.
 * 2. `isFixedAt` confirms one of these periods.
 * 3. `improvementStart` searches that period for the first millisecond of the improvement.
 */
import { partitionPoint } from '#base/search.ts'
import { knownEnd } from '#facts/history/endedTasks.ts'
import { historyOf } from '#facts/history/history.ts'
import { isSchedulerGone } from '#facts/why/connections.ts'
import { isWaiting } from '#facts/why/instances.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { isBeingDeleted, type PendingWorkload } from '#facts/why/pendingWorkload.ts'
import { confirmedWorkloadOf } from './confirmedWorkload.ts'
import type { Replay } from './replay.ts'
import { appPeriods, batchPeriods, type Baseline, type Period, lastRecordMs } from './betterCounts.ts'

/** A period must outlast both its own start and the question by this much, so that a mere flicker does not count. */
const MIN_DURATION_MS = 10

/** When the improvement starts in the test run (`run`); null if it has none in the part simulated so far. */
export function improvedSinceMs(run: Replay, baseline: Baseline): number | null {
  const { subject } = baseline
  if ('app' in subject) return firstConfirmedStart(run, baseline, appPeriods(run, baseline, subject.app))
  // Otherwise the subject is a batch framework, whose tasks are meant to finish.
  const periods = [...batchPeriods(run, baseline)]
  return firstConfirmedStart(run, baseline, periods) ?? finishedOrReconnectedStart(run, baseline, periods)
}

/** The start of the first improvement that `isFixedAt` confirms after the question. */
function firstConfirmedStart(run: Replay, baseline: Baseline, periods: Iterable<Period>): number | null {
  for (const { startMs, endMs } of periods) {
    const earliestMs = Math.max(baseline.questionMs, startMs) + MIN_DURATION_MS
    const lastMs = endMs - 1 // A period excludes its `endMs`.
    if (lastMs < earliestMs) continue
    // The last ms is tested too, because a healed link or a restart helps without changing the recorded counts.
    const confirmedMs = [earliestMs, lastMs].find((ms) => isFixedAt(run, baseline, ms))
    if (confirmedMs !== undefined) return improvementStart(run, baseline, startMs, confirmedMs)
  }
  return null
}

/** `workload` holds the subject's instance counts at this moment of the test run; null if it does not exist. */
function isImproved(moment: TraceMoment, workload: PendingWorkload | null, baseline: Baseline): boolean {
  if (!workload) return isBeingDeleted(baseline.workload)
  if (workload.serving > baseline.workload.serving) return true
  // An app that is scaled to zero does not wait any more either, but that is no improvement, unless its stop hung.
  const hasStopEnded = baseline.workload.isStuck === true && workload.appState?.deployments.length === 0
  const isScaledToZero = workload.wanted === 0 && !workload.isDone && !hasStopEnded
  return !isScaledToZero && !isWaiting(moment, workload.framework, workload)
}

export function isFixedAt(run: Replay, baseline: Baseline, atMs: number): boolean {
  const moment = run.momentAt(atMs)
  const workload = confirmedWorkloadOf(moment, baseline.subject)
  if (!isImproved(moment, workload, baseline)) return false
  // A batch framework that has done all its work no longer needs its scheduler.
  return !workload || workload.isDone === true || !isSchedulerGone(moment, workload.framework)
}

/**
 * Since when the subject has been improved without a break, looking back from `improvedMs` as far as `fromMs`.
 *
 * If it improves at 12 s, but its agent is cut off from 20 s to 25 s, a plain bisection might return 12 s. So we first
 * probe just before each start and end of an outage, and bisect only from the last probe that fails: here, 24.999 s.
 */
function improvementStart(run: Replay, baseline: Baseline, fromMs: number, improvedMs: number): number {
  const isNotImproved = (ms: number): boolean => {
    const moment = run.momentAt(ms)
    const workload = confirmedWorkloadOf(moment, baseline.subject)
    return !isImproved(moment, workload, baseline)
  }
  // The components are the master, the agents and the schedulers. Each step is a change, such as going down.
  const beforeChangesMs = historyOf(run).components.flatMap(({ steps }) => steps.map(({ atMs }) => atMs - 1))
  const probesMs = [fromMs, ...beforeChangesMs.filter((ms) => ms > fromMs && ms < improvedMs).sort((a, b) => a - b)]
  const lastUnimprovedMs = probesMs.findLast(isNotImproved)
  if (lastUnimprovedMs === undefined) return fromMs
  const firstImprovedMs = probesMs.find((ms) => ms > lastUnimprovedMs) ?? improvedMs
  return partitionPoint(lastUnimprovedMs, firstImprovedMs, isNotImproved)
}

/**
 * A fix can help a batch framework although no additional task runs after the question, in two cases:
 * 1. The tasks ran and finished before the question.
 * 2. The tasks ran all along, and the scheduler has reconnected to them.
 */
function finishedOrReconnectedStart(run: Replay, baseline: Baseline, periods: readonly Period[]): number | null {
  const endMs = lastRecordMs(run)
  if (endMs <= baseline.questionMs || !isFixedAt(run, baseline, endMs)) return null
  // Case 1: we accept a period although it did not outlast the question.
  const earlierPeriod = periods.find(({ startMs }) => isFixedAt(run, baseline, startMs))
  if (earlierPeriod) return earlierPeriod.startMs
  // Case 2. A framework also stops waiting when its tasks are lost, so we check that it still has them.
  const { wanted = 0 } = confirmedWorkloadOf(run.momentAt(endMs), baseline.subject) ?? {}
  const kept = wanted + finishedSinceQuestion(run, baseline)
  const hasKeptTasks = kept > 0 && kept === baseline.workload.wanted
  return hasKeptTasks ? improvementStart(run, baseline, baseline.questionMs, endMs) : null
}

function finishedSinceQuestion(run: Replay, { workload, questionMs }: Baseline): number {
  return historyOf(run).tasks.filter(({ framework, steps }) => {
    const end = knownEnd(steps)
    return framework === workload.framework && end?.end.cause === 'finished' && end.atMs > questionMs
  }).length
}
