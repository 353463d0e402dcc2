/**
 * Writes the Overview's chapters about frameworks that compete for offers. An allocation (one run of the allocator) is
 * contested if several frameworks want offers. Its rounds (its messages with offers, one per framework) go to:
 *
 * - a contest chapter for that allocation, if a workload (an app or job) can use one of the offers;
 * - otherwise an idle chapter, which collects the fruitless rounds of many allocations.
 *
 * The playback's Next button stops at each event that is not marked `isSkippedByNext`. An ordinal is the index of a
 * trace record.
 */
import { insufficientScalars } from '#model/demand.ts'
import { resourcesOf } from '#model/resources.ts'
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import { createChapter } from './chapters.ts'
import { demandAt, type OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, WorkloadLog } from './types.ts'

/** For this long the user is taken to follow an action, and Next does not stop for unrelated offers. */
export const USER_ATTENTION_MS = 15_000

export class Contests {
  private readonly scan: Scan
  private lastContestChapter: ChapterLog | null = null
  private idleChapter: ChapterLog | null = null
  /** When offers were last all declined in a contest, by `signature`: their framework, agents and resources. */
  private readonly declineOrdinals = new Map<string, number>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** Shows a round of a contested allocation. `workloads` are those of its framework that need offers. */
  addRound(round: OfferRound, workloads: readonly WorkloadLog[]): void {
    const { allocation } = round
    if (!allocation.contestChapter && this.seemsUsable(round, workloads)) this.openContest(round, round.sentOrdinal)
    allocation.rounds.push(round)
    // Next stops for the offer in the chapter of the user's request, if there is one.
    const isAwaitedByUser = workloads.some(({ chapter }) => chapter?.isBegunByUser)
    const isDistraction = !allocation.contestChapter && this.isSoonAfterAction(round)
    const chapter = allocation.contestChapter ?? this.ensureIdleChapter(round)
    showRound(chapter, round, { isSkippedByNext: isAwaitedByUser || isDistraction })
  }

  /** A launch proves that a round was usable, even if it did not seem so. */
  onLaunch(round: OfferRound, ordinal: number): void {
    if (round.allocation.isContested && !round.allocation.contestChapter) this.openContest(round, ordinal)
  }

  onDecline(round: OfferRound, ordinal: number): void {
    if (!round.allocation.contestChapter || round.declines.length !== round.offerCount) return
    this.declineOrdinals.set(round.signature, ordinal)
  }

  private openContest(usableRound: OfferRound, ordinal: number): void {
    const chapter = this.openOfferChapter('contest', usableRound, ordinal)
    usableRound.allocation.contestChapter = chapter
    this.lastContestChapter = chapter
    // The allocation's rounds so far went to the idle chapter. The contest shows them too.
    for (const round of usableRound.allocation.rounds) showRound(chapter, round, { isSkippedByNext: true })
  }

  private ensureIdleChapter(round: OfferRound): ChapterLog {
    if (!this.idleChapter || this.hasSituationChangedSince(this.idleChapter))
      this.idleChapter = this.openOfferChapter('idle', round, round.sentOrdinal)
    return this.idleChapter
  }

  private openOfferChapter(origin: 'contest' | 'idle', round: OfferRound, ordinal: number): ChapterLog {
    const { framework: subject, allocation } = round
    return createChapter(this.scan, ordinal, { kind: 'offer', origin, subject, firstOrdinal: allocation.ordinal })
  }

  /** A join changes the situation. An action counts only if there has been a contest too, since most affect no offer. */
  private hasSituationChangedSince(chapter: ChapterLog): boolean {
    const { joinChapter, actionChapter } = this.scan.latest
    const isLater = (other: ChapterLog | null): boolean => other !== null && other.firstOrdinal > chapter.firstOrdinal
    return isLater(joinChapter) || (isLater(actionChapter) && isLater(this.lastContestChapter))
  }

  private isSoonAfterAction(round: OfferRound): boolean {
    const { scan } = this
    const chapter = scan.latest.actionChapter
    return chapter !== null && scan.timeOf(round.sentOrdinal) - scan.timeOf(chapter.firstOrdinal) < USER_ATTENTION_MS
  }

  /** Whether an offer is large enough for a workload. Constraints are ignored, but a repeated refusal is foreseen. */
  private seemsUsable(round: OfferRound, workloads: readonly WorkloadLog[]): boolean {
    const { scan } = this
    if (workloads.length === 0 || this.wasDeclinedSinceLastAction(round)) return false
    const { offers } = round
    return workloads.some((workload) => {
      const demand = (workload.cachedDemand ??= demandAt(scan, workload, round.sentOrdinal))
      return demand && offers.some(({ resources }) => insufficientScalars(demand, resourcesOf(resources)).length === 0)
    })
  }

  private wasDeclinedSinceLastAction(round: OfferRound): boolean {
    if (this.declineOrdinals.size === 0) return false // Avoids computing the signature.
    const declineOrdinal = this.declineOrdinals.get(round.signature)
    return declineOrdinal !== undefined && declineOrdinal > (this.scan.latest.actionChapter?.firstOrdinal ?? 0)
  }
}

/** Shows a round in a chapter that is about the offers themselves, and so also follows the answers. */
export function showRound(chapter: ChapterLog, round: OfferRound, { isSkippedByNext = false } = {}): void {
  round.chapters.push(chapter)
  chapter.addEvent({ ...round.toEvent(), isSkippedByNext })
}

/** Reads the snapshot of its DRF sorters that the allocator records with an allocation. */
export function hasSeveralContenders({ trace, frameworks }: Scan, allocationOrdinal: number): boolean {
  const snapshots = frameworks.size > 1 ? trace.series.get(sortersSeries()) : undefined
  if (!snapshots) return false
  const index = trace.pointAt(snapshots, allocationOrdinal)
  if (snapshots.ordinals[index] !== allocationOrdinal) return false
  const { roles } = trace.pointBody(snapshots, index) as SortersPoint
  return new Set(roles.flatMap(contendersIn)).size > 1
}

/** The frameworks that want offers, below an entry of the allocator's tree of roles. */
function contendersIn({ name, children, idle }: SorterEntry): readonly string[] {
  if (children) return children.flatMap(contendersIn)
  return idle ? [] : [name]
}
