/**
 * The Overview tells a run as a list of episodes (chapters), which one pass over the trace (the `scan`) builds. This
 * file opens the chapters about frameworks that compete for offers.
 *
 * An allocation (one run of the allocator) is contested if several frameworks want offers. It sends a framework one
 * message with offers, which we call a round. As soon as some workload (an app or job) can use one of these rounds, the
 * allocation gets a contest chapter of its own. Until then its rounds go to the idle chapter, which many allocations
 * share, so that offers that are declined again and again do not flood the list.
 *
 * An action is something that the user does to the cluster. An ordinal is the index of a trace record. The playback's
 * Next button stops at each event of a chapter, unless the event `isSkippedByNext`.
 */
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import { MIN_AGENTS_OF_DATA_CENTRE } from '#facts/history/thresholds.ts'
import { createChapter } from './chapters.ts'
import { demandAt, isLargeEnough, type OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, WorkloadLog } from './types.ts'
import { pointAt } from '#facts/trace/seriesIndex.ts'

/** We assume that the user watches the effects of an action for this long, so Next skips unrelated offers. */
export const USER_ATTENTION_MS = 15_000
const MAX_FRAMEWORKS_WITH_OWN_ROWS = 8

export function hasLargeRounds({ scenario: { agents, frameworks } }: Scan): boolean {
  return agents.length >= MIN_AGENTS_OF_DATA_CENTRE && frameworks.length > MAX_FRAMEWORKS_WITH_OWN_ROWS
}

export class Contests {
  private readonly scan: Scan
  private lastContestChapter: ChapterLog | null = null
  private idleChapter: ChapterLog | null = null
  /** The last full decline of a contest's round, by `contentKey`: the round's framework, agents and resources. */
  private readonly lastDeclineOrdinals = new Map<string, number>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** Shows a round of a contested allocation. `workloads` are those of its framework that need offers. */
  addRound(round: OfferRound, workloads: readonly WorkloadLog[]): void {
    const { allocation } = round
    if (!allocation.contestChapter && this.seemsUsable(round, workloads)) this.openContest(round, round.sentOrdinal)
    allocation.rounds.push(round)
    // The chapter of a request such as "Scale /web" shows the offer too, and Next already stops for it there.
    const isAwaitedByUser = workloads.some(({ currentChapter }) => currentChapter?.isAwaitedByUser)
    if (allocation.contestChapter) {
      addRoundToChapter(allocation.contestChapter, round, { isSkippedByNext: isAwaitedByUser })
    } else {
      const isSkippedByNext = isAwaitedByUser || this.isSoonAfterAction(round)
      addRoundToChapter(this.ensureIdleChapter(round), round, { isSkippedByNext })
    }
  }

  /** A launch proves that a round was usable, even if it did not seem so. */
  onLaunch(round: OfferRound, ordinal: number): void {
    if (round.allocation.isContested && !round.allocation.contestChapter) this.openContest(round, ordinal)
  }

  onDecline(round: OfferRound, ordinal: number): void {
    const isFullyDeclined = round.declines.length === round.offerCount
    if (round.allocation.contestChapter && isFullyDeclined) this.lastDeclineOrdinals.set(round.contentKey, ordinal)
  }

  private openContest(usableRound: OfferRound, ordinal: number): void {
    const chapter = this.openOfferChapter('contest', usableRound, ordinal)
    usableRound.allocation.contestChapter = chapter
    this.lastContestChapter = chapter
    // The allocation's rounds so far went to the idle chapter. The contest repeats them, without a second stop.
    for (const round of usableRound.allocation.rounds) addRoundToChapter(chapter, round, { isSkippedByNext: true })
  }

  private ensureIdleChapter(round: OfferRound): ChapterLog {
    if (!this.idleChapter || this.hasCompetitionChangedSince(this.idleChapter))
      this.idleChapter = this.openOfferChapter('idle', round, round.sentOrdinal)
    return this.idleChapter
  }

