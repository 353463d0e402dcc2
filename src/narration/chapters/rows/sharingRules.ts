/**
 * The rules by which similar events share a row of the Overview's sequence diagram. Parallel events are merged into one
 * label ("launch /web × 2"). Repetitions get rows of their own up to a limit, and are then only counted (folded).
 *
 * The Overview divides a run into chapters. Three kinds (`chapter.origin`) have special rules: the cluster's `start`, a
 * `contest` of frameworks for offers, and an `idle` period with offers that nobody needs. A round is one offers message
 * and its answers. `RoundRows` knows the rows that each round has got so far.
 */
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { EVENT_TRAITS, isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { isAfterFirstFailure } from './crashLoop.ts'
import type { RowPlan } from './plan.ts'
import type { RoundRows } from './roundRows.ts'
import { isPartOfRound } from './similarEvents.ts'

/** Similar events count as parallel if they are at most this far apart. */
export const PARALLEL_MS = 600
/** The same limit for the chapter in which the cluster starts. */
const PARALLEL_AT_START_MS = 1200
/** Once similar events have this many rows, further ones fold into the last row. */
const MAX_SIMILAR_ROWS = 4
/** In a larger cluster, events share a row whatever happens between them. */
const MAX_AGENTS_WITH_OWN_ROWS = 8

export type FoldReason = 'unusedOffers' | 'failedRetries' | 'tooManyRows'

/** An event, and the last row of similar events, which it might join. */
interface EventAndRow {
  readonly chapter: ChapterLog
  readonly event: ChapterEvent
  readonly row: RowPlan
  readonly msSinceRow: number
  /** False if the chapter already has an event of this kind about the same agent or framework. */
  readonly isNewSubject: boolean
}

/**
 * A shared row is complete only with its last event. So two events stay apart if something between them would else be
 * told out of order: an offer before its agent has registered, or a new agent before a launch that did not need it.
 */
export function isSeparated(scan: Scan, chapter: ChapterLog, earlier: ChapterEvent, event: ChapterEvent): boolean {
  const { agents, actions } = scan.scenario
  if (agents.length > MAX_AGENTS_WITH_OWN_ROWS) return false
  if (isKind(event.kind, 'register', 'subscribe')) {
    const isOfferBetween = ({ kind, ordinal }: ChapterEvent) =>
      kind === 'offer' && ordinal > earlier.ordinal && ordinal < event.ordinal
    const firstAttempt = chapter.events.find(({ kind, subject }) => kind === event.kind && subject === event.subject)
    return (
      event === firstAttempt && scan.chapters.some((other) => other !== chapter && other.events.some(isOfferBetween))
    )
  }
  const [fromMs, toMs] = [scan.timeOf(earlier.ordinal), scan.timeOf(event.ordinal)]
  if (!chapter.workload || toMs - fromMs > PARALLEL_MS) return false
  return actions.some((action) => action.do === 'addAgent' && action.atMs > fromMs && action.atMs <= toMs)
}

/** The hosts of a group are given up, and return, each at its own time. */
function isStepOfFurtherHost({ event: { kind }, row, isNewSubject }: EventAndRow): boolean {
  if (row.folded.length > 0) return false
  if (isKind(kind, 'agentDisconnected', 'agentDrained', 'shutdown')) return isNewSubject
  return isKind(kind, 'agentLost', 'status', 'kill')
}

export function canMerge(pair: EventAndRow, roundRows: RoundRows): boolean {
  const { chapter, event, row, msSinceRow, isNewSubject } = pair
  const { kind, round } = event
  if (isLateSubscribe(pair)) return false
  // Some kinds merge however far apart they are, but only once per subject: "agent-1 and agent-2 register".
  if (EVENT_TRAITS[kind].onRepeat === 'merge') return isNewSubject
  if (chapter.isHostGroup && isStepOfFurtherHost(pair)) return true
  const parallelMs = chapter.origin === 'start' ? PARALLEL_AT_START_MS : PARALLEL_MS
  const hasRepetitions = row.folded.length > 0
  const isParallel = !hasRepetitions && msSinceRow <= parallelMs
  if (!isParallel) return false
  if (chapter.isLargeRound && kind === 'offer') return true
  // Merged offers are shown as a sum, so no agent may occur twice. An offer for which frameworks competed stays
  // apart, because its row explains who won.
  if (kind === 'offer' && round) return !round.allocation.isContested && roundRows.hasOnlyNewAgents(row, round)
  // Declines share a row only if the offers that they answer do.
  if (kind === 'decline') return roundRows.rowOf(round, 'offer') === roundRows.rowOf(row.events[0].round, 'offer')
  // The notes on waits and on DRF shares cannot merge, because each shows its own numbers.
  return !isKind(kind, 'offerWait', 'longWait', 'shareComparison')
}

export function maxSimilarRows(pair: EventAndRow): number {
  const { chapter, event } = pair
  // A contest shows each of the allocator's decisions, whereas an idle period shows the DRF shares only once.
  if (chapter.origin === 'contest') return Infinity
  if (chapter.origin === 'idle' && (chapter.isLargeRound || event.kind === 'shareComparison')) return 1
  // Kinds that are expected to repeat, such as lost pings, get a single row.
  const isExpectedToRepeat = EVENT_TRAITS[event.kind].onRepeat !== undefined
  return isExpectedToRepeat && !isLateSubscribe(pair) ? 1 : MAX_SIMILAR_ROWS
}

/** Why an event beyond `maxSimilarRows` is folded: a crash loop, a loop of unused offers, or merely the limit. */
export function overflowReason({ chapter, event }: EventAndRow): FoldReason {
  if (event.kind === 'backoff' && isAfterFirstFailure(chapter, event)) return 'failedRetries'
  return chapter.origin === 'idle' && isPartOfRound(event.kind) ? 'unusedOffers' : 'tooManyRows'
}

/** After a failover, Marathon subscribes much later than the other frameworks, so it is neither merged nor folded. */
function isLateSubscribe({ event, isNewSubject, msSinceRow }: EventAndRow): boolean {
  return event.kind === 'subscribe' && isNewSubject && msSinceRow >= NORMAL_WAIT_MS
}
