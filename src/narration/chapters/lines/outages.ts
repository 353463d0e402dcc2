/**
 * Describes, for the Overview, what happens to the tasks of an agent that crashes or is cut off. Unknown to the
 * master, they die or run on. If they keep running, they duplicate their replacements, and are killed when the
 * agent returns.
 *
 * A chapter of the Overview tells one such fault or return. Its summary lists `Consequence`s, each as a sentence
 * (`text`) and in a few words (`brief`).
 *
 * A step is one state in a task's history; its `discrepancy` says what is really true where the master is wrong:
 * the task is `dead` although it counts as running, or `stillRunning` although it counts as unreachable or lost.
 * An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import { killsHost, TRAITS } from '#model/actions/traits.ts'
import { isKind } from '../scan/eventKinds.ts'
import { type EndedTasks, endedTasksAt } from '#facts/history/endedTasks.ts'
import { type Instances, instancesOnHosts, isAlive, periodOfSameProcesses } from '#facts/history/instances.ts'
import { eventsUntil, tasksOf } from '#facts/history/steps.ts'
import type { LineContext, OverviewContext } from '../context.ts'
import { unique } from '#base/collections.ts'
import { countsAt, endCauseOf, hasEnded, isKilledOnReturn, NO_COUNTS, taskStepAt } from '../facts.ts'
import { instanceCount } from '#facts/history/census.ts'
import { SAME_FAULT_MS } from '../scan/incidentStart.ts'
import type { ChapterEvent, WorkloadLog } from '../scan/types.ts'
import type { Consequence } from './line.ts'
import { duplicatesText, fateWords } from './wording.ts'

/** Maximum number of apps for which a caption reports duplicate processes. */
const MAX_APPS_WITH_DUPLICATES = 2

/** `its 2 tasks keep running`, `its task dies`: the fate of the tasks on the agent that the chapter's fault has hit. */
export function taskFateConsequences({ phrases, cursor, scan, chapter }: LineContext): readonly Consequence[] {
  const { action, firstOrdinal } = chapter
  const isPowerOff = killsHost(action)
  const ordinal = isPowerOff ? firstOrdinal : eventsUntil(chapter.losses, cursor)[0]?.ordinal
  if (ordinal === undefined) return []
  // A fault hits all its tasks within `SAME_FAULT_MS`. We look at them then, because later changes have other causes.
  const faultOverMs = scan.timeOf(firstOrdinal) + SAME_FAULT_MS
  const nextAction = scan.history.actions.find((other) => other.atMs > scan.timeOf(firstOrdinal))?.ordinal ?? Infinity
  const afterFault = scan.momentOfRecord(Math.min(cursor, nextAction - 1, scan.trace.ordinalAt(faultOverMs - 1)))
  // Tasks that the master knows to have ended by then are reported with their status updates instead.
  const hit = chapter
    .subjectsAt(cursor)
    .flatMap((agent) => scan.history.tasksOn(agent))
    .filter((task) => isAlive(task, firstOrdinal) && (isPowerOff || !hasEnded(task, afterFault.ordinal)))
  const alive = instancesOnHosts(hit, afterFault, { versions: 'any', scope: 'agent' })
  // A cut link kills no task, so a death behind one is a coincidence, and we do not report it.
  const isCutLink = action !== null && TRAITS[action.do].fault === 'cut'
  const dead = isCutLink ? [] : endedTasksAt(scan.traceMomentAt(afterFault.ordinal), hit)
  const consequenceOf = (fact: Instances | EndedTasks): Consequence => {
    const isTrouble = fact.kind === 'ended'
    return {
      kind: isTrouble ? 'tasksDie' : 'tasksSurvive',
      ...fateWords(phrases, fact, chapter.subjectsAt(cursor).length > 1),
      isTrouble,
      ordinal,
      facts: [fact],
    }
  }
  return [...(isPowerOff || alive.tasks.length === 0 ? [] : [alive]), ...dead].map(consequenceOf)
}

