/**
 * Writes the summary line of a chapter (an episode of a run) about offers while several frameworks compete. In a
 * "contest" chapter a framework gets an offer that it can use, and the line says why it came first in DRF order. An
 * "idle" chapter collects the offers that nobody uses.
 *
 * A round is one offers message and the answers to it. A grant gives one agent's resources to one framework. An ordinal
 * is the index of a trace record, and `cursor` the playback position. A `GrantOrder` lists the frameworks in DRF order
 * for one grant. A line has a short form (`label` and `result`), a long form (`title` and `remark`), and a `caption`
 * that explains it.
 */
import { shareSeries } from '#model/trace/series.ts'
import { firstGrantIndex, type GrantOrder } from '../../drf/order.ts'
import { stepAt } from '../../history/steps.ts'
import type { Task } from '../../history/types.ts'
import { acceptedTasks, type LineContext, ordinalsUntil, type OverviewContext, unique } from '../context.ts'
import { type Phrases, presentTexts } from '../phrases.ts'
import { activeOrderEntries, explainOrder, orderForGrant, orderForRound } from '../rows/shares.ts'
import type { OfferRound } from '../scan/offers.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLine } from './line.ts'

export function offerLine(context: LineContext): ChapterLine {
  const { scan, chapter, events, cursor } = context
  const rounds = events.flatMap(({ kind, round }) => (kind === 'offer' && round ? [round] : []))
  // The chapter begins with an allocation run. Its first grant need not go to the framework that uses its offer.
  const firstOrder = orderForGrant(context, chapter.firstOrdinal, firstGrantIndex(scan.trace, chapter.firstOrdinal))
  const line = chapter.origin === 'idle' ? idleLine(context, rounds) : contestLine(context, rounds, firstOrder)
  const messages = rounds.flatMap((round) => [[round.sentOrdinal], round.accepts, round.declines, round.rescinds])
  const toMs = scan.timeOf(latestOrdinal(messages, cursor))
  return { ...line, toMs, ...(firstOrder && { order: activeOrderEntries(firstOrder) }) }
}

/** `Unused offers: a and b decline 6 offers` */
function idleLine({ phrases, cursor, scan }: OverviewContext, rounds: readonly OfferRound[]): ChapterLine {
  const names = (subset: readonly OfferRound[]) => frameworkParams(phrases, subset)
  const isUnanswered = (round: OfferRound) => round.count('declines', cursor) + round.count('accepts', cursor) === 0
  const heldRounds = rounds.filter((round) => mayHoldOffers(scan, round) && isUnanswered(round))
  const declined = rounds.filter((round) => round.count('declines', cursor) > 0)
  const count = declined.reduce((sum, round) => sum + round.count('declines', cursor), 0)
  const parts = presentTexts([
    heldRounds.length > 0 && phrases.t('line.holds', names(heldRounds)),
    declined.length > 0 && phrases.t('line.declineAll', { ...names(declined), offers: phrases.t('offers', { count }) }),
  ])
  const title = parts.length === 0 ? phrases.t('line.offered', names(rounds)) : phrases.paragraph(parts)
  const rescindCount = rounds.reduce((sum, round) => sum + round.count('rescinds', cursor), 0)
  const remark = rescindCount > 0 ? phrases.t('remark.takenBack', { count: rescindCount }) : ''
  const textKey = heldRounds.length > 0 ? 'held' : 'idle'
  return {
    label: phrases.t('label.idle'),
    // In a challenge the user must find the cause of a wait, so the result only says "open it to find out".
    result: phrases.words.hidesCauses ? phrases.t('fault.open') : (parts[0] ?? title),
    title,
    remark,
    caption: () => phrases.caption(phrases.t(`head.${textKey}`), phrases.t(`tell.${textKey}`)),
  }
}

/** The placeholder values that name the frameworks of some tasks or rounds. */
function frameworkParams(phrases: Phrases, items: readonly (Task | OfferRound)[]) {
  const frameworks = unique(items.map(({ framework }) => framework))
  return { who: phrases.namesOrCount(frameworks, 'frameworks'), count: frameworks.length }
}

/** Whether this kind of scheduler may hold offers instead of answering them at once. */
function mayHoldOffers({ frameworks }: Scan, { framework }: OfferRound): boolean {
  return ['hoarder', 'bcs', 'external'].includes(frameworks.get(framework)?.kind ?? '')
}

