/**
 * Handles the scenario's actions while the trace is sorted into the Overview's chapters. Each action opens a chapter,
 * which then collects its consequences. An action that sends an HTTP request is followed to the scheduler's answer.
 * `topic` is the app or job that the action is about, and `i` is the index of the trace record being read.
 *
 * A topic's events go to its current chapter, `topic.chapter`, which `scan.makeCurrent` replaces. A refused request
 * must not interrupt that chapter, so a request's chapter first waits in `topic.pending`. For "Scale /web to 5":
 *
 *     the action            scanAction           opens the chapter; events of /web still go to the previous one
 *     the PUT is sent       scanRequest          adds the message to the chapter
 *     the PUT arrives       scanRequestArrival   the chapter becomes `topic.pending`
 *     Marathon answers      scanAnswer           200: it becomes `topic.chapter`; 409: it only gets the refusal
 *
 * Three types have a `subject`. In `TRAITS` it is the kind of thing that an action acts on ('agent', 'link'). In a
 * chapter it is the id of what the chapter is about ('agent-1'). In an event it is the name that its text mentions.
 */
import { fieldOf, listOf } from '#base/json.ts'
import { actsOn, TRAITS } from '#model/actions/traits.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { agentOf, baseComponentOf, namesComponent } from '#model/roles.ts'
import { submittedTasks } from '#model/scenario/action.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { Task } from '../../history/types.ts'
import { hasEnded } from '../facts.ts'
import type { Scan } from './scan.ts'
import { appOfAction, appsOfAction, groupOfAction, normalizeRequestAction } from './requests.ts'
import { tasksOfExecutor } from './tasks.ts'
import type { ActionBody, ChapterLog, Topic } from './types.ts'

/** Whether a chapter begins with something that goes wrong, not with an operator's planned stop. */
export function isFault({ kind, action }: ChapterLog): boolean {
  return kind === 'fault' && (!action || TRAITS[action.do].fault !== undefined)
}

/** The tasks that an action names: by their id, by their app, or by their executor. */
function targetedTasks(scan: Scan, { task, executor, framework }: ActionBody, i: number): readonly Task[] {
  if (typeof executor === 'string') {
    const at = executor.lastIndexOf('@')
    return tasksOfExecutor(scan, i, executor.slice(0, at), executor.slice(at + 1))
  }
  if (typeof task !== 'string') return []
  const named = scan.history.tasksWithId(task, i)
  const ofApp = (): readonly Task[] =>
    [...scan.apps.values()].find(({ id }) => id === task || id === canonicalPath(task))?.tasks ?? []
  const all = named.length > 0 ? named : ofApp()
  return all.filter((one) => !hasEnded(one, i) && (framework ?? one.framework) === one.framework)
}

/** The app or job that an action is about, or null. Submitting batch tasks creates a new job. */
function topicOf(scan: Scan, action: ActionBody, [task]: readonly Task[]): Topic | null {
  const framework = String(action['framework'])
  if (action.do === 'submitTasks') return scan.addJobTopic(framework, submittedTasks(action as ActionOf<'submitTasks'>))
  if (task) return task.app === '' ? null : scan.taskLog(task).topic
  if (action['framework'] === undefined) return null
  const id = appOfAction(action)
  return id === null ? null : scan.appTopic(framework, id)
}

/** The components at the ends of the link or the message that an action names. */
export function endpointsOfAction(action: ActionBody): readonly string[] {
  const { from, to, of, peer, message } = action
  // A message's id is `SENDER#NUMBER`.
  const sender = typeof message === 'string' ? message.slice(0, message.lastIndexOf('#')) : undefined
  return [...listOf(action, 'between'), from, to, of, peer, sender].filter((end) => typeof end === 'string')
}

/** Returns a component's key in `Scan.chapterAbout`, which maps it to the chapter that gets its events. */
export function componentKey(scan: Scan, component: string): string {
  const role = scan.role(component)
  if (role === 'master' || role === 'allocator' || role === 'observer') return 'master'
  if (role === 'scheduler' || role === 'driver') return `framework:${baseComponentOf(component)}`
  return role === 'client' ? 'client' : `agent:${agentOf(component) ?? component}`
}

export function linkKey(scan: Scan, ends: readonly string[]): string {
  return `link:${ends
    .map((end) => componentKey(scan, end))
    .toSorted()
    .join(' ')}`
}

