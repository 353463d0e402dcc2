/**
 * Helpers for the summary line of an Overview chapter. They select and count the tasks of the chapter's app or job
 * (`topic`) at the playback position (`cursor`), and describe incidents such as a lost status update.
 */
import type { Task } from '../../history/types.ts'
import { runningTasks, taskStepAt } from '../facts.ts'
import { countBy } from '../phrases.ts'
import { mesosStateText } from '../rows/endings.ts'
import { NOTABLE_DELAY_MS } from './launchTime.ts'
import type { WorkloadContext } from './workloadStatus.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

/** A status update was resent, an executor destroyed, a process sent SIGKILL, or started after its task had ended. */
const INCIDENTS = ['resend', 'destroyed', 'sigkill', 'orphan'] as const

export function tasksInStates({ topic, cursor }: WorkloadContext, ...states: readonly string[]): readonly Task[] {
  return topic.tasks.filter((task) => states.includes(taskStepAt(task, cursor)?.state ?? ''))
}

/** The tasks whose places a line names: without those that have died unnoticed, unless all have. */
export function tasksShownAsRunning({ topic, cursor }: WorkloadContext): readonly Task[] {
  const all = runningTasks(topic, cursor)
  const alive = all.filter((task) => taskStepAt(task, cursor)?.discrepancy !== 'dead')
  return alive.length > 0 ? alive : all
}

export function taskEnds(context: WorkloadContext) {
  return context.topic.tasks.flatMap((task) => {
    const step = taskStepAt(task, context.cursor)
    return step?.state === 'ended' ? [step.end] : []
  })
}

/** `2 finished, 1 killed`, for a job. */
export function endCountsText(context: WorkloadContext): string {
  const { phrases, topic, state } = context
  const counts = [...countBy(topic.id ? [] : taskEnds(context), ({ status }) => mesosStateText(context, status))]
  const key = counts.length === 1 && state === 'ended' ? 'all' : 'counted'
  return phrases.words.series(counts.map(([name, count]) => phrases.t(key, { count, state: name })))
}

/** Events that are worth a sentence even when all went well in the end. */
export function incidentSentences({ phrases, events, scan, cursor }: WorkloadContext): readonly string[] {
  const isFromExecutor = (at: number): boolean => scan.trace.stepOf(at) === LAUNCH_STEP.updateToAgent
  return INCIDENTS.flatMap((name) => {
    const { task, at, status } = events.find((one) => one.kind === name) ?? {}
    if (!task || at === undefined) return []
    // For a resent update, we look up the original to tell how long it was delayed, and whether it was lost.
    const same = scan.taskLog(task).statuses.filter(({ state }) => state === status?.state)
    const forwarded = same.findLast(({ messages: [first = at, second = at] }) => second < at && isFromExecutor(first))
    const hops = (forwarded ?? same[0])?.messages ?? []
    const [sent = at] = hops
    const ms = scan.timeOf(at) - scan.timeOf(sent)
    if (name === 'resend' && (ms < NOTABLE_DELAY_MS || at > cursor)) return []
    const params = { what: phrases.tasksAsSubject([task]), agents: task.agent, time: phrases.duration(ms) }
    const isLost = hops.some((hop) => scan.deliveryAt(hop) === 'lost')
    return [phrases.sentence(phrases.t(isLost ? 'mishap.lostUpdate' : `mishap.${name}`, params))]
  })
}
