/**
 * Sorts the messages that launch tasks into the Overview's chapters, and finds the tasks that a message is about. `i`
 * is the index of the message's trace record, `topic` a task's app or job, and `round` the offers that it accepts.
 */

import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Operation } from '#model/messages/objects.ts'
import { agentOf, baseComponentOf } from '#model/roles.ts'
import { appOfId } from '#model/taskOwner.ts'
import type { Task } from '../../history/types.ts'
import { unplacedCountAt } from '../context.ts'
import { hasEnded } from '../facts.ts'
import { type Scan, type NewEvent, chapterEndAt, rootChapterOf } from './scan.ts'
import type { ChapterLog, OfferRound } from './types.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

export function findFrameworkTask({ history }: Scan, i: number, framework: string, id: string): Task | undefined {
  return history.tasksWithId(id, i).findLast((task) => task.framework === framework)
}

/** The task on an agent that a message is about. */
export function findTaskOnAgent(
  scan: Scan,
  i: number,
  agent: string,
  id = scan.trace.member(i, 'taskId'),
): Task | undefined {
  const all = scan.history.tasksWithId(id ?? '', i)
  if (all.length <= 1) return all[0]
  const frameworkId = scan.trace.member(i, 'frameworkId')
  const isOnAgent = (task: Task): boolean => task.agent === agent
  return all.findLast((task) => isOnAgent(task) && task.frameworkId === frameworkId) ?? all.findLast(isOnAgent)
}

/** Adds an event of a task's launch to the chapter of its workload, and to that of the offer. */
export function addLaunchEvent(scan: Scan, task: Task, event: NewEvent): readonly ChapterLog[] {
  const { topic, contest } = scan.taskLog(task)
  const chapter = scan.currentChapter(topic, event.at) ?? scan.beginChapter(topic, event.at, 'demand')
  // `contest` is the chapter of an offer that frameworks competed for. Next stops in only one of the two chapters.
  const stopsInWorkloadChapter = contest === null || rootChapterOf(chapter).origin === 'action'
  scan.addEvent(chapter, event, !stopsInWorkloadChapter)
  if (contest) scan.addEvent(contest, event, stopsInWorkloadChapter)
  return contest ? [chapter, contest] : [chapter]
}

/** An ACCEPT that only reserves resources or gives them back goes to the app whose id is in its labels. */
export function scanOperations(
  scan: Scan,
  i: number,
  operations: readonly Operation[],
  round: OfferRound | null,
  agent: string,
): void {
  const framework = baseComponentOf(scan.from(i))
  const labels = operations.flatMap((one) =>
    'volumes' in one ? one.volumes : 'role' in one ? Object.values(one.labels ?? {}) : [],
  )
  const id = /([\w.-]+)\.(?:instance|marathon)-[0-9a-f-]{36}/.exec(labels.join(' '))?.[0]
  const app = id === undefined ? null : appOfId(id)
  const chapter = app === null ? null : scan.appTopic(framework, app).chapter
  const kind = operations.some(({ type }) => type === 'RESERVE' || type === 'CREATE') ? 'reserve' : 'unreserve'
  const event: NewEvent = { at: i, kind, messages: [i], subject: agent }
  if (chapter) scan.addEvent(chapter, event)
  for (const other of round?.chapters ?? []) scan.addEvent(other, event, chapter !== null)
}

