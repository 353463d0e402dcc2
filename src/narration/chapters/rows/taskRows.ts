/**
 * Writes the texts for the rows of the Overview's sequence diagram that are about launches and failures. There
 * is one diagram per chapter, an episode of the run such as "Upgrade /web". A row merges events of one kind
 * (`plan.events`), and has a label and a caption.
 *
 * `rowTexts(phrases, 'start', params, sentences)` looks up the label and the caption's headline for 'start', and adds
 * those `sentences` that are not `false`. A task's workload is its app or job. An ordinal is the index of a trace
 * record.
 */
import { compareText, naturalOrder } from '#base/naturalOrder.ts'
import { instanceCount } from '#facts/history/census.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import type { Task, TaskStep } from '#facts/history/types.ts'
import { unique } from '#base/collections.ts'
import { instancesAsSubject, partOfApp } from '../../text/instanceText.ts'
import { taskStepAt, versionCreatedBy } from '../facts.ts'
import type { TaskEventKind } from '../scan/eventKinds.ts'
import type { WorkloadLog } from '../scan/types.ts'
import { endReasonText, mesosStateText, quoteMesosStatus } from '../endWording.ts'
import { endReasonOf } from '../lostTasks.ts'
import { lastEventOf } from './plan.ts'
import { type RowContext, type RowDescribers, type RowTexts, rowTexts } from './rowTexts.ts'
import { backoffRuleText, healthCheckRuleText } from './rules.ts'

const MIN_MENTIONED_OFFER_WAIT_MS = 100

export const TASK_ROWS = {
  accept: acceptRow,
  start: startRow,
  failedAgain: failedAgainRow,
  backoff: backoffRow,
  unhealthy: unhealthyRow,
  // The results of Mesos' health checks are status updates. They use the texts of Marathon's own checks.
  unhealthyUpdate: unhealthyRow,
  healthyUpdate: healthyUpdateRow,
} satisfies RowDescribers

/** An update that begins at the agent reports a check that passed earlier. */
function healthyUpdateRow(context: RowContext): RowTexts {
  const { phrases, firstEvent } = context
  const params = taskTextParams(context)
  const texts = rowTexts(phrases, 'healthy', params)
  return firstEvent.update?.firstHop === 'toMaster'
    ? { ...texts, label: phrases.t('interrupted.healthy', params) }
    : texts
}

/** A row about a group of hosts counts the tasks of three or more apps or jobs, instead of listing them. */
export const hasManyApps = ({ chapter, tasks }: RowContext): boolean =>
  chapter.isHostGroup && new Set(tasks.map(({ workload }) => workload)).size > 2

/** `what` names the row's tasks in a label, and `who` as the subject of a sentence. */
export function taskTextParams(context: RowContext) {
  const { phrases, tasks, firstEvent } = context
  const [task] = tasks
  return {
    what:
      context.chapter.isLargeRound || hasManyApps(context)
        ? phrases.t('tasks', { count: tasks.length })
        : phrases.tasks(tasks, (one) => oldOrNew(context, one)),
    who: instancesAsSubject(phrases, tasks, firstEvent.ordinal),
    agents: phrases.agentsOf(tasks),
    scheduler: context.chapter.isLargeRound ? phrases.t('round.scheduler') : phrases.framework(task?.framework ?? ''),
    count: instanceCount(tasks),
    state: firstEvent.update ? mesosStateText(context.phrases, firstEvent.update.state) : '',
  }
}

export const partOfRowsApp = ({ phrases, tasks, firstEvent, scan }: RowContext): string | null =>
  partOfApp(phrases, tasks, scan.traceMomentAt(firstEvent.ordinal))

/**
 * Whether a task is an old or a new one, in a chapter that replaces them. One launch may have both.
 * From the third version on, "old" could mean several, so the task's version is named instead.
 */
function oldOrNew({ chapter, firstEvent }: RowContext, task: Task): 'old' | 'new' | 'version' | null {
  const newVersion = versionCreatedBy(chapter, firstEvent.ordinal)
  if (!newVersion) return null
  if (newVersion.number > 2) return 'version'
  return task.version < newVersion.number ? 'old' : 'new'
}

/** The kinds whose texts need only the tasks and their agents. Other files handle the excluded ones. */
type PlainKind = Exclude<
  TaskEventKind,
  keyof typeof TASK_ROWS | 'status' | 'confirm' | 'resend' | 'kill' | 'killAgain' | 'pull' | 'fetch'