/** Returns the keys of the components and links whose later events count as consequences of the action. */
function affectedKeys(scan: Scan, action: ActionBody): readonly string[] {
  const { agent, framework } = action
  switch (TRAITS[action.do].subject) {
    case 'master':
      return ['master']
    case 'role':
      return ['allocator']
    case 'offer':
      return [`offer:${String(framework)}`]
    case 'scheduler':
      return [`framework:${String(framework)}`]
    case 'agentUse':
      return [`operator:${String(agent)}`]
    case 'agent':
    case 'machine':
    case 'daemon':
      return [`agent:${String(fieldOf(agent, 'id') ?? agent)}`]
    case 'link': {
      const keys = endpointsOfAction(action).map((end) => componentKey(scan, end))
      return [
        linkKey(scan, endpointsOfAction(action)),
        // A link to the master also explains what happens to its other end, such as an agent becoming unreachable.
        ...(keys.includes('master') ? keys.filter((key) => key !== 'master') : []),
      ]
    }
    default:
      return []
  }
}

/** The `subject` of a chapter without a topic: `master`, or the id of an agent, framework, group or app. */
function subjectOf(scan: Scan, action: ActionBody, [task]: readonly Task[]): string | null {
  const { agent, framework, role } = action
  if (actsOn(action, 'master')) return 'master'
  if (task) return task.framework
  if (agent !== undefined && framework === undefined) return String(fieldOf(agent, 'id') ?? agent)
  if (typeof framework === 'string') return groupOfAction(action) ?? framework
  if (role !== undefined) return 'master'
  if (typeof action['app'] === 'string') return canonicalPath(action['app'])
  const keys = endpointsOfAction(action).map((end) => componentKey(scan, end))
  const key = keys.find((one) => one.startsWith('agent:')) ?? keys.find((one) => one.startsWith('framework:'))
  return key?.slice(key.indexOf(':') + 1) ?? null
}

/** Agents that are added at once share a chapter. */
function sharedChapter(scan: Scan, action: ActionBody, i: number): ChapterLog | null {
  const last = scan.lastAction
  const isSame =
    action.do === 'addAgent' && last?.action?.do === 'addAgent' && scan.timeOf(last.first) === scan.timeOf(i)
  return isSame && action.impossible === undefined && last.action?.impossible === undefined ? last : null
}

/** An outside scheduler acknowledges and declines all the time; all calls of one such type share a chapter. */
function addIfRoutineCall(scan: Scan, action: ActionBody, i: number): boolean {
  const type = fieldOf(action['call'], 'type')
  if ((type !== 'ACKNOWLEDGE' && type !== 'DECLINE') || action.impossible !== undefined) return false
  const subject = String(action['framework'])
  const key = `${type}:${subject}`
  const chapter =
    scan.chapterAbout.get(key) ?? scan.openChapter(i, { kind: 'other', origin: 'action', subject, action })
  scan.chapterAbout.set(key, chapter)
  // `true` is `isSkippedByNext`: the playback's Next button does not stop at such a routine event.
  scan.addEvent(chapter, { at: i, kind: 'action', subject }, true)
  return true
}

export function scanAction(scan: Scan, i: number): void {
  const action = normalizeRequestAction(scan.trace.body(i) as ActionBody)
  if (addIfRoutineCall(scan, action, i)) return
  const tasks = targetedTasks(scan, action, i)
  const topic = topicOf(scan, action, tasks)
  const subject = topic ? topic.id || topic.framework : subjectOf(scan, action, tasks)
  // Updating an app that does not exist yet creates it.
  const isNew = action.do === 'updateApp' && !topic?.chapter && topic?.tasks.length === 0
  const kind = isNew ? 'launch' : TRAITS[action.do].kind
  const chapter =
    sharedChapter(scan, action, i) ?? scan.openChapter(i, { kind, origin: 'action', subject, action, topic })
  scan.addEvent(chapter, { at: i, kind: 'action', ...(tasks[0] ? { task: tasks[0] } : {}) })
  scan.lastAction = chapter
  // An action that could not be carried out is listed, but has no consequences to collect.
  if (action.impossible !== undefined) return
  // Independent of topics: this chapter gets the side effects of the same instant, such as a rescinded offer.
  scan.lastActiveChapter = chapter
  if (scan.firstSubmit < 0 && kind === 'launch' && topic?.kind === 'app') scan.firstSubmit = i
  scan.requests.set(i, chapter)
  // The chapter waits for the end of the targeted tasks, unless the action only makes them healthy.
  if (action['healthy'] !== true) for (const task of tasks) scan.taskLog(task).target = chapter
  if (action.do === 'restartProcess') for (const task of topic?.tasks ?? []) scan.taskLog(task).target = chapter
  for (const key of affectedKeys(scan, action)) scan.chapterAbout.set(key, chapter)
  if (actsOn(action, 'message')) scan.messageFaults.push({ chapter, left: Number(action['count'] ?? 1) })
  // A request about an app or process, including a kill through Marathon, may be refused, so its chapter is not made
  // current yet. Any other action on a topic, such as making a task fail, takes effect at once.
  if (!topic || actsOn(action, 'workload') || (action.do === 'killTask' && topic.kind === 'app')) return
  scan.makeCurrent(chapter, i)
  if (topic.kind === 'job') scan.setNeedsOffers(topic, true)
}

