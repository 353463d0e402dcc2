/** Chooses the rows of a phase, where Next stops, and when its split is stated. */
import { getOrAdd, groupBy } from '#base/collections.ts'
import { max } from 'd3'
import { drfOrderForGrant } from '#facts/drf/order.ts'
import { serviceIn } from '#facts/history/service.ts'
import { countStepsUntil } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import type { Task } from '#facts/history/types.ts'
import type { PlaybackStop } from '../chapters/chapter.ts'
import { historiesOf } from '../chapters/facts.ts'
import { completionsOf } from '../chapters/rows/completion.ts'
import { planRows, type RowPlan } from '../chapters/rows/plan.ts'
import { decisionOfRound } from '../chapters/rows/shares.ts'
import { DECISION, isDecision, MAX_SINGLE_TURNS, rowTopic } from '../chapters/rowTopic.ts'
import type { OfferRound } from '../chapters/scan/offers.ts'
import type { Scan } from '../chapters/scan/scan.ts'
import { isStartingOrRunning } from '../chapters/scan/taskEvents.ts'
import type { ChapterEvent, ChapterLog } from '../chapters/scan/types.ts'
import type { Phase } from './contest.ts'
import { queuedAt, usualCount } from './taskCounts.ts'

/** Tasks that run for at most this long are replaced often enough for an average. */
const MAX_SHORT_TASK_MS = 30_000
const AVERAGED_MS = 25_000
/** The result waits at most this much longer for a moment with the typical split. */
const MAX_TYPICAL_WAIT_MS = 15_000
/** Playback to the result shows so many rows one by one, and gets through the rest in so many hops. */
const [ROWS_PLAYED, HOPS] = [6, 6]

export interface PlannedRow {
  readonly chapter: ChapterLog
  readonly plan: RowPlan
  readonly completeOrdinal: number
}

export interface PhasePlan {
  /** In the order in which they complete. */
  readonly rows: readonly PlannedRow[]
  /** The offers of the rounds in which no team has launched anything. */
  readonly unused: readonly OfferRound[]
  readonly stops: readonly PlaybackStop[]
  /** When the tasks from before the phase's action took effect have ended. Null if the tasks are long, so that the split stands still. */
  readonly steadyFromMs: number | null
  /** Where the split is stated; null if the phase, or the trace so far, ends earlier. */
  readonly resultOrdinal: number | null
}

type Bounds = Omit<Phase, 'plan'>

const isLaunchDetail = ({ kind, update }: ChapterEvent): boolean =>
  kind === 'launch' || kind === 'start' || (update !== undefined && isStartingOrRunning(update.state))

