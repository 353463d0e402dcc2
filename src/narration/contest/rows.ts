/** Writes the rows of a phase: the offers that a team uses, each with its decision, and the tasks that end. */
import { getOrAdd, groupBy, unique } from '#base/collections.ts'
import { sum } from 'd3'
import { type Caption, type Phrases, truncateCaption } from '../text/phrases.ts'
import type { OverviewRow } from '../chapters/chapter.ts'
import { eventsUntil, ordinalsUntil, tasksOf } from '#facts/history/steps.ts'
import { rowsOfPlan } from '../chapters/rows/rows.ts'
import type { RowContext } from '../chapters/rows/rowTexts.ts'
import { orderForGrant } from '#facts/drf/skips.ts'
import { activeOrderEntries, decisionOfRound } from '../chapters/rows/shares.ts'
import { explainOrder } from '../text/orderText.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import type { Phase } from './contest.ts'
import type { PlannedRow } from './plan.ts'
import { describeSplit } from './split.ts'

/** A contest need never end, so only its newest rows are drawn. Its result reaches further back, for its first offers. */
const MAX_ROWS = { playing: 78, atResult: 480 }

/** A complete row is the same at every later cursor. */
const COMPLETE_ROWS = new WeakMap<Phrases, WeakMap<PlannedRow, readonly OverviewRow[]>>()

/** Names the agents that the team goes on to use, and says why it came first for the one that was allocated first. */
function withDecision(context: RowContext, row: OverviewRow): OverviewRow {
  const {
    scan,
    phrases,
    firstEvent: { round },
  } = context
  if (!round) return row
  const agents = unique(round.accepts.flatMap((accept) => scan.history.launchedBy(accept)).map(({ agent }) => agent))
  const decision = decisionOfRound(context, round, agents)
  const order = decision && orderForGrant(context.scan, decision.allocation, decision.grant)
  if (!order) return row
  const { clause, figures, sentences, rules, lowest, turn } = explainOrder(context, order)
  const params = { who: phrases.framework(round.framework), agent: order.grant.agent, count: round.offerCount - 1 }
  const offers = phrases.t(params.count === 0 ? 'contest.offer' : 'contest.offers', params)
  return {
    ...row,
    decision,
    stage: order.grant.stage,
    order: activeOrderEntries(order),
    owner: { framework: round.framework, app: null },
    label: phrases.withDetail(offers, figures),
    drawnLabel: offers,
    turnHeadline: turn,
    drawnSentences: row.hops.some(({ fate }) => fate === 'lost') ? undefined : rules,
    shortLabel: phrases.truncateLabel(offers),
    caption: truncateCaption(
      phrases.caption(
        phrases.t(lowest ? `contest.gets.${lowest}` : 'contest.gets', params),
        phrases.sentence(clause),
        ...sentences,
      ),
    ),
  }
}

function describeRow(scan: Scan, phrases: Phrases, planned: PlannedRow, cursor: number): readonly OverviewRow[] {
  const { chapter, completeOrdinal } = planned
  const [firstEvent, ...later] = planned.plan.events
  const plan: PlannedRow['plan'] = { ...planned.plan, events: [firstEvent, ...eventsUntil(later, cursor)] }
  const tasks = unique(tasksOf(plan.events))
  const context = { scan, phrases, chapter, cursor, plan, kind: plan.kind, firstEvent, tasks }
  const rows = rowsOfPlan(context, [plan], completeOrdinal <= cursor ? completeOrdinal : Infinity)
  if (plan.kind === 'offer') return rows.map((row) => withDecision(context, row))
  const params = { who: phrases.framework(tasks[0]?.framework ?? ''), count: tasks.length }
  return rows.map((row) =>
    row.taskState === 'TASK_FINISHED' && !row.isTrouble
      ? { ...row, drawnLabel: phrases.t('contest.finish', params) }
      : row,
  )
}

const NOTE = {
  shape: 'note',
  hops: [],
  lane: 'master',
  owner: null,
  isTrouble: false,
  agents: [],
  tasks: [],
  repeat: null,
} as const

