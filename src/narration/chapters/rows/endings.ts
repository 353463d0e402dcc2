/** Reads from a tracked status update why its task ends. `cursor` is the index of the last trace record shown. */
import type { TaskStatus } from '#model/messages/objects.ts'
import { endCauseOfStep, ordinalsUntil } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import type { OverviewContext } from '../context.ts'
import { isHiddenByExercise, type Report, reportText, VAGUE_CAUSES } from '../endWording.ts'
import { taskStepAt } from '../facts.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import { agentOutageAt } from '../lostTasks.ts'
import type { TrackedUpdate } from '../scan/types.ts'

/** Depending on its sender, the status is wrapped in `update` or stands alone. */
interface UpdateBody {
  readonly update?: { readonly status: TaskStatus }
  readonly status?: TaskStatus
}

/** Why a status update ends a task. It is shown after the state ("failed: …"), and is empty if it would add nothing. */
export function updateCauseText(context: OverviewContext, task: Task, update: TrackedUpdate, count: number): string {
  if (update.state === 'TASK_UNREACHABLE') return ''
  if (update.state === 'TASK_KILLED') {
    const cause = endCauseOfStep(taskStepAtUpdate(context, task, update))
    const saysMoreThanKilled = cause !== null && cause !== 'killed' && !VAGUE_CAUSES.has(cause)
    if (saysMoreThanKilled) return context.phrases.t(`end.${cause}`, { count })
  }
  const report = statusReportOf(context, update)
  if (isHiddenByExercise(context.phrases, report)) return ''
  const outage = agentOutageAt(context.scan, task.agent, latestHopOrdinal(context, update))
  return reportText(context.phrases, task, report, outage, count)
}

/** An update travels executor → agent → master → scheduler → the user's client. `messages` has each hop's ordinal. */
function latestHopOrdinal({ cursor }: OverviewContext, { messages }: TrackedUpdate): number {
  return ordinalsUntil(messages, cursor).at(-1) ?? cursor
}

export function taskStepAtUpdate(context: OverviewContext, task: Task, update: TrackedUpdate) {
  return taskStepAt(task, latestHopOrdinal(context, update))
}

/** Returns the status from the update's latest hop towards the scheduler, because the agent may add the reason. */
export function statusReportOf({ scan: { trace }, cursor }: OverviewContext, { messages }: TrackedUpdate): Report {
  // We leave out the hop to the client, because that is an event of Marathon, which lacks Mesos' status object.
  // `trace.stepOf` numbers the hops in their order; it has nothing to do with the steps of a task's history.
  const isMesosMessage = (ordinal: number): boolean => trace.stepOf(ordinal) < LAUNCH_STEP.updateToClient
  const latestOrdinal = ordinalsUntil(messages, cursor).findLast(isMesosMessage) as number
  const { update, status } = trace.body(latestOrdinal) as UpdateBody
  return (update?.status ?? status) as TaskStatus
}
