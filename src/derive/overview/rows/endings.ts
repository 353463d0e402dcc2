/**
 * Explains in a few words why a task ended or is being stopped, for the Overview (the summary of a run). Sources:
 *
 * - The task's history, a list of steps (its states over time), knows the cause of an end, such as 'upgrade'.
 * - Mesos' status update has a report: a state, a reason and a message, such as "Command exited with status 1".
 *
 * We prefer the cause ("a newer version replaces it"). If it is as vague as 'failed', we describe the report instead
 * ("exited with code 1"). An ordinal is the index of a trace record, and `cursor` is that of the playback position.
 */
import { failureKind, isLaunchFailure } from '#model/failureKind.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import { stepAt, stepsUntil } from '../../history/steps.ts'
import type { EndCause, Task, TaskEnd, TaskStep } from '../../history/types.ts'
import { ordinalsUntil, type OverviewContext } from '../context.ts'
import { endCauseOfStep, taskStepAt } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import type { TrackedUpdate } from '../scan/types.ts'

/** What a status update says about a task. */
interface Report {
  readonly state: string
  readonly reason?: string | null | undefined
  readonly message?: string | undefined
}

/** Depending on its sender, the status is wrapped in `update` or stands alone. */
interface UpdateBody {
  readonly update?: { readonly status: TaskStatus }
  readonly status?: TaskStatus
}

const VAGUE_CAUSES = new Set<EndCause>(['failed', 'finished', 'invalid', 'lost'])

/** Why a task is not running and healthy at a step. Never empty: "killed" stands in if nothing is known. */
export function notServingReason(context: OverviewContext, task: Task, step: TaskStep | undefined): string {
  const { phrases } = context
  if (!step) return phrases.t('end.killed')
  if (step.state === 'unreachable') return phrases.t('end.unreachable')
  const cause = endCauseOfStep(step)
  const lacksPassedCheck = step.state === 'unhealthy' || step.state === 'checking'
  if (cause === null) return phrases.t(lacksPassedCheck ? 'end.health' : 'end.killed')
  if (step.state === 'ended' && VAGUE_CAUSES.has(cause)) {
    const reported = reportText(context, task, reportOfEnd(step.end), step.ordinal)
    if (reported !== '') return reported
  }
  if (cause === 'lost') return agentOutageText(context, task, step.ordinal) || phrases.t('end.lost')
  return phrases.t(`end.${cause}`)
}

function reportOfEnd(end: TaskEnd): Report {
  return { ...end, state: end.status }
}

/**
 * Describes a report by the first of these that applies, or returns '' if none does:
 *
 * 1. a failed launch or a lack of memory: "the image nginx could not be pulled"
 * 2. why the master removed the agent: "the agent shut down"
 * 3. a reason for which we have a text: "its executor ended"
 * 4. the message: "exited with code 1"
 */
function reportText(context: OverviewContext, task: Task, report: Report, ordinal: number): string {
  const { phrases } = context
  // Mesos' v1 API says `REASON_AGENT_…` where v0 and our text keys say `REASON_SLAVE_…`.
  const reason = report.reason?.replace('_AGENT_', '_SLAVE_') ?? ''
  const kind = failureKind({ state: report.state, reason, message: report.message ?? '' })
  if (isHiddenByExercise(phrases, report)) return phrases.t('end.hidden')
  if (isLaunchFailure(kind) || kind === 'memory') return phrases.t(`end.${kind}`, { image: task.image ?? '' })
  const outageText = reason === 'REASON_SLAVE_REMOVED' && agentOutageText(context, task, ordinal)
  return outageText || phrases.tOrEmpty(`end.${reason}`) || messageText(context, task, report)
}

/** "Command exited with status 1" becomes "exited with code 1". Other errors are quoted by their first line. */
function messageText({ phrases }: OverviewContext, task: Task, { state, message = '' }: Report): string {
  // A task's id is too long for a label. So we use our own text for workloads of the kind 'process', whose
  // scheduler (Tencent's BCS) has the id in the message of an exit.
  const mentionsTaskId = message.includes(task.id)
  if (state === 'TASK_FAILED' && task.workload.kind === 'process' && mentionsTaskId)
    return phrases.t('end.processExits')
  const code = /exited with status (\d+)/.exec(message)?.[1]
  if (code !== undefined && state !== 'TASK_KILLED') return phrases.t('end.exit', { code })
  const hasUsefulMessage = /^TASK_(?:FAILED|ERROR|LOST|DROPPED)$/.test(state) && !mentionsTaskId
  return hasUsefulMessage ? (message.split('\n')[0] ?? '') : ''
}

