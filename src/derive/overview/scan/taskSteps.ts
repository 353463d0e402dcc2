/**
 * Records losses and failures in the Overview's chapters when a task changes its state (gets a new step). A loss is a
 * task that stops serving; a failure is one that ends by its own fault. `topic` is the task's app, or its job if
 * `topic.id` is empty. `fault` is the chapter of an outage, and `target` that of an action aimed at the task.
 */
import { stepAt } from '../../history/steps.ts'
import type { EndCause, Task, TaskStep } from '../../history/types.ts'
import { schedulerConnectionCause } from '../../why/connections.ts'
import { firstOrdinalAtTime, toTraceMoment } from '../context.ts'
import { endCauseOfStep, isServing, versionAt } from '../facts.ts'
import { stableAfterMs } from '../waits.ts'
import { isKind } from './eventKinds.ts'
import { findFaultChapter } from './faults.ts'
import { chapterEndAt, type Scan, NORMAL_WAIT_MS } from './scan.ts'
import { addTaskEvent } from './statuses.ts'

import type { ChapterLog, TaskIncident } from './types.ts'

/** What one fault does to the tasks of an agent happens within this time. */
export const SAME_FAULT_MS = 1000

/** Ends that a request brings about; the request has its own chapter. */
const REQUESTED: ReadonlySet<EndCause | null> = new Set(['upgrade', 'scale', 'destroy', 'user', 'givenUp', 'surplus'])
const FAILURES: ReadonlySet<EndCause | null> = new Set(['failed', 'memory', 'health', 'overdue', 'invalid', 'finished'])

/** The first record that tells of a task's end or failed check. The master, and so the history, hears of it later. */
export function firstSignOfLoss(scan: Scan, chapter: ChapterLog | null, task: Task, i: number): number {
  const earliest = Math.max(
    firstOrdinalAtTime(scan, scan.timeOf(i) - NORMAL_WAIT_MS),
    chapter?.ends.at(-1)?.at ?? chapter?.first ?? 0,
  )
  let begin = i
  for (let k = (chapter?.events.length ?? 0) - 1; chapter && k >= 0; k -= 1) {
    const { at, kind, status, task: eventTask } = chapter.events[k] as ChapterLog['events'][number]
    if (at <= earliest) break
    const isEnding = kind === 'status' && !/^TASK_(?:STAGING|STARTING|RUNNING)$/.test(status?.state ?? '')
    const isRecentFailedCheck =
      scan.timeOf(i) - scan.timeOf(at) < SAME_FAULT_MS && isKind(kind, 'healthFails', 'unhealthy')
    if (eventTask === task && (isEnding || isRecentFailedCheck || isKind(kind, 'kill', 'processExits', 'removedWith')))
      begin = at
  }
  return begin
}

/** Whether a task that should run has ended by itself, or fails its check. */
function isOwnFault(scan: Scan, task: Task, step: TaskStep): boolean {
  const { topic, target } = scan.taskLog(task)
  if (target !== null || task.version < (versionAt(topic, step.ordinal)?.number ?? 0)) return false
  if (step.state === 'ended' && step.end.planned) return false
  return step.state === 'unhealthy' || FAILURES.has(endCauseOfStep(step))
}

/** The chapter that tells a loss: the current one while it is under way or has run only briefly, else a new one. */
function chapterForLoss(scan: Scan, task: Task, step: TaskStep, fault: ChapterLog | null): ChapterLog {
  const { topic } = scan.taskLog(task)
  const i = step.ordinal
  const current = scan.currentChapter(topic, i)
  const end = current && chapterEndAt(current)
  if (current && !end && !(current.wait && fault)) return current
  const ranOnlyBriefly = current && end && step.atMs - end.at < stableAfterMs(scan, current, i)
  const isSameLoss = end && current.origin === 'loss' && step.atMs - scan.timeOf(current.first) < SAME_FAULT_MS
  // The executor of a pod stops the other containers before the master hears of the one that failed.
  const followsFailure =
    endCauseOfStep(step) === 'sibling' && !schedulerConnectionCause(toTraceMoment(scan, i), topic.framework)
  const isFailure = followsFailure || isOwnFault(scan, task, step)
  if (!current || !(isSameLoss || (ranOnlyBriefly && fault === null && isFailure)))
    return scan.beginChapter(topic, i, 'loss', firstSignOfLoss(scan, current, task, i))
  // Reopen the chapter: the loss shows that its outcome did not hold.
  scan.setEnd(current, i, null)
  scan.touched.add(topic)
  return current
}