export function scanLaunches(scan: Scan, i: number, round: OfferRound | null): void {
  // The user has made this call, or has answered this offer.
  const call = scan.findInCauses(i, scan.requests)
  const byUser =
    call?.action?.do === 'call' ? [call] : (round?.chapters ?? []).filter(({ action }) => action?.do === 'answerOffer')
  for (const task of scan.history.launchedBy(i)) {
    const log = scan.taskLog(task)
    const { topic } = log
    if (topic.kind === 'job') {
      topic.demand = null
      scan.setNeedsOffers(topic, unplacedCountAt(scan, topic, i) > 0)
    }
    if (scan.firstAccept < 0 && topic.kind === 'app') scan.firstAccept = i
    log.contest = round?.contest ?? null
    // Nothing else announces the launches of a scheduler whose intentions are unknown.
    if (topic.kind === 'outside' && topic.chapter && chapterEndAt(topic.chapter)) scan.beginChapter(topic, i, 'demand')
    const event: NewEvent = { at: i, kind: 'accept', messages: [i], task, ...(round ? { round } : {}) }
    const chapters = addLaunchEvent(scan, task, event)
    for (const other of byUser) if (!chapters.includes(other)) scan.addEvent(other, event, true)
  }
}

/** The master sends a task to its agent, or the agent to its executor. */
export function scanRunTask(scan: Scan, i: number): void {
  const step = scan.trace.stepOf(i)
  if (step !== LAUNCH_STEP.taskToAgent && step !== LAUNCH_STEP.taskToExecutor) return
  const agent = step === LAUNCH_STEP.taskToAgent ? scan.to(i) : scan.from(i)
  const isGroup = /GROUP|Group/.test(scan.name(i))
  const group = isGroup ? (scan.trace.body(i) as MessageBodies['RunTaskGroupMessage']).taskGroup.tasks : null
  for (const id of group?.map(({ taskId }) => taskId) ?? [scan.trace.member(i, 'taskId')]) {
    const task = findTaskOnAgent(scan, i, agent, id)
    if (task)
      addLaunchEvent(scan, task, {
        at: i,
        kind: step === LAUNCH_STEP.taskToAgent ? 'launch' : 'start',
        messages: [i],
        task,
      })
  }
}

export function tasksOfExecutor(scan: Scan, i: number, executor: string, agent: string): readonly Task[] {
  return scan.history.tasksOfExecutor(executor, i).filter((task) => task.agent === agent && !hasEnded(task, i))
}

/** The tasks of the executor whose state in its agent a record changes. */
export function tasksOfMachine(scan: Scan, i: number): readonly Task[] {
  const [, agent = '', executor = ''] = /^([^/]+)\/executor:(.+)$/.exec(scan.from(i)) ?? []
  return tasksOfExecutor(scan, i, executor, agent)
}

/** An agent pulls the image or fetches the files of an executor. */
export function scanPull(scan: Scan, i: number): void {
  const kind = scan.to(i).endsWith('pulling') ? 'pull' : 'fetch'
  for (const task of tasksOfMachine(scan, i)) addLaunchEvent(scan, task, { at: i, kind, task })
}

/** An agent pulls the image or fetches the files of one container of a task group. */
export function scanNestedPull(scan: Scan, i: number): void {
  const [, agent = '', id] = /@([^@/]+)\/container:(.+)$/.exec(scan.from(i)) ?? []
  const task = scan.history.tasksWithId(id ?? '', i).findLast((one) => one.agent === agent)
  if (task) addLaunchEvent(scan, task, { at: i, kind: scan.to(i) === 'pulling' ? 'pull' : 'fetch', task })
}

/** The tasks of a KILL, a SHUTDOWN or a MESSAGE on any part of its way. */
export function addressedTasks(scan: Scan, i: number): readonly Task[] {
  const [from, to] = [scan.from(i), scan.to(i)]
  const id = scan.trace.member(i, 'taskId')
  if (id !== undefined) {
    const task =
      to === 'master'
        ? findFrameworkTask(scan, i, baseComponentOf(from), id)
        : findTaskOnAgent(scan, i, agentOf(to) ?? to, id)
    return task ? [task] : []
  }
  if (to.startsWith('execdriver:'))
    return tasksOfExecutor(scan, i, to.slice('execdriver:'.length, to.lastIndexOf('@')), from)
  const tasks = scan.history.tasksOfExecutor(scan.trace.member(i, 'executorId') ?? '', i)
  return tasks.filter(({ agent }) => agent === (to === 'master' ? tasks[0]?.agent : to))
}
