/**
 * Describes what a user's action did to tasks: "2 instances of /web are unreachable". The Overview has a chapter
 * (a section) for each action, and summarizes it by its consequences. We read the status updates among the chapter's
 * events. An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import { isTerminal } from '#model/taskState.ts'
import { hasDied } from '../../history/steps.ts'
import type { Task } from '../../history/types.ts'
import { groupBy, type LineContext, type OverviewContext, tasksOf } from '../context.ts'
import { endCauseOf, instanceCount, taskStepAt } from '../facts.ts'
import { mesosStateText, updateCauseText } from '../rows/endings.ts'
import type { ChapterEvent, TrackedUpdate } from '../scan/types.ts'
import type { Consequence } from './line.ts'
import { killsOfReturnedTasks } from './outages.ts'

const HARMLESS_STATE = /^TASK_(?:STAGING|STARTING|RUNNING|KILLING|KILLED|FINISHED)$/

interface StateChange {
  readonly task: Task
  /** The Mesos task state to show. */
  readonly state: string
  readonly ordinal: number
  readonly update?: TrackedUpdate
}

/**
 * Sums up the last state that the schedulers were told of each task. Returns a single consequence, or none if no task
 * has changed. Its `text` has a clause for each state, its `headline` is the first clause, and `brief` is a few words.
 */
export function statusConsequences(context: LineContext): readonly Consequence[] {
  const { phrases } = context
  const latest = latestChanges(context)
  const lastChangeOrdinal = latest.reduce((last, change) => Math.max(last, change.ordinal), 0)
  // The master repeats the last acknowledged state, so it may say TASK_RUNNING of a task that has died. We omit that.
  const isStale = ({ task, state }: StateChange): boolean =>
    state === 'TASK_RUNNING' && hasDied(taskStepAt(task, lastChangeOrdinal))
  const changes = latest.filter((change) => !isStale(change))
  // The brief text has room for one state, and prefers a terminal one.
  const states = changes.map(({ state }) => state)
  const mainState = states.find(isTerminal) ?? states[0]
  if (mainState === undefined) return []
  const clauses = clausesOf(context, changes)
  const countText = phrases.t('tasks', { count: states.filter((state) => state === mainState).length })
  return [
    {
      kind: isTerminal(mainState) ? 'tasksEnd' : 'tasksChangeState',
      text: clauses.join(phrases.t('semicolon')),
      headline: clauses[0] ?? '',
      brief: phrases.t('brief.tasks', { tasks: countText, state: mesosStateText(context, mainState) }),
      isTrouble: !HARMLESS_STATE.test(mainState),
      ordinal: lastChangeOrdinal,
    },
  ]
}

/** The latest change of each task, unless another of the chapter's consequences covers it. */
function latestChanges(context: LineContext): StateChange[] {
  const { chapter, events } = context
  const latestByTask = new Map<Task, StateChange>()
  for (const event of events) {
    const change = stateChangeOf(context, event)
    if (change) latestByTask.set(change.task, change)
  }
  // The kills of tasks that have returned after an outage are a consequence of their own.
  for (const task of tasksOf(killsOfReturnedTasks(events))) latestByTask.delete(task)
  const changes = [...latestByTask.values()]
  // `losses` are the running tasks that the action has cut off. The summary already calls their agent unreachable.
  return chapter.losses.length > 0 ? changes.filter(({ state }) => state !== 'TASK_UNREACHABLE') : changes
}

/** Null if the event tells the scheduler nothing new about a task. */
function stateChangeOf({ scan, cursor }: OverviewContext, event: ChapterEvent): StateChange | null {
  const { kind, task, update, messages } = event
  if (!task) return null
  // When the master removes a framework, it kills the tasks without sending any update.
  const isRemovedWithFramework = kind === 'removedWith'
  if (isRemovedWithFramework) return { task, state: 'TASK_KILLED', ordinal: event.ordinal }
  if (!update || !scan.isSentToScheduler(messages, cursor)) return null
  // In a `confirm` event the master repeats a state that it already knew, as in a reconciliation. If that state is
  // terminal, the task had ended before, and so not because of this action.
  const confirmsLiveTask = kind === 'confirm' && !isTerminal(update.state)
  const reportsNewState = kind === 'status'
  if (!reportsNewState && !confirmsLiveTask) return null
  // An old instance may be reported as running although an upgrade is about to kill it. We show it as being killed.
  const isStoppedByUpgrade = endCauseOf(task, event.ordinal) === 'upgrade'
  const state = update.state === 'TASK_RUNNING' && isStoppedByUpgrade ? 'TASK_KILLING' : update.state
  return { task, state, ordinal: event.ordinal, update }
}

/** One clause for each state. A single failed task also gets its cause. */
function clausesOf(context: OverviewContext, changes: readonly StateChange[]): readonly string[] {
  return [...groupBy(changes, ({ state }) => state)].map(([state, group]) => {
    const clause = stateClause(context, state, tasksOf(group))
    const [{ task, update }] = group
    const isSingleFailure = changes.length === 1 && state === 'TASK_FAILED' && update
    return isSingleFailure ? context.phrases.withDetail(clause, updateCauseText(context, task, update)) : clause
  })
}

/** `2 instances of /web are unreachable` */
function stateClause(context: OverviewContext, state: string, tasks: readonly Task[]): string {
  const { phrases } = context
  const count = instanceCount(tasks) // The tasks of a pod count as one instance.
  const app = tasks[0]?.app
  const who = count === 1 && app ? phrases.t('instancesOf', { count, name: app }) : phrases.tasksAsSubject(tasks)
  const params = { who, count, state: mesosStateText(context, state) }
  // Some states have a verb of their own, such as "fails".
  return phrases.tOrEmpty(`result.${state}`, params) || phrases.t('result.tasks', params)
}
