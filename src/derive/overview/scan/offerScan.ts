/**
 * Sorts offers and their answers into the Overview's chapters, each of which tells one cause and its outcome. A round
 * is one message with offers, together with the answers. A round is shown:
 *
 * 1. in a chapter about the competition, if several frameworks wanted offers (contests.ts);
 * 2. in the current chapter of each app or job (topic) of its framework that needs offers;
 * 3. in the chapter of an action with which the user answers one of its offers by hand;
 * 4. failing all these, only if it results from the latest action or from the start of the cluster.
 *
 * The playback's Next button stops at each event that is not marked `isSkippedByNext`. `ordinal` is the index of the
 * trace record being read.
 */
import { pushTo } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { unplacedCountAt } from '../context.ts'
import { addEvent, isBegunByUser, markChanged, msSinceLastEvent, promotePendingChapter } from './chapters.ts'
import { chapterActiveNow, isClusterStarting, roleChangeChapterBehind } from './cluster.ts'
import { USER_ATTENTION_MS, Contests, hasSeveralContenders, showRound } from './contests.ts'
import { scanLaunches, scanReservation } from './launches.ts'
import { OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, Topic } from './types.ts'

const UNCONTESTED = -1

function offersAgent(round: OfferRound, agent: unknown): boolean {
  return round.offers.some((offer) => offer.agent === agent)
}

/** Whether the user has acted on another topic since this chapter's first offer, and that chapter is still busy. */
function hasUserMovedOn(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const { actionChapter } = scan.latest
  if (!actionChapter?.topic || msSinceLastEvent(scan, actionChapter, ordinal) >= USER_ATTENTION_MS) return false
  const firstOffer = chapter.events.find(({ kind }) => kind === 'offer')
  return firstOffer !== undefined && firstOffer.ordinal < actionChapter.firstOrdinal
}

function showInTopicChapter(scan: Scan, topic: Topic, round: OfferRound): void {
  // The need for offers shows that the scheduler has accepted any pending request, whose chapter thus becomes current.
  promotePendingChapter(scan, topic, round.sentOrdinal)
  const { chapter } = topic
  if (!chapter) return
  const stopsInContestChapter = round.contestChapter !== null && !isBegunByUser(chapter)
  const isSkippedByNext = stopsInContestChapter || hasUserMovedOn(scan, chapter, round.sentOrdinal)
  addEvent(chapter, { ...round.toEvent(), isSkippedByNext })
}

function recordAnswer(round: OfferRound | undefined, list: 'declines' | 'accepts' | 'rescinds', ordinal: number): void {
  if (!round) return
  round[list].push(ordinal)
  for (const chapter of round.chapters) markChanged(chapter, ordinal)
}

export class OfferScan {
  private readonly scan: Scan
  private readonly contests: Contests
  private readonly roundsByOrdinal = new Map<number, OfferRound>()
  private readonly roundsByFramework = new Map<string, OfferRound[]>()
  /** The ordinal of the allocator's latest run if frameworks competed in it, or else `UNCONTESTED`. */
  private allocationOrdinal = UNCONTESTED
  /** The offers created since the last round. Counting them gives the next round's size without decoding it. */
  private unsentOffers = 0

  constructor(scan: Scan) {
    this.scan = scan
    this.contests = new Contests(scan)
  }

  onAllocation(ordinal: number): void {
    this.allocationOrdinal = hasSeveralContenders(this.scan, ordinal) ? ordinal : UNCONTESTED
  }

  onOfferCreated(): void {
    this.unsentOffers += 1
  }

  onOffers(ordinal: number): void {
    const { scan } = this
    if (scan.senderOf(ordinal) !== 'master') return
    const round = new OfferRound(scan, ordinal, this.allocationOrdinal, this.unsentOffers)
    this.unsentOffers = 0
    this.roundsByOrdinal.set(ordinal, round)
    pushTo(this.roundsByFramework, round.framework, round)
    // A BCS process is always listed as needing offers, because it may be rescheduled at any time.
    const topics = scan.topics
      .needingOffers(round.framework)
      .filter((topic) => topic.kind !== 'process' || unplacedCountAt(scan, topic, ordinal) > 0)
    // The four cases of the header, in order. Case 1 may set `round.contestChapter`; 1 and 3 add to `round.chapters`.
    if (round.isContested) this.contests.addRound(round, topics)
    for (const topic of topics) showInTopicChapter(scan, topic, round)
    const manualAnswer = scan.latest.manualAnswerChapters.get(round.framework)
    if (manualAnswer && offersAgent(round, manualAnswer.action?.['agent'])) {
      scan.latest.manualAnswerChapters.delete(round.framework)
      showRound(manualAnswer, round, { isSkippedByNext: topics.length > 0 })
    }
    if (topics.length === 0 && round.chapters.length === 0) this.showUnneededRound(round)
  }

  private showUnneededRound(round: OfferRound): void {
    const { scan } = this
    const { actionChapter } = scan.latest
    if (actionChapter && this.isFirstResultOf(actionChapter, round)) return showRound(actionChapter, round)
    if (!isClusterStarting(scan, round.sentOrdinal)) return
    const hasHadWork = scan.chapters.some(({ topic }) => topic?.framework === round.framework)
    if (!hasHadWork) showRound(scan.startChapter, round)
  }

  /** Whether a round is the first that an action has brought its framework: after a revive, or with an added agent. */
  private isFirstResultOf({ action, events, firstOrdinal }: ChapterLog, round: OfferRound): boolean {
    const rounds = this.roundsByFramework.get(round.framework) ?? []
    const isAfterAction = ({ sentOrdinal }: OfferRound): boolean => sentOrdinal > firstOrdinal
    const hasRevived = action?.['framework'] === round.framework && events.some(({ kind }) => kind === 'revive')
    if (hasRevived) return round === rounds.find(isAfterAction)
    if (action?.do !== 'addAgent') return false
    const hasAddedAgent = (one: OfferRound): boolean => offersAgent(one, fieldOf(action['agent'], 'id'))
    return hasAddedAgent(round) && round === rounds.find((one) => isAfterAction(one) && hasAddedAgent(one))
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
      const round = scan.causes.findNearest(ordinal, this.roundsByOrdinal)
      if (round?.framework === framework) return round
    }
    const { offerIds } = scan.trace.body(ordinal) as MessageBodies['ACCEPT' | 'DECLINE']
    return this.findRoundWithOffer(framework, offerIds[0])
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
    if (scan.senderOf(ordinal) !== 'master') return
    const framework = scan.receivingFramework(ordinal)
    // Most events rescind offers in the same instant. A new weight or quota does so once the master has stored it.
    const chapter = chapterActiveNow(scan, ordinal) ?? roleChangeChapterBehind(scan, ordinal)
    if (chapter) {
      scan.rescindedByAction.add(ordinal)
      addEvent(chapter, { ordinal, kind: 'rescind', messages: [ordinal], subject: framework })
    }
    const { offerId } = scan.trace.body(ordinal) as MessageBodies['RESCIND']
    recordAnswer(this.findRoundWithOffer(framework, offerId), 'rescinds', ordinal)
  }
}
