/**
 * An upgrade or a recovery stays one chapter while it waits for resources or a constraint, unless another action comes
 * between. Where any other chapter would get a sequel, it is *continued*:
 *
 *     cause      |-- too few CPUs ---|-- image pull --|
 *     launch     |-- chapter --------|-- sequel ------|
 *     upgrade    |-- chapter --------+----------------|
 *
 * Stored links name the sequels, so their ids stay in `chaptersById`.
 */
import type { Why } from '#model/explanation.ts'
import { stepAt } from '#facts/history/steps.ts'
import { isLaunchPhase } from '#facts/waits/causeClasses.ts'
import { versionCreatedBy } from '../facts.ts'
import { isResourceShortage } from '../../text/shortCauseText.ts'
import { unusedChapterId } from './chapters.ts'
import type { Scan } from './scan.ts'
import type { WorkloadChapter } from './types.ts'

const OTHER_PLACEMENT_CAUSES: ReadonlySet<Why> = new Set([
  'AgentsUnavailable',
  'InsufficientPorts',
  'MinAllocatable',
  'UnfulfilledConstraint',
  'NoOffers',
  'OffersSuppressed',
])

const isPlacementCause = (why: Why): boolean => isResourceShortage(why) || OTHER_PLACEMENT_CAUSES.has(why)

/** `nextWhy` is the cause that follows the chapter's recorded one; null if its last instance has been placed. */
export function canContinue(scan: Scan, chapter: WorkloadChapter, ordinal: number, nextWhy: Why | null): boolean {
  const { workload, root, failures, recordedWait, firstOrdinal } = chapter
  if (!workload.isAppOrBcsProcess || failures.length > 0) return false
  if (recordedWait && !isPlacementCause(recordedWait.why)) return false
  if (nextWhy && !isPlacementCause(nextWhy) && !(recordedWait && isLaunchPhase(nextWhy))) return false
  if ((stepAt(scan.history.actions, ordinal)?.atMs ?? 0) > scan.timeOf(firstOrdinal)) return false
  return root.losses.length > 0 || root.origin === 'loss' || versionCreatedBy(chapter, ordinal) !== undefined
}

/** `firstOrdinal` is where the sequel would begin. The chapter can then record another cause. */
export function continueChapter(scan: Scan, chapter: WorkloadChapter, ordinal: number, firstOrdinal: number): void {
  scan.chaptersById.set(unusedChapterId(scan, 'sequel', firstOrdinal), chapter)
  chapter.continuations.push({ firstOrdinal, visibleFromOrdinal: ordinal, endedWait: chapter.recordedWait })
  chapter.recordedWait = null
  chapter.diagnoseAfterMs = null
  chapter.invalidateSummary(ordinal)
  scan.workloads.dueForCheck.add(chapter.workload)
}
