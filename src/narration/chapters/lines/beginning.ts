/**
 * Names a chapter (an episode of a run) after what began it, its `origin`. The chapter is about a workload: a batch
 * job, or an app, which the BCS framework calls a process.
 *
 *     action   the user does something                      "Scale /web from 2 to 4"
 *     loss     running instances end or become unreachable  "/web loses 2 instances on agent-1"
 *     demand   the scheduler launches without a user's action
 *     sequel   the previous chapter is continued after a wait
 *
 * The origin never changes, whereas `context.state` says how the workload is doing at the described moment.
 * An ordinal is the index of a trace record, and `cursor` is the ordinal of that moment.
 */

import { takesDown } from '#model/actions/traits.ts'
import { actionBehind } from '#facts/history/causes.ts'
import { instanceCount, realEndOf } from '#facts/history/census.ts'
import { type EndedTasks, endedTasksAt } from '#facts/history/endedTasks.ts'
import { isAlive } from '#facts/history/instances.ts'
import { endCauseOfStep, eventsUntil, IN_FLIGHT_MS, stepAt } from '#facts/history/steps.ts'
import type { Task, TaskStep } from '#facts/history/types.ts'
import { continuedLabel } from '../../text/continuedLabel.ts'
import { acceptedTasks } from '../context.ts'
import { groupBy } from '#base/collections.ts'
import { endReasonText } from '../endWording.ts'
import { hasEnded, hasMissedTeardown, taskStepAt, versionAt } from '../facts.ts'
import { type EndReason, endReasonOf, type LostTasks, lostTasks } from '../lostTasks.ts'
import { SAME_FAULT_MS } from '../scan/incidentStart.ts'
import type { TaskIncident } from '../scan/types.ts'
import { actionText } from './actionText.ts'
import { ownRunningTasks } from './launchTime.ts'

import { beganWithLaunch, isDeploymentHanging } from './waiting.ts'
import { earlierEndWords, lossWords } from './wording.ts'
import { type WorkloadContext, workloadContext } from './workloadStatus.ts'

/** The first part of the chapter's summary, such as "Scale /web from 2 to 4". `name` names the workload. */
export function chapterLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, workload } = context
  if (chapter.action) return actionText(context, { isBrief: true })
  if (chapter.origin === 'sequel') return sequelLabel(context, name)
  if (chapter.origin === 'loss') return describeLoss(context)?.label ?? phrases.t('label.trouble', { name })
  // The origin is `demand`.
  const isJob = !workload.isAppOrBcsProcess
  if (isJob) return phrases.t('label.job', { name })
  const isFirstLaunch = chapter.kind === 'launch'
  const scheduler = phrases.framework(workload.framework)
  return phrases.t(isFirstLaunch ? 'label.launch' : 'label.change', { scheduler, name })
}

/** Only the label of a loss depends on the moment that its chapter reports, which is costly to find. */
function continuedRootLabel(context: WorkloadContext, name: string): string {
  const { chapter, phrases, playbackOrdinal } = context
  const root = {
    ...context,
    chapter: chapter.root,
    cursor: playbackOrdinal,
    events: chapter.root.ownEventsUntil(playbackOrdinal),
  }
  return continuedLabel(
    phrases.words,
    chapterLabel(chapter.root.origin === 'loss' ? workloadContext(root) : root, name),
  )
}

/** Whether a launch had all its instances serving before the sequel began, so that there was nothing to recover from. */
function hasAwaitedStatus({ scan, chapter: { root, firstOrdinal }, workload: { history } }: WorkloadContext): boolean {
  if (!history || root.kind !== 'launch' || root.hadCrashLoop) return false
  const before = scan.trace.ordinalAt(scan.timeOf(firstOrdinal) - 1)
  const { instances = 0, wanted = 0 } = stepAt(history.service, before) ?? {}
  return wanted > 0 && instances >= wanted
}

