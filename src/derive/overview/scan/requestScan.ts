/**
 * Follows the HTTP request of an action to the scheduler's answer, for the action's chapter in the Overview. The events
 * of an app (`workload`) go to its current chapter, which a refused request must not interrupt. For "Scale /web to 5":
 *
 *     the PUT is sent      the new chapter shows it; events of /web still go to the previous chapter
 *     the PUT arrives      the new chapter becomes `workload.unansweredChapter`
 *     Marathon answers     200: the new chapter becomes the current one; 409: it only gets the refusal
 *
 * `ordinal` is the index of the trace record being read.
 */
import { hasEnded } from '../facts.ts'
import { beginNextChapter, hasWorkload, makeCurrentChapter } from './chapters.ts'
import { appsOfBulkAction } from './requests.ts'
import type { Scan } from './scan.ts'
import type { ActionBody, ChapterLog } from './types.ts'

export function scanRequest(scan: Scan, ordinal: number): void {
  if (scan.senderOf(ordinal) !== 'client') return
  const chapter = scan.causes.actionChapterBehind(ordinal)
  if (!chapter) return
  // We file the chapter under the request too, so that the request's arrival and its answer can look it up.
  scan.causes.chaptersByActionOrRequest.set(ordinal, chapter)
  chapter.addEvent({ ordinal, kind: 'action', messages: [ordinal] })
}

export function scanRequestArrival(scan: Scan, ordinal: number): void {
  const chapter = scan.causes.chaptersByActionOrRequest.get(scan.trace.sentRecordOf(ordinal))
  if (!chapter || !hasWorkload(chapter)) return
  // A chapter becomes current only once, and some actions make it so without waiting for an answer (actions.ts).
  const isYetToBecomeCurrent = chapter.currentSinceOrdinal === Infinity
  if (isYetToBecomeCurrent) chapter.workload.unansweredChapter = chapter
}

export function scanHttpAnswer(scan: Scan, ordinal: number): void {
  if (scan.receiverOf(ordinal) !== 'client') return
  const arrivalOrdinal = scan.causes.causeOf(ordinal)
  const requestOrdinal = scan.causes.causeOf(arrivalOrdinal)
  const chapter = scan.causes.chaptersByActionOrRequest.get(requestOrdinal)
  if (!chapter?.action) return
  const { workload, action } = chapter
  const statusCode = Number(scan.trace.nameAt(ordinal))
  if (statusCode >= 400) {
    if (workload?.unansweredChapter === chapter) workload.unansweredChapter = null
    return chapter.addEvent({ ordinal, kind: 'refusal', messages: [ordinal] })
  }
  chapter.invalidateSummary(ordinal)
  if (!workload) return beginChapterPerApp(scan, chapter, action, ordinal)
  // No chapter is left unanswered if the scheduler acted before it answered: its first event made the chapter current.
  if (workload.unansweredChapter) makeCurrentChapter(scan, workload.unansweredChapter, ordinal)
  // A process of the BCS scheduler needs offers from now on. A Marathon app does only once it is in the launch queue.
  if (workload.kind === 'process') scan.workloads.setNeedsOffers(workload, true)
}

/** A request about several apps, such as a group, has no workload. Each of its apps gets a chapter of its own. */
function beginChapterPerApp(scan: Scan, parent: ChapterLog, action: ActionBody, ordinal: number): void {
  const framework = String(action['framework'])
  const listRunningApps = (): readonly string[] => {
    const apps = scan.workloads.all().filter((workload) => workload.framework === framework)
    return apps.filter(({ tasks }) => tasks.some((task) => !hasEnded(task, ordinal))).map(({ id }) => id)
  }
  const kindIfExisting = action['method'] === 'DELETE' ? 'kill' : 'change'
  for (const id of appsOfBulkAction(action, listRunningApps)) {
    const workload = scan.workloads.ensure(framework, id)
    const kind = workload.tasks.length === 0 ? 'launch' : kindIfExisting
    const appChapter = beginNextChapter(scan, workload, ordinal, { origin: 'demand', kind })
    // A `member` event says that the app is changed with its group. Playback's Next button stops only in the parent.
    const subject = parent.subject ?? ''
    appChapter.addEvent({ ordinal, kind: 'member', subject, sinceOrdinal: parent.firstOrdinal, isSkippedByNext: true })
    parent.affectedChapters.push(appChapter)
  }
}
