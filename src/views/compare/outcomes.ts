/**
 * Compares two runs (the sides `left` and `right`): each workload (an app, pod or job), and each component (such as an
 * agent). The state is that at the end of the comparison. Losses and their durations come from the run's result.
 */
import { sameJson } from '#base/json.ts'
import { max, min, sort } from 'd3'
import { isDrained } from '#narration/cluster/agents.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt, serviceIn, summarize } from '#facts/history/service.ts'
import { lastStartMs, longestReportDelayMs } from '#facts/history/startTimes.ts'
import {
  failureAt,
  statesAt,
  stepAt,
  tasksUntil,
  troubledComponentsUntil,
  workloadsUntil,
} from '#facts/history/steps.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import { type AppFigures, NO_FIGURES } from '#narration/result/appFigures.ts'
import type { Result } from '#narration/result/types.ts'
import { frameworkName } from '#narration/text/names.ts'
import { appName } from '#facts/trace/appName.ts'
import type { ComponentState, InstanceCounts, Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type Both, forBothSides, SIDES } from './chapters.ts'
import { typicalTasksOf } from './contest.ts'

export interface WorkloadOutcome extends AppFigures {
  readonly workload: Workload
  /** What the master believes. */
  readonly counts: InstanceCounts
  readonly serving: number
  readonly isLooping: boolean
  /** The number of tasks with an unplanned end since the runs diverged. */
  readonly failures: number
  /** A result times only its subject's launch, and no report. These two show a delay that the results leave out. */
  readonly startMs: number | null
  readonly reportDelayMs: number
  readonly version: number
  /** In a contest of short tasks, how many it typically runs. */
  readonly typicalTasks: number | null
  /** The agents of its reachable live tasks, sorted. */
  readonly agents: readonly string[]
}

/**
 * The ways in which a workload can differ, the most important first. `presence`: it exists in one run only.
 * `unconfirmed`: instances that count as running, but are cut off or dead. `unreported`: the opposite.
 */
const KINDS = [
  'presence',
  'running',
  'down',
  'split',
  'duplicates',
  'wanted',
  'unconfirmed',
  'version',
  'degraded',
  'lowest',
  'launch',
  'upgrade',
  'peak',
  'unreported',
  'failures',
  'start',
  'report',
  'agents',
] as const
export type DifferenceKind = (typeof KINDS)[number]

