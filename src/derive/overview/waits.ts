/**
 * Classifies the causes for which an app or job (a topic) waits, so that the Overview opens a chapter only for waits
 * that matter. A cause is a phase of the launch, transient, or an obstacle. Also decides when a crash loop is over.
 * An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import type { Why } from '#model/explanation.ts'
import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import { lastingWaitsOf, waitCauseAt } from '../history/waits.ts'
import type { Diagnosis } from '../why/explain.ts'
import { eventsUntil, toTraceMoment } from './context.ts'
import { NORMAL_WAIT_MS, type Scan } from './scan/scan.ts'
import type { ChapterLog, Moment, TaskIncident, Topic } from './scan/types.ts'

/** A cause that holds for a shorter time gets no chapter. */
const LASTING_MS = 3000
/** An app that fails within this time of running has not reached its outcome: its chapter goes on. */
const BRIEF_RUN_MS = 15_000
/** An instance that lived longer did not fail in a loop. */
const LONG_LIFE_MS = 120_000
/** Times are shown in tenths of a second, so a search need not be more exact. */
const PRECISION_MS = 100

/** Causes that are phases of a launch. They get no chapter of their own, however long they take. */
const LAUNCH_PHASES: ReadonlySet<Why> = new Set(['Pulling', 'Starting', 'Unhealthy', 'NotReady', 'DeploymentWaits'])
/** Causes that a plain launch has for some seconds. */
const TRANSIENT: ReadonlySet<Why> = new Set([
  'NoOffers',
  'Filtered',
  'OffersSuppressed',
  'Backoff',
  'LaunchTokens',
  'KillUnanswered',
])

export function isLaunchPhase(why: Why): boolean {
  return LAUNCH_PHASES.has(why)
}

/** Whether a cause does not usually end by itself. */
export function isObstacle(why: Why): boolean {
  return !LAUNCH_PHASES.has(why) && !TRANSIENT.has(why)
}

export interface SampledWait {
  readonly why: Why
  /** Not before the chapter's start. */
  readonly fromMs: number
  readonly toMs: number
  readonly isOpen: boolean
  /** The last moment at which this cause was diagnosed. */
  readonly seen: Moment
}

/** The history's record of a topic. A job has one per kind of task (part); we take the last that still lacks tasks. */
function workloadOf({ workload, parts }: Topic, { ordinal }: Moment): Workload | undefined {
  if (workload) return workload
  const all = parts.flatMap(({ received }) => received?.workload ?? [])
  const lacksTasks = ({ counts }: Workload): boolean => {
    const step = stepAt(counts, ordinal)
    return step !== undefined && step.running < step.wanted
  }
  return all.findLast(lacksTasks) ?? all.at(-1)
}

/** The obstacle for which a topic waits at a moment, however new it is. */
export function currentObstacle(scan: Scan, topic: Topic, moment: Moment): Diagnosis | null {
  const workload = workloadOf(topic, moment)
  const diagnosis = workload && waitCauseAt(toTraceMoment(scan, moment), workload)
  return diagnosis?.why && isObstacle(diagnosis.why) ? diagnosis : null
}

/** The waits within a chapter that have lasted, up to a moment. */
export function sampledWaitsInChapter(scan: Scan, chapter: ChapterLog, moment: Moment): readonly SampledWait[] {
  const { topic, firstOrdinal, diagnoseAfterMs } = chapter
  const startMs = scan.timeOf(firstOrdinal)
  const isDiagnosisDue = moment.atMs - startMs >= (diagnoseAfterMs ?? NORMAL_WAIT_MS)
  const workload = topic && isDiagnosisDue ? workloadOf(topic, moment) : undefined
  if (!workload) return []
  return lastingWaitsOf(toTraceMoment(scan, moment), workload).flatMap(({ step, toMs, open, ...span }) => {
    const { why, seen } = step
    const fromMs = Math.max(span.fromMs, startMs)
    if (why === null || toMs - fromMs < (TRANSIENT.has(why) ? NORMAL_WAIT_MS : LASTING_MS)) return []
    return [{ why, fromMs, toMs, isOpen: open, seen }]
  })
}

/** How long the instances of a chapter must run before a failure begins a new chapter. */
export function stableAfterMs(scan: Scan, { failures }: ChapterLog, cursor: number): number {
  const failure = eventsUntil(failures, cursor).at(-1)
  // An imported task has no ACCEPT call in the trace, so its lifetime is unknown.
  if (!failure || failure.task.acceptOrdinal < 0) return BRIEF_RUN_MS
  const lifeMs = scan.timeOf(failure.ordinal) - scan.timeOf(failure.task.acceptOrdinal)
  // An app that crashes after 30 s looks sound for 30 s each time, so it must clearly outlive the failed instance.
  return BRIEF_RUN_MS + (lifeMs > LONG_LIFE_MS ? 0 : 2 * lifeMs)
}

/** Bisects for the last moment before `now` at which a condition holds. It must hold at `earlier`. */
export function findLastMomentWhere(
  { trace }: Scan,
  earlier: Moment,
  now: Moment,
  holds: (moment: Moment) => boolean,
): Moment {
  let [last, upperMs] = [earlier, now.atMs]
  while (upperMs - last.atMs > PRECISION_MS) {
    const middleMs = Math.floor((last.atMs + upperMs) / 2)
    const middle: Moment = { ordinal: trace.ordinalAt(middleMs), atMs: middleMs }
    if (holds(middle)) last = middle
    else upperMs = middleMs
  }
  return last
}

/** Returns the first failure of each attempt, up to `limit`. A task launched after that failure is a new attempt. */
export function firstFailurePerAttempt(
  { failures }: ChapterLog,
  cursor: number,
  limit: number,
): readonly TaskIncident[] {
  const firsts: TaskIncident[] = []
  for (const failure of failures) {
    if (firsts.length === limit || failure.ordinal > cursor) break
    if (failure.task.acceptOrdinal > (firsts.at(-1)?.ordinal ?? -Infinity)) firsts.push(failure)
  }
  return firsts
}

export function hasFailedRepeatedly(chapter: ChapterLog, cursor: number): boolean {
  return firstFailurePerAttempt(chapter, cursor, 2).length === 2
}
