/**
 * Builds the sequence diagram of an Overview chapter (one cause and its outcome) up to the playback position, `cursor`.
 * `plan.ts` has grouped the chapter's events into rows. Here each row gets its texts, its arrows (`hops`) between the
 * lifelines (lanes), the count of its repetitions, and its `stop`: the trace record at which it is complete.
 */
import { getOrAdd } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import type { OverviewArrow, OverviewRow } from '../chapter.ts'
import type { Owner } from '../../trace/owners.ts'
import { type OverviewContext, eventsUntil, ordinalsUntil } from '../context.ts'
import { topicOwner, type Phrases, truncateCaption, unique } from '../phrases.ts'
import { isClusterKind, isKind, EVENT_TRAITS } from '../scan/eventKinds.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { findRowStops } from './arrivals.ts'
import { clusterRow, overviewLaneOf, OPENING_ROWS } from './clusterRows.ts'
import { refuseMs } from './declines.ts'
import type { RowTexts, RowContext } from './rowTexts.ts'
import { OFFER_ROWS, offerRows } from './offerRows.ts'
import { type RowPlan, planRows } from './plan.ts'
import { TASK_ROWS } from './taskRows.ts'
import { LAUNCH_STEP } from '../launchStep.ts'

const DESCRIBERS = { ...TASK_ROWS, ...OFFER_ROWS, ...OPENING_ROWS }
/** Delays of a crash loop that are listed. */
const MAX_DELAYS = 4

/** One arrow for each pair of lanes; it has arrived when all its messages have. */
function arrowsOf(context: OverviewContext, chapter: ChapterLog, { kind, events }: RowPlan): readonly OverviewArrow[] {
  const { scan, cursor } = context
  const { trace } = scan
  const hops = new Map<string, OverviewArrow>()
  const lanes = new Map<number, ReturnType<typeof overviewLaneOf>>()
  const lane = (name: number) => getOrAdd(lanes, name, () => overviewLaneOf(context, trace.text(name)))
  for (const sent of kind === 'failedAgain' ? [] : events.flatMap(({ messages }) => ordinalsUntil(messages, cursor))) {
    const [from, to] = [lane(trace.from[sent] as number), lane(trace.to[sent] as number)]
    const delivery = scan.deliveryAt(sent, cursor)
    const before = hops.get(`${from} ${to}`)?.fate
    // Among the messages of an arrow, one in flight (`sent`) outranks a lost one, which outranks those that arrived.
    const fate = before === undefined || before === 'arrived' || delivery === 'sent' ? delivery : before
    const step = kind === 'offer' && chapter.origin !== 'start' ? LAUNCH_STEP.offer : trace.stepOf(sent)
    hops.set(`${from} ${to}`, {
      from,
      to,
      step: step === 0 || EVENT_TRAITS[kind].about === 'message' ? null : step,
      fate,
    })
  }
  return [...hops.values()]
}

/** `1 s, 1.2 s, … 5.2 s`: Marathon's delays before the launches of a crash loop; empty if it had none. */
export function backoffDelaysText(context: OverviewContext, chapter: ChapterLog): string {
  const { phrases, cursor, scan } = context
  // A timer before the first failure is the rest of an earlier delay.
  const first = chapter.failures[0]?.at ?? Infinity
  const timers = eventsUntil(chapter.events, cursor).filter(({ kind, at }) => kind === 'backoff' && at > first)
  // Skip a timer if the next one was set before it was due, as when several instances fail together.
  const isLastOfBurst = ({ at }: ChapterEvent, k: number): boolean =>
    scan.timeOf(timers[k + 1]?.at ?? at) >= (scan.trace.due[at] as number) || k === timers.length - 1
  const delays = timers.filter(isLastOfBurst).map(({ at }) => phrases.duration(scan.delayMs(at)))
  const shown = delays.length <= MAX_DELAYS ? delays : [...delays.slice(0, MAX_DELAYS - 1), `… ${delays.at(-1)}`]
  return phrases.words.series(shown)
}

