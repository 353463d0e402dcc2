/**
 * Writes the summary line of an Overview chapter about offers while several frameworks compete. In a "contest" chapter
 * a framework gets an offer that it can use, and the line says why it came first in DRF order. An "idle" chapter
 * collects the offers that nobody uses. A round is one offers message and the answers to it.
 */
import { shareSeries } from '#model/trace/series.ts'
import type { Task } from '../../history/types.ts'
import { firstGrant, type GrantOrder } from '../../drf/order.ts'
import { stepAt } from '../../history/steps.ts'
import { type OverviewContext, eventsUntil, ordinalsUntil } from '../context.ts'
import { countBy, unique } from '../phrases.ts'
import { activeOrderEntries, orderForGrant, orderForRound, explainOrder } from '../rows/shares.ts'
import type { Scan } from '../scan/scan.ts'
import type { OfferRound, ChapterLog } from '../scan/types.ts'
import type { ChapterLine } from './line.ts'

function unansweredOfferCount({ declines, accepts, rescinds, size }: OfferRound, cursor: number): number {
  return (
    size -
    ordinalsUntil(declines, cursor).length -
    ordinalsUntil(accepts, cursor).length -
    ordinalsUntil(rescinds, cursor).length
  )
}

/** Whether this kind of scheduler may hold offers instead of answering them at once. */
function keepsOffers({ frameworks }: Scan, { framework }: OfferRound): boolean {
  return /^(?:hoarder|bcs|external)$/.test(frameworks.get(framework)?.kind ?? '')
}

/** The winner's share before and after its launch; null until the master has taken back the rest of the offers. */
function shareChange(
  { scan, phrases, cursor }: OverviewContext,
  { grant, entries, winner }: GrantOrder,
  round: OfferRound,
) {
  const { trace } = scan
  const series = trace.series.get(shareSeries(grant.role, grant.framework))
  const answers = [round.accepts, keepsOffers(scan, round) ? [] : round.declines]
  const arrival = scan.arrivalOrLoss(Math.max(...answers.map((sent) => ordinalsUntil(sent, cursor).at(-1) ?? -1)))
  const after = arrival === Infinity ? Infinity : trace.ordinalAt(scan.timeOf(arrival))
  const share = series?.values[trace.pointAt(series, after)]
  const hasMovedOn = after < cursor && scan.timeOf(cursor) > scan.timeOf(arrival)
  if (!hasMovedOn || share === undefined) return null
  return {
    who: phrases.framework(entries[winner]?.framework ?? ''),
    before: phrases.percent(entries[winner]?.share ?? 0),
    after: phrases.percent(share),
  }
}

/** A master offers an agent until it marks it unreachable, although no launch arrives there. */
function launchOutcome({ scan, cursor }: OverviewContext, tasks: readonly Task[]) {
  if (tasks.every(({ steps: [first] }) => first?.state === 'ended' && first.ordinal <= cursor)) return 'launchRefused'
  const isLost = ({ agent, accepted }: Task): boolean => {
    // A cut towards the master does not stop a launch, so an intact link is treated like one.
    const { down, cut = 'toMaster' } = stepAt(scan.history.component(agent)?.steps ?? [], accepted) ?? {}
    return down !== undefined || cut !== 'toMaster'
  }
  return tasks.every(isLost) ? 'launchLost' : 'starts'
}

/** What became of offers with which nothing has been launched. */
function unusedOfferOutcome({ scan, cursor }: OverviewContext, round: OfferRound) {
  if (scan.deliveryAt(round.sent, cursor) === 'lost') return 'offerLost'
  const hasReserved = ordinalsUntil(round.accepts, cursor).length > 0
  return hasReserved || unansweredOfferCount(round, cursor) > 0 ? 'gets' : 'declines'
}