/** A message of the client that an action caused. */
export function scanRequest(scan: Scan, i: number): void {
  const chapter = scan.findInCauses(i, scan.requests)
  if (!chapter || scan.name(i).startsWith('GET ')) return
  scan.requests.set(i, chapter)
  scan.addEvent(chapter, { at: i, kind: 'action', messages: [i] })
}

/** A request reaches its scheduler, which may act on it before it answers. */
export function scanRequestArrival(scan: Scan, i: number): void {
  const chapter = scan.requests.get(scan.trace.link[i] as number)
  // `opened` is the record at which a chapter became current, and Infinity if it never has.
  if (chapter?.topic && chapter.opened === Infinity) chapter.topic.pending = chapter
}

/** Gives each app of a request about several apps a chapter of its own. */
function openChildren(scan: Scan, parent: ChapterLog, action: ActionBody, i: number): void {
  const framework = String(action['framework'])
  const known = (): readonly string[] =>
    [...scan.apps.values()]
      .filter((app) => app.framework === framework && app.tasks.some((task) => !hasEnded(task, i)))
      .map(({ id }) => id)
  for (const id of appsOfAction(action, known)) {
    const topic = scan.appTopic(framework, id)
    const kind = topic.tasks.length === 0 ? 'launch' : action['method'] === 'DELETE' ? 'kill' : 'change'
    // Origin 'demand' marks a chapter without an action of its own. Next stops in the parent, so it skips this event.
    const child = scan.openChapter(i, { kind, origin: 'demand', subject: id, topic })
    scan.addEvent(child, { at: i, kind: 'member', subject: parent.subject ?? '', since: parent.first }, true)
    scan.makeCurrent(child, i)
    parent.children.push(child)
  }
}

/** A scheduler's answer to a request. */
export function scanAnswer(scan: Scan, i: number): void {
  // The answer's cause is the request's delivery, whose cause is the sending of the request.
  const chapter = scan.requests.get(scan.trace.cause[scan.trace.cause[i] as number] as number)
  if (!chapter?.action) return
  const { topic, action } = chapter
  if (Number(scan.name(i)) >= 400) {
    if (topic?.pending === chapter) topic.pending = null
    scan.addEvent(chapter, { at: i, kind: 'refusal', messages: [i] })
    return
  }
  scan.markChanged(chapter, i)
  if (!topic) return openChildren(scan, chapter, action, i)
  // Called for its side effect: it makes the pending chapter current, unless an earlier event of the topic already has.
  scan.currentChapter(topic, i)
  // A BCS process needs offers from now on. For a Marathon app, the state of its launcher tells that (`scanLauncher`).
  if (topic.kind === 'process') scan.setNeedsOffers(topic, true)
}

/** Gives a message to the action that loses, repeats or delays it. */
export function scanInterceptedMessage(scan: Scan, i: number): void {
  const index = scan.messageFaults.findIndex(({ chapter: { action } }) =>
    action?.do === 'deliverAt'
      ? action['message'] === scan.trace.messageId(i)
      : namesComponent(action?.['from'], scan.from(i)) &&
        namesComponent(action?.['to'], scan.to(i)) &&
        (action?.['name'] ?? scan.name(i)) === scan.name(i),
  )
  const fault = scan.messageFaults[index]
  if (!fault) return
  const name = fault.chapter.action?.do
  const kind = name === 'loseNext' ? 'lost' : name === 'duplicateNext' ? 'doubled' : 'late'
  scan.addEvent(fault.chapter, { at: i, kind, messages: [i], subject: scan.name(i) })
  fault.left -= 1
  if (fault.left === 0) scan.messageFaults.splice(index, 1)
}
