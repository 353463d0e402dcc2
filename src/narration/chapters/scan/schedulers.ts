/**
 * Records what schedulers do of their own accord: Marathon's launch queue, backoff and health checks, and batch jobs
 * that become due.
 *
 * The Overview lists a run as chapters, such as "Scale /web to 5". To build them, a scan reads the run's trace once,
 * and calls these functions with the index (`ordinal`) of a record. They add an event to the current chapter of the
 * workload (the app or job). If a scheduler wants tasks that no user has asked for, this "demand" begins a new chapter.
 */
import { baseComponentOf } from '#model/roles.ts'
import { isRecurring } from '#model/scenario/arrivals.ts'
import type { Scenario, TaskSpec } from '#model/scenario/types.ts'
import type { Series } from '#model/trace/store.ts'
import { isForgotten } from '#facts/history/steps.ts'
import { taskOfFirstGraceFailure } from '#facts/trace/failedChecks.ts'
import { groupBy } from '#base/collections.ts'
import { hasEnded, hasTooFewRunning, versionAt } from '../facts.ts'
import { beginNextChapter, resolveCurrentChapter } from './chapters.ts'
import { ensureRegistrationChapter } from './cluster.ts'
import type { Scan } from './scan.ts'
import { addMinorTaskEvent } from './taskEvents.ts'
import type { WorkloadLog } from './types.ts'
import { readStateRecord } from '#facts/trace/stateIndex.ts'

/** The ids of Marathon's state machines for one app: `marathon/launcher:/web` and `marathon/app:/web`. */
const APP_MACHINE_ID = /^([^/]+)\/(?:launcher|app):(.+)$/

function appOfMachine(scan: Scan, machine: string): WorkloadLog | null {
  const [, scheduler = '', id] = APP_MACHINE_ID.exec(machine) ?? []
  return id === undefined ? null : scan.workloads.ensure(baseComponentOf(scheduler), id)
}

/** Marathon's launcher for an app begins or ceases to match offers. */
export function scanLauncher(scan: Scan, ordinal: number): void {
  const { of: machine, state } = readStateRecord(scan.trace, ordinal)
  const workload = appOfMachine(scan, machine)
  if (!workload) return
  const needsOffers = state === 'matching'
  scan.workloads.setNeedsOffers(workload, needsOffers)
  if (!needsOffers) return
  const currentChapter = resolveCurrentChapter(scan, workload, ordinal)
  if (currentChapter) {
    // There is no event to show, but the chapter's summary may change.
    currentChapter.invalidateSummary(ordinal)
    return
  }
  // No request has named this app: Marathon may have had it from the start. So its demand begins a chapter.
  const chapter = beginNextChapter(scan, workload, ordinal, { origin: 'demand' })
  chapter.addEvent({ ordinal, kind: 'demand' })
  // If the demand follows from another chapter, such as a restart of Marathon, that chapter links to the new one.
  scan.causes.chapterBehind(ordinal)?.affectedChapters.push(chapter)
}

/** Marathon begins to delay an app's next launch. */
export function scanBackoffTimer(scan: Scan, ordinal: number): void {
  if (scan.trace.timerEventOf(ordinal) !== 'armed') return
  const workload = appOfMachine(scan, scan.trace.machineAt(ordinal))
  if (!workload) return
  const currentChapter = resolveCurrentChapter(scan, workload, ordinal)
  if (!currentChapter) return
  // Marathon keeps a backoff for each version of an app, and we show only that of the newest. While no task of the
  // newest version has ended, the timer must belong to an older one.
  const newestVersion = versionAt(workload, ordinal)?.number
  const endedNewTask = workload.tasks.findLast((task) => task.version === newestVersion && hasEnded(task, ordinal))
  if (endedNewTask) currentChapter.addEvent({ ordinal, kind: 'backoff' })
}

