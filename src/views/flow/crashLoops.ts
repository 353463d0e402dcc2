/**
 * Collapses a crash loop. Two attempts are drawn, and one row counts all later ones:
 *
 *     launch /web, /web running, /web failed
 *     launch /web, /web running, /web failed
 *     Marathon keeps relaunching /web: 9 failures, launch delay 1 s → 3.1 s
 *
 * No row may depend on a later record, so an attempt is collapsed before its outcome is known. One that outlives the
 * attempt before it gets a row `recovered`. After an action, the next attempt is drawn in full.
 */
import { getOrAdd } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import { readAppSummary } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import { least } from 'd3'
import { historyOf } from '#facts/history/history.ts'
import { endCauseOfStep, failureAt, IN_FLIGHT_MS, isApp, stepAt } from '#facts/history/steps.ts'
import { findFrameworkTask } from '#facts/history/taskLookup.ts'
import type { EndCause, EndStep, Task, Workload } from '#facts/history/types.ts'
import { answeredOffers } from '#facts/records/offers.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { findOffer } from '#facts/trace/offers.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import type { RowPart } from './types.ts'

/** A task that fails later than this after its launch begins no crash loop. */
const MAX_ATTEMPT_MS = 60_000
/** After its delay, a retry still needs an offer. If that takes longer, the offers explain why. */
const MAX_OFFER_WAIT_MS = 10_000
/** An attempt has recovered once it has lasted twice as long as the one before, and this much more. */
const RECOVERY_MARGIN_MS = 2000
export const MAX_RECOVERY_MS = 2 * MAX_ATTEMPT_MS + RECOVERY_MARGIN_MS

const CRASH_CAUSES: ReadonlySet<EndCause> = new Set(['failed', 'finished', 'memory', 'health', 'invalid'])

export interface Crash {
  readonly task: Task
  readonly end: EndStep
}

/** The crash of a task's launch. A pod has crashed once one of its containers has. */
function crashOf(run: RunIndex, { launch, acceptOrdinal }: Task, ordinal: number): Crash | null {
  const failures = launch.tasks.map((task) => ({ task, end: failureAt(task, ordinal) }))
  const { task, end } = least(failures, (failure) => failure.end?.ordinal ?? Infinity) ?? {}
  if (!task || !end || !CRASH_CAUSES.has(end.end.cause)) return null
  return end.atMs - run.timeOf(acceptOrdinal) <= MAX_ATTEMPT_MS ? { task, end } : null
}

const countAcceptedBefore = ({ acceptedTasks }: Workload, ordinal: number): number =>
  partitionPoint(0, acceptedTasks.length, (index) => (acceptedTasks[index] as Task).acceptOrdinal < ordinal)

/** The newest attempt of the app's current version that has crashed; null if a later one has lasted. */
function lastCrash(run: RunIndex, app: Workload, ordinal: number): Crash | null {
  const version = stepAt(app.versions, ordinal)?.number
  for (let index = countAcceptedBefore(app, ordinal) - 1; index >= 0; index -= 1) {
    const task = app.acceptedTasks[index] as Task
    if (task.version !== version) return null
    const crash = crashOf(run, task, ordinal)
    if (crash) return crash
    if (run.timeOf(ordinal) - run.timeOf(task.acceptOrdinal) > MAX_ATTEMPT_MS) return null
  }
  return null
}

/** The scheduler's launch delay after a crash, as far as it is known at a record; 0 if it has none. */
export function delayAfter({ trace }: RunIndex, { task, end }: Crash, ordinal: number): number {
  const series = trace.series.get(appSeries(task.framework, task.app))
  if (!series) return 0
  const last = trace.pointIndexAt(series, Math.min(ordinal, trace.ordinalAt(end.atMs + IN_FLIGHT_MS)))
  let untilMs = 0
  let delayMs = 0
  // Instances that crash together lengthen the delay in turn.
  for (let index = trace.pointIndexAt(series, end.ordinal) + 1; index <= last; index += 1) {
    const next = readAppSummary(trace, series, index)?.delayUntilMs ?? 0
    if (next > untilMs) delayMs = next - (series.timesMs[index] as number)
    untilMs = Math.max(untilMs, next)
  }
  return delayMs
}

const hasActedSince = (run: RunIndex, { acceptOrdinal }: Task, ordinal: number): boolean =>
  (stepAt(historyOf(run).actions, ordinal)?.ordinal ?? -1) > acceptOrdinal

/** An app's last crash, if the attempt before it crashed too, and the next one is due. */
function repeatedCrash(run: RunIndex, app: Workload, ordinal: number): Crash | null {
  const crash = lastCrash(run, app, ordinal)
  if (!crash || !lastCrash(run, app, crash.task.acceptOrdinal)) return null
  if (hasActedSince(run, crash.task, ordinal)) return null
  const dueMs = crash.end.atMs + delayAfter(run, crash, ordinal) + MAX_OFFER_WAIT_MS
  return run.timeOf(ordinal) <= dueMs ? crash : null
}