/** A sequel has no action to be named after, so its label says how the workload is doing now (`state`). */
function sequelLabel(context: WorkloadContext, name: string): string {
  const { phrases, chapter, workload, state } = context
  if (state === 'ended') return phrases.t('label.ends', { name })
  if (isDeploymentHanging(context) || state === 'stopping' || state === 'stopped')
    return continuedRootLabel(context, name)
  if (state === 'waiting' && !beganWithLaunch(context)) return continuedRootLabel(context, name)
  if (state === 'failing') return phrases.t('label.continues', { name })
  const isRunning = state === 'running'
  // Once the workload runs, only the launches that have succeeded count.
  const launched = isRunning ? ownRunningTasks(context) : acceptedTasks(chapter, context.cursor)
  const count = instanceCount(launched)
  if (count === 0 && isRunning && hasAwaitedStatus(context)) return phrases.t('interrupted.arrives', { name })
  if (count === 0 && isRunning && chapter.root.action?.do === 'scaleApp') return phrases.t('label.scaled', { name })
  if (count === 0 && isRunning && chapter.previous?.recordedWait?.facts.how === 'stuck')
    return phrases.t('label.deployed', { name })
  if (count === 0) return phrases.t(isRunning ? 'label.recovers' : 'label.continues', { name })
  if (!workload.isAppOrBcsProcess) return phrases.t('label.newTasks', { name, count })
  // During an upgrade, "new" means the new version.
  const hasOld = launched.some((task) => task.version < (versionAt(workload, task.acceptOrdinal)?.number ?? 0))
  return phrases.t(hasOld ? 'label.moreInstances' : 'label.newInstances', { name, count })
}

/** The loss that the chapter is named after, which is its first, together with all tasks lost for the same reason. */
function mainLoss(context: WorkloadContext): LostTasks | null {
  const { scan, phrases, chapter, cursor } = context
  // Only tasks that were launched before the chapter count. The end of a replacement is reported as a failure.
  const incidents = eventsUntil(chapter.losses, cursor).filter(({ task }) => task.acceptOrdinal < chapter.firstOrdinal)
  // A task may come back, and be lost again.
  const firstOfEach = [...groupBy(incidents, ({ task }) => task).values()].map(([first]) => first)
  const reached = firstOfEach.filter(({ task, ordinal }) => !hasMissedTeardown(task, ordinal))
  const losses = (reached.length > 0 ? reached : firstOfEach).map((one) => ({
    ...one,
    why: endReasonOf(scan, one.task, stepExplainingLoss(context, one)),
  }))
  // Prefer the task that caused the loss to a `sibling`, which only ended with the rest of its pod.
  const main = losses.find(({ why }) => why.cause !== 'sibling') ?? losses[0]
  if (!main) return null
  const text = endReasonText(phrases, main.why)
  const alike = losses.filter(({ why }) => endReasonText(phrases, why) === text)
  return lostTasks(scan, withAgentPeers(context, alike, main.why), main.why)
}

/** Adds the tasks that were starting or stopping on a lost agent, because the chapter's row of updates counts them. */
function withAgentPeers({ workload, cursor }: WorkloadContext, losses: readonly TaskIncident[], why: EndReason) {
  if (why.cause !== 'unreachable' && why.cause !== 'lost') return losses
  const counted = new Set(losses.map(({ task }) => task))
  const lossMsByAgent = new Map(losses.map(({ task, ordinal }) => [task.agent, taskStepAt(task, ordinal)?.atMs]))
  const peers = workload.tasks.flatMap((task) => {
    if (counted.has(task)) return []
    const step = eventsUntil(task.steps, cursor).find(({ state }) => state === 'unreachable' || state === 'ended')
    // Of hosts that are lost together, one may have had no serving instance.
    const isLostToo = step?.state === why.cause && Math.abs(step.atMs - why.atMs) < SAME_FAULT_MS
    const isPeer = step?.atMs === lossMsByAgent.get(task.agent) || isLostToo
    return step && isPeer ? { task, ordinal: step.ordinal } : []
  })
  return [...losses, ...peers].sort((a, b) => a.ordinal - b.ordinal)
}

export function lossFacts(context: WorkloadContext): readonly LostTasks[] {
  const loss = context.chapter.origin === 'loss' && mainLoss(context)
  return loss ? [loss] : []
}

function describeLoss(context: WorkloadContext) {
  const { phrases, workload, cursor } = context
  const loss = mainLoss(context)
  if (!loss) return null
  const isRunning = (task: Task): boolean =>
    hasMissedTeardown(task, cursor) || (!hasEnded(task, cursor) && isAlive(task, cursor))
  // A task that the master has given up counts as lost, even if it runs or returns.
  const isGivenUp = loss.why.cause === 'unreachable' || loss.why.cause === 'lost'
  const areRunning = !isGivenUp && loss.tasks.some(isRunning)
  const { label, sentence } = lossWords(phrases, phrases.nameOf(workload), loss, areRunning)
  const death = areRunning ? undefined : earlierDeath(context, loss)
  if (death) return { label: earlierEndWords(phrases, death, /* hasSchedulerHeard */ true).text, sentence: null }
  return { label, sentence: !areRunning && isAlreadyReported(context, loss) ? null : sentence }
}

