/**
 * Sorts offers and their answers into the Overview's chapters, each of which tells one cause and its outcome. A round
 * is one message with offers, together with the answers: accepts, declines and the master's rescinds. A round is shown:
 *
 * 1. in a chapter about the competition, if several frameworks wanted offers (contests.ts);
 * 2. in the current chapter of each workload (app or job) of its framework that needs offers;
 * 3. in the chapter of an action with which the user answers one of its offers by hand;
 * 4. failing all these, only if it results from the latest action or from the start of the cluster.
 *
 * The playback's Next button stops at each event without `isSkippedByNext`. An ordinal is a trace record's index.
 */
import { pushTo } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { unplacedCountAt } from '../facts.ts'
import { resolveCurrentChapter, msSinceLastEvent } from './chapters.ts'
import { chapterOfSameInstant, isClusterStarting, roleChangeChapterBehind } from './cluster.ts'
import { Contests, hasSeveralContenders, showRound, USER_ATTENTION_MS } from './contests.ts'
import { scanLaunches, scanReservation } from './launches.ts'
import { type Allocation, type AnswerKind, OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, WorkloadLog } from './types.ts'

export class OfferScan {
  private readonly scan: Scan
  private readonly contests: Contests
  private readonly roundsByOrdinal = new Map<number, OfferRound>()
  private readonly roundsByFramework = new Map<string, OfferRound[]>()
  private latestAllocation: Allocation = { ordinal: 0, isContested: false, rounds: [], contestChapter: null }
  /** The offers created since the last round. Counting them gives the next round's size without decoding it. */
  private unsentOfferCount = 0

  constructor(scan: Scan) {
    this.scan = scan
    this.contests = new Contests(scan)
  }

  onAllocation(ordinal: number): void {
    const isContested = hasSeveralContenders(this.scan, ordinal)
    this.latestAllocation = { ordinal, isContested, rounds: [], contestChapter: null }
  }

  onOfferCreated(): void {
    this.unsentOfferCount += 1
  }

  onOffers(ordinal: number): void {
    const { scan } = this
    if (scan.senderOf(ordinal) !== 'master') return // A driver only passes the master's offers on to its scheduler.
    const round = new OfferRound(scan, ordinal, this.latestAllocation, this.unsentOfferCount)
    this.unsentOfferCount = 0
    this.roundsByOrdinal.set(ordinal, round)
    pushTo(this.roundsByFramework, round.framework, round)
    // A BCS process is always listed as needing offers, so it counts only while it has instances to place.
    const workloads = scan.workloads
      .needingOffers(round.framework)
      .filter((workload) => workload.kind !== 'process' || unplacedCountAt(scan, workload, ordinal) > 0)
    // The four cases of the header, in order.
    if (round.allocation.isContested) this.contests.addRound(round, workloads)
    for (const workload of workloads) showInWorkloadChapter(scan, workload, round)
    const answerChapter = consumeManualAnswer(scan, round)
    if (answerChapter) showRound(answerChapter, round, { isSkippedByNext: workloads.length > 0 })
    if (!round.allocation.isContested && workloads.length === 0 && !answerChapter) this.showUnneededRound(round)
  }

  /** Case 4 of the header. */
  private showUnneededRound(round: OfferRound): void {
    const { scan } = this
    const { actionChapter } = scan.latest
    if (actionChapter && this.isFirstResultOf(actionChapter, round)) return showRound(actionChapter, round)
    if (!isClusterStarting(scan, round.sentOrdinal)) return
    const hasHadWorkload = scan.chapters.some(({ workload }) => workload?.framework === round.framework)
    if (!hasHadWorkload) showRound(scan.startChapter, round)
  }

  /** Whether a round is the first that an action has brought its framework: after a revive, or with an added agent. */
  private isFirstResultOf({ action, events, firstOrdinal }: ChapterLog, round: OfferRound): boolean {
    const rounds = this.roundsByFramework.get(round.framework) ?? []
    const isAfterAction = ({ sentOrdinal }: OfferRound): boolean => sentOrdinal > firstOrdinal
    const hasRevived = action?.['framework'] === round.framework && events.some(({ kind }) => kind === 'revive')
    if (hasRevived) return round === rounds.find(isAfterAction)
    if (action?.do !== 'addAgent') return false
    const offersNewAgent = (other: OfferRound): boolean => hasOfferForAgent(other, fieldOf(action['agent'], 'id'))
    return offersNewAgent(round) && round === rounds.find((other) => isAfterAction(other) && offersNewAgent(other))
  }

