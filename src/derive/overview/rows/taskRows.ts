/**
 * Writes the label and the caption of the rows in the Overview's sequence diagram that are about tasks: launches,
 * status updates, kills and failures. A row merges events of one kind (`plan.events`), of which `first` is the
 * earliest. `TASK_ROWS` maps each kind to its function. An event's `at` is the index of its trace record.
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { type OverviewContext, eventsUntil } from '../context.ts'
import { endCauseOfStep, instanceCountsAt, versionCreatedBy, taskStepAt } from '../facts.ts'
import { oneTaskPerInstance } from '../phrases.ts'
import { type TaskEventKind, EVENT_TRAITS } from '../scan/eventKinds.ts'
import type { ChapterLog, ChapterEvent, TrackedUpdate } from '../scan/types.ts'
import type { RowTexts, RowDescribers, RowContext } from './rowTexts.ts'
import {
  updateCauseText,
  quoteMesosStatus,
  statusReportOf,
  mesosStateText,
  notServingReason,
  taskStepAtUpdate,
} from './endings.ts'
import { backoffText, unhealthyText } from './rules.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

/** Kinds whose texts need only the tasks and their agents. */
type PlainKind = Exclude<
  TaskEventKind,
  'pull' | 'fetch' | 'status' | 'health' | 'healthFails' | 'backoff' | 'failedAgain'
>

/** Whether the tasks of a row are old or new ones, in a chapter that replaces them. */
function ageOf({ chapter, first: { at, task } }: RowContext): 'old' | 'new' | null {
  const version = versionCreatedBy(chapter, at)
  if (!version || !task) return null
  return taskStepAt(task, at) && task.version < version.number ? 'old' : 'new'
}

function textParams(context: RowContext) {
  const { phrases, tasks, first, scan } = context
  const [task] = tasks
  const isOneOfMany =
    task?.app &&
    oneTaskPerInstance(tasks).length === 1 &&
    (instanceCountsAt(scan.taskLog(task).topic, first.at)?.wanted ?? 0) > 1
  return {
    what: phrases.tasks(tasks, ageOf(context)),
    who: isOneOfMany ? phrases.t('instancesOf', { count: 1, name: task.app }) : phrases.tasksAsSubject(tasks),
    agents: phrases.agentsOf(tasks),
    scheduler: phrases.framework(tasks[0]?.framework ?? ''),
    count: oneTaskPerInstance(tasks).length,
    state: first.status ? mesosStateText(context, first.status.state) : '',
  }
}

function plainRow(context: RowContext<PlainKind>, more: Partial<RowTexts> = {}): RowTexts {
  const { phrases, kind } = context
  const params = textParams(context)
  const label = phrases.t(`row.${kind}`, params)
  const rule =
    kind === 'unhealthy'
      ? unhealthyText(context, context.scan.taskLog(context.tasks[0] as Task).topic, context.first.at)
      : phrases.optional(`tell.${kind}`, params)
  const caption = phrases.caption(phrases.t(`head.${kind}`, params), rule)
  const isTrouble = EVENT_TRAITS[kind].isTrouble ?? false
  return { label, shortLabel: phrases.optional(`short.${kind}`, params), caption, isTrouble, ...more }
}

/** A kill with its reason; in an upgrade, with the number of new instances that run. */
function killRow(context: RowContext<'kill'>): RowTexts {
  const { phrases, first, plan } = context
  const draft = plainRow(context)
  const task = first.task as Task
  const step = taskStepAt(task, first.at)
  const cause = endCauseOfStep(step)
  if (cause === null || cause === 'killed') return draft
  const { running = 0, wanted = 0 } =
    instanceCountsAt(context.scan.taskLog(task).topic, (plan.events.at(-1) as ChapterEvent).at) ?? {}
  const reason = phrases.t(`end.${cause}`)
  const brief = cause === 'upgrade' && running > 0 ? phrases.t('remark.replaced', { running, wanted }) : reason
  const why = brief !== reason && phrases.sentence(reason)
  const caption = phrases.caption(draft.caption.headline, why, ...draft.caption.sentences)
  return { ...draft, label: draft.label + phrases.words.colon + brief, caption }
}

function acceptRow(context: RowContext<'accept'>): RowTexts {
  const { phrases, tasks, scan, first } = context
  const params = textParams(context)
  const resources = tasks.map((task) => task.resources)
  const isFirst = first.at === scan.firstAccept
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
  const { phrases, scan, chapter, tasks, first, cursor, plan } = context
  const next = progressUntil(chapter, cursor).filter(
    ({ at, task, kind }) => at > first.at && task && kind !== plan.kind && kind !== 'launch' && tasks.includes(task),
  )
  const params = {
    ...textParams(context),
    image: tasks[0]?.image ?? '',
    count: new Set(tasks.map(({ agent }) => agent)).size,
  }
  const isOver = new Set(next.map(({ task }) => task)).size === tasks.length
  // A pull ends with its task's next event. The list is reversed so that the map keeps the earliest one per task.
  const durationsMs = [
    ...new Map(next.toReversed().map(({ task, at }) => [task, scan.timeOf(at) - scan.timeOf(first.at)])).values(),
  ]
  const label = phrases.t(`row.${context.kind}`, params)
  const [least, most] = [phrases.duration(Math.min(...durationsMs)), phrases.duration(Math.max(...durationsMs))]
  const time = least === most ? most : phrases.t('range', { least, most })
  const caption = phrases.caption(phrases.t(`head.${context.kind}`), phrases.t(`tell.${context.kind}`))
  return {
    label: isOver ? label + phrases.words.colon + time : label,
    caption,
    lane: 'agents',
    isTrouble: isOver && next.every(({ status }) => status?.state === 'TASK_FAILED'),
  }
}