/** A side is null if the workload does not exist in that run. */
export interface WorkloadComparison extends Both<WorkloadOutcome | null> {
  readonly workload: Workload
  readonly name: string
  /** Set if the figures leave out a loss of service before this time. */
  readonly sinceMs: number | null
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

/** Times that are less than this apart count as equal, because each message has a random latency. */
export const SAME_TIME_MS = 500
/** Any change can move a start to the allocator's next round. */
const SAME_START_MS = 2000

/** The state at the end, without the figures of a result. The runs are identical before `divergesAtMs`. */
export function compareEnds(moments: Both<TraceMoment>, divergesAtMs: number): Outcomes {
  const histories = forBothSides((side) => historyOf(moments[side]))
  const workloadsOfBoth = SIDES.flatMap((side) => workloadsUntil(histories[side], moments[side].ordinal))
  const distinct = new Map(workloadsOfBoth.map((workload) => [`${workload.framework} ${workload.id}`, workload]))
  const workloads = [...distinct.values()].flatMap((workload): WorkloadComparison[] => {
    const sides = forBothSides((side) => {
      const inThisRun = histories[side].workload(workload.id, workload.framework)
      return inThisRun ? endOf(moments[side], inThisRun, divergesAtMs) : null
    })
    const name = nameInBoth(moments, workload)
    return sides.left || sides.right ? [{ ...sides, workload, name, sinceMs: null, mainDifference: null }] : []
  })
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
  return { workloads, components: components.filter(({ left, right }) => left[0] !== right[0]) }
}

const rankOf = (kind: DifferenceKind | null): number => (kind ? KINDS.indexOf(kind) : KINDS.length)

/** Adds the figures of a pair of results, from `sinceMs` on, and finds how each workload differs. */
export function withResults(ends: Outcomes, results: Both<Result | null>, sinceMs: number): Outcomes {
  const workloads = ends.workloads.map((app): WorkloadComparison => {
    const sides = forBothSides((side) => {
      const end = app[side]
      return end && { ...end, ...results[side]?.figuresOn(end.workload, sinceMs) }
    })
    const omitsLoss = SIDES.some((side) => {
      const { workload, impact } = sides[side] ?? {}
      const untilMs = Math.min(sinceMs, impact?.fromMs ?? Infinity)
      return workload && summarize(serviceIn([workload], 0, untilMs)).shortMs > 0
    })
    return { ...app, ...sides, sinceMs: omitsLoss ? sinceMs : null, mainDifference: findMainDifference(sides) }
  })
  const gapMs = ({ left, right }: WorkloadComparison, key: 'downMs' | 'shortMs'): number =>
    Math.abs((left?.impact?.[key] ?? 0) - (right?.impact?.[key] ?? 0))
  const sorted = sort(
    workloads,
    (app) => rankOf(app.mainDifference),
    (app) => -gapMs(app, 'downMs'),
    (app) => -gapMs(app, 'shortMs'),
  )
  return { ...ends, workloads: sorted }
}

/** The lower it is, the more the figures of the results differ. */
export function rankOfResults({ workloads }: Outcomes): number {
  const kinds = workloads.flatMap(({ left, right }) => (left && right ? differencesOfFigures(left, right) : []))
  return min(kinds, rankOf) ?? KINDS.length
}

/** The largest difference between an app's downtimes in the two results. */
export function downGapOfResults({ workloads }: Outcomes): number {
  const gaps = workloads.map(
    ({ left, right }) => left && right && Math.abs(lossTimes(left).downMs - lossTimes(right).downMs),
  )
  return max(gaps, (gap) => gap) ?? 0
}

/** An id may be ambiguous in only one of the runs. */
function nameInBoth(moments: Both<TraceMoment>, { id, framework }: Workload): string {
  if (id === '') return frameworkName(framework)
  return SIDES.map((side) => appName(moments[side].scenario, framework, id)).find((name) => name !== id) ?? id
}

function endOf(run: TraceMoment, workload: Workload, fromMs: number): WorkloadOutcome | null {
  const { ordinal } = run
  const counts = stepAt(workload.counts, ordinal)
  // A deleted app has no outcome, whereas a job keeps its outcome after it has finished.
  if (!counts || (counts.presence === 'gone' && workload.kind !== 'job')) return null
  const tasks = tasksUntil(workload, ordinal)
  const live = tasks.filter(({ steps }) => {
    const state = stepAt(steps, ordinal)?.state
    return state !== 'ended' && state !== 'unreachable'
  })
  return {
    ...NO_FIGURES,
    workload,
    counts,
    serving: serviceAt(workload, ordinal),
    isLooping: keepsFailing(run, workload),
    failures: tasks.filter((task) => (failureAt(task, ordinal)?.atMs ?? -1) >= fromMs).length,
    startMs: lastStartMs(workload, ordinal),
    reportDelayMs: longestReportDelayMs(workload, fromMs, ordinal),
    version: stepAt(workload.versions, ordinal)?.number ?? 1,
    typicalTasks: typicalTasksOf(run, workload),
    agents: [...new Set(live.map(({ agent }) => agent))].sort(),
  }
}

/** Each result has its own moment, so the length of a trouble that lasts says nothing. It counts as Infinity. */
export function lossTimes({ impact }: AppFigures) {
  if (!impact) return { downMs: 0, degradedMs: 0, lowestMs: 0 }
  const last = impact.periods.at(-1)
  return {
    downMs: impact.severity === 'isDown' ? Infinity : impact.downMs,
    degradedMs: impact.isOpen ? Infinity : impact.shortMs,
    lowestMs: impact.isOpen && last?.serving === impact.lowest.serving ? Infinity : impact.fewestMs,
  }
}

function areApart(a: number | null | undefined, b: number | null | undefined, byMs = SAME_TIME_MS): boolean {
  return typeof a === 'number' && typeof b === 'number' && Math.abs(a - b) >= byMs
}

export function differencesOfFigures(left: AppFigures, right: AppFigures): readonly DifferenceKind[] {
  const ours = lossTimes(left)
  const theirs = lossTimes(right)
  const differs: Partial<Record<DifferenceKind, boolean | null>> = {
    down: areApart(ours.downMs, theirs.downMs),
    duplicates: left.duplicates !== right.duplicates,
    degraded: areApart(ours.degradedMs, theirs.degradedMs),
    lowest: left.impact?.lowest.serving !== right.impact?.lowest.serving || areApart(ours.lowestMs, theirs.lowestMs),
    launch: areApart(left.launchMs, right.launchMs),
    upgrade: areApart(left.upgrade?.tookMs, right.upgrade?.tookMs),
    peak: left.upgrade && right.upgrade && left.upgrade.peak !== right.upgrade.peak,
  }
  return KINDS.filter((kind) => differs[kind])
}

export const unreportedOf = ({ serving, counts }: WorkloadOutcome): number =>
  Math.max(0, Math.min(serving, counts.wanted) - counts.running)

function findMainDifference({ left, right }: Both<WorkloadOutcome | null>): DifferenceKind | null {
  if (!left || !right) return 'presence'
  if (left.typicalTasks !== null && right.typicalTasks !== null)
    return left.typicalTasks === right.typicalTasks ? null : 'split'
  // The counts of a crash loop depend on the instant.
  if (left.isLooping && right.isLooping) return left.failures === right.failures ? null : 'failures'
  const figures = differencesOfFigures(left, right)
  const differs: Partial<Record<DifferenceKind, boolean>> = {
    running: Math.min(left.serving, left.counts.wanted) !== Math.min(right.serving, right.counts.wanted),
    wanted: left.counts.wanted !== right.counts.wanted,
    unconfirmed: left.counts.unconfirmed !== right.counts.unconfirmed,
    version: left.version !== right.version,
    unreported: unreportedOf(left) !== unreportedOf(right),
    failures: left.failures !== right.failures,
    start: areApart(left.startMs, right.startMs, SAME_START_MS),
    report: areApart(left.reportDelayMs, right.reportDelayMs),
    agents: !sameJson(left.agents, right.agents),
  }
  return KINDS.find((kind) => differs[kind] ?? figures.includes(kind)) ?? null
}
