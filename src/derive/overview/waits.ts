/**
 * Finds and classifies the causes for which a workload (an app or job) waits, so that the Overview opens a chapter only
 * for waits that matter. A cause is a phase of the launch, transient, or an obstacle. The run's history diagnoses each
 * workload now and then, and joins these samples into waits. An ordinal is the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Explanation, Subject, Why } from '#model/explanation.ts'
import { stepAt } from '../history/steps.ts'
import type { Workload } from '../history/types.ts'
import { lastingWaitsOf, waitCauseAt } from '../history/waits.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { diagnose, type Diagnosis, explain } from '../why/explain.ts'
import { NORMAL_WAIT_MS, type Scan } from './scan/scan.ts'
import type { ChapterLog, Moment, WorkloadLog } from './scan/types.ts'

/** A cause that holds for a shorter time gets no chapter. */
const LASTING_MS = 3000
/** Times are shown in tenths of a second, so a search need not be more exact. */
const PRECISION_MS = 100
const MAX_CACHED_ANSWERS = 8

/** Causes that are phases of a launch. They get no chapter of their own, however long they take. */
const LAUNCH_PHASES: ReadonlySet<Why> = new Set(['Pulling', 'Starting', 'Unhealthy', 'NotReady', 'DeploymentWaits'])
/** Causes that a plain launch has for some seconds. */
const TRANSIENT_CAUSES: ReadonlySet<Why> = new Set([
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
  return !LAUNCH_PHASES.has(why) && !TRANSIENT_CAUSES.has(why)
}

export interface SampledWait {
  readonly why: Why
  /** Not before the chapter's start. */
  readonly fromMs: number
  readonly toMs: number
  readonly isOpen: boolean
  /** The last moment at which this cause was diagnosed. */
  readonly diagnosedAt: Moment
}

/** A job has one history per kind of task (part); we take the last that still lacks tasks. */
function historyToDiagnose({ history, jobParts }: WorkloadLog, { ordinal }: Moment): Workload | undefined {
  if (history) return history
  const partHistories = jobParts.flatMap(({ received }) => received?.history ?? [])
  const lacksTasks = ({ counts }: Workload): boolean => {
    const step = stepAt(counts, ordinal)
    return step !== undefined && step.running < step.wanted
  }
  return partHistories.findLast(lacksTasks) ?? partHistories.at(-1)
}

/** The obstacle for which a workload waits at a moment, however new it is. */
export function currentObstacle(scan: Scan, workload: WorkloadLog, moment: Moment): Diagnosis | null {
  const history = historyToDiagnose(workload, moment)
  const diagnosis = history && waitCauseAt(scan.runAt(moment), history)
  return diagnosis?.why && isObstacle(diagnosis.why) ? diagnosis : null
}

/** The waits within a chapter up to a moment, except brief ones. */
export function sampledWaitsInChapter(scan: Scan, chapter: ChapterLog, moment: Moment): readonly SampledWait[] {
  const { workload, firstOrdinal, diagnoseAfterMs } = chapter
  const startMs = scan.timeOf(firstOrdinal)
  const isDiagnosisDue = moment.atMs - startMs >= (diagnoseAfterMs ?? NORMAL_WAIT_MS)
  const history = workload && isDiagnosisDue ? historyToDiagnose(workload, moment) : undefined
  if (!history) return []
  return lastingWaitsOf(scan.runAt(moment), history).flatMap(({ step, toMs, open, ...span }) => {
    const { why, seen } = step
    const fromMs = Math.max(span.fromMs, startMs)
    if (why === null) return []
    const minDurationMs = TRANSIENT_CAUSES.has(why) ? NORMAL_WAIT_MS : LASTING_MS
    return toMs - fromMs < minDurationMs ? [] : [{ why, fromMs, toMs, isOpen: open, diagnosedAt: seen }]
  })
}

/** Bisects for the last moment before `now` at which a condition holds. It must hold at `earlier`. */
export function findLastMomentWhere(scan: Scan, earlier: Moment, now: Moment, holds: (at: Moment) => boolean): Moment {
  let [last, upperMs] = [earlier, now.atMs]
  while (upperMs - last.atMs > PRECISION_MS) {
    const middleMs = Math.floor((last.atMs + upperMs) / 2)
    const middle: Moment = { ordinal: scan.trace.ordinalAt(middleMs), atMs: middleMs }
    if (holds(middle)) last = middle
    else upperMs = middleMs
  }
  return last
}

/** Why a workload waits at a moment, with the details on each agent and on its failures. */
export const explainAt = cachedPerWorkload<Explanation>(explain)
/** Only the cause of the wait, which is cheaper. */
export const diagnoseAt = cachedPerWorkload(diagnose)

export function explainSubjectOf(workload: WorkloadLog): Subject {
  return workload.isAppOrProcess ? { app: workload.id } : { framework: workload.framework }
}

/** Caches the newest answers for each workload: on a large cluster, one costs as much as reading 10,000 records. */
function cachedPerWorkload<T>(compute: (moment: TraceMoment, subject: Subject) => T) {
  const answers = new WeakMap<WorkloadLog, Map<string, T>>()
  return (scan: Scan, workload: WorkloadLog, ordinalOrMoment: number | Moment): T => {
    const cache = getOrAdd(answers, workload, () => new Map<string, T>())
    const moment = scan.runAt(ordinalOrMoment)
    const key = `${moment.ordinal} ${moment.at}`
    const found = cache.get(key) ?? compute(moment, explainSubjectOf(workload))
    // Inserting the key again keeps the map in order of last use.
    cache.delete(key)
    cache.set(key, found)
    if (cache.size > MAX_CACHED_ANSWERS) cache.delete(cache.keys().next().value as string)
    return found
  }
}
