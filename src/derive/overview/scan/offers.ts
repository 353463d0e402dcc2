/**
 * Sorts offers and their answers into the Overview's chapters. A round (one offers message and its answers) is shown in
 * the chapter of each app or job (topic) that needs offers. If several frameworks compete in an allocation, the round
 * also goes to a "contest" chapter if it can be used, or else to a shared "idle" chapter. `i` is the index of the trace
 * record being read.
 */
import { pushTo } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { resourcesOf } from '#model/resources.ts'
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask, insufficientScalars } from '#model/demand.ts'
import { demandOfProcess } from '../../why/processDemand.ts'
import { unplacedCountAt } from '../context.ts'
import { isClusterStarting, chapterActiveNow } from './cluster.ts'
import { type Scan, rootChapterOf } from './scan.ts'
import { baseComponentOf } from '#model/roles.ts'
import { scanLaunches, scanOperations } from './tasks.ts'
import type { OfferSummary, OfferRound, ChapterLog, Topic } from './types.ts'

/** The rounds of one allocation are looked for among this many of each framework's latest. */
const RECENT_ROUNDS = 20
/** For this long after an action, Next does not stop for offers that nobody uses. */
const AFTER_ACTION_MS = 15_000

export function offersOfRound(trace: TraceStore, round: OfferRound): readonly OfferSummary[] {
  round.offers ??= (trace.body(round.sent) as MessageBodies['ResourceOffersMessage']).offers.map(
    ({ id, hostname, resources }) => ({ id, agent: hostname, resources }),
  )
  return round.offers
}

/** Equal for rounds that offer a framework the same resources. */
export function roundSignature(trace: TraceStore, round: OfferRound): string {
  round.signature ??= `${round.framework} ${offersOfRound(trace, round)
    .map(({ agent, resources }) => `${agent}=${resources}`)
    .sort()
    .join(' ')}`
  return round.signature
}

/** What one more instance of a workload needs at a record; null if only its scheduler knows. */
export function demandAt({ trace, scenario, frameworks }: Scan, topic: Topic, ordinal: number): Demand | null {
  const { kind, framework, id, parts, tasks } = topic
  if (kind === 'process')
    return demandOfProcess({ trace, scenario, ordinal, at: trace.at[ordinal] as number }, framework, id)
  const spec = frameworks.get(framework)
  if (spec?.kind === 'marathon') return demandOfApp(appAt(trace, framework, id, ordinal)?.point.app, spec.flags)
  const launched = new Set(tasks.filter(({ accepted }) => accepted <= ordinal).map((task) => task.id))
  const next = parts
    .map((part) => part.spec)
    .find(({ id: name, count }) => !launched.has(count === null ? name : `${name}-${count - 1}`))
  return next ? demandOfTask(next, next.count ?? 1) : null
}

/** The frameworks below a sorter's entry that want offers. */
function contendersIn({ name, children, idle }: SorterEntry): readonly string[] {
  return children ? children.flatMap(contendersIn) : idle ? [] : [name]
}

export class OfferScan {
  private readonly scan: Scan
  private readonly bySent = new Map<number, OfferRound>()
  /** The newest allocation among competing frameworks, with its rounds and its chapter. */
  private allocation = -1
  private siblings: OfferRound[] = []
  private contest: ChapterLog | null = null
  /** The chapter of the rounds that change nothing. */
  private idle: ChapterLog | null = null
  private lastContest = -1
  /** Signatures of rounds declined although a workload seemed to fit, with the ordinal of the last action then. */
  private readonly declinedSignatures = new Map<string, number>()
  private unsentOffers = 0

  constructor(scan: Scan) {
    this.scan = scan
  }

  onAllocation(i: number): void {
    const { trace, frameworks } = this.scan
    const series = frameworks.size > 1 ? trace.series.get(sortersSeries()) : undefined
    const k = series ? trace.pointAt(series, i) : -1
    const roles = series?.ordinals[k] === i ? (trace.pointBody(series, k) as SortersPoint).roles : []
    this.allocation = new Set(roles.flatMap(contendersIn)).size > 1 ? i : -1
    this.siblings = []
    this.contest = null
  }

  /** The master creates an offer; the message with it follows. */
  onOfferCreated(): void {
    this.unsentOffers += 1
  }

