/**
 * Records why a workload (an app or job) waits, while the trace is scanned into the Overview's chapters. A chapter
 * reports at most one cause (`why`), its `recordedWait`. Each further cause begins a follow-up chapter, a sequel:
 *
 *     cause          |-- too few CPUs --|-- no free port --|-- image pull --|
 *     chapter        |-- first ---------|-- sequel --------|-- sequel ------|
 *     recordedWait      too few CPUs       no free port       none
 *
 * The first two causes are obstacles, which do not usually end by themselves. The pull is a launch phase, which does.
 *
 * `diagnoseAt` finds the cause at one moment. `sampledWaitsInChapter` lists the waits that periodic diagnoses have
 * found, of which the last `isOpen` if it still lasts.
 *
 * `check.scanOrdinal` is the index of the record being scanned, from which on playback shows what we record.
 * `check.moment` is the moment that we diagnose. It lies just before that record if the record may end the wait.
 */
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { diagnoseAt, isLaunchPhase, isObstacle, sampledWaitsInChapter } from '../waits.ts'
import { beginNextChapter, minStableRunMs } from './chapters.ts'
import { deploymentHangsSinceMs, waitsInSchedulerView } from './schedulerView.ts'
import { NORMAL_WAIT_MS } from './scan.ts'
import type { ChapterEnd, ProgressCheck, WorkloadChapter, WorkloadLog } from './types.ts'
import { causeBeganMs, needsSequel, hadStretchWithoutWait } from './waitStart.ts'

/** Marathon pauses between its requests for offers (revives). A wait of two pauses is normal, and not recorded. */
const MAX_REVIVE_WAIT_MS = 2 * NORMAL_WAIT_MS

/** Called once per simulated second. Records a cause that has lasted for some seconds and still holds. */
export function recordLastingWait(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, scanOrdinal, moment } = check
  if (mayBeCrashLoop(check, chapter)) return
  const lastWait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  if (!lastWait?.isOpen || !isWorthReporting(chapter, lastWait.why)) return
  // Samples are only taken now and then, so a fresh diagnosis must confirm the cause.
  const { why, facts } = diagnoseAt(scan, chapter.workload, moment)
  if (why !== lastWait.why) return
  const revivesSoon = facts.revivesAtMs !== undefined && facts.revivesAtMs - lastWait.fromMs < MAX_REVIVE_WAIT_MS
  if (revivesSoon && !chapter.recordedWait) return
  const waitChapter = beginSequelIfNeeded(check, chapter, why)
  if (isLaunchPhase(why)) waitChapter.invalidateSummary(scanOrdinal)
  else setWait(check, waitChapter, why, facts)
}

/** Soon after a failure, a wait may be part of a crash loop, which stays in one chapter. */
function mayBeCrashLoop({ scan, scanOrdinal, moment }: ProgressCheck, chapter: WorkloadChapter): boolean {
  const failure = chapter.failures.at(-1)
  if (!failure) return false
  return moment.atMs - scan.timeOf(failure.ordinal) < minStableRunMs(scan, chapter, scanOrdinal)
}

/** Whether a cause adds to what the chapter reports. */
function isWorthReporting(chapter: WorkloadChapter, why: Why): boolean {
  if (why === chapter.recordedWait?.why) return false
  // A backoff and another launch are to be expected after a failure, so only an obstacle counts.
  if (chapter.failures.length > 0) return isObstacle(why)
  // A launch phase matters only because it shows that an earlier wait is over.
  return !isLaunchPhase(why) || chapter.recordedWait !== null
}

/** Returns the chapter that reports the cause: the new sequel, or the given chapter. */
function beginSequelIfNeeded(check: ProgressCheck, chapter: WorkloadChapter, why: Why): WorkloadChapter {
  if (!needsSequel(check, chapter, why)) return chapter
  return beginWaitChapter(check, chapter.workload, 'sequel', causeBeganMs(check, chapter, why))
}

/** Begins the workload's next chapter with a wait, dated back to `fromMs`. */
function beginWaitChapter(check: ProgressCheck, workload: WorkloadLog, origin: 'sequel' | 'loss', fromMs: number) {
  const { scan, scanOrdinal } = check
  const firstOrdinal = Math.min(scanOrdinal, scan.firstOrdinalAtTime(fromMs))
  const chapter = beginNextChapter(scan, workload, scanOrdinal, { origin, firstOrdinal })
  chapter.addEvent({ ordinal: scanOrdinal, kind: 'longWait' })
  return chapter
}

function setWait({ scanOrdinal, moment }: ProgressCheck, chapter: WorkloadChapter, why: Why, facts: WhyFacts): void {
  chapter.recordedWait = { why, facts, diagnosedAt: moment, visibleFromOrdinal: scanOrdinal }
  chapter.invalidateSummary(scanOrdinal)
}

/**
 * Called before a user's action, such as adding an agent, which may remove an obstacle before `recordLastingWait` has
 * seen it. Records the obstacle if the chapter has done nothing but wait for it.
 */
export function recordObstacleBeforeAction(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, moment } = check
  const hasBegun = chapter.firstOrdinal <= moment.ordinal
  if (!hasBegun || chapter.recordedWait || chapter.failures.length > 0) return
  const { why, facts } = diagnoseAt(scan, chapter.workload, moment)
  if (why === null || !isObstacle(why)) return
  const isOnlyCause = sampledWaitsInChapter(scan, chapter, moment).every((wait) => wait.why === why)
  const hasWaitedThroughout = isOnlyCause && !hadStretchWithoutWait(scan, chapter, moment.atMs)
  if (hasWaitedThroughout) setWait(check, chapter, why, facts)
}

/** Begins a sequel for an app that has run since `previousEnd`, but whose deployment hangs. */
export function beginSequelIfDeploymentHangs(
  check: ProgressCheck,
  workload: WorkloadLog,
  previousEnd: ChapterEnd,
): void {
  const sinceMs = deploymentHangsSinceMs(check.scan, workload, check.moment)
  if (sinceMs === null) return
  const { why, facts } = diagnoseAt(check.scan, workload, check.moment)
  if (why === null) return
  const sequel = beginWaitChapter(check, workload, 'sequel', Math.max(sinceMs, previousEnd.atMs + 1))
  setWait(check, sequel, why, facts)
}

/**
 * At the end of the run, makes sure that a workload that is left waiting has a last chapter for that cause. The chapter
 * needs no `recordedWait`, because a summary at the end of the run reports any cause that it finds.
 */
export function recordFinalWait(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { end } = chapter
  if (end?.state === 'running') return recordFinalOutage(check, chapter, end)
  if (end || chapter.failures.length > 0) return
  const { why } = diagnoseAt(check.scan, chapter.workload, check.moment)
  if (why !== null) beginSequelIfNeeded(check, chapter, why)
}

/** Begins a last chapter for an app that was running, but whose instances are now cut off or have no scheduler. */
function recordFinalOutage(check: ProgressCheck, chapter: WorkloadChapter, end: ChapterEnd): void {
  const { scan, moment } = check
  if (!waitsInSchedulerView(scan, chapter.workload, moment)) return
  const { why } = diagnoseAt(scan, chapter.workload, moment)
  if (why === null) return
  const wait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  // If the samples have seen this outage, we date it back to their start, but not into the previous chapter.
  const fromMs = wait?.why === why && wait.isOpen ? Math.max(wait.fromMs, end.atMs + 1) : moment.atMs
  beginWaitChapter(check, chapter.workload, 'loss', fromMs)
}
