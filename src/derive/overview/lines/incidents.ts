/**
 * Describes what went wrong on the way in a chapter (an episode of a run), even if its app or job has reached its goal.
 * A step is one state in a task's history. An ordinal is the index of a trace record, and `cursor` is the ordinal of
 * the playback position.
 */
import type { Task, TaskStep } from '../../history/types.ts'
import { schedulerDisconnectionCause } from '../../why/connections.ts'
import { eventsUntil } from '../context.ts'
import { instanceCount, isKilledOnReturn, oneTaskPerInstance, taskStepAt } from '../facts.ts'
import { nonEmptyTexts } from '../phrases.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterEvent, TrackedUpdate } from '../scan/types.ts'
import { NOTABLE_DELAY_MS } from './launchTime.ts'
import { shortCauseText } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** An executor was destroyed, a process got SIGKILL, or a process was started after its task had ended. */
const PROCESS_INCIDENTS = ['destroyed', 'sigkill', 'orphan'] as const

export function incidentSentences(context: WorkloadContext): readonly string[] {
  const { phrases, events } = context
  const processTexts = PROCESS_INCIDENTS.map((kind) => {
    const task = events.find((event) => event.kind === kind)?.task
    return task && phrases.t(`mishap.${kind}`, { what: phrases.tasksAsSubject([task]), agents: task.agent })
  })
  return nonEmptyTexts([resendText(context), ...processTexts]).map((text) => phrases.sentence(text))
}

/** Says after how long an agent resent a status update, and whether the original was lost. */
function resendText({ phrases, events, scan, cursor }: WorkloadContext): string | false {
  const resend = events.find(({ kind }) => kind === 'resend')
  if (!resend?.task || resend.ordinal > cursor) return false
  const originalMessageOrdinals = originalOfResend(scan, resend, resend.task)?.messages ?? []
  const delayMs = scan.timeOf(resend.ordinal) - scan.timeOf(originalMessageOrdinals[0] ?? resend.ordinal)
  if (delayMs < NOTABLE_DELAY_MS) return false
  const wasLost = originalMessageOrdinals.some((ordinal) => scan.deliveryAt(ordinal) === 'lost')
  return phrases.t(wasLost ? 'mishap.lostUpdate' : 'mishap.resend', {
    agents: resend.task.agent,
    time: phrases.duration(delayMs),
  })
}

/** The update that a resend repeats. Its first message goes to the agent, and the second forwards it to the master. */
function originalOfResend(scan: Scan, resend: ChapterEvent, task: Task): TrackedUpdate | undefined {
  const wasForwarded = ({ firstHop, messages: [, forwardOrdinal] }: TrackedUpdate): boolean =>
    firstHop === 'toAgent' && forwardOrdinal !== undefined && forwardOrdinal < resend.ordinal
  const sameState = scan.taskLog(task).updates.filter(({ state }) => state === resend.update?.state)
  return sameState.findLast(wasForwarded) ?? sameState[0]
}

/** What became of the lost instances that a chapter has replaced, if they have come back meanwhile. */
export function returnedInstancesText({ phrases, chapter, workload, cursor }: WorkloadContext): string | false {
  const lostTasks = eventsUntil(chapter.root.losses, cursor).map(({ task }) => task)
  const isKilled = (step: TaskStep | undefined): boolean => step?.state === 'ended' && step.end.status === 'TASK_KILLED'
  const returnedTasks = oneTaskPerInstance(
    lostTasks.filter((task) => isKilledOnReturn(task, cursor) && isKilled(taskStepAt(task, cursor))),
  )
  const params = { agents: phrases.agentsOf(returnedTasks), scheduler: phrases.framework(workload.framework) }
  return returnedTasks.length > 0 && phrases.t('tell.returned', { ...params, count: returnedTasks.length })
}

/** The instances that run on because their scheduler cannot deliver their kill, and why; null if there are none. */
export function undeliveredKills({ phrases, scan, workload, moment, cursor, events }: WorkloadContext) {
  const awaitsKill = (step: TaskStep | undefined): boolean => step?.state === 'running' && step.stopping !== null
  const count = instanceCount(workload.tasks.filter((task) => awaitsKill(taskStepAt(task, cursor))))
  if (count === 0) return null
  const cause = schedulerDisconnectionCause(scan.traceMomentAt(moment), workload.framework)
  // The delay of a dropped message is NaN.
  const isKillLost = events.some(({ kind, ordinal }) => kind === 'kill' && Number.isNaN(scan.delayMs(ordinal)))
  if (!cause && !isKillLost) return null
  const why = cause ? shortCauseText(phrases, cause, workload) : phrases.t('requestLost')
  return { remark: phrases.t('remark.notKilled', { count }), sentence: phrases.t('tell.undelivered', { why }) }
}
