/**
 * Sorts status updates into the Overview's chapters (episodes of a run). All messages (hops) of one update become a
 * single event, whose kind says what is new about the update:
 *
 *     executor → agent → master → scheduler   TASK_RUNNING            `status`: the first with this state
 *     executor → agent → master → scheduler   TASK_RUNNING, healthy   `healthyUpdate` or `unhealthyUpdate`
 *     executor → agent → master → scheduler   TASK_RUNNING            `report`: the executor repeats itself
 *                agent → master → scheduler   TASK_RUNNING            `resend`: no acknowledgement came
 *                        master → scheduler   TASK_RUNNING            `confirm`: the answer to a reconciliation
 *
 * `ordinal` is the index of the trace record that sends the hop being read; `trace.bodyString` reads a message's field.
 */
import { isTerminal } from '#model/taskState.ts'
import { hadDiedWhileUnreachable } from '#facts/history/instances.ts'
import { findFrameworkTask, findTaskOnAgent } from '#facts/history/taskLookup.ts'
import type { Task } from '#facts/history/types.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { endCauseOf, hasEnded } from '../facts.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import type { TaskEventKind } from './eventKinds.ts'
import { findCauseChapter } from './causeChapters.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, addMinorTaskEvent, addTaskEvent, isStartingOrRunning, type TaskEvent } from './taskEvents.ts'
import type { ChapterLog, TrackedUpdate, UpdateHop } from './types.ts'

/** The trace tags hops with a `LAUNCH_STEP`, even after a launch. `toClient` is Marathon's `status_update_event`. */
const HOP_BY_STEP: Readonly<Record<number, UpdateHop>> = {
  [LAUNCH_STEP.updateToAgent]: 'toAgent',
  [LAUNCH_STEP.updateToMaster]: 'toMaster',
  [LAUNCH_STEP.updateToScheduler]: 'toScheduler',
  [LAUNCH_STEP.updateToClient]: 'toClient',
}
const PREVIOUS_HOP = { toMaster: 'toAgent', toScheduler: 'toMaster', toClient: 'toScheduler' } as const
/** A copy that follows its original within this time has crossed the acknowledgement on its way. */
export const CROSSING_MS = 1000

const isFromExecutor = ({ firstHop }: TrackedUpdate): boolean => firstHop === 'toAgent'
const isFromMaster = ({ firstHop }: TrackedUpdate): boolean => firstHop === 'toScheduler'

/** Adds a message to the update that it forwards, or else begins a new update. */
export function scanStatusMessage(scan: Scan, ordinal: number): void {
  const hop = HOP_BY_STEP[scan.trace.stepOf(ordinal)]
  if (!hop) return
  const forwarded = findForwardedUpdate(scan, hop, ordinal)
  if (forwarded) return addHop(scan, forwarded, hop, ordinal)
  if (hop === 'toClient') return // Marathon's event never begins an update.
  const task = taskOfHop(scan, hop, ordinal)
  if (!task) return
  const state = scan.trace.bodyString(ordinal, 'state') ?? ''
  // An agent queues an update until the previous one is acknowledged. It is then the acknowledgement that triggers the
  // hop to the master, so `findForwardedUpdate` misses the update, and we find it by its state and
  // health. A repetition of the unacknowledged update may have the same state.
  const isQueued = (update: TrackedUpdate): boolean =>
    update.state === state &&
    update.lastHop === 'toAgent' &&
    !update.isContinued &&
    healthKindOf(scan, update.messages[0] as number) === healthKindOf(scan, ordinal)
  const queued = hop === 'toMaster' ? scan.taskLog(task).updates.find(isQueued) : undefined
  const update: TrackedUpdate = { task, state, firstHop: hop, lastHop: hop, messages: [], chapters: [] }
  const repair = hop === 'toMaster' ? repairThatReleases(scan, update, queued, ordinal) : null
  // A health result that an outage has held up gets another row, so that its check's row is not drawn that late.
  const isLate = queued && scan.timeOf(ordinal) - scan.timeOf(queued.messages[0] as number) > CROSSING_MS
  const isHeldResult = isLate && state === 'TASK_RUNNING' && healthKindOf(scan, ordinal) !== null
  if (repair || isHeldResult)
    continueUpdate(scan, update, queued, repair ?? findCauseChapter(scan, task, ordinal), ordinal)
  else if (queued) addHop(scan, queued, hop, ordinal)
  else beginUpdate(scan, update, ordinal)
}

