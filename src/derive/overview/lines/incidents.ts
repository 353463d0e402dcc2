/**
 * The Overview lists a run as chapters, such as "Submit /web". This file describes the incidents of a chapter: what
 * went wrong on the way, even if its workload (an app or job) has reached its goal. Their text keys call them mishaps.
 *
 * A step is one state in a task's history. An ordinal is the index of a trace record, and `moment` is the point of the
 * run that the texts describe.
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
function resendText({ phrases, events, scan, moment }: WorkloadContext): string | false {
  const resend = events.find(({ kind }) => kind === 'resend')
  if (!resend?.task || resend.ordinal > moment.ordinal) return false
  const originalMessageOrdinals = originalOfResend(scan, resend, resend.task)?.messages ?? []
  const delayMs = scan.timeOf(resend.ordinal) - scan.timeOf(originalMessageOrdinals[0] ?? resend.ordinal)
  if (delayMs < NOTABLE_DELAY_MS) return false
  const wasLost = originalMessageOrdinals.some((ordinal) => scan.deliveryAt(ordinal) === 'lost')
  return phrases.t(wasLost ? 'mishap.lostUpdate' : 'mishap.resend', {
    agents: resend.task.agent,
    time: phrases.duration(delayMs),
  })
}

/**
 * The status update that a resend repeats: the last with the same state that the agent had forwarded, or else the first
 * with that state. An executor's update has one message to the agent, and a second that forwards it to the master.
 */
function originalOfResend(scan: Scan, resend: ChapterEvent, task: Task): TrackedUpdate | undefined {
  const wasForwarded = ({ firstHop, messages: [, forwardOrdinal] }: TrackedUpdate): boolean =>
    firstHop === 'toAgent' && forwardOrdinal !== undefined && forwardOrdinal < resend.ordinal
  const updatesWithSameState = scan.taskLog(task).updates.filter(({ state }) => state === resend.update?.state)
  return updatesWithSameState.findLast(wasForwarded) ?? updatesWithSameState[0]
}

/** Says that lost instances came back after they were replaced, and were therefore killed; false if none did. */
export function returnedInstancesText({ phrases, chapter, workload, moment }: WorkloadContext): string | false {
  // A chapter may continue an earlier one. The losses are in the first of the series, the root.
  const lostTasks = eventsUntil(chapter.root.losses, moment.ordinal).map(({ task }) => task)
  const isKilled = (step: TaskStep | undefined): boolean => step?.state === 'ended' && step.end.status === 'TASK_KILLED'
  const killedOnReturn = oneTaskPerInstance(
    lostTasks.filter((task) => isKilledOnReturn(task, moment.ordinal) && isKilled(taskStepAt(task, moment.ordinal))),
  )
  const params = { agents: phrases.agentsOf(killedOnReturn), scheduler: phrases.framework(workload.framework) }
  return killedOnReturn.length > 0 && phrases.t('tell.returned', { ...params, count: killedOnReturn.length })
}

/** The instances that run on because their scheduler cannot deliver their kill, and why; null if there are none. */
export function describeUndeliveredKills({ phrases, scan, workload, moment, events }: WorkloadContext) {
  const awaitsKill = (step: TaskStep | undefined): boolean => step?.state === 'running' && step.stopping !== null
  const count = instanceCount(workload.tasks.filter((task) => awaitsKill(taskStepAt(task, moment.ordinal))))
  if (count === 0) return null
  const disconnection = schedulerDisconnectionCause(scan.traceMomentAt(moment), workload.framework)
  // The delay of a dropped message is NaN.
  const isKillLost = events.some(({ kind, ordinal }) => kind === 'kill' && Number.isNaN(scan.delayMs(ordinal)))
  if (!disconnection && !isKillLost) return null
  const why = disconnection ? shortCauseText(phrases, disconnection, workload) : phrases.t('requestLost')
  return { remark: phrases.t('remark.notKilled', { count }), sentence: phrases.t('tell.undelivered', { why }) }
}
