/** Finds what an app loses in a simulated future: if nobody acts, with the scenario's later actions, or with a fix. */
import { isPlannedOutage, serviceAt, serviceIn, serviceSpansOf, summarize } from '#derive/history/service.ts'
import { endCauseOfStep, stepAt, workloadOwner } from '#derive/history/steps.ts'
import type { ServiceStep, Span, Workload } from '#derive/history/types.ts'
import { tasksOnReplacedVolumes } from '#derive/history/volumes.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { Dip, Harm } from '#model/fixes.ts'
import { lastRecordMs } from './betterCounts.ts'
import { type Comparison, workloadsOf } from './displaced.ts'
import type { Replay } from './replay.ts'

/** A fix's own actions are over within this time. */
const ACTIONS_MS = 3000
/** An app that also goes down without a fix is harmed by the fix only if its downtime grows by this much. */
const MORE_DOWNTIME_MS = 4000

/** A period with fewer serving instances than just before and after it. */
interface Low extends Dip {
  /** How many would be serving otherwise: at the question, or at the worst time without the fix. */
  readonly otherwise: number
  readonly isWorse: boolean
  /** Whether the instances are stopped on purpose. If not, they fail or a fault hits them. */
  readonly isStop: boolean
}

function dipOf({ step, fromMs }: Span<ServiceStep>, toMs: number | null): Dip {
  const isLaunchTimeout = endCauseOfStep(stepAt(step.task?.steps ?? [], step.ordinal)) === 'overdue'
  return { fromMs, toMs, serving: step.instances, wanted: step.wanted, ...(isLaunchTimeout && { isLaunchTimeout }) }
}

/** In order of time, up to `future`. For a fix, the waiting trial of `comparison` must have been simulated as far. */
export function lowsOf(future: TraceMoment, app: Workload, questionMs: number, comparison?: Comparison): Low[] {
  const startMs = comparison?.divergedAtMs ?? questionMs + 1
  const withoutFix = comparison && workloadsOf(comparison.waiting.replay, workloadOwner(app))
  const spans = serviceSpansOf(app, future)
  const changes = spans.filter(({ step }, k) => step.instances !== spans[k - 1]?.step.instances)
  return changes.flatMap((span, k) => {
    const { fromMs, step } = span
    const next = changes[k + 1]
    const isLow = step.instances < Math.min(changes[k - 1]?.step.instances ?? 0, next?.step.instances ?? Infinity)
    if (!isLow || fromMs < startMs) return []
    const dip = dipOf(span, next?.fromMs ?? null)
    const isStop = isPlannedOutage(span) || fromMs <= startMs + ACTIONS_MS
    // A failure may come at another time in each run, so it counts only if waiting never gets as low.
    const { fewest: otherwise, wanted } = withoutFix
      ? summarize(serviceIn(withoutFix, Math.min(fromMs, questionMs), (isStop && dip.toMs) || future.at))
      : { fewest: serviceAt(app, future.trace.ordinalAt(questionMs)), wanted: step.wanted }
    return { ...dip, otherwise, isStop, isWorse: step.instances < Math.min(otherwise, wanted) }
  })
}

interface HarmOptions {
  /** For a fix: the trial that it is compared with. */
  readonly comparison?: Comparison
  /** The app that the user asks about has all its outages stated, also those that a fix only fails to prevent. */
  readonly isBystander?: boolean
}

/** Null if the app loses nothing between the question and `future`. */
export function harmTo(future: TraceMoment, app: Workload, questionMs: number, options: HarmOptions = {}): Harm | null {
  const { comparison, isBystander } = options
  if (workloadOwner(app).app === null) return null // A batch framework's count dips whenever a task ends.
  const lossesOf = (run: TraceMoment, workloads: readonly Workload[]) => ({
    downMs: summarize(serviceIn(workloads, questionMs, future.at)).downMs,
    volumes: workloads.flatMap((one) => tasksOnReplacedVolumes(run, one)).length,
  })
  const waiting = isBystander && comparison?.waiting.replay.momentAt(future.at)
  const question = { ...future, ordinal: future.trace.ordinalAt(questionMs) }
  const usual = waiting ? lossesOf(waiting, workloadsOf(waiting, workloadOwner(app))) : lossesOf(question, [app])
  const losses = lossesOf(future, [app])
  const hasOwnOutages = !waiting || losses.downMs >= usual.downMs + MORE_DOWNTIME_MS
  const dips = lowsOf(future, app, questionMs, comparison)
    .filter((low) => low.isWorse || (hasOwnOutages && low.serving === 0 && low.wanted > 0 && low.fromMs > questionMs))
    .map(({ otherwise: _otherwise, isWorse: _isWorse, isStop: _isStop, ...dip }) => dip)
  const [fewest = null] = dips.toSorted((a, b) => a.serving - b.serving)
  const losesVolume = losses.volumes > usual.volumes
  if (!fewest && !losesVolume) return null
  const outages = dips.filter(({ serving }) => serving === 0)
  return { app: app.id, outages, fewest, losesVolume }
}

/** What the apps of the subject lose between a time and the end of what is simulated of a run. */
export function harmsIn(run: Replay, owner: Owner, sinceMs: number): readonly Harm[] {
  const future = run.momentAt(lastRecordMs(run))
  return workloadsOf(run, owner).flatMap((app) => harmTo(future, app, sinceMs) ?? [])
}
