/** Follows offers to their answers, and begins the chapters of offers among competing frameworks. */
import { pushTo } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { resourcesOf } from '#model/resources.ts'
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { type Demand, demandOfApp, demandOfTask, shortScalars } from '../../why/demand.ts'
import { demandOfProcess } from '../../why/processDemand.ts'
import { isStarting, justNoted } from './cluster.ts'
import { type Ledger, rootOf } from './ledger.ts'
import { baseComponentOf } from '#model/roles.ts'
import { scanLaunches } from './tasks.ts'
import type { Offered, Round, ChapterLog, Workload } from './types.ts'

/** For this long after an action, Next does not stop for offers that nobody uses. */
const AFTER_ACTION_MS = 15_000

export function offersOf(trace: TraceStore, round: Round): readonly Offered[] {
  round.offers ??= (trace.body(round.sent) as MessageBodies['ResourceOffersMessage']).offers.map(
    ({ id, hostname, resources }) => ({ id, agent: hostname, resources }),
  )
  return round.offers
}

/** Equal for rounds that offer a framework the same resources. */
export function signatureOf(trace: TraceStore, round: Round): string {
  round.signature ??= `${round.framework} ${offersOf(trace, round)
    .map(({ agent, resources }) => `${agent}=${resources}`)
    .sort()
    .join(' ')}`
  return round.signature
}

/** What one more instance of a workload needs at a record; null if only its scheduler knows. */
export function demandAt({ trace, scenario, frameworks }: Ledger, workload: Workload, ordinal: number): Demand | null {
  const { kind, framework, id, specs, tasks } = workload
  if (kind === 'process')
    return demandOfProcess({ trace, scenario, ordinal, at: trace.at[ordinal] as number }, framework, id)
  const spec = frameworks.get(framework)
  if (spec?.kind === 'marathon') return demandOfApp(appAt(trace, framework, id, ordinal)?.point.app, spec.flags)
  const launched = new Set(tasks.filter(({ accepted }) => accepted <= ordinal).map((task) => task.id))
  const next = specs.find(({ id: name, count }) => !launched.has(count === null ? name : `${name}-${count - 1}`))
  return next ? demandOfTask(next, next.count ?? 1) : null
}

/** The frameworks below a sorter's entry that want offers. */
function contendersIn({ name, children, idle }: SorterEntry): readonly string[] {
  return children ? children.flatMap(contendersIn) : idle ? [] : [name]
}

export class OfferScan {
  private readonly ledger: Ledger
  private readonly bySent = new Map<number, Round>()
  /** The newest allocation among competing frameworks, with its rounds and its chapter. */
  private allocation = -1
  private siblings: Round[] = []
  private contest: ChapterLog | null = null
  /** The chapter of the rounds that change nothing. */
  private idle: ChapterLog | null = null
  private lastContest = -1
  /** Rounds that were declined although a workload seemed to fit, with the number of chapters at that time. */
  private readonly useless = new Map<string, number>()
  private outstanding = 0

  constructor(ledger: Ledger) {
    this.ledger = ledger
  }

  allocated(i: number): void {
    const { trace, frameworks } = this.ledger
    const series = frameworks.size > 1 ? trace.series.get(sortersSeries()) : undefined
    const k = series ? trace.pointAt(series, i) : -1
    const roles = series?.ordinals[k] === i ? (trace.pointBody(series, k) as SortersPoint).roles : []
    this.allocation = new Set(roles.flatMap(contendersIn)).size > 1 ? i : -1
    this.siblings = []
    this.contest = null
  }

  /** The master creates an offer; the message with it follows. */
  created(): void {
    this.outstanding += 1
  }