  onOffers(i: number): void {
    const { scan, allocation } = this
    if (scan.from(i) !== 'master') return
    const framework = baseComponentOf(scan.to(i))
    const lists = { declines: [], accepts: [], rescinds: [], chapters: [], declinedIds: [] }
    const size = this.unsentOffers
    const round: OfferRound = {
      framework,
      sent: i,
      allocation,
      size,
      ...lists,
      contest: null,
      offers: null,
      signature: null,
    }
    this.unsentOffers = 0
    this.bySent.set(i, round)
    pushTo(scan.rounds, framework, round)
    const wanting = [...(scan.topicsNeedingOffers.get(framework) ?? [])].filter(
      (topic) => topic.kind !== 'process' || unplacedCountAt(scan, topic, i) > 0,
    )
    if (allocation >= 0) this.addCompetingRound(round, wanting)
    for (const topic of wanting) {
      const chapter = scan.currentChapter(topic, i)
      if (chapter)
        scan.addEvent(
          chapter,
          { at: i, kind: 'offer', messages: [i], round },
          isSkippedInAppChapter(scan, chapter, round),
        )
    }
    const manualAnswer = scan.chapterAbout.get(`offer:${framework}`)
    if (
      manualAnswer &&
      offersOfRound(scan.trace, round).some(({ agent }) => agent === manualAnswer.action?.['agent'])
    ) {
      scan.chapterAbout.delete(`offer:${framework}`)
      this.addRound(manualAnswer, round, wanting.length > 0)
    } else if (wanting.length === 0 && allocation < 0) this.addUnwantedRound(round)
  }

  private addUnwantedRound(round: OfferRound): void {
    const { scan } = this
    const last = scan.lastAction
    const isAsked = last !== null && isAnswerTo(scan, last, round)
    const isIdle =
      isClusterStarting(scan, round.sent) && !scan.chapters.some(({ topic }) => topic?.framework === round.framework)
    const chapter = isAsked ? last : isIdle ? scan.chapters[0] : null
    if (chapter) this.addRound(chapter, round, false)
  }

  private addRound(chapter: ChapterLog, round: OfferRound, isSkippedByNext: boolean): void {
    round.chapters.push(chapter)
    this.scan.addEvent(chapter, { at: round.sent, kind: 'offer', messages: [round.sent], round }, isSkippedByNext)
  }

  /** Files a round under its allocation's contest if an offer seems usable, otherwise under the `idle` chapter. */
  private addCompetingRound(round: OfferRound, wanting: readonly Topic[]): void {
    const { scan } = this
    const isSkippedByNext = wanting.some(({ chapter }) => chapter && rootChapterOf(chapter).origin === 'action')
    if (!this.contest && this.seemsUseful(round, wanting))
      this.contest = this.openContest(round, round.sent, this.siblings)
    this.siblings.push(round)
    round.contest = this.contest
    if (this.contest) return this.addRound(this.contest, round, isSkippedByNext)
    const action = scan.lastAction?.first ?? -1
    const joinAt = scan.chapterAbout.get('join')?.first ?? -1
    // Start a new idle chapter once the situation has changed: after both an action and a contest, or after a join.
    if (!this.idle || (this.idle.first < action && this.idle.first < this.lastContest) || this.idle.first < joinAt)
      this.idle = scan.openChapter(round.sent, {
        kind: 'offer',
        origin: 'idle',
        subject: round.framework,
        first: round.allocation,
      })
    this.addRound(
      this.idle,
      round,
      isSkippedByNext || (action >= 0 && scan.timeOf(round.sent) - scan.timeOf(action) < AFTER_ACTION_MS),
    )
  }

  private openContest(round: OfferRound, i: number, earlier: readonly OfferRound[]): ChapterLog {
    const { framework: subject, allocation: first } = round
    const chapter = this.scan.openChapter(i, { kind: 'offer', origin: 'contest', subject, first })
    this.lastContest = first
    for (const other of earlier) {
      other.contest = chapter
      this.addRound(chapter, other, true)
    }
    return chapter
  }

  /** Whether an offer is large enough for a topic, unless the same offers were declined since the last action. */
  private seemsUseful(round: OfferRound, wanting: readonly Topic[]): boolean {
    const { scan } = this
    if (wanting.length === 0) return false
    if (
      this.declinedSignatures.size > 0 &&
      this.declinedSignatures.get(roundSignature(scan.trace, round)) === (scan.lastAction?.first ?? -1)
    )
      return false
    const offers = offersOfRound(scan.trace, round)
    return wanting.some((topic) => {
      const demand = (topic.demand ??= demandAt(scan, topic, round.sent))
      return (
        demand !== null &&
        offers.some(({ resources }) => insufficientScalars(demand, resourcesOf(resources)).length === 0)
      )
    })
  }

  /** The round of an answer. Marathon and batch schedulers answer as they get an offer; the others may keep it. */
  private roundOf(i: number, framework: string, idOf: () => string | undefined): OfferRound | undefined {
    const { scan } = this
    const kind = scan.frameworks.get(framework)?.kind
    const caused = kind === 'marathon' || kind === 'batch' ? scan.findInCauses(i, this.bySent) : undefined
    if (caused?.framework === framework) return caused
    const id = idOf()
    return scan.rounds
      .get(framework)
      ?.findLast((round) => offersOfRound(scan.trace, round).some((offer) => offer.id === id))
  }

