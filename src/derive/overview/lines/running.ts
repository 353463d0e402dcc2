/**
 * Describes a workload (an app or job) whose instances all run. The Overview lists a run as chapters, such as "Submit
 * /web", and these texts summarize a chapter that has ended well:
 *
 *     result         running after 7.1 s
 *     statement      /web is running: 3 instances on agent-1
 *     remark         took 7.1 s, mostly pulling nginx
 *     headline       /web is running
 *     captionIntro   3 instances on agent-1. Most of the launch was spent pulling nginx.
 *     sentences      An earlier instance ended: exited with code 1.      (entries that are `false` are left out)
 *
 * The texts also mention trouble on the way. A chapter's `failures` are tasks of the newest version that ended by
 * themselves, and its `losses` are running tasks that the workload lost, for example with their agent. Only those up to
 * the trace record with the index `cursor` count.
 */
import type { Task } from '../../history/types.ts'
import { eventsUntil } from '../context.ts'
import { endCauseOfStep, instanceCount } from '../facts.ts'
import { nonEmptyTexts } from '../phrases.ts'
import { quoteTaskEnd } from '../rows/endings.ts'
import type { ChapterLog } from '../scan/types.ts'
import { stepExplainingLoss } from './beginning.ts'
import { failureText } from './failures.ts'
import { incidentSentences, returnedInstancesText, undeliveredKills } from './incidents.ts'
import { describeLaunchTime, type LaunchTime, newRunningTasks } from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { replacementSentences } from './versions.ts'
import { endCountsText, tasksShownAsRunning, type WorkloadContext } from './workloadStatus.ts'

export function describeRunning(context: WorkloadContext): WorkloadLineParts {
  const tasks = tasksShownAsRunning(context)
  const places = context.phrases.placement(tasks)
  // Repeated failures or a replaced instance are the bigger news, so their texts replace some of the usual ones.
  const overrides = describeRelaunches(context, places) ?? describeReplacement(context)
  return { ...describeUsualLaunch(context, tasks, places), ...overrides }
}

function describeUsualLaunch(context: WorkloadContext, tasks: readonly Task[], places: string): WorkloadLineParts {
  const { phrases } = context
  const key = runningKey(context)
  const timing = describeLaunchTime(context)
  const failedKills = undeliveredKills(context)
  const sentences = () => [
    reloadText(context),
    failedKills?.sentence,
    returnedInstancesText(context),
    earlierEndText(context),
    ...incidentSentences(context),
    ...replacementSentences(context),
  ]
  return {
    outcome: 'running',
    // Instances that could not be killed matter more than the launch.
    result: failedKills ? failedKills.remark : launchResult(context, timing),
    statement: (name) => phrases.t(`line.${key}`, { name, places }),
    remark: failedKills?.remark || endCountsText(context) || timing?.remark || '',
    headline: (name) => phrases.t(`head.now.${key}`, { name }),
    // A caption shows three sentences, so the timing is left out if two others follow.
    captionIntro: () => [placesSentence(context, tasks), nonEmptyTexts(sentences()).length < 2 && timing?.sentence()],
    sentences,
  }
}

/** Says how often instances failed before they ran. Returns null unless they failed repeatedly. */
function describeRelaunches({ phrases, chapter, cursor }: WorkloadContext, places: string) {
  if (!chapter.hasFailedRepeatedly(cursor)) return null
  const count = eventsUntil(chapter.failures, cursor).length
  return {
    statement: (name: string) => phrases.t('line.relaunched', { name, places }),
    result: phrases.t('brief.relaunched', { count }),
    remark: phrases.t('remark.times', { count }),
  }
}

/** Chooses the wording: the workload runs for the first time, runs again, was restarted, or just keeps running. */
function runningKey(context: WorkloadContext) {
  const { chapter, workload, cursor, events } = context
  // A chapter may be the sequel of an earlier one, after a wait. The first of the series (`root`) tells how it began.
  const { root } = chapter
  const { action, origin, losses } = root
  if (action?.do === 'reloadProcess') return 'keepsRunning'
  const hasLaunched = newRunningTasks(context).length > 0
  // BCS (Tencent's framework) restarts a process through a daemon on the agent, without a new task.
  const hasRestarted = events.some(({ kind, ordinal }) => kind === 'daemonStarts' && ordinal <= cursor)
  if (action?.do === 'restartProcess' && !hasLaunched) return hasRestarted ? 'restarted' : 'keepsRunning'
  // If the user acted on a task and nothing was launched, the task has survived: a kill was lost, for example.
  const isActionOnTask = action !== null && beganWithTask(root)
  if (isActionOnTask && !hasLaunched) return 'keepsRunning'
  const hasLost = origin === 'loss' || losses.some(({ ordinal }) => ordinal <= cursor)
  return hasLost && workload.isAppOrBcsProcess ? 'runningAgain' : 'running'
}

