/**
 * The Overview tells a run as chapters, such as "Submit /web". While the trace is scanned, this file turns the records
 * of a task's launch into events of these kinds, which `addLaunchEvent` adds to the chapter of the task's workload
 * (its app or job):
 *
 *     accept        the scheduler accepts an offer
 *     launch        the master sends the task to its agent
 *     pull, fetch   the agent downloads an image or files
 *     start         the agent hands the task to the executor
 *
 * `ordinal` is the index of the record being read. `round` is the batch of offers that the ACCEPT answers. Its
 * `offerChapters` are about those offers, not about a workload: a contest between frameworks, for example. The Next
 * button should stop only once for an event that several chapters show, so the copies are marked `isSkippedByNext`.
 */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Operation } from '#model/messages/objects.ts'
import { appOfId } from '#model/taskOwner.ts'
import { findTaskOnAgent } from '#facts/history/taskLookup.ts'
import { unplacedCountAt } from '../facts.ts'
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import { beginNextChapter } from './chapters.ts'
import type { OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import { addLaunchEvent, type TaskEvent } from './taskEvents.ts'
import { tasksOfExecutorMachine } from './tasks.ts'
import type { ChapterLog, NewEvent, WorkloadLog } from './types.ts'
import { readStateRecord } from '#facts/trace/stateIndex.ts'
import { CONTAINER_MACHINE } from '#facts/history/downloads.ts'

type Accept = MessageBodies['ACCEPT']

/** The id of a Marathon instance, such as `db.instance-UUID`. */
const INSTANCE_ID = /[\w.-]+\.(?:instance|marathon)-[0-9a-f-]{36}/

/** Adds an 'accept' event for each task that an ACCEPT launches. */
export function scanLaunches(scan: Scan, ordinal: number, round?: OfferRound): void {
  const manualChapters = manualAcceptChapters(scan, ordinal, round)
  for (const task of scan.history.launchedBy(ordinal)) {
    const taskLog = scan.taskLog(task)
    const { workload } = taskLog
    if (workload.kind === 'job') refreshNeedsOfJob(scan, workload, ordinal)
    // A scheduler outside the simulator does not reveal what it wants, so the launch itself begins its next chapter.
    if (workload.kind === 'outside' && workload.currentChapter?.hasEnded)
      beginNextChapter(scan, workload, ordinal, { origin: 'demand' })
    // Remember the run's first ACCEPT for an app, because the text that explains it introduces the term "instance".
    if (workload.kind === 'app') scan.firstAcceptOrdinal ??= ordinal
    // If frameworks competed for the offer, the chapter of that contest shows all steps of the launch.
    taskLog.contestChapter = round?.allocation.contestChapter ?? null
    const event: TaskEvent = { ordinal, kind: 'accept', messages: [ordinal], task, ...(round && { round }) }
    const chaptersWithEvent = addLaunchEvent(scan, event)
    for (const chapter of manualChapters)
      if (!chaptersWithEvent.includes(chapter)) chapter.addEvent({ ...event, isSkippedByNext: true })
  }
}

/**
 * The user can play the scheduler, by sending a raw `call` or with the action `answerOffer`. Returns the chapters of
 * the actions that have produced this ACCEPT in either way.
 */
function manualAcceptChapters(scan: Scan, ordinal: number, round?: OfferRound): readonly ChapterLog[] {
  const actionChapter = scan.causes.actionChapterBehind(ordinal)
  if (actionChapter?.action?.do === 'call') return [actionChapter]
  return round?.offerChapters.filter(({ action }) => action?.do === 'answerOffer') ?? []
}

/** After a launch, a job's next task may need other resources, or there may be no task left to place. */
function refreshNeedsOfJob(scan: Scan, job: WorkloadLog, ordinal: number): void {
  job.cachedDemand = null
  scan.workloads.setNeedsOffers(job, unplacedCountAt(scan, job, ordinal) > 0)
}

/** An ACCEPT that launches nothing, but reserves resources or gives them back. */
export function scanReservation(scan: Scan, ordinal: number, accept: Accept, round?: OfferRound): void {
  const { operations, offerIds } = accept
  const app = appOfReservation(operations)
  const appChapter = app === null ? null : scan.workloads.ensure(scan.sendingFramework(ordinal), app).currentChapter
  const kind = operations.some(({ type }) => type === 'RESERVE' || type === 'CREATE') ? 'reserve' : 'unreserve'
  const offer = round?.offers.find(({ id }) => id === offerIds[0])
  const event: NewEvent = { ordinal, kind, messages: [ordinal], subject: offer?.agent ?? '' }
  if (appChapter) appChapter.addEvent(event)
  for (const chapter of round?.offerChapters ?? []) chapter.addEvent({ ...event, isSkippedByNext: appChapter !== null })
}

/** Marathon writes the id of an instance into the labels of its reservations and the ids of its volumes. */
function appOfReservation(operations: readonly Operation[]): string | null {
  const labelsAndVolumeIds = operations.flatMap((operation) => {
    if ('volumes' in operation) return operation.volumes
    return 'labels' in operation ? Object.values(operation.labels ?? {}) : []
  })
  const instanceId = INSTANCE_ID.exec(labelsAndVolumeIds.join(' '))?.[0]
  return instanceId === undefined ? null : appOfId(instanceId)
}

/** The master sends a task or a task group to its agent, or the agent sends it to the executor. */
export function scanRunTask(scan: Scan, ordinal: number): void {
  const launchStep = scan.trace.stepOf(ordinal)
  const isToAgent = launchStep === LAUNCH_STEP.taskToAgent
  if (!isToAgent && launchStep !== LAUNCH_STEP.taskToExecutor) return
  const agent = isToAgent ? scan.receiverOf(ordinal) : scan.senderOf(ordinal)
  for (const id of taskIdsOfRunMessage(scan, ordinal)) {
    const task = findTaskOnAgent(scan, ordinal, agent, id)
    if (task) addLaunchEvent(scan, { ordinal, kind: isToAgent ? 'launch' : 'start', messages: [ordinal], task })
  }
}

function taskIdsOfRunMessage({ trace }: Scan, ordinal: number): readonly string[] {
  const isTaskGroup = /GROUP|Group/.test(trace.nameAt(ordinal)) // `LAUNCH_GROUP` or `RunTaskGroupMessage`.
  if (!isTaskGroup) return [trace.bodyString(ordinal, 'taskId') ?? '']
  return (trace.body(ordinal) as MessageBodies['RunTaskGroupMessage']).taskGroup.tasks.map(({ taskId }) => taskId)
}

/** An agent pulls the image or fetches the files of an executor. */
export function scanExecutorPull(scan: Scan, ordinal: number): void {
  const { of: machine, state } = readStateRecord(scan.trace, ordinal)
  const kind = state === 'registering.pulling' ? 'pull' : 'fetch'
  for (const task of tasksOfExecutorMachine(scan, ordinal, machine)) addLaunchEvent(scan, { ordinal, kind, task })
}

/** An agent pulls the image or fetches the files of one container of a pod. */
export function scanContainerPull(scan: Scan, ordinal: number): void {
  const { of: machine, state } = readStateRecord(scan.trace, ordinal)
  const [, agent, taskId = ''] = CONTAINER_MACHINE.exec(machine) ?? []
  const task = scan.history.tasksWithId(taskId, ordinal).findLast((candidate) => candidate.agent === agent)
  if (task) addLaunchEvent(scan, { ordinal, kind: state === 'pulling' ? 'pull' : 'fetch', task })
}