/** The count and label of the repetitions folded into a row; null if there are none. */
function repeatOf(
  context: OverviewContext,
  chapter: ChapterLog,
  plan: RowPlan,
  plans: readonly RowPlan[],
): OverviewRow['repeat'] {
  const { phrases, scan, cursor } = context
  if (plan.fold === null) return null
  if (plan.fold === 'retries') {
    const [count, delays] = [eventsUntil(chapter.failures, cursor).length, backoffDelaysText(context, chapter)]
    const label = phrases.t(delays === '' ? 'repeat.relaunched' : 'repeat.retries', { count, delays })
    return { id: `${chapter.id}/retries`, count, label }
  }
  if (plan.fold === 'more') {
    const count = plan.folded.length
    return { id: `${chapter.id}/${plan.id}`, count: count + 1, label: phrases.t('repeat.more', { count }) }
  }
  // Declined offers: the rows of the offer and of its answer share one id, so that they repeat as one exchange.
  const round = plan.events[0]?.round
  const offer =
    plans.find(({ kind, events }) => kind === 'offer' && events.some((event) => event.round === round)) ?? plan
  const count = Math.max(offer.folded.length, plan.folded.length) + 1
  const declines = ordinalsUntil(offer.folded.at(-1)?.round?.declines ?? [], cursor)
  const last = declines.at(-1)
  const filterEndMs = last === undefined ? 0 : scan.timeOf(last) + refuseMs(context, last)
  // If the workload (`topic`) still waits behind its last decline's filter, the label says when that expires.
  const awaitsFilterEnd =
    filterEndMs > scan.timeOf(cursor) &&
    chapter.topic !== null &&
    chapter.events.findLast(({ at }) => at <= cursor)?.kind === 'offer' &&
    cursor < (chapter.next?.at ?? Infinity)
  const label = awaitsFilterEnd
    ? phrases.t('repeat.due', { count, at: phrases.timestamp(filterEndMs) })
    : phrases.t('repeat.times', { count })
  return { id: `${chapter.id}/${offer.id}`, count, label }
}

function ownerOfRow({ chapter, tasks, first, plan }: RowContext): Owner | null {
  const [task] = tasks
  if (task) return { framework: task.framework, app: (tasks.every(({ app }) => app === task.app) && task.app) || null }
  if (chapter.topic) return isKind(plan.kind, 'offer', 'decline', 'round', 'timeout') ? null : topicOwner(chapter.topic)
  return first.round && first.round.allocation >= 0 ? { framework: first.round.framework, app: null } : null
}

function recordsOf({ events, folded }: RowPlan, cursor: number): readonly number[] {
  const recordsOfEvent = ({ at, messages, kind, round }: ChapterEvent): readonly number[] => {
    if (round && (kind === 'compare' || kind === 'kept')) return [kind === 'kept' ? round.sent : round.allocation]
    return messages.length > 0 ? ordinalsUntil(messages, cursor) : [at]
  }
  return unique([...events, ...folded].flatMap(recordsOfEvent)).sort((a, b) => a - b)
}

function describeRow(context: RowContext): readonly RowTexts[] {
  const { kind } = context
  if (kind === 'offer') return offerRows(context)
  if (isClusterKind(kind)) return [clusterRow({ ...context, kind })]
  return [(DESCRIBERS[kind] as (context: RowContext) => RowTexts)(context)]
}

const TEXT_CACHE = new WeakMap<
  Phrases,
  Map<string, { readonly version: string; readonly rowTexts: readonly RowTexts[] }>
>()

/** The texts of a row, which are made again only when it has merged more: an offer may be of a thousand agents. */
function cachedRowTexts(context: RowContext): readonly RowTexts[] {
  const { phrases, chapter, plan, first, cursor } = context
  // These texts also depend on what has happened since.
  if (isKind(plan.kind, 'pull', 'fetch', 'wants', 'action') || first.status?.state === 'TASK_RUNNING')
    return describeRow(context)
  const all = TEXT_CACHE.get(phrases) ?? new Map()
  TEXT_CACHE.set(phrases, all)
  const answers = plan.events.flatMap(({ round }) =>
    round && isKind(plan.kind, 'decline', 'timeout') ? [round.declines, round.accepts, round.rescinds] : [],
  )
  const hops = first.status ? plan.events.map(({ messages }) => messages) : []
  // The version changes whenever the row gains an event, an answer to its offers, or a hop of its status updates.
  const version = [plan.events.length, ...[...answers, ...hops].map((list) => lastAtMost(list, cursor))].join()
  const key = `${chapter.id}/${plan.id}`
  if (all.get(key)?.version !== version) all.set(key, { version, rowTexts: describeRow(context) })
  return all.get(key).rowTexts
}

