/**
 * Opens a chapter of the Overview for each action of the scenario, and registers the chapter wherever the action's
 * consequences will look for it. `topic` is the app or job that the action is about, if any. `ordinal` is the index of
 * the action's trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf, listOf } from '#base/json.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { submittedTasks } from '#model/scenario/action.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { Task } from '../../history/types.ts'
import { isAppOrProcess } from '../context.ts'
import { hasEnded } from '../facts.ts'
import { addEvent, hasTopic, makeCurrent, createChapter } from './chapters.ts'
import { linkEndOf, linkIdOf } from './latestChapters.ts'
import { appOfAction, groupOfAction, normalizeRequestAction } from './requests.ts'
import type { Scan } from './scan.ts'
import { tasksOfExecutor } from './tasks.ts'
import type { ActionBody, ChapterLog, Topic, TopicChapter } from './types.ts'

/** Whether a chapter begins with something that goes wrong, not with an operator's planned stop. */
export function isFault({ kind, action }: ChapterLog): boolean {
  return kind === 'fault' && (!action || TRAITS[action.do].fault !== undefined)
}

/** The components at the ends of the link or the message that an action names. */
export function endpointsOfAction(action: ActionBody): readonly string[] {
  // The kinds of actions name their two ends differently: `between`, `from` and `to`, or `of` and `peer`.
  const { from, to, of, peer, message } = action
  // A message's id is `SENDER#NUMBER`.
  const sender = typeof message === 'string' ? message.slice(0, message.lastIndexOf('#')) : undefined
  return [...listOf(action, 'between'), from, to, of, peer, sender].filter((end) => typeof end === 'string')
}

const wasCarriedOut = (action: ActionBody): boolean => action.impossible === undefined
/** `addAgent` has a whole definition where other actions have an id. */
const agentIdOf = ({ agent }: ActionBody): string => String(fieldOf(agent, 'id') ?? agent)

export function scanAction(scan: Scan, ordinal: number): void {
  const action = normalizeRequestAction(scan.trace.body(ordinal) as ActionBody)
  const callType = fieldOf(action['call'], 'type')
  if ((callType === 'ACKNOWLEDGE' || callType === 'DECLINE') && wasCarriedOut(action))
    return addRoutineCall(scan, action, callType, ordinal)
  const tasks = tasksNamedBy(scan, action, ordinal)
  const [task] = tasks
  const chapter = chapterOfAgentsAddedTogether(scan, action, ordinal) ?? openActionChapter(scan, action, task, ordinal)
  addEvent(chapter, { ordinal, kind: 'action', ...(task && { task }) })
  scan.latest.actionChapter = chapter
  if (!wasCarriedOut(action)) return
  // The chapter gets the records that the action causes, and side effects in the same instant, such as a rescind.
  scan.causes.actions.set(ordinal, chapter)
  scan.latest.sideEffectChapter = chapter
  claimTasks(scan, chapter, action, tasks)
  claimComponents(scan, chapter, action)
  if (hasTopic(chapter)) claimTopic(scan, chapter, action, ordinal)
}

/** An outside scheduler makes these calls all the time. They share a chapter, and the Next button skips them. */
function addRoutineCall(scan: Scan, action: ActionBody, callType: string, ordinal: number): void {
  const framework = String(action['framework'])
  const chapter = getOrAdd(scan.latest.routineCalls, `${callType} ${framework}`, () =>
    createChapter(scan, ordinal, { kind: 'other', origin: 'action', subject: framework, action }),
  )
  addEvent(chapter, { ordinal, kind: 'action', subject: framework, isSkippedByNext: true })
}

/** An action names tasks by their executor, or in `task`, which holds the id of a task or of a whole app. */
function tasksNamedBy(scan: Scan, { task: name, executor, framework }: ActionBody, ordinal: number): readonly Task[] {
  if (typeof executor === 'string') return tasksOfExecutor(scan, ordinal, executor)
  if (typeof name !== 'string') return []
  let tasks = scan.history.tasksWithId(name, ordinal)
  if (tasks.length === 0)
    tasks = scan.topics.all().find(({ id }) => id === name || id === canonicalPath(name))?.tasks ?? []
  return tasks.filter((task) => !hasEnded(task, ordinal) && (!framework || task.framework === framework))
}

function chapterOfAgentsAddedTogether(scan: Scan, action: ActionBody, ordinal: number): ChapterLog | null {
  const last = scan.latest.actionChapter
  const addsAgent = (one: ActionBody | null): boolean => one?.do === 'addAgent' && wasCarriedOut(one)
  if (!last || !addsAgent(action) || !addsAgent(last.action)) return null
  return scan.timeOf(last.firstOrdinal) === scan.timeOf(ordinal) ? last : null
}

