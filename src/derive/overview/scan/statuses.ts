/**
 * Sorts status updates into the Overview's chapters. All messages (hops) of one update become a single event, whose
 * kind says what is new about the update:
 *
 *     executor → agent → master → scheduler   TASK_RUNNING            `status`: the first with this state
 *     executor → agent → master → scheduler   TASK_RUNNING, healthy   `healthyUpdate` or `unhealthyUpdate`
 *     executor → agent → master → scheduler   TASK_RUNNING            `report`: the executor repeats itself
 *                agent → master → scheduler   TASK_RUNNING            `resend`: no acknowledgement came
 *                        master → scheduler   TASK_RUNNING            `confirm`: the answer to a reconciliation
 *
 * `ordinal` is the index of the trace record that sends the hop being read; `trace.member` reads a message's field.
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { endCauseOf, hasEnded } from '../facts.ts'
import { LAUNCH_STEP } from '../launchStep.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { findCauseChapter } from './causeChapters.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, addMinorTaskEvent, addTaskEvent, isStartingOrRunning, type TaskEvent } from './taskEvents.ts'
import { findFrameworkTask, findTaskOnAgent } from './tasks.ts'
import type { ChapterLog, TrackedUpdate, UpdateHop } from './types.ts'

/** By a message's step number in a launch. The hop to the client is Marathon's `status_update_event`. */
const HOP_BY_STEP: Readonly<Record<number, UpdateHop>> = {
  [LAUNCH_STEP.updateToAgent]: 'toAgent',
  [LAUNCH_STEP.updateToMaster]: 'toMaster',
  [LAUNCH_STEP.updateToScheduler]: 'toScheduler',
  [LAUNCH_STEP.updateToClient]: 'toClient',
}
const PREVIOUS_HOP = { toMaster: 'toAgent', toScheduler: 'toMaster', toClient: 'toScheduler' } as const

const isFromMaster = ({ firstHop }: TrackedUpdate): boolean => firstHop === 'toScheduler'

export function scanStatusMessage(scan: Scan, ordinal: number): void {
  const hop = HOP_BY_STEP[scan.trace.stepOf(ordinal)]
  if (!hop) return
  const forwarded = findForwardedUpdate(scan, hop, ordinal)
  if (forwarded) return addHop(scan, forwarded, hop, ordinal)
  if (hop === 'toClient') return // Marathon's event never begins an update.
  const task = taskOfHop(scan, hop, ordinal)
  if (!task) return
  const state = scan.trace.member(ordinal, 'state') ?? ''
  // An agent queues an update until the previous one is acknowledged, so it is found by its state, not by its cause.
  const isQueued = (update: TrackedUpdate): boolean => update.state === state && update.lastHop === 'toAgent'
  const queued = hop === 'toMaster' ? scan.taskLog(task).updates.find(isQueued) : undefined
  if (queued) addHop(scan, queued, hop, ordinal)
  else beginUpdate(scan, { task, state, firstHop: hop, lastHop: hop, messages: [], chapters: [] }, ordinal)
}

/** The update whose previous hop caused this one. */
function findForwardedUpdate(scan: Scan, hop: UpdateHop, ordinal: number): TrackedUpdate | null {
  if (hop === 'toAgent') return null
  const update = scan.causes.lookUpByCause(ordinal, scan.updatesInFlight)
  return update?.lastHop === PREVIOUS_HOP[hop] ? update : null
}

function addHop(scan: Scan, update: TrackedUpdate, hop: UpdateHop, ordinal: number): void {
  const previousOrdinal = update.messages.at(-1)
  if (previousOrdinal !== undefined) scan.updatesInFlight.delete(previousOrdinal)
  if (hop !== 'toClient') scan.updatesInFlight.set(ordinal, update)
  update.messages.push(ordinal)
  update.lastHop = hop
  if (hop === 'toScheduler') scan.taskLog(update.task).reportedState = update.state
  for (const chapter of update.chapters) chapter.invalidateSummary(ordinal)
}

