/**
 * Finds the periods in which a workload (an app or job) waits, without diagnosing why. The two kinds may overlap:
 * - In a shortage, too few instances run, or their scheduler has not heard that they do.
 * - In a stuck stop, a deployment hangs because an old instance has not stopped within `STUCK_MS`.
 *
 * The input is the run's history, whose lists (`counts`, `steps`) have an entry for each change. An entry is stamped
 * with its time and its `ordinal`, the index of its trace record. `moment` is the playback position.
 */
import { getOrAdd } from '#base/collections.ts'
import { readAppSummary } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { servingCountsAt } from '../trace/seriesIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from './history.ts'
import { stepAt } from './steps.ts'
import { STUCK_MS } from './thresholds.ts'
import type { Component, ComponentStep, History, InstanceCounts, RecordStamp, Span, Task, Workload } from './types.ts'

/** An unbroken wait. Its `step` is its start. */
export interface WaitPeriod extends Span<RecordStamp> {
  readonly hasStuckStop: boolean
}

interface ShortagePeriod {
  readonly start: RecordStamp
  /** Null while the shortage lasts. */
  end: RecordStamp | null
}

interface Period {
  readonly fromMs: number
  /** Infinity while the period lasts. */
  toMs: number
}

const periodsByWorkload = memoizePerTrace(() => new Map<Workload, WaitPeriods>())

/** The periods up to a moment, in order of time. Shortages and stuck stops that touch are one period. */
export function waitPeriodsUntil(moment: TraceMoment, workload: Workload): readonly WaitPeriod[] {
  const periods: WaitPeriod[] = []
  for (const part of partsUntil(moment, workload).sort((a, b) => a.fromMs - b.fromMs)) {
    const last = periods.at(-1)
    if (!last || last.toMs < part.fromMs) periods.push(part)
    else
      periods[periods.length - 1] = {
        ...last,
        toMs: Math.max(last.toMs, part.toMs),
        open: last.open || part.open,
        hasStuckStop: last.hasStuckStop || part.hasStuckStop,
      }
  }
  return periods.filter(({ fromMs, toMs, open }) => open || fromMs < toMs)
}

function partsUntil(moment: TraceMoment, workload: Workload): WaitPeriod[] {
  const { trace, ordinal, at } = moment
  const all = getOrAdd(periodsByWorkload(trace), workload, () => new WaitPeriods())
  all.readShortages(trace, workload, historyOf(moment))
  all.readStuckStops(workload, trace)
  const parts: WaitPeriod[] = []
  for (const { start, end } of all.shortages) {
    if (start.ordinal > ordinal) break
    const isOver = end !== null && end.ordinal <= ordinal
    parts.push({
      step: start,
      fromMs: start.atMs,
      toMs: isOver ? end.atMs : Math.max(at, start.atMs),
      open: !isOver,
      hasStuckStop: false,
    })
  }
  for (const { fromMs, toMs } of all.stuckStops) {
    const step = { ordinal: trace.ordinalAt(fromMs), atMs: fromMs }
    if (fromMs <= at) parts.push({ step, fromMs, toMs: Math.min(toMs, at), open: toMs > at, hasStuckStop: true })
  }
  return parts
}

/** Returns the time since which a workload has waited without a break, or null. */
export function waitingSinceMs(moment: TraceMoment, workload: Workload): number | null {
  const last = waitPeriodsUntil(moment, workload).at(-1)
  return last && last.toMs >= moment.at ? last.fromMs : null
}

/** Whether too few instances run on reachable agents, or the workload's scheduler is gone. */
function lacksInstances(counts: InstanceCounts | undefined, schedulerStep: ComponentStep | undefined): boolean {
  if (!counts || counts.wanted === 0) return false
  const { states = [], down } = schedulerStep ?? {}
  const isSchedulerGone = states.includes('removed') || (down !== undefined && down !== 'restarting')
  return isSchedulerGone || counts.confirmedRunning + counts.draining < counts.wanted
}

/** An agent with a running task of the workload, which has restarted and has yet to register again. */
function disconnectedAgentOf(history: History, workload: Workload, ordinal: number): Component | undefined {
  const version = stepAt(workload.versions, ordinal)?.number
  const isRunning = (task: Task): boolean => {
    const step = task.workload === workload && task.version === version ? stepAt(task.steps, ordinal) : undefined
    return step?.state === 'running' && step.stopping === null
  }
  return history.components.find(
    ({ id, steps }) => stepAt(steps, ordinal)?.states.includes('disconnected') && history.tasksOn(id).some(isRunning),
  )
}

