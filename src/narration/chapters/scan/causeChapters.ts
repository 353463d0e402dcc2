/**
 * Files a task's event under the chapter of its fault, or of the repair that brings it to light: a TASK_UNREACHABLE
 * update belongs to "Crash agent-1". The history lists the candidates, and only a single one gets the event.
 */
import { actsOn, isNetworkFault } from '#model/actions/traits.ts'
import { type Candidates, decisionOrdinal, drainsOf, soleCause } from '#facts/history/causes.ts'
import { lastContactChange, outageCandidates, returnCandidates, returnedAgentOf } from '#facts/history/contact.ts'
import type { Task } from '#facts/history/types.ts'
import { endCauseOf, isKilledOnReturn, taskStepAt } from '../facts.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog } from './types.ts'

/** Reasons with which an agent that has restarted reports what became of its tasks. */
const REASON_AFTER_RESTART = /^REASON_(?:(?:SLAVE|AGENT)_RESTARTED|EXECUTOR_REREGISTRATION_TIMEOUT)$/

/** Null unless there is a single candidate. */
export function chapterOfCause({ causes }: Scan, candidates: Candidates): ChapterLog | null {
  // The chapter of a lost or slow message shows only that message.
  const shown = candidates.findLast(({ action }) => !actsOn(action, 'message', 'latency'))
  if (!shown || !soleCause([candidates])) return null
  return causes.chaptersByActionOrRequest.get(shown.ordinal) ?? null
}

/** A member that has joined or left in a chapter of its own keeps that until the next action on it. */
function chapterOfMember(scan: Scan, id: string, candidates: Candidates): ChapterLog | null {
  const own = scan.latest.chapterAbout('member', id)
  return own && candidates.every(({ ordinal }) => ordinal < own.firstOrdinal) ? own : chapterOfCause(scan, candidates)
}

/** For the loss of an agent or a framework. Null if that needs a chapter of its own. */
export const chapterOfOutage = (scan: Scan, id: string, ordinal: number): ChapterLog | null =>
  chapterOfMember(scan, id, outageCandidates(scan, id, ordinal))

/** For the registration of an agent or a framework, which follows its own outage or the master's. */
export const chapterOfReturn = (scan: Scan, id: string, ordinal: number): ChapterLog | null =>
  chapterOfMember(scan, id, lastContactChange(scan, [id, 'master'], ordinal))

/** For what follows from the state of an agent alone, such as its restart. */
export const chapterOfAgent = (scan: Scan, agent: string, ordinal: number): ChapterLog | null =>
  chapterOfMember(scan, agent, lastContactChange(scan, [agent], ordinal))

/**
 * `ordinal` is the index of a trace record about the task: a change of its state, a KILL, or the first message that
 * carries a status update. Returns null if the cluster is not to blame, as when the task's process crashes.
 */
export function findCauseChapter(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const { trace } = scan
  const endCause = endCauseOf(task, ordinal) // Known as soon as someone begins to stop the task.
  const isStoppingOrEnded = endCause !== null

  // First, the deliberate stops. All events of such a task go to the same chapter.
  if (endCause === 'teardown') return chapterOfOutage(scan, task.framework, ordinal)
  if (endCause === 'drain') return chapterOfCause(scan, drainsOf(scan, task.agent, decisionOrdinal(task, ordinal)))
  const returned = isKilledOnReturn(task, ordinal) && returnedAgentOf(task, ordinal)
  if (returned) return chapterOfMember(scan, returned, returnCandidates(scan, task, returned, ordinal))
  const repair = isStoppingOrEnded ? repairThatDeliversKill(scan, task, ordinal) : null
  if (repair) return repair

  // Next, what the master concludes by itself. An update normally travels from the executor through the agent and the
  // master to the scheduler. If its first message already goes to the scheduler, the master has created it.
  const isMessage = trace.typeOf(ordinal) === 'sent'
  const isMasterUpdate = isMessage && trace.stepOf(ordinal) === LAUNCH_STEP.updateToScheduler
  if (isMasterUpdate) return chapterOfMasterUpdate(scan, task, ordinal)
  const isUnreachable = taskStepAt(task, ordinal)?.state === 'unreachable'
  const isLostWithAgent = endCause === 'lost' || endCause === 'maintenance' || isUnreachable
  if (isLostWithAgent) return chapterOfOutage(scan, task.agent, ordinal)

  // Last, what the agent reports while the master still has the task as running.
  return isMessage && !isStoppingOrEnded ? chapterOfAgentUpdate(scan, task, ordinal) : null
}

/** A kill that was decided while the task was unreachable is carried out when its agent is repaired. */
function repairThatDeliversKill(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const agentChapter = chapterOfAgent(scan, task.agent, ordinal)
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
  return isRefusedLaunch ? null : chapterOfOutage(scan, task.agent, ordinal)
}

/** An agent is to blame for an update if it kills the task for a drain, has just restarted, or is down. */
function chapterOfAgentUpdate(scan: Scan, task: Task, ordinal: number): ChapterLog | null {
  const { agent } = task
  const isKill = scan.trace.bodyString(ordinal, 'state')?.startsWith('TASK_KILL')
  if (isKill && scan.isAgentInState(agent, 'draining', ordinal))
    return chapterOfCause(scan, drainsOf(scan, agent, ordinal))
  const followsRestart = REASON_AFTER_RESTART.test(scan.trace.bodyString(ordinal, 'reason') ?? '')
  if (followsRestart) return chapterOfAgent(scan, agent, ordinal)
  if (!scan.isAgentInState(agent, 'down', ordinal)) return null
  const stops = outageCandidates(scan, agent, ordinal).filter(({ action }) => !isNetworkFault(action))
  return chapterOfMember(scan, agent, stops)
}
