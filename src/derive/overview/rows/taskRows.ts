/**
 * Writes the texts for the rows of the Overview's sequence diagram that are about tasks: launches, status updates,
 * kills and failures. A row merges events of one kind (`plan.events`), and `TASK_ROWS` has the kinds with special
 * texts. A topic is a task's app or job, a step is one state in a task's history, and an ordinal is the index of a
 * trace record.
 *
 * Text keys begin with their place: `row.` is the label, `short.` the label on a phone, `head.` the caption's headline
 * and `tell.` a sentence under it. Texts are cached, unless they are marked `dependsOnLaterEvents`.
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { eventsUntil, ordinalsUntil, type OverviewContext, tasksOf } from '../context.ts'
import { endCauseOf, endCauseOfStep, instanceCountsAt, taskStepAt, versionCreatedBy } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { instanceCount, presentTexts, unique } from '../phrases.ts'
import { isKind, type TaskEventKind } from '../scan/eventKinds.ts'
import type { ChapterEvent, ChapterLog, Topic, TrackedUpdate } from '../scan/types.ts'
import {
  mesosStateText,
  notServingReason,
  quoteMesosStatus,
  quoteTaskEnd,
  statusReportOf,
  taskStepAtUpdate,
  updateCauseText,
} from './endings.ts'
import { lastEventOf } from './plan.ts'
import { type RowContext, type RowDescribers, type RowTexts, rowTexts } from './rowTexts.ts'
import { backoffText, unhealthyText } from './rules.ts'

const MAX_SAMPLED_UPDATES = 20

/** Whether the tasks of a row are old or new ones, in a chapter that replaces them. */
function ageOf({ chapter, firstEvent: { ordinal, task } }: RowContext): 'old' | 'new' | null {
  const version = versionCreatedBy(chapter, ordinal)
  if (!version || !task) return null
  const isKnownToMaster = taskStepAt(task, ordinal) !== undefined // If not, the task is only just being launched.
  return isKnownToMaster && task.version < version.number ? 'old' : 'new'
}

/** `what` names the row's tasks in a label, and `who` as the subject of a sentence. */
function textParams(context: RowContext) {
  const { phrases, tasks, firstEvent, scan } = context
  const [task] = tasks
  const isOneOfMany =
    task?.app &&
    instanceCount(tasks) === 1 &&
    (instanceCountsAt(scan.taskLog(task).topic, firstEvent.ordinal)?.wanted ?? 0) > 1
  return {
    what: phrases.tasks(tasks, ageOf(context)),
    who: isOneOfMany ? phrases.t('instancesOf', { count: 1, name: task.app }) : phrases.tasksAsSubject(tasks),
    agents: phrases.agentsOf(tasks),
    scheduler: phrases.framework(tasks[0]?.framework ?? ''),
    count: instanceCount(tasks),
    state: firstEvent.status ? mesosStateText(context, firstEvent.status.state) : '',
  }
}

/** For the kinds whose texts need only the tasks and their agents. */
export function plainTaskRow(context: RowContext<Exclude<TaskEventKind, keyof typeof TASK_ROWS>>): RowTexts {
  return rowTexts(context.phrases, context.kind, textParams(context))
}

function unhealthyRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent } = context
  const rule = unhealthyText(context, scan.taskLog(firstEvent.task as Task).topic, firstEvent.ordinal)
  return rowTexts(phrases, 'unhealthy', textParams(context), [rule])
}

/** A kill with its reason; in an upgrade, with the number of new instances that run. */
function killRow(context: RowContext<'kill'>): RowTexts {
  const { phrases, firstEvent, plan } = context
  const draft = rowTexts(phrases, 'kill', textParams(context))
  const task = firstEvent.task as Task
  const cause = endCauseOf(task, firstEvent.ordinal)
  if (cause === null || cause === 'killed') return draft
  const { running = 0, wanted = 0 } =
    instanceCountsAt(context.scan.taskLog(task).topic, lastEventOf(plan).ordinal) ?? {}
  const reason = phrases.t(`end.${cause}`)
  if (cause !== 'upgrade' || running === 0) return { ...draft, label: phrases.withDetail(draft.label, reason) }
  // The label shows the upgrade's progress, so the reason moves to the caption.
  return {
    ...draft,
    label: phrases.withDetail(draft.label, phrases.t('remark.replaced', { running, wanted })),
    caption: phrases.caption(draft.caption.headline, phrases.sentence(reason), ...draft.caption.sentences),
  }
}

