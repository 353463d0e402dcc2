/**
 * Writes the Overview's chapters about frameworks that compete for offers. An allocation (one run of the allocator) is
 * contested if several frameworks want offers. Its rounds (its messages with offers, one per framework) go to:
 *
 * - a contest chapter for that allocation, if a workload (an app or job) can use one of the offers;
 * - otherwise an idle chapter, which collects the fruitless rounds of many allocations.
 *
 * The playback's Next button stops at each event without `isSkippedByNext`. An ordinal is a trace record's index.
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
  /** When a contest's round was last declined in full, by `contentKey`: its framework, agents and resources. */
  private readonly declineOrdinals = new Map<string, number>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** Shows a round of a contested allocation. `workloads` are those of its framework that need offers. */
  addRound(round: OfferRound, workloads: readonly WorkloadLog[]): void {
    const { allocation } = round
    if (!allocation.contestChapter && this.seemsUsable(round, workloads)) this.openContest(round, round.sentOrdinal)
    allocation.rounds.push(round)
    // If a user's request awaits the offer, Next stops for it in that request's chapter, and skips it here.
    const isAwaitedByUser = workloads.some(({ currentChapter }) => currentChapter?.isBegunByUser)
    const wouldDistractFromAction = !allocation.contestChapter && this.isSoonAfterAction(round)
    const chapter = allocation.contestChapter ?? this.ensureIdleChapter(round)
    showRound(chapter, round, { isSkippedByNext: isAwaitedByUser || wouldDistractFromAction })
  }

  /** A launch proves that a round was usable, even if it did not seem so. */
  onLaunch(round: OfferRound, ordinal: number): void {
    if (round.allocation.isContested && !round.allocation.contestChapter) this.openContest(round, ordinal)
  }

  onDecline(round: OfferRound, ordinal: number): void {
    const isFullyDeclined = round.declines.length === round.offerCount
    if (round.allocation.contestChapter && isFullyDeclined) this.declineOrdinals.set(round.contentKey, ordinal)
  }

  private openContest(usableRound: OfferRound, ordinal: number): void {
    const chapter = this.openOfferChapter('contest', usableRound, ordinal)
    usableRound.allocation.contestChapter = chapter
    this.lastContestChapter = chapter
    // The allocation's rounds so far went to the idle chapter. The contest shows them too.
    for (const round of usableRound.allocation.rounds) showRound(chapter, round, { isSkippedByNext: true })
  }

  private ensureIdleChapter(round: OfferRound): ChapterLog {
    if (!this.idleChapter || this.isOutdated(this.idleChapter))
      this.idleChapter = this.openOfferChapter('idle', round, round.sentOrdinal)
    return this.idleChapter
  }

  private openOfferChapter(origin: 'contest' | 'idle', round: OfferRound, ordinal: number): ChapterLog {
    const { framework: subject, allocation } = round
    return createChapter(this.scan, ordinal, { kind: 'offer', origin, subject, firstOrdinal: allocation.ordinal })
  }

  /** Whether an agent or a framework has joined since, or there have been both an action and a contest. */
  private isOutdated(chapter: ChapterLog): boolean {
    const { joinChapter, actionChapter } = this.scan.latest
    const isLater = (other: ChapterLog | null): boolean => other !== null && other.firstOrdinal > chapter.firstOrdinal
    return isLater(joinChapter) || (isLater(actionChapter) && isLater(this.lastContestChapter))
  }

  private isSoonAfterAction(round: OfferRound): boolean {
    const { scan } = this
    const chapter = scan.latest.actionChapter
    return chapter !== null && scan.timeOf(round.sentOrdinal) - scan.timeOf(chapter.firstOrdinal) < USER_ATTENTION_MS
  }

  /** Whether an offer is large enough for a workload, and was not just declined. Constraints are ignored. */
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
    if (this.declineOrdinals.size === 0) return false // Avoids computing the key.
    const declineOrdinal = this.declineOrdinals.get(round.contentKey)
    return declineOrdinal !== undefined && declineOrdinal > (this.scan.latest.actionChapter?.firstOrdinal ?? 0)
  }
}

/** Shows a round in a chapter that is about the offers themselves, whose summary each answer then updates. */
export function showRound(chapter: ChapterLog, round: OfferRound, { isSkippedByNext = false } = {}): void {
  round.offerChapters.push(chapter)
  chapter.addEvent({ ...round.toEvent(), isSkippedByNext })
}

/** Whether an allocation is contested, by the snapshot (point) of the DRF sorters that the trace has for it. */
export function hasSeveralContenders({ trace, frameworks }: Scan, allocationOrdinal: number): boolean {
  const snapshots = frameworks.size > 1 ? trace.series.get(sortersSeries()) : undefined
  if (!snapshots) return false
  const index = trace.pointAt(snapshots, allocationOrdinal)
  if (snapshots.ordinals[index] !== allocationOrdinal) return false
  const { roles } = trace.pointBody(snapshots, index) as SortersPoint
  return new Set(roles.flatMap(contendersIn)).size > 1
}

/** The frameworks that want offers, below an entry of the allocator's tree of roles. */
function contendersIn({ name, children, idle: wantsNoOffers }: SorterEntry): readonly string[] {
  if (children) return children.flatMap(contendersIn)
  return wantsNoOffers ? [] : [name]
}
