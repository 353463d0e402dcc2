/**
 * Decides whether the summary of an Overview chapter says that its app or job (`topic`) waits, and for which cause
 * (`why`). Every launch lacks instances for a while, so only two kinds of waits are reported:
 *
 * - A recorded wait (`chapter.wait`), whose cause the scan of the trace has seen to last.
 * - An unrecorded wait that matters already: its cause is an obstacle (it rarely ends by itself, like a lack of CPUs),
 *   or a phase of the launch, such as an image pull, takes unusually long.
 *
 * A moment is a trace record, given by its index (`ordinal`), and a time (`atMs`).
 */
import type { Why } from '#model/explanation.ts'
import { hasSameCause } from '../../history/causeSampler.ts'
import { stepAt } from '../../history/steps.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { diagnoseAt, isEndOfRun, lastProgressOrdinal, ordinalsUntil } from '../context.ts'
import { NORMAL_WAIT_MS, type Scan } from '../scan/scan.ts'
import type { ChapterLog, Moment, Topic } from '../scan/types.ts'
import { type SampledWait, findLastMomentWhere, isLaunchPhase, isObstacle, sampledWaitsInChapter } from '../waits.ts'

/** A phase of the launch that takes this long is reported as a wait. */
const SLOW_PHASE_MS = 20_000

/** The cause was diagnosed at the moment `seen`, and playback may show the wait from the record `ordinal` on. */
type RecordedWait = NonNullable<ChapterLog['wait']>

export interface WaitQuery {
  readonly scan: Scan
  readonly chapter: ChapterLog
  readonly topic: Topic
  /** The chapter's last moment if it is over, and otherwise the playback position. */
  readonly now: Moment
  readonly isOver: boolean
}

interface ReportedWait {
  readonly moment: Moment
  readonly diagnosis: Diagnosis
  /** Whether the cause held at `moment`, but no longer does. */
  readonly isCauseGone?: boolean
}

function waitAt({ scan, topic }: WaitQuery, moment: Moment): ReportedWait {
  return { moment, diagnosis: diagnoseAt(scan, topic, moment) }
}

function holdsAt({ scan, topic }: WaitQuery, wait: RecordedWait, moment: Moment): boolean {
  return hasSameCause(wait, diagnoseAt(scan, topic, moment))
}

/** The time of the user's latest action during the chapter; null unless that may still be taking effect. */
function recentActionMs({ scan, chapter, now }: WaitQuery): number | null {
  const action = stepAt(scan.history.actions, now.ordinal)
  if (!action || action.ordinal <= chapter.firstOrdinal || isEndOfRun(scan, now.ordinal)) return null
  return scan.timeOf(now.ordinal) - action.atMs < NORMAL_WAIT_MS ? action.atMs : null
}

/** Reports a cause that is gone at the last moment at which it held; null if no such moment is found. */
function pastWait(query: WaitQuery, wait: RecordedWait): ReportedWait | null {
  const { scan, chapter, now } = query
  const holds = (moment: Moment): boolean => holdsAt(query, wait, moment)
  // The search starts from the later of two sightings of the cause: the latest periodic sample, and the recording.
  const sample = sampledWaitsInChapter(scan, chapter, now).findLast(({ why }) => why === wait.why)
  const sightings = sample ? [sample.seen, wait.seen] : [wait.seen]
  const start = sightings.sort((a, b) => b.atMs - a.atMs).find((moment) => moment.atMs < now.atMs && holds(moment))
  return start ? { ...waitAt(query, findLastMomentWhere(scan, start, now, holds)), isCauseGone: true } : null
}

/** A chapter that is over keeps reporting its recorded cause. */
function finalWait(query: WaitQuery, wait: RecordedWait): ReportedWait | null {
  const { scan, now } = query
  const actionMs = recentActionMs(query)
  if (actionMs !== null) {
    // The action that ends a wait changes its facts, such as a quota's limit. We report the facts from before it.
    const beforeAction = scan.momentAtTime(actionMs - 1)
    if (beforeAction.atMs >= wait.seen.atMs && holdsAt(query, wait, beforeAction)) return waitAt(query, beforeAction)
  }
  return holdsAt(query, wait, now) ? waitAt(query, now) : pastWait(query, wait)
}

