/** The period that a result covers. It begins with the last change, or for a repair with the trouble that it ends. */
import { actsOnLaunches, TRAITS } from '#model/actions/traits.ts'
import type { Why } from '#model/explanation.ts'
import { least, min } from 'd3'
import { launchFaultsOf } from '#facts/history/causes.ts'
import { isRollback } from '#facts/history/changes.ts'
import { faultsRepairedBy } from '#facts/history/faults.ts'
import { lacksInstances, reallyServes, serviceAt, serviceSince, shortfallsOf } from '#facts/history/service.ts'
import { failureAt, stepAt, stepsUntil, tasksUntil, workloadsUntil } from '#facts/history/steps.ts'
import type { UserAction, Workload } from '#facts/history/types.ts'
import { versionCreatedBy } from '../chapters/facts.ts'
import { hostOf } from '../cluster/hostGroups.ts'
import { scanOf } from '../chapters/overview.ts'
import type { ChapterLog } from '../chapters/scan/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import { isQueue, keepsFailing } from '#facts/why/relaunching.ts'
import { type Change, isPartOf, lastChangeAt, momentBefore } from './change.ts'

export interface Period {
  /** Its start. It ends at the cursor. */
  readonly fromMs: number
  readonly ordinal: number
  /** All actions in it. */
  readonly actions: readonly UserAction[]
  /** Its first and its last change, which differ only for a repair. */
  readonly opening: Change
  readonly change: Change
  /** The faults that the last change undoes, as a restart does a crash, and the earliest of them. */
  readonly faults: readonly UserAction[]
  readonly fault: UserAction | undefined
  /** The workloads that were in trouble, and that the last change has helped or is meant to help. */
  readonly helped: readonly Workload[]
}

function mayHelp({ action }: ChapterLog): boolean {
  if (!action || action.impossible !== undefined) return false
  const { kind } = TRAITS[action.do]
  return kind === 'fault' ? action.do === 'markAgentGone' || action['healthy'] === true : kind !== 'launch'
}

const isShortAt = (moment: TraceMoment, workload: Workload): boolean =>
  serviceSince(workload, moment.at, moment).isShort

/** Whether an update still wants as many instances, and none of its own is serving. Old ones recover without it. */
function isFruitlessUpdate({ ordinal }: TraceMoment, chapter: ChapterLog, { tasks, counts }: Workload): boolean {
  const version = versionCreatedBy(chapter, ordinal)
  const wantedAt = (record: number): number => stepAt(counts, record)?.wanted ?? 0
  if (!version || isRollback(version) || wantedAt(ordinal) < wantedAt(chapter.firstOrdinal)) return false
  return !tasks.some((task) => task.version === version.number && reallyServes(task, ordinal))
}

/** No request about another app can end these waits. */
const OUTAGE_CAUSES: ReadonlySet<Why> = new Set(['Unreachable', 'MasterGone', 'MasterUnreachable', 'SchedulerGone'])

/** An app that recovers after an action on a host or on another app may have done so anyway. */
function couldHelp(now: TraceMoment, change: Change, chapter: ChapterLog, workload: Workload): boolean {
  if (chapter.workload?.history === workload) return !isFruitlessUpdate(now, chapter, workload)
  if (chapter.workload) {
    const why = waitCauseAt(momentBefore(now, change), workload)?.why
    return !!why && isObstacle(why) && !OUTAGE_CAUSES.has(why)
  }
  if (!chapter.action || hostOf(now.scenario, chapter.action) === undefined) return true
  const hosts = chapter.subjectsAt(now.ordinal)
  return workload.tasks.some(
    ({ agent, steps }) => hosts.includes(agent) && (stepAt(steps, now.ordinal)?.ordinal ?? -1) > change.ordinal,
  )
}

export function isBlocked(now: TraceMoment, workload: Workload): boolean {
  const why = waitCauseAt(now, workload)?.why
  return why ? isObstacle(why) : false
}

/** Whether one of the faults has made a launch of the workload fail. */
function hasFailedLaunch(now: TraceMoment, workload: Workload, faults: readonly UserAction[]): boolean {
  if (!faults.some(({ action }) => actsOnLaunches(action))) return false
  return tasksUntil(workload, now.ordinal).some((task) => {
    const step = failureAt(task, now.ordinal)
    return step && launchFaultsOf(now, task, step.ordinal).some((fault) => faults.includes(fault))
  })
}