function note(phrases: Phrases, id: string, caption: Caption, completeOrdinal: number, records: number[]): OverviewRow {
  const label = caption.headline
  return { ...NOTE, id, label, shortLabel: phrases.truncateLabel(label), records, completeOrdinal, caption }
}

/** The rounds in which nothing was launched fold into one note between two rows. */
function unusedOfferNotes(phrases: Phrases, phase: Phase, rows: readonly OverviewRow[], from: number, cursor: number) {
  const idle = phase.plan().unused.filter((round) => round.sentOrdinal > from && round.count('declines', cursor) > 0)
  const gaps = groupBy(idle, ({ sentOrdinal }) => rows.findIndex((row) => row.completeOrdinal > sentOrdinal))
  return [...gaps.values()].map((rounds) => {
    const label = phrases.t('contest.unused', { count: sum(rounds, ({ offerCount }) => offerCount) })
    const caption = phrases.caption(label, phrases.t('contest.unused.why'))
    const records = rounds.flatMap(({ sentOrdinal, declines }) => [sentOrdinal, ...ordinalsUntil(declines, cursor)])
    records.sort((a, b) => a - b)
    return note(phrases, `${phase.id}/unused-${records[0]}`, caption, (rounds.at(-1) ?? rounds[0]).sentOrdinal, records)
  })
}

const byCompletion = (a: OverviewRow, b: OverviewRow): number => a.completeOrdinal - b.completeOrdinal || 0

/** The drawn rows do not begin between an offer and its accept. */
function omittedCount(begun: readonly PlannedRow[], maxRows: number): number {
  let count = Math.max(0, begun.length - maxRows)
  while (count > 0 && (begun[count - 1]?.plan.kind === 'offer' || begun[count]?.plan.kind === 'accept')) count += 1
  return Math.min(count, begun.length)
}

export function phaseRows(scan: Scan, phrases: Phrases, phase: Phase, cursor: number): readonly OverviewRow[] {
  const { rows: planned, resultOrdinal } = phase.plan()
  const begun = planned.filter(({ plan }) => plan.events[0].ordinal <= cursor)
  const cache = getOrAdd(COMPLETE_ROWS, phrases, () => new WeakMap())
  const isAtResult =
    resultOrdinal !== null &&
    resultOrdinal <= cursor &&
    begun.every(({ plan }) => plan.events[0].ordinal <= resultOrdinal)
  const omitted = omittedCount(begun, isAtResult ? MAX_ROWS.atResult : MAX_ROWS.playing)
  const rows = begun.slice(omitted).flatMap((one): readonly OverviewRow[] => {
    const build = (at: number) =>
      describeRow(scan, phrases, one, at).map((row) => ({ ...row, id: row.id.replace(one.chapter.id, phase.id) }))
    return one.completeOrdinal <= cursor ? getOrAdd(cache, one, () => build(one.completeOrdinal)) : build(cursor)
  })
  const lastOmitted = begun[omitted - 1]?.completeOrdinal ?? -1
  if (lastOmitted >= 0) {
    const caption = phrases.caption(phrases.t('contest.earlier', { count: omitted }))
    rows.unshift(note(phrases, `${phase.id}/earlier`, caption, lastOmitted, []))
  }
  if (resultOrdinal !== null && resultOrdinal <= cursor && resultOrdinal > lastOmitted) {
    const { caption, result, weights } = describeSplit(scan, phrases, phase, resultOrdinal)
    const label = phrases.t('split.row', { result })
    rows.push({
      ...note(phrases, `${phase.id}/split`, phrases.caption(label), resultOrdinal, [resultOrdinal]),
      ...(weights && { drawnLabel: phrases.t('split.row.weighted', { result, weights }) }),
      caption,
    })
  }
  rows.sort(byCompletion)
  return [...unusedOfferNotes(phrases, phase, rows, lastOmitted, cursor), ...rows].sort(byCompletion)
}
