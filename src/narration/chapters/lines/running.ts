/**
 * Describes a workload (an app or job) whose instances all run. The Overview lists a run as chapters, such as "Submit
 * /web", and these texts summarize a chapter that has ended well:
 *
 *     part           text key   example
 *     result         brief.*    running after 7.1 s
 *     statement      line.*     /web is running: 3 instances on agent-1
 *     remark         remark.*   took 7.1 s, mostly pulling nginx
 *     headline       line.*     /web is running
 *     captionIntro              3 instances on agent-1.
 *     sentences      tell.*     Version 3 is a copy of version 1.   (`false` entries are left out)
 *
 * A chapter begins with the user's `action`, or has another `origin`, such as the loss of a running task. After a long
 * wait, its story goes on in a new chapter, a sequel, whose `root` is the story's first chapter. The texts describe the
 * trace record with the index `cursor`. BCS is Tencent's framework, whose apps are called processes.
 */
import { listOf } from '#base/json.ts'
import { oldServingCount } from '#model/headcount.ts'
import { roundedTime } from '../../text/phrases.ts'
import { definitionOf } from '../rows/rules.ts'
import { type CensusRow, instanceCount } from '#facts/history/census.ts'
import { type Instances, instancesInMaster } from '#facts/history/instances.ts'
import { eventsUntil, tasksUntil } from '#facts/history/steps.ts'
import { countStatement, countText } from '../../text/censusText.ts'
import { endReasonText } from '../endWording.ts'
import { taskStepAt, versionCreatedBy } from '../facts.ts'
import type { ChapterLog } from '../scan/types.ts'
import { lastCauseFailures, ownFailures } from './failures.ts'
import { lateStartRemark } from './laterFacts.ts'
import {
  continuesDeployment,
  describeLaunchTime,
  type LaunchTime,
  newRunningTasks,
  ownRunningTasks,
} from './launchTime.ts'
import type { WorkloadLineParts } from './line.ts'
import { lossText } from '../../text/lossText.ts'
import { atMoment, isUnusual, lineClauses, newestServingCount, resultCount, servingInstances } from './status.ts'
import { processEventSentences } from './stopped.ts'
import { finishesEarlierUpgrade, upgradeSentences } from './versions.ts'

import { endCountsText, replacementWords, type RunningManner, runningWords } from './wording.ts'
import { endsOfJob, type WorkloadContext } from './workloadStatus.ts'

export function describeRunning(context: WorkloadContext): WorkloadLineParts {
  const { phrases, chapter, cursor, moment } = context
  const running = servingInstances(context)
  const launched = instancesInMaster(ownRunningTasks(context), 'TASK_RUNNING', moment.atMs)
  const [manner, ends] = [chooseManner(context), endsOfJob(context)]
  const { headline, statement, datedStatement, sentence, isCount } = statusWords(context, running, manner)
  const timing = describeLaunchTime(context)
  // A launch that has succeeded may have failed first. A loss that began the chapter is in its label.
  const hasFailed =
    chapter.origin === 'loss' ? chapter.hasFailedRepeatedly(cursor) : eventsUntil(chapter.failures, cursor).length > 0
  // A mere count ("It has 0 of 1 instance serving") or a series of replacements is no launch that has a duration.
  const isSeries = chapter.origin === 'loss' && hasFailed
  const isUntimed = !chapter.isSequel && continuesDeployment(context)
  const timeRemark = isCount ? '' : timing?.remark
  const failed = hasFailed && lastCauseFailures(context, ownFailures(context))
  const replacement =
    lacksOwnInstances(context) || finishesEarlierUpgrade(context) ? null : describeReplacement(context, launched)
  const parts: WorkloadLineParts = {
    outcome: 'running',
    // The scheduler is done, but without a check it may count instances that do not serve.
    ...(lacksOwnInstances(context) && { isTrouble: true }),
    result: launchResult(context, launched, manner, timing),
    statement,
    datedStatement,
    remark: endCountsText(phrases, ends) || (isSeries || isUntimed ? '' : timeRemark || lateStartRemark(context)),
    headline,
    captionIntro: () => (isUnusual(context) ? lineClauses(context).slice(0, 1) : [sentence]),
    sentences: () => [
      replacement && isUnusual(context) && phrases.sentence(replacement.statement()),
      awaitsFirstCheck(context) && phrases.t('tell.firstCheck'),
      repeatedKillText(context),
      reloadText(context),
      uncheckedReadinessText(context),
      failed &&
        phrases.t(failed.why.cause === 'finished' ? 'tell.finishedBefore' : 'tell.failedBefore', {
          count: instanceCount(failed.tasks),
          cause: endReasonText(phrases, failed.why, instanceCount(failed.tasks)),
        }),
      ...processEventSentences(context),

      ...upgradeSentences(context),
    ],
    facts: () => [running, launched, ...ends, ...(failed ? [failed] : [])],
  }
  if (!replacement) return parts
  // A replaced instance is bigger news than the launch, unless the count is off.
  return isUnusual(context) ? { ...parts, result: replacement.result } : { ...parts, ...replacement }
}