/** The repair of the master or the scheduler after which an agent gets a new instance's TASK_RUNNING through. */
function repairThatReleases(
  scan: Scan,
  { task, state }: TrackedUpdate,
  queued: TrackedUpdate | undefined,
  ordinal: number,
): ChapterLog | null {
  const { updates, workload } = scan.taskLog(task)
  const repair = scan.latest.actionChapter
  if (state !== 'TASK_RUNNING' || repair?.kind !== 'recovery' || !workload.isAppOrBcsProcess) return null
  if (repair.subject !== 'master' && repair.subject !== task.framework) return null
  const isNews =
    !hasReachedScheduler(scan, task, ordinal) || (queued && healthKindOf(scan, ordinal) === 'healthyUpdate')
  const sent = (queued ?? updates.find((one) => one.state === state))?.messages[0]
  if (!isNews || sent === undefined || workload.currentChapter?.hasEnded) return null
  const isCutOff = (record: number) => schedulerDisconnectionCause(scan.traceMomentAt(record), task.framework) !== null
  return (sent < repair.firstOrdinal || isCutOff(sent)) && !isCutOff(ordinal) ? repair : null
}

const hasReachedScheduler = (scan: Scan, task: Task, ordinal: number): boolean =>
  scan
    .taskLog(task)
    .updates.some(({ state, messages }) => state === 'TASK_RUNNING' && scan.reachesScheduler(messages, ordinal))

/** The launch keeps the hops up to the outage, and the rest of the way is a row of the repair. */
function continueUpdate(
  scan: Scan,
  update: TrackedUpdate,
  queued: TrackedUpdate | undefined,
  repair: ChapterLog | null,
  ordinal: number,
): void {
  const { task, messages } = update
  const kind = hasReachedScheduler(scan, task, ordinal) ? (healthKindOf(scan, ordinal) ?? 'healthyUpdate') : 'status'
  if (queued) queued.isContinued = true
  scan.taskLog(task).updates.push(update)
  addHop(scan, update, 'toMaster', ordinal)
  update.chapters = addMinorTaskEvent(scan, { ordinal, kind, messages, task, update }, repair)
}

/** The update whose latest hop triggered this message. `updatesInFlight` has each update under that hop's ordinal. */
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
  const id = scan.trace.bodyString(ordinal, 'taskId') ?? ''
  if (hop === 'toScheduler') return findFrameworkTask(scan.history, ordinal, scan.receivingFramework(ordinal), id)
  return findTaskOnAgent(scan, ordinal, hop === 'toAgent' ? scan.receiverOf(ordinal) : scan.senderOf(ordinal), id)
}

function beginUpdate(scan: Scan, update: TrackedUpdate, ordinal: number): void {
  const { task, messages } = update
  const kind = classifyUpdate(scan, update, ordinal) // Before it joins the updates that it is compared with.
  scan.taskLog(task).updates.push(update)
  addHop(scan, update, update.firstHop, ordinal)
  // The event shares the list of messages with the update, and so also gets the later hops.
  update.chapters = addToChapters(scan, { ordinal, kind, messages, task, update }, update)
}

