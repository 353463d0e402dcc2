/**
 * Describes what a fault or its repair does to tasks, for the summary line of an Overview chapter: tasks that run on or
 * die unnoticed, the states that the scheduler is sent, and tasks that return after they were replaced. `at` and
 * `cursor` (the playback position) are indexes of trace records.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { isTerminal } from '#model/taskState.ts'
import { hasDied, isProcessRunning } from '../../history/steps.ts'
import type { Task, TaskStep } from '../../history/types.ts'
import { schedulerConnectionCause } from '../../why/connections.ts'
import { type OverviewContext, eventsUntil, toTraceMoment } from '../context.ts'
import { instanceCountsAt, endCauseOf, isKilledOnReturn, taskStepAt } from '../facts.ts'
import { countBy, oneTaskPerInstance, unique } from '../phrases.ts'
import { updateCauseText, mesosStateText } from '../rows/endings.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import { rootChapterOf } from '../scan/scan.ts'
import { SAME_FAULT_MS } from '../scan/taskSteps.ts'
import type { ChapterLog, ChapterEvent, Topic } from '../scan/types.ts'
import { shortCauseText } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Maximum number of apps for which a caption reports duplicate processes. */
const MAX_APPS_WITH_DUPLICATES = 2

/** One consequence of an action. */
export interface Consequence {
  readonly kind: EventKind | 'keepRunning' | 'dead' | 'lateKills' | 'taskEnds' | 'taskNews'
  /** A sentence for the title, and a few words for the line. */
  readonly text: string
  readonly brief: string
  /** For the caption, which must not repeat the line. */
  readonly headline?: string
  readonly explanation?: string
  readonly isTrouble?: boolean
  /** The record of its newest fact. */
  readonly at: number
}

/** What happens to the tasks of an agent that crashes or is cut off, before the master knows. */
export function unnoticedConsequences(
  { phrases, cursor, scan }: OverviewContext,
  { losses, first, action }: ChapterLog,
): readonly Consequence[] {
  const known = eventsUntil(losses, cursor)
  const at = known[0]?.at ?? 0
  const after = Math.min(cursor, scan.trace.ordinalAt(scan.timeOf(first) + SAME_FAULT_MS - 1))
  // The master reports the tasks that it has given up by then.
  const steps = unique(known.map(({ task }) => task)).flatMap((task) => taskStepAt(task, after) ?? [])
  const discrepancies = steps.flatMap(({ state, discrepancy }) => (state === 'ended' ? [] : [discrepancy]))
  const dead = discrepancies.filter((discrepancy) => discrepancy === 'dead').length
  const alive = discrepancies.length - dead
  const result = (kind: 'keepRunning' | 'dead', count: number): readonly Consequence[] => {
    const [text, brief] = [phrases.t(`result.${kind}`, { count }), phrases.t(`brief.${kind}`, { count })]
    return count > 0 ? [{ kind, text, brief, isTrouble: kind === 'dead', at }] : []
  }
  // Behind a cut link a task ends only by coincidence.
  const isCut = action !== null && TRAITS[action.do].fault === 'cut'
  return [...result('keepRunning', alive), ...result('dead', isCut ? 0 : dead)]
}

/** Kills of tasks that have come back after they were replaced. */
function lateKills(events: readonly ChapterEvent[]): readonly ChapterEvent[] {
  return events.filter(({ kind, task, at }) => kind === 'kill' && task && isKilledOnReturn(task, at))
}

function lateKillConsequence({ phrases }: OverviewContext, kills: readonly ChapterEvent[]): Consequence | null {
  const last = kills.at(-1)
  if (!last?.task) return null
  const params = {
    scheduler: phrases.framework(last.task.framework),
    count: oneTaskPerInstance(kills.flatMap(({ task }) => task ?? [])).length,
  }
  const key = endCauseOf(last.task, last.at) === 'givenUp' ? 'result.givenUp' : 'result.surplus'
  const text = phrases.t(key, params)
  return { kind: 'lateKills', text, headline: text, brief: phrases.t('brief.lateKills', params), at: last.at }
}

