/**
 * Splits the wait before a task's launch into backoff and waiting for an offer. Ordinals are indexes of trace records,
 * and `launchStart` is the launch's first record. A scheduler records snapshots (points) of each app in a time series;
 * `readAppSummary` reads one. A task's workload is its app or job, and an `Owner` has the ids of framework and app.
 */
import { readAppSummary } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import { workloadOwner, stepAt, stepsUntil, tasksUntil } from '#facts/history/steps.ts'
import type { InstanceCounts, Task } from '#facts/history/types.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Cursor } from '#facts/settings/view.ts'
import type { Phase, PhaseStart } from './launch.ts'
import { appSummaryAt } from '#facts/trace/seriesIndex.ts'

type Interval = Pick<Phase, 'fromMs' | 'toMs'>

/** Limits how many state changes or snapshots are read back from a launch. */
export const MAX_CHANGES_READ = 200
/** Only the last few phases before a launch are shown. */
const MAX_PHASES = 4
/** A wait for an offer that is shorter than this is shown as part of the backoff that follows it. */
const MIN_OFFER_WAIT_MS = 100

export function phaseStartsBeforeLaunch(moment: TraceMoment, task: Task, launchStart: Cursor): PhaseStart[] {
  const owner = workloadOwner(task.workload)
  const sinceMs = wantedSinceMs(moment, task, owner, launchStart.ordinal)
  if (sinceMs === null) return []
  const waitStartMs = Math.min(sinceMs, launchStart.at)
  return alternatingPhaseStarts(waitStartMs, backoffsBefore(moment, owner, waitStartMs, launchStart))
}

/** Virtual ms since which the scheduler wanted to launch the task; null if the trace does not record that. */
function wantedSinceMs(moment: TraceMoment, task: Task, owner: Owner, launchOrdinal: number): number | null {
  const { trace } = moment
  if (task.workload.kind === 'tasks') return null // Its scheduler is not simulated, so we cannot know.
  if (task.workload.kind === 'job') return jobGrewAtMs(task, launchOrdinal)
  // A Marathon instance waits from its state `Scheduled`; otherwise we use the app's time in the launch queue.
  const stateMachine = `${owner.framework}/instance:${task.instance}`
  const newestFirst = stateIndex(trace).history(stateMachine, launchOrdinal, MAX_CHANGES_READ)
  const scheduled = newestFirst.find(({ state }) => state === 'Scheduled')
  const since = scheduled
    ? (trace.at[scheduled.ordinal] as number)
    : (appSummaryAt(trace, owner.framework, task.workload.id, launchOrdinal)?.since ?? null)
  return since === null ? null : Math.max(since, previousTaskEndMs(task, launchOrdinal))
}

/** Virtual ms at which a batch job's desired task count last rose before the launch. */
function jobGrewAtMs({ workload }: Task, launchOrdinal: number): number | null {
  const isRise = ({ wanted }: InstanceCounts, index: number): boolean =>
    wanted > (workload.counts[index - 1]?.wanted ?? 0)
  return stepsUntil(workload.counts, launchOrdinal).findLast(isRise)?.atMs ?? null
}

/** Virtual ms at which the previous task of the same instance ended; 0 if there was none. */
function previousTaskEndMs(task: Task, launchOrdinal: number): number {
  const earlier = tasksUntil(task.workload, launchOrdinal - 1)
  const isEndedTaskOfInstance = ({ instance, steps }: Task): boolean =>
    instance === task.instance && stepAt(steps, launchOrdinal)?.state === 'ended'
  return stepAt(earlier.findLast(isEndedTaskOfInstance)?.steps ?? [], launchOrdinal)?.atMs ?? 0
}

/** The app's launch delays (Marathon's backoff) between `waitStartMs` and the launch, at most one for each snapshot. */
function backoffsBefore({ trace }: TraceMoment, owner: Owner, waitStartMs: number, launchStart: Cursor): Interval[] {
  const series = owner.app === null ? undefined : trace.series.get(appSeries(owner.framework, owner.app))
  if (!series) return []
  const last = trace.pointIndexAt(series, launchStart.ordinal)
  const lastBeforeWait = trace.pointIndexAt(series, trace.ordinalAt(waitStartMs - 1))
  const first = Math.max(0, last - MAX_CHANGES_READ, lastBeforeWait)
  const backoffs: Interval[] = []
  for (let index = first; index <= last; index += 1) {
    const fromMs = Math.max(waitStartMs, series.timesMs[index] as number)
    const nextSnapshotMs = index < last ? (series.timesMs[index + 1] as number) : Infinity
    const toMs = Math.min(readAppSummary(trace, series, index)?.delayUntilMs ?? 0, nextSnapshotMs)
    // A delay that outlasts the launch belongs to later launches.
    if (fromMs < toMs && toMs <= launchStart.at) backoffs.push({ fromMs, toMs })
  }
  return backoffs
}

/** Any launch of the app renews its delay, so backoff and waiting for an offer may alternate. */
function alternatingPhaseStarts(waitStartMs: number, backoffs: readonly Interval[]): PhaseStart[] {
  const starts: PhaseStart[] = []
  let backoffEndMs = waitStartMs
  for (const { fromMs, toMs } of backoffs) {
    // Adjacent backoffs form one phase: 0–2 s, 2–3 s and 5–6 s give backoff at 0, offer at 3, backoff at 5, offer at 6.
    const hasWaitedForOffer = fromMs - backoffEndMs >= MIN_OFFER_WAIT_MS
    if (hasWaitedForOffer) starts.push(['offer', backoffEndMs], ['backoff', fromMs])
    else if (starts.length === 0) starts.push(['backoff', waitStartMs])
    backoffEndMs = toMs
  }
  starts.push(['offer', backoffEndMs])
  return starts.slice(-MAX_PHASES)
}
