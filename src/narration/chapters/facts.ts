/**
 * Looks up the state of tasks and workloads at the trace record with the index `ordinal`. The Overview, which tells a
 * run in chapters, words its summaries from these facts. A step is one state in a task's history. A workload is
 * - a Marathon app or a process of Tencent's scheduler BCS (`isAppOrBcsProcess`), the only workloads with versions;
 * - a batch job; or
 * - all tasks of a scheduler that is not simulated (the kind `outside`).
 */
import { sum } from 'd3'
import { arrivedCount, isRecurring } from '#model/scenario/arrivals.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { endCauseOfStep, stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { EndCause, InstanceCounts, RecordStamp, Task, TaskStep, Version, Workload } from '#facts/history/types.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog, WorkloadLog } from './scan/types.ts'

/** Undefined until the master has heard of the task. */
export function taskStepAt({ steps }: Task, ordinal: number): TaskStep | undefined {
  return stepAt(steps, ordinal)
}

/** The chapters of the apps that a request has changed without naming them. Each begins with a `member` event. */
export function memberChapters(request: ChapterLog, cursor: number): readonly ChapterLog[] {
  return request.affectedChapters.filter(
    ({ visibleFromOrdinal, events: [first] }) =>
      visibleFromOrdinal <= cursor && first?.kind === 'member' && first.sinceOrdinal === request.firstOrdinal,
  )
}

export function hasEnded(task: Task, ordinal: number): boolean {
  return taskStepAt(task, ordinal)?.state === 'ended'
}

/** Whether a task runs, has passed its checks, and is not about to be killed. */
export function isServing(step: TaskStep | undefined): boolean {
  return step?.state === 'running' && step.stopping === null
}

/** Why a task has ended or is being stopped; null if it is neither. */
export function endCauseOf(task: Task, ordinal: number): EndCause | null {
  return endCauseOfStep(taskStepAt(task, ordinal))
}

/** The master records all tasks of a removed framework as killed, also those that keep running out of its reach. */
export function hasMissedTeardown(task: Task, ordinal: number): boolean {
  if (endCauseOf(task, ordinal) !== 'teardown') return false
  const discrepancy = stepsUntil(task.steps, ordinal).at(-2)?.discrepancy
  return discrepancy === 'cutOff' || discrepancy === 'stillRunning'
}

/** Whether a task is killed because it came back after it had been given up or replaced. */
export function isKilledOnReturn(task: Task, ordinal: number): boolean {
  const cause = endCauseOf(task, ordinal)
  return cause === 'givenUp' || cause === 'surplus'
}

/**
 * A workload's numbers of instances. An instance is `serving` once it runs and has passed its checks. `running` counts
 * only those of the newest version: an upgrade with two old instances and a new one has 3 serving and 1 running.
 * `confirmedRunning` also leaves out those that are dead or cut off without the master knowing (`unconfirmed`).
 */
export type Counts = Omit<InstanceCounts, keyof RecordStamp>

export const NO_COUNTS: Counts = {
  wanted: 0,
  running: 0,
  serving: 0,
  unconfirmed: 0,
  confirmedRunning: 0,
  draining: 0,
  old: 0,
  deploying: false,
  presence: 'present',
}

/** Sums up the parts of a job, one per kind of task. A job has no versions, so all serving tasks count as running. */
function jobCountsAt({ jobParts }: WorkloadLog, ordinal: number): Counts {
  let [wanted, serving, confirmedRunning] = [0, 0, 0]
  for (const { spec, received } of jobParts) {
    // Until the scheduler has received a part, we only know how many tasks the user has asked for.
    const isKnownToScheduler = received !== null && received.ordinal <= ordinal
    const counts = isKnownToScheduler ? stepAt(received.history.counts, ordinal) : undefined
    wanted += counts?.wanted ?? (isRecurring(spec) ? 0 : (spec.count ?? 1))
    serving += counts?.serving ?? 0
    confirmedRunning += counts?.confirmedRunning ?? 0
  }
  return { ...NO_COUNTS, wanted, serving, running: serving, confirmedRunning }
}

/** A job has a history for each of its parts. Empty until the scheduler has received the workload. */
export function historiesOf({ history, jobParts }: WorkloadLog): readonly Workload[] {
  return history ? [history] : jobParts.flatMap(({ received }) => received?.history ?? [])
}

/** Undefined for an app or process that its scheduler has not stored yet. */
export function countsAt(workload: WorkloadLog, ordinal: number): Counts | undefined {
  if (workload.kind === 'job') return jobCountsAt(workload, ordinal)
  const counts = stepAt(workload.history?.counts ?? [], ordinal)
  return workload.kind === 'outside' ? (counts ?? NO_COUNTS) : counts
}

/** Whether fewer instances run than are wanted. */
export function hasTooFewRunning(workload: WorkloadLog, ordinal: number): boolean {
  const counts = countsAt(workload, ordinal)
  return counts !== undefined && counts.running < counts.wanted
}