function isHelped(now: TraceMoment, change: Change, faults: readonly UserAction[], workload: Workload): boolean {
  const before = momentBefore(now, change)
  const own = change.actions.find((chapter) => chapter.workload?.history === workload)
  const version = own && versionCreatedBy(own, now.ordinal)
  const wasLacking = lacksInstances(workload, before.ordinal)
  const endsFailures = Boolean(version) || hasFailedLaunch(now, workload, faults)
  if (!wasLacking && !endsFailures) return false
  // A crash loop gains and loses instances whatever is done to others.
  if (keepsFailing(before, workload)) return endsFailures || own?.action?.do === 'resetDelay'
  if (!wasLacking || !change.actions.some((chapter) => couldHelp(now, change, chapter, workload))) return false
  if (isRollback(version) || serviceAt(workload, now.ordinal) > serviceAt(workload, before.ordinal)) return true
  return !lacksInstances(workload, now.ordinal) && (isShortAt(before, workload) || wasUpgrading(workload, before))
}

const wasUpgrading = ({ counts }: Workload, { ordinal }: TraceMoment): boolean =>
  (stepAt(counts, ordinal)?.old ?? 0) > 0

/** The first of the failures in a row of a crash loop. */
function firstFailureOrdinal(before: TraceMoment, workload: Workload): number | undefined {
  if (!keepsFailing(before, workload)) return undefined
  const count = appAt(before.trace, workload.framework, workload.id, before.ordinal)?.point.failures?.count ?? 1
  const failures = tasksUntil(workload, before.ordinal).flatMap(
    (task) => failureAt(task, before.ordinal)?.ordinal ?? [],
  )
  return failures.sort((a, b) => a - b).slice(-count)[0]
}

/** The record since which an app has been short of instances or failing. */
function lossOrdinal(before: TraceMoment, workload: Workload): number | undefined {
  const shortfall = isShortAt(before, workload) ? shortfallsOf(workload, before).at(-1) : undefined
  return min([shortfall?.step.ordinal, firstFailureOrdinal(before, workload)], (ordinal) => ordinal)
}

/** The record since which a workload has wanted the instances that it waits for. */
function demandOrdinal({ ordinal }: TraceMoment, { counts, versions }: Workload): number {
  const raised = stepsUntil(counts, ordinal).findLast(({ wanted }, k) => wanted > (counts[k - 1]?.wanted ?? 0))
  return Math.max(raised?.ordinal ?? 0, stepAt(versions, ordinal)?.ordinal ?? 0)
}

/** `changeOrdinal` is a record of an earlier change, for the result of that one. */
export function periodAt(now: TraceMoment, changeOrdinal = now.ordinal): Period {
  const scan = scanOf(now.trace, now.scenario)
  const change = lastChangeAt(scan, changeOrdinal)
  const before = momentBefore(now, change)
  const actions = stepsUntil(scan.history.actions, now.ordinal)
  const faults = actions.flatMap((action) => (isPartOf(change, action) ? faultsRepairedBy(now, action) : []))
  const fault = least(faults, ({ ordinal }) => ordinal)
  const workloads = change.actions.some(mayHelp) ? workloadsUntil(scan.history, before.ordinal) : []
  const helped = workloads.filter((workload) => !isQueue(before, workload) && isHelped(now, change, faults, workload))
  // A repair that helps nobody must not add its fault's old outage to an app's present trouble.
  const troubled = fault && helped.length === 0 ? workloads : helped
  const start =
    min(troubled, (workload) => lossOrdinal(before, workload)) ??
    fault?.ordinal ??
    min(helped, (workload) => demandOrdinal(before, workload))
  const opening = start === undefined ? change : lastChangeAt(scan, start)
  const { atMs: fromMs, ordinal } = opening
  return {
    fromMs,
    ordinal,
    actions: actions.filter((action) => action.ordinal >= ordinal),
    opening,
    change,
    faults,
    fault,
    helped,
  }
}
