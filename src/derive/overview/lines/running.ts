/**
 * Describes a workload (an app or job) whose instances all run. The Overview lists a run as chapters, such as "Submit
 * /web", and these texts summarize a chapter that has ended well:
 *
 *     part           text key   example
 *     result         brief.*    running after 7.1 s
 *     statement      line.*     /web is running: 3 instances on agent-1
 *     remark         remark.*   took 7.1 s, mostly pulling nginx
 *     headline       head.*     /web is running
 *     captionIntro   tell.*     3 instances on agent-1. Most of the launch was spent pulling nginx.
 *     sentences      tell.*     An earlier instance ended: exited with code 1.   (`false` entries are left out)
 *
 * A chapter begins with the user's `action`, or has another `origin`, such as the loss of a running task. After a long
 * wait, its story goes on in a new chapter, a sequel, whose `root` is the story's first chapter. The texts describe the
 * trace record with the index `cursor`. BCS is Tencent's framework, whose apps are called processes.
 */
import { fieldOf, listOf } from '#base/json.ts'
import { definitionOf } from '../rows/rules.ts'
import { killOptionOf } from './actionText.ts'
import { outOfServiceText } from './service.ts'
import type { Task } from '../../history/types.ts'
import { eventsUntil } from '../context.ts'
import { endCauseOfStep, instanceCount, versionCreatedBy } from '../facts.ts'
import { nonEmptyTexts } from '../phrases.ts'
import type { ChapterLog } from '../scan/types.ts'
import { stepExplainingLoss } from './beginning.ts'
import { earlierEndText } from './earlierEnd.ts'
import { incidentSentences, returnedInstancesText, describeUndeliveredKills } from './incidents.ts'
import { describeLaunchTime, type LaunchTime, newRunningTasks } from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { upgradeSentences } from './versions.ts'
import { endCountsText, tasksShownAsRunning, type WorkloadContext } from './workloadStatus.ts'

/** The last part of a text key: "/web is running", "is running again", "keeps running", "was stopped and started". */
type Wording = 'running' | 'runningAgain' | 'keepsRunning' | 'restarted'

export function describeRunning(context: WorkloadContext): WorkloadLineParts {
  const tasks = tasksShownAsRunning(context)
  const places = context.phrases.placement(tasks)
  // Repeated failures or a replaced instance are the bigger news, so their texts replace some of the usual ones.
  const overrides = describeRelaunches(context, places) ?? describeReplacement(context)
  return { ...describeUsualLaunch(context, tasks, places), ...overrides }
}

function describeUsualLaunch(context: WorkloadContext, tasks: readonly Task[], places: string): WorkloadLineParts {
  const { phrases } = context
  const wording = chooseWording(context)
  const timing = describeLaunchTime(context)
  const undeliveredKillTexts = describeUndeliveredKills(context)
  const sentences = () => [
    reloadText(context),
    wipeText(context),
    undeliveredKillTexts?.sentence,
    returnedInstancesText(context),
    earlierEndText(context),
    ...incidentSentences(context),
    ...upgradeSentences(context),
  ]
  return {
    outcome: 'running',
    // Instances that could not be killed matter more than the launch.
    result: undeliveredKillTexts ? undeliveredKillTexts.remark : launchResult(context, wording, timing),
    statement: (name) => phrases.t(`line.${wording}`, { name, places }),
    remark: undeliveredKillTexts?.remark || endCountsText(context) || timing?.remark || '',
    headline: (name) => phrases.t(`head.now.${wording}`, { name }),
    // A caption shows three sentences, so the timing is left out if two others follow.
    captionIntro: () => [
      placesSentence(context, tasks),
      nonEmptyTexts([outOfServiceText(context), ...sentences()]).length < 2 && timing?.sentence(),
    ],
    sentences,
  }
}

/** "/web is relaunched each time it ends, and is running now". Returns null unless instances failed repeatedly. */
function describeRelaunches({ phrases, chapter, cursor }: WorkloadContext, places: string) {
  if (!chapter.hasFailedRepeatedly(cursor)) return null
  const count = eventsUntil(chapter.failures, cursor).length
  return {
    statement: (name: string) => phrases.t('line.relaunched', { name, places }),
    result: phrases.t('brief.relaunched', { count }),
    remark: phrases.t('remark.times', { count }),
  }
}