function acceptRow(context: RowContext<'accept'>): RowTexts {
  const { phrases, tasks, scan, firstEvent } = context
  const amount = phrases.totalResources(tasks.map((task) => task.resources))
  return rowTexts(phrases, 'accept', textParams(context), [
    phrases.t('tell.accept', { amount, places: phrases.placement(tasks) }),
    firstEvent.ordinal === scan.firstAccept && phrases.t('tell.instance'),
  ])
}

/** Events without those of TASK_STARTING, which the tasks of a group report before their images are there. */
function progressUntil({ events }: ChapterLog, cursor: number): ChapterLog['events'] {
  return eventsUntil(events, cursor).filter(({ status }) => status?.state !== 'TASK_STARTING')
}

/** An agent pulls an image or fetches files: with the time that it took, once the tasks have moved on. */
function pullRow(context: RowContext<'pull' | 'fetch'>): RowTexts {
  const { phrases, scan, chapter, tasks, firstEvent, cursor, plan } = context
  const ofOwnTasks = progressUntil(chapter, cursor).filter(({ task }) => task && tasks.includes(task))
  // The launches and pulls of the row's other tasks may follow its first event too.
  const afterPull = ofOwnTasks.filter(
    ({ ordinal, kind }) => ordinal > firstEvent.ordinal && !isKind(kind, plan.kind, 'launch'),
  )
  const count = unique(tasks.map(({ agent }) => agent)).length
  const params = { ...textParams(context), image: tasks[0]?.image ?? '', count }
  const texts = { ...rowTexts(phrases, context.kind, params), dependsOnLaterEvents: true }
  // A pull ends with its task's next event. The list is reversed so that the map keeps the earliest one per task.
  const endOrdinals = new Map(afterPull.toReversed().map(({ task, ordinal }) => [task, ordinal]))
  if (endOrdinals.size < tasks.length) return texts
  const durationsMs = [...endOrdinals.values()].map((end) => scan.timeOf(end) - scan.timeOf(firstEvent.ordinal))
  const [least, most] = [phrases.duration(Math.min(...durationsMs)), phrases.duration(Math.max(...durationsMs))]
  const label = phrases.withDetail(texts.label, least === most ? most : phrases.t('range', { least, most }))
  const ledOnlyToFailures = afterPull.every(({ status }) => status?.state === 'TASK_FAILED')
  return { ...texts, label, isTrouble: ledOnlyToFailures }
}

/** `agent-3 is still pulling nginx: 3 s so far.`, if the newest event of any task is the pull of its image. */
export function stillPullingText({ phrases, cursor, scan, chapter }: OverviewContext): string | false {
  if (!chapter.events.some(({ kind }) => kind === 'pull')) return false
  const newest = new Map(progressUntil(chapter, cursor).map((event) => [event.task, event]))
  const pulls = [...newest.values()].filter(({ kind }) => kind === 'pull')
  const tasks = tasksOf(pulls).filter((one) => taskStepAt(one, cursor)?.state === 'launching')
  const agents = tasks.map(({ agent }) => agent)
  const [task] = tasks
  if (!task) return false
  const time = phrases.duration(scan.timeOf(cursor) - scan.timeOf(newest.get(task)?.ordinal ?? cursor))
  const params = { agents: phrases.agents(agents), image: task.image ?? '', count: new Set(agents).size, time }
  return phrases.t('tell.stillPulling', params)
}

/** Whether somebody wanted the end that a status update reports. */
function isPlanned(context: OverviewContext, { task, status: update }: ChapterEvent): boolean {
  const step = task && update && taskStepAtUpdate(context, task, update)
  if (step?.state === 'ended') return step.end.planned
  // The update has not reached the master, so the history has no verdict yet. An app is not meant to finish.
  if (update?.state === 'TASK_FINISHED') return task?.workload.kind !== 'app'
  const isKilledForOwnFault = step?.state === 'unhealthy' || /^(?:health|overdue)$/.test(endCauseOfStep(step) ?? '')
  return update?.state === 'TASK_KILLED' && !isKilledForOwnFault
}

/** An update about a task that is on its way or runs. */
function activeStatusRow(context: RowContext, { state, messages }: TrackedUpdate): RowTexts {
  const { phrases, scan, firstEvent, cursor } = context
  const params = textParams(context)
  const headline = scan.isSentToScheduler(messages, cursor)
    ? phrases.tOrEmpty(`head.${state}`, params) || phrases.t('head.status', params)
    : phrases.t('head.reported', params)
  // The master itself reports the tasks of an agent that is back.
  const isFromMaster = scan.trace.stepOf(firstEvent.ordinal) === LAUNCH_STEP.updateToScheduler
  const explanation = phrases.tOrEmpty(isFromMaster ? 'tell.back' : `tell.${state}`, params)
  const mentionsSlowerTasks = state === 'TASK_RUNNING'
  return {
    label: phrases.t('row.statusOn', params),
    shortLabel: phrases.t('row.status', params),
    caption: phrases.caption(headline, mentionsSlowerTasks && stillPullingText(context), explanation),
    dependsOnLaterEvents: mentionsSlowerTasks,
  }
}