  onDecline(ordinal: number): void {
    const round = this.findAnsweredRound(ordinal)
    recordAnswer(round, 'declines', ordinal)
    if (round) this.contests.onDecline(round, ordinal)
  }

  onAccept(ordinal: number): void {
    const { scan } = this
    const round = this.findAnsweredRound(ordinal)
    if (scan.history.launchedBy(ordinal).length > 0) {
      recordAnswer(round, 'accepts', ordinal)
      if (round) this.contests.onLaunch(round, ordinal)
      return scanLaunches(scan, ordinal, round)
    }
    const accept = scan.trace.body(ordinal) as MessageBodies['ACCEPT']
    // Mesos treats an ACCEPT without operations as a DECLINE.
    if (accept.operations.length === 0) return recordAnswer(round, 'declines', ordinal)
    recordAnswer(round, 'accepts', ordinal)
    scanReservation(scan, ordinal, accept, round)
  }

  onRescind(ordinal: number): void {
    const { scan } = this
    if (scan.senderOf(ordinal) !== 'master') return // As in `onOffers`.
    const framework = scan.receivingFramework(ordinal)
    // The cause lies in the same millisecond, or is a new weight or quota. Without one, the offer has timed out.
    const chapter = chapterOfSameInstant(scan, ordinal) ?? roleChangeChapterBehind(scan, ordinal)
    if (chapter) {
      scan.rescindedByAction.add(ordinal)
      chapter.addEvent({ ordinal, kind: 'rescind', messages: [ordinal], subject: framework })
    }
    const { offerId } = scan.trace.body(ordinal) as MessageBodies['RESCIND']
    recordAnswer(this.findRoundWithOffer(framework, offerId), 'rescinds', ordinal)
  }

  private findRoundWithOffer(framework: string, offerId: string | undefined): OfferRound | undefined {
    const rounds = this.roundsByFramework.get(framework)
    return rounds?.findLast((round) => round.offers.some(({ id }) => id === offerId))
  }

  /** The round that an ACCEPT or a DECLINE answers. */
  private findAnsweredRound(ordinal: number): OfferRound | undefined {
    const { scan } = this
    const framework = scan.sendingFramework(ordinal)
    const kind = scan.frameworks.get(framework)?.kind
    // These schedulers answer at once, so the chain of causes leads to the round without decoding any message.
    if (kind === 'marathon' || kind === 'batch') {
      const round = scan.causes.lookUpByCause(ordinal, this.roundsByOrdinal)
      if (round?.framework === framework) return round
    }
    const { offerIds } = scan.trace.body(ordinal) as MessageBodies['ACCEPT' | 'DECLINE']
    return this.findRoundWithOffer(framework, offerIds[0])
  }
}

function showInWorkloadChapter(scan: Scan, workload: WorkloadLog, round: OfferRound): void {
  const chapter = resolveCurrentChapter(scan, workload, round.sentOrdinal)
  if (!chapter) return
  const doesNextStopInContest = round.allocation.contestChapter !== null && !chapter.isBegunByUser
  const isSkippedByNext = doesNextStopInContest || hasUserMovedOn(scan, chapter, round.sentOrdinal)
  chapter.addEvent({ ...round.toEvent(), isSkippedByNext })
}

/** Whether the user has acted on another workload since this chapter's first offer, and still follows that action. */
function hasUserMovedOn(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const { actionChapter } = scan.latest
  if (!actionChapter?.workload || msSinceLastEvent(scan, actionChapter, ordinal) >= USER_ATTENTION_MS) return false
  const firstOffer = chapter.events.find(({ kind }) => kind === 'offer')
  return firstOffer !== undefined && firstOffer.ordinal < actionChapter.firstOrdinal
}

/** The chapter of an action that has waited to answer one of these offers by hand. Each action answers only once. */
function consumeManualAnswer({ latest }: Scan, round: OfferRound): ChapterLog | null {
  const chapter = latest.manualAnswerChapters.get(round.framework)
  if (!chapter || !hasOfferForAgent(round, chapter.action?.['agent'])) return null
  latest.manualAnswerChapters.delete(round.framework)
  return chapter
}

function hasOfferForAgent(round: OfferRound, agent: unknown): boolean {
  return round.offers.some((offer) => offer.agent === agent)
}

function recordAnswer(round: OfferRound | undefined, answerKind: AnswerKind, ordinal: number): void {
  if (!round) return
  round[answerKind].push(ordinal)
  for (const chapter of round.offerChapters) chapter.invalidateSummary(ordinal)
}
