/**
 * Writes the texts for the rows of the Overview's sequence diagram that are about tasks: launches, status updates,
 * kills and failures. A row merges events of one kind (`plan.events`), and `TASK_ROWS` maps each kind to its function.
 * A topic is a task's app or job, a step is one state in a task's history, and an ordinal is the index of a trace
 * record.
 *
 * Text keys begin with their place: `row.` is the label, `short.` the label on a phone, `head.` the caption's headline
 * and `tell.` a sentence under it.
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { eventsUntil, ordinalsUntil, type OverviewContext } from '../context.ts'
import { endCauseOf, endCauseOfStep, instanceCountsAt, taskStepAt, versionCreatedBy } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { instanceCount, presentTexts, unique } from '../phrases.ts'
import { EVENT_TRAITS, type TaskEventKind } from '../scan/eventKinds.ts'
import type { ChapterEvent, ChapterLog, TrackedUpdate } from '../scan/types.ts'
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
import type { RowContext, RowDescribers, RowTexts } from './rowTexts.ts'
import { backoffText, unhealthyText } from './rules.ts'

const MAX_SAMPLED_UPDATES = 20

/** Kinds whose texts need only the tasks and their agents. */
type PlainKind = Exclude<
  TaskEventKind,
  'pull' | 'fetch' | 'status' | 'health' | 'healthFails' | 'backoff' | 'failedAgain'
>

/** Whether the tasks of a row are old or new ones, in a chapter that replaces them. */
function ageOf({ chapter, firstEvent: { ordinal, task } }: RowContext): 'old' | 'new' | null {
  const version = versionCreatedBy(chapter, ordinal)
  if (!version || !task) return null
  return taskStepAt(task, ordinal) && task.version < version.number ? 'old' : 'new'
}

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

function plainRow(context: RowContext<PlainKind>, more: Partial<RowTexts> = {}): RowTexts {
  const { phrases, kind } = context
  const params = textParams(context)
  const label = phrases.t(`row.${kind}`, params)
  const rule =
    kind === 'unhealthy'
      ? unhealthyText(context, context.scan.taskLog(context.tasks[0] as Task).topic, context.firstEvent.ordinal)
      : phrases.tOrEmpty(`tell.${kind}`, params)
  const caption = phrases.caption(phrases.t(`head.${kind}`, params), rule)
  const isTrouble = EVENT_TRAITS[kind].isTrouble ?? false
  return { label, shortLabel: phrases.tOrEmpty(`short.${kind}`, params), caption, isTrouble, ...more }
}

/** A kill with its reason; in an upgrade, with the number of new instances that run. */
function killRow(context: RowContext<'kill'>): RowTexts {
  const { phrases, firstEvent, plan } = context
  const draft = plainRow(context)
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
  const params = textParams(context)
  const resources = tasks.map((task) => task.resources)
  const isFirst = firstEvent.ordinal === scan.firstAccept
  return plainRow(context, {
    caption: phrases.caption(
      phrases.t('head.accept', params),
      phrases.t('tell.accept', { amount: phrases.totalResources(resources), places: phrases.placement(tasks) }),
      isFirst && phrases.t('tell.instance'),
    ),
  })
}

/** Events without those of TASK_STARTING, which the tasks of a group report before their images are there. */
function progressUntil({ events }: ChapterLog, cursor: number): ChapterLog['events'] {
  return eventsUntil(events, cursor).filter(({ status }) => status?.state !== 'TASK_STARTING')
}

/** An agent pulls an image or fetches files: with the time that it took, once the tasks have moved on. */
function pullRow(context: RowContext<'pull' | 'fetch'>): RowTexts {
  const { phrases, scan, chapter, tasks, firstEvent, cursor, plan } = context
  const next = progressUntil(chapter, cursor).filter(
    ({ ordinal, task, kind }) =>
      ordinal > firstEvent.ordinal && task && kind !== plan.kind && kind !== 'launch' && tasks.includes(task),
  )
  const params = {
    ...textParams(context),
    image: tasks[0]?.image ?? '',
    count: new Set(tasks.map(({ agent }) => agent)).size,
  }
  const isOver = new Set(next.map(({ task }) => task)).size === tasks.length
  // A pull ends with its task's next event. The list is reversed so that the map keeps the earliest one per task.
  const durationsMs = [
    ...new Map(
      next.toReversed().map(({ task, ordinal }) => [task, scan.timeOf(ordinal) - scan.timeOf(firstEvent.ordinal)]),
    ).values(),
  ]
  const label = phrases.t(`row.${context.kind}`, params)
  const [least, most] = [phrases.duration(Math.min(...durationsMs)), phrases.duration(Math.max(...durationsMs))]
  const time = least === most ? most : phrases.t('range', { least, most })
  const caption = phrases.caption(phrases.t(`head.${context.kind}`), phrases.t(`tell.${context.kind}`))
  return {
    label: isOver ? phrases.withDetail(label, time) : label,
    caption,
    lane: 'agents',
    dependsOnLaterEvents: true,
    isTrouble: isOver && next.every(({ status }) => status?.state === 'TASK_FAILED'),
  }
}

