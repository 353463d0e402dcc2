/**
 * Compares how two runs (the sides `left` and `right`) end. It covers each workload (an app, pod or job) and each
 * component (such as an agent). A run's history has their states over time as lists of steps, one for each change.
 * `stepAt` returns the step in force at an ordinal, which is the index of a trace record.
 */
import type { ServicePeriod } from '#model/service.ts'
import { sameJson } from '#base/json.ts'
import { sort } from 'd3'
import { isDrained } from '#narration/cluster/agents.ts'
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances, type Level, serviceIn, serviceSince, type ServiceSummary } from '#facts/history/service.ts'
import { serviceDifferences } from '#facts/history/serviceDifference.ts'
import {
  failureAt,
  statesAt,
  stepAt,
  stepsUntil,
  tasksUntil,
  troubledComponentsUntil,
  workloadsUntil,
} from '#facts/history/steps.ts'
import { lostPeriods } from '#facts/history/lostPeriods.ts'
import { frameworkName } from '#narration/text/names.ts'
import { appName } from '#facts/trace/appName.ts'
import type { ComponentState, InstanceCounts, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type Both, forBothSides, SIDES } from './chapters.ts'
import { typicalTasksOf } from './contest.ts'

export interface WorkloadOutcome {
  readonly workload: Workload
  /** What the master believes. */
  readonly counts: InstanceCounts
  /** Start and end of the last period in which the master counted too few instances; the end is null if it lasts. */
  readonly shortfallFromMs: number
  readonly shortfallUntilMs: number | null
  /** When the instance that ended that period really began to serve, which is earlier if its update was held up. */
  readonly completeSinceMs: number | null
  /** Whether that period is the wait for its first start. */
  readonly isFirstShortfall: boolean
  /** The next three fields count only from the time at which the runs diverge. */
  readonly service: ServiceSummary
  readonly periods: readonly ServicePeriod[]
  /** Number of tasks with an unplanned end. */
  readonly failures: number
  readonly version: number
  /** In a contest of short tasks, how many it typically runs. */
  readonly typicalTasks: number | null
  /** The agents of its reachable live tasks, sorted. */
  readonly agents: readonly string[]
}

/**
 * The ways in which a workload can differ, the most important first. `presence`: it exists in one run only.
 * `unconfirmed`: instances that count as running, but are cut off or dead. `down` and `missing`: the total times
 * in `service`. `time`: the end of a shortfall that both runs have. `report`: when the master learned of that end.
 * `lowest`, `missed`, `falls` and `firstFall` are the other figures of `ServiceSummary`.
 */
const KINDS = [
  'presence',
  'running',
  'down',
  'split',
  'wanted',
  'unconfirmed',
  'version',
  'missing',
  'lowest',
  'missed',
  'time',
  'falls',
  'firstFall',
  'failures',
  'report',
  'agents',
] as const
export type DifferenceKind = (typeof KINDS)[number]

/** A side is null if the workload does not exist in that run. */
export interface WorkloadComparison extends Both<WorkloadOutcome | null> {
  readonly workload: Workload
  readonly name: string
  /** The most important difference; null if there is none. */
  readonly mainDifference: DifferenceKind | null
}

export interface ComponentComparison extends Both<readonly (ComponentState | 'drained')[]> {
  readonly id: string
}

export interface Outcomes {
  /** The most important kind of difference first, and within a kind the largest difference in lost service. */
  readonly workloads: readonly WorkloadComparison[]
  /** Only those whose main (first) abnormal state, such as `down`, differs at the end. */
  readonly components: readonly ComponentComparison[]
}

/** Runs that reach the wanted count less than this apart count as equally fast. */
export const SAME_TIME_MS = 500

/** `divergesAtMs`: the runs are identical before this time. */
export function compareOutcomes(moments: Both<TraceMoment>, divergesAtMs: number): Outcomes {
  const sharedEndMs = Math.min(moments.left.at, moments.right.at)
  const histories = forBothSides((side) => historyOf(moments[side]))
  const workloadsOfBoth = SIDES.flatMap((side) => workloadsUntil(histories[side], moments[side].ordinal))
  const distinct = new Map(workloadsOfBoth.map((workload) => [`${workload.framework} ${workload.id}`, workload]))
  const workloads = [...distinct.values()].flatMap((workload): WorkloadComparison[] => {
    const inRuns = forBothSides((side) => histories[side].workload(workload.id, workload.framework))
    // One run may end earlier, which says nothing about a trouble that lasts in both.
    const lastsInBoth = SIDES.every((side) => inRuns[side] && lacksInstances(inRuns[side], moments[side].ordinal))
    const sides = forBothSides((side) => {
      const inThisRun = inRuns[side]
      const run = lastsInBoth ? { ...moments[side], at: sharedEndMs } : moments[side]
      return inThisRun ? outcomeOf(run, inThisRun, divergesAtMs) : null
    })
    const name = nameInBoth(moments, workload)
    return sides.left || sides.right ? [{ ...sides, workload, name, mainDifference: findMainDifference(sides) }] : []
  })
  const rank = ({ mainDifference }: WorkloadComparison): number =>
    mainDifference ? KINDS.indexOf(mainDifference) : KINDS.length
  const componentsOfBoth = SIDES.flatMap((side) => troubledComponentsUntil(histories[side], moments[side].ordinal))
  const components = [...new Set(componentsOfBoth.map(({ id }) => id))].map((id) => ({
    id,
    ...forBothSides((side) => {
      const states = statesAt(histories[side], id, moments[side].ordinal)
      if (states.join() === 'draining' && isDrained(moments[side], id)) return ['drained'] as const
      // What the master has removed cannot return, whether or not its process is down.
      return states.includes('removed') ? (['removed'] as const) : states
    }),
  }))
  return {
    workloads: sort(
      workloads,
      rank,
      (one) => -serviceGapMs(one, 'downMs'),
      (one) => -serviceGapMs(one, 'shortMs'),
    ),
    components: components.filter(({ left, right }) => left[0] !== right[0]),
  }
}