export function planPhase(scan: Scan, phase: Bounds): PhasePlan {
  const { teams, firstOrdinal, visibleFromOrdinal, end } = phase
  const roundMs = scan.scenario.master.allocationIntervalMs
  const longestMs =
    max(
      teams.flatMap(({ workload }) => workload.jobParts),
      ({ spec }) => spec.runMs ?? Infinity,
    ) ?? Infinity
  // Until the master notices a dead host, the tasks on it still count towards the shares.
  const settledMs = scan.timeOf(Math.min(visibleFromOrdinal, scan.trace.count - 1))
  const steadyFromMs = longestMs <= MAX_SHORT_TASK_MS ? settledMs + longestMs + roundMs : null

  const eventsInPhase = ({ events }: ChapterLog) =>
    events.slice(countStepsUntil(events, firstOrdinal - 1), countStepsUntil(events, end - 1))
  const rows: PlannedRow[] = []
  const declined: OfferRound[] = []
  const add = (chapter: ChapterLog, plan: RowPlan): void =>
    void rows.push({
      chapter,
      plan,
      completeOrdinal: completionsOf(scan, chapter, [plan])[0]?.completeOrdinal ?? Infinity,
    })
  for (const chapter of phase.opening)
    for (const plan of planRows(scan, chapter, scan.trace.count - 1)) add(chapter, plan)
  for (const team of teams) {
    const chapters = scan.chapters.filter(({ workload }) => workload === team.workload)
    const shown: ChapterEvent[] = []
    for (const event of new Set(chapters.flatMap(eventsInPhase))) {
      if (event.kind === 'offer' && event.round?.accepts.length === 0) declined.push(event.round)
      else if (event.kind === 'offer' || (event.task && (steadyFromMs === null || !isLaunchDetail(event))))
        shown.push(event)
    }
    // Like events of one round share a row.
    const keyOf = ({ kind, round, update, ordinal }: ChapterEvent): string =>
      `${kind} ${update?.state} ${round?.sentOrdinal ?? Math.floor(scan.timeOf(ordinal) / roundMs)}`
    for (const [first, ...others] of groupBy(shown, keyOf).values()) {
      const { kind, ordinal } = first
      add(team, {
        id: `${kind}-${ordinal}-${team.subject}`,
        kind,
        events: [first, ...others],
        folded: [],
        foldReason: null,
      })
    }
  }
  rows.sort((a, b) => a.completeOrdinal - b.completeOrdinal || 0)
  const used = new Set(rows.map(({ plan }) => plan.events[0].round?.allocation))
  const unused = declined.filter(({ allocation }) => !used.has(allocation))
  unused.sort((a, b) => a.sentOrdinal - b.sentOrdinal)

  const resultOrdinal =
    rows.length === 0 && phase.previous?.teams.length === teams.length
      ? null
      : findResult(scan, phase, rows, steadyFromMs)
  return { rows, unused, stops: planStops(scan, phase, rows, resultOrdinal), steadyFromMs, resultOrdinal }
}

function planStops(scan: Scan, phase: Bounds, rows: readonly PlannedRow[], resultOrdinal: number | null) {
  const { id, visibleFromOrdinal, end } = phase
  const stopAt = (ordinal: number, row: string): PlaybackStop => ({ ordinal, chapterId: id, rowId: `${id}/${row}` })
  // A new weight or quota makes the decisions new again.
  const topicOf = (chapter: ChapterLog, plan: RowPlan): string => {
    const topic = rowTopic(scan, chapter, plan)
    return topic === DECISION && phase.roleChange ? `${topic} ${id}` : topic
  }
  const rounds = new Map(rows.map(({ plan }) => [`${id}/${plan.id}`, plan.events[0].round]))
  const isPlainDecision = (stop: PlaybackStop) => isDecision(stop) && followsPlainRule(scan, rounds.get(stop.rowId))
  const stops = [
    ...rows.map(({ chapter, plan, completeOrdinal }) => ({
      ...stopAt(completeOrdinal, plan.id),
      topic: topicOf(chapter, plan),
    })),
    stopAt(resultOrdinal ?? Infinity, 'split'),
  ]
    .filter(({ ordinal }) => ordinal >= visibleFromOrdinal && ordinal < end)
    .sort((a, b) => a.ordinal - b.ordinal)
    .filter(({ ordinal }, n, all) => ordinal !== all[n + 1]?.ordinal)
  return withShortcuts(stops, resultOrdinal, isPlainDecision)
}