/** Compares a new update with the earlier updates of its task. */
function classifyUpdate(scan: Scan, update: TrackedUpdate, ordinal: number): TaskEventKind {
  const { task, state } = update
  const { updates: earlierUpdates, reportedState: lastStateSentToScheduler } = scan.taskLog(task)
  if (isFromMaster(update)) {
    // A scheduler knows without any update that its new task is staging.
    const isKnownToScheduler = state === lastStateSentToScheduler || state === 'TASK_STAGING'
    return isKnownToScheduler ? 'confirm' : 'status'
  }
  const hasSameState = (earlier: TrackedUpdate): boolean => earlier.state === state
  if (!earlierUpdates.some(hasSameState)) return 'status'
  if (isFromExecutor(update)) {
    // Tencent's scheduler BCS can restart a task's process, so a task may go from TASK_KILLING back to TASK_RUNNING.
    const isRestart = state === 'TASK_RUNNING' && earlierUpdates.at(-1)?.state === 'TASK_KILLING'
    return isRestart ? 'status' : (healthKindOf(scan, ordinal) ?? 'report')
  }
  // The agent repeats a state. If only the master has reported it so far, a health result in the update is still news.
  const hasAgentSentState = earlierUpdates.some((earlier) => hasSameState(earlier) && !isFromMaster(earlier))
  return hasAgentSentState ? 'resend' : (healthKindOf(scan, ordinal) ?? 'resend')
}

/** Null if the update carries no result of a health check. */
function healthKindOf(scan: Scan, ordinal: number): TaskEventKind | null {
  const isHealthy = scan.trace.bodyBoolean(ordinal, 'healthy')
  if (isHealthy === undefined) return null
  return isHealthy ? 'healthyUpdate' : 'unhealthyUpdate'
}

/**
 * Adds the update to the chapter of the task's app, and returns all chapters that got it. If the app has no chapter
 * yet, `addLaunchEvent` begins one about a launch, `addTaskEvent` one about a loss, and `addMinorTaskEvent` none.
 */
function addToChapters(scan: Scan, event: TaskEvent, update: TrackedUpdate): readonly ChapterLog[] {
  const { task, state } = update
  if (event.kind === 'confirm') return addConfirmation(scan, event, update)
  if (event.kind === 'resend' && repeatsOldDeath(scan, event, update)) return []
  const isNewState = event.kind === 'status'
  const saysAlive = isStartingOrRunning(state)
  // The agent's or executor's word that the task starts or runs concerns only the app, unless the task is stopping.
  if (saysAlive && !isFromMaster(update)) {
    if (isNewState) return addLaunchEvent(scan, event)
    const isStoppingOrEnded = endCauseOf(task, event.ordinal) !== null
    if (!isStoppingOrEnded) return addMinorTaskEvent(scan, event)
  }
  // Any other update may be due to a fault or a repair, such as "Crash agent-1", whose chapter then shows it too.
  const causeChapter = findCauseChapter(scan, task, event.ordinal)
  if (isNewState && !saysAlive) return addTaskEvent(scan, event, causeChapter)
  return addMinorTaskEvent(scan, event, causeChapter)
}

/** The agent's own copy follows the master's report at once. It matters only if that report was lost. */
function repeatsOldDeath(scan: Scan, event: TaskEvent, { task, state }: TrackedUpdate): boolean {
  if (state !== 'TASK_FAILED' || !hadDiedWhileUnreachable(event)) return false
  const original = scan.taskLog(task).updates.find((one) => one.state === state && isFromMaster(one))
  const sent = original?.messages[0]
  if (sent === undefined || scan.deliveryAt(sent, event.ordinal) === 'lost') return false
  return scan.timeOf(event.ordinal) - scan.timeOf(sent) <= CROSSING_MS
}

/** A confirmation is shown only in the chapter of what prompted it, such as an agent's return. */
function addConfirmation(scan: Scan, event: TaskEvent, { task, state }: TrackedUpdate): readonly ChapterLog[] {
  const chapter = findCauseChapter(scan, task, event.ordinal)
  if (!chapter) return []
  // An agent that returns also lists the tasks that had ended before, which we leave out.
  const isOldNews =
    isTerminal(state) && hasEnded(task, chapter.firstOrdinal) && chapter.subjectsAt().includes(task.agent)
  if (isOldNews) return []
  chapter.addEvent(event)
  return [chapter]
}
