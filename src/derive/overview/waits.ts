/**
 * Classifies the causes for which an app or job (a topic) waits, so that the Overview opens a chapter only for waits
 * that matter. A cause is a phase of the launch, transient, or an obstacle. Also decides when a crash loop is over.
 */
import type { Why } from '#model/questions.ts'
import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import { waitCauseAt, lastingWaitsOf } from '../history/waits.ts'
import type { Diagnosis } from '../why/explain.ts'
import { eventsUntil, toTraceMoment } from './context.ts'
import { type Scan, NORMAL_WAIT_MS } from './scan/scan.ts'
import type { ChapterLog, Moment, TaskIncident, Topic } from './scan/types.ts'

/** A cause that holds for a shorter time gets no chapter. */
const LASTING_MS = 3000
/** An app that fails within this time of running has not reached its outcome: its chapter goes on. */
const BRIEF_RUN_MS = 15_000
/** An instance that lived longer did not fail in a loop. */
const LONG_LIFE_MS = 120_000
/** Lines show tenths of a second. */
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

export interface ChapterWait {
  readonly why: Why
  /** Not before the chapter's start. */
  readonly fromMs: number
  readonly toMs: number
  readonly isOpen: boolean
  /** The last moment at which `explain` gave this cause. */
  readonly seen: Moment
}

/** The workload whose waits a topic tells. Of a job's several kinds of tasks, the last to run waits longest. */
function workloadOf({ workload, parts }: Topic, { ordinal }: Moment): Workload | undefined {
  if (workload) return workload
  const all = parts.flatMap(({ taken }) => taken?.workload ?? [])
  const isShort = ({ counts }: Workload): boolean => {
    const step = stepAt(counts, ordinal)
    return step !== undefined && step.running < step.wanted
  }
  return all.findLast(isShort) ?? all.at(-1)
}

/** The obstacle that the list of apps names at a moment, however new it is. */
export function currentObstacle(scan: Scan, topic: Topic, moment: Moment): Diagnosis | null {
  const workload = workloadOf(topic, moment)
  const found = workload && waitCauseAt(toTraceMoment(scan, moment), workload)
  return found?.why && isObstacle(found.why) ? found : null
}

/** The waits within a chapter that have lasted, up to a moment. */
export function lastingWaitsInChapter(scan: Scan, chapter: ChapterLog, moment: Moment): readonly ChapterWait[] {
  const { topic, first, diagnoseAfterMs } = chapter
  const startMs = scan.timeOf(first)
  const workload =
    topic && moment.at - startMs >= (diagnoseAfterMs ?? NORMAL_WAIT_MS) ? workloadOf(topic, moment) : undefined
  if (!workload) return []
  return lastingWaitsOf(toTraceMoment(scan, moment), workload).flatMap(({ step, toMs, open, ...span }) => {
    const { why, seen } = step
    const fromMs = Math.max(span.fromMs, startMs)
    if (why === null || toMs - fromMs < (TRANSIENT.has(why) ? NORMAL_WAIT_MS : LASTING_MS)) return []
    return [{ why, fromMs, toMs, isOpen: open, seen: { ordinal: seen.ordinal, at: seen.atMs } }]
  })
}

/** How long the instances of a chapter must run before a failure begins a new chapter. */
export function stableAfterMs(scan: Scan, { failures }: ChapterLog, cursor: number): number {
  const last = eventsUntil(failures, cursor).at(-1)
  const lifeMs = last && last.task.accepted >= 0 ? scan.timeOf(last.at) - scan.timeOf(last.task.accepted) : 0
  return BRIEF_RUN_MS + (lifeMs > LONG_LIFE_MS ? 0 : 2 * lifeMs)
}

/** The last moment before `now` at which a condition holds, given an earlier one. */
export function findLastMomentWhere(
  { trace }: Scan,
  earlier: Moment,
  now: Moment,
  holds: (moment: Moment) => boolean,
): Moment {
  let [last, after] = [earlier, now.at]
  while (after - last.at > PRECISION_MS) {
    const at = Math.floor((last.at + after) / 2)
    const middle = { ordinal: trace.ordinalAt(at), at }
    if (holds(middle)) last = middle
    else after = at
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
    if (firsts.length === limit || failure.at > cursor) break
    if (failure.task.accepted > (firsts.at(-1)?.at ?? -Infinity)) firsts.push(failure)
  }
  return firsts
}
