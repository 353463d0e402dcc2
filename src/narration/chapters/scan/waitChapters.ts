/**
 * The Overview tells a run as a list of episodes (chapters), which one pass over the trace (the scan) builds. This
 * file records why a workload (an app or job) waits. A chapter reports at most one cause (`why`), its `recordedWait`.
 * Each further cause begins a follow-up chapter, a sequel:
 *
 *     cause          |-- too few CPUs --|-- no free port --|-- image pull --|
 *     chapter        |-- first ---------|-- sequel --------|-- sequel ------|
 *     recordedWait      too few CPUs       no free port       none
 *
 * The first two causes are obstacles, which do not usually end by themselves. The pull is a launch phase, which does.
 *
 * There are two sources of causes. `sampledWaitsInChapter` lists the waits that periodic samples have found, so it
 * knows how long a cause has lasted, but may be out of date. `diagnoseAt` finds the true cause at a single moment.
 *
 * The scan calls each exported function when its comment says, and passes a `check` with two positions:
 * - `moment` is the point in time to diagnose, which may lie before the record being read.
 * - `scanOrdinal` is the index of the trace record being read. Playback hides our result until it reaches that record.
 */
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { isLaunchPhase, isObstacle, isStalledLaunch } from '#facts/waits/causeClasses.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Task } from '#facts/history/types.ts'
import { countsAt, hasEnded, taskStepAt } from '../facts.ts'
import { diagnoseAt, type SampledWait, sampledWaitsInChapter } from '../waits.ts'
import { beginNextChapter, minStableRunMs } from './chapters.ts'
import { canContinue, continueChapter } from './continuations.ts'
import { SAME_FAULT_MS } from './incidentStart.ts'
import { deploymentHangsSinceMs, waitsInSchedulerView } from './schedulerView.ts'
import type { ChapterEnd, ProgressCheck, WorkloadChapter, WorkloadLog } from './types.ts'
import { sequelStartMs, needsSequel, hadStretchWithoutWait } from './waitStart.ts'

/** Marathon limits how often it sends REVIVE, so even a sound launch may have to wait this long for the next one. */
const MAX_REVIVE_WAIT_MS = 2 * NORMAL_WAIT_MS

/** Called once per simulated second. Records a cause that has lasted for some seconds and still holds. */
export function recordLastingWait(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, scanOrdinal, moment } = check
  if (mayBeCrashLoop(check, chapter)) return
  const lastWait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  const isStillWaiting = lastWait?.isOpen
  if (!isStillWaiting || !isWorthReporting(chapter, lastWait)) return
  const { why, facts } = diagnoseAt(scan, chapter.workload, moment)
  const isSampleOutdated = why !== lastWait.why
  if (isSampleOutdated || blamesOtherHost(check, chapter, why, facts)) return
  // A routine wait for a REVIVE is no news, unless the chapter would otherwise go on reporting an earlier cause.
  const isRoutineWait = facts.revivesAtMs !== undefined && facts.revivesAtMs - lastWait.fromMs < MAX_REVIVE_WAIT_MS
  if (isRoutineWait && !chapter.recordedWait) return

  const chapterForCause = ensureChapterForCause(check, chapter, why)
  // A launch phase is progress, so it is not recorded as a wait. The cached summary only has to be written anew.
  if (isLaunchPhase(why) && !isStalledLaunch({ why, facts })) chapterForCause.invalidateSummary(scanOrdinal)
  else setRecordedWait(check, chapterForCause, why, facts)
}

/** An older, unnoticed loss of a host keeps an app short, but does not delay the replacement of another instance. */
function blamesOtherHost({ moment }: ProgressCheck, chapter: WorkloadChapter, why: Why, facts: WhyFacts): boolean {
  const { root, workload } = chapter
  if (why !== 'Unreachable' || root.origin !== 'loss' || root.losses.length === 0) return false
  if (countsAt(workload, moment.ordinal)?.deploying) return false
  const isUnnoticed = (task: Task): boolean =>
    Boolean(taskStepAt(task, root.firstOrdinal)?.discrepancy) && taskStepAt(task, moment.ordinal)?.state === 'running'
  const onHost = workload.tasks.filter((task) => task.agent === facts.agent && !hasEnded(task, moment.ordinal))
  return onHost.length > 0 && onHost.every(isUnnoticed) && root.losses.every(({ task }) => task.agent !== facts.agent)
}

/** Soon after a failure, a wait may be part of a crash loop, which stays in one chapter. */
function mayBeCrashLoop({ scan, scanOrdinal, moment }: ProgressCheck, chapter: WorkloadChapter): boolean {
  const failure = chapter.failures.at(-1)
  if (!failure) return false
  return moment.atMs - scan.timeOf(failure.ordinal) < minStableRunMs(scan, chapter, scanOrdinal)
}

/** Whether a cause adds to what the chapter reports. */
function isWorthReporting(chapter: WorkloadChapter, wait: SampledWait): boolean {
  const { why } = wait
  if (why === chapter.recordedWait?.why) return false
  // A backoff and another launch are to be expected after a failure, so only an obstacle counts.
  if (chapter.failures.length > 0) return isObstacle(why)
  // A launch phase matters only because it shows that an earlier wait is over.
  return !isLaunchPhase(why) || isStalledLaunch(wait) || chapter.recordedWait !== null
}