/** `agent-3 is still pulling nginx: 3 s so far.`, if the newest event of any task is the pull of its image. */
export function stillPullingText({ phrases, cursor, scan }: OverviewContext, chapter: ChapterLog): string | false {
  if (!chapter.events.some(({ kind }) => kind === 'pull')) return false
  const newest = new Map(
    progressUntil(chapter, cursor).flatMap((event) => (event.task ? [[event.task, event] as const] : [])),
  )
  const tasks = [...newest].flatMap(([one, { kind }]) =>
    kind === 'pull' && taskStepAt(one, cursor)?.state === 'launching' ? [one] : [],
  )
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
  if (update?.state === 'TASK_FINISHED') return task?.workload.kind !== 'app'
  return (
    update?.state === 'TASK_KILLED' &&
    step?.state !== 'unhealthy' &&
    !/^(?:health|overdue)$/.test(endCauseOfStep(step) ?? '')
  )
}

/** An update about a task that is on its way or runs. */
function activeStatusRow(context: RowContext, { state, messages }: TrackedUpdate): RowTexts {
  const { phrases, scan, chapter, firstEvent, cursor } = context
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
    caption: phrases.caption(headline, mentionsSlowerTasks && stillPullingText(context, chapter), explanation),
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
  const label = phrases.t('row.failedAgain', {
    name: phrases.topicName(scan.taskLog(task).topic),
    cause: notServingReason(context, task, step),
  })
  const timerOrdinal = eventsUntil(chapter.events, task.accepted).findLast(({ kind }) => kind === 'backoff')?.ordinal
  const delayMs = timerOrdinal === undefined ? 0 : context.scan.delayMs(timerOrdinal)
  const offerMs = timerOrdinal === undefined ? 0 : scan.timeOf(task.accepted) - scan.timeOf(timerOrdinal) - delayMs
  const times = { time: phrases.duration(delayMs), more: phrases.duration(offerMs) }
  // `offerMs` is the wait for an offer after the backoff. Below 100 ms it is not worth a mention.
  const waited = delayMs > 0 && phrases.t(offerMs >= 100 ? 'tell.failedAgain.offer' : 'tell.failedAgain', times)
  const report = step?.state === 'ended' && quoteTaskEnd(context, step.end)
  const lane = `framework:${task.framework}` as const
  return { label, caption: phrases.caption(phrases.t('head.failedAgain'), waited, report), lane, isTrouble: true }
}

function backoffRow(context: RowContext): RowTexts {
  const { phrases, plan, chapter } = context
  const timerOrdinal = lastEventOf(plan).ordinal
  const framework = chapter.topic?.framework ?? ''
  const label = phrases.t('row.backoff', {
    scheduler: phrases.framework(framework),
    time: phrases.duration(context.scan.delayMs(timerOrdinal)),
  })
  const rule = chapter.topic !== null && backoffText(context, chapter.topic, timerOrdinal)
  const caption = phrases.caption(
    phrases.t('head.backoff', { scheduler: phrases.framework(framework) }),
    phrases.t('tell.backoff'),
    rule,
  )
  return { label, caption, lane: `framework:${framework}` }
}

// A row without an arrow stands on a lifeline (lane).
const onScheduler = (context: RowContext<PlainKind>): RowTexts =>
  plainRow(context, { lane: `framework:${context.tasks[0]?.framework ?? ''}` })
const onAgent = (context: RowContext<PlainKind>): RowTexts => plainRow(context, { lane: 'agents' })
const onExecutor = (context: RowContext<PlainKind>): RowTexts => plainRow(context, { lane: 'executors' })

export const TASK_ROWS: RowDescribers<TaskEventKind> = {
  accept: acceptRow,
  launch: plainRow,
  start: plainRow,
  kill: killRow,
  killAgain: plainRow,
  reloadCommand: plainRow,
  restartCommand: plainRow,
  pull: pullRow,
  fetch: pullRow,
  status: statusRow,
  resend: plainRow,
  report: plainRow,
  confirm: plainRow,
  // The results of Mesos' health checks are status updates. They use the texts of Marathon's own checks.
  health: (context) => plainRow({ ...context, kind: 'healthy' }),
  healthFails: (context) => plainRow({ ...context, kind: 'unhealthy' }),
  failedAgain: failedAgainRow,
  backoff: backoffRow,
  healthy: onScheduler,
  unhealthy: onScheduler,
  removedWith: plainRow,
  unheard: onAgent,
  destroyed: onAgent,
  download: onExecutor,
  orphan: onExecutor,
  daemonAsked: onExecutor,
  daemonStarts: onExecutor,
  daemonStops: onExecutor,
  daemonReloads: onExecutor,
  processExits: onExecutor,
  sigkill: onExecutor,
}
