/**
 * The Overview tells a run as chapters. A chapter reports at most one cause for which its app or job (`workload`) waits
 * (`chapter.recordedWait`). When a check finds a cause (`why`) at `check.moment`, this module decides whether that
 * cause needs a follow-up chapter (a sequel), and when the sequel begins.
 *
 * Both follow from the history's waits. An obstacle's sequel begins exactly with it (23 s). Any other sequel also
 * takes over the brief causes before it (from 20 s):
 *
 *     time         0 s                  20 s          23 s                 30 s = check.moment
 *     true cause   |-- too few CPUs ----|-- (brief) --|-- no free port ----|
 *     waits        |-- too few CPUs ----|-- no free port ------------------|
 *     chapters     |-- current -----------------------|-- sequel ----------|
 *
 * An obstacle is a cause that does not usually end by itself, unlike a backoff. An ordinal is the index of a trace
 * record, and `check.scanOrdinal` is the record being read, which is at or just after `check.moment`.
 */
import type { Why } from '#model/explanation.ts'
import { IN_FLIGHT_MS } from '#facts/history/steps.ts'
import { isObstacle } from '#facts/waits/causeClasses.ts'
import { LASTING_MS, NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { joinEqualCauses } from '#facts/waits/lastingCauses.ts'
import { countsAt } from '../facts.ts'
import { sampledWaitsInChapter, stretchesBetween } from '../waits.ts'
import type { Scan } from './scan.ts'
import type { ProgressCheck, WorkloadChapter } from './types.ts'

/** For this long after a chapter begins, its request may not have taken effect. */
const WARM_UP_MS = 1000

/** A wait needs a sequel if the chapter has had a failure, another cause, or a stretch of time without waiting. */
export function needsSequel({ scan, scanOrdinal, moment }: ProgressCheck, chapter: WorkloadChapter, why: Why): boolean {
  const waits = sampledWaitsInChapter(scan, chapter, moment)
  if (chapter.failures.length > 0 || waits.some((wait) => wait.why !== why)) return true
  if (chapter.recordedWait) return chapter.recordedWait.why !== why
  // An app that wants no instances is being stopped. However slow that is, only an obstacle gets a sequel.
  const wantedInstances = countsAt(chapter.workload, scanOrdinal)?.wanted ?? 0
  if (wantedInstances === 0 && !isObstacle(why)) return false
  const lastWait = waits.at(-1)
  return lastWait !== undefined && hadStretchWithoutWait(scan, chapter, lastWait.fromMs)
}

/**
 * Whether the chapter was about something other than a wait before `atMs`, such as stopping tasks. We test one
 * moment, as far back as an ordinary launch may wait for an offer (`NORMAL_WAIT_MS`).
 */
export function hadStretchWithoutWait(scan: Scan, chapter: WorkloadChapter, atMs: number): boolean {
  const earlierMs = atMs - NORMAL_WAIT_MS
  if (earlierMs <= scan.timeOf(chapter.waitsFromOrdinal()) + WARM_UP_MS) return false
  return !stretchesBetween(scan, chapter.workload, earlierMs, scan.momentAtTime(earlierMs)).at(-1)?.step.why
}

/** The time at which the sequel for a cause begins: after the current chapter's start, and after all its failures. */
export function sequelStartMs({ scan, moment }: ProgressCheck, chapter: WorkloadChapter, why: Why): number {
  const lastFailure = chapter.failures.at(-1)
  const sinceMs = scan.timeOf(lastFailure?.ordinal ?? chapter.waitsFromOrdinal())
  const causes = joinEqualCauses(stretchesBetween(scan, chapter.workload, sinceMs, moment))
  // A failure is complete once the scheduler has noticed it, which gives the wait its first cause.
  const noticedMs = lastFailure ? causes.find(({ step }) => step.why !== null)?.fromMs : undefined
  const earliestMs = Math.max(sinceMs, noticedMs ?? 0) + 1
  const wait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  const isNewWait = wait?.why === why && wait.isOpen && wait.fromMs > (chapter.recordedWait?.diagnosedAt.atMs ?? -1)
  if (isNewWait && !isObstacle(why)) return Math.max(earliestMs, wait.fromMs)
  const lasting = causes.filter(({ step, fromMs, toMs }) => step.why === why && toMs - fromMs >= LASTING_MS)
  const cause = lasting.find(({ toMs }) => isNewWait && toMs > wait.fromMs) ?? causes.at(-1)
  if (cause?.step.why !== why) return Math.max(earliestMs, moment.atMs)
  // The current chapter should not end on a cause that held only while a message was on its way.
  const before = causes.findLast(({ fromMs }) => fromMs <= cause.fromMs - IN_FLIGHT_MS)
  const fromMs =
    before?.step.why && before.toMs > earliestMs && cause.fromMs - before.toMs < IN_FLIGHT_MS
      ? before.toMs
      : cause.fromMs
  return Math.max(earliestMs, fromMs)
}