/** Short tasks have their result after a period, and long ones once a round launches no more. */
function findResult(
  scan: Scan,
  { visibleFromOrdinal, end, teams }: Bounds,
  rows: readonly PlannedRow[],
  steadyFromMs: number | null,
) {
  const { trace } = scan
  if (visibleFromOrdinal >= trace.count) return null
  const roundMs = scan.scenario.master.allocationIntervalMs
  // The last room may go to a team that declines it for some rounds, before another takes it for good.
  const isForGood = teams.every(({ workload }) => workload.jobParts.every(({ spec }) => spec.runMs === null))
  const patienceMs = Math.max(roundMs, isForGood ? NORMAL_WAIT_MS : 0)
  let dueMs = scan.timeOf(visibleFromOrdinal) + 2 * roundMs
  if (steadyFromMs !== null) dueMs = Math.max(dueMs, steadyFromMs + AVERAGED_MS)
  else
    for (const { completeOrdinal } of rows)
      if (scan.timeOf(completeOrdinal) < dueMs + patienceMs)
        dueMs = Math.max(dueMs, scan.timeOf(completeOrdinal) + roundMs)
  // Halfway between two rounds, the offers are answered and the new tasks run.
  const firstMs = (Math.floor(dueMs / roundMs) + 0.5) * roundMs
  const last = trace.count - 1
  let firstOrdinal: number | null = null
  for (let atMs = firstMs; atMs <= firstMs + MAX_TYPICAL_WAIT_MS; atMs += roundMs) {
    // An action that the user takes at the result comes before that time, and must not take the result away.
    if (end <= last && scan.timeOf(end) <= atMs - roundMs / 2) break
    if (scan.timeOf(last) <= atMs + roundMs + patienceMs && !scan.isEndOfRun(last)) return null
    const ordinal = Math.min(trace.ordinalAt(atMs), end - 1)
    if (steadyFromMs === null || isTypicalAt(scan, teams, steadyFromMs, ordinal)) return ordinal
    firstOrdinal ??= ordinal
  }
  return firstOrdinal
}

/** Whether the cluster shows the split that a result would state. Once a queue is empty, that is the current split. */
function isTypicalAt(scan: Scan, teams: Bounds['teams'], fromMs: number, ordinal: number): boolean {
  if (teams.some((team) => queuedAt(team, ordinal) <= 0)) return true
  return teams.every((team) => {
    const levels = serviceIn(historiesOf(team.workload), fromMs, scan.timeOf(ordinal), ordinal)
    return levels.at(-1)?.serving === usualCount(levels)
  })
}

/** A phase is planned again whenever the trace grows, and ranking the frameworks is the costly part. */
const PLAIN_BY_TASK = new WeakMap<Task, boolean>()

/** Whether the first offer that a team uses went to it by its share, and not because a filter held a rival back. */
function followsPlainRule(scan: Scan, round: OfferRound | undefined): boolean {
  const tasks = round?.accepts.flatMap((accept) => scan.history.launchedBy(accept)) ?? []
  const newest = tasks.at(-1)
  return round && newest ? getOrAdd(PLAIN_BY_TASK, newest, () => isUnfiltered(scan, round, tasks)) : false
}

function isUnfiltered(scan: Scan, round: OfferRound, tasks: readonly Task[]): boolean {
  const decision = decisionOfRound(
    { scan },
    round,
    tasks.map(({ agent }) => agent),
  )
  const order = decision && drfOrderForGrant(scan.trace, decision.allocation, decision.grant)
  return order?.entries.every(({ skipReason }) => skipReason !== 'Filtered') ?? false
}

/**
 * Playback takes each of the first decisions, and the rest in a few hops. The hops land on decisions, so that Fair shares
 * has one to show, and pass over the exceptions to the rule of DRF. Next still stops at those.
 */
function withShortcuts(
  stops: readonly PlaybackStop[],
  resultOrdinal: number | null,
  isPlainDecision: (stop: PlaybackStop) => boolean,
): readonly PlaybackStop[] {
  const resultIndex = stops.findIndex(({ ordinal }) => ordinal === resultOrdinal)
  const stride = Math.ceil((resultIndex + 1 - ROWS_PLAYED) / HOPS)
  if (stride < 2) return stops
  const decisions = stops.slice(0, resultIndex).map(isDecision)
  const plain = stops.slice(0, resultIndex).map(isPlainDecision)
  // The narration announces the hops at this decision.
  const lastSingle = stops.indexOf(stops.filter(isDecision)[MAX_SINGLE_TURNS] ?? (stops[resultIndex] as PlaybackStop))
  return stops.map((stop, n) => {
    if (n < ROWS_PLAYED || n >= resultIndex || (n <= lastSingle && decisions[n])) return stop
    const index = n < lastSingle ? decisions.indexOf(true, n) : plain.indexOf(true, n + stride - 1)
    return { ...stop, shortcut: stops[index < 0 ? resultIndex : index] as PlaybackStop }
  })
}