/** `It is a's turn: starts task a-0; share 0 % → 22 %`. */
function contestLine(context: LineContext, rounds: readonly OfferRound[], firstOrder: GrantOrder | null): ChapterLine {
  const { phrases, cursor, chapter } = context
  // The chapter's subject is the winner, so there is a round for it.
  const round = rounds.find(({ framework }) => framework === chapter.subject) as OfferRound
  const winnerOrder = orderForRound(context, round)
  // `clause` says in a few words why the winner came first, and `sentences` say it in full.
  const { clause = '', sentences = [] } = winnerOrder ? explainOrder(context, winnerOrder) : {}

  const winnerTasks = acceptedTasks(chapter, cursor).filter(({ framework }) => framework === round.framework)
  const hasLaunched = winnerTasks.length > 0
  const outcome = hasLaunched ? launchOutcome(context, winnerTasks) : unusedOfferOutcome(context, round)
  const shares = winnerOrder && hasLaunched ? shareChange(context, winnerOrder, round) : null

  // Each outcome's text uses only some of these placeholders, so the types cannot check them.
  const params = { clause, ...launchParams(context, winnerTasks), ...shares }
  const statement = phrases.tUnchecked(`line.${outcome}`, params)
  return {
    label: phrases.t('label.offer', { who: phrases.framework(round.framework) }),
    result: phrases.tUnchecked(shares && outcome === 'starts' ? 'brief.share' : `brief.${outcome}`, params),
    isResultTrouble: outcome === 'launchLost' || outcome === 'launchRefused' || outcome === 'offerLost',
    title: phrases.paragraph([quotaFirstText(context, round, firstOrder), statement, othersStartText(context, round)]),
    remark: shares ? phrases.t('remark.share', shares) : '',
    // The line is final once it has the new share, or else all answers.
    dependsOnTime: hasLaunched ? shares === null : round.hasOpenOffers(cursor),
    caption: () => phrases.caption(clause || statement, ...sentences),
  }
}

/** Says that frameworks other than the round's launch tasks too, if they do. */
function othersStartText({ phrases, chapter, cursor }: OverviewContext, round: OfferRound): string | null {
  const launched = acceptedTasks(chapter, cursor).filter(({ framework }) => framework !== round.framework)
  const tasks = phrases.t('tasks', { count: launched.length })
  return launched.length > 0 ? phrases.t('line.alsoStart', { ...frameworkParams(phrases, launched), tasks }) : null
}

/** Whether the master refused the tasks, they were lost on the way to agents that are down or cut off, or they start. */
function launchOutcome({ scan, cursor }: OverviewContext, tasks: readonly Task[]) {
  const hasEndedAtOnce = ({ steps: [first] }: Task): boolean => first?.state === 'ended' && first.ordinal <= cursor
  if (tasks.every(hasEndedAtOnce)) return 'launchRefused'
  const isLost = ({ agent, acceptOrdinal }: Task): boolean => {
    const { down, cut } = stepAt(scan.history.component(agent)?.steps ?? [], acceptOrdinal) ?? {}
    const isCutTowardsAgent = cut !== undefined && cut !== 'toMaster'
    return down !== undefined || isCutTowardsAgent
  }
  return tasks.every(isLost) ? 'launchLost' : 'starts'
}

/** What became of offers with which nothing has been launched. */
function unusedOfferOutcome({ scan, cursor }: OverviewContext, round: OfferRound) {
  if (scan.deliveryAt(round.sentOrdinal, cursor) === 'lost') return 'offerLost'
  const hasReserved = round.count('accepts', cursor) > 0 // An ACCEPT without a launch, such as a reservation.
  return hasReserved || round.hasOpenOffers(cursor) ? 'gets' : 'declines'
}

/** The winner's share before and after its launch; null until the master has taken back the rest of the offers. */
function shareChange({ scan, phrases, cursor }: OverviewContext, order: GrantOrder, round: OfferRound) {
  const { trace } = scan
  const answerLists = mayHoldOffers(scan, round) ? [round.accepts] : [round.accepts, round.declines]
  const arrivalOrdinal = scan.arrivalOrLoss(latestOrdinal(answerLists, cursor))
  // The new share is final once the millisecond in which the last answer arrived is over.
  if (arrivalOrdinal > cursor || scan.timeOf(arrivalOrdinal) === scan.timeOf(cursor)) return null
  const series = trace.series.get(shareSeries(order.grant.role, order.grant.framework))
  const lastOrdinalOfMs = trace.ordinalAt(scan.timeOf(arrivalOrdinal))
  const newShare = series?.values[trace.pointAt(series, lastOrdinalOfMs)]
  if (newShare === undefined) return null
  const { framework = '', share = 0 } = order.entries[order.winner] ?? {}
  return { who: phrases.framework(framework), before: phrases.percent(share), after: phrases.percent(newShare) }
}

/** The latest message up to the cursor in any of these lists. */
function latestOrdinal(lists: readonly (readonly number[])[], cursor: number): number {
  return lists.reduce((latest, ordinals) => Math.max(latest, ordinalsUntil(ordinals, cursor).at(-1) ?? 0), 0)
}

function launchParams({ phrases }: OverviewContext, tasks: readonly Task[]) {
  const names = phrases.tasks(tasks)
  // Unlike the path of an app, a bare id such as `a-0` does not show what it names.
  const what = names === tasks[0]?.id ? phrases.t('task', { id: names, count: 1 }) : names
  return { what, agents: phrases.agentsOf(tasks) }
}

/** Stage 1 of the allocator serves quota. Says so if its first grant went to another framework than the round's. */
function quotaFirstText(context: OverviewContext, round: OfferRound, order: GrantOrder | null): string | null {
  if (order?.grant.stage !== 1 || order.entries[order.winner]?.framework === round.framework) return null
  return explainOrder(context, order).clause
}