/** `agent-3 is still pulling nginx: 3 s so far.`, if the newest event of any task is the pull of its image. */
export function stillPullingText({ phrases, cursor, scan }: OverviewContext, chapter: ChapterLog): string | false {
  if (!chapter.events.some(({ kind }) => kind === 'pull')) return false
  const newest = new Map(
    progressUntil(chapter, cursor).flatMap((event) => (event.task ? [[event.task, event] as const] : [])),
  )
  const tasks = [...newest].flatMap(([task, { kind }]) =>
    kind === 'pull' && taskStepAt(task, cursor)?.state === 'launching' ? [task] : [],
  )
  const agents = tasks.map(({ agent }) => agent)
  const [first] = tasks
  if (!first) return false
  const time = phrases.duration(scan.timeOf(cursor) - scan.timeOf(newest.get(first)?.at ?? cursor))
  const params = { agents: phrases.agents(agents), image: first.image ?? '', count: new Set(agents).size, time }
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

function statusRow(context: RowContext): RowTexts {
  const { phrases, first, plan } = context
  const update = first.status as TrackedUpdate
  const { state } = update
  const params = textParams(context)
  const isPassedOn = context.scan.isSentToScheduler(update.messages, context.cursor)
  const headline =
    phrases.optional(`head.${state}`, params) || phrases.t(isPassedOn ? 'head.status' : 'head.reported', params)
  if (/^TASK_(?:STAGING|STARTING|RUNNING|KILLING)$/.test(state)) {
    const isFromMaster = context.scan.trace.stepOf(first.at) === LAUNCH_STEP.updateToScheduler
    const label = phrases.t('row.statusOn', params)
    const others = state === 'TASK_RUNNING' && stillPullingText(context, context.chapter)
    const caption = phrases.caption(
      isPassedOn ? headline : phrases.t('head.reported', params),
      others,
      phrases.optional(isFromMaster ? 'tell.back' : `tell.${state}`, params),
    )
    return { label, shortLabel: phrases.t('row.status', params), caption }
  }
  // The row may merge thousands of updates, so we look up the causes of only the first 20.
  const causes = new Set(
    plan.events
      .slice(0, 20)
      .map((event) => updateCauseText(context, event.task as Task, event.status as TrackedUpdate)),
  )
  const cause = phrases.truncatedList([...causes].filter((one) => one !== ''))
  const brief = phrases.t('row.status', params)
  const withCause = (text: string): string => (cause === '' ? text : text + phrases.words.colon + cause)
  const isTrouble = !isPlanned(context, first)
  const hint = phrases.optional(`tell.${state}`, params) || (isTerminal(state) && phrases.t('tell.ended'))
  const caption = phrases.caption(headline, quoteMesosStatus(context, statusReportOf(context, update)), hint)
  // The row of the kill has told the reason of a planned stop.
  const label =
    isTrouble || (context.scan.taskLog(first.task as Task).kill?.[0] ?? Infinity) > first.at ? withCause(brief) : brief
  return { label, shortLabel: cause === '' || !isTrouble ? brief : cause, caption, isTrouble }
}

/** A launch that fails after an earlier one, with the time between them. */
function failedAgainRow(context: RowContext): RowTexts {
  const { phrases, first, chapter, scan } = context
  const task = first.task as Task
  const step = taskStepAt(task, first.at)
  const label = phrases.t('row.failedAgain', {
    name: phrases.name(scan.taskLog(task).topic),
    cause: notServingReason(context, task, step),
  })
  const timer = eventsUntil(chapter.events, task.accepted).findLast(({ kind }) => kind === 'backoff')?.at
  const delayMs = timer === undefined ? 0 : context.scan.delayMs(timer)
  const offerMs = timer === undefined ? 0 : scan.timeOf(task.accepted) - scan.timeOf(timer) - delayMs
  const times = { time: phrases.duration(delayMs), more: phrases.duration(offerMs) }
  // `offerMs` is the wait for an offer after the backoff. Below 100 ms it is not worth a mention.
  const waited = delayMs > 0 && phrases.t(offerMs >= 100 ? 'tell.failedAgain.offer' : 'tell.failedAgain', times)
  const report = step?.state === 'ended' && quoteMesosStatus(context, { ...step.end, state: step.end.status })
  const lane = `framework:${task.framework}` as const
  return { label, caption: phrases.caption(phrases.t('head.failedAgain'), waited, report), lane, isTrouble: true }
}

function backoffRow(context: RowContext): RowTexts {
  const { phrases, plan, chapter } = context
  const timer = plan.events.findLast(({ at }) => at <= context.cursor)?.at ?? 0
  const framework = chapter.topic?.framework ?? ''
  const label = phrases.t('row.backoff', {
    scheduler: phrases.framework(framework),
    time: phrases.duration(context.scan.delayMs(timer)),
  })
  const rule = chapter.topic !== null && backoffText(context, chapter.topic, timer)
  const caption = phrases.caption(
    phrases.t('head.backoff', { scheduler: phrases.framework(framework) }),
    phrases.t('tell.backoff'),
    rule,
  )
  return { label, caption, lane: `framework:${framework}` }
}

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