export function versionAt(workload: WorkloadLog, ordinal: number): Version | undefined {
  return workload.isAppOrBcsProcess && workload.history ? stepAt(workload.history.versions, ordinal) : undefined
}

/** The record of the user's request. A request for a group precedes the app's chapter, whose first event cites it. */
function requestOrdinalOf({ events, firstOrdinal }: ChapterLog): number {
  const groupRequestOrdinal = events[0]?.sinceOrdinal
  return groupRequestOrdinal ?? firstOrdinal
}

/**
 * For a chapter such as "Update /web", the new version of the app. Undefined until the scheduler has accepted the
 * update, and for a chapter about anything else, such as a new app or a lost task.
 */
export function versionCreatedBy(chapter: ChapterLog, ordinal: number): Version | undefined {
  // A slow update is told in several chapters, and the request is in the first of them.
  const firstChapter = chapter.root
  const isAboutLostTask = firstChapter.origin === 'loss'
  // A chapter becomes its app's current one when the scheduler accepts the request.
  const isRequestAccepted = ordinal >= firstChapter.currentSinceOrdinal
  if (!firstChapter.workload || isAboutLostTask || !isRequestAccepted) return undefined
  const version = versionAt(firstChapter.workload, ordinal)
  const isUpdate = version !== undefined && version.cause !== 'created'
  return isUpdate && version.ordinal >= requestOrdinalOf(firstChapter) ? version : undefined
}

/**
 * The tasks of a workload's newest version that run and have passed their checks. Tasks that are about to be killed are
 * left out if enough instances run without them: right after scaling from 5 to 3, these are the 3 that stay.
 */
export function runningTasks(workload: WorkloadLog, ordinal: number): readonly Task[] {
  const newestVersion = versionAt(workload, ordinal)?.number ?? 0
  const all = workload.tasks.filter(
    (task) => taskStepAt(task, ordinal)?.state === 'running' && task.version >= newestVersion,
  )
  return hasTooFewRunning(workload, ordinal) ? all : all.filter((task) => isServing(taskStepAt(task, ordinal)))
}

/** Number of instances that wait for an offer. For a job, this is as of the last scanned record, not `ordinal`. */
export function unplacedCountAt({ trace }: Scan, workload: WorkloadLog, ordinal: number): number {
  if (workload.kind === 'job') {
    const launched = (id: string) =>
      workload.tasks.slice(workload.forgottenTaskCount).filter((task) => task.workload.id === id)
    const submittedCount = sum(workload.jobParts, ({ spec, isStopped }) => {
      if (isStopped) return launched(spec.id).length
      return isRecurring(spec) ? arrivedCount(spec, trace.at[ordinal] ?? 0) : (spec.count ?? 1)
    })
    return submittedCount - (workload.tasks.length - workload.forgottenTaskCount)
  }
  const snapshot = appAt(trace, workload.framework, workload.id, ordinal)?.point
  // `unmatched` counts the queued instances that lack an offer. The scheduler omits it if all of them do.
  return snapshot?.unmatched ?? snapshot?.queued ?? 0
}

/** The states that the scheduler has recorded for an app or process over time. */
export function appSnapshotsOf({ trace }: Scan, workload: WorkloadLog | null): Series | undefined {
  return workload?.isAppOrBcsProcess ? trace.series.get(appSeries(workload.framework, workload.id)) : undefined
}

/** Whether a chapter begins with something that goes wrong. The kind `fault` alone also covers planned stops. */
export function isFault({ kind, action }: ChapterLog): boolean {
  const isPlannedStop = action !== null && TRAITS[action.do].fault === undefined
  return kind === 'fault' && !isPlannedStop
}

export const onlyAddsInstances = (chapter: ChapterLog, ordinal: number): boolean =>
  chapter.kind === 'launch' || (chapter.kind === 'change' && !versionCreatedBy(chapter, ordinal))

/** The request's chapter and its sequels. */
export function chaptersOfLaunch({ root }: Pick<ChapterLog, 'root'>): readonly ChapterLog[] {
  const chapters = [root]
  for (let { next } = root; next?.root === root; next = next.next) chapters.push(next)
  return chapters
}

export const hasLostAccept = (scan: Scan, launch: Pick<ChapterLog, 'root'>, cursor: number): boolean =>
  chaptersOfLaunch(launch).some(({ events }) =>
    events.some(({ kind, ordinal }) => kind === 'accept' && scan.deliveryAt(ordinal, cursor) === 'lost'),
  )

/** The first action after a record, and up to another, that is no request and changes no workload. */
export function faultBetween({ history }: Scan, afterOrdinal: number, untilOrdinal: number) {
  return history.actions.find(
    ({ action, ordinal }) =>
      ordinal > afterOrdinal && ordinal <= untilOrdinal && !actsOn(action, 'workload', 'request'),
  )
}