  private recordAnswer(round: OfferRound | undefined, list: 'declines' | 'accepts' | 'rescinds', i: number): void {
    round?.[list].push(i)
    for (const chapter of round?.chapters ?? []) this.scan.markChanged(chapter, i)
  }

  onDecline(i: number): void {
    const { scan } = this
    const idOf = () => (scan.trace.body(i) as MessageBodies['DECLINE']).offerIds[0]
    const round = this.roundOf(i, baseComponentOf(scan.from(i)), idOf)
    this.recordAnswer(round, 'declines', i)
    if (round?.contest && round.declines.length === round.size)
      this.declinedSignatures.set(roundSignature(scan.trace, round), scan.lastAction?.first ?? -1)
  }

  onAccept(i: number): void {
    const { scan } = this
    const body = (): MessageBodies['ACCEPT'] => scan.trace.body(i) as MessageBodies['ACCEPT']
    const round = this.roundOf(i, baseComponentOf(scan.from(i)), () => body().offerIds[0])
    if (scan.history.launchedBy(i).length === 0) {
      const { operations, offerIds } = body()
      this.recordAnswer(round, operations.length === 0 ? 'declines' : 'accepts', i)
      const offer = round && offersOfRound(scan.trace, round).find(({ id }) => id === offerIds[0])
      if (operations.length > 0) scanOperations(scan, i, operations, round ?? null, offer?.agent ?? '')
      return
    }
    this.recordAnswer(round, 'accepts', i)
    // The launch proves that the round was usable after all, so its allocation gets a contest chapter now.
    if (round && round.allocation >= 0 && !round.contest) {
      const isSibling = (other: OfferRound): boolean => other.allocation === round.allocation
      const all = [...scan.rounds.values()].flatMap((rounds) => rounds.slice(-RECENT_ROUNDS).filter(isSibling))
      this.openContest(
        round,
        i,
        [...new Set([round, ...all])].sort((a, b) => a.sent - b.sent),
      )
    }
    scanLaunches(scan, i, round ?? null)
  }

  onRescind(i: number): void {
    const { scan } = this
    if (scan.from(i) !== 'master') return
    const framework = baseComponentOf(scan.to(i))
    const { offerId } = scan.trace.body(i) as MessageBodies['RESCIND']
    // A new weight or quota takes offers back only after the master has stored it.
    const cause = scan.causingChapter(i)
    const chapter = chapterActiveNow(scan, i) ?? (cause === scan.newestChapterAbout('allocator') ? cause : null)
    if (chapter) scan.rescindedByAction.add(i)
    if (chapter) scan.addEvent(chapter, { at: i, kind: 'rescind', messages: [i], subject: framework })
    const hasOffer = (round: OfferRound): boolean => offersOfRound(scan.trace, round).some(({ id }) => id === offerId)
    this.recordAnswer(scan.rounds.get(framework)?.findLast(hasOffer), 'rescinds', i)
  }
}

/** Whether offers are the first ones for a framework that has asked for them, or the first of a new agent. */
function isAnswerTo({ trace, rounds }: Scan, { action, events, first }: ChapterLog, round: OfferRound): boolean {
  const hasAsked = action?.['framework'] === round.framework && events.some(({ kind }) => kind === 'revive')
  const added = action?.do === 'addAgent' ? fieldOf(action['agent'], 'id') : null
  const isAnswer = (one: OfferRound): boolean =>
    hasAsked || (added !== null && offersOfRound(trace, one).some(({ agent }) => agent === added))
  const isEarlierAnswer = (one: OfferRound): boolean => one !== round && one.sent > first && isAnswer(one)
  return isAnswer(round) && !rounds.get(round.framework)?.some(isEarlierAnswer)
}

/**
 * Whether Next skips an offer in an app's chapter. It does while the user follows another app and this one has had offers
 * before, and when the offer's stop is in the chapter of the competing frameworks.
 */
function isSkippedInAppChapter(scan: Scan, chapter: ChapterLog, { contest, sent }: OfferRound): boolean {
  const { lastAction: last } = scan
  const followsOtherApp =
    last?.topic &&
    last.first > (chapter.events.find(({ kind }) => kind === 'offer')?.at ?? sent) &&
    scan.idleMs(last, sent) < AFTER_ACTION_MS
  return Boolean(followsOtherApp) || (contest !== null && rootChapterOf(chapter).origin !== 'action')
}