/** Marathon's `health_status_changed_event` or `failed_health_check_event`. Both report failures; we use the latter. */
export function scanHealthEvent(scan: Scan, ordinal: number): void {
  const { trace } = scan
  const isHealthy = trace.bodyBoolean(ordinal, 'alive') === true
  if (!isHealthy && trace.nameAt(ordinal) !== 'failed_health_check_event') return
  const workload = scan.workloads.ensure(scan.sendingFramework(ordinal), trace.bodyString(ordinal, 'appId') ?? '')
  // Marathon calls the id of the instance `taskId` in the event of a failed check.
  const instanceId = trace.bodyString(ordinal, 'instanceId') ?? trace.bodyString(ordinal, 'taskId') ?? ''
  const task = workload.tasks.findLast(({ id }) => id.startsWith(instanceId)) // A task's id extends its instance's.
  if (task) addMinorTaskEvent(scan, { ordinal, kind: isHealthy ? 'healthy' : 'unhealthy', task })
}

/** A point of the series `failedChecks`. Of a task's failures in the grace period, only the first is an event. */
export function scanFailedCheck(scan: Scan, ordinal: number, series: Series, point: number): void {
  const id = taskOfFirstGraceFailure(scan.trace, series, point)
  const task = id === undefined ? undefined : scan.history.tasksWithId(id, ordinal).at(-1)
  if (task && !hasEnded(task, ordinal)) addMinorTaskEvent(scan, { ordinal, kind: 'checkFails', task })
}

/** The tasks that the scenario gives to a batch scheduler at one time. */
export interface Job {
  readonly dueMs: number
  readonly framework: string
  readonly specs: readonly TaskSpec[]
}

/** A job becomes due, and gets a chapter. */
export function beginJob(scan: Scan, { dueMs, framework, specs }: Job, ordinal: number): void {
  // If the framework starts with this job, the chapter about its registration must come before the job's.
  const startsWithJob = dueMs === scan.frameworks.get(framework)?.startAtMs
  const registrationChapter = startsWithJob ? ensureRegistrationChapter(scan, ordinal, 'framework', framework) : null
  const workload = scan.workloads.addJob(framework, specs)
  scan.workloads.setNeedsOffers(workload, true)
  const chapter = beginNextChapter(scan, workload, ordinal, { origin: 'demand' })
  // The playback's Next button steps from event to event. At time 0 it should show the cluster's start, not the job.
  chapter.addEvent({ ordinal, kind: 'demand', isSkippedByNext: dueMs === 0 })
  // A framework that registers after the cluster's start has a chapter of its own ('join'), which links to the job.
  if (registrationChapter?.origin === 'join') registrationChapter.affectedChapters.push(chapter)
}

/** A scheduler that has lost its stored data launches its jobs again. */
export function beginJobAgainIfForgotten(scan: Scan, job: WorkloadLog, ordinal: number): void {
  const lastTask = job.tasks.length > job.forgottenTaskCount && job.tasks.at(-1)
  if (!lastTask || !isForgotten(lastTask, ordinal) || !hasTooFewRunning(job, ordinal)) return
  job.forgottenTaskCount = job.tasks.length
  for (const part of job.jobParts) part.isStopped = false
  scan.workloads.setNeedsOffers(job, true)
  beginNextChapter(scan, job, ordinal, { origin: 'demand' }).addEvent({ ordinal, kind: 'demand' })
}

/** The jobs of all batch frameworks, earliest first. No job is due before its framework starts. */
export function jobsOf({ frameworks }: Scenario): Job[] {
  const jobs = frameworks.flatMap((framework) => {
    if (framework.kind !== 'batch') return []
    // A framework's recurring jobs are one workload, from the first arrival on.
    const recurringFromMs = Math.min(...framework.tasks.filter(isRecurring).map(({ atMs }) => atMs))
    const byTime = groupBy(framework.tasks, (job) =>
      Math.max(isRecurring(job) ? recurringFromMs : job.atMs, framework.startAtMs),
    )
    return [...byTime].map(([dueMs, specs]) => ({ dueMs, framework: framework.id, specs }))
  })
  return jobs.sort((a, b) => a.dueMs - b.dueMs)
}
