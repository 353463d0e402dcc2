/**
 * Writes the summary line of an Overview chapter that ends with all instances of its app or job (`topic`) running:
 * where they run, how long that took, and what went wrong on the way. In a list of sentences, `false` omits one.
 */
import type { Task } from '../../history/types.ts'
import { eventsUntil } from '../context.ts'
import { endCauseOfStep } from '../facts.ts'
import { oneTaskPerInstance } from '../phrases.ts'
import { quoteMesosStatus } from '../rows/endings.ts'
import { rootChapterOf } from '../scan/scan.ts'
import { firstFailurePerAttempt } from '../waits.ts'
import { failureText, lossStep } from './failures.ts'
import { launchedTasks, describeLaunchTime } from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { returnedInstancesText, undeliveredKills } from './outages.ts'
import { endCountsText, incidentSentences, tasksShownAsRunning } from './tasks.ts'
import { replacementSentences } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** Says where lost instances were replaced. Returns null if the chapter is not about a loss. */
function describeReplacement(context: WorkloadContext): Pick<WorkloadLineParts, 'statement' | 'result'> | null {
  const { phrases, chapter, topic, cursor } = context
  const losses = eventsUntil(chapter.losses, cursor)
  const launched = launchedTasks(context)
  // The loss began the chapter, by itself or through an action on a task. `root` is set if an earlier chapter had it.
  const isLossOnly = chapter.origin === 'loss' || chapter.events[0]?.task !== undefined
  if (!topic.id || !isLossOnly || chapter.root || launched.length === 0) return null
  const isMemory = chapter.action && losses.some((loss) => endCauseOfStep(lossStep(context, loss)) === 'memory')
  const params = {
    agents: phrases.agentsOf(launched),
    count: oneTaskPerInstance(launched).length,
  }
  const statement = (): string => phrases.t(isMemory ? 'line.killedForMemory' : 'line.replaced', params)
  return { statement, result: phrases.t('brief.replaced', params) }
}

/** Chooses the wording: the workload runs for the first time, runs again, was restarted, or just keeps running. */
function runningKey(context: WorkloadContext) {
  const { chapter, topic, cursor, events } = context
  const { action, origin, losses } = rootChapterOf(chapter)
  const [first] = rootChapterOf(chapter).events
  const hasLaunched = launchedTasks(context).length > 0
  const hasRestarted = events.some(({ kind, at }) => kind === 'daemonStarts' && at <= cursor)
  if (action?.do === 'restartProcess' && !hasLaunched) return hasRestarted ? 'restarted' : 'keepsRunning'
  // An action on a task may have no effect on it, as a kill that cannot be delivered.
  if ((action && first?.task && !hasLaunched) || action?.do === 'reloadProcess') return 'keepsRunning'
  const hasLost = origin === 'loss' || losses.some(({ at }) => at <= cursor)
  return hasLost && topic.id !== '' ? 'runningAgain' : 'running'
}

/** How far a reload has come. It changes no state of a task, so that its chapter ends before it has arrived. */
function reloadText({ phrases, chapter, events }: WorkloadContext): string | false {
  const agents = events.flatMap(({ kind, task }) => (kind === 'daemonReloads' && task ? [task.agent] : []))
  if (chapter.action?.do !== 'reloadProcess') return false
  return agents.length > 0
    ? phrases.t('tell.reloaded', { agents: phrases.agents(agents) })
    : phrases.t('tell.notReloaded')
}

/** `3 instances on agent-1.`, or `3 instances: 2 on agent-1, 1 on agent-2.` */
function placesSentence({ phrases, topic }: WorkloadContext, tasks: readonly Task[]): string {
  const places = phrases.placement(tasks)
  const all = phrases.t(topic.id ? 'instances' : 'tasks', { count: oneTaskPerInstance(tasks).length })
  return phrases.t(places.includes(all) ? 'tell.places' : 'tell.placesOfAll', { all, places })
}

export function describeRunning(context: WorkloadContext): WorkloadLineParts {
  const { phrases, chapter, cursor } = context
  const failure = eventsUntil(chapter.failures, cursor).at(-1)
  const loss = chapter.action ? eventsUntil(chapter.losses, cursor).at(-1) : undefined
  const step = loss && lossStep(context, loss)
  const key = runningKey(context)
  const undelivered = undeliveredKills(context)
  const shown = tasksShownAsRunning(context)
  const places = phrases.placement(shown)
  const hasUnplannedEnd = step?.state === 'ended' && !step.end.planned && step.end.status !== 'TASK_KILLED'
  const sentences = () => [
    reloadText(context),
    undelivered !== null && undelivered.sentence,
    returnedInstancesText(context),
    failure && chapter.origin !== 'loss'
      ? phrases.t('tell.failedBefore', { cause: failureText(context, failure) })
      : hasUnplannedEnd && quoteMesosStatus(context, { ...step.end, state: step.end.status }),
    ...incidentSentences(context),
    ...replacementSentences(context),
  ]
  const timing = describeLaunchTime(context)
  const lead = () => [
    placesSentence(context, shown),
    // A caption shows three sentences, so the timing is left out if two others follow.
    sentences().filter(Boolean).length < 2 && (timing?.sentence() ?? false),
  ]
  const headline = (name: string): string => phrases.t(`head.now.${key}`, { name })
  const common = { outcome: 'running', headline, lead, sentences } as const
  // We fetch at most 2 failed attempts, which is enough to tell.
  const hasFailedRepeatedly = firstFailurePerAttempt(chapter, cursor, 2).length > 1
  if (hasFailedRepeatedly) {
    const count = eventsUntil(chapter.failures, cursor).length
    const statement = (name: string): string => phrases.t('line.relaunched', { name, places })
    return {
      ...common,
      statement,
      result: phrases.t('brief.relaunched', { count }),
      remark: phrases.t('remark.times', { count }),
    }
  }
  const agents = phrases.agentsOf(launchedTasks(context))
  const launchResult =
    timing &&
    (chapter.root ? phrases.t('brief.runningOn', { agents }) : phrases.t('brief.running', { time: timing.time }))
  const resultWithoutLaunch =
    key === 'restarted' ? phrases.t('brief.restarted') : phrases.t('brief.count', { count: context.counts.running })
  return {
    ...common,
    statement: (name) => phrases.t(`line.${key}`, { name, places }),
    result: undelivered?.remark ?? launchResult ?? resultWithoutLaunch,
    ...describeReplacement(context),
    remark: undelivered?.remark ?? (endCountsText(context) || (timing?.remark ?? '')),
  }
}
