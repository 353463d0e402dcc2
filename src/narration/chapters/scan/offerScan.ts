/**
 * Sorts offers and their answers into the Overview's chapters, each of which tells one cause and its outcome. A round
 * is one message with offers, together with the answers: accepts, declines and the master's rescinds. Each `on…` method
 * gets the `ordinal` (index) of the trace record being read.
 *
 * A round is shown in every chapter that it concerns:
 *
 * 1. the chapter about a contest, if several frameworks wanted offers in the same allocation (run of the allocator);
 * 2. the chapter of each workload (app or job) that needs offers;
 * 3. the chapter of an action with which the user answers an offer by hand.
 *
 * The playback's Next button goes from event to event. It should stop only once for a round, so the less important
 * copies are marked `isSkippedByNext`.
 */
import { pushTo } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { unplacedCountAt } from '../facts.ts'
import { resolveCurrentChapter, msSinceLastEvent } from './chapters.ts'
import { chapterOfSameInstant, isClusterStarting, roleChangeChapterBehind } from './cluster.ts'
import { Contests, contenderCount, addRoundToChapter, hasLargeRounds, USER_ATTENTION_MS } from './contests.ts'
import { scanLaunches, scanReservation } from './launches.ts'
import { type Allocation, type AnswerKind, demandAt, isLargeEnough, isOfferTimeout, OfferRound } from './offers.ts'
import type { Scan } from './scan.ts'
import type { ChapterLog, WorkloadLog } from './types.ts'

export class OfferScan {
  private readonly scan: Scan
  private readonly contests: Contests
  private readonly roundsByOrdinal = new Map<number, OfferRound>()
  private latestAllocation: Allocation = { ordinal: 0, isContested: false, rounds: [], contestChapter: null }
  /** The offers created since the last round. Counting them gives the next round's size without decoding it. */
  private unsentOfferCount = 0

  constructor(scan: Scan) {
    this.scan = scan
    this.contests = new Contests(scan)
  }

  onAllocation(ordinal: number): void {
    const isContested = contenderCount(this.scan, ordinal) > 1
    this.latestAllocation = { ordinal, isContested, rounds: [], contestChapter: null }
  }

  onOfferCreated(): void {
    this.unsentOfferCount += 1
  }

  onOffers(ordinal: number): void {
    const { scan } = this
    if (scan.senderOf(ordinal) !== 'master') return // Skips the copy that a driver passes on to its scheduler.
    const round = new OfferRound(scan, ordinal, this.latestAllocation, this.unsentOfferCount)
    this.unsentOfferCount = 0
    this.roundsByOrdinal.set(ordinal, round)
    pushTo(this.scan.roundsByFramework, round.framework, round)
    this.showInChapters(round)
  }

  private showInChapters(round: OfferRound): void {
    const { scan } = this
    const { isContested } = round.allocation
    const workloads = workloadsWaitingFor(scan, round)
    // The contest comes first, because it may set the allocation's `contestChapter`, which the next step reads.
    if (isContested) this.contests.addRound(round, workloads)
    for (const workload of workloads) showInWorkloadChapter(scan, workload, round)
    const answerChapter = consumeManualAnswer(scan, round)
    if (answerChapter) addRoundToChapter(answerChapter, round, { isSkippedByNext: workloads.length > 0 })
    const isNeeded = isContested || workloads.length > 0 || answerChapter !== null
    if (!isNeeded) this.showUnneededRound(round)
  }

  /** Offers that nobody needs are shown only if they result from the latest action, a join or the cluster's start. */
  private showUnneededRound(round: OfferRound): void {
    const { scan } = this
    const { actionChapter } = scan.latest
    if (actionChapter && this.isFirstResultOf(actionChapter, round)) return addRoundToChapter(actionChapter, round)
    const ownChapter = scan.latest.chapterAbout('member', round.framework)
    const isFirstRound = scan.roundsByFramework.get(round.framework)?.[0] === round
    // A framework that joins may hold these offers for good, and so keep all others waiting.
    if (ownChapter?.origin === 'join' && isFirstRound) return addRoundToChapter(ownChapter, round)
    if (!isClusterStarting(scan, round.sentOrdinal)) return
    const hasHadWorkload = scan.chapters.some(({ workload }) => workload?.framework === round.framework)
    // Once the framework has had a workload, its offers are no longer part of the cluster's start.
    if (!hasHadWorkload) addRoundToChapter(scan.startChapter, round)
  }

  /** Whether the round is the first that the chapter's action has brought its framework. */
  private isFirstResultOf(chapter: ChapterLog, round: OfferRound): boolean {
    const rounds = this.scan.roundsByFramework.get(round.framework) ?? []
    return isResultOf(chapter, round) && round === rounds.find((other) => isResultOf(chapter, other))
  }

  onDecline(ordinal: number): void {
    const round = this.findAnsweredRound(ordinal)
    recordDecline(this.scan, round, ordinal)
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
    if (accept.operations.length === 0) return recordDecline(scan, round, ordinal)
    recordAnswer(round, 'accepts', ordinal)
    scanReservation(scan, ordinal, accept, round)
  }