function lacksInSchedulerView(trace: TraceStore, snapshots: Series | undefined, index: number): boolean {
  const counts = snapshots ? servingCountsAt(trace, snapshots, index) : null
  return counts !== null && counts.serving < counts.wanted
}

/**
 * The time from which the stop that a deployment waits for counts as stuck, according to one of the snapshots that
 * Marathon records of an app. Null if the deployment waits for no stop.
 */
function stuckFromMs(
  trace: TraceStore,
  workload: Workload,
  snapshots: Series,
  index: number,
  wasAwaited: boolean,
): number | null {
  const counts = stepAt(workload.counts, snapshots.ordinals[index] as number)
  // Parsing is costly, so we parse the snapshot only if a stop can be awaited, and the new instances all run.
  if (!counts || !(wasAwaited || counts.deploying || counts.presence === 'deleted') || counts.running < counts.wanted)
    return null
  const snapshot = readAppSummary(trace, snapshots, index)
  return snapshot?.stopSinceMs === undefined ? null : snapshot.stopSinceMs + STUCK_MS
}

/** Each call of a `read…` method continues where the last one stopped. */
class WaitPeriods {
  readonly shortages: ShortagePeriod[] = []
  /** A period is added as soon as a stop begins, dated `STUCK_MS` ahead. It is removed if the stop ends in time. */
  readonly stuckStops: Period[] = []
  /** The shortage lasts until this agent is back. */
  private awaitedAgent: Component | undefined
  private lastOrdinal = -1
  private countsRead = 0
  private schedulerStepsRead = 0
  private snapshotsReadForShortages = 0
  private snapshotsRead = 0

  readShortages(trace: TraceStore, workload: Workload, history: History): void {
    const { counts, framework, id } = workload
    const schedulerSteps = history.component(framework)?.steps ?? []
    const snapshots = trace.series.get(appSeries(framework, id))
    for (;;) {
      // The lists are merged in the order of the trace.
      const ordinal = Math.min(
        counts[this.countsRead]?.ordinal ?? Infinity,
        schedulerSteps[this.schedulerStepsRead]?.ordinal ?? Infinity,
        snapshots?.ordinals[this.snapshotsReadForShortages] ?? Infinity,
        this.awaitedAgent?.steps.find((step) => step.ordinal > this.lastOrdinal)?.ordinal ?? Infinity,
      )
      if (ordinal === Infinity) return
      while (counts[this.countsRead]?.ordinal === ordinal) this.countsRead += 1
      while (schedulerSteps[this.schedulerStepsRead]?.ordinal === ordinal) this.schedulerStepsRead += 1
      while (snapshots?.ordinals[this.snapshotsReadForShortages] === ordinal) this.snapshotsReadForShortages += 1
      const change = { ordinal, atMs: trace.at[ordinal] as number }
      const isLacking =
        lacksInstances(counts[this.countsRead - 1], schedulerSteps[this.schedulerStepsRead - 1]) ||
        lacksInSchedulerView(trace, snapshots, this.snapshotsReadForShortages - 1)
      const lastPeriod = this.shortages.at(-1)
      const wasLacking = lastPeriod?.end === null
      if (isLacking && !wasLacking) this.shortages.push({ start: change, end: null })
      this.awaitedAgent = wasLacking && !isLacking ? disconnectedAgentOf(history, workload, ordinal) : undefined
      if (wasLacking && !isLacking && !this.awaitedAgent) lastPeriod.end = change
      this.lastOrdinal = ordinal
    }
  }

  readStuckStops(workload: Workload, trace: TraceStore): void {
    const snapshots = trace.series.get(appSeries(workload.framework, workload.id))
    for (; snapshots && this.snapshotsRead < snapshots.ordinals.length; this.snapshotsRead += 1) {
      const snapshotMs = snapshots.timesMs[this.snapshotsRead] as number
      const lastPeriod = this.stuckStops.at(-1)
      const fromMs = stuckFromMs(trace, workload, snapshots, this.snapshotsRead, lastPeriod?.toMs === Infinity)
      if (lastPeriod?.toMs === Infinity) {
        const isSameStop = lastPeriod.fromMs === fromMs
        if (isSameStop) continue
        const hasStoppedInTime = snapshotMs < lastPeriod.fromMs
        if (hasStoppedInTime) this.stuckStops.pop()
        else lastPeriod.toMs = snapshotMs
      }
      if (fromMs !== null) this.stuckStops.push({ fromMs, toMs: Infinity })
    }
  }
}