/** A chapter that is under way reports the current cause; null once its launch goes ahead. */
function ongoingWait(query: WaitQuery, wait: RecordedWait): ReportedWait | null {
  const current = waitAt(query, query.now)
  if (holdsAt(query, wait, query.now)) return current
  const { why } = current.diagnosis
  if (why === null || isLaunchPhase(why)) return null
  // While an action takes effect, brief causes come and go. We stay with the recorded one.
  return recentActionMs(query) === null ? current : pastWait(query, wait)
}

/** Whether the newest offers are answered, and some were declined after the last progress. */
function hasDeclined(scan: Scan, chapter: ChapterLog, cursor: number): boolean {
  const round = chapter.events.findLast(({ ordinal, kind }) => ordinal <= cursor && kind === 'offer')?.round
  if (!round) return false
  const declines = ordinalsUntil(round.declines, cursor)
  if (declines.length === 0 || declines.length + round.count('accepts', cursor) < round.size) return false
  const hasArrived = (sent: number): boolean => scan.arrivalOrLoss(sent) <= cursor
  return declines.every(hasArrived) && round.sentOrdinal > lastProgressOrdinal(chapter, cursor)
}

/** The launch phase that is still going on, if the summary should call it a wait. */
function phaseToReport({ isOver }: WaitQuery, lastWait: SampledWait | undefined): Why | null {
  if (!lastWait?.isOpen || !isLaunchPhase(lastWait.why)) return null
  const isSlow = lastWait.toMs - lastWait.fromMs >= SLOW_PHASE_MS
  // An app that only waited for its dependencies has launched nothing, so its final summary must not say "launching".
  const hasNeverLaunched = isOver && lastWait.why === 'DeploymentWaits'
  return isSlow || hasNeverLaunched ? lastWait.why : null
}

/** The scan first diagnoses a chapter at the age `diagnoseAfterMs`: `NORMAL_WAIT_MS`, or later in a large run. */
function isRecordingOverdue({ scan, chapter, now, isOver }: WaitQuery): boolean {
  const isPostponed = (chapter.diagnoseAfterMs ?? 0) > NORMAL_WAIT_MS
  return !isOver && isPostponed && now.atMs - scan.timeOf(chapter.firstOrdinal) >= NORMAL_WAIT_MS
}

function unrecordedWait(query: WaitQuery): ReportedWait | null {
  const { scan, chapter, now, isOver } = query
  // Unlike `chapter.wait`, these periodic samples include the phases of a launch.
  const sampledWaits = sampledWaitsInChapter(scan, chapter, now)
  const phase = phaseToReport(query, sampledWaits.at(-1))
  const hasRunEnded = isEndOfRun(scan, now.ordinal)
  const mayHaveObstacle = (): boolean => isRecordingOverdue(query) || hasDeclined(scan, chapter, now.ordinal)
  // A diagnosis is costly, so it is skipped unless one of the three reasons to report it, below, can apply.
  if (!hasRunEnded && phase === null && !mayHaveObstacle()) return null
  const current = waitAt(query, now)
  const { why } = current.diagnosis
  if (why === null) return null
  // A final summary names a cause only if that has held throughout.
  if (isOver && sampledWaits.some((sample) => sample.why !== why)) return null
  return hasRunEnded || why === phase || isObstacle(why) ? current : null
}

/** Null if the summary should not mention a wait. `cursor`, the playback position, may be after `query.now`. */
export function reportedWait(query: WaitQuery, cursor: number): ReportedWait | null {
  const { wait } = query.chapter
  if (!wait || wait.ordinal > cursor) return unrecordedWait(query)
  return query.isOver ? finalWait(query, wait) : ongoingWait(query, wait)
}
