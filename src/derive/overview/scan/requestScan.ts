/**
 * Follows the HTTP request of an action to the scheduler's answer, for the action's chapter in the Overview. The events
 * of an app (a topic) go to its current chapter, which a refused request must not interrupt. For "Scale /web to 5":
 *
 *     the PUT is sent      the new chapter shows it; events of /web still go to the previous chapter
 *     the PUT arrives      the new chapter becomes `topic.pendingChapter`
 *     Marathon answers     200: the new chapter becomes the current one; 409: it only gets the refusal
 *
 * `ordinal` is the index of the trace record being read.
 */
import { hasEnded } from '../facts.ts'
import { addEvent, beginNextChapter, hasTopic, markChanged, promotePendingChapter } from './chapters.ts'
import { appsOfAction } from './requests.ts'
import type { Scan } from './scan.ts'
import type { ActionBody, ChapterLog } from './types.ts'

export function scanRequest(scan: Scan, ordinal: number): void {
  if (scan.senderOf(ordinal) !== 'client') return
  const chapter = scan.causes.actionChapterBehind(ordinal)
  if (!chapter) return
  scan.causes.actions.set(ordinal, chapter)
  addEvent(chapter, { ordinal, kind: 'action', messages: [ordinal] })
}

export function scanRequestArrival(scan: Scan, ordinal: number): void {
  const chapter = scan.causes.actions.get(scan.sentOrdinalOf(ordinal))
  if (!chapter || !hasTopic(chapter)) return
  const wasEverCurrent = chapter.currentSinceOrdinal !== Infinity
  if (!wasEverCurrent) chapter.topic.pendingChapter = chapter
}

export function scanAnswer(scan: Scan, ordinal: number): void {
  if (scan.receiverOf(ordinal) !== 'client') return
  const arrivalOrdinal = scan.causes.causeOf(ordinal)
  const requestOrdinal = scan.causes.causeOf(arrivalOrdinal)
  const chapter = scan.causes.actions.get(requestOrdinal)
  if (!chapter?.action) return
  const { topic, action } = chapter
  const statusCode = Number(scan.trace.nameAt(ordinal))
  if (statusCode >= 400) {
    if (topic?.pendingChapter === chapter) topic.pendingChapter = null
    return addEvent(chapter, { ordinal, kind: 'refusal', messages: [ordinal] })
  }
  markChanged(chapter, ordinal)
  if (!topic) return beginChapterPerApp(scan, chapter, action, ordinal)
  promotePendingChapter(scan, topic, ordinal)
  // A BCS process needs offers from now on. For a Marathon app, a state change of its launcher sets this flag.
  if (topic.kind === 'process') scan.topics.setNeedsOffers(topic, true)
}

/** A request about several apps, such as a group, has no topic. Each of its apps gets a chapter of its own. */
function beginChapterPerApp(scan: Scan, parent: ChapterLog, action: ActionBody, ordinal: number): void {
  const framework = String(action['framework'])
  const listRunningApps = (): readonly string[] => {
    const apps = scan.topics.all().filter((topic) => topic.framework === framework)
    return apps.filter(({ tasks }) => tasks.some((task) => !hasEnded(task, ordinal))).map(({ id }) => id)
  }
  const kindIfExisting = action['method'] === 'DELETE' ? 'kill' : 'change'
  for (const id of appsOfAction(action, listRunningApps)) {
    const topic = scan.topics.ensure(framework, id)
    const kind = topic.tasks.length === 0 ? 'launch' : kindIfExisting
    const child = beginNextChapter(scan, topic, ordinal, { origin: 'demand', kind })
    // The playback's Next button stops for the request only in the parent.
    const subject = parent.subject ?? ''
    addEvent(child, { ordinal, kind: 'member', subject, sinceOrdinal: parent.firstOrdinal, isSkippedByNext: true })
    parent.children.push(child)
  }
}
