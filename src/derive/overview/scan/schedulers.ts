/**
 * Sorts the schedulers' own activity into the Overview's chapters: Marathon's launch queue, backoff and health checks,
 * and batch jobs that become due. `ordinal` is the index of the trace record being read. A 'demand' is a scheduler's
 * own wish for tasks, without a user's request. A chapter lists the chapters that it led to in `affectedChapters`. A
 * workload is an app or job. `trace.member` and `trace.flag` read a message's fields.
 */
import { baseComponentOf } from '#model/roles.ts'
import type { Scenario, TaskSpec } from '#model/scenario/types.ts'
import { stateChangeAt } from '../../history/records.ts'
import { groupBy } from '../context.ts'
import { hasEnded, versionAt } from '../facts.ts'
import { beginNextChapter, resolveCurrentChapter } from './chapters.ts'
import { ensureRegistrationChapter } from './cluster.ts'
import type { Scan } from './scan.ts'
import { addMinorTaskEvent } from './taskEvents.ts'
import type { WorkloadLog } from './types.ts'

/** Marathon's state machines for one app: `marathon/launcher:/web` and `marathon/app:/web`. */
const APP_MACHINE = /^([^/]+)\/(?:launcher|app):(.+)$/

function appOfMachine(scan: Scan, machine: string): WorkloadLog | null {
  const [, scheduler = '', id] = APP_MACHINE.exec(machine) ?? []
  return id === undefined ? null : scan.workloads.ensure(baseComponentOf(scheduler), id)
}

/** Marathon's launcher for an app begins or ceases to match offers. */
export function scanLauncher(scan: Scan, ordinal: number): void {
  const { machine, newState } = stateChangeAt(scan.trace, ordinal)
  const workload = appOfMachine(scan, machine)
  if (!workload) return
  const needsOffers = newState === 'matching'
  scan.workloads.setNeedsOffers(workload, needsOffers)
  if (!needsOffers) return
  const currentChapter = resolveCurrentChapter(scan, workload, ordinal)
  if (currentChapter) return currentChapter.invalidateSummary(ordinal) // No event to show, but its text may change.
  // No request has named this app: Marathon may have had it from the start. So its demand begins a chapter.
  const chapter = beginNextChapter(scan, workload, ordinal, { origin: 'demand' })
  chapter.addEvent({ ordinal, kind: 'demand' })
  scan.causes.chapterBehind(ordinal)?.affectedChapters.push(chapter)
}

export function scanBackoffTimer(scan: Scan, ordinal: number): void {
  if (scan.trace.timerEventOf(ordinal) !== 'armed') return
  const timerOwner = scan.trace.fromAt(ordinal)
  const workload = appOfMachine(scan, timerOwner)
  if (!workload) return
  const currentChapter = resolveCurrentChapter(scan, workload, ordinal)
  // Each app version has its own backoff. We show only that of the newest, which needs an ended task of that version.
  const newestVersion = versionAt(workload, ordinal)?.number
  const endedNewTask = workload.tasks.findLast((task) => task.version === newestVersion && hasEnded(task, ordinal))
  if (currentChapter && endedNewTask) currentChapter.addEvent({ ordinal, kind: 'backoff' })
}

/** Marathon's `health_status_changed_event` or `failed_health_check_event`. Failures are taken from the latter only. */
export function scanHealthEvent(scan: Scan, ordinal: number): void {
  const { trace } = scan
  const isHealthy = trace.flag(ordinal, 'alive') === true
  if (!isHealthy && trace.nameAt(ordinal) !== 'failed_health_check_event') return
  const workload = scan.workloads.ensure(scan.sendingFramework(ordinal), trace.member(ordinal, 'appId') ?? '')
  // Marathon calls the id of the instance `taskId` in the event of a failed check.
  const instanceId = trace.member(ordinal, 'instanceId') ?? trace.member(ordinal, 'taskId') ?? ''
  const task = workload.tasks.findLast(({ id }) => id.startsWith(instanceId))
  if (task) addMinorTaskEvent(scan, { ordinal, kind: isHealthy ? 'healthy' : 'unhealthy', task })
}

/** The tasks that the scenario gives to a batch scheduler at one time. */
export interface Job {
  readonly dueMs: number
  readonly framework: string
  readonly specs: readonly TaskSpec[]
}

export function beginJob(scan: Scan, { dueMs, framework, specs }: Job, ordinal: number): void {
  // If the framework starts with this job, the chapter in which it joins must come before the job's.
  const startsWithJob = dueMs === scan.frameworks.get(framework)?.startAtMs
  const registrationChapter = startsWithJob ? ensureRegistrationChapter(scan, ordinal, 'framework', framework) : null
  const workload = scan.workloads.addJob(framework, specs)
  scan.workloads.setNeedsOffers(workload, true)
  const chapter = beginNextChapter(scan, workload, ordinal, { origin: 'demand' })
  // At time 0, the playback's Next button follows the start of the cluster instead.
  chapter.addEvent({ ordinal, kind: 'demand', isSkippedByNext: dueMs === 0 })
  if (registrationChapter?.origin === 'join') registrationChapter.affectedChapters.push(chapter)
}

/** Earliest first. */
export function jobsOf({ frameworks }: Scenario): Job[] {
  const jobs = frameworks.flatMap((framework) => {
    if (framework.kind !== 'batch') return []
    const byTime = groupBy(framework.tasks, ({ atMs }) => Math.max(atMs, framework.startAtMs))
    return [...byTime].map(([dueMs, specs]) => ({ dueMs, framework: framework.id, specs }))
  })
  return jobs.sort((a, b) => a.dueMs - b.dueMs)
}