  private openOfferChapter(origin: 'contest' | 'idle', round: OfferRound, ordinal: number): ChapterLog {
    const { framework: subject, allocation } = round
    const visibleFromOrdinal =
      allocation.rounds.every((other) => other === round) && ordinal === round.sentOrdinal
        ? allocation.ordinal
        : ordinal
    const chapter = createChapter(this.scan, visibleFromOrdinal, {
      kind: 'offer',
      origin,
      subject,
      firstOrdinal: allocation.ordinal,
    })
    // An idle chapter may begin while most frameworks are still registering.
    chapter.isLargeRound =
      hasLargeRounds(this.scan) &&
      (origin === 'idle' || contenderCount(this.scan, allocation.ordinal) > MAX_FRAMEWORKS_WITH_OWN_ROWS)
    return chapter
  }

  /**
   * An idle chapter describes one stalemate. That is over when an agent or a framework joins, or when the user acts
   * and an offer becomes usable (a contest). An action or a contest alone does not begin a new idle chapter.
   */
  private hasCompetitionChangedSince(chapter: ChapterLog): boolean {
    const { joinChapter, actionChapter } = this.scan.latest
    const isLater = (other: ChapterLog | null): boolean => other !== null && other.firstOrdinal > chapter.firstOrdinal
    return isLater(joinChapter) || (isLater(actionChapter) && isLater(this.lastContestChapter))
  }

  private isSoonAfterAction(round: OfferRound): boolean {
    const { scan } = this
    const chapter = scan.latest.actionChapter
    return chapter !== null && scan.timeOf(round.sentOrdinal) - scan.timeOf(chapter.firstOrdinal) < USER_ATTENTION_MS
  }

  /** Whether an offer is large enough for a workload, and is not the same as a declined one. Ignores constraints. */
  private seemsUsable(round: OfferRound, workloads: readonly WorkloadLog[]): boolean {
    const { scan } = this
    if (workloads.length === 0 || this.wasDeclinedSinceLastAction(round)) return false
    return workloads.some((workload) => {
      const demand = (workload.cachedDemand ??= demandAt(scan, workload, round.sentOrdinal))
      return demand && round.offers.some((offer) => isLargeEnough(offer, demand))
    })
  }

  /** An action may change what a framework accepts, so earlier declines prove nothing. */
  private wasDeclinedSinceLastAction(round: OfferRound): boolean {
    if (this.lastDeclineOrdinals.size === 0) return false // Avoids computing the key.
    const declineOrdinal = this.lastDeclineOrdinals.get(round.contentKey)
    return declineOrdinal !== undefined && declineOrdinal > (this.scan.latest.actionChapter?.firstOrdinal ?? 0)
  }
}

/** Adds a round to a chapter. The round remembers the chapter, so that a later ACCEPT or DECLINE can update it. */
export function addRoundToChapter(chapter: ChapterLog, round: OfferRound, { isSkippedByNext = false } = {}): void {
  round.offerChapters.push(chapter)
  chapter.addEvent({ ...round.toEvent(), isSkippedByNext })
}

/** How many frameworks compete in an allocation, by the snapshot (point) of the DRF sorters that the trace has for it. */
export function contenderCount({ trace, frameworks }: Scan, allocationOrdinal: number): number {
  const snapshot = frameworks.size > 1 ? pointAt<SortersPoint>(trace, sortersSeries(), allocationOrdinal) : null
  if (snapshot?.ordinal !== allocationOrdinal) return 0
  return new Set(snapshot.body().roles.flatMap(contendersIn)).size
}

/** The frameworks that want offers, below an entry of the allocator's tree of roles. */
function contendersIn({ name, children, idle: wantsNoOffers }: SorterEntry): readonly string[] {
  if (children) return children.flatMap(contendersIn)
  return wantsNoOffers ? [] : [name]
}