/** Whether to hide why a launch failed, because the user is to find that out in an exercise. */
function isHiddenByExercise({ words }: OverviewContext['phrases'], report: Report): boolean {
  return words.hidesCauses === true && isLaunchFailure(failureKind(report))
}

/** Says that the task's agent is in maintenance, shut down or unreachable at a record; otherwise empty. */
function agentOutageText({ scan, phrases }: OverviewContext, { agent }: Task, ordinal: number): string {
  const agentStep = stepAt(scan.history.component(agent)?.steps ?? [], ordinal)
  if (agentStep?.states.includes('maintenance')) return phrases.t('end.maintenance')
  // An agent that shuts down unregisters first, so its tasks may end before its history shows it as down.
  if (agentStep?.down === 'shutdown' || isUnregistered(scan, agent, ordinal)) return phrases.t('end.shutdown')
  return agentStep?.states.includes('unreachable') ? phrases.t('end.unreachable') : ''
}

/** Whether an agent has unregistered and not come back. An agent's `states` list its troubles; empty means well. */
function isUnregistered(scan: OverviewContext['scan'], agent: string, ordinal: number): boolean {
  const unregisterOrdinal = ordinalsUntil(scan.unregisterOrdinals.get(agent) ?? [], ordinal).at(-1)
  if (unregisterOrdinal === undefined) return false
  const steps = stepsUntil(scan.history.component(agent)?.steps ?? [], ordinal)
  const hasComeBack = steps.some((step) => step.ordinal > unregisterOrdinal && step.states.length === 0)
  return !hasComeBack
}

/** Why a status update ends a task. It is shown after the state ("failed: …"), and is empty if it would add nothing. */
export function updateCauseText(context: OverviewContext, task: Task, update: TrackedUpdate): string {
  if (update.state === 'TASK_UNREACHABLE') return ''
  if (update.state === 'TASK_KILLED') {
    const cause = endCauseOfStep(taskStepAtUpdate(context, task, update))
    const saysMoreThanKilled = cause !== null && cause !== 'killed' && !VAGUE_CAUSES.has(cause)
    if (saysMoreThanKilled) return context.phrases.t(`end.${cause}`)
  }
  const report = statusReportOf(context, update)
  if (isHiddenByExercise(context.phrases, report)) return ''
  return reportText(context, task, report, latestHopOrdinal(context, update))
}

/** An update travels executor → agent → master → scheduler → the user's client. `messages` has each hop's ordinal. */
function latestHopOrdinal({ cursor }: OverviewContext, { messages }: TrackedUpdate): number {
  return ordinalsUntil(messages, cursor).at(-1) ?? cursor
}

export function taskStepAtUpdate(context: OverviewContext, task: Task, update: TrackedUpdate) {
  return taskStepAt(task, latestHopOrdinal(context, update))
}

/** Returns the status from the update's latest hop towards the scheduler, because the agent may add the reason. */
export function statusReportOf({ scan: { trace }, cursor }: OverviewContext, { messages }: TrackedUpdate): Report {
  // We leave out the hop to the client, because that is an event of Marathon, which lacks Mesos' status object.
  // `trace.stepOf` numbers the hops in their order; it has nothing to do with the steps of a task's history.
  const isMesosMessage = (ordinal: number): boolean => trace.stepOf(ordinal) < LAUNCH_STEP.updateToClient
  const latestOrdinal = ordinalsUntil(messages, cursor).findLast(isMesosMessage) as number
  const { update, status } = trace.body(latestOrdinal) as UpdateBody
  return (update?.status ?? status) as TaskStatus
}

/** Translates a Mesos task state: `TASK_LOST` becomes `lost`. */
export function mesosStateText({ phrases }: OverviewContext, state: string): string {
  return phrases.tOrEmpty(`state.${state}`) || state
}

/** The state, reason and message as Mesos sends them. */
export function quoteMesosStatus({ phrases }: OverviewContext, report: Report): string {
  const { state, reason, message } = report
  if (isHiddenByExercise(phrases, report)) return phrases.t('mesos.state', { what: state })
  const what = reason ? `${state} (${reason})` : state
  const text = message?.split('\n')[0]
  return text ? phrases.t('mesos.message', { what, message: text }) : phrases.t('mesos.state', { what })
}

export function quoteTaskEnd(context: OverviewContext, end: TaskEnd): string {
  return quoteMesosStatus(context, reportOfEnd(end))
}
