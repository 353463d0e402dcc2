/**
 * Finds where the app or job of a chapter (an episode of a run) gets stuck, so that playback can pause there. It is
 * stuck if it has made no progress for long, or if it waits for something that is no normal phase of a launch. A lack
 * of CPUs counts, for example, but an image pull does not. An ordinal is the index of a trace record.
 */
import { isLaunchPhase } from '#facts/waits/causeClasses.ts'
import { stepAt } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { frameworksWithTurnover } from '#facts/why/leftovers.ts'
import { lastProgressOrdinal } from './context.ts'
import { unique } from '#base/collections.ts'
import { workloadStatusAt } from './lines/workloadStatus.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'
import { rowsAndStopsOf } from './stops.ts'

/** A launch or deployment is stuck after this time without progress. An executor may take 60 s to register. */
const STUCK_AFTER_MS = 70_000

export const recordedWaitsOf = ({ continuations, recordedWait }: ChapterLog) =>
  [...continuations.map(({ endedWait }) => endedWait), recordedWait].filter((wait) => wait !== null)

/** Searches up to the chapter's outcome, or through the whole trace if `outcomeOrdinal` is null. */
export function findStuckOrdinal(scan: Scan, chapter: ChapterLog, outcomeOrdinal: number | null): number | null {
  // The scan records a wait once it has lasted several seconds. Briefer ones are normal, as during an upgrade.
  const hadOnlyBriefWaits = outcomeOrdinal !== null && recordedWaitsOf(chapter).length === 0
  const isStuck = (ordinal: number): boolean => {
    const msWithoutProgress = scan.timeOf(ordinal) - scan.timeOf(lastProgressOrdinal(scan, chapter, ordinal))
    if (msWithoutProgress >= STUCK_AFTER_MS) return true
    if (hadOnlyBriefWaits) return false
    const { diagnosis } = workloadStatusAt(scan, chapter, ordinal)
    if (!diagnosis?.why || isLaunchPhase(diagnosis.why)) return false
    if (diagnosis.facts.oldOn && isReplacingInstance(chapter, ordinal)) return false
    return !(chapter.workload?.isAppOrBcsProcess && mayLaunchSoon(scan, diagnosis, ordinal))
  }
  const limitOrdinal = outcomeOrdinal ?? scan.trace.count
  return ordinalsToCheck(scan, chapter).find((ordinal) => ordinal < limitOrdinal && isStuck(ordinal)) ?? null
}

/** When a new instance of an upgrade is ready, an old one is killed, which frees its resources. */
function isReplacingInstance({ workload }: ChapterLog, ordinal: number): boolean {
  const { tasks = [], versions = [] } = workload?.history ?? {}
  const newest = stepAt(versions, ordinal)?.number
  return tasks.some(({ version, steps }) => {
    const state = stepAt(steps, ordinal)?.state
    return version === newest ? state === 'launching' || state === 'checking' : state === 'stopping'
  })
}

/** An offer with room is about to come, or the app competes with batch tasks and has a chance whenever one ends. */
function mayLaunchSoon(scan: Scan, { why, facts }: Diagnosis, ordinal: number): boolean {
  if (why === 'NoOffers') return facts.agent !== undefined && facts.how === undefined
  if (why === 'Filtered') return (facts.untilMs ?? Infinity) - scan.timeOf(ordinal) < NORMAL_WAIT_MS
  const rivals = facts.turnover ?? (facts.how === 'passed' ? facts.framework : undefined)
  return rivals?.split(', ').every((id) => frameworksWithTurnover(scan.scenario).includes(id)) ?? false
}

/** A diagnosis is costly, so we check only after each row of the diagram, at each timeout, and at a recorded wait. */
function ordinalsToCheck(scan: Scan, chapter: ChapterLog): readonly number[] {
  const rowEnds = rowsAndStopsOf(scan, chapter).rows.map(({ completeOrdinal }) => completeOrdinal)
  const progress = chapter.events.filter(({ kind }) => kind !== 'offer') // An offer alone is no progress.
  const ordinals = [...rowEnds, ...progress.map(({ ordinal }) => stuckTimeoutAfter(scan, ordinal))]
  ordinals.push(...recordedWaitsOf(chapter).map(({ visibleFromOrdinal }) => visibleFromOrdinal))
  // Playback must not pause for a chapter that it does not show yet.
  return unique(ordinals.filter((ordinal) => ordinal >= chapter.visibleFromOrdinal)).sort((a, b) => a - b)
}

/** The first record that is `STUCK_AFTER_MS` later than the given one, or the trace's length if there is none. */
export function stuckTimeoutAfter(scan: Scan, ordinal: number): number {
  return scan.firstOrdinalAtTime(scan.timeOf(ordinal) + STUCK_AFTER_MS)
}