/** Returns the chapter that reports the cause: the new sequel, or the given chapter. */
function ensureChapterForCause(check: ProgressCheck, chapter: WorkloadChapter, why: Why): WorkloadChapter {
  if (!needsSequel(check, chapter, why)) return chapter
  const { scan, scanOrdinal } = check
  const fromMs = sequelStartMs(check, chapter, why)
  if (!canContinue(scan, chapter, scanOrdinal, why)) return beginWaitChapter(check, chapter.workload, 'sequel', fromMs)
  continueChapter(scan, chapter, scanOrdinal, firstOrdinalOfWait(check, fromMs))
  return chapter
}

const firstOrdinalOfWait = ({ scan, scanOrdinal }: ProgressCheck, fromMs: number): number =>
  Math.min(scanOrdinal, scan.firstOrdinalAtTime(fromMs))

/**
 * Begins the workload's next chapter, dated back to `fromMs`, when the wait began. A 'sequel' continues the story of
 * the previous chapter, whereas a 'loss' starts a new one, about an app that was running and has lost instances.
 */
function beginWaitChapter(check: ProgressCheck, workload: WorkloadLog, origin: 'sequel' | 'loss', fromMs: number) {
  const { scan, scanOrdinal } = check
  const firstOrdinal = firstOrdinalOfWait(check, fromMs)
  const chapter = beginNextChapter(scan, workload, scanOrdinal, { origin, firstOrdinal })
  chapter.addEvent({ ordinal: scanOrdinal, kind: 'longWait' })
  return chapter
}

function setRecordedWait(
  { scanOrdinal, moment }: ProgressCheck,
  chapter: WorkloadChapter,
  why: Why,
  facts: WhyFacts,
): void {
  chapter.recordedWait = { why, facts, diagnosedAt: moment, visibleFromOrdinal: scanOrdinal }
  chapter.invalidateSummary(scanOrdinal)
}

/**
 * Called at an action of the user, with a `moment` just before that action. Adding an agent, for example, may remove
 * an obstacle that `recordLastingWait` has not seen yet. We record it if the chapter has done nothing but wait for it.
 */
export function recordObstacleBeforeAction(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, moment } = check
  const hasBegun = chapter.waitsFromOrdinal() <= moment.ordinal
  if (!hasBegun || chapter.recordedWait || chapter.failures.length > 0) return
  const { why, facts } = diagnoseAt(scan, chapter.workload, moment)
  if (why === null || !isObstacle(why) || blamesOtherHost(check, chapter, why, facts)) return
  // The hosts of a rack time out one by one, and their losses share a chapter.
  if (why === 'Unreachable' && isNewLoss(check, chapter)) return
  const isOnlyCause = sampledWaitsInChapter(scan, chapter, moment).every((wait) => wait.why === why)
  const hasWaitedThroughout = isOnlyCause && !hadStretchWithoutWait(scan, chapter, moment.atMs)
  if (hasWaitedThroughout) setRecordedWait(check, chapter, why, facts)
}

const isNewLoss = ({ scan, moment }: ProgressCheck, { origin, firstOrdinal }: WorkloadChapter): boolean =>
  origin === 'loss' && moment.atMs - scan.timeOf(firstOrdinal) < SAME_FAULT_MS

/** Called for an app whose chapter has ended. Its deployment may still hang, because an old instance does not stop. */
export function beginSequelIfDeploymentHangs(
  check: ProgressCheck,
  workload: WorkloadLog,
  previousEnd: ChapterEnd,
): void {
  const sinceMs = deploymentHangsSinceMs(check.scan, workload, check.moment)
  if (sinceMs === null) return
  const { why, facts } = diagnoseAt(check.scan, workload, check.moment)
  if (why === null) return
  const sequel = beginWaitChapter(check, workload, 'sequel', clampToAfter(previousEnd, sinceMs))
  setRecordedWait(check, sequel, why, facts)
}

/**
 * Called at the end of the run. Gives a workload that is left waiting a last chapter for that cause, however brief the
 * wait. We need not call `setRecordedWait`, because a summary at the end of the run makes its own diagnosis.
 */
export function recordFinalWait(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { end } = chapter
  const endedWithAllRunning = end?.state === 'running'
  if (endedWithAllRunning) return recordFinalOutage(check, chapter, end)
  const isOverOrFailing = end !== null || chapter.failures.length > 0
  if (isOverOrFailing) return
  const { why } = diagnoseAt(check.scan, chapter.workload, check.moment)
  if (why !== null) ensureChapterForCause(check, chapter, why)
}

/** Begins a last chapter for an app that was running, but whose instances are now cut off or have no scheduler. */
function recordFinalOutage(check: ProgressCheck, chapter: WorkloadChapter, end: ChapterEnd): void {
  const { scan, moment } = check
  // This test is cheaper than a diagnosis, and rules out the apps that still run.
  if (!waitsInSchedulerView(scan, chapter.workload, moment)) return
  const { why } = diagnoseAt(scan, chapter.workload, moment)
  if (why === null) return
  const lastWait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  const isOutageSampled = lastWait?.why === why && lastWait.isOpen
  beginWaitChapter(check, chapter.workload, 'loss', isOutageSampled ? clampToAfter(end, lastWait.fromMs) : moment.atMs)
}

/** A workload's chapters must not overlap, so a new one begins at least 1 ms after the end of the previous one. */
const clampToAfter = (previousEnd: ChapterEnd, atMs: number): number => Math.max(atMs, previousEnd.atMs + 1)