  onRescind(ordinal: number): void {
    const { scan } = this
    if (scan.senderOf(ordinal) !== 'master') return // Skips the driver's copy.
    const framework = scan.receivingFramework(ordinal)
    // The rescind is also shown in the chapter of its cause: an action or a cluster event in the same instant, or a
    // recent change of a weight or quota. An offer that has merely timed out has no such chapter.
    const chapter = chapterOfSameInstant(scan, ordinal) ?? roleChangeChapterBehind(scan, ordinal)
    if (chapter) {
      scan.rescindsShownWithCause.add(ordinal) // The round's chapters show it too; Next skips it there.
      chapter.addEvent({ ordinal, kind: 'rescind', messages: [ordinal], subject: framework })
    } else if (isOfferTimeout(scan, ordinal) && !hasLargeRounds(scan)) showToStarvedApps(scan, ordinal, framework)
    const { offerId } = scan.trace.body(ordinal) as MessageBodies['RESCIND']
    recordAnswer(this.findRoundWithOffer(framework, offerId), 'rescinds', ordinal)
  }

  private findRoundWithOffer(framework: string, offerId: string | undefined): OfferRound | undefined {
    const rounds = this.scan.roundsByFramework.get(framework)
    return rounds?.findLast((round) => round.offers.some(({ id }) => id === offerId))
  }

  /** The round that an ACCEPT or a DECLINE answers. */
  private findAnsweredRound(ordinal: number): OfferRound | undefined {
    const { scan } = this
    const framework = scan.sendingFramework(ordinal)
    const kind = scan.frameworks.get(framework)?.kind
    // Each record points to the record that caused it. These schedulers answer at once, so that chain leads from the
    // answer back to the offers, and we need not decode either message.
    if (kind === 'marathon' || kind === 'batch') {
      const round = scan.causes.lookUpByCause(ordinal, this.roundsByOrdinal)
      if (round?.framework === framework) return round
    }
    const { offerIds } = scan.trace.body(ordinal) as MessageBodies['ACCEPT' | 'DECLINE']
    return this.findRoundWithOffer(framework, offerIds[0])
  }
}

/** An app that has had no offer yet shows the timeout of another framework's offer, because that may end its wait. */
function showToStarvedApps(scan: Scan, ordinal: number, holder: string): void {
  const others = [...scan.frameworks.keys()].filter((framework) => framework !== holder)
  for (const { currentChapter: chapter } of others.flatMap((framework) => scan.workloads.needingOffers(framework))) {
    if (!chapter?.isAwaitedByUser || chapter.hasEnded || chapter.events.some(({ kind }) => kind === 'offer')) continue
    chapter.addEvent({ ordinal, kind: 'rescind', messages: [ordinal], subject: holder, isSkippedByNext: true })
  }
}

/** An action leads to offers in two ways: it makes a framework revive its offers, or it adds the offered agent. */
function isResultOf({ action, events, firstOrdinal }: ChapterLog, round: OfferRound): boolean {
  if (!action || round.sentOrdinal <= firstOrdinal) return false
  if (action.do === 'addAgent') return hasOfferForAgent(round, fieldOf(action['agent'], 'id'))
  return action['framework'] === round.framework && events.some(({ kind }) => kind === 'revive')
}

function workloadsWaitingFor(scan: Scan, { framework, sentOrdinal }: OfferRound): readonly WorkloadLog[] {
  // A 'process' is an app of Tencent's scheduler BCS. It stays in `needingOffers` even with all instances placed.
  return scan.workloads
    .needingOffers(framework)
    .filter((workload) => workload.kind !== 'process' || unplacedCountAt(scan, workload, sentOrdinal) > 0)
}

function showInWorkloadChapter(scan: Scan, workload: WorkloadLog, round: OfferRound): void {
  const chapter = resolveCurrentChapter(scan, workload, round.sentOrdinal)
  if (!chapter) return
  // Next stops in the contest's chapter instead, unless the user has asked for this launch.
  const stopsInContest = round.allocation.contestChapter !== null && !chapter.isAwaitedByUser
  const isSkippedByNext =
    stopsInContest || (hasUserMovedOn(scan, chapter, round.sentOrdinal) && !endsShortage(scan, chapter, round))
  chapter.addEvent({ ...round.toEvent(), isSkippedByNext })
}

/**
 * Whether the user is watching a later action. If /db has been declining offers for a while and the user scales /web,
 * Next should not jump back to /db for each further offer.
 */
function hasUserMovedOn(scan: Scan, chapter: ChapterLog, ordinal: number): boolean {
  const { actionChapter } = scan.latest
  if (!actionChapter?.workload || msSinceLastEvent(scan, actionChapter, ordinal) >= USER_ATTENTION_MS) return false
  const firstOffer = chapter.events.find(({ kind }) => kind === 'offer')
  return firstOffer !== undefined && firstOffer.ordinal < actionChapter.firstOrdinal
}

/** Whether a round has an offer that is large enough for the chapter's workload, and the previous round had none. */
function endsShortage(scan: Scan, { workload, events }: ChapterLog, round: OfferRound): boolean {
  const previous = events.findLast(({ kind }) => kind === 'offer')?.round
  if (!workload || !previous || previous.accepts.length > 0) return false
  const demand = demandAt(scan, workload, round.sentOrdinal)
  const suffices = ({ offers }: OfferRound) => demand !== null && offers.some((offer) => isLargeEnough(offer, demand))
  return suffices(round) && !suffices(previous)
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

function recordDecline(scan: Scan, round: OfferRound | undefined, ordinal: number): void {
  recordAnswer(round, 'declines', ordinal)
  if (round) pushTo(scan.declineOrdinals, round.framework, ordinal)
}
