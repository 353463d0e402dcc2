/**
 * Files a task's event under the chapter of its fault, or of the repair that brings it to light: a TASK_UNREACHABLE
 * update belongs to "Crash agent-1". The history says which faults are in force.
 */
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { type Candidates, drainsOf } from '../../history/causes.ts'
import { outageFaultsOn } from '../../history/faults.ts'
import type { Task } from '../../history/types.ts'
import { endCauseOf, isKilledOnReturn, taskStepAt } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { type MemberKind, newestOf } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'

/** Reasons with which an agent that has restarted reports what became of its tasks. */
const REASON_AFTER_RESTART = /^REASON_(?:(?:SLAVE|AGENT)_RESTARTED|EXECUTOR_REREGISTRATION_TIMEOUT)$/

/** A row has one place, so of several candidates the newest gets it. */
export const chapterOfFaults = ({ causes }: Scan, faults: Candidates): ChapterLog | null =>
  causes.chaptersByActionOrRequest.get(faults.at(-1)?.ordinal ?? -1) ?? null

/**
 * The chapter for an event between the master and an agent or a framework: that of the fault in force, or else of its
 * repair. A restarted master begins its own timeouts, and so takes over. Null if the event needs a chapter of its own.
 */
export function chapterOfOutage(scan: Scan, kind: MemberKind, id: string, ordinal: number): ChapterLog | null {
  const faults = outageFaultsOn(scan, id, ordinal)
  const latest = scan.latest.chapterAboutMasterOrMember(kind, id)
  // The chapter of a lost or slow message shows only that message.
  const outages = faults.filter(({ action }) => !actsOn(action, 'message', 'latency'))
  if (outages.some(({ action }) => TRAITS[action.do].fault))
    return newestOf(chapterOfFaults(scan, outages), scan.latest.masterChapter)
  const isOutdated = outages.length === 0 && faults.some((fault) => fault.ordinal > (latest?.firstOrdinal ?? 0))
  return isOutdated && kind === 'agent' ? null : latest
}

/**
 * `ordinal` is the index of a trace record about the task: a change of its state, a KILL, or the first message that
 * carries a status update. Returns null if the cluster is not to blame, as when the task's process crashes.
 */
export function findCauseChapter(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const { trace } = scan
  const endCause = endCauseOf(task, ordinal) // Known as soon as someone begins to stop the task.
  const isStoppingOrEnded = endCause !== null

  // First, the deliberate stops. All events of such a task go to the same chapter.
  if (endCause === 'teardown') return chapterOfOutage(scan, 'framework', task.framework, ordinal)
  if (endCause === 'drain') return chapterOfFaults(scan, drainsOf(scan, task, ordinal))
  if (isKilledOnReturn(task, ordinal)) return chapterOfReturn(scan, task)
  const repair = isStoppingOrEnded ? repairThatDeliversKill(scan, task) : null
  if (repair) return repair

  // Next, what the master concludes by itself. An update normally travels from the executor through the agent and the
  // master to the scheduler. If its first message already goes to the scheduler, the master has created it.
  const isMessage = trace.typeOf(ordinal) === 'sent'
  const isMasterUpdate = isMessage && trace.stepOf(ordinal) === LAUNCH_STEP.updateToScheduler
  if (isMasterUpdate) return chapterOfMasterUpdate(scan, task, ordinal)
  const isUnreachable = taskStepAt(task, ordinal)?.state === 'unreachable'
  const isLostWithAgent = endCause === 'lost' || endCause === 'maintenance' || isUnreachable
  if (isLostWithAgent) return chapterOfOutage(scan, 'agent', task.agent, ordinal)

  // Last, what the agent reports while the master still has the task as running.
  return isMessage && !isStoppingOrEnded ? chapterOfAgentUpdate(scan, task, ordinal) : null
}

/**
 * When an unreachable task comes back, its app has one instance too many, so the scheduler kills that task or its
 * replacement. The kill goes to the latest chapter that may have restored contact. The replacement runs on another agent than
 * the one that came back, so the latest return of any agent (`agentReturnChapter`) is a candidate too.
 */
function chapterOfReturn({ latest }: Scan, { agent, framework }: Task): ChapterLog | null {
  return newestOf(
    latest.chapterAbout('agent', agent),
    latest.chapterAboutMasterOrMember('framework', framework),
    latest.agentReturnChapter,
  )
}

/** A kill that was decided while the task was unreachable is carried out when its agent is repaired. */
function repairThatDeliversKill({ latest }: Scan, task: Task): ChapterLog | null {
  const agentChapter = latest.chapterAbout('agent', task.agent)
  if (agentChapter?.kind !== 'recovery') return null
  const taskAtRepair = taskStepAt(task, agentChapter.firstOrdinal)
  const wasKillPending = taskAtRepair?.state === 'unreachable' && taskAtRepair.stopping !== null
  return wasKillPending ? agentChapter : null
}

/** The master creates an update to answer a reconciliation, to refuse a launch, or because of the task's agent. */
function chapterOfMasterUpdate(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const { trace, causes } = scan
  const reason = trace.bodyString(ordinal, 'reason')
  if (reason === 'REASON_RECONCILIATION') {
    // Routine reconciliations have no chapter. One that the user or a repair has set off goes to that chapter.
    const trigger = causes.chapterBehind(ordinal) // The chapter whose action led to this record.
    const isAskedByUser = trigger?.action?.do === 'reconcile' || trigger?.action?.do === 'call'
    return isAskedByUser || trigger?.kind === 'recovery' ? trigger : null
  }
  const isRefusedLaunch = trace.bodyString(ordinal, 'state') === 'TASK_ERROR' || reason === 'REASON_INVALID_OFFERS'
  return isRefusedLaunch ? null : chapterOfOutage(scan, 'agent', task.agent, ordinal)
}

/** An agent is to blame for an update if it kills the task for a drain, has just restarted, or is down. */
function chapterOfAgentUpdate(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const { agent } = task
  const isKill = scan.trace.bodyString(ordinal, 'state')?.startsWith('TASK_KILL')
  if (isKill && scan.isAgentInState(agent, 'draining', ordinal))
    return chapterOfFaults(scan, drainsOf(scan, task, ordinal))
  const followsRestart = REASON_AFTER_RESTART.test(scan.trace.bodyString(ordinal, 'reason') ?? '')
  if (followsRestart) return scan.latest.chapterAbout('agent', agent)
  return scan.isAgentInState(agent, 'down', ordinal) ? chapterOfOutage(scan, 'agent', agent, ordinal) : null
}
