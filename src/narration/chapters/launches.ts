/** Finds the launch that a chapter tells, or that a message is part of. */
import { isRecurring } from '#model/scenario/arrivals.ts'
import { fieldOf } from '#base/json.ts'
import type { Launch } from '#model/loss.ts'
import { appOfId } from '#model/taskOwner.ts'
import { instancesInMessage, ownerIncludes, ownerOfMessage } from '#facts/records/instances.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { Scan } from './scan/scan.ts'
import { toInstanceId } from '#facts/records/participants.ts'
import { shortTaskId } from '../text/names.ts'
import { shownStepOf } from '#facts/trace/launchStep.ts'
import type { ChapterEvent, ChapterLog } from './scan/types.ts'
import { taskIdsOf } from '#facts/why/batchTasks.ts'
import { completionOf } from '#facts/recovery/completion.ts'

/** After a launch is complete, its last acknowledgements and events take at most this many hops. */
const TRAILING_HOPS = 6
const MIN_TRAILING_MS = 200

export function launchOfChapter(scan: Scan, { root }: ChapterLog): Launch | null {
  const { workload, kind, events, firstOrdinal } = root
  if (!workload || workload.kind === 'outside' || (kind !== 'launch' && kind !== 'change')) return null
  if (root.action?.impossible !== undefined || events[2]?.kind === 'refusal') return null
  const specs = workload.jobParts.map(({ spec }) => spec)
  if (specs.some(isRecurring)) return null
  const request = events[1]?.kind === 'action' ? events[1].messages[0] : undefined
  return {
    framework: workload.framework,
    app: workload.isAppOrBcsProcess ? workload.id : null,
    tasks: specs.flatMap(taskIdsOf),
    name: specs.length === 1 && specs[0] ? specs[0].id : workload.subjectId,
    isChange: kind === 'change',
    fromMs: scan.timeOf(firstOrdinal),
    request: request === undefined ? null : scan.trace.messageId(request),
  }
}

/** The launch of a lost instance's replacement, if the message is one of its numbered steps. */
export function replacementOf(scan: Scan, chapter: ChapterLog | undefined, sent: number): Launch | null {
  const { trace, scenario } = scan
  if (chapter?.root.origin !== 'loss' || !chapter.workload?.isAppOrBcsProcess || shownStepOf(trace, sent) === 0)
    return null
  const instances = instancesInMessage(runIndex(trace, scenario), sent)
  const isMeant = ({ kind, task, round }: ChapterEvent): boolean =>
    kind === 'accept' && (round?.sentOrdinal === sent || instances.includes(toInstanceId(task?.id ?? '')))
  const task = chapter.events.find(isMeant)?.task
  if (!task) return null
  const [name, fromMs] = [shortTaskId(toInstanceId(task.id)), scan.timeOf(chapter.root.firstOrdinal)]
  return {
    framework: task.framework,
    app: chapter.workload.id,
    tasks: [],
    name,
    isChange: false,
    fromMs,
    request: null,
  }
}

/** A message that several launches share, such as an offer, goes to the `preferred` chapter, or else to the newest. */
export function launchChapterOf(scan: Scan, sent: number, preferred?: ChapterLog): ChapterLog | null {
  if (preferred && isPartOfLaunch(scan, preferred.root, sent)) return preferred.root
  return scan.chapters.findLast((chapter) => !chapter.isSequel && isPartOfLaunch(scan, chapter, sent)) ?? null
}

/** The record before the next request for the same workload; Infinity without one. */
export function lastOrdinalOfLaunch(chapter: ChapterLog): number {
  let { next } = chapter
  while (next && next.origin !== 'action') next = next.next
  return next ? next.takeoverOrdinal - 1 : Infinity
}

export function isPartOfLaunch(scan: Scan, chapter: ChapterLog, sent: number): boolean {
  const { trace, scenario } = scan
  const launch = chapter.firstOrdinal <= sent && sent <= lastOrdinalOfLaunch(chapter) && launchOfChapter(scan, chapter)
  if (!launch) return false
  if (trace.messageId(sent) === launch.request) return true
  const hasSchedulerBegun = scan.timeOf(chapter.currentSinceOrdinal) <= scan.timeOf(sent)
  if (!hasSchedulerBegun || !concerns(scan, launch, sent)) return false
  const completion = completionOf(trace, launch, sent)
  const trailingMs = Math.max(MIN_TRAILING_MS, TRAILING_HOPS * scenario.network.latencyMs[1])
  return completion === null || scan.timeOf(sent) <= scan.timeOf(completion) + trailingMs
}

function concerns({ trace, scenario }: Scan, launch: Launch, sent: number): boolean {
  const run = runIndex(trace, scenario)
  const instances = instancesInMessage(run, sent)
  if (launch.app === null && instances.length > 0 && !instances.some((id) => launch.tasks.includes(id))) return false
  const owner = ownerOfMessage(run, sent)
  if (owner) return ownerIncludes(owner, launch)
  const ends = [run.from(sent), run.to(sent)]
  if (ends.some(({ role }) => role === 'registry'))
    return appOfId(String(fieldOf(trace.body(sent), 'process')), trace) === launch.app
  return !run.messageTypeOf(sent).isPeriodic && ends.some(({ framework }) => framework === launch.framework)
}