/** `first`: the order for the allocation's first grant, which may go to another framework for its quota. */
function contestLine(
  context: OverviewContext,
  chapter: ChapterLog,
  rounds: readonly OfferRound[],
  first: GrantOrder | null,
): Omit<ChapterLine, 'order'> {
  const { phrases, cursor } = context
  const tasks = eventsUntil(chapter.events, cursor).flatMap(({ kind, task }) =>
    kind === 'accept' && task ? [task] : [],
  )
  const round = rounds.find(({ framework }) => framework === chapter.subject) as OfferRound
  const order = orderForRound(context, round)
  const { clause = '', sentences = [] } = order ? explainOrder(context, order) : {}
  const counts = countBy(tasks, ({ framework }) => framework)
  const winnerTasks = tasks.filter(({ framework }) => framework === round.framework)
  const others = [...counts].filter(([framework]) => framework !== round.framework)
  const othersText =
    others.length > 0 &&
    phrases.t('line.alsoStart', {
      who: phrases.names(
        others.map(([framework]) => framework),
        'frameworks',
      ),
      count: others.length,
      tasks: phrases.t('tasks', { count: tasks.length - winnerTasks.length }),
    })
  const outcome = winnerTasks.length > 0 ? launchOutcome(context, winnerTasks) : unusedOfferOutcome(context, round)
  const who = phrases.framework(round.framework)
  const names = phrases.tasks(winnerTasks)
  const params = {
    clause,
    who,
    // Unlike the path of an app, a bare id such as `a-0` does not show what it names.
    what: names === winnerTasks[0]?.id ? phrases.t('task', { id: names, count: 1 }) : names,
    agents: phrases.agentsOf(winnerTasks),
  }
  const statement = phrases.say(`line.${outcome}`, params)
  // Stage 1 of the allocator serves quota. If it served another framework first, the title begins with that.
  const isGuaranteed = first?.grant.stage === 1 && first.entries[first.winner]?.framework !== round.framework
  const guarantee = isGuaranteed && explainOrder(context, first).clause
  const title = phrases.paragraph([guarantee, statement, othersText].filter((part) => part !== false))
  const change = order && winnerTasks.length > 0 ? shareChange(context, order, round) : null
  const remark = change ? phrases.t('remark.share', change) : ''
  return {
    label: phrases.t('label.offer', { who }),
    result: phrases.optional(change && outcome === 'starts' ? 'brief.share' : `brief.${outcome}`, {
      ...params,
      ...change,
    }),
    isResultTrouble: outcome === 'launchLost' || outcome === 'launchRefused' || outcome === 'offerLost',
    title,
    remark,
    isMoving: winnerTasks.length > 0 ? remark === '' : unansweredOfferCount(round, cursor) > 0,
    caption: () => phrases.caption(clause || statement, ...sentences),
  }
}

function idleLine(
  { phrases, cursor, scan }: OverviewContext,
  rounds: readonly OfferRound[],
): Omit<ChapterLine, 'order'> {
  const names = (some: readonly OfferRound[]) => {
    const frameworks = unique(some.map(({ framework }) => framework))
    return { who: phrases.names(frameworks, 'frameworks'), count: frameworks.length }
  }
  const heldRounds = rounds.filter(
    (round) =>
      keepsOffers(scan, round) &&
      ordinalsUntil(round.declines, cursor).length === 0 &&
      ordinalsUntil(round.accepts, cursor).length === 0,
  )
  const declined = rounds.filter(({ declines }) => ordinalsUntil(declines, cursor).length > 0)
  const count = declined.reduce((sum, { declines }) => sum + ordinalsUntil(declines, cursor).length, 0)
  const parts = [
    ...(heldRounds.length > 0 ? [phrases.t('line.holds', names(heldRounds))] : []),
    ...(declined.length > 0
      ? [phrases.t('line.declineAll', { ...names(declined), offers: phrases.t('offers', { count }) })]
      : []),
  ]
  const title = parts.length === 0 ? phrases.t('line.offered', names(rounds)) : phrases.paragraph(parts)
  const takenBack = rounds.reduce((sum, { rescinds }) => sum + ordinalsUntil(rescinds, cursor).length, 0)
  const remark = takenBack > 0 ? phrases.t('remark.takenBack', { count: takenBack }) : ''
  const use = heldRounds.length > 0 ? 'held' : 'idle'
  return {
    label: phrases.t('label.idle'),
    result: phrases.words.hidesCauses ? phrases.t('fault.open') : (parts[0] ?? title),
    title,
    remark,
    caption: () => phrases.caption(phrases.t(`head.${use}`), phrases.t(`tell.${use}`)),
  }
}

export function offerLine(context: OverviewContext, chapter: ChapterLog): ChapterLine {
  const { trace } = context.scan
  const rounds = eventsUntil(chapter.events, context.cursor).flatMap(({ kind, round }) =>
    kind === 'offer' && round ? [round] : [],
  )
  const first = orderForGrant(context, chapter.first, firstGrant(trace, chapter.first))
  const line = chapter.origin === 'idle' ? idleLine(context, rounds) : contestLine(context, chapter, rounds, first)
  const answers = rounds.flatMap(({ sent, accepts, declines, rescinds }) => [[sent], accepts, declines, rescinds])
  const toMs = context.scan.timeOf(
    answers.reduce((last, one) => Math.max(last, ordinalsUntil(one, context.cursor).at(-1) ?? 0), 0),
  )
  return { ...line, toMs, ...(first ? { order: activeOrderEntries(first) } : {}) }
}
