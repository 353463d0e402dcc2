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
import { TRAITS } from '#model/actions/traits.ts'
import { isKind } from '../scan/eventKinds.ts'
import { isProcessRunning } from '../../history/steps.ts'
import type { Task } from '../../history/types.ts'
import { eventsUntil, type LineContext, type OverviewContext, tasksOf, unique } from '../context.ts'
import { countsAt, endCauseOf, instanceCount, isKilledOnReturn, NO_COUNTS, taskStepAt } from '../facts.ts'
import { SAME_FAULT_MS } from '../scan/incidentStart.ts'
import type { ChapterEvent, WorkloadLog } from '../scan/types.ts'
import type { Consequence } from './line.ts'

/** Maximum number of apps for which a caption reports duplicate processes. */
const MAX_APPS_WITH_DUPLICATES = 2

/** `its 2 tasks keep running`, `its task dies`: the fate of the tasks that the chapter's fault has hit (`losses`). */
export function taskFateConsequences({ phrases, cursor, scan, chapter }: LineContext): readonly Consequence[] {
  const losses = eventsUntil(chapter.losses, cursor)
  const ordinal = losses[0]?.ordinal
  if (ordinal === undefined) return []
  // A fault hits all its tasks within `SAME_FAULT_MS`. We look at them then, because later changes have other causes.
  const faultOverMs = scan.timeOf(chapter.firstOrdinal) + SAME_FAULT_MS
  const afterFaultOrdinal = Math.min(cursor, scan.trace.ordinalAt(faultOverMs - 1))
  // Tasks that the master knows to have ended by then are reported with their status updates instead.
  const steps = unique(tasksOf(losses))
    .flatMap((task) => taskStepAt(task, afterFaultOrdinal) ?? [])
    .filter(({ state }) => state !== 'ended')
  const deadCount = steps.filter(({ discrepancy }) => discrepancy === 'dead').length
  const aliveCount = steps.length - deadCount
  const textAndBrief = (key: 'keepRunning' | 'dead', count: number) => ({
    text: phrases.t(`result.${key}`, { count }),
    brief: phrases.t(`brief.${key}`, { count }),
  })
  // A cut link kills no task, so a death behind one is a coincidence, and we do not report it.
  const isCutLink = chapter.action !== null && TRAITS[chapter.action.do].fault === 'cut'
  const consequences: Consequence[] = []
  if (aliveCount > 0) consequences.push({ kind: 'tasksSurvive', ...textAndBrief('keepRunning', aliveCount), ordinal })
  if (deadCount > 0 && !isCutLink)
    consequences.push({ kind: 'tasksDie', ...textAndBrief('dead', deadCount), isTrouble: true, ordinal })
  return consequences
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
export function returnedTaskConsequences({ phrases, events }: LineContext): readonly Consequence[] {
  const kills = killsOfReturnedTasks(events)
  const lastKill = kills.at(-1)
  if (!lastKill?.task) return []
  const params = { scheduler: phrases.framework(lastKill.task.framework), count: instanceCount(tasksOf(kills)) }
  // The scheduler has either written the task off ('givenUp'), or still knows it but has a replacement ('surplus').
  const causes = unique(kills.map(({ task, ordinal }) => task && endCauseOf(task, ordinal)))
  const cause = (['givenUp', 'surplus'] as const).find((one) => causes.length === 1 && causes[0] === one)
  const text = phrases.t(`result.${cause ?? 'leftOver'}`, params)
  const brief = phrases.t('brief.lateKills', params)
  return [{ kind: 'returnedTasksKilled', text, headline: text, brief, ordinal: lastKill.ordinal }]
}

/** Sentences about the apps whose tasks ran beside their replacements while an agent was unreachable. */
export function duplicateProcessSentences(context: LineContext): readonly string[] {
  const { events } = context
  // An agent has returned if it asked to reregister, and the master took it back. `subject` is the agent's id.
  const isAgentReturn = ({ kind, subject }: ChapterEvent): boolean =>
    kind === 'reregister' && events.some((event) => event.kind === 'agentBack' && event.subject === subject)
  const agentReturns = events.filter(isAgentReturn)
  const workloads = unique(events.flatMap(({ task }) => (task?.app ? [context.scan.taskLog(task).workload] : [])))
  const texts: string[] = []
  for (const workload of workloads) {
    // Several agents may return with tasks of one app, which still gets only one sentence.
    const text = agentReturns.map(({ ordinal }) => duplicateProcessText(context, workload, ordinal)).find(Boolean)
    if (text) texts.push(text)
    if (texts.length === MAX_APPS_WITH_DUPLICATES) break
  }
  return texts.length === 0 ? [] : [context.phrases.t('tell.neverStopped'), ...texts]
}

/** `For 69 s, /cache had 4 processes instead of 2`, if lost tasks still ran when their agent returned. */
function duplicateProcessText(context: OverviewContext, workload: WorkloadLog, returnOrdinal: number): string | null {
  const { phrases } = context
  const running = workload.tasks.filter((task) => isProcessRunning(task, returnOrdinal))
  if (!running.some((task) => taskStepAt(task, returnOrdinal)?.discrepancy === 'stillRunning')) return null
  // During a stop or an upgrade, extra processes are normal and prove no duplicate.
  const { wanted, old: oldVersionCount } = countsAt(workload, returnOrdinal) ?? NO_COUNTS
  const count = instanceCount(running)
  const isStoppingOrUpgrading = wanted === 0 || oldVersionCount > 0
  if (count <= wanted || isStoppingOrUpgrading) return null
  const time = phrases.duration(overlapMs(context, running, returnOrdinal))
  return phrases.t('tell.doubled', { time, name: phrases.nameOf(workload), count, wanted })
}

/** For how long the processes that run at a record all ran together: from the latest start to the earliest end. */
function overlapMs({ scan, cursor }: OverviewContext, tasks: readonly Task[], ordinal: number): number {
  let [latestStartOrdinal, earliestEndOrdinal] = [0, cursor]
  for (const task of tasks) {
    const start = task.steps.find((step) => isProcessRunning(task, step.ordinal))
    const end = task.steps.find((step) => step.ordinal > ordinal && !isProcessRunning(task, step.ordinal))
    latestStartOrdinal = Math.max(latestStartOrdinal, start?.ordinal ?? ordinal)
    earliestEndOrdinal = Math.min(earliestEndOrdinal, end?.ordinal ?? cursor)
  }
  return scan.timeOf(earliestEndOrdinal) - scan.timeOf(latestStartOrdinal)
}
