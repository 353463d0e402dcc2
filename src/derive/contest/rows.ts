/** Writes the rows of a phase: the offers that a team uses, each with its decision, and the tasks that end. */
import { getOrAdd } from '#base/collections.ts'
import { sum } from 'd3'
import type { Caption, OverviewRow } from '../overview/chapter.ts'
import { eventsUntil, groupBy, ordinalsUntil, tasksOf, unique } from '../overview/context.ts'
import { type Phrases, truncateCaption } from '../overview/phrases.ts'
import { rowsOfPlan } from '../overview/rows/rows.ts'
import type { RowContext } from '../overview/rows/rowTexts.ts'
import { activeOrderEntries, decisionOfRound, explainOrder, orderForGrant } from '../overview/rows/shares.ts'
import type { Scan } from '../overview/scan/scan.ts'
import type { Phase } from './contest.ts'
import type { PlannedRow } from './plan.ts'
import { describeSplit } from './split.ts'

/** A contest need never end, so only its newest rows are drawn. */
const MAX_ROWS = 48

/** A complete row is the same at every later cursor. */
const COMPLETE_ROWS = new WeakMap<Phrases, WeakMap<PlannedRow, readonly OverviewRow[]>>()

/** Names the agents that the team goes on to use, and says why it came first for the first of them. */
function withDecision(context: RowContext, row: OverviewRow): OverviewRow {
  const {
    scan,
    phrases,
    firstEvent: { round },
  } = context
  if (!round) return row
  const agents = unique(round.accepts.flatMap((accept) => scan.history.launchedBy(accept)).map(({ agent }) => agent))
  const decision = decisionOfRound(context, round, agents[0])
  const order = decision && orderForGrant(context, decision.allocation, decision.grant)
  if (!order) return row
  const { clause, figures, sentences } = explainOrder(context, order)
  const params = { who: phrases.framework(round.framework), agent: order.grant.agent, count: round.offerCount - 1 }
  const offers = phrases.t(params.count === 0 ? 'contest.offer' : 'contest.offers', params)
  return {
    ...row,
    decision,
    stage: order.grant.stage,
    order: activeOrderEntries(order),
    owner: { framework: round.framework, app: null },
    label: phrases.withDetail(offers, figures),
    shortLabel: phrases.truncateLabel(offers),
    caption: truncateCaption(
      phrases.caption(phrases.t('contest.gets', params), phrases.sentence(clause), ...sentences),
    ),
  }
}

export function phaseRows(scan: Scan, phrases: Phrases, phase: Phase, cursor: number): readonly OverviewRow[] {
  const { rows: planned, unused, resultOrdinal } = phase.plan()
  const build = ({ chapter, plan: whole, completeOrdinal }: PlannedRow): readonly OverviewRow[] => {
    const [firstEvent, ...later] = whole.events
    const plan: typeof whole = { ...whole, events: [firstEvent, ...eventsUntil(later, cursor)] }
    const context = {
      scan,
      phrases,
      chapter,
      cursor: Math.min(cursor, completeOrdinal),
      plan,
      kind: plan.kind,
      firstEvent,
      tasks: unique(tasksOf(plan.events)),
    }
    return rowsOfPlan(context, [plan], completeOrdinal <= cursor ? completeOrdinal : Infinity).map((row) => ({
      ...(plan.kind === 'offer' ? withDecision(context, row) : row),
      id: row.id.replace(chapter.id, phase.id),
    }))
  }
  const note = (
    id: string,
    label: string,
    caption: Caption,
    completeOrdinal: number,
    records: readonly number[],
  ): OverviewRow => ({
    id: `${phase.id}/${id}`,
    shape: 'note',
    label,
    shortLabel: phrases.truncateLabel(label),
    hops: [],
    lane: 'master',
    owner: null,
    isTrouble: false,
    agents: [],
    tasks: [],
    records,
    completeOrdinal,
    caption,
    repeat: null,
  })

  const begun = planned.filter(({ plan }) => plan.events[0].ordinal <= cursor)
  const cache = getOrAdd(COMPLETE_ROWS, phrases, () => new WeakMap())
  const rows = begun
    .slice(-MAX_ROWS)
    .flatMap((row) => (row.completeOrdinal <= cursor ? getOrAdd(cache, row, () => build(row)) : build(row)))
  const lastOmitted = begun.at(-MAX_ROWS - 1)?.completeOrdinal ?? -1
  if (lastOmitted >= 0) {
    const label = phrases.t('contest.earlier', { count: begun.length - MAX_ROWS })
    rows.unshift(note('earlier', label, phrases.caption(label), lastOmitted, []))
  }
  if (resultOrdinal !== null && resultOrdinal <= cursor && resultOrdinal > lastOmitted) {
    const { caption } = describeSplit(scan, phrases, phase, resultOrdinal)
    rows.push(note('split', caption.headline, caption, resultOrdinal, [resultOrdinal]))
  }
  rows.sort((a, b) => a.completeOrdinal - b.completeOrdinal || 0)

  // The rounds in which nothing was launched fold into one note between two rows.
  const usedAllocations = new Set(planned.map(({ plan }) => plan.events[0].round?.allocation))
  const idle = unused.filter(
    (round) =>
      round.sentOrdinal > lastOmitted && round.count('declines', cursor) > 0 && !usedAllocations.has(round.allocation),
  )
  const gaps = groupBy(idle, ({ sentOrdinal }) =>
    rows.findIndex(({ completeOrdinal }) => completeOrdinal > sentOrdinal),
  )
  const folds = [...gaps.values()].map((rounds) => {
    const label = phrases.t('contest.unused', { count: sum(rounds, ({ offerCount }) => offerCount) })
    const records = rounds
      .flatMap(({ sentOrdinal, declines }) => [sentOrdinal, ...ordinalsUntil(declines, cursor)])
      .sort((a, b) => a - b)
    return note(
      `unused-${rounds[0].sentOrdinal}`,
      label,
      phrases.caption(label, phrases.t('contest.unused.why')),
      (rounds.at(-1) ?? rounds[0]).sentOrdinal,
      records,
    )
  })
  return [...folds, ...rows].sort((a, b) => a.completeOrdinal - b.completeOrdinal || 0)
}