/** An id may be ambiguous in only one of the runs. */
function nameInBoth(moments: Both<TraceMoment>, { id, framework }: Workload): string {
  if (id === '') return frameworkName(framework)
  return SIDES.map((side) => appName(moments[side].scenario, framework, id)).find((name) => name !== id) ?? id
}

function serviceGapMs({ left, right }: WorkloadComparison, key: 'downMs' | 'shortMs'): number {
  return left && right ? Math.abs(left.service[key] - right.service[key]) : 0
}

function outcomeOf(run: TraceMoment, workload: Workload, fromMs: number): WorkloadOutcome | null {
  const { ordinal, at } = run
  const steps = stepsUntil(workload.counts, ordinal)
  const counts = steps.at(-1)
  // A deleted app has no outcome, whereas a job keeps its outcome after it has finished.
  if (!counts || (counts.presence === 'gone' && workload.kind !== 'job')) return null
  const hasShortfall = ({ running, wanted }: InstanceCounts): boolean => running < wanted
  // With 3 wanted and 3, 1, 2, 3 running, the shortfall covers steps 1 and 2, and ends at the time of step 3.
  // Without any shortfall, both searches give -1, so it starts and ends at step 0.
  const lastShortfallIndex = steps.findLastIndex(hasShortfall)
  const shortfallStartIndex = steps.findLastIndex((step, i) => i < lastShortfallIndex && !hasShortfall(step)) + 1
  const tasks = tasksUntil(workload, ordinal)
  const known = steps[lastShortfallIndex + 1]
  const [shortfallFromMs, shortfallUntilMs] = [(steps[shortfallStartIndex] as InstanceCounts).atMs, known?.atMs ?? null]
  const live = tasks.filter(({ steps }) => {
    const state = stepAt(steps, ordinal)?.state
    return state !== 'ended' && state !== 'unreachable'
  })
  return {
    workload,
    counts,
    shortfallFromMs,
    shortfallUntilMs,
    completeSinceMs: known
      ? (lastGainMs(serviceIn([workload], shortfallFromMs, known.atMs, known.ordinal)) ?? known.atMs)
      : null,
    isFirstShortfall: shortfallStartIndex === steps.findIndex(hasShortfall),
    service: serviceSince(workload, fromMs, { ordinal, at }),
    periods: lostPeriods(serviceIn([workload], 0, at, ordinal)).filter(({ toMs }) => (toMs ?? Infinity) > fromMs),
    failures: tasks.filter((task) => (failureAt(task, ordinal)?.atMs ?? -1) >= fromMs).length,
    version: stepAt(workload.versions, ordinal)?.number ?? 1,
    typicalTasks: typicalTasksOf(run, workload),
    agents: [...new Set(live.map(({ agent }) => agent))].sort(),
  }
}

/** When the last instance began to serve. */
function lastGainMs(levels: readonly Level[]): number | undefined {
  return levels.findLast(({ serving }, k) => serving > (levels[k - 1]?.serving ?? Infinity))?.fromMs
}

function findMainDifference({ left, right }: Both<WorkloadOutcome | null>): DifferenceKind | null {
  if (!left || !right) return 'presence'
  if (left.typicalTasks !== null && right.typicalTasks !== null)
    return left.typicalTasks === right.typicalTasks ? null : 'split'
  const areApart = (a: number | null, b: number | null): boolean =>
    a !== null && b !== null && Math.abs(a - b) >= SAME_TIME_MS
  const isSameWait =
    (left.isFirstShortfall && right.isFirstShortfall) || !areApart(left.shortfallFromMs, right.shortfallFromMs)
  const isLater = isSameWait && areApart(left.completeSinceMs, right.completeSinceMs)
  const figures = new Set(serviceDifferences(left.service, right.service).map(({ figure }) => figure))
  const differs: Partial<Record<DifferenceKind, boolean>> = {
    // A job has no wanted count in its service.
    running:
      Math.min(left.service.serving, left.counts.wanted) !== Math.min(right.service.serving, right.counts.wanted),
    down: figures.has('downMs'),
    missing: figures.has('shortMs'),
    lowest: figures.has('lowest'),
    // A later launch misses instances too, but its time says more.
    missed: figures.has('missedInstanceMs') && !isLater,
    falls: figures.has('falls'),
    firstFall: figures.has('firstFallMs'),
    wanted: left.counts.wanted !== right.counts.wanted,
    unconfirmed: left.counts.unconfirmed !== right.counts.unconfirmed,
    version: left.version !== right.version,
    failures: left.failures !== right.failures,
    time: isLater,
    report: isSameWait && areApart(left.shortfallUntilMs ?? 0, right.shortfallUntilMs ?? 0),
    agents: !sameJson(left.agents, right.agents),
  }
  return KINDS.find((kind) => differs[kind]) ?? null
}
