/**
 * An action may let other workloads launch, as when a destroyed app leaves its room to a waiting one. Its result is due
 * only when those launches are over:
 *
 *     /big is gone    offer    2 instances of /web serve    no launch for the usual wait
 *     40.1 s          41 s     41.1 s: the result           48.1 s
 */
import { getOrAdd } from '#base/collections.ts'
import { max } from 'd3'
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances, serviceSince } from '#facts/history/service.ts'
import { IN_FLIGHT_MS, stepAt, workloadsUntil } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { RecordStamp, Task, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { isQueue, keepsFailing } from '#facts/why/relaunching.ts'

/** A task that takes longer from its launch until it serves is not awaited. */
const MAX_START_MS = 70_000

interface Search {
  /** Where the action's own chapter is settled. */
  readonly settled: TraceMoment
  readonly actionOrdinal: number
  readonly awaitsBackoff: boolean
  /** After a restart, a scheduler learns of lost instances only from a repeated update or its reconciliation. */
  readonly awaitsReconciliation: boolean
  /** The time of the next action, and the time up to which the run is simulated. */
  readonly limitMs: number
  readonly knownMs: number
}

/** By task: when it began to serve. All containers of a pod have the time of the last one. */
function serviceStarts({ service }: Workload, fromOrdinal: number): (task: Task) => RecordStamp | undefined {
  const gains = service.filter(
    ({ ordinal, instances }, k) => ordinal > fromOrdinal && instances > (service[k - 1]?.instances ?? 0),
  )
  const keyOf = (task: Task | null): string => `${task?.instance} ${task?.acceptOrdinal}`
  const starts = new Map(gains.toReversed().map((step) => [keyOf(step.task), step]))
  return (task) => starts.get(keyOf(task))
}

/** Follows a workload from launch to launch, until one is late or fails. Null if the run does not show that yet. */
function lastLaunchEnd(
  { settled, actionOrdinal, awaitsBackoff, awaitsReconciliation, limitMs, knownMs }: Search,
  workload: Workload,
): number | null {
  const { trace } = settled
  const backoffEndMs = awaitsBackoff
    ? appAt(trace, workload.framework, workload.id, settled.ordinal)?.point.delayUntilMs
    : 0
  const startOf = serviceStarts(workload, actionOrdinal)
  let last = settled.ordinal
  // An instance that is launched again has failed, and may do so for ever.
  const launches = new Map<string, number>()
  const mayBeLate = awaitsReconciliation && serviceSince(workload, settled.at, settled).isShort
  const waitMs = (): number => (mayBeLate && last === settled.ordinal ? MAX_START_MS : NORMAL_WAIT_MS)
  const nextByMs = (): number => Math.min(limitMs, Math.max(trace.at[last] as number, backoffEndMs ?? 0) + waitMs())
  for (const task of workload.tasks.filter(({ acceptOrdinal }) => acceptOrdinal > actionOrdinal)) {
    const launchMs = trace.at[task.acceptOrdinal] as number
    if (launchMs > nextByMs() || !lacksInstances(workload, last)) break
    if (stepAt(task.steps, settled.ordinal)?.state === 'ended') continue
    if (getOrAdd(launches, task.instance, () => task.acceptOrdinal) !== task.acceptOrdinal) return last
    const [serving, running] = [startOf(task), task.steps.find(({ state }) => state === 'running')]
    const deadlineMs = Math.min(limitMs, launchMs + MAX_START_MS)
    if (!serving || !running || Math.max(serving.atMs, running.atMs) >= deadlineMs)
      return knownMs > deadlineMs || task.steps.at(-1)?.state === 'ended' ? last : null
    last = Math.max(last, serving.ordinal, running.ordinal)
  }
  return knownMs > nextByMs() || !lacksInstances(workload, last) ? last : null
}

/** An app that has failed again and again counts as running only when it has stayed up for a while. */
function recoveryAfter({ settled, limitMs, knownMs }: Search, workload: Workload, launched: number): number | null {
  const { trace } = settled
  const deadlineMs = Math.min(limitMs, (trace.at[launched] as number) + MAX_START_MS)
  for (
    let ordinal = launched;
    ordinal < trace.count;
    ordinal = trace.ordinalAt((trace.at[ordinal] as number) + IN_FLIGHT_MS) + 1
  ) {
    const at = trace.at[ordinal] as number
    if (at >= deadlineMs || lacksInstances(workload, ordinal)) return launched
    if (!keepsFailing({ ...settled, ordinal, at }, workload)) return ordinal
  }
  return knownMs === Infinity ? trace.count - 1 : null
}

/** The record at which the launches that follow the action at `atMs` are over; null if that is not known yet. */
export function endOfFollowingLaunches(settled: TraceMoment, atMs: number, knownMs: number): number | null {
  const { trace, scenario, ordinal } = settled
  const actions = scenario.actions.filter((action) => action.atMs === atMs)
  const limitMs = scenario.actions.find((action) => action.atMs > atMs)?.atMs ?? Infinity
  if (limitMs <= settled.at) return ordinal
  const awaitsBackoff = actions.some((action) => action.do === 'repairLaunches')
  const awaitsReconciliation = actions.some((action) => ['restartMaster', 'restartScheduler'].includes(action.do))
  const actionOrdinal = trace.ordinalAt(atMs - 1)
  const search = { settled, actionOrdinal, awaitsBackoff, awaitsReconciliation, limitMs, knownMs }
  // A queue of short tasks and a crash loop launch all the time, whatever was done.
  const ends = workloadsUntil(historyOf(settled), ordinal)
    .filter((workload) => lacksInstances(workload, ordinal) && !isQueue(settled, workload))
    .filter((workload) => awaitsBackoff || !keepsFailing(settled, workload))
    .map((workload) => {
      const launched = lastLaunchEnd(search, workload)
      return launched !== null && awaitsBackoff ? recoveryAfter(search, workload, launched) : launched
    })
  return ends.includes(null) ? null : (max(ends, (end) => end) ?? ordinal)
}