  offered(i: number): void {
    const { ledger, allocation } = this
    if (ledger.from(i) !== 'master') return
    const framework = baseComponentOf(ledger.to(i))
    const lists = { declines: [], accepts: [], rescinds: [], chapters: [], declinedIds: [] }
    const size = this.outstanding
    const round: Round = {
      framework,
      sent: i,
      allocation,
      size,
      ...lists,
      contest: null,
      offers: null,
      signature: null,
    }
    this.outstanding = 0
    this.bySent.set(i, round)
    pushTo(ledger.rounds, framework, round)
    const wanting = [...(ledger.wanting.get(framework) ?? [])]
    if (allocation >= 0) this.compete(round, wanting)
    for (const workload of wanting) {
      const chapter = ledger.current(workload, i)
      if (chapter) ledger.add(chapter, { at: i, kind: 'offer', messages: [i], round }, isEchoOf(ledger, chapter, round))
    }
    const chooser = ledger.watchers.get(`offer:${framework}`)
    if (chooser && offersOf(ledger.trace, round).some(({ agent }) => agent === chooser.action?.['agent'])) {
      ledger.watchers.delete(`offer:${framework}`)
      this.show(chooser, round, wanting.length > 0)
    } else if (wanting.length === 0 && allocation < 0) this.showUnwanted(round)
  }

  private showUnwanted(round: Round): void {
    const { ledger } = this
    const last = ledger.lastAction
    const isAsked = last !== null && isAnswerTo(ledger, last, round)
    const isIdle =
      isStarting(ledger, round.sent) && !ledger.chapters.some(({ workload }) => workload?.framework === round.framework)
    const chapter = isAsked ? last : isIdle ? ledger.chapters[0] : null
    if (chapter) this.show(chapter, round, false)
  }

  private show(chapter: ChapterLog, round: Round, isEcho: boolean): void {
    round.chapters.push(chapter)
    this.ledger.add(chapter, { at: round.sent, kind: 'offer', messages: [round.sent], round }, isEcho)
  }

  private compete(round: Round, wanting: readonly Workload[]): void {
    const { ledger } = this
    const isEcho = wanting.some(({ chapter }) => chapter && rootOf(chapter).origin === 'action')
    if (!this.contest && this.seemsUseful(round, wanting))
      this.contest = this.openContest(round, round.sent, this.siblings)
    this.siblings.push(round)
    round.contest = this.contest
    if (this.contest) return this.show(this.contest, round, isEcho)
    const action = ledger.lastAction?.first ?? -1
    const joined = ledger.watchers.get('join')?.first ?? -1
    if (!this.idle || (this.idle.first < action && this.idle.first < this.lastContest) || this.idle.first < joined)
      this.idle = ledger.open(round.sent, {
        kind: 'offer',
        origin: 'idle',
        subject: round.framework,
        first: round.allocation,
      })
    this.show(this.idle, round, isEcho || (action >= 0 && ledger.ms(round.sent) - ledger.ms(action) < AFTER_ACTION_MS))
  }

  private openContest(round: Round, i: number, earlier: readonly Round[]): ChapterLog {
    const { framework: subject, allocation: first } = round
    const chapter = this.ledger.open(i, { kind: 'offer', origin: 'contest', subject, first })
    this.lastContest = first
    for (const other of earlier) {
      other.contest = chapter
      this.show(chapter, other, true)
    }
    return chapter
  }

  private seemsUseful(round: Round, wanting: readonly Workload[]): boolean {
    const { ledger } = this
    if (wanting.length === 0) return false
    if (
      this.useless.size > 0 &&
      this.useless.get(signatureOf(ledger.trace, round)) === (ledger.lastAction?.first ?? -1)
    )
      return false
    const offers = offersOf(ledger.trace, round)
    return wanting.some((workload) => {
      const demand = (workload.demand ??= demandAt(ledger, workload, round.sent))
      return (
        demand !== null && offers.some(({ resources }) => shortScalars(demand, resourcesOf(resources)).length === 0)
      )
    })
  }

  /** The round of an answer. Marathon and batch schedulers answer as they get an offer; the others may keep it. */
  private roundOf(i: number, framework: string, idOf: () => string | undefined): Round | undefined {
    const { ledger } = this
    const kind = ledger.frameworks.get(framework)?.kind
    const caused = kind === 'marathon' || kind === 'batch' ? ledger.causeIn(i, this.bySent) : undefined
    if (caused?.framework === framework) return caused
    const id = idOf()
    return ledger.rounds
      .get(framework)
      ?.findLast((round) => offersOf(ledger.trace, round).some((offer) => offer.id === id))
  }