/** The distinct causes of a row's updates. A row may merge thousands, so we look at only the first ones. */
function causesText(context: RowContext): string {
  const sample = context.plan.events.slice(0, MAX_SAMPLED_UPDATES)
  const causes = sample.map(({ task, status }) => task && status && updateCauseText(context, task, status))
  return context.phrases.truncatedList(unique(presentTexts(causes)))
}

/** An update about a task that has ended or is out of reach. */
function endStatusRow(context: RowContext, update: TrackedUpdate): RowTexts {
  const { phrases, scan, firstEvent, cursor } = context
  const { state, messages } = update
  const params = textParams(context)
  const defaultHeadline = phrases.t(scan.isSentToScheduler(messages, cursor) ? 'head.status' : 'head.reported', params)
  const caption = phrases.caption(
    phrases.tOrEmpty(`head.${state}`, params) || defaultHeadline,
    quoteMesosStatus(context, statusReportOf(context, update)),
    phrases.tOrEmpty(`tell.${state}`, params) || (isTerminal(state) && phrases.t('tell.ended')),
  )
  const [label, causes] = [phrases.t('row.status', params), causesText(context)]
  if (!isPlanned(context, firstEvent))
    return { label: phrases.withDetail(label, causes), shortLabel: causes, caption, isTrouble: true }
  // The row of an earlier kill has already given the cause.
  const killMessages = scan.taskLog(firstEvent.task as Task).killMessages ?? []
  const hasKillRow = ordinalsUntil(killMessages, firstEvent.ordinal).length > 0
  return { label: hasKillRow ? label : phrases.withDetail(label, causes), shortLabel: label, caption }
}

function statusRow(context: RowContext<'status'>): RowTexts {
  const update = context.firstEvent.status as TrackedUpdate
  const isActive = /^TASK_(?:STAGING|STARTING|RUNNING|KILLING)$/.test(update.state)
  return isActive ? activeStatusRow(context, update) : endStatusRow(context, update)
}

/** A launch that fails after an earlier one, with the time between them. */
function failedAgainRow(context: RowContext): RowTexts {
  const { phrases, firstEvent, chapter, scan } = context
  const task = firstEvent.task as Task
  const step = taskStepAt(task, firstEvent.ordinal)
  const name = phrases.topicName(scan.taskLog(task).topic)
  const backoff = eventsUntil(chapter.events, task.acceptOrdinal).findLast(({ kind }) => kind === 'backoff')
  const delayMs = backoff ? scan.delayMs(backoff.ordinal) : 0
  const offerWaitMs = backoff ? scan.timeOf(task.acceptOrdinal) - scan.timeOf(backoff.ordinal) - delayMs : 0
  const times = { time: phrases.duration(delayMs), more: phrases.duration(offerWaitMs) }
  // After the backoff, a wait for an offer below 100 ms is not worth a mention.
  const waitText = delayMs > 0 && phrases.t(offerWaitMs >= 100 ? 'tell.failedAgain.offer' : 'tell.failedAgain', times)
  const report = step?.state === 'ended' && quoteTaskEnd(context, step.end)
  return rowTexts(phrases, 'failedAgain', { name, cause: notServingReason(context, task, step) }, [waitText, report])
}

function backoffRow(context: RowContext): RowTexts {
  const { phrases, scan, plan, chapter } = context
  const topic = chapter.topic as Topic
  const timerOrdinal = lastEventOf(plan).ordinal
  const params = { scheduler: phrases.framework(topic.framework), time: phrases.duration(scan.delayMs(timerOrdinal)) }
  return rowTexts(phrases, 'backoff', params, [phrases.t('tell.backoff'), backoffText(context, topic, timerOrdinal)])
}

export const TASK_ROWS = {
  accept: acceptRow,
  kill: killRow,
  pull: pullRow,
  fetch: pullRow,
  status: statusRow,
  failedAgain: failedAgainRow,
  backoff: backoffRow,
  unhealthy: unhealthyRow,
  // The results of Mesos' health checks are status updates. They use the texts of Marathon's own checks.
  healthFails: unhealthyRow,
  health: (context) => rowTexts(context.phrases, 'healthy', textParams(context)),
} satisfies RowDescribers