/** Once a scheduler kills a task for having returned, its other kills count too: they were held up by the outage. */
export function killsOfReturnedTasks(events: readonly ChapterEvent[]): readonly ChapterEvent[] {
  const first = events.find(
    ({ kind, task, ordinal }) => kind === 'kill' && task && isKilledOnReturn(task, ordinal),
  )?.task
  return first
    ? events.filter(({ kind, task }) => isKind(kind, 'kill', 'killAgain') && task?.framework === first.framework)
    : []
}

/** `Marathon kills 2 instances that it had already replaced`, or nothing. */
export function returnedTaskConsequences({ phrases, events, cursor }: LineContext): readonly Consequence[] {
  const kills = killsOfReturnedTasks(events)
  const lastKill = kills.at(-1)
  if (!lastKill?.task) return []
  const params = { scheduler: phrases.framework(lastKill.task.framework), count: instanceCount(tasksOf(kills)) }
  // The scheduler has either written the task off ('givenUp'), or still knows it but has a replacement ('surplus').
  const causes = unique(kills.map(({ task, ordinal }) => task && endCauseOf(task, ordinal)))
  const cause = (['givenUp', 'surplus'] as const).find((one) => causes.length === 1 && causes[0] === one)
  const isDone = tasksOf(kills).every((task) => !isAlive(task, cursor))
  const text = phrases.t(`result.${isDone ? (cause ?? 'leftOver') : 'killsRequested'}`, params)
  const brief = phrases.t(isDone ? 'brief.lateKills' : 'brief.killsRequested', params)
  return [{ kind: 'returnedTasksKilled', text, headline: text, brief, ordinal: lastKill.ordinal }]
}

export function duplicateProcessSentences(context: LineContext): readonly string[] {
  const texts = duplicateProcesses(context).map((fact) => duplicatesText(context.phrases, fact))
  return texts.length === 0 ? [] : [context.phrases.t('tell.neverStopped'), ...texts]
}

/** The apps whose tasks ran beside their replacements while an agent was unreachable. */
export function duplicateProcesses(context: LineContext) {
  const { events } = context
  // An agent has returned if it asked to reregister, and the master took it back. `subject` is the agent's id.
  const isAgentReturn = ({ kind, subject }: ChapterEvent): boolean =>
    kind === 'reregister' && events.some((event) => event.kind === 'agentBack' && event.subject === subject)
  const agentReturns = events.filter(isAgentReturn)
  const workloads = unique(events.flatMap(({ task }) => (task?.app ? [context.scan.taskLog(task).workload] : [])))
  const found = []
  for (const workload of workloads) {
    // Several agents may return with tasks of one app, which still gets only one sentence.
    const duplicates = agentReturns.map(({ ordinal }) => duplicatesAt(context, workload, ordinal)).find(Boolean)
    if (duplicates) found.push(duplicates)
    if (found.length === MAX_APPS_WITH_DUPLICATES) break
  }
  return found
}

/** All processes of an app, if lost tasks still ran beside their replacements when their agent returned. */
function duplicatesAt({ scan, cursor }: OverviewContext, workload: WorkloadLog, ordinal: number) {
  const running = instancesOnHosts(workload.tasks, scan.momentOfRecord(ordinal))
  if (!running.tasks.some((task) => taskStepAt(task, ordinal)?.discrepancy === 'stillRunning')) return null
  // During a stop or an upgrade, extra processes are normal and prove no duplicate.
  const { wanted, old } = countsAt(workload, ordinal) ?? NO_COUNTS
  if (instanceCount(running.tasks) <= wanted || wanted === 0 || old > 0 || !workload.history) return null
  return {
    ...running,
    ...periodOfSameProcesses(workload.history, ordinal, scan.momentOfRecord(cursor)),
    goal: { workload, wanted },
  }
}