  private answered(round: Round | undefined, list: 'declines' | 'accepts' | 'rescinds', i: number): void {
    round?.[list].push(i)
    for (const chapter of round?.chapters ?? []) this.ledger.mark(chapter, i)
  }

  declined(i: number): void {
    const { ledger } = this
    const idOf = () => (ledger.trace.body(i) as MessageBodies['DECLINE']).offerIds[0]
    const round = this.roundOf(i, baseComponentOf(ledger.from(i)), idOf)
    this.answered(round, 'declines', i)
    if (round?.contest && round.declines.length === round.size)
      this.useless.set(signatureOf(ledger.trace, round), ledger.lastAction?.first ?? -1)
  }

  accepted(i: number): void {
    const { ledger } = this
    const body = ledger.trace.body(i) as MessageBodies['ACCEPT']
    const round = this.roundOf(i, baseComponentOf(ledger.from(i)), () => body.offerIds[0])
    if (body.operations.length === 0) return this.answered(round, 'declines', i)
    this.answered(round, 'accepts', i)
    if (
      round &&
      round.allocation >= 0 &&
      !round.contest &&
      body.operations.some(({ type }) => type.startsWith('LAUNCH'))
    ) {
      const isSibling = (other: Round): boolean => other.allocation === round.allocation
      const all = [...ledger.rounds.values()].flatMap((rounds) => rounds.slice(-20).filter(isSibling))
      this.openContest(
        round,
        i,
        [...new Set([round, ...all])].sort((a, b) => a.sent - b.sent),
      )
    }
    scanLaunches(ledger, i, body, round ?? null, round ? offersOf(ledger.trace, round) : [])
  }

  rescinded(i: number): void {
    const { ledger } = this
    if (ledger.from(i) !== 'master') return
    const framework = baseComponentOf(ledger.to(i))
    const { offerId } = ledger.trace.body(i) as MessageBodies['RESCIND']
    const chapter = justNoted(ledger, i)
    if (chapter) ledger.add(chapter, { at: i, kind: 'rescind', messages: [i], subject: framework })
    const isOpen = (round: Round): boolean => offersOf(ledger.trace, round).some(({ id }) => id === offerId)
    this.answered(ledger.rounds.get(framework)?.findLast(isOpen), 'rescinds', i)
  }
}

/** Whether offers are the first ones for a framework that has asked for them, or the first of a new agent. */
function isAnswerTo({ trace, rounds }: Ledger, { action, events, first }: ChapterLog, round: Round): boolean {
  const hasAsked = action?.['framework'] === round.framework && events.some(({ kind }) => kind === 'revive')
  const added = action?.do === 'addAgent' ? fieldOf(action['agent'], 'id') : null
  const isAnswer = (one: Round): boolean =>
    hasAsked || (added !== null && offersOf(trace, one).some(({ agent }) => agent === added))
  const isEarlierAnswer = (one: Round): boolean => one !== round && one.sent > first && isAnswer(one)
  return isAnswer(round) && !rounds.get(round.framework)?.some(isEarlierAnswer)
}

/**
 * Next stops for an offer in the chapter of the user's own action, and otherwise in that of the competing frameworks.
 * It does not stop for a workload that has declined before while the user follows another one.
 */
function isEchoOf(ledger: Ledger, chapter: ChapterLog, { contest, sent }: Round): boolean {
  const { lastAction: last } = ledger
  const isElsewhere =
    last?.workload &&
    last.first > (chapter.events.find(({ kind }) => kind === 'offer')?.at ?? sent) &&
    ledger.idleMs(last, sent) < AFTER_ACTION_MS
  return Boolean(isElsewhere) || (contest !== null && rootOf(chapter).origin !== 'action')
}