/** Set if an action had ended all these processes well before their scheduler heard of it. Its line says so. */
function earlierDeath({ scan, cursor }: WorkloadContext, { tasks, fromMs, why }: LostTasks): EndedTasks | undefined {
  // A failed check, or an agent that is given up, does not tell the scheduler that a process has ended.
  if (/unreachable|health/.test(why.cause) || why.agent !== null) return undefined
  const started = tasks.filter(({ processChanges }) => stepAt(processChanges, cursor))
  const wasEndedByAction = ({ processChanges, acceptOrdinal }: Task): boolean => {
    const exit = stepAt(processChanges, cursor)
    if (!exit || exit.isAlive || fromMs - exit.atMs <= IN_FLIGHT_MS) return false
    const cause = actionBehind(scan, exit.ordinal, acceptOrdinal)
    return cause !== undefined && takesDown(cause.action) && exit.atMs - cause.atMs <= IN_FLIGHT_MS
  }
  return started.every(wasEndedByAction) ? endedTasksAt(scan.traceMomentAt(cursor), started)[0] : undefined
}

/** Whether the line of an earlier action on the cluster has counted these tasks, and said what became of them. */
function isAlreadyReported({ scan, chapter, cursor }: WorkloadContext, { tasks, why }: LostTasks): boolean {
  const isDueToCluster =
    why.agent !== null ||
    /^(?:unreachable|drain|maintenance|teardown)$/.test(why.cause) ||
    (why.cause === 'lost' && realEndOf(scan.traceMomentAt(cursor), [why.task])?.end === 'powerOff')
  if (!isDueToCluster) return false
  const earlier = scan.chapters.filter((one) => one.action && !one.workload && one.firstOrdinal < chapter.firstOrdinal)
  const reported = new Set(
    earlier.flatMap(({ losses, events, firstOrdinal }) =>
      [...losses, ...events].flatMap(({ task, ordinal }) =>
        task && ordinal <= cursor && task.acceptOrdinal < firstOrdinal ? task : [],
      ),
    ),
  )
  return tasks.every((task) => reported.has(task))
}

/**
 * The step (a state in a task's history) that best explains its loss. A later step counts only if it
 * completes the same story: the kill that follows a failed check, or the end of a task that was being stopped.
 */
export function stepExplainingLoss({ cursor }: WorkloadContext, { task, ordinal }: TaskIncident) {
  const stepAtLoss = taskStepAt(task, ordinal) as TaskStep
  if (stepAtLoss.state === 'unreachable') return stepAtLoss
  const cause = stepAtLoss.state === 'unhealthy' ? 'health' : endCauseOfStep(stepAtLoss)
  if (cause === null) return stepAtLoss
  const continues = (step: TaskStep): boolean =>
    step.ordinal >= ordinal && step.state !== 'unreachable' && (endCauseOfStep(step) === cause || cause === 'killed')
  return eventsUntil(task.steps, cursor).findLast(continues) ?? stepAtLoss
}

/** An action that makes a task unhealthy or exceed its memory limit does not itself say that the task is killed. */
export function resultingKillText(context: WorkloadContext): string | null {
  const { phrases, chapter, cursor } = context
  const target = chapter.action && !phrases.words.hidesCauses ? chapter.events[0]?.task : undefined
  const step = target && taskStepAt(target, cursor)
  if (step?.state !== 'ended' || (step.end.cause !== 'health' && step.end.cause !== 'memory')) return null
  const exitMs = stepAt(target?.processChanges ?? [], cursor)?.atMs ?? step.atMs
  return phrases.t(`line.killed.${step.end.cause}`, { at: phrases.timestamp(exitMs) })
}

/** The first sentence of the chapter's long title: the action or the loss. Null if the title has only the outcome. */
export function openingSentence(context: WorkloadContext): string | null {
  const { chapter, state } = context
  // A first launch needs no opening: "/web is running" implies that it was submitted.
  if (chapter.action && chapter.kind !== 'launch') return actionText(context)
  // The title of a crash loop reports the failures instead of the loss.
  const isCrashLoop = state === 'failing' && chapter.hasFailedRepeatedly(context.cursor)
  return chapter.origin === 'loss' && !isCrashLoop ? (describeLoss(context)?.sentence ?? null) : null
}
