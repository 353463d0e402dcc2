/**
 * The Overview lists a run as episodes (chapters), which a `Scan` collects as it reads the trace. Each fault, repair
 * (of kind 'recovery') or operator's call has a chapter, which also shows the effects on tasks: a TASK_UNREACHABLE
 * update, for example, belongs to "Crash agent-1". This file finds that chapter.
 *
 * The rules only decide which part of the cluster is to blame. `scan.latest` then has the latest chapter about it:
 *
 *     chapterAbout('agent', id)              the agent's outage or repair
 *     chapterAbout('operatorCall', id)       a call about the agent, such as a drain
 *     chapterAboutMasterOrMember(kind, id)   that of the agent or framework, or that of the master if it is newer
 */
import type { Task } from '../../history/types.ts'
import { endCauseOf, isKilledOnReturn, taskStepAt } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { newestOf } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'

/** Reasons with which an agent that has restarted reports what became of its tasks. */
const REASON_AFTER_RESTART = /^REASON_(?:(?:SLAVE|AGENT)_RESTARTED|EXECUTOR_REREGISTRATION_TIMEOUT)$/

/**
 * `ordinal` is the index of a trace record about the task: a change of its state, a KILL, or the first message that
 * carries a status update. Returns null if the cluster is not to blame, as when the task's process crashes.
 */
export function findCauseChapter(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const { latest, trace } = scan
  const endCause = endCauseOf(task, ordinal) // Known as soon as someone begins to stop the task.
  const isStoppingOrEnded = endCause !== null

  // First, the deliberate stops. All events of such a task go to the same chapter.
  if (endCause === 'teardown') return latest.chapterAboutMasterOrMember('framework', task.framework)
  if (endCause === 'drain') return latest.chapterAbout('operatorCall', task.agent)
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
  if (isLostWithAgent) return latest.chapterAboutMasterOrMember('agent', task.agent)

  // Last, what the agent reports while the master still has the task as running.
  return isMessage && !isStoppingOrEnded ? chapterOfAgentUpdate(scan, task, ordinal) : null
}

/**
 * When an unreachable task comes back, its app has one instance too many, so the scheduler kills that task or its
 * replacement. We blame the latest chapter that may have restored contact. The replacement runs on another agent than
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
function chapterOfMasterUpdate({ trace, latest, causes }: Scan, task: Task, ordinal: number): ChapterLog | null {
  const reason = trace.bodyString(ordinal, 'reason')
  if (reason === 'REASON_RECONCILIATION') {
    // Routine reconciliations have no chapter. One that the user or a repair has set off goes to that chapter.
    const trigger = causes.chapterBehind(ordinal) // The chapter whose action led to this record.
    const isAskedByUser = trigger?.action?.do === 'reconcile' || trigger?.action?.do === 'call'
    return isAskedByUser || trigger?.kind === 'recovery' ? trigger : null
  }
  const isRefusedLaunch = trace.bodyString(ordinal, 'state') === 'TASK_ERROR' || reason === 'REASON_INVALID_OFFERS'
  return isRefusedLaunch ? null : latest.chapterAboutMasterOrMember('agent', task.agent)
}

/** An agent is to blame for an update if it kills the task for a drain, has just restarted, or is down. */
function chapterOfAgentUpdate(scan: Scan, { agent }: Task, ordinal: number): ChapterLog | null {
  const isKill = scan.trace.bodyString(ordinal, 'state')?.startsWith('TASK_KILL')
  if (isKill && scan.isAgentInState(agent, 'draining', ordinal)) return scan.latest.chapterAbout('operatorCall', agent)
  const followsRestart = REASON_AFTER_RESTART.test(scan.trace.bodyString(ordinal, 'reason') ?? '')
  return followsRestart || scan.isAgentInState(agent, 'down', ordinal) ? scan.latest.chapterAbout('agent', agent) : null
}
