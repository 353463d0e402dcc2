/**
 * Writes the texts for a row of status updates in the Overview's sequence diagram. The row merges updates with the same
 * state (`plan.events`). The texts `row.*` are labels, `head.*` the headlines of captions, and `tell.*` their
 * sentences.
 *
 * An update travels from the executor over the agent and the master to the scheduler; `messages` has a trace record
 * for each hop. The default headline is `head.reported`, and becomes `head.status` once the playback position
 * (`cursor`) reaches the last hop. Some states have a headline of their own, `head.STATE`.
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { ordinalsUntil, type OverviewContext, unique } from '../context.ts'
import { endCauseOfStep } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { nonEmptyTexts } from '../phrases.ts'
import type { ChapterEvent, TrackedUpdate } from '../scan/types.ts'
import { quoteMesosStatus, statusReportOf, taskStepAtUpdate, updateCauseText } from './endings.ts'
import { stillPullingText } from './pullRows.ts'
import type { RowContext, RowTexts } from './rowTexts.ts'
import { taskTextParams } from './taskRows.ts'

const MAX_SAMPLED_UPDATES = 20

export function statusRow(context: RowContext<'status'>): RowTexts {
  const update = context.firstEvent.update as TrackedUpdate
  const isActive = /^TASK_(?:STAGING|STARTING|RUNNING|KILLING)$/.test(update.state)
  return isActive ? activeStatusRow(context, update) : endStatusRow(context, update)
}

/** An update about a task that is being launched, runs or is being killed. */
function activeStatusRow(context: RowContext, { state, messages }: TrackedUpdate): RowTexts {
  const { phrases, scan, firstEvent, cursor } = context
  const params = taskTextParams(context)
  const headline = scan.isSentToScheduler(messages, cursor)
    ? phrases.tOrEmpty(`head.${state}`, params) || phrases.t('head.status', params)
    : phrases.t('head.reported', params)
  // An update that begins with the hop to the scheduler is the master's own: it reports the tasks of a returned agent.
  const isFromMaster = scan.trace.stepOf(firstEvent.ordinal) === LAUNCH_STEP.updateToScheduler
  const explanation = phrases.tOrEmpty(isFromMaster ? 'tell.back' : `tell.${state}`, params)
  const mentionsOngoingPulls = state === 'TASK_RUNNING'
  return {
    label: phrases.t('row.statusOn', params),
    shortLabel: phrases.t('row.status', params),
    caption: phrases.caption(headline, mentionsOngoingPulls && stillPullingText(context), explanation),
    dependsOnLaterEvents: mentionsOngoingPulls,
  }
}

/** An update about a task that has ended or is out of reach. */
function endStatusRow(context: RowContext, update: TrackedUpdate): RowTexts {
  const { phrases, scan, firstEvent, cursor } = context
  const { state, messages } = update
  const params = taskTextParams(context)
  const defaultHeadline = phrases.t(scan.isSentToScheduler(messages, cursor) ? 'head.status' : 'head.reported', params)
  const caption = phrases.caption(
    phrases.tOrEmpty(`head.${state}`, params) || defaultHeadline,
    quoteMesosStatus(context, statusReportOf(context, update)),
    phrases.tOrEmpty(`tell.${state}`, params) || (isTerminal(state) && phrases.t('tell.ended')),
  )
  const [label, causes] = [phrases.t('row.status', params), causesText(context)]
  if (!isPlannedEnd(context, firstEvent))
    return { label: phrases.withDetail(label, causes), shortLabel: causes, caption, isTrouble: true }
  // The row of an earlier kill has already given the cause, so this label omits it.
  const killOrdinals = scan.taskLog(firstEvent.task as Task).killOrdinals ?? []
  const hasKillRow = ordinalsUntil(killOrdinals, firstEvent.ordinal).length > 0
  return { label: hasKillRow ? label : phrases.withDetail(label, causes), shortLabel: label, caption }
}

/** The distinct causes of a row's updates. A row may merge thousands, so we look at only the first ones. */
function causesText(context: RowContext): string {
  const sample = context.plan.events.slice(0, MAX_SAMPLED_UPDATES)
  const causes = sample.map(({ task, update }) => task && update && updateCauseText(context, task, update))
  return context.phrases.truncatedList(unique(nonEmptyTexts(causes)))
}

/** Whether somebody wanted the end that a status update reports. */
function isPlannedEnd(context: OverviewContext, { task, update }: ChapterEvent): boolean {
  const masterView = task && update && taskStepAtUpdate(context, task, update)
  if (masterView?.state === 'ended') return masterView.end.planned
  // The update has not reached the master, so we judge by its state. Only an app's tasks are not meant to finish.
  if (update?.state === 'TASK_FINISHED') return task?.workload.kind !== 'app'
  const hasFailed = masterView?.state === 'unhealthy' || /^(?:health|overdue)$/.test(endCauseOfStep(masterView) ?? '')
  return update?.state === 'TASK_KILLED' && !hasFailed
}
