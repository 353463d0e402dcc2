/**
 * Follows the HTTP request of a user's action to the scheduler's answer. The Overview tells a run as chapters, and each
 * action has one. The events of an app (`workload`) go to the app's current chapter. The action's chapter takes that
 * place only once the request is accepted, because a refused request changes nothing. For "Scale /web to 5":
 *
 *     the PUT is sent      the new chapter shows it; events of /web still go to the previous chapter
 *     the PUT arrives      the new chapter waits as `workload.unansweredChapter`
 *     the answer is 200    the waiting chapter becomes current (`resolveCurrentChapter`)
 *     the answer is 409    the new chapter shows the refusal, and never becomes current
 *
 * `ordinal` is the index of the trace record being read.
 */
import type { ChapterKind } from '../chapter.ts'
import { countsAt, hasEnded, versionAt } from '../facts.ts'
import { beginNextChapter, hasWorkload, resolveCurrentChapter } from './chapters.ts'
import { appsOfBulkAction } from './requests.ts'
import type { Scan } from './scan.ts'
import type { ActionBody } from '#facts/history/types.ts'
import type { ChapterLog, WorkloadLog } from './types.ts'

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
  // Some actions make their chapter current at once (actions.ts). Such a chapter need not wait for the answer.
  const hasBeenCurrent = Number.isFinite(chapter.currentSinceOrdinal) // Infinity until it becomes current.
  if (!hasBeenCurrent) chapter.workload.unansweredChapter = chapter
}

export function scanHttpAnswer(scan: Scan, ordinal: number): void {
  if (scan.receiverOf(ordinal) !== 'client') return
  const arrivalOrdinal = scan.causes.causeOf(ordinal)
  const requestOrdinal = scan.causes.causeOf(arrivalOrdinal)
  const chapter = scan.causes.chaptersByActionOrRequest.get(requestOrdinal)
  if (!chapter?.action) return
  const statusCode = Number(scan.trace.nameAt(ordinal))
  if (statusCode >= 400) recordRefusal(chapter, ordinal)
  else recordAcceptance(scan, chapter, chapter.action, ordinal)
}

function recordRefusal(chapter: ChapterLog, ordinal: number): void {
  if (chapter.workload?.unansweredChapter === chapter) chapter.workload.unansweredChapter = null
  chapter.addEvent({ ordinal, kind: 'refusal', messages: [ordinal] })
}

function recordAcceptance(scan: Scan, chapter: ChapterLog, action: ActionBody, ordinal: number): void {
  const { workload } = chapter
  chapter.invalidateSummary(ordinal)
  if (action.do === 'cancelDeployment' || String(action['path']).startsWith('/v2/deployments/'))
    beginChaptersOfRollback(scan, chapter, ordinal)
  if (!workload) return beginChapterPerApp(scan, chapter, action, ordinal)
  resolveCurrentChapter(scan, workload, ordinal)
  // Tencent's scheduler BCS needs offers for its app (`process`) now, whereas Marathon first has to queue the app.
  if (workload.kind === 'process') scan.workloads.setNeedsOffers(workload, true)
}

/**
 * A request about several apps, such as a group, has no single workload. So each app gets a chapter of its own, which
 * opens with a `member` event: "this app is changed with its group". That event refers to the request's chapter
 * by `sinceOrdinal`. Playback's Next button skips the event, because it already stops at the request.
 */
function beginChapterPerApp(scan: Scan, requestChapter: ChapterLog, action: ActionBody, ordinal: number): void {
  const framework = String(action['framework'])
  const listRunningApps = (): readonly string[] => {
    const apps = scan.workloads.all().filter((workload) => workload.framework === framework)
    return apps.filter(({ tasks }) => tasks.some((task) => !hasEnded(task, ordinal))).map(({ id }) => id)
  }
  const kindIfExisting = action['method'] === 'DELETE' ? 'kill' : 'change'
  for (const id of appsOfBulkAction(action, listRunningApps)) {
    const workload = scan.workloads.ensure(framework, id)
    const kind = workload.tasks.length === 0 ? 'launch' : kindIfExisting
    beginMemberChapter(scan, requestChapter, workload, kind, ordinal)
  }
}

/** A rollback names one app or none, but restores all apps of the deployment. */
function beginChaptersOfRollback(scan: Scan, requestChapter: ChapterLog, ordinal: number): void {
  const beforeArrival = scan.causes.causeOf(ordinal) - 1
  for (const workload of scan.workloads.all()) {
    if (workload.kind !== 'app' || workload === requestChapter.workload) continue
    const wanted = countsAt(workload, ordinal)?.wanted
    const isRescaled = wanted !== countsAt(workload, beforeArrival)?.wanted
    if (isRescaled || versionAt(workload, ordinal) !== versionAt(workload, beforeArrival))
      beginMemberChapter(scan, requestChapter, workload, wanted === 0 ? 'kill' : 'change', ordinal)
  }
}

function beginMemberChapter(
  scan: Scan,
  request: ChapterLog,
  workload: WorkloadLog,
  kind: ChapterKind,
  ordinal: number,
) {
  const chapter = beginNextChapter(scan, workload, ordinal, { origin: 'demand', kind })
  const subject = request.subject ?? ''
  chapter.addEvent({ ordinal, kind: 'member', subject, sinceOrdinal: request.firstOrdinal, isSkippedByNext: true })
  request.affectedChapters.push(chapter)
}