function chooseWording(context: WorkloadContext): Wording {
  const { chapter, workload, cursor } = context
  const { root } = chapter
  if (root.action?.do === 'reloadProcess') return 'keepsRunning'
  const hasLaunched = newRunningTasks(context).length > 0
  // BCS restarts a process through a daemon on the agent, without launching a new task.
  if (!hasLaunched && root.action?.do === 'restartProcess')
    return hasDaemonStartedProcess(context) ? 'restarted' : 'keepsRunning'
  // If the user acted on a task and nothing was launched, the task has survived: a kill was lost, for example.
  if (!hasLaunched && root.action && beginsWithTaskEvent(root)) return 'keepsRunning'
  // A new version does not run "again" because an instance of the old one was lost.
  const version = versionCreatedBy(chapter, cursor)?.number ?? 0
  const hasLostTask =
    root.origin === 'loss' || eventsUntil(root.losses, cursor).some(({ task }) => task.version >= version)
  return hasLostTask && workload.isAppOrBcsProcess ? 'runningAgain' : 'running'
}

function hasDaemonStartedProcess({ scan, workload, chapter, cursor }: WorkloadContext): boolean {
  return eventsUntil(scan.history.processChanges, cursor).some(
    ({ ordinal, task, isAlive }) =>
      isAlive && ordinal > chapter.root.firstOrdinal && task.workload === workload.history,
  )
}

/** Says that the replacement of a wiped instance has lost the data of its persistent volume. */
function wipeText(context: WorkloadContext): string | false {
  const { phrases, chapter, workload, cursor } = context
  if (killOptionOf(chapter.root) !== 'wipe' || newRunningTasks(context).length === 0) return false
  const volumes = listOf(fieldOf(definitionOf(context, workload, cursor), 'container'), 'volumes')
  return volumes.some((volume) => fieldOf(volume, 'persistent')) && phrases.t('tell.wiped')
}

/** Whether the event that began a chapter names a task: true if the user kills one, false if the user scales an app. */
function beginsWithTaskEvent({ events }: ChapterLog): boolean {
  return events[0]?.task !== undefined
}

/** Says whether BCS has run a process's reload command yet. The instances count as running both before and after. */
function reloadText({ phrases, chapter, events }: WorkloadContext): string | false {
  if (chapter.action?.do !== 'reloadProcess') return false
  const agents = events.flatMap(({ kind, task }) => (kind === 'daemonReloads' && task ? [task.agent] : []))
  if (agents.length === 0) return phrases.t('tell.notReloaded')
  return phrases.t('tell.reloaded', { agents: phrases.agents(agents) })
}

/** `3 instances on agent-1.`, or `3 instances: 2 on agent-1, 1 on agent-2.` */
function placesSentence({ phrases, workload }: WorkloadContext, tasks: readonly Task[]): string {
  const places = phrases.placement(tasks)
  const totalText = phrases.t(workload.isAppOrBcsProcess ? 'instances' : 'tasks', { count: instanceCount(tasks) })
  // `places` is either "3 instances on agent-1" or "2 on agent-1, 1 on agent-2". Only the second form needs the total.
  const includesTotal = places.includes(totalText)
  return phrases.t(includesTotal ? 'tell.places' : 'tell.placesOfAll', { all: totalText, places })
}

/** "replaced on agent-2". Returns null unless the chapter is about replacing a lost or killed instance. */
function describeReplacement(context: WorkloadContext): Pick<WorkloadLineParts, 'statement' | 'result'> | null {
  const { phrases, chapter, workload, cursor } = context
  const losses = eventsUntil(chapter.losses, cursor)
  const launched = newRunningTasks(context)
  const isAboutLostTask = chapter.origin === 'loss' || beginsWithTaskEvent(chapter)
  if (!isAboutLostTask || chapter.isSequel || !workload.isAppOrBcsProcess || launched.length === 0) return null
  // If the user made a task exceed its memory limit, the chapter's label names only that action, so we add the kill.
  const hasUserCausedOomKill =
    chapter.action !== null && losses.some((loss) => endCauseOfStep(stepExplainingLoss(context, loss)) === 'memory')
  const params = { agents: phrases.agentsOf(launched), count: instanceCount(launched) }
  const statement = (): string => phrases.t(hasUserCausedOomKill ? 'line.killedForMemory' : 'line.replaced', params)
  return { statement, result: phrases.t('brief.replaced', params) }
}

/** "running on agent-1", "running after 7.1 s", "restarted in place" or "3 running". Only a launch has a `timing`. */
function launchResult(context: WorkloadContext, wording: Wording, timing: LaunchTime | null): string {
  const { phrases, chapter, counts } = context
  if (timing && chapter.isSequel)
    return phrases.t('brief.runningOn', { agents: phrases.agentsOf(newRunningTasks(context)) })
  if (timing) return phrases.t('brief.running', { time: timing.time })
  if (wording === 'restarted') return phrases.t('brief.restarted')
  return phrases.t('brief.count', { count: counts.running })
}
