/**
 * Opens a chapter of the Overview for each action of the scenario, and routes the action's consequences to it: after
 * "Crash agent-1", the events of agent-1 go to that chapter. `ordinal` is the index of the action's trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import type { Task } from '../../history/types.ts'
import { agentIdOf, endpointsOfAction, ensureWorkloadOfAction, idOfTarget, tasksNamedBy } from './actionTargets.ts'
import { createChapter, hasWorkload, makeCurrent } from './chapters.ts'
import { linkEndOf, linkIdOf } from './latestChapters.ts'
import { normalizeRequestAction } from './requests.ts'
import type { Scan } from './scan.ts'
import type { ActionBody, ChapterLog, WorkloadChapter } from './types.ts'

const wasCarriedOut = (action: ActionBody): boolean => action.impossible === undefined

export function scanAction(scan: Scan, ordinal: number): void {
  const action = normalizeRequestAction(scan.trace.body(ordinal) as ActionBody)
  const callType = fieldOf(action['call'], 'type')
  if ((callType === 'ACKNOWLEDGE' || callType === 'DECLINE') && wasCarriedOut(action))
    return addRoutineCall(scan, action, callType, ordinal)
  const tasks = tasksNamedBy(scan, action, ordinal)
  const [task] = tasks
  const chapter = chapterOfAgentsAddedTogether(scan, action, ordinal) ?? openActionChapter(scan, action, task, ordinal)
  chapter.addEvent({ ordinal, kind: 'action', ...(task && { task }) })
  scan.latest.actionChapter = chapter
  if (!wasCarriedOut(action)) return
  // The chapter gets the records that the action causes, and side effects in the same instant, such as a rescind.
  scan.causes.actions.set(ordinal, chapter)
  scan.latest.sideEffectChapter = chapter
  routeTaskEvents(scan, chapter, action, tasks)
  routeClusterEvents(scan, chapter, action)
  if (hasWorkload(chapter)) routeWorkloadEvents(scan, chapter, action, ordinal)
}

/** An outside scheduler makes these calls all the time. They share a chapter, and the Next button skips them. */
function addRoutineCall(scan: Scan, action: ActionBody, callType: string, ordinal: number): void {
  const framework = String(action['framework'])
  const chapter = getOrAdd(scan.latest.routineCalls, `${callType} ${framework}`, () =>
    createChapter(scan, ordinal, { kind: 'other', origin: 'action', subject: framework, action }),
  )
  chapter.addEvent({ ordinal, kind: 'action', subject: framework, isSkippedByNext: true })
}

function chapterOfAgentsAddedTogether(scan: Scan, action: ActionBody, ordinal: number): ChapterLog | null {
  const last = scan.latest.actionChapter
  const addsAgent = (body: ActionBody | null): boolean => body?.do === 'addAgent' && wasCarriedOut(body)
  if (!last || !addsAgent(action) || !addsAgent(last.action)) return null
  return scan.timeOf(last.firstOrdinal) === scan.timeOf(ordinal) ? last : null
}

function openActionChapter(scan: Scan, action: ActionBody, task: Task | undefined, ordinal: number): ChapterLog {
  const workload = ensureWorkloadOfAction(scan, action, task)
  // A job has an empty id, and goes by its framework.
  const subject = workload ? workload.id || workload.framework : idOfTarget(scan, action, task)
  // Updating an app that does not exist yet creates it.
  const createsApp = action.do === 'updateApp' && workload?.chapter === null && workload.tasks.length === 0
  const kind = createsApp ? 'launch' : TRAITS[action.do].kind
  return createChapter(scan, ordinal, { kind, origin: 'action', subject, action, workload })
}

/** The chapter gets the events of the tasks that its action will stop. */
function routeTaskEvents(scan: Scan, chapter: ChapterLog, action: ActionBody, namedTasks: readonly Task[]): void {
  const makesHealthy = action['healthy'] === true
  if (makesHealthy) return
  const tasks = action.do === 'restartProcess' ? (chapter.workload?.tasks ?? []) : namedTasks
  for (const task of tasks) scan.taskLog(task).actionChapter = chapter
}

/** The chapter gets the later events of the part of the cluster that its action acts on. */
function routeClusterEvents(scan: Scan, chapter: ChapterLog, action: ActionBody): void {
  const { latest } = scan
  const target = TRAITS[action.do].subject
  if (target === 'master') latest.masterChapter = chapter
  if (target === 'role') latest.roleChangeChapter = chapter
  if (target === 'offer') latest.manualAnswerChapters.set(String(action['framework']), chapter)
  if (target === 'scheduler') latest.setChapterAbout('framework', String(action['framework']), chapter)
  const isOperatorCall = target === 'agentUse' // Such as a drain or a reservation.
  if (isOperatorCall) latest.setChapterAbout('operatorCall', agentIdOf(action), chapter)
  if (actsOn(action, 'agent', 'machine', 'daemon')) latest.setChapterAbout('agent', agentIdOf(action), chapter)
  if (target === 'message') latest.messageFaults.push({ chapter, action, messagesLeft: Number(action['count'] ?? 1) })
  if (target === 'link') routeLinkEvents(scan, chapter, action)
}

function routeLinkEvents(scan: Scan, chapter: ChapterLog, action: ActionBody): void {
  const { latest } = scan
  const ends = endpointsOfAction(action).map((component) => linkEndOf(scan, component))
  latest.setChapterAbout('link', linkIdOf(...ends), chapter)
  // A link to the master also explains what happens to its other end, such as an agent becoming unreachable.
  const otherEnd = ends.find(({ kind }) => kind !== 'master')
  if (otherEnd && ends.some(({ kind }) => kind === 'master'))
    latest.setChapterAbout(otherEnd.kind, otherEnd.id, chapter)
}

/** The chapter gets the events of its workload: at once, or for an HTTP request once accepted (requestScan.ts). */
function routeWorkloadEvents(scan: Scan, chapter: WorkloadChapter, action: ActionBody, ordinal: number): void {
  const { workload } = chapter
  // The caption of the run's first submitted app introduces the terms.
  if (chapter.kind === 'launch' && workload.kind === 'app') scan.firstSubmitOrdinal ??= ordinal
  const isHttpRequest = actsOn(action, 'workload') || (action.do === 'killTask' && workload.kind === 'app')
  if (isHttpRequest) return
  makeCurrent(scan, chapter, ordinal)
  if (workload.kind === 'job') scan.workloads.setNeedsOffers(workload, true)
}

/** Whether a chapter begins with something that goes wrong, not with an operator's planned stop. */
export function isFault({ kind, action }: ChapterLog): boolean {
  return kind === 'fault' && (!action || TRAITS[action.do].fault !== undefined)
}
