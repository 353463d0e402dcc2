/**
 * Finds the launches that were under way at a fault, and where playback pauses for them after that fault or its repair.
 *
 *     10 s     11 s                 17 s                     21 s             87 s
 *     submit   the master crashes   the process starts       Marathon exits   still no further progress
 *                                   the result
 */
import { losesMessage } from '#model/actions/traits.ts'
import { least, max, min } from 'd3'
import { faultsRepairedBy } from '#facts/history/faults.ts'
import { IN_FLIGHT_MS, stepAt, TRANSIT_MS } from '#facts/history/steps.ts'
import type { Task, UserAction, Workload } from '#facts/history/types.ts'
import { chaptersOfLaunch, hasLostAccept, isFault, versionCreatedBy } from '../chapters/facts.ts'
import { isKind } from '../chapters/scan/eventKinds.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { ChapterLog } from '../chapters/scan/types.ts'
import { settledAt } from '../chapters/settled.ts'
import { recordedWaitsOf } from '../chapters/workloadStuck.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'

/** Time in which an expired timeout leads to the next launch. */
const REACTION_MS = 10_000
/** Marathon first looks for overdue tasks this long after its start. Source: OverdueTasksActor.scala. */
const FIRST_OVERDUE_CHECK_MS = 30_000

export interface InterruptedLaunch {
  /** The chapter of the request. */
  readonly root: ChapterLog
  readonly workload: Workload
  readonly fault: ChapterLog
  /** Whether the fault has hit the master, the workload's scheduler, or the link between them. */
  readonly isControlPlaneFault: boolean
}

/** Whether a chapter is a submission, a scale-up or an upgrade, alone or in a group. */
function requestsInstances(root: ChapterLog, { counts }: Workload, answered: number): boolean {
  const isRequest = root.origin === 'action' || root.events[0]?.kind === 'member'
  if (!isRequest || root.currentSinceOrdinal > answered) return false
  const wantedAt = (ordinal: number): number => stepAt(counts, ordinal)?.wanted ?? 0
  const addsInstances = root.kind === 'launch' || wantedAt(answered) > wantedAt(root.firstOrdinal - 1)
  return wantedAt(answered) > 0 && (addsInstances || Boolean(versionCreatedBy(root, answered)))
}

function isUnderWay(scan: Scan, root: ChapterLog, workload: Workload, ordinal: number): boolean {
  // `settledAt` builds a chapter's rows, which is too slow for every app of a large cluster.
  const end = root.endAt(ordinal)
  const hasLongEnded = end?.state === 'running' && scan.timeOf(ordinal) - end.atMs > IN_FLIGHT_MS
  if (hasLongEnded && !stepAt(workload.counts, ordinal)?.deploying) return false
  return (settledAt(scan, root) ?? Infinity) >= ordinal && !keepsFailing(scan.traceMomentAt(ordinal), workload)
}

const hitsControlPlane = ({ subject }: ChapterLog, { framework }: Workload): boolean =>
  subject === 'master' || subject === framework

/** Of several faults at once, the one that matters most to a launch: in its control plane, or else on one of its hosts. */
function mainFault(root: ChapterLog, workload: Workload, faults: readonly ChapterLog[]): ChapterLog | undefined {
  if (faults.length === 1) return faults[0]
  const hosts = tasksOfLaunch({ root, workload }, faults[0]?.firstOrdinal ?? 0).map(({ agent }) => agent)
  return (
    faults.find((fault) => hitsControlPlane(fault, workload)) ??
    faults.find((fault) => fault.subjectsAt().some((host) => hosts.includes(host))) ??
    faults[0]
  )
}

/**
 * The requests that had no result yet at the fault that `actions` include or repair. A scheduler gets around a failed
 * host by itself, so only a repair of the control plane continues a launch.
 */
export function interruptedLaunches(scan: Scan, actions: readonly UserAction[]): readonly InterruptedLaunch[] {
  const chapterOf = ({ ordinal }: UserAction) => scan.causes.chaptersByActionOrRequest.get(ordinal)
  const repaired = least(
    actions.flatMap((action) => faultsRepairedBy(scan, action)),
    ({ ordinal }) => ordinal,
  )
  const faults = (repaired ? [repaired] : actions)
    .flatMap((action) => chapterOf(action) ?? [])
    .filter((one) => (repaired || isFault(one)) && one.action?.impossible === undefined && !losesMessage(one.action))
  if (faults.length === 0) return []
  return scan.chapters.flatMap((root) => {
    const workload = root.workload?.isAppOrBcsProcess && root.workload.history
    const fault = workload && mainFault(root, workload, faults)
    if (!workload || !fault) return []
    const faultMs = scan.timeOf(fault.firstOrdinal)
    // The failure of a task begins a chapter of its own workload, which takes over from the request.
    if (root.workload === fault.workload || scan.timeOf(root.firstOrdinal) >= faultMs) return []
    const isControlPlaneFault = hitsControlPlane(fault, workload)
    const answered = scan.trace.ordinalAt(faultMs + TRANSIT_MS)
    if ((repaired && !isControlPlaneFault) || !requestsInstances(root, workload, answered)) return []
    return isUnderWay(scan, root, workload, fault.firstOrdinal) ? { root, workload, fault, isControlPlaneFault } : []
  })
}

