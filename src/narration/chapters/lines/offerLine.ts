/**
 * Writes the summary line of a chapter (an episode of a run) in which frameworks compete for offers. The winner is the
 * framework that gets an offer which it can use. Chapters without a winner are left to idleLine.ts.
 *
 *     label: result    for the page           It is a's turn: starts task a-0; share 0 % → 22 %
 *     title (remark)   for the command line   the same in full sentences
 *     caption          beside the diagram     what came of the offer
 *
 * The allocator grants one agent's resources at a time, and sorts the frameworks by DRF for each grant (`GrantOrder`).
 * A round is the resulting offers message to one framework, and the answers to it. An ordinal is the index of a trace
 * record, and `cursor` is the ordinal of the playback position.
 */
import { shareSeries } from '#model/trace/series.ts'
import { partitionPoint } from '#base/search.ts'
import { pointAt, seriesIndex } from '#facts/trace/seriesIndex.ts'
import type { Scan } from '../scan/scan.ts'
import { type GrantOrder, QUOTA_STAGE } from '#facts/drf/order.ts'
import { IN_FLIGHT_MS, isCutFromMaster, stepAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { acceptedTasks, type LineContext, type OverviewContext } from '../context.ts'
import { nonEmptyTexts } from '../../text/phrases.ts'
import { explainOrder } from '../../text/orderText.ts'
import { activeOrderEntries, firstOrderOf, orderForRound } from '../rows/shares.ts'
import type { OfferRound } from '../scan/offers.ts'
import { frameworkParams, idleLine, latestUntil, mayHoldOffers } from './idleLine.ts'
import { largeRoundLine } from './largeRoundLine.ts'
import type { ChapterLine } from './line.ts'

export function offerLine(context: LineContext): ChapterLine {
  const { scan, chapter, events, cursor } = context
  // The chapter appears with the allocator's decision, a few records before the offer that results from it.
  const known = events.length > 0 ? events : chapter.events.slice(0, 1)
  const rounds: OfferRound[] = []
  for (const { kind, round } of known) if (kind === 'offer' && round) rounds.push(round)
  // The chapter begins with a run of the allocator. The line lists the frameworks as they stood at its first grant.
  const initialOrder = firstOrderOf(context, chapter.firstOrdinal)
  const toMs = scan.timeOf(rounds.reduce((latest, round) => Math.max(latest, latestMessageOf(round, cursor)), 0))
  const line = chapter.origin === 'idle' ? idleLine(context, rounds, toMs) : contestLine(context, rounds, initialOrder)
  return { ...line, toMs, ...(initialOrder && { order: activeOrderEntries(initialOrder) }) }
}

function contestLine(
  context: LineContext,
  rounds: readonly OfferRound[],
  initialOrder: GrantOrder | null,
): ChapterLine {
  const { phrases, cursor, chapter } = context
  if (chapter.isLargeRound) return largeRoundLine(context, rounds)
  const winner = chapter.subject
  const round = rounds.find(({ framework }) => framework === winner) as OfferRound
  const allTasks = promptLaunches(context)
  const winnerTasks = allTasks.filter(({ framework }) => framework === winner)
  const order = orderForRound(
    context,
    round,
    winnerTasks.map(({ agent }) => agent),
  )
  // `clause` says in a few words why the winner came first, and `sentences` say it in full.
  const { clause = '', sentences = [] } = order ? explainOrder(context, order) : {}
  const hasLaunched = winnerTasks.length > 0
  const outcome = hasLaunched ? launchOutcome(context, winnerTasks) : unusedOfferOutcome(context, round)
  const shares = hasLaunched && outcome !== 'launchRefused' ? shareChange(context, round) : null

  // Each outcome has a long and a short text, which take what they need from `params`. For example, `line.starts` is
  // "{clause} and starts {what} on {agents}", and `brief.share` is "starts {what}; share {before} → {after}".
  const params = { clause, ...launchParams(context, winnerTasks), ...shares }
  const statement = phrases.tUnchecked(`line.${outcome}`, params)
  const quotaFirst = servedFirstForQuota(context, round, initialOrder)
  const served = frameworkParams(phrases, [round, ...allTasks])
  const brief = phrases.tUnchecked(shares && outcome === 'starts' ? 'brief.share' : `brief.${outcome}`, params)
  const isShared = served.count > 1
  const who = phrases.framework(round.framework)
  const turn = quotaFirst
    ? phrases.t('label.offerAfterQuota', { who, first: quotaFirst.name })
    : phrases.t('label.offer', { who })
  const label = isShared ? phrases.t('label.offers', served) : turn
  return {
    label,
    result: isShared && outcome === 'starts' ? phrases.t('brief.allStart', { count: allTasks.length }) : brief,
    isResultTrouble: outcome === 'launchLost' || outcome === 'launchRefused' || outcome === 'offerLost',
    title: phrases.paragraph([quotaFirst?.clause, statement, othersStartText(context, round)]),
    remark: shares ? phrases.t('remark.share', { ...shares, after: shares.afterInFull }) : '',
    // The line may still change while it waits for the share after a launch, or for the answers to the offers.
    dependsOnTime: hasLaunched ? shares === null && outcome !== 'launchRefused' : round.hasOpenOffers(cursor),
    details: () => sentences,
    // The shares that decided the offer belong to its row. The summary stands beside the current ones.
    caption: () => {
      const told = outcome === 'starts' ? phrases.t('tell.starts', { ...params, who }) : phrases.withDetail(who, brief)
      const texts = [told, shares && phrases.t('tell.shareChange', shares), othersStartText(context, round)]
      return phrases.caption(label, ...nonEmptyTexts(texts).map((text) => phrases.sentence(text)))
    },
  }
}

/** Leaves out launches on offers that were held: the shares have changed since, and such a launch has its own line. */
function promptLaunches({ scan, chapter, cursor }: OverviewContext): readonly Task[] {
  const wasHeld = (task: Task): boolean =>
    mayHoldOffers(scan, task) && scan.timeOf(task.acceptOrdinal) - scan.timeOf(chapter.firstOrdinal) > IN_FLIGHT_MS
  return acceptedTasks(chapter, cursor).filter((task) => !wasHeld(task))
}

/** "b starts 2 tasks too", if frameworks other than the winner launch tasks. */
function othersStartText(context: OverviewContext, round: OfferRound): string | null {
  const { phrases } = context
  const launched = promptLaunches(context).filter(({ framework }) => framework !== round.framework)
  const tasks = phrases.t('tasks', { count: launched.length })
  return launched.length > 0 ? phrases.t('line.alsoStart', { ...frameworkParams(phrases, launched), tasks }) : null
}

/** Whether the tasks were refused by the master, lost on the way to agents that are down or cut off, or start. */
function launchOutcome({ scan, cursor }: OverviewContext, tasks: readonly Task[]) {
  const wasRefused = ({ steps: [first] }: Task): boolean => first?.state === 'ended' && first.ordinal <= cursor
  if (tasks.every(wasRefused)) return 'launchRefused'
  const isLost = ({ agent, acceptOrdinal }: Task): boolean => {
    const step = stepAt(scan.history.component(agent)?.steps ?? [], acceptOrdinal)
    return step?.down !== undefined || isCutFromMaster(step)
  }
  return tasks.every(isLost) ? 'launchLost' : 'starts'
}

/** What became of offers with which nothing has been launched. `gets` only says that the winner "gets the offer". */
function unusedOfferOutcome({ scan, cursor }: OverviewContext, round: OfferRound) {
  if (scan.deliveryAt(round.sentOrdinal, cursor) === 'lost') return 'offerLost'
  const hasAccepted = round.count('accepts', cursor) > 0 // An ACCEPT without a launch, such as a reservation.
  return hasAccepted || round.hasOpenOffers(cursor) ? 'gets' : 'declines'
}

/**
 * The winner's share before and after its launch. Offered resources count towards a share, so the new share is unknown
 * (null) until the winner's last answer has reached the master, which then takes back the unused resources.
 */
function shareChange(context: OverviewContext, round: OfferRound) {
  const order = orderForRound(context, round) // Before any offer of this round.
  if (!order) return null
  const { scan, phrases, cursor } = context
  const { trace } = scan
  // A scheduler that holds its other offers need never decline them, so only its ACCEPTs count.
  const lastDecline = mayHoldOffers(scan, round) ? 0 : latestUntil(round.declines, cursor)
  const arrivalOrdinal = scan.arrivalOrLoss(Math.max(latestUntil(round.accepts, cursor), lastDecline))
  // The new share is final once the millisecond of that arrival is over.
  if (arrivalOrdinal > cursor || scan.timeOf(arrivalOrdinal) === scan.timeOf(cursor)) return null
  const lastOrdinalOfMs = trace.ordinalAt(scan.timeOf(arrivalOrdinal))
  const newShare = pointAt(trace, shareSeries(order.grant.role, order.grant.framework), lastOrdinalOfMs)?.value
  if (newShare === undefined) return null
  const { framework = '', share = 0 } = order.entries[order.winner] ?? {}
  const params = { share: phrases.percent(newShare), count: agentsWhileJoining(scan, lastOrdinalOfMs) }
  const after = params.count > 0 ? phrases.t('share.ofAgents.brief', params) : params.share
  const afterInFull = params.count > 0 ? phrases.t('share.ofAgents', params) : params.share
  return { who: phrases.framework(framework), before: phrases.percent(share), after, afterInFull }
}

/** The number of agents that have registered, if others have started and not registered yet; otherwise 0. */
function agentsWhileJoining(scan: Scan, ordinal: number): number {
  const agents = seriesIndex(scan.trace).withTopic('agent')
  const count = partitionPoint(0, agents.length, (k) => (agents[k]?.ordinals[0] as number) <= ordinal)
  return count < scan.scenario.agents.filter(({ startAtMs }) => startAtMs <= scan.timeOf(ordinal)).length ? count : 0
}

function latestMessageOf({ sentOrdinal, accepts, declines, rescinds }: OfferRound, cursor: number): number {
  const answer = Math.max(latestUntil(accepts, cursor), latestUntil(declines, cursor), latestUntil(rescinds, cursor))
  return Math.max(answer, sentOrdinal <= cursor ? sentOrdinal : 0)
}

function launchParams({ phrases }: OverviewContext, tasks: readonly Task[]) {
  const names = phrases.tasks(tasks)
  // Unlike the path of an app, a bare id such as `a-0` does not show what it names, so we write "task a-0".
  const isBareTaskId = names === tasks[0]?.id
  const what = isBareTaskId ? phrases.t('task', { id: names, count: 1 }) : names
  return { what, agents: phrases.agentsOf(tasks) }
}

/** Another framework that was served before the winner because of its quota, and a clause that says so. */
function servedFirstForQuota(context: OverviewContext, round: OfferRound, initialOrder: GrantOrder | null) {
  if (initialOrder?.grant.stage !== QUOTA_STAGE) return null
  const recipient = initialOrder.entries[initialOrder.winner]?.framework
  if (recipient === undefined || recipient === round.framework) return null
  return { name: context.phrases.framework(recipient), clause: explainOrder(context, initialOrder).clause }
}