const isShort = (context: WorkloadContext): boolean =>
  !context.census.isBatch && newestServingCount(context) < context.census.wanted && !awaitsFirstCheck(context)

/** Leaves out the older instances that have died unnoticed, which are not the chapter's (`scan/ownInstances.ts`). */
function lacksOwnInstances(context: WorkloadContext): boolean {
  if (!isShort(context)) return false
  const { census, chapter } = context
  const ofOtherFault = census.rows.filter(
    ({ state, belief, isOld, tasks }) =>
      state === 'ended' && belief === 'serving' && !isOld && tasks[0].acceptOrdinal < chapter.firstOrdinal,
  )
  return ownRunningTasks(context).length === 0 || newestServingCount(context) + ofOtherFault.length < census.wanted
}

/** A launch by BCS is complete when its processes run, which is before their first health check. */
function awaitsFirstCheck(context: WorkloadContext): boolean {
  return context.workload.kind === 'process' && !isUnusual(context) && context.census.groups.length > 0
}

/** Says where the instances serve, or how many do if that is not the wanted number of the newest version. */
function statusWords(context: WorkloadContext, running: Instances, manner: RunningManner) {
  const { phrases, census } = context
  const hasOld = oldServingCount(census) > 0
  const isPlain =
    census.serving > 0 && !isShort(context) && !hasOld && (census.serving <= census.wanted || !isUnusual(context))
  if (isPlain && !awaitsFirstCheck(context))
    return { ...runningWords(phrases, running, manner), datedStatement: undefined, isCount: false }
  const headline = (name: string): string =>
    phrases.t(lacksOwnInstances(context) ? 'line.short' : `line.${manner}`, { name })
  // The name may be that of the newest version, which does not "have" the old instances.
  const hasHeadline = hasOld || awaitsFirstCheck(context)
  const statementWith =
    (dated: (count: string) => string) =>
    (name: string): string =>
      hasHeadline
        ? phrases.withDetail(headline(name), countText(phrases.words, census, dated))
        : countStatement(phrases.words, census, name, dated)
  const sentence = phrases.sentence(phrases.t('brief.serving', { running: census.serving, wanted: census.wanted }))
  const statement = statementWith(String)
  const datedStatement = statementWith(atMoment(context))
  return { headline, statement, datedStatement, sentence, isCount: !hasHeadline || lacksOwnInstances(context) }
}

function chooseManner(context: WorkloadContext): RunningManner {
  const { chapter, workload, cursor } = context
  const { root } = chapter
  if (root.action?.do === 'reloadProcess') return 'keepsRunning'
  const hasLaunched = newRunningTasks(context).length > 0
  // BCS restarts a process through a daemon on the agent, without launching a new task.
  if (!hasLaunched && root.action?.do === 'restartProcess')
    return hasDaemonStartedProcess(context) ? 'restarted' : 'keepsRunning'
  // If the user acted on a task and nothing was launched, the task has survived: a kill was lost, for example.
  const target = root.action && root.events[0]?.task
  if (!hasLaunched && target && taskStepAt(target, root.firstOrdinal)?.state === 'running') return 'keepsRunning'
  // A new version does not run "again" because an instance of the old one was lost.
  if (finishesEarlierUpgrade(context)) return 'running'
  const version = versionCreatedBy(chapter, cursor)?.number ?? 0
  const hasLostTask =
    root.origin === 'loss' || eventsUntil(root.losses, cursor).some(({ task }) => task.version >= version)
  // An app with a surplus may never have lacked an instance.
  const hasSurplus = context.census.serving > context.census.wanted
  return hasLostTask && workload.isAppOrBcsProcess && !hasSurplus ? 'runningAgain' : 'running'
}