/** Whether a chapter's first event is about one task, as an action that kills it is. */
function beganWithTask({ events }: ChapterLog): boolean {
  return events[0]?.task !== undefined
}

/** Says whether BCS has run a process's reload command yet. The instances count as running both before and after. */
function reloadText({ phrases, chapter, events }: WorkloadContext): string | false {
  if (chapter.action?.do !== 'reloadProcess') return false
  const agents = events.flatMap(({ kind, task }) => (kind === 'daemonReloads' && task ? [task.agent] : []))
  if (agents.length === 0) return phrases.t('tell.notReloaded')
  return phrases.t('tell.reloaded', { agents: phrases.agents(agents) })
}

/** Says how an earlier instance ended. If the chapter began with that loss, its label in the list already does. */
function earlierEndText(context: WorkloadContext): string | false {
  const { phrases, chapter, cursor } = context
  if (chapter.origin === 'loss') return false
  const failure = eventsUntil(chapter.failures, cursor).at(-1)
  if (failure) return phrases.t('tell.failedBefore', { cause: failureText(context, failure) })
  // If an instance was lost after the user's action, we quote Mesos' status, unless the end was planned or a kill.
  const loss = eventsUntil(chapter.losses, cursor).at(-1)
  if (!chapter.action || !loss) return false
  const step = stepExplainingLoss(context, loss)
  const isUnplannedEnd = step?.state === 'ended' && !step.end.planned && step.end.status !== 'TASK_KILLED'
  return isUnplannedEnd && quoteTaskEnd(context, step.end)
}

/** `3 instances on agent-1.`, or `3 instances: 2 on agent-1, 1 on agent-2.` */
function placesSentence({ phrases, workload }: WorkloadContext, tasks: readonly Task[]): string {
  const places = phrases.placement(tasks)
  const all = phrases.t(workload.isAppOrBcsProcess ? 'instances' : 'tasks', { count: instanceCount(tasks) })
  // `places` is either "3 instances on agent-1" or "2 on agent-1, 1 on agent-2". Only the second form needs the total.
  const includesTotal = places.includes(all)
  return phrases.t(includesTotal ? 'tell.places' : 'tell.placesOfAll', { all, places })
}

/** Says where lost instances were replaced. Returns null if the chapter is not about a loss. */
function describeReplacement(context: WorkloadContext): Pick<WorkloadLineParts, 'statement' | 'result'> | null {
  const { phrases, chapter, workload, cursor } = context
  const losses = eventsUntil(chapter.losses, cursor)
  const launched = newRunningTasks(context)
  const beganWithLoss = !chapter.isSequel && (chapter.origin === 'loss' || beganWithTask(chapter))
  if (!workload.isAppOrBcsProcess || !beganWithLoss || launched.length === 0) return null
  // A chapter that began with a loss names the cause in its label. One that began with an action must do so here.
  const mentionsMemory =
    chapter.action !== null && losses.some((loss) => endCauseOfStep(stepExplainingLoss(context, loss)) === 'memory')
  const params = { agents: phrases.agentsOf(launched), count: instanceCount(launched) }
  const statement = (): string => phrases.t(mentionsMemory ? 'line.killedForMemory' : 'line.replaced', params)
  return { statement, result: phrases.t('brief.replaced', params) }
}

/** The few words for the list of chapters. `timing` is null if the chapter has launched nothing. */
function launchResult(context: WorkloadContext, timing: LaunchTime | null): string {
  const { phrases, chapter, counts } = context
  if (timing && chapter.isSequel)
    return phrases.t('brief.runningOn', { agents: phrases.agentsOf(newRunningTasks(context)) })
  if (timing) return phrases.t('brief.running', { time: timing.time })
  if (runningKey(context) === 'restarted') return phrases.t('brief.restarted')
  return phrases.t('brief.count', { count: counts.running })
}
