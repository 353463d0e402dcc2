/**
 * Answers the Overview's questions about why a workload (an app or job) waits for instances. The Overview lists a run
 * as chapters: episodes such as "Submit /web". The history has all waits. A chapter reports only those that matter: a
 * transient cause, such as a backoff, counts once it has lasted longer than a plain launch (`NORMAL_WAIT_MS`).
 *
 * `scan` is the trace sorted into chapters, and a `WorkloadLog` its entry for a workload. A `WorkloadHistory` has
 * samples of the diagnosis, joined into waits. A `Moment` is a time with the index (ordinal) of its trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import type { Explanation, Subject, Why } from '#model/explanation.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { isObstacle, isTransient } from '#facts/waits/causeClasses.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { hasTooFewTasks } from '#facts/history/steps.ts'
import type { Span, Wait, Workload as WorkloadHistory } from '#facts/history/types.ts'
import { lastingWaitsOf, stretchesSince, waitCauseAt } from '#facts/waits/waits.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { diagnose, type Diagnosis, explain } from '#facts/why/explain.ts'
import { historiesOf } from './facts.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog, Moment, WorkloadLog } from './scan/types.ts'

/** A chapter ignores a wait of which it has seen less, whatever the cause. */
const MIN_WAIT_MS = 3000
const MAX_CACHED_ANSWERS = 8

export interface SampledWait extends Diagnosis {
  readonly why: Why
  /** Not before the chapter's start. */
  readonly fromMs: number
  readonly toMs: number
  /** Whether the wait is still going on. */
  readonly isOpen: boolean
}

/**
 * An app has one history. A batch job has one for each of its parts (kinds of task) that the scheduler has received,
 * and we diagnose the last part that still lacks tasks.
 */
function historyToDiagnose(workload: WorkloadLog, { ordinal }: Moment): WorkloadHistory | undefined {
  const partHistories = historiesOf(workload)
  return partHistories.findLast((part) => hasTooFewTasks(part, ordinal)) ?? partHistories.at(-1)
}

/** The obstacle for which a workload waits at a moment, however new it is. */
export function currentObstacle(scan: Scan, workload: WorkloadLog, moment: Moment): Diagnosis | null {
  const history = historyToDiagnose(workload, moment)
  const diagnosis = history && waitCauseAt(scan.traceMomentAt(moment), history)
  return diagnosis?.why && isObstacle(diagnosis.why) ? diagnosis : null
}

/** The waits within a chapter up to a moment, except brief ones. A chapter that has just begun has none yet. */
export function sampledWaitsInChapter(scan: Scan, chapter: ChapterLog, moment: Moment): readonly SampledWait[] {
  const { workload, diagnoseAfterMs } = chapter
  const startMs = scan.timeOf(chapter.waitsFromOrdinal(moment.ordinal))
  // A diagnosis is costly in a large cluster, so there `diagnoseAfterMs` postpones it.
  const isDiagnosisDue = moment.atMs - startMs >= (diagnoseAfterMs ?? NORMAL_WAIT_MS)
  const history = workload && isDiagnosisDue ? historyToDiagnose(workload, moment) : undefined
  if (!history) return []
  return lastingWaitsOf(scan.traceMomentAt(moment), history, startMs).flatMap((wait) => {
    const { why, facts } = wait.step
    if (why === null) return []
    const { toMs, open: isOpen } = wait
    const fromMs = Math.max(wait.fromMs, startMs)
    const minDurationMs = isTransient(why) ? NORMAL_WAIT_MS : MIN_WAIT_MS
    return toMs - fromMs < minDurationMs ? [] : [{ why, facts, fromMs, toMs, isOpen }]
  })
}

/** Every cause of a workload's waits between a time and a moment. */
export function stretchesBetween(
  scan: Scan,
  workload: WorkloadLog,
  sinceMs: number,
  moment: Moment,
): readonly Span<Wait>[] {
  const history = historyToDiagnose(workload, moment)
  return history ? stretchesSince(scan.traceMomentAt(moment), history, sinceMs) : []
}

/** Why a workload waits at a moment, with the details on each agent and on its failures. */
export const explainAt = cachedPerWorkload<Explanation>(explain)
/** Only the cause of the wait, which is cheaper. For a job, it leaves out the other jobs of its framework. */
export const diagnoseAt = cachedPerWorkload(diagnose)

/** How `explain` and `diagnose` address a workload: a batch job by its framework, and all others by their id. */
export function explainSubjectOf(workload: WorkloadLog): Subject {
  return workload.isAppOrBcsProcess
    ? { app: workload.id, scheduler: workload.framework }
    : { framework: workload.framework }
}

/** Caches the newest answers for each workload: on a large cluster, one costs as much as reading 10,000 records. */
function cachedPerWorkload<T>(compute: (moment: TraceMoment, subject: Subject, jobIds?: readonly string[]) => T) {
  const answersOf = memoizePerTrace(() => new WeakMap<WorkloadLog, Map<string, T>>())
  return (scan: Scan, workload: WorkloadLog, ordinalOrMoment: number | Moment): T => {
    const cache = getOrAdd(answersOf(scan.trace), workload, () => new Map<string, T>())
    const moment = scan.traceMomentAt(ordinalOrMoment)
    const key = `${moment.ordinal} ${moment.at}`
    const jobIds = workload.kind === 'job' ? workload.jobParts.map(({ spec }) => spec.id) : undefined
    const found = cache.get(key) ?? compute(moment, explainSubjectOf(workload), jobIds)
    // Inserting the key again keeps the map in order of last use.
    cache.delete(key)
    cache.set(key, found)
    if (cache.size > MAX_CACHED_ANSWERS) cache.delete(cache.keys().next().value as string)
    return found
  }
}
