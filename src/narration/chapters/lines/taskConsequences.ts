/**
 * Describes what a user's action did to tasks: "2 instances of /web are unreachable". The status updates in the
 * action's chapter say which tasks it concerns, and the history says what holds for them.
 */
import { isTerminal } from '#model/taskState.ts'
import { hasEndedOtherwise } from '#facts/history/causes.ts'
import { type EndedTasks, endedTasksAt } from '#facts/history/endedTasks.ts'
import { type Instances, instancesInMaster, masterStateAt } from '#facts/history/instances.ts'
import type { Task } from '#facts/history/types.ts'
import { groupBy, unique } from '#base/collections.ts'
import type { LineContext, OverviewContext } from '../context.ts'
import { ordinalsUntil, tasksOf } from '#facts/history/steps.ts'
import { endReasonText } from '../endWording.ts'
import { hasMissedTeardown, taskStepAt } from '../facts.ts'
import { lostTask } from '../lostTasks.ts'
import type { ChapterEvent } from '../scan/types.ts'
import type { Consequence } from './line.ts'
import { killsOfReturnedTasks } from './outages.ts'
import { earlierEndWords, stateWords } from './wording.ts'

const HARMLESS_STATE = /^TASK_(?:STAGING|STARTING|RUNNING|KILLING|KILLED|FINISHED)$/
/** These states say that a process has exited, and so would date an earlier exit wrongly. */
const EXIT_STATE = /^TASK_(?:FAILED|KILLED|FINISHED)$/

/** One consequence for what has changed, and one for each end that lay before the action and is reported only now. */
export function statusConsequences(context: LineContext): readonly Consequence[] {
  const { scan, phrases, chapter, events, cursor } = context
  // The kills of tasks that have returned after an outage are a consequence of their own.
  const killedOnReturn = new Set(tasksOf(killsOfReturnedTasks(events)))
  const reports = events.filter((event) => isNews(context, event) && !killedOnReturn.has(event.task as Task))
  const lastOf = ({ ordinal, messages }: ChapterEvent): number => ordinalsUntil(messages, cursor).at(-1) ?? ordinal
  const lastSent = reports.reduce((last, event) => Math.max(last, lastOf(event)), 0)
  // The master may send an update before it changes its own record, in the same millisecond.
  const ordinal = Math.min(cursor, scan.trace.ordinalAt(scan.timeOf(lastSent)))
  const stateOf = (task: Task): string => {
    const step = taskStepAt(task, ordinal)
    // The master may still have a task as running that has died. The line already calls the agent unreachable.
    const isStale = step?.discrepancy === 'dead' && step.state !== 'unreachable'
    if (!step || isStale || (step.state === 'unreachable' && chapter.losses.length > 0)) return ''
    return hasMissedTeardown(task, ordinal) ? '' : masterStateAt(scan.trace, task, ordinal)
  }
  // The master answers a reconciliation with the last state that it has forwarded, even if it knows of an end.
  const reportedEnds = new Set(tasksOf(reports.filter(({ update }) => !update || isTerminal(update.state))))
  const tasks = unique(tasksOf(reports)).filter((task) =>
    isTerminal(stateOf(task))
      ? reportedEnds.has(task) && !hasEndedOtherwise(scan, task, chapter.firstOrdinal, ordinal)
      : stateOf(task) !== '',
  )
  const earlier = earlierEnds(
    context,
    tasks.filter((task) => EXIT_STATE.test(stateOf(task))),
    ordinal,
  )
  const heard = new Set(tasksOf(reports.filter(({ messages }) => scan.reachesScheduler(messages, ordinal))))
  const endedEarlier = new Set(earlier.flatMap((fact) => fact.tasks))
  const changed = tasks.filter((task) => !endedEarlier.has(task))
  const facts = [...groupBy(changed, stateOf)].map(([state, all]) =>
    instancesInMaster(all, state, scan.timeOf(ordinal)),
  )
  // The hosts of a group are marked one by one, but in one sentence, which must precede that about their tasks.
  const lastMarking = (chapter.isHostGroup && events.findLast(({ kind }) => kind === 'agentUnreachable')?.ordinal) || 0
  return [
    ...stateConsequence(context, facts, ordinal).map((one) => ({ ...one, ordinal: Math.max(ordinal, lastMarking) })),
    ...earlier.map((fact) => ({
      kind: 'earlierEnd' as const,
      ...earlierEndWords(
        phrases,
        fact,
        fact.tasks.every((task) => heard.has(task)),
      ),
      ordinal,
      facts: [fact],
    })),
  ]
}

/** Whether an event tells the scheduler something about a task. */
function isNews({ scan, chapter, cursor }: OverviewContext, { kind, task, update, messages }: ChapterEvent): boolean {
  // When the master removes a framework, it kills the tasks without sending any update.
  if (kind === 'removedWith') return true
  if (!task || !update || !scan.isSentToScheduler(messages, cursor)) return false
  // In a `confirm` event the master repeats a state that it already knew, as in a reconciliation. A task that was
  // launched only afterwards is no victim of a fault: the chapter of its launch says what became of it.
  if (task.acceptOrdinal > chapter.firstOrdinal) return kind === 'status' && !(task.app && chapter.kind === 'fault')
  return kind === 'status' || (kind === 'confirm' && !isTerminal(update.state))
}

function earlierEnds({ scan, chapter }: LineContext, tasks: readonly Task[], ordinal: number): readonly EndedTasks[] {
  const before = endedTasksAt(scan.traceMomentAt(chapter.firstOrdinal), tasks).flatMap((fact) => fact.tasks)
  const byFramework = [...groupBy(before, ({ framework }) => framework).values()]
  return byFramework.flatMap((own) => endedTasksAt(scan.traceMomentAt(ordinal), own))
}

/** The text has a clause for each state. The brief text has room for one, and prefers an end. */
function stateConsequence(context: LineContext, facts: readonly Instances[], ordinal: number): readonly Consequence[] {
  const { phrases, scan } = context
  // A count of running tasks alone would pass for the number of all.
  const main =
    facts.find(({ state }) => isTerminal(state)) ?? facts.find(({ state }) => state !== 'TASK_RUNNING') ?? facts[0]
  if (!main) return []
  const [task, ...otherTasks] = facts.flatMap(({ tasks }) => tasks)
  const step = task && otherTasks.length === 0 && main.state === 'TASK_FAILED' && taskStepAt(task, ordinal)
  const failed = step ? lostTask(scan, task, step) : null
  const cause = failed ? endReasonText(phrases, failed.why) : ''
  const clauses = facts.map((fact) => phrases.withDetail(stateWords(phrases, fact).text, cause))
  return [
    {
      kind: isTerminal(main.state) ? 'tasksEnd' : 'tasksChangeState',
      text: clauses.join(phrases.t('semicolon')),
      headline: clauses[facts.indexOf(main)] ?? '',
      brief: stateWords(phrases, main).brief,
      isTrouble: !HARMLESS_STATE.test(main.state),
      ordinal,
      facts: failed ? [...facts, failed] : facts,
    },
  ]
}
