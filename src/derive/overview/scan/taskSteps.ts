/**
 * Records losses and failures in the Overview's chapters when a task gets a new step (an entry of its history).
 *
 * - A loss is a task that stops serving although no change of its app asked for that. It usually begins a chapter.
 * - A failure is a task that ends by its own fault, whether or not it has served. Failures add up to a crash loop.
 *
 * `topic` is the task's app or job, and `topic.chapter` its current chapter. `fault` is the chapter of the outage behind
 * a loss, and `targetedBy` that of an action aimed at the task. An ordinal is the index of a trace record.
 *
 * A chapter is pending until its request shows an effect (`promotePendingChapter`). It is then under way, and gets a
 * `wait` if its topic waits long for one cause. It is over at its outcome, but a prompt failure reopens it.
 */
import { stepAt } from '../../history/steps.ts'
import type { EndCause, Task, TaskStep } from '../../history/types.ts'
import { schedulerConnectionCause } from '../../why/connections.ts'
import { firstOrdinalAtTime, isAppOrProcess, toTraceMoment } from '../context.ts'
import { endCauseOfStep, isServing, versionAt } from '../facts.ts'
import { stableAfterMs } from '../waits.ts'
import { beginNextChapter, isOver, markChanged, promotePendingChapter, reopenChapter } from './chapters.ts'
import { isKind } from './eventKinds.ts'
import { findFaultChapter } from './faults.ts'
import { linkIdOf } from './latestChapters.ts'
import { chapterEndAt, NORMAL_WAIT_MS, type Scan } from './scan.ts'
import { addTaskEvent, isLaunchState } from './taskEvents.ts'
import type { ChapterEvent, ChapterLog, TaskIncident, Topic, TopicChapter } from './types.ts'

/** What one fault does to the tasks of an agent happens within this time. */
export const SAME_FAULT_MS = 1000

/** Kills that the chapter of a request, or of a returning agent, already tells. */
const REQUESTED: ReadonlySet<EndCause | null> = new Set(['upgrade', 'scale', 'destroy', 'user', 'givenUp', 'surplus'])
/** `finished` is among them because the task of an app is meant to run for ever. */
const OWN_FAULTS: ReadonlySet<EndCause | null> = new Set([
  'failed',
  'memory',
  'health',
  'overdue',
  'invalid',
  'finished',
])

export function scanTaskStep(scan: Scan, task: Task, step: TaskStep): void {
  const { topic, contestChapter, targetedBy } = scan.taskLog(task)
  const { ordinal } = step
  const previous = task.steps[task.steps.lastIndexOf(step) - 1]
  if (step.discrepancy !== (previous?.discrepancy ?? null)) recordDiscrepancy(scan, task, step, previous)
  if (previous && isLoss(scan, task, step, previous)) recordLoss(scan, task, step)
  if (step.state === 'ended' && previous?.state !== 'ended') {
    // No status update tells that a task is removed with its framework.
    if (step.end.cause === 'teardown')
      addTaskEvent(scan, { ordinal, kind: 'removedWith', task }, findFaultChapter(scan, task, ordinal))
    if (isAppOrProcess(topic) && isOwnFault(scan, task, step)) recordFailure(scan, task, ordinal)
  }
  // Their cached summaries are now outdated. `contestChapter` tells how the task's framework won the offer.
  const chaptersShowingTask = [topic.chapter, contestChapter, targetedBy]
  for (const chapter of chaptersShowingTask) if (chapter) markChanged(chapter, ordinal)
}

/** A discrepancy means that the master is wrong about a task. The chapter of the agent's fault tells of it. */
function recordDiscrepancy(scan: Scan, task: Task, { ordinal, atMs }: TaskStep, previous: TaskStep | undefined): void {
  const fault = scan.latest.about('agent', task.agent)
  if (fault?.kind !== 'fault' || !fault.action) return
  const agentChange = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)
  // The fault has hit the task if the master's view of it became wrong in the very instant of the agent's outage.
  const isHitByFault = previous?.discrepancy === null && agentChange?.atMs === atMs
  if (isHitByFault) fault.losses.push({ ordinal, task })
  markChanged(fault, ordinal)
}

function isLoss(scan: Scan, task: Task, step: TaskStep, previous: TaskStep): boolean {
  // A state that did not last a millisecond was only a step of the master's bookkeeping.
  const hasServed = isServing(previous) && previous.atMs !== step.atMs
  if (!hasServed || isServing(step)) return false
  const hasCompletedWork = step.state === 'ended' && step.end.cause === 'finished' && step.end.planned
  const isRequested = REQUESTED.has(endCauseOfStep(step)) && scan.taskLog(task).targetedBy === null
  return !hasCompletedWork && !isRequested
}

/** Whether a task of the newest version has ended by itself although it should run, or fails its check. */
function isOwnFault(scan: Scan, task: Task, step: TaskStep): boolean {
  const { topic, targetedBy } = scan.taskLog(task)
  if (targetedBy !== null || task.version < (versionAt(topic, step.ordinal)?.number ?? 0)) return false
  if (step.state === 'ended' && step.end.planned) return false
  return step.state === 'unhealthy' || OWN_FAULTS.has(endCauseOfStep(step))
}