function rowsOfPlan(
  context: OverviewContext,
  chapter: ChapterLog,
  plan: RowPlan,
  plans: readonly RowPlan[],
  stop: number,
): readonly OverviewRow[] {
  const { phrases, cursor } = context
  const tasks = unique(plan.events.flatMap(({ task }) => task ?? []))
  const rowContext: RowContext = {
    ...context,
    chapter,
    plan,
    tasks,
    kind: plan.kind,
    first: plan.events[0] as ChapterEvent,
  }
  const rowTexts = cachedRowTexts(rowContext)
  const hops = arrowsOf(context, chapter, plan)
  const isLost = hops.some(({ fate }) => fate === 'lost')
  const arrowShape = plan.kind === 'decline' ? 'decline' : rowContext.first.status && 'status'
  const shape = hops.length === 0 ? 'note' : (arrowShape ?? 'message')
  const common = { shape, hops, stop, owner: ownerOfRow(rowContext), tasks: tasks.map(({ id }) => id) } as const
  const more = { records: recordsOf(plan, cursor), repeat: repeatOf(context, chapter, plan, plans) }
  return rowTexts.map(({ shortLabel, lane = 'master', isTrouble = false, agents, caption, ...texts }, k) => ({
    ...common,
    ...more,
    ...texts,
    id: `${chapter.id}/${plan.id}${k === rowTexts.length - 1 ? '' : `/${k}`}`,
    shortLabel: phrases.truncateLabel(shortLabel || texts.label),
    lane: shape === 'note' ? lane : null,
    isTrouble: isTrouble || isLost,
    agents: unique(agents ?? tasks.map(({ agent }) => agent)),
    caption: truncateCaption(
      isLost && !isKind(plan.kind, 'lost', 'ping', 'probe', 'readinessProbe')
        ? { ...caption, sentences: [phrases.t('tell.neverArrives'), ...caption.sentences] }
        : caption,
    ),
  }))
}

/** Arrows are numbered by their `LAUNCH_STEP`. Hides the numbers that would look out of order. */
function hideUnorderedStepNumbers(rows: readonly OverviewRow[], chapter: ChapterLog): readonly OverviewRow[] {
  let highest = 0
  return rows.map((row) => {
    const step = row.hops[0]?.step ?? null
    const isLaunch = chapter.topic !== null || chapter.origin === 'start' || chapter.kind === 'offer'
    if (step === null) return row
    if (step >= LAUNCH_STEP.updateToAgent && isLaunch && highest > 0) {
      // After a status update the next launch may begin.
      highest = 1
      return row
    }
    const isNumbered = isLaunch && step < LAUNCH_STEP.updateToAgent && step >= highest
    if (isNumbered) highest = step
    return isNumbered ? row : { ...row, hops: row.hops.map((hop) => ({ ...hop, step: null })) }
  })
}

/** `stops` has the stop of each row as far as the trace reaches: a row that will merge more is not complete yet. */
export function buildChapterRows(
  context: OverviewContext,
  chapter: ChapterLog,
  stops: ReadonlyMap<string, number>,
): readonly OverviewRow[] {
  const { scan, cursor } = context
  const plans = planRows(scan, chapter, cursor)
  const stopsSoFar = findRowStops(scan, plans)
  const stopAt = (plan: RowPlan): number => {
    const stop = stops.get(plan.id) ?? stopsSoFar.get(plan.id) ?? Infinity
    return stop <= cursor ? stop : Infinity
  }
  const sorted = plans
    .map((plan) => ({ plan, stop: stopAt(plan) }))
    .sort((a, b) => (a.stop === b.stop ? 0 : a.stop - b.stop))
  return hideUnorderedStepNumbers(
    sorted.flatMap(({ plan, stop }) => rowsOfPlan(context, chapter, plan, plans, stop)),
    chapter,
  )
}
