/**
 * Writes the texts for a row of status updates in the Overview's sequence diagram: a label (text keys `row.*`), and a
 * caption with a headline (`head.*`) and sentences (`tell.*`). One row merges updates with the same state.
 *
 * An update travels from the executor over the agent and the master to the scheduler, in one message for each hop.
 * The texts depend on how far it has got at the playback position (`cursor`), which is an ordinal: the index of a
 * record in the run's trace. Each of a row's events has one task and one update.
 */
import type { Task } from '#facts/history/types.ts'
import { whyText } from '../../text/whyText.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { ordinalsUntil } from '#facts/history/steps.ts'
import type { OverviewContext } from '../context.ts'
import { unique } from '#base/collections.ts'
import { nonEmptyTexts } from '../../text/phrases.ts'
import { hadDiedWhileUnreachable } from '#facts/history/instances.ts'
import type { ChapterEvent, TrackedUpdate } from '../scan/types.ts'
import { quoteMesosStatus } from '../endWording.ts'
import { statusReportOf, taskStepAtUpdate, updateCauseText } from './endings.ts'
import { stillPullingText } from './pullRows.ts'
import { type RowContext, rowTexts, type RowTexts } from './rowTexts.ts'
import { isLaunchOnLostHost } from './similarEvents.ts'
import { partOfRowsApp, taskTextParams } from './taskRows.ts'
import { instanceCount } from '#facts/history/census.ts'

const ACTIVE_STATES = new Set(['TASK_STAGING', 'TASK_STARTING', 'TASK_RUNNING', 'TASK_KILLING'])
const MAX_SAMPLED_UPDATES = 20

export function statusRow(context: RowContext<'status'>): RowTexts {
  const update = context.firstEvent.update as TrackedUpdate
  return ACTIVE_STATES.has(update.state) ? activeStatusRow(context, update) : inactiveStatusRow(context, update)
}

/** An update about a task that is being launched, runs or is being killed. */
function activeStatusRow(context: RowContext, update: TrackedUpdate): RowTexts {
  const { phrases, scan, cursor } = context
  const { state, messages } = update
  const params = taskTextParams(context)
  const headline = scan.reachesScheduler(messages, cursor)
    ? phrases.tOrEmpty(`head.${state}`, params) || phrases.t('head.status', params) // "… is up", or a generic text
    : phrases.t('head.reported', params) // "…, but Marathon has not heard yet"
  // If the first hop goes to the scheduler, the master has made the update itself.
  const isFromMaster = update.firstHop === 'toScheduler'
  const explanation = isFromMaster ? masterUpdateRemark(context, update) : phrases.tOrEmpty(`tell.${state}`, params)
  // The caption may add that another task still pulls its image. That changes later, so the text must not be cached.
  const mayMentionImagePulls = state === 'TASK_RUNNING'
  // Names the agents. It also heads the updates of a large round, which go to many schedulers.
  const label = phrases.t('row.statusOn', params)
  const agentCount = context.chapter.isHostGroup ? unique(context.tasks.map(({ agent }) => agent)).length : 1
  const isReport = agentCount > 1 && statusReportOf(context, update).reason?.endsWith('_REREGISTERED')
  return {
    label,
    drawnLabel: isReport
      ? phrases.t('short.reported', { agents: params.agents, count: context.tasks.length })
      : phrases.t('row.status', params),
    caption: phrases.caption(
      context.chapter.isLargeRound ? label : headline,
      mayMentionImagePulls && stillPullingText(context),
      explanation,
    ),
    dependsOnLaterEvents: mayMentionImagePulls,
  }
}

/** An update is stuck behind an earlier one, unless the master or the scheduler is missing. */
export function unheardRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent } = context
  const { framework } = firstEvent.task as Task
  const outage = schedulerDisconnectionCause(scan.traceMomentAt(firstEvent.ordinal), framework)
  const reason = outage ? whyText(phrases.words, outage.why, outage.facts, framework) : phrases.t('tell.unheard')
  return rowTexts(phrases, 'unheard', taskTextParams(context), [reason])
}

/** The master repeats a state that the scheduler has been sent before. */
export function confirmRow(context: RowContext): RowTexts {
  const update = context.firstEvent.update as TrackedUpdate
  return rowTexts(context.phrases, 'confirm', taskTextParams(context), [masterUpdateRemark(context, update)])
}

/** Why the master sends an update of its own; empty if its reason does not say. */
function masterUpdateRemark(context: RowContext, update: TrackedUpdate): string {
  const reason = statusReportOf(context, update).reason ?? ''
  if (reason === 'REASON_RECONCILIATION') return context.phrases.t('tell.confirm')
  return reason.endsWith('_REREGISTERED') ? context.phrases.t('tell.back') : ''
}

