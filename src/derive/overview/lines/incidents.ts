/**
 * Describes what went wrong on the way in an Overview chapter, even if its app or job (`topic`) has reached its goal. A
 * step is one state in a task's history. An ordinal is the index of a trace record, and `cursor` is the ordinal of the
 * playback position.
 */
import type { TaskStep } from '../../history/types.ts'
import { schedulerConnectionCause } from '../../why/connections.ts'
import { eventsUntil, toTraceMoment } from '../context.ts'
import { isKilledOnReturn, taskStepAt } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import { instanceCount, oneTaskPerInstance, presentTexts } from '../phrases.ts'
import { rootChapterOf } from '../scan/scan.ts'
import type { TrackedUpdate } from '../scan/types.ts'
import { NOTABLE_DELAY_MS } from './launchTime.ts'
import { shortCauseText } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** An executor was destroyed, a process got SIGKILL, or a process was started after its task had ended. */
const PROCESS_INCIDENTS = ['destroyed', 'sigkill', 'orphan'] as const

/** Says after how long an agent resent a status update, and whether the original was lost. */
function resendText({ phrases, events, scan, cursor }: WorkloadContext): string | false {
  const resend = events.find(({ kind }) => kind === 'resend')
  if (!resend?.task || resend.ordinal > cursor) return false
  // The original is the last update with this state that came from the executor and that the agent had forwarded.
  const wasForwarded = ({ messages: [toAgent, toMaster] }: TrackedUpdate): boolean =>
    toAgent !== undefined &&
    toMaster !== undefined &&
    scan.trace.stepOf(toAgent) === LAUNCH_STEP.updateToAgent &&
    toMaster < resend.ordinal
  const sameState = scan.taskLog(resend.task).statuses.filter(({ state }) => state === resend.status?.state)
  const originalHops = (sameState.findLast(wasForwarded) ?? sameState[0])?.messages ?? []
  const delayMs = scan.timeOf(resend.ordinal) - scan.timeOf(originalHops[0] ?? resend.ordinal)
  if (delayMs < NOTABLE_DELAY_MS) return false
  const wasLost = originalHops.some((hop) => scan.deliveryAt(hop) === 'lost')
  return phrases.t(wasLost ? 'mishap.lostUpdate' : 'mishap.resend', {
    agents: resend.task.agent,
    time: phrases.duration(delayMs),
  })
}

export function incidentSentences(context: WorkloadContext): readonly string[] {
  const { phrases, events } = context
  const processTexts = PROCESS_INCIDENTS.map((kind) => {
    const task = events.find((event) => event.kind === kind)?.task
    return task && phrases.t(`mishap.${kind}`, { what: phrases.tasksAsSubject([task]), agents: task.agent })
  })
  return presentTexts([resendText(context), ...processTexts]).map((text) => phrases.sentence(text))
}

/** What became of the lost instances that a chapter has replaced, if they have come back meanwhile. */
export function returnedInstancesText({ phrases, chapter, topic, cursor }: WorkloadContext): string | false {
  const lost = eventsUntil(rootChapterOf(chapter).losses, cursor).map(({ task }) => task)
  const isKilled = (step: TaskStep | undefined): boolean => step?.state === 'ended' && step.end.status === 'TASK_KILLED'
  const tasks = oneTaskPerInstance(
    lost.filter((task) => isKilledOnReturn(task, cursor) && isKilled(taskStepAt(task, cursor))),
  )
  const params = { agents: phrases.agentsOf(tasks), scheduler: phrases.framework(topic.framework) }
  return tasks.length > 0 && phrases.t('tell.returned', { ...params, count: tasks.length })
}

/** The instances that run on because their scheduler cannot deliver their kill, and why; null if there are none. */
export function undeliveredKills({ phrases, scan, topic, moment, cursor, events }: WorkloadContext) {
  const awaitsKill = (step: TaskStep | undefined): boolean => step?.state === 'running' && step.stopping !== null
  const count = instanceCount(topic.tasks.filter((task) => awaitsKill(taskStepAt(task, cursor))))
  if (count === 0) return null
  const cause = schedulerConnectionCause(toTraceMoment(scan, moment), topic.framework)
  // The delay of a dropped message is NaN.
  const isKillLost = events.some(({ kind, ordinal }) => kind === 'kill' && Number.isNaN(scan.delayMs(ordinal)))
  if (!cause && !isKillLost) return null
  const why = cause ? shortCauseText(phrases, cause, topic) : phrases.t('requestLost')
  return { remark: phrases.t('remark.notKilled', { count }), sentence: phrases.t('tell.undelivered', { why }) }
}
