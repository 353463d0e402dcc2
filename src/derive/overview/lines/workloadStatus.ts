/**
 * Decides which state the summary line of an Overview chapter reports for its app or job (`topic`), and at which
 * moment. A finished chapter reports its last moment; any other reports the playback position (`cursor`).
 *
 * Every launch lacks instances for a while, so we report `waiting` only if the cause has lasted, is an obstacle (it
 * rarely ends by itself, like a lack of CPUs), or is a phase of the launch, such as a pull, that takes unusually long.
 */
import { hasSameCause } from '../../history/shortage.ts'
import { stepAt } from '../../history/steps.ts'
import type { InstanceCounts } from '../../history/types.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { type OverviewContext, diagnoseAt, eventsUntil, ordinalsUntil } from '../context.ts'
import { instanceCountsAt } from '../facts.ts'
import { chapterEndAt, type Scan, NORMAL_WAIT_MS } from '../scan/scan.ts'
import type { ChapterLog, ChapterEvent, Moment, OfferRound, Topic } from '../scan/types.ts'
import { isObstacle, isLaunchPhase, lastingWaitsInChapter, findLastMomentWhere } from '../waits.ts'

/** An instance that is placed but does not serve yet waits after this time. */
const SLOW_PHASE_MS = 20_000

/** `asked`: the action has had no effect yet. */
type State = 'asked' | 'launching' | 'stopping' | 'running' | 'waiting' | 'failing' | 'ended' | 'stopped'

export interface WorkloadStatus {
  readonly state: State
  readonly moment: Moment
  /** The diagnosed cause; only for `waiting`. */
  readonly found?: Diagnosis
  /** Whether that cause held at `moment`, but no longer does. */
  readonly isCauseGone?: boolean
}

/** What the line of a workload's chapter is made from. Its `cursor` is the record of the moment. */
export interface WorkloadContext extends OverviewContext, WorkloadStatus {
  readonly chapter: ChapterLog
  readonly topic: Topic
  readonly counts: Pick<InstanceCounts, 'wanted' | 'running' | 'confirmed' | 'old' | 'presence'>
  /** Whether the chapter has ended, so that its line is final. */
  readonly isOver: boolean
  /** The chapter's events, including those after `moment`. */
  readonly events: readonly ChapterEvent[]
}

/** The newest event other than an offer. */
export function lastProgressOrdinal(chapter: ChapterLog, cursor: number): number {
  return chapter.events.findLast(({ at, kind }) => at <= cursor && kind !== 'offer')?.at ?? chapter.first
}

function lastRound({ events }: ChapterLog, cursor: number): OfferRound | undefined {
  return events.findLast(({ at, kind }) => at <= cursor && kind === 'offer')?.round
}

/** Whether the newest offers are answered, and some were declined after the last progress. */
function hasDeclined(scan: Scan, chapter: ChapterLog, cursor: number): boolean {
  const round = lastRound(chapter, cursor)
  if (!round) return false
  const declines = ordinalsUntil(round.declines, cursor)
  if (declines.length === 0 || declines.length + ordinalsUntil(round.accepts, cursor).length < round.size) return false
  const hasArrived = (sent: number): boolean => scan.arrivalOrLoss(sent) <= cursor
  return declines.every(hasArrived) && round.sent > lastProgressOrdinal(chapter, cursor)
}

/**
 * Returns the status of a chapter with a lasting cause. If that cause is gone, and the chapter is over or the user has
 * just acted, we report the last moment at which it held. Otherwise we report the current cause.
 */