>

export function plainTaskRow(context: RowContext<PlainKind>): RowTexts {
  return rowTexts(context.phrases, context.kind, taskTextParams(context))
}

function startRow(context: RowContext): RowTexts {
  const count = unique(context.tasks.map(({ agent }) => agent)).length
  return rowTexts(context.phrases, 'start', { ...taskTextParams(context), count })
}

function unhealthyRow(context: RowContext): RowTexts {
  const { phrases, tasks, firstEvent } = context
  const rule = healthCheckRuleText(context, tasks, firstEvent.ordinal)
  return rowTexts(phrases, 'unhealthy', taskTextParams(context), [rule])
}

/** Explains why agent-10 was accepted and agent-2 was not, if that is because its offer came first. */
function offerOrderText({ phrases, firstEvent }: RowContext<'accept'>, accepted: readonly string[]): string | null {
  const early = accepted.at(-1) ?? ''
  const offered = firstEvent.round?.offers.map(({ agent }) => agent) ?? []
  const skipped = offered.filter((agent) => compareText(early, agent) < 0 && !accepted.includes(agent))
  const late = skipped.find((agent) => naturalOrder(agent, early) < 0)
  return late === undefined ? null : phrases.t('tell.offerOrder', { early, late })
}

function acceptRow(context: RowContext<'accept'>): RowTexts {
  const { phrases, scan, firstEvent } = context
  const agents = unique(context.tasks.map(({ agent }) => agent)).toSorted(naturalOrder)
  const params = taskTextParams(context)
  const own = rowTexts(phrases, 'accept', params, [
    phrases.t('tell.accept'),
    context.chapter.workload?.kind === 'app' && phrases.t('tell.firstFit'),
    // The run's first accept explains the term "instance", if the caption has a sentence left.
    offerOrderText(context, agents) ?? (firstEvent.ordinal === scan.firstAcceptOrdinal && phrases.t('tell.instance')),
  ])
  const launchHeadline = phrases.t('head.launches', { ...params, agents: phrases.agentOrCount(agents) })
  const texts = { ...own, launchHeadline: phrases.capitalize(launchHeadline) }
  if (agents.length <= 2) return texts
  return { ...texts, drawnLabel: phrases.t('short.accept', { agents: phrases.truncatedList(agents) }) }
}

/** A launch that fails after an earlier one, with the time between them. */
function failedAgainRow(context: RowContext): RowTexts {
  const { phrases, firstEvent, scan } = context
  const task = firstEvent.task as Task
  const step = taskStepAt(task, firstEvent.ordinal) as TaskStep
  const why = endReasonOf(scan, task, step)
  const name = phrases.nameOf(scan.taskLog(task).workload)
  const sentences = [relaunchDelayText(context, task), step.state === 'ended' && quoteMesosStatus(phrases, why)]
  if (why.cause === 'finished') return rowTexts(phrases, 'finishedAgain', { name }, sentences)
  return rowTexts(phrases, 'failedAgain', { name, cause: endReasonText(phrases, why) }, sentences)
}

/** "It was launched again after a delay of {time} and {more} of waiting for an offer." */
function relaunchDelayText({ phrases, chapter, scan }: RowContext, { acceptOrdinal }: Task): string | false {
  const backoff = eventsUntil(chapter.events, acceptOrdinal).findLast(({ kind }) => kind === 'backoff')
  if (!backoff) return false
  const delayMs = scan.delayMs(backoff.ordinal)
  const offerWaitMs = scan.timeOf(acceptOrdinal) - (scan.timeOf(backoff.ordinal) + delayMs)
  const key = offerWaitMs >= MIN_MENTIONED_OFFER_WAIT_MS ? 'tell.failedAgain.offer' : 'tell.failedAgain'
  return delayMs > 0 && phrases.t(key, { time: phrases.duration(delayMs), more: phrases.duration(offerWaitMs) })
}

function backoffRow(context: RowContext): RowTexts {
  const { phrases, scan, plan, chapter } = context
  const workload = chapter.workload as WorkloadLog
  const timerOrdinal = lastEventOf(plan).ordinal
  const scheduler = phrases.framework(workload.framework)
  const time = phrases.duration(scan.delayMs(timerOrdinal))
  const rule = backoffRuleText(context, workload, timerOrdinal)
  return rowTexts(phrases, 'backoff', { scheduler, time }, [phrases.t('tell.backoff'), rule])
}
