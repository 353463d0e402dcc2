/**
 * The Overview lists a run as chapters, each one cause and its outcome, which a `scan` of the trace collects. This file
 * opens a chapter for each action of the scenario, and routes the action's consequences to it: after "Crash agent-1",
 * the events of agent-1 go to that chapter. `ordinal` is the index of the action's trace record.
 *
 * To route is to store the chapter where the handlers of later records look it up: by cause in `scan.causes`, by part
 * of the cluster in `scan.latest`, by task in its `taskLog`, and by workload (app or job) as its current chapter.
 */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import { actsOn, losesMessage, TRAITS } from '#model/actions/traits.ts'
import type { ActionBody, Task } from '#facts/history/types.ts'
import { agentIdOf, endpointsOfAction, ensureWorkloadOfAction, idOfTarget, tasksNamedBy } from './actionTargets.ts'
import { createChapter, hasWorkload, makeCurrentChapter } from './chapters.ts'
import { joinOrOpen, wasCarriedOut } from './joinedActions.ts'
import { hostOfComponent, linkIdOf } from './latestChapters.ts'
import { normalizeRequestAction } from './requests.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, WorkloadChapter } from './types.ts'

export function scanAction(scan: Scan, ordinal: number): void {
  const action = normalizeRequestAction(scan.trace.body(ordinal) as ActionBody)
  // The action `call` sends a raw call of the scheduler API.
  const callType = fieldOf(action['call'], 'type')
  if ((callType === 'ACKNOWLEDGE' || callType === 'DECLINE') && wasCarriedOut(action))
    return addRoutineCall(scan, action, callType, ordinal)
  const tasks = tasksNamedBy(scan, action, ordinal)
  const [task] = tasks
  const chapter = joinOrOpen(scan, action, ordinal, () => openActionChapter(scan, action, task, ordinal))
  if (!chapter) return
  chapter.addEvent({ ordinal, kind: 'action', ...(task && { task }) })
  scan.latest.actionChapter = chapter
  if (!wasCarriedOut(action)) return
  // The chapter gets the records that the action causes, and side effects in the same instant, such as a rescind.
  scan.causes.chaptersByActionOrRequest.set(ordinal, chapter)
  scan.latest.sideEffectChapter = chapter
  routeTaskEvents(scan, chapter, action, tasks)
  routeClusterEvents(scan, chapter, action)
  if (action.do === 'stopJob') scan.workloads.stopJob(String(action['framework']), String(action['job']))
  if (!hasWorkload(chapter)) return
  routeWorkloadEvents(scan, chapter, action, ordinal)
  // Remember the run's first submitted app, because the text about it also explains what a scheduler is.
  if (chapter.kind === 'launch' && chapter.workload.kind === 'app') scan.firstSubmitOrdinal ??= ordinal
}

/** A real scheduler makes these calls all the time, so they share a chapter, and playback's Next button skips them. */
function addRoutineCall(scan: Scan, action: ActionBody, callType: string, ordinal: number): void {
  const framework = String(action['framework'])
  const chapter = getOrAdd(scan.latest.routineCallChapters, `${callType} ${framework}`, () =>
    createChapter(scan, ordinal, { kind: 'other', origin: 'action', subject: framework, action }),
  )
  chapter.addEvent({ ordinal, kind: 'action', subject: framework, isSkippedByNext: true })
}

function openActionChapter(scan: Scan, action: ActionBody, task: Task | undefined, ordinal: number): ChapterLog {
  const workload = ensureWorkloadOfAction(scan, { ...action, atMs: scan.timeOf(ordinal) }, task)
  const subject = workload ? workload.subjectId : idOfTarget(scan, action, task)
  // Updating an app that does not exist yet creates it.
  const createsApp = action.do === 'updateApp' && workload?.currentChapter === null && workload.tasks.length === 0
  const kind = createsApp ? 'launch' : TRAITS[action.do].kind
  return createChapter(scan, ordinal, { kind, origin: 'action', subject, action, workload })
}

/** The chapter gets the events of the tasks that its action will stop. */
function routeTaskEvents(scan: Scan, chapter: ChapterLog, action: ActionBody, namedTasks: readonly Task[]): void {
  if (action['healthy'] === true) return // Making a task healthy does not stop it.
  const tasks = action.do === 'restartProcess' ? (chapter.workload?.tasks ?? []) : namedTasks
  for (const task of tasks) scan.taskLog(task).actionChapter = chapter
}

/** The chapter gets the later events of the part of the cluster that its action acts on. */
function routeClusterEvents(scan: Scan, chapter: ChapterLog, action: ActionBody): void {
  const { latest } = scan
  if (actsOn(action, 'role')) latest.roleChangeChapter = chapter
  if (actsOn(action, 'offer')) latest.manualAnswerChapters.set(String(action['framework']), chapter)
  const isOperatorCall = actsOn(action, 'agentUse') // It changes how an agent is used, like a drain or a reservation.
  if (isOperatorCall) latest.setChapterAbout('operatorCall', agentIdOf(action), chapter)
  if (actsOn(action, 'message'))
    latest.messageFaults.push({ chapter, action, messagesLeft: Number(action['count'] ?? 1) })
  if (losesMessage(action)) latest.lossChapters.push(chapter)
  if (actsOn(action, 'link')) {
    const ends = endpointsOfAction(action).map((component) => hostOfComponent(scan, component))
    latest.setChapterAbout('link', linkIdOf(...ends), chapter)
  }
}

/** The chapter gets the events of its workload. */
function routeWorkloadEvents(scan: Scan, chapter: WorkloadChapter, action: ActionBody, ordinal: number): void {
  const { workload } = chapter
  const isHttpRequest = actsOn(action, 'workload') || (action.do === 'killTask' && workload.kind === 'app')
  if (isHttpRequest) return // It may be refused, so requestScan.ts does this once the scheduler accepts it.
  makeCurrentChapter(scan, chapter, ordinal)
  if (workload.kind === 'job') scan.workloads.setNeedsOffers(workload, true) // Routes its framework's offers here too.
}