function scanLoss(scan: Scan, task: Task, step: TaskStep): void {
  const { topic, target } = scan.taskLog(task)
  const i = step.ordinal
  const link =
    step.state === 'unhealthy' ? scan.newestChapterAbout(`link:agent:${task.agent} framework:${topic.framework}`) : null
  const fault = link?.kind === 'fault' ? link : findFaultChapter(scan, task, i)
  // A batch task is not replaced, so the chapter of the action or the fault tells all there is.
  if (topic.id === '' && (target !== null || (fault !== null && !topic.chapter))) return
  const chapter = chapterForLoss(scan, task, step, fault)
  chapter.losses.push({ at: i, task })
  scan.markChanged(chapter, i)
  if (fault && topic.id !== '' && !fault.children.includes(chapter)) fault.children.push(chapter)
}

function scanFailure(scan: Scan, task: Task, i: number): void {
  const { topic } = scan.taskLog(task)
  const current = scan.currentChapter(topic, i)
  // While the scheduler is down or cut off, that outage is the app's problem, not the failure.
  if (!current || chapterEndAt(current) || schedulerConnectionCause(toTraceMoment(scan, i), topic.framework)) return
  const chapter = current.wait
    ? scan.beginChapter(topic, i, 'sequel', firstSignOfLoss(scan, current, task, i))
    : current
  // The containers of a pod that fail together are one failure.
  const isSibling = ({ task: other }: TaskIncident): boolean =>
    other.instance === task.instance && other.accepted === task.accepted
  if (task.workload.kind !== 'pod' || !chapter.failures.some(isSibling)) chapter.failures.push({ at: i, task })
  scan.markChanged(chapter, i)
}

/** A task goes out of contact, dies unnoticed or is heard of again. This belongs to the fault that hit its agent. */
function scanDiscrepancy(scan: Scan, task: Task, { ordinal, atMs }: TaskStep, before: TaskStep | undefined): void {
  const fault = scan.newestChapterAbout(`agent:${task.agent}`)
  if (fault?.kind !== 'fault' || !fault.action) return
  const trouble = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)
  if (before?.discrepancy === null && trouble?.atMs === atMs) fault.losses.push({ at: ordinal, task })
  scan.markChanged(fault, ordinal)
}

export function scanTaskStep(scan: Scan, task: Task, step: TaskStep): void {
  const { topic, contest, target } = scan.taskLog(task)
  const i = step.ordinal
  const before = task.steps[task.steps.lastIndexOf(step) - 1]
  const cause = endCauseOfStep(step)
  const endsNow = step.state === 'ended' && before?.state !== 'ended'

  if (step.discrepancy !== (before?.discrepancy ?? null)) scanDiscrepancy(scan, task, step, before)
  const isDone = step.state === 'ended' && cause === 'finished' && step.end.planned
  const isRequested = REQUESTED.has(cause) && target === null
  // A state that did not last a millisecond was only a step of the master's bookkeeping.
  const hasServed = isServing(before) && before?.atMs !== step.atMs
  if (hasServed && !isServing(step) && !isRequested && !isDone) scanLoss(scan, task, step)
  if (endsNow && cause === 'teardown')
    addTaskEvent(scan, task, { at: i, kind: 'removedWith', task }, findFaultChapter(scan, task, i))
  if (endsNow && topic.id !== '' && isOwnFault(scan, task, step)) scanFailure(scan, task, i)
  for (const chapter of [topic.chapter, contest, target]) if (chapter) scan.markChanged(chapter, i)
}