function isSchedulerAway(scan: Scan, { framework }: Topic, ordinal: number): boolean {
  return Boolean(schedulerConnectionCause(toTraceMoment(scan, ordinal), framework))
}

function faultBehindLoss(scan: Scan, task: Task, step: TaskStep): ChapterLog | null {
  // Marathon's own health checks fail when its link to the agent is cut.
  const linkId = linkIdOf({ kind: 'agent', id: task.agent }, { kind: 'framework', id: task.framework })
  const link = scan.latest.about('link', linkId)
  return step.state === 'unhealthy' && link?.kind === 'fault' ? link : findFaultChapter(scan, task, step.ordinal)
}

/** Whether a loss is part of the story that the topic's current chapter tells. */
function belongsToChapter(
  scan: Scan,
  chapter: ChapterLog,
  task: Task,
  step: TaskStep,
  fault: ChapterLog | null,
): boolean {
  const end = chapterEndAt(chapter)
  // A chapter under way takes any loss, but an outage must not overwrite the lasting wait that it tells.
  if (!end) return chapter.wait === null || fault === null
  const isSameIncident = chapter.origin === 'loss' && step.atMs - scan.timeOf(chapter.firstOrdinal) < SAME_FAULT_MS
  if (isSameIncident) return true
  // A failure soon after the chapter's end shows that its launch did not succeed after all.
  const hasRunOnlyBriefly = step.atMs - end.atMs < stableAfterMs(scan, chapter, step.ordinal)
  if (!hasRunOnlyBriefly || fault !== null) return false
  // The executor of a pod stops the other containers before the master hears of the one that failed.
  if (endCauseOfStep(step) === 'sibling' && !isSchedulerAway(scan, scan.taskLog(task).topic, step.ordinal)) return true
  return isOwnFault(scan, task, step)
}

function recordLoss(scan: Scan, task: Task, step: TaskStep): void {
  const { topic, targetedBy } = scan.taskLog(task)
  const { ordinal } = step
  const fault = faultBehindLoss(scan, task, step)
  // The task of a job is not replaced, so there is no recovery to add to the chapter of the action or the fault.
  const isToldElsewhere = targetedBy !== null || (fault !== null && topic.chapter === null)
  if (!isAppOrProcess(topic) && isToldElsewhere) return

  promotePendingChapter(scan, topic, ordinal)
  let { chapter } = topic
  if (!chapter || !belongsToChapter(scan, chapter, task, step, fault))
    chapter = beginAtIncident(scan, task, ordinal, 'loss')
  else if (isOver(chapter)) reopenChapter(chapter, ordinal)
  chapter.losses.push({ ordinal, task })
  markChanged(chapter, ordinal)
  if (fault && isAppOrProcess(topic) && !fault.children.includes(chapter)) fault.children.push(chapter)
}

function recordFailure(scan: Scan, task: Task, ordinal: number): void {
  const { topic } = scan.taskLog(task)
  promotePendingChapter(scan, topic, ordinal)
  let { chapter } = topic
  // While the scheduler is down or cut off, that outage is the app's problem, not the failure.
  if (!chapter || isOver(chapter) || isSchedulerAway(scan, topic, ordinal)) return
  // A chapter that tells a lasting wait keeps to that; the failure goes into a follow-up chapter.
  if (chapter.wait) chapter = beginAtIncident(scan, task, ordinal, 'sequel')
  // The containers of a pod that fail together are one failure.
  const isSibling = ({ task: other }: TaskIncident): boolean =>
    other.instance === task.instance && other.acceptOrdinal === task.acceptOrdinal
  if (task.workload.kind !== 'pod' || !chapter.failures.some(isSibling)) chapter.failures.push({ ordinal, task })
  markChanged(chapter, ordinal)
}

function isSignOfLoss({ kind, status }: ChapterEvent, ageMs: number): boolean {
  if (kind === 'status' && status) return !isLaunchState(status.state)
  if (isKind(kind, 'healthFails', 'unhealthy')) return ageMs < SAME_FAULT_MS
  return isKind(kind, 'kill', 'processExits', 'removedWith')
}

/**
 * The master hears of a loss or failure at `ordinal`, after the kill or status update that led to it. The new chapter
 * begins at the first such record of the last few seconds, and takes those events over from the current one.
 */
export function beginAtIncident(scan: Scan, task: Task, ordinal: number, origin: 'loss' | 'sequel'): TopicChapter {
  const { topic } = scan.taskLog(task)
  const { chapter } = topic
  if (!chapter) return beginNextChapter(scan, topic, ordinal, { origin })
  const nowMs = scan.timeOf(ordinal)
  // The current chapter keeps the events up to its own end.
  const lastKeptOrdinal = Math.max(
    firstOrdinalAtTime(scan, nowMs - NORMAL_WAIT_MS),
    chapter.ends.at(-1)?.ordinal ?? chapter.firstOrdinal,
  )
  const recentEvents = chapter.events.slice(chapter.events.findLastIndex((one) => one.ordinal <= lastKeptOrdinal) + 1)
  const sign = recentEvents.find(
    (event) => event.task === task && isSignOfLoss(event, nowMs - scan.timeOf(event.ordinal)),
  )
  return beginNextChapter(scan, topic, ordinal, { origin, fromOrdinal: sign?.ordinal ?? ordinal })
}