/** An update about a task that has ended or is out of reach. */
function inactiveStatusRow(context: RowContext, update: TrackedUpdate): RowTexts {
  const { phrases, scan, firstEvent, cursor } = context
  const { state, messages } = update
  const part = partOfRowsApp(context)
  const all = taskTextParams(context)
  // A headline has no room for both the app's total and several agents.
  const hasRoom = state === 'TASK_KILLED' || context.tasks.every(({ agent }) => agent === firstEvent.task?.agent)
  const params = part && hasRoom ? { ...all, who: part } : all
  const report = statusReportOf(context, update)
  // Of the reasons for TASK_LOST, only the loss of the agent leaves open whether the process runs.
  const mayBeRunning =
    state !== 'TASK_LOST' || /^REASON_(?:SLAVE|AGENT)_(?:REMOVED|DISCONNECTED)$/.test(report.reason ?? '')
  // A specific headline, such as "… failed on agent-1", is shown at once, even before the scheduler hears of the end.
  const specificHeadline = phrases.tOrEmpty(`head.${state}`, params)
  const learnedKey = params === all ? 'head.status' : 'result.tasks'
  const genericHeadline = phrases.t(scan.reachesScheduler(messages, cursor) ? learnedKey : 'head.reported', params)
  const caption = phrases.caption(
    specificHeadline || genericHeadline,
    quoteMesosStatus(context.phrases, report),
    mayBeRunning && phrases.tOrEmpty(`tell.${state}`, params),
  )
  // The master has refused the launch. "Lost" would suggest that a running task has ended.
  const isRefused = context.plan.events.every(
    (one) => one.update && statusReportOf(context, one.update).reason === 'REASON_INVALID_OFFERS',
  )
  const plainLabel = phrases.t('row.status', isRefused ? { ...params, state: phrases.t('notLaunched') } : params)
  const causes = causesText(context)
  const labelWithCauses = phrases.withDetail(plainLabel, causes)
  if (state === 'TASK_FAILED' && context.plan.events.every(hadDiedWhileUnreachable)) {
    const { app, workload } = firstEvent.task as Task
    const isOneApp = app !== '' && context.tasks.every((task) => task.workload === workload)
    const drawnLabel = phrases.t(isOneApp ? 'short.hadDied.app' : 'short.hadDied', {
      ...all,
      name: phrases.nameOf(workload),
    })
    return { label: labelWithCauses, drawnLabel, caption: { ...caption, headline: drawnLabel }, isTrouble: true }
  }
  if (isLaunchOnLostHost(scan, firstEvent) && !phrases.words.hidesCauses) {
    const label = phrases.withDetail(plainLabel, phrases.t('remark.lostHost', all))
    const sentences = [phrases.t('tell.lostHost', all)]
    return { label, shortLabel: plainLabel, caption: { ...caption, sentences }, isTrouble: true }
  }
  if (!isPlannedEnd(context, firstEvent))
    return { label: labelWithCauses, shortLabel: causes, caption, isTrouble: true }
  // If the task was killed before this update, the row of that kill has given the cause already.
  const killOrdinals = scan.taskLog(firstEvent.task as Task).killOrdinals ?? []
  const hasKillRow = ordinalsUntil(killOrdinals, firstEvent.ordinal).length > 0
  return { label: hasKillRow ? plainLabel : labelWithCauses, shortLabel: plainLabel, caption }
}

/** The distinct causes of a row's updates. A row may merge thousands, so we look at only the first ones. */
function causesText(context: RowContext): string {
  const sample = context.plan.events.slice(0, MAX_SAMPLED_UPDATES)
  const count = instanceCount(context.tasks)
  const causes = sample.map(({ task, update }) => task && update && updateCauseText(context, task, update, count))
  return context.phrases.truncatedList(unique(nonEmptyTexts(causes)))
}

/** Whether the task was meant to end, as in a scale-down or when a job is done. */
function isPlannedEnd(context: OverviewContext, { task, update }: ChapterEvent): boolean {
  // The master's view of the task, which has the end only if the update has arrived there.
  const masterView = task && update && taskStepAtUpdate(context, task, update)
  if (masterView?.state === 'ended') return masterView.end.planned
  // The update has not reached the master, so we judge by its state. A job's task should finish, an app's should not.
  if (update?.state === 'TASK_FINISHED') return task?.workload.kind !== 'app'
  if (update?.state !== 'TASK_KILLED') return false
  // A kill is planned unless the task has failed its health check, or its launch took too long (`overdue`).
  const killReason = masterView?.stopping
  return masterView?.state !== 'unhealthy' && killReason !== 'health' && killReason !== 'overdue'
}