function taskOfHop(scan: Scan, hop: UpdateHop, ordinal: number): Task | undefined {
  const id = scan.trace.member(ordinal, 'taskId') ?? ''
  if (hop === 'toScheduler') return findFrameworkTask(scan, ordinal, scan.receivingFramework(ordinal), id)
  return findTaskOnAgent(scan, ordinal, hop === 'toAgent' ? scan.receiverOf(ordinal) : scan.senderOf(ordinal), id)
}

function beginUpdate(scan: Scan, update: TrackedUpdate, ordinal: number): void {
  const { task, messages } = update
  const kind = classifyUpdate(scan, update, ordinal)
  scan.taskLog(task).updates.push(update)
  addHop(scan, update, update.firstHop, ordinal)
  // The event shares the list of messages with the update, and so also gets the later hops.
  update.chapters = addToChapters(scan, { ordinal, kind, messages, task, update }, update)
}

/** Compares a new update with the earlier updates of its task. */
function classifyUpdate(scan: Scan, { task, state, firstHop }: TrackedUpdate, ordinal: number): TaskEventKind {
  const { updates: earlierUpdates, reportedState } = scan.taskLog(task)
  // A scheduler knows without an update that its new task is staging, so that state only confirms.
  if (firstHop === 'toScheduler') return state === reportedState || state === 'TASK_STAGING' ? 'confirm' : 'status'
  if (!earlierUpdates.some((update) => update.state === state)) return 'status'
  const isHealthy = scan.trace.flag(ordinal, 'healthy')
  const healthKind = isHealthy ? 'healthyUpdate' : 'unhealthyUpdate'
  if (firstHop === 'toMaster') {
    // The result of a check is news if only the master has reported this state so far.
    const hasAgentSentState = earlierUpdates.some((update) => update.state === state && !isFromMaster(update))
    return hasAgentSentState || isHealthy === undefined ? 'resend' : healthKind
  }
  // BCS reports a process that it restarts as being killed, and then as running again, which is a new state.
  if (state === 'TASK_RUNNING' && earlierUpdates.at(-1)?.state === 'TASK_KILLING') return 'status'
  return isHealthy === undefined ? 'report' : healthKind
}

/** Adds the update to the chapter of the task's app, and to that of its cause. Returns the chapters that got it. */
function addToChapters(scan: Scan, event: TaskEvent, update: TrackedUpdate): readonly ChapterLog[] {
  const { task, state } = update
  if (event.kind === 'confirm') return addConfirmation(scan, event, update)
  const isNewState = event.kind === 'status'
  const isAlive = isStartingOrRunning(state)
  if (isAlive && !isFromMaster(update)) {
    // The agent reports a step of the launch, or a routine update of a task that nobody is stopping.
    if (isNewState) return addLaunchEvent(scan, event)
    if (endCauseOf(task, event.ordinal) === null) return addMinorTaskEvent(scan, event)
  }
  // The task is or was in trouble, so the chapter of the fault behind that shows the update too.
  const causeChapter = findCauseChapter(scan, task, event.ordinal)
  const mayBeginChapter = isNewState && !isAlive // A minor event is only added to chapters that exist.
  return mayBeginChapter ? addTaskEvent(scan, event, causeChapter) : addMinorTaskEvent(scan, event, causeChapter)
}

/** A confirmation is shown only in the chapter of the repair or the call that prompted it. */
function addConfirmation(scan: Scan, event: TaskEvent, { task, state }: TrackedUpdate): readonly ChapterLog[] {
  const chapter = findCauseChapter(scan, task, event.ordinal)
  if (!chapter) return []
  // An agent that returns also lists the tasks that had ended before, which we leave out.
  const isOldNews = chapter.subject === task.agent && isTerminal(state) && hasEnded(task, chapter.firstOrdinal)
  if (isOldNews) return []
  chapter.addEvent(event)
  return [chapter]
}