export const tasksOfLaunch = (
  { root, workload }: Pick<InterruptedLaunch, 'root' | 'workload'>,
  cursor: number,
): readonly Task[] =>
  workload.tasks.filter(({ acceptOrdinal }) => acceptOrdinal > root.firstOrdinal && acceptOrdinal <= cursor)

/** A launch has stalled when the longest timeout that could move it on has passed without progress. */
function stallMsOf(scan: Scan, { workload }: InterruptedLaunch, awaitsLaunchTimeout: boolean): number {
  const timeoutsMs = [max(scan.scenario.agents, ({ flags }) => flags.executorRegistrationTimeoutMs) ?? 0]
  const spec = scan.frameworks.get(workload.framework)
  if (spec?.kind === 'marathon') {
    timeoutsMs.push(spec.flags.killRetryTimeoutMs)
    if (awaitsLaunchTimeout) timeoutsMs.push(spec.flags.taskLaunchConfirmTimeoutMs + FIRST_OVERDUE_CHECK_MS)
  }
  return Math.max(...timeoutsMs) + REACTION_MS
}

/** The record at which the launch has succeeded or keeps failing; Infinity if the trace has neither. */
function outcomeOrdinal(scan: Scan, chapters: readonly ChapterLog[]): number {
  const last = chapters.find(
    (one) => (one.end?.state === 'running' && one === chapters.at(-1)) || one.hasFailedRepeatedly(Infinity),
  )
  const settled = last ? settledAt(scan, last) : null
  if (!last || settled === null) return Infinity
  // A chapter that has stalled once is settled there, and not at its end.
  const runningMs = last.end?.state === 'running' && !last.hadCrashLoop ? last.end.atMs : 0
  return scan.timeOf(settled) < runningMs ? scan.trace.ordinalAt(runningMs + TRANSIT_MS) : settled
}

/** Offers, resent messages and Marathon's exit are no progress. */
function progressOrdinals({ workload }: InterruptedLaunch, chapters: readonly ChapterLog[]): readonly number[] {
  const steps = chapters
    .flatMap(({ events }) => events)
    .filter(({ kind }) => isKind(kind, 'accept', 'launch', 'start', 'status', 'kill', 'runsAgain'))
  return [...steps, ...workload.service.filter(({ task }) => task)].map(({ ordinal }) => ordinal)
}

/** Where a chapter is settled. If the launch moves on after that, also where it is found waiting again. */
function obstacleOrdinals(scan: Scan, chapter: ChapterLog, steps: readonly number[]): readonly number[] {
  const settled = settledAt(scan, chapter)
  if (settled === null) return []
  const resumed = min(steps.filter((step) => step > settled)) ?? Infinity
  const waits = recordedWaitsOf(chapter).map(({ visibleFromOrdinal }) => visibleFromOrdinal)
  return [settled, ...waits.filter((wait) => wait > resumed)]
}

/**
 * The launch's outcome or its last progress, but not before `settled`, where the action's own chapter is settled. Null
 * if the run, which is simulated up to `knownMs`, does not show that yet.
 */
export function endOfLaunch(scan: Scan, launch: InterruptedLaunch, settled: number, knownMs: number): number | null {
  const chapters = chaptersOfLaunch(launch)
  const isConnected = !schedulerDisconnectionCause(scan.traceMomentAt(settled), launch.workload.framework)
  const stallMs = stallMsOf(scan, launch, isConnected && hasLostAccept(scan, launch, settled))
  const outcome = outcomeOrdinal(scan, chapters)
  const nextAction = scan.history.actions.find(({ ordinal }) => ordinal > settled)?.ordinal ?? Infinity
  const limit = Math.min(outcome, nextAction - 1)
  const steps = progressOrdinals(launch, chapters)
  // A replacement may meet an obstacle, which the result should name.
  const obstacles = isConnected ? chapters.flatMap((chapter) => obstacleOrdinals(scan, chapter, steps)) : []
  const progress = [...steps, ...obstacles].filter((one) => one > settled && one <= limit)
  const downloads = tasksOfLaunch(launch, limit)
    .flatMap((task) => scan.history.downloadWaitsOf(task))
    .filter(({ download }) => download.dueMs < Infinity)
  const deadlineAfter = (ms: number): number =>
    stallMs + Math.max(ms, max(downloads, ({ start, download }) => (start.atMs <= ms ? download.dueMs : 0)) ?? 0)
  let lastMs = scan.timeOf(settled)
  const follows = (ordinal: number): boolean =>
    scan.timeOf(ordinal) <= lastMs + stallMs || scan.timeOf(ordinal) <= deadlineAfter(lastMs + TRANSIT_MS)
  for (const ordinal of progress.sort((a, b) => a - b)) {
    if (!follows(ordinal)) break
    lastMs = scan.timeOf(ordinal)
  }
  if (outcome < nextAction && follows(outcome)) return Math.max(settled, outcome)
  if (nextAction === Infinity && knownMs <= deadlineAfter(lastMs + TRANSIT_MS)) return null
  return Math.max(settled, Math.min(limit, scan.trace.ordinalAt(lastMs + TRANSIT_MS)))
}