/** Summarizes the latest status of each task: `t-0 is lost; 2 instances of /web are unreachable`. */
function statusConsequence(
  context: OverviewContext,
  chapter: ChapterLog,
  events: readonly ChapterEvent[],
): Consequence | null {
  const { phrases, scan, cursor } = context
  const killed = new Set(lateKills(events).map(({ task }) => task))
  const wasSentToScheduler = ({ messages }: ChapterEvent): boolean => scan.isSentToScheduler(messages, cursor)
  // An end that the master only confirms is older than this chapter.
  const isConfirmed = ({ kind, status }: ChapterEvent): boolean =>
    kind === 'confirm' && !isTerminal(status?.state ?? '')
  const isStatusChange = (event: ChapterEvent): boolean =>
    event.kind === 'removedWith' || ((event.kind === 'status' || isConfirmed(event)) && wasSentToScheduler(event))
  // A task that returns may have been waiting for its kill.
  const stateOf = ({ status, task, at }: ChapterEvent): string =>
    status?.state === 'TASK_RUNNING' && task && endCauseOf(task, at) === 'upgrade'
      ? 'TASK_KILLING'
      : (status?.state ?? 'TASK_KILLED')
  // An agent that is marked unreachable says the same of its tasks.
  const isReportedElsewhere = (event: ChapterEvent): boolean =>
    killed.has(event.task) || (stateOf(event) === 'TASK_UNREACHABLE' && chapter.losses.length > 0)
  const changes = [...new Map(events.filter(isStatusChange).map((event) => [event.task, event])).values()].filter(
    (event) => !isReportedElsewhere(event),
  )
  const at = changes.reduce((last, event) => Math.max(last, event.at), 0)
  // The master confirms the state that the scheduler has acknowledged last, also of a task that has ended since.
  const newest = changes.filter(
    (event) => stateOf(event) !== 'TASK_RUNNING' || !event.task || !hasDied(taskStepAt(event.task, at)),
  )
  const parts = [...countBy(newest, stateOf).keys()].map((state) => {
    const same = newest.filter((event) => stateOf(event) === state)
    const [{ task, status }] = same as [ChapterEvent]
    const cause =
      newest.length === 1 && task && status && state === 'TASK_FAILED' ? updateCauseText(context, task, status) : ''
    const tasks = same.map((event) => event.task as Task)
    const count = oneTaskPerInstance(tasks).length
    const name = count === 1 ? task?.app : ''
    const params = {
      who: name ? phrases.t('instancesOf', { count, name }) : phrases.tasksAsSubject(tasks),
      count,
      state: mesosStateText(context, state),
    }
    const text = phrases.optional(`result.${state}`, params) || phrases.t('result.tasks', params)
    return cause === '' ? text : text + phrases.words.colon + cause
  })
  const ends = newest.filter((event) => isTerminal(stateOf(event)))
  const [first] = ends.length > 0 ? ends : newest
  if (!first) return null
  const state = stateOf(first)
  const tasks = phrases.t('tasks', { count: newest.filter((event) => stateOf(event) === state).length })
  return {
    kind: ends.length > 0 ? 'taskEnds' : 'taskNews',
    text: parts.join(phrases.t('semicolon')),
    headline: parts[0] ?? '',
    brief: phrases.t('brief.tasks', { tasks, state: mesosStateText(context, state) }),
    isTrouble: !/^TASK_(?:STAGING|STARTING|RUNNING|KILLING|KILLED|FINISHED)$/.test(state),
    at,
  }
}

export function taskConsequences(
  context: OverviewContext,
  chapter: ChapterLog,
  events: readonly ChapterEvent[],
): readonly Consequence[] {
  return [statusConsequence(context, chapter, events), lateKillConsequence(context, lateKills(events))].filter(
    (one) => one !== null,
  )
}

/**
 * `For 69 s, /cache had 4 processes instead of 2`, if lost tasks ran beside their replacements at the record `back`.
 * The time runs from the start of the last replacement to the first end of a process after `back`, or to the cursor.
 */