function openActionChapter(scan: Scan, action: ActionBody, task: Task | undefined, ordinal: number): ChapterLog {
  const topic = ensureTopic(scan, action, task)
  // A job has an empty id, and goes by its framework.
  const subject = topic ? topic.id || topic.framework : idOfTarget(scan, action, task)
  // Updating an app that does not exist yet creates it.
  const createsApp = action.do === 'updateApp' && topic?.chapter === null && topic.tasks.length === 0
  const kind = createsApp ? 'launch' : TRAITS[action.do].kind
  return createChapter(scan, ordinal, { kind, origin: 'action', subject, action, topic })
}

function ensureTopic(scan: Scan, action: ActionBody, task: Task | undefined): Topic | null {
  const { framework } = action
  if (task) {
    // The task of a job is not replaced, so an action on it does not interrupt the job's own chapter.
    const { topic } = scan.taskLog(task)
    return isAppOrProcess(topic) ? topic : null
  }
  if (typeof framework !== 'string') return null
  if (action.do === 'submitTasks')
    return scan.topics.addJob(framework, submittedTasks(action as ActionOf<'submitTasks'>))
  const app = appOfAction(action)
  return app === null ? null : scan.topics.ensure(framework, app)
}

/** What an action without a topic is about: `master`, or the id of a framework, a group, an agent or an app. */
function idOfTarget(scan: Scan, action: ActionBody, task: Task | undefined): string | null {
  const { agent, framework, role, app } = action
  if (task) return task.framework
  if (typeof framework === 'string') return groupOfAction(action) ?? framework
  if (agent !== undefined) return agentIdOf(action)
  if (role !== undefined || actsOn(action, 'master')) return 'master'
  if (typeof app === 'string') return canonicalPath(app)
  const ends = endpointsOfAction(action).map((component) => linkEndOf(scan, component))
  const end = ends.find(({ kind }) => kind === 'agent') ?? ends.find(({ kind }) => kind === 'framework')
  return end?.id ?? null
}

/** The chapter waits for the tasks that its action will stop. */
function claimTasks(scan: Scan, chapter: ChapterLog, action: ActionBody, namedTasks: readonly Task[]): void {
  const makesHealthy = action['healthy'] === true
  if (makesHealthy) return
  const tasks = action.do === 'restartProcess' ? (chapter.topic?.tasks ?? []) : namedTasks
  for (const task of tasks) scan.taskLog(task).targetedBy = chapter
}

/** The chapter gets the later events of the part of the cluster that its action acts on. */
function claimComponents(scan: Scan, chapter: ChapterLog, action: ActionBody): void {
  const { latest } = scan
  const target = TRAITS[action.do].subject
  if (target === 'master') latest.masterAction = chapter
  if (target === 'role') latest.roleChange = chapter
  if (target === 'offer') latest.manualAnswerChapters.set(String(action['framework']), chapter)
  if (target === 'scheduler') latest.setAbout('framework', String(action['framework']), chapter)
  // `agentUse` is an operator's call such as a drain, `machine` one that takes a host down or up, `daemon` that of BCS.
  if (target === 'agentUse') latest.setAbout('operatorCall', agentIdOf(action), chapter)
  if (target === 'agent' || target === 'machine' || target === 'daemon')
    latest.setAbout('agent', agentIdOf(action), chapter)
  if (target === 'message') latest.messageFaults.push({ chapter, action, messagesLeft: Number(action['count'] ?? 1) })
  if (target !== 'link') return
  const ends = endpointsOfAction(action).map((component) => linkEndOf(scan, component))
  latest.setAbout('link', linkIdOf(...ends), chapter)
  // A link to the master also explains what happens to its other end, such as an agent becoming unreachable.
  const otherEnd = ends.find(({ kind }) => kind !== 'master')
  if (otherEnd && ends.some(({ kind }) => kind === 'master')) latest.setAbout(otherEnd.kind, otherEnd.id, chapter)
}

/** The chapter gets the events of its topic: at once, or for an HTTP request when that is accepted (requestScan.ts). */
function claimTopic(scan: Scan, chapter: TopicChapter, action: ActionBody, ordinal: number): void {
  const { topic } = chapter
  // The caption of the run's first submitted app introduces the terms.
  if (scan.firstSubmit < 0 && chapter.kind === 'launch' && topic.kind === 'app') scan.firstSubmit = ordinal
  const isHttpRequest = actsOn(action, 'workload') || (action.do === 'killTask' && topic.kind === 'app')
  if (isHttpRequest) return
  makeCurrent(scan, chapter, ordinal)
  if (topic.kind === 'job') scan.topics.setNeedsOffers(topic, true)
}
