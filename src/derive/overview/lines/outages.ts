/**
 * Describes what a fault or its repair does to tasks, for the summary line of an Overview chapter: tasks that run on or
 * die unnoticed, the states that the scheduler is sent, and tasks that return after they were replaced. `at` and
 * `cursor` (the playback position) are indexes of trace records.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { isTerminal } from '#model/taskState.ts'
import { hasDied, isProcessRunning } from '../../history/steps.ts'
import type { Task, TaskStep } from '../../history/types.ts'
import { schedulerTrouble } from '../../why/moment.ts'
import { type Context, eventsUntil, momentAt } from '../context.ts'
import { countsAt, endCauseOf, isKilledOnReturn, stepOf } from '../facts.ts'
import { countBy, instancesOf, unique } from '../phrases.ts'
import { causeText, stateText } from '../rows/endings.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import { rootOf } from '../scan/scan.ts'
import { AT_ONCE_MS } from '../scan/taskSteps.ts'
import type { ChapterLog, Event, Topic } from '../scan/types.ts'
import { shortWhy } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Maximum number of apps for which a caption reports duplicate processes. */
const MAX_APPS_WITH_DUPLICATES = 2

/** One consequence of an action. */
export interface Result {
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
export function strandedResults(
  { phrases, cursor, scan }: Context,
  { losses, first, action }: ChapterLog,
): readonly Result[] {
  const known = eventsUntil(losses, cursor)
  const at = known[0]?.at ?? 0
  const after = Math.min(cursor, scan.trace.ordinalAt(scan.ms(first) + AT_ONCE_MS - 1))
  // The master reports the tasks that it has given up by then.
  const steps = unique(known.map(({ task }) => task)).flatMap((task) => stepOf(task, after) ?? [])
  const discrepancies = steps.flatMap(({ state, discrepancy }) => (state === 'ended' ? [] : [discrepancy]))
  const dead = discrepancies.filter((discrepancy) => discrepancy === 'dead').length
  const alive = discrepancies.length - dead
  const result = (kind: 'keepRunning' | 'dead', count: number): readonly Result[] => {
    const [text, brief] = [phrases.t(`result.${kind}`, { count }), phrases.t(`brief.${kind}`, { count })]
    return count > 0 ? [{ kind, text, brief, isTrouble: kind === 'dead', at }] : []
  }
  // Behind a cut link a task ends only by coincidence.
  const isCut = action !== null && TRAITS[action.do].fault === 'cut'
  return [...result('keepRunning', alive), ...result('dead', isCut ? 0 : dead)]
}

/** Kills of tasks that have come back after they were replaced. */
function lateKills(events: readonly Event[]): readonly Event[] {
  return events.filter(({ kind, task, at }) => kind === 'kill' && task && isKilledOnReturn(task, at))
}

function lateKillConsequence({ phrases }: Context, kills: readonly Event[]): Result | null {
  const last = kills.at(-1)
  if (!last?.task) return null
  const params = {
    scheduler: phrases.framework(last.task.framework),
    count: instancesOf(kills.flatMap(({ task }) => task ?? [])).length,
  }
  const key = endCauseOf(last.task, last.at) === 'givenUp' ? 'result.givenUp' : 'result.surplus'
  const text = phrases.t(key, params)
  return { kind: 'lateKills', text, headline: text, brief: phrases.t('brief.lateKills', params), at: last.at }
}

/** Summarizes the latest status of each task: `t-0 is lost; 2 instances of /web are unreachable`. */
function statusConsequence(context: Context, chapter: ChapterLog, events: readonly Event[]): Result | null {
  const { phrases, scan, cursor } = context
  const killed = new Set(lateKills(events).map(({ task }) => task))
  const wasSentToScheduler = ({ messages }: Event): boolean => scan.isSentToScheduler(messages, cursor)
  // An end that the master only confirms is older than this chapter.
  const isConfirmed = ({ kind, status }: Event): boolean => kind === 'confirm' && !isTerminal(status?.state ?? '')
  const isStatusChange = (event: Event): boolean =>
    event.kind === 'removedWith' || ((event.kind === 'status' || isConfirmed(event)) && wasSentToScheduler(event))
  // A task that returns may have been waiting for its kill.
  const stateOf = ({ status, task, at }: Event): string =>
    status?.state === 'TASK_RUNNING' && task && endCauseOf(task, at) === 'upgrade'
      ? 'TASK_KILLING'
      : (status?.state ?? 'TASK_KILLED')
  // An agent that is marked unreachable says the same of its tasks.
  const isReportedElsewhere = (event: Event): boolean =>
    killed.has(event.task) || (stateOf(event) === 'TASK_UNREACHABLE' && chapter.losses.length > 0)
  const changes = [...new Map(events.filter(isStatusChange).map((event) => [event.task, event])).values()].filter(
    (event) => !isReportedElsewhere(event),
  )
  const at = changes.reduce((last, event) => Math.max(last, event.at), 0)
  // The master confirms the state that the scheduler has acknowledged last, also of a task that has ended since.
  const newest = changes.filter(
    (event) => stateOf(event) !== 'TASK_RUNNING' || !event.task || !hasDied(stepOf(event.task, at)),
  )
  const parts = [...countBy(newest, stateOf).keys()].map((state) => {
    const same = newest.filter((event) => stateOf(event) === state)
    const [{ task, status }] = same as [Event]
    const cause =
      newest.length === 1 && task && status && state === 'TASK_FAILED' ? causeText(context, task, status) : ''
    const tasks = same.map((event) => event.task as Task)
    const count = instancesOf(tasks).length
    const name = count === 1 ? task?.app : ''
    const params = {
      who: name ? phrases.t('instancesOf', { count, name }) : phrases.subject(tasks),
      count,
      state: stateText(context, state),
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
    brief: phrases.t('brief.tasks', { tasks, state: stateText(context, state) }),
    isTrouble: !/^TASK_(?:STAGING|STARTING|RUNNING|KILLING|KILLED|FINISHED)$/.test(state),
    at,
  }
}

export function taskResults(context: Context, chapter: ChapterLog, events: readonly Event[]): readonly Result[] {
  return [statusConsequence(context, chapter, events), lateKillConsequence(context, lateKills(events))].filter(
    (one) => one !== null,
  )
}

/**
 * `For 69 s, /cache had 4 processes instead of 2`, if lost tasks ran beside their replacements at the record `back`.
 * The time runs from the start of the last replacement to the first end of a process after `back`, or to the cursor.
 */
function duplicateProcessText({ phrases, scan, cursor }: Context, topic: Topic, back: number): string | null {
  const running = topic.tasks.filter((task) => isProcessRunning(task, back))
  const counts = countsAt(topic, back)
  const count = instancesOf(running).length
  const hasLost = running.some((task) => stepOf(task, back)?.discrepancy === 'stillRunning')
  if (!counts || counts.old > 0 || !hasLost || count <= counts.wanted || counts.wanted === 0) return null
  const ordinals = ({ steps }: Task): readonly number[] => steps.map(({ ordinal }) => ordinal)
  const starts = running.map((task) => ordinals(task).find((i) => isProcessRunning(task, i)) ?? back)
  const ends = running.map((task) => ordinals(task).find((i) => i > back && !isProcessRunning(task, i)) ?? cursor)
  const ms = scan.ms(ends.reduce((a, b) => Math.min(a, b), cursor)) - scan.ms(starts.reduce((a, b) => Math.max(a, b)))
  return phrases.t('tell.doubled', { time: phrases.time(ms), name: phrases.name(topic), count, wanted: counts.wanted })
}

/** What became of the lost instances that a chapter has replaced, if they have come back meanwhile. */
export function returnedText({ phrases, chapter, topic, cursor }: WorkloadContext): string | false {
  const lost = eventsUntil(rootOf(chapter).losses, cursor).map(({ task }) => task)
  const isKilled = (step: TaskStep | undefined): boolean => step?.state === 'ended' && step.end.status === 'TASK_KILLED'
  const tasks = instancesOf(lost.filter((task) => isKilledOnReturn(task, cursor) && isKilled(stepOf(task, cursor))))
  const params = {
    agents: phrases.agents(tasks.map(({ agent }) => agent)),
    scheduler: phrases.framework(topic.framework),
  }
  return tasks.length > 0 && phrases.t('tell.returned', { ...params, count: tasks.length })
}

/** The instances that run on because their scheduler cannot deliver their kill, and why; null if there are none. */
export function undeliveredKills({ phrases, scan, topic, moment, cursor }: WorkloadContext) {
  const awaitsKill = (step: TaskStep | undefined): boolean => step?.state === 'running' && step.stopping !== null
  const count = instancesOf(topic.tasks.filter((task) => awaitsKill(stepOf(task, cursor)))).length
  const cause = count > 0 && schedulerTrouble(momentAt(scan, moment), topic.framework)
  if (!cause) return null
  const sentence = phrases.t('tell.undelivered', { why: shortWhy(phrases, cause, topic) })
  return { remark: phrases.t('remark.notKilled', { count }), sentence }
}

/** Sentences about the apps that ran twice while an agent was unreachable. */
export function doubledSentences(context: Context, events: readonly Event[]): readonly string[] {
  const isBack = ({ kind, subject }: Event): boolean =>
    kind === 'reregister' && events.some((event) => event.kind === 'agentBack' && event.subject === subject)
  const returns = events.filter(isBack)
  const topics = unique(events.flatMap(({ task }) => (task?.app ? [context.scan.logOf(task).topic] : [])))
  const texts = topics
    .flatMap((topic) => returns.flatMap(({ at }) => duplicateProcessText(context, topic, at) ?? []).slice(0, 1))
    .slice(0, MAX_APPS_WITH_DUPLICATES)
  return texts.length === 0 ? [] : [context.phrases.t('tell.neverStopped'), ...texts]
}