function duplicateProcessText({ phrases, scan, cursor }: OverviewContext, topic: Topic, back: number): string | null {
  const running = topic.tasks.filter((task) => isProcessRunning(task, back))
  const counts = instanceCountsAt(topic, back)
  const count = oneTaskPerInstance(running).length
  const hasLost = running.some((task) => taskStepAt(task, back)?.discrepancy === 'stillRunning')
  if (!counts || !hasLost) return null
  const hasSurplus = counts.wanted > 0 && count > counts.wanted
  if (counts.old > 0 || !hasSurplus) return null
  const ordinals = ({ steps }: Task): readonly number[] => steps.map(({ ordinal }) => ordinal)
  const starts = running.map((task) => ordinals(task).find((i) => isProcessRunning(task, i)) ?? back)
  const ends = running.map((task) => ordinals(task).find((i) => i > back && !isProcessRunning(task, i)) ?? cursor)
  const ms =
    scan.timeOf(ends.reduce((a, b) => Math.min(a, b), cursor)) - scan.timeOf(starts.reduce((a, b) => Math.max(a, b)))
  return phrases.t('tell.doubled', {
    time: phrases.duration(ms),
    name: phrases.name(topic),
    count,
    wanted: counts.wanted,
  })
}

/** What became of the lost instances that a chapter has replaced, if they have come back meanwhile. */
export function returnedInstancesText({ phrases, chapter, topic, cursor }: WorkloadContext): string | false {
  const lost = eventsUntil(rootChapterOf(chapter).losses, cursor).map(({ task }) => task)
  const isKilled = (step: TaskStep | undefined): boolean => step?.state === 'ended' && step.end.status === 'TASK_KILLED'
  const tasks = oneTaskPerInstance(
    lost.filter((task) => isKilledOnReturn(task, cursor) && isKilled(taskStepAt(task, cursor))),
  )
  const params = {
    agents: phrases.agentsOf(tasks),
    scheduler: phrases.framework(topic.framework),
  }
  return tasks.length > 0 && phrases.t('tell.returned', { ...params, count: tasks.length })
}

/** The instances that run on because their scheduler cannot deliver their kill, and why; null if there are none. */
export function undeliveredKills({ phrases, scan, topic, moment, cursor, events }: WorkloadContext) {
  const awaitsKill = (step: TaskStep | undefined): boolean => step?.state === 'running' && step.stopping !== null
  const count = oneTaskPerInstance(topic.tasks.filter((task) => awaitsKill(taskStepAt(task, cursor)))).length
  const cause = count > 0 && schedulerConnectionCause(toTraceMoment(scan, moment), topic.framework)
  // The delay of a dropped message is NaN.
  const lostKills = events.filter(({ kind, at }) => kind === 'kill' && Number.isNaN(scan.delayMs(at)))
  if (!cause && (count === 0 || lostKills.length === 0)) return null
  const why = cause ? shortCauseText(phrases, cause, topic) : phrases.t('requestLost')
  return { remark: phrases.t('remark.notKilled', { count }), sentence: phrases.t('tell.undelivered', { why }) }
}

/** Sentences about the apps that ran twice while an agent was unreachable. */
export function duplicateProcessSentences(
  context: OverviewContext,
  events: readonly ChapterEvent[],
): readonly string[] {
  const isAgentReturn = ({ kind, subject }: ChapterEvent): boolean =>
    kind === 'reregister' && events.some((event) => event.kind === 'agentBack' && event.subject === subject)
  const returns = events.filter(isAgentReturn)
  const topics = unique(events.flatMap(({ task }) => (task?.app ? [context.scan.taskLog(task).topic] : [])))
  const texts = topics
    .flatMap((topic) => returns.flatMap(({ at }) => duplicateProcessText(context, topic, at) ?? []).slice(0, 1))
    .slice(0, MAX_APPS_WITH_DUPLICATES)
  return texts.length === 0 ? [] : [context.phrases.t('tell.neverStopped'), ...texts]
}
