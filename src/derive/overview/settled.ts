/**
 * Finds the trace record at which a chapter of the Overview (one cause and its outcome) is settled, so that playback
 * can pause there after an action. A chapter is settled when its action is refused, when its app or job (`topic`) has
 * an outcome, or when the consequences of its action on the cluster are over.
 *
 * Records are given by their index (ordinal), and null means "not in the trace so far". A stop is the record that
 * completes a row of the chapter's diagram. A sequel is a chapter that continues the previous one.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { eventsUntil, isEndOfRun, isSequel } from './context.ts'
import type { EventKind } from './scan/eventKinds.ts'
import { NORMAL_WAIT_MS, rootChapterOf, type Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog } from './scan/types.ts'
import { stopsOfChapter } from './stops.ts'
import { workloadSettledAt } from './workloadSettled.ts'

/** What a waiting workload does within this time after an action counts as its reaction. */
const MAX_REACTION_MS = 70_000

const DEFAULT_SILENCE_MS = 2500
/** For actions such as restarts, after which components take their time to register again. */
const LONG_SILENCE_MS = 15_000
/** Playback does not wait for a longer failover timeout. */
const MAX_AWAITED_FAILOVER_MS = 70_000
/** An agent whose link is repaired may first have to miss the master's pings, and backs off before it registers. */
const AGENT_RETURN_MS = 140_000

function wasMarkedUnreachableBefore(scan: Scan, chapter: ChapterLog): boolean {
  const previous = scan.chapters.findLast(
    (other) => other.firstOrdinal < chapter.firstOrdinal && other.subject === chapter.subject,
  )
  return previous?.events.some(({ kind }) => kind === 'agentUnreachable') ?? false
}

/**
 * Estimates how long nothing may happen after an action before a further consequence follows. `seen` has the kinds of
 * the chapter's events so far, and `subject` is what the action was aimed at.
 */
function maxSilenceMs(scan: Scan, chapter: ChapterLog, seen: ReadonlySet<EventKind>): number {
  const { action, subject } = chapter
  if (!action) return DEFAULT_SILENCE_MS
  const { master, frameworks } = scan.scenario
  const { fault, hasLateEffects } = TRAITS[action.do]
  const framework = frameworks.find(({ id }) => id === subject)
  const isAboutAgent = subject !== null && subject !== 'master' && !framework

  const awaitsPingTimeouts =
    isAboutAgent && (action.do === 'crashAgent' || fault === 'cut') && !seen.has('agentUnreachable')
  if (awaitsPingTimeouts) return master.agentPingTimeoutMs * (master.maxAgentPingTimeouts + 1) + DEFAULT_SILENCE_MS

  const awaitsAgent = isAboutAgent && action.do === 'healLink' && !seen.has('agentBack')
  if (awaitsAgent && wasMarkedUnreachableBefore(scan, chapter)) return AGENT_RETURN_MS

  const awaitsFailover = action.do === 'crashScheduler' && framework?.kind === 'batch' && !seen.has('frameworkRemoved')
  if (awaitsFailover && framework.failoverTimeoutMs <= MAX_AWAITED_FAILOVER_MS)
    return framework.failoverTimeoutMs + DEFAULT_SILENCE_MS

  // Marathon exits when the master changes, and returns only after its supervisor's delay.
  if (action.do === 'restartMaster' && seen.has('masterLeads') && !seen.has('frameworkBack')) {
    const restartDelaysMs = frameworks.map((spec) => (spec.kind === 'marathon' ? spec.restartDelayMs : 0))
    return LONG_SILENCE_MS + Math.max(0, ...restartDelaysMs)
  }
  return hasLateEffects ? LONG_SILENCE_MS : DEFAULT_SILENCE_MS
}

/** The record at which the chapter's action proves impossible, refused or lost. */
function refusedAt(scan: Scan, chapter: ChapterLog): number | null {
  if (chapter.action?.impossible !== undefined) return chapter.firstOrdinal
  // A request's chapter begins with the action, the HTTP request (also of kind `action`) and any refusal.
  const [_action, request, answer] = chapter.events
  if (answer?.kind === 'refusal') {
    const isInFlight = scan.deliveryAt(answer.ordinal) === 'sent'
    return isInFlight ? null : scan.arrivalOrLoss(answer.ordinal)
  }
  const isRequestLost = request?.kind === 'action' && scan.deliveryAt(request.ordinal) === 'lost'
  return isRequestLost ? scan.arrivalOrLoss(request.ordinal) : null
}