function lastingWait(scan: Scan, chapter: ChapterLog, now: Moment, isOver: boolean): WorkloadStatus | null {
  const topic = chapter.topic as Topic
  const { why, seen, facts } = chapter.wait as NonNullable<ChapterLog['wait']>
  const holds = (moment: Moment): boolean => hasSameCause({ why, facts }, diagnoseAt(scan, topic, moment))
  const waiting = (moment: Moment) => ({ state: 'waiting', moment, found: diagnoseAt(scan, topic, moment) }) as const
  const lastAction = stepAt(scan.history.actions, now.ordinal)?.ordinal ?? -1
  const hasJustActed =
    lastAction > chapter.first &&
    scan.timeOf(now.ordinal) - scan.timeOf(lastAction) < NORMAL_WAIT_MS &&
    scan.trace.typeOf(now.ordinal) !== 'halted'
  if (isOver && hasJustActed) {
    // The action that ends a wait changes its facts, such as a quota's limit, before the cause is gone.
    const at = scan.timeOf(lastAction) - 1
    const beforeAction = { ordinal: scan.trace.ordinalAt(at), at }
    if (at >= seen.at && holds(beforeAction)) return waiting(beforeAction)
  }
  if (holds(now)) return waiting(now)
  const currentCause = diagnoseAt(scan, topic, now).why
  if (!isOver && (currentCause === null || isLaunchPhase(currentCause))) return null
  if (!isOver && !hasJustActed) return waiting(now)
  // The cause is gone. Search for its end, starting from the latest moment at which it was seen.
  const sampled = lastingWaitsInChapter(scan, chapter, now).findLast((wait) => wait.why === why)?.seen
  const earlier = [sampled, seen].filter((one): one is Moment => one !== undefined && one.at < now.at && holds(one))
  const [latest] = earlier.sort((a, b) => b.at - a.at)
  return latest ? { ...waiting(findLastMomentWhere(scan, latest, now, holds)), isCauseGone: true } : null
}

/** A wait that is not known to last: offers were declined for an obstacle, a step is slow, or the run has ended. */
function presentWait(scan: Scan, chapter: ChapterLog, moment: Moment, isOver: boolean): WorkloadStatus | null {
  const waits = lastingWaitsInChapter(scan, chapter, moment)
  const last = waits.at(-1)
  // An app that only waited for its dependencies has launched nothing, so its final line must not say "launching".
  const minMs = isOver && last?.why === 'DeploymentWaits' ? 0 : SLOW_PHASE_MS
  const slowPhase = last?.isOpen && isLaunchPhase(last.why) && last.toMs - last.fromMs >= minMs ? last.why : null
  const isEndOfRun = scan.trace.typeOf(moment.ordinal) === 'halted'
  // Under load the scan postpones its own diagnosis, so we diagnose here once the wait is longer than normal.
  const isDiagnosisDeferred =
    !isOver &&
    (chapter.diagnoseAfterMs ?? 0) > NORMAL_WAIT_MS &&
    moment.at - scan.timeOf(chapter.first) >= NORMAL_WAIT_MS
  if (!isEndOfRun && !isDiagnosisDeferred && slowPhase === null && !hasDeclined(scan, chapter, moment.ordinal))
    return null
  const found = diagnoseAt(scan, chapter.topic as Topic, moment)
  const { why } = found
  if (why === null || !(isEndOfRun || why === slowPhase || isObstacle(why))) return null
  // A final line names a cause only if that has held throughout.
  return isOver && waits.some((wait) => wait.why !== why) ? null : { state: 'waiting', moment, found }
}

/** A final line follows Marathon, for which an instance that finishes after a long time has not failed. */
function isFailing({ trace }: Scan, { failures, topic }: ChapterLog, { ordinal }: Moment, isOver: boolean): boolean {
  if (eventsUntil(failures, ordinal).length === 0) return false
  if (topic?.kind !== 'app' || !(isOver || trace.typeOf(ordinal) === 'halted')) return true
  return appAt(trace, topic.framework, topic.id, ordinal)?.point.failures !== undefined
}

export function workloadStatusAt(scan: Scan, chapter: ChapterLog, cursor: number): WorkloadStatus {
  const end = chapterEndAt(chapter, cursor)
  const moment = end ?? { ordinal: cursor, at: scan.timeOf(cursor) }
  if (end && end.state !== 'interrupted') return { state: end.state, moment }
  const counts = instanceCountsAt(chapter.topic as Topic, moment.ordinal)
  if (moment.ordinal < chapter.opened || !counts) return { state: 'asked', moment }
  if (isFailing(scan, chapter, moment, end !== null)) return { state: 'failing', moment }
  const wait =
    chapter.wait && chapter.wait.at <= cursor
      ? lastingWait(scan, chapter, moment, end !== null)
      : presentWait(scan, chapter, moment, end !== null)
  if (wait) return wait
  if (counts.running > counts.wanted || counts.wanted === 0) return { state: 'stopping', moment }
  const hasLaunched = eventsUntil(chapter.events, moment.ordinal).some(({ kind }) => kind === 'accept')
  return { state: counts.running < counts.wanted || hasLaunched ? 'launching' : 'asked', moment }
}