function hasDaemonStartedProcess({ workload, chapter, cursor }: WorkloadContext): boolean {
  const changes = workload.tasks.flatMap(({ processChanges }) => eventsUntil(processChanges, cursor))
  return changes.some(({ ordinal, isAlive }) => isAlive && ordinal > chapter.root.firstOrdinal)
}

/** Explains why an instance that the user killed has stopped only much later. */
function repeatedKillText({ scan, phrases, chapter: { root }, cursor }: WorkloadContext): string | false {
  const task = root.action?.do === 'killTask' && root.events[0]?.task
  if (!task || taskStepAt(task, cursor)?.state !== 'ended') return false
  const { trace } = scan
  const [lastKill = -1] = scan.taskLog(task).killOrdinals ?? []
  for (let record = lastKill; record > root.firstOrdinal && record <= cursor; record = trace.cause[record] as number) {
    if (!trace.nameAt(record).startsWith('killRetry')) continue
    const time = roundedTime(phrases, scan.timeOf(record) - scan.timeOf(root.firstOrdinal))
    return lossText(phrases, 'repair.killRetry', { by: phrases.framework(task.framework), time })
  }
  return false
}

const isCountedButStarting = ({ belief, state }: CensusRow): boolean =>
  belief === 'serving' && (state === 'starting' || state === 'unready')

/** Explains why Marathon counts more instances as running than serve. */
function uncheckedReadinessText(context: WorkloadContext): string | false {
  const { phrases, workload, census, cursor } = context
  if (workload.kind !== 'app' || !census.rows.some(isCountedButStarting)) return false
  return listOf(definitionOf(context, workload, cursor), 'readinessChecks').length > 0 && phrases.t('tell.unchecked')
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

/** "replaced on agent-2". Returns null unless the chapter is about replacing a lost or killed instance. */
function describeReplacement(context: WorkloadContext, launched: Instances) {
  const { phrases, chapter, workload } = context
  const isAboutLostTask = chapter.origin === 'loss' || beginsWithTaskEvent(chapter)
  if (!isAboutLostTask || chapter.isSequel || !workload.isAppOrBcsProcess || launched.tasks.length === 0) return null
  return replacementWords(phrases, launched)
}

/** The launch of an app with checks is timed until they have passed, which can be long after its tasks are running. */
function awaitedState({ workload, moment }: WorkloadContext): 'running' | 'healthy' | 'ready' {
  const newest = workload.history && tasksUntil(workload.history, moment.ordinal).at(-1)
  const needs = newest?.launch.tasks.flatMap(({ checks }) => checks?.needs ?? []) ?? []
  return needs.includes('ready') ? 'ready' : (needs[0] ?? 'running')
}

/** "running on agent-1", "running after 7.1 s", "restarted in place" or "3 running". Only a launch has a `timing`. */
function launchResult(
  context: WorkloadContext,
  launched: Instances,
  manner: RunningManner,
  timing: LaunchTime | null,
): string {
  const { phrases, census } = context
  // A finished upgrade or scale-down keeps this line, so it does not count the instances that are shutting down as told.
  const stopping = census.rows.filter((row) => row.state === 'serving' && row.mustStop && !row.reach)
  const leaving = stopping.filter((row) => row.isOld)
  const isScaleDown =
    context.chapter.root.action?.do.startsWith('scale') &&
    launched.tasks.length === 0 &&
    stopping.length > 0 &&
    oldServingCount(census) === 0
  if (isScaleDown && census.isFinal && census.serving - stopping.length === census.wanted)
    return phrases.t('brief.scaledDown', { wanted: census.wanted, count: stopping.length })
  const isComplete = isShort(context)
    ? !lacksOwnInstances(context)
    : leaving.length > 0 && census.serving - leaving.length === census.wanted
  if (isUnusual(context) && census.serving !== census.wanted && !isComplete) return resultCount(context)
  if (lacksOwnInstances(context)) return phrases.t('brief.serving', { running: census.serving, wanted: census.wanted })
  if (timing) return phrases.t(`brief.${awaitedState(context)}`, { time: timing.time })
  if (launched.tasks.length > 0) return phrases.t('brief.runningOn', { agents: phrases.agentsOf(launched.tasks) })
  return manner === 'restarted' ? phrases.t('brief.restarted') : phrases.t('brief.count', { count: census.serving })
}