/** The chapters of waiting workloads that launch soon after an action, such as the addition of an agent. */
function chaptersUnblockedBy(scan: Scan, actionChapter: ChapterLog): readonly ChapterLog[] {
  if (actionChapter.origin !== 'action' || actionChapter.kind === 'fault') return []
  const actionOrdinal = actionChapter.firstOrdinal
  const beganBefore = (chapter: ChapterLog): boolean => rootChapterOf(chapter).firstOrdinal < actionOrdinal
  const isLaunchSoonAfter = ({ kind, ordinal }: ChapterEvent): boolean =>
    kind === 'accept' && ordinal > actionOrdinal && scan.timeOf(ordinal) - scan.timeOf(actionOrdinal) < NORMAL_WAIT_MS
  return scan.chapters.filter(
    (chapter) => chapter.topic && beganBefore(chapter) && chapter.events.some(isLaunchSoonAfter),
  )
}

/** An entry is valid until the trace grows. */
const CACHE = new WeakMap<ChapterLog, { readonly recordCount: number; readonly ordinal: number | null }>()

export function settledAt(scan: Scan, chapter: ChapterLog): number | null {
  const recordCount = scan.trace.count
  const cached = CACHE.get(chapter)
  if (cached?.recordCount === recordCount) return cached.ordinal
  let ordinal = refusedAt(scan, chapter)
  ordinal ??= chapter.topic ? workloadSettledAt(scan, chapter) : consequencesOverAt(scan, chapter)
  if (isEndOfRun(scan, recordCount - 1)) ordinal ??= recordCount - 1
  CACHE.set(chapter, { recordCount, ordinal })
  return ordinal
}

/** The chapter must have fallen silent, and the workloads that it changed (`children`) or unblocked have reacted. */
function consequencesOverAt(scan: Scan, chapter: ChapterLog): number | null {
  const lastStop = lastStopBeforeSilence(scan, chapter)
  if (lastStop === null) return null
  const affected = [...chapter.children, ...chaptersUnblockedBy(scan, chapter)]
  const reactions = affected.map((workloadChapter) => reactionOverAt(scan, workloadChapter, chapter.firstOrdinal))
  return reactions.every((ordinal) => ordinal !== null) ? Math.max(lastStop, ...reactions) : null
}

/** Follows the chapter's rows until none comes in time. Without rows, it is the record at which the chapter appears. */
function lastStopBeforeSilence(scan: Scan, chapter: ChapterLog): number | null {
  const seenKinds = new Set<EventKind>()
  let lastStop = chapter.listedOrdinal
  let deadlineMs = scan.timeOf(lastStop) + maxSilenceMs(scan, chapter, seenKinds)
  for (const stop of [...stopsOfChapter(scan, chapter).byRow.values()].sort((a, b) => a - b)) {
    const isInFlight = stop === Infinity
    if (isInFlight) return null
    if (scan.timeOf(stop) > deadlineMs) return lastStop
    lastStop = Math.max(lastStop, stop)
    for (const { kind } of eventsUntil(chapter.events, lastStop)) seenKinds.add(kind)
    deadlineMs = scan.timeOf(lastStop) + maxSilenceMs(scan, chapter, seenKinds)
  }
  const lastRecord = scan.trace.count - 1
  return isEndOfRun(scan, lastRecord) || scan.timeOf(lastRecord) >= deadlineMs ? lastStop : null
}

function reactionOverAt(scan: Scan, workloadChapter: ChapterLog, actionOrdinal: number): number | null {
  const settled = settledAt(scan, workloadChapter)
  if (settled === null || settled > actionOrdinal) return settled
  // The chapter had settled as waiting before the action. The reaction is in its sequel, or else in its last rows.
  const next = workloadChapter.next?.chapter
  if (next && isSequel(next) && next.firstOrdinal > actionOrdinal) return reactionOverAt(scan, next, actionOrdinal)
  const deadlineMs = scan.timeOf(actionOrdinal) + MAX_REACTION_MS
  // Only the rows at which the Next button stops count; the others are routine, or told in another chapter.
  const { forButtons } = stopsOfChapter(scan, workloadChapter)
  return forButtons.findLast(({ ordinal }) => scan.timeOf(ordinal) < deadlineMs)?.ordinal ?? settled
}