/** The crash loops that a scheduler's offers are for. Empty if another of its apps has begun to wait meanwhile. */
function loopsAt(run: RunIndex, framework: string | null, ordinal: number): readonly Crash[] {
  const crashes = historyOf(run)
    .workloads.filter((workload) => workload.framework === framework && isApp(workload))
    .map((app) => repeatedCrash(run, app, ordinal))
    .filter((crash) => crash !== null)
  if (crashes.length === 0) return []
  const lastAttemptMs = Math.max(...crashes.map(({ task }) => run.timeOf(task.acceptOrdinal)))
  const hasNewWork = appsAt(run.trace, ordinal).some(
    (app) =>
      app.framework === framework &&
      (app.point.since ?? 0) > lastAttemptMs &&
      !crashes.some(({ task }) => task.app === app.point.id),
  )
  return hasNewWork ? [] : crashes
}

/** An answer is collapsed if its offer is, and if it launches nothing but retries. */
function loopsOfAnswer(run: RunIndex, framework: string | null, sent: number): readonly Crash[] {
  const [offer] = answeredOffers(run, sent)
  const offerSent = offer && findOffer(run.trace, offer.id)?.messageOrdinal
  const crashes = offerSent ? loopsAt(run, framework, offerSent) : []
  const isRetry = ({ workload, version }: Task): boolean =>
    crashes.some(({ task }) => task.workload === workload && task.version === version)
  return historyOf(run).launchedBy(sent).every(isRetry) ? crashes : []
}

const RETRIED_CRASHES = new WeakMap<Task, Crash | null>()

/** The crash that a collapsed task follows; null if the task's launch is drawn. */
function crashBefore(run: RunIndex, task: Task): Crash | null {
  if (task.acceptOrdinal < 0 || !isApp(task.workload)) return null
  return getOrAdd(RETRIED_CRASHES, task, () => {
    if (!lastCrash(run, task.workload, task.acceptOrdinal)) return null
    const crashes = loopsOfAnswer(run, task.framework, task.acceptOrdinal)
    return crashes.find((crash) => crash.task.workload === task.workload) ?? null
  })
}

/** From this time on, a collapsed task that is still alive is drawn like any other. Null if it is not collapsed. */
export function recoveryMsOf(run: RunIndex, task: Task): number | null {
  const crash = crashBefore(run, task)
  if (!crash) return null
  const lifeMs = crash.end.atMs - run.timeOf(crash.task.acceptOrdinal)
  return run.timeOf(task.acceptOrdinal) + 2 * lifeMs + RECOVERY_MARGIN_MS
}

function isCollapsedAt(run: RunIndex, task: Task, ordinal: number): boolean {
  const hasLasted = run.timeOf(ordinal) >= (recoveryMsOf(run, task) ?? -Infinity)
  return !hasLasted && !hasActedSince(run, task, ordinal)
}

/** Whether a task has crashed by a record, and only its loop's row counts that. */
export function hasCrashedInLoop(run: RunIndex, task: Task, ordinal: number): boolean {
  const crash = crashOf(run, task, ordinal)
  return crash !== null && isCollapsedAt(run, task, crash.end.ordinal)
}

/** What happens to a task for another reason than its crash, such as the loss of its host, is drawn. */
function isPartOfAttempt(run: RunIndex, { kind, key, record }: RowPart, task: Task): boolean {
  if (hasCrashedInLoop(run, task, record)) return true
  if (!isCollapsedAt(run, task, record)) return false
  const step = stepAt(task.steps, record)
  const failsCheck = step?.state === 'unhealthy' || endCauseOfStep(step) === 'health'
  // The update of a pod's killed container can overtake that of the container whose crash is the reason.
  const isKillExpected = failsCheck || task.launch.tasks.length > 1
  if (kind === 'status')
    return /^TASK_(?:RUNNING|FAILED|FINISHED|ERROR) /.test(key) || (isKillExpected && key.startsWith('TASK_KILLED '))
  return kind !== 'kill' || failsCheck
}

/** The crash whose loop a part belongs to; null if the part is drawn. */
export function loopOfPart(run: RunIndex, part: RowPart): Crash | null {
  const { kind, framework, record } = part
  if (part.arrow?.isLost) return null
  if (kind === 'revive' || kind === 'offer') return loopsAt(run, framework, record)[0] ?? null
  if (kind === 'accept' || kind === 'decline') return loopsOfAnswer(run, framework, record)[0] ?? null
  const task = part.tasks?.[0] && findFrameworkTask(historyOf(run), record, framework ?? '', part.tasks[0])
  const crash = task ? crashBefore(run, task) : null
  return task && crash && isPartOfAttempt(run, part, task) ? crash : null
}

/** One crash for each failed launch of a version, up to a record. */
export function crashesOfVersion(run: RunIndex, { workload, version }: Task, ordinal: number): readonly Crash[] {
  const crashes = workload.acceptedTasks
    .slice(0, countAcceptedBefore(workload, ordinal))
    .filter((task) => task.version === version)
    .map((task) => crashOf(run, task, ordinal))
    .filter((crash) => crash !== null)
  return [...new Map(crashes.map((crash) => [crash.task.launch, crash])).values()]
}
