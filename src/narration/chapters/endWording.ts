/**
 * Says in a few words why a task ended or is being stopped. These functions see the fact and not the run.
 *
 * We prefer the cause ("a newer version replaces it"). If it is as vague as 'failed', we describe Mesos' report instead
 * ("exited with code 1").
 */
import { failureKind, isLaunchFailure } from '#model/failureKind.ts'
import type { Task } from '#facts/history/types.ts'
import type { AgentOutage, EndReason } from './lostTasks.ts'
import type { Phrases } from '../text/phrases.ts'

/** What a status update says about a task. */
export interface Report {
  readonly state: string
  readonly reason?: string | null | undefined
  readonly message?: string | undefined
}

export const VAGUE_CAUSES: ReadonlySet<EndReason['cause']> = new Set(['failed', 'finished', 'invalid', 'lost'] as const)

/** Never empty. `count` is the number of instances that the text refers to: "it finished", "they finished". */
export function endReasonText(phrases: Phrases, why: EndReason, count = 1): string {
  const { task, cause, agent } = why
  const reported = VAGUE_CAUSES.has(cause) && reportText(phrases, task, why, agent, count)
  return reported || phrases.t(`end.${agent ?? (cause === 'unhealthy' ? 'health' : cause)}`, { count })
}

/**
 * Describes a report by the first of these that applies, or returns '' if none does:
 *
 * 1. a failed launch or a lack of memory: "the image nginx could not be pulled"
 * 2. why the master removed the agent: "the agent shut down"
 * 3. a reason for which we have a text: "its executor ended"
 * 4. the message: "exited with code 1"
 */
export function reportText(
  phrases: Phrases,
  task: Task,
  report: Report,
  agent: AgentOutage | null,
  count: number,
): string {
  // Mesos' v1 API says `REASON_AGENT_…` where v0 and our text keys say `REASON_SLAVE_…`.
  const reason = report.reason?.replace('_AGENT_', '_SLAVE_') ?? ''
  const kind = failureKind({ state: report.state, reason, message: report.message ?? '' })
  if (isHiddenByExercise(phrases, report)) return phrases.t('end.hidden')
  if (isLaunchFailure(kind) || kind === 'memory') return phrases.t(`end.${kind}`, { image: task.image ?? '', count })
  if (reason === 'REASON_SLAVE_REMOVED' && agent) return phrases.t(`end.${agent}`)
  if (reason === 'REASON_INVALID_OFFERS' && report.message && !report.message.includes('no longer valid'))
    return phrases.t('end.invalid')
  // An agent reports REASON_EXECUTOR_TERMINATED even for a task that it never received. Source: slave.cpp, killTask.
  if (report.message === 'Cannot find executor') return phrases.t('end.unknownToAgent', { count })
  const isLaunchAborted = task.steps.some((step) => step.state === 'ended' && step.end.isLaunchAborted)
  if (isLaunchAborted && reason === 'REASON_EXECUTOR_TERMINATED') return phrases.t('end.launchAborted', { count })
  return phrases.tOrEmpty(`end.${reason}`, { count }) || messageText(phrases, task, report, count)
}

/** "Command exited with status 1" becomes "exited with code 1". Other errors are quoted by their first line. */
function messageText(phrases: Phrases, task: Task, { state, message = '' }: Report, count: number): string {
  // A task's id is too long for a label. So we use our own text for workloads of the kind 'process', whose
  // scheduler (Tencent's BCS) has the id in the message of an exit.
  const mentionsTaskId = message.includes(task.id)
  if (state === 'TASK_FAILED' && task.workload.kind === 'process' && mentionsTaskId)
    return phrases.t('end.processExits', { count })
  const code = /exited with status (\d+)/.exec(message)?.[1]
  if (code !== undefined && state !== 'TASK_KILLED') return phrases.t('end.exit', { code })
  const hasUsefulMessage = /^TASK_(?:FAILED|ERROR|LOST|DROPPED)$/.test(state) && !mentionsTaskId
  return hasUsefulMessage ? (message.split('\n')[0] ?? '') : ''
}

/** Whether to hide why a launch failed, because the user is to find that out in an exercise. */
export function isHiddenByExercise({ words }: Phrases, report: Report): boolean {
  return words.hidesCauses === true && isLaunchFailure(failureKind(report))
}

/** Translates a Mesos task state: `TASK_LOST` becomes `lost`. */
export function mesosStateText(phrases: Phrases, state: string): string {
  return phrases.tOrEmpty(`state.${state}`) || state
}

/** The state, reason and message as Mesos sends them. */
export function quoteMesosStatus(phrases: Phrases, report: Report): string {
  const { state, reason, message } = report
  if (isHiddenByExercise(phrases, report)) return phrases.t('mesos.state', { what: state })
  const what = reason ? `${state} (${reason})` : state
  const text = message?.split('\n')[0]
  return text ? phrases.t('mesos.message', { what, message: text }) : phrases.t('mesos.state', { what })
}
