/**
 * Groups the events of an Overview chapter (one cause and its outcome) into the rows of its sequence diagram. Each
 * event starts a new row, or joins the row of a similar event in one of two ways:
 *
 * - It is merged if it happens in parallel. The row's label then covers it.
 * - It is folded if it is a repetition. The row then only counts it.
 *
 *     0 s  offer of agent-1     new row 1
 *     0 s  decline              new row 2
 *     5 s  the same offer       folded into row 1: "2 times"
 *     5 s  decline              folded into row 2
 *     9 s  launch on agent-2    new row 3
 *     9 s  launch on agent-3    merged into row 3: "launch /web × 2"
 *
 * A round is one offers message and its answers. An event's `subject` is the agent or framework that it is about.
 * A note is a row without arrows, such as `shareComparison`, which shows the DRF order. Three kinds of chapters
 * (`chapter.origin`) have special rules: the cluster's `start`, a `contest` of frameworks for offers, and an `idle`
 * period with offers that nobody needs.
 */
import { getOrAdd } from '#base/collections.ts'
import { EVENT_TRAITS, type EventKind, isKind } from '../scan/eventKinds.ts'
import { NORMAL_WAIT_MS, type Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { failedAgainNotes, failedRetryPredicate, isAfterFirstFailure } from './crashLoop.ts'
import { withDerivedEvents } from './derivedEvents.ts'
import { RoundRows } from './roundRows.ts'
import { isPartOfRound, similarityKey, unusedRoundKey } from './similarEvents.ts'

/** Similar events count as parallel if they are at most this far apart. */
const PARALLEL_MS = 600
/** The same for the first chapter, in which the cluster starts. */
const PARALLEL_AT_START_MS = 1200
/** Once similar events have this many rows, further ones fold into the last row. */
const MAX_SIMILAR_ROWS = 4

/** The master's answer to a request to register shares the row of that request. */
const REQUEST_BY_ANSWER: Partial<Record<EventKind, EventKind>> = { agentBack: 'reregister', frameworkBack: 'subscribe' }

type FoldReason = 'unusedOffers' | 'failedRetries' | 'tooManyRows'

/** A row without its texts. */
export interface RowPlan {
  readonly id: string
  readonly kind: EventKind
  /** The event that started the row, and those that were merged with it. */
  readonly events: [ChapterEvent, ...ChapterEvent[]]
  readonly folded: ChapterEvent[]
  /** Why the first of the `folded` events was folded. */
  foldReason: FoldReason | null
}

/** The rows of a chapter in the order of their first events, followed by the notes on a crash loop. */
export function planRows(scan: Scan, chapter: ChapterLog, cursor: number): readonly RowPlan[] {
  const planner = new Planner(scan, chapter, cursor)
  for (const event of withDerivedEvents(scan, chapter, cursor)) planner.add(event)
  for (const note of failedAgainNotes(scan, chapter, cursor)) planner.startRow(note)
  return [...planner.rowsById.values()]
}

class Planner {
  readonly rowsById = new Map<string, RowPlan>()
  private readonly scan: Scan
  private readonly chapter: ChapterLog
  /** The playback position, as the index of a trace record. */
  private readonly cursor: number
  /** Whether an event belongs to a launch that followed a failure and failed too. */
  private readonly isFailedRetry: (event: ChapterEvent) => boolean
  private readonly rowsBySimilarity = new Map<string, RowPlan[]>()
  private readonly lastRowByKind = new Map<EventKind, RowPlan>()
  private readonly subjectsByKind = new Map<EventKind, Set<string>>()
  /** Which rows show the offers and the answers of each round. */
  private readonly roundRows = new RoundRows()

  constructor(scan: Scan, chapter: ChapterLog, cursor: number) {
    this.scan = scan
    this.chapter = chapter
    this.cursor = cursor
    this.isFailedRetry = failedRetryPredicate(chapter, cursor)
  }

  add(event: ChapterEvent): void {
    const { kind, subject, round } = event
    const requestRow = this.rowOfAnsweredRequest(event)
    if (requestRow) {
      this.merge(requestRow, event)
      return
    }
    const row = this.foldIfRoundRepeats(event) ?? this.addToSimilarRows(event)
    if (subject !== undefined) getOrAdd(this.subjectsByKind, kind, () => new Set()).add(subject)
    if (round) this.roundRows.add(round, row)
  }

  /** If no offer of the event's round was accepted, folds it into the row of an equal earlier round, if any. */
  private foldIfRoundRepeats(event: ChapterEvent): RowPlan | undefined {
    const { kind, round } = event
    if (!round || !isPartOfRound(kind) || this.isFailedRetry(event)) return undefined
    const key = unusedRoundKey(this.chapter, round, this.cursor)
    if (key === null) return undefined // The round needs its own rows, for example because an offer was accepted.
    // The first round with a key is remembered as the original, and has no earlier round.
    const earlierRound = this.roundRows.findOrRegisterOriginal(round, key)
    const row = this.roundRows.rowOf(earlierRound, kind)
    return row && this.fold(row, event, 'unusedOffers')
  }

  /** Merges or folds the event into the last similar row, or else starts a row. Returns the row that gets the event. */
  private addToSimilarRows(event: ChapterEvent): RowPlan {
    const key = similarityKey(this.scan, this.chapter, event, this.cursor)
    const similarRows = getOrAdd(this.rowsBySimilarity, key, () => [])
    const lastRow = similarRows.at(-1)
    if (lastRow) {
      if (this.canMerge(lastRow, event)) return this.merge(lastRow, event)
      if (this.isFailedRetry(event)) return this.fold(lastRow, event, 'failedRetries')
      if (similarRows.length >= this.maxRows(lastRow, event))
        return this.fold(lastRow, event, this.overflowReason(event))
    }
    const row = this.startRow(event)
    similarRows.push(row)
    return row
  }

  startRow(event: ChapterEvent): RowPlan {
    const { kind, ordinal } = event
    // One trace record may start several rows of a kind, whose ids must differ.
    const plainId = `${kind}-${ordinal}`
    const id = this.rowsById.has(plainId) ? `${plainId}-${this.rowsById.size}` : plainId
    const row: RowPlan = { id, kind, events: [event], folded: [], foldReason: null }
    this.rowsById.set(id, row)
    this.lastRowByKind.set(kind, row)
    return row
  }

  private merge(row: RowPlan, event: ChapterEvent): RowPlan {
    row.events.push(event)
    // `canMerge` needs to know which agents' offers the row sums up.
    if (event.kind === 'offer' && event.round) this.roundRows.addMergedOffers(event.round, row)
    return row
  }

  private fold(row: RowPlan, event: ChapterEvent, reason: FoldReason): RowPlan {
    row.folded.push(event)
    row.foldReason ??= reason
    return row
  }

  private canMerge(row: RowPlan, event: ChapterEvent): boolean {
    const { kind, round } = event
    if (this.isLateSubscribe(row, event)) return false
    // Some kinds merge however far apart they are, but only once per subject: "agent-1 and agent-2 register".
    if (EVENT_TRAITS[kind].onRepeat === 'merge') return !this.hasEventAbout(kind, event.subject)
    const parallelMs = this.chapter.origin === 'start' ? PARALLEL_AT_START_MS : PARALLEL_MS
    const isParallel = row.folded.length === 0 && this.msSinceRow(row, event) <= parallelMs
    if (!isParallel) return false
    // Merged offers are shown as a sum, so no agent may occur twice. An offer for which frameworks competed stays
    // apart, because its row explains who won.
    if (kind === 'offer' && round) return !round.allocation.isContested && this.roundRows.hasOnlyNewAgents(row, round)
    // Declines share a row only if the offers that they answer do.
    if (kind === 'decline')
      return this.roundRows.rowOf(round, 'offer') === this.roundRows.rowOf(row.events[0].round, 'offer')
    // These notes cannot merge, because each shows its own numbers.
    return !isKind(kind, 'offerWait', 'longWait', 'shareComparison')
  }

  /** How many similar rows the chapter may have for an event. */
  private maxRows(lastRow: RowPlan, event: ChapterEvent): number {
    // A contest shows each of the allocator's decisions, whereas an idle period shows the DRF order only once.
    if (this.chapter.origin === 'contest') return Infinity
    if (this.chapter.origin === 'idle' && event.kind === 'shareComparison') return 1
    // Kinds that are expected to repeat, such as lost pings, have an `onRepeat` rule and get a single row.
    const isExpectedToRepeat = EVENT_TRAITS[event.kind].onRepeat !== undefined
    return isExpectedToRepeat && !this.isLateSubscribe(lastRow, event) ? 1 : MAX_SIMILAR_ROWS
  }

  /** The reason under which an event is counted that would exceed `maxRows`. */
  private overflowReason(event: ChapterEvent): FoldReason {
    if (event.kind === 'backoff' && isAfterFirstFailure(this.chapter, event)) return 'failedRetries'
    return this.chapter.origin === 'idle' && isPartOfRound(event.kind) ? 'unusedOffers' : 'tooManyRows'
  }

  /** After a failover, Marathon subscribes much later than the other frameworks in `row`, so it gets its own row. */
  private isLateSubscribe(row: RowPlan, event: ChapterEvent): boolean {
    const isFirstSubscribe = event.kind === 'subscribe' && !this.hasEventAbout('subscribe', event.subject)
    return isFirstSubscribe && this.msSinceRow(row, event) >= NORMAL_WAIT_MS
  }

  private hasEventAbout(kind: EventKind, subject: string | undefined): boolean {
    return subject !== undefined && this.subjectsByKind.get(kind)?.has(subject) === true
  }

  private msSinceRow(row: RowPlan, event: ChapterEvent): number {
    return this.scan.timeOf(event.ordinal) - this.scan.timeOf(lastEventOf(row).ordinal)
  }

  private rowOfAnsweredRequest({ kind, subject }: ChapterEvent): RowPlan | undefined {
    const requestKind = REQUEST_BY_ANSWER[kind]
    return requestKind && this.hasEventAbout(requestKind, subject) ? this.lastRowByKind.get(requestKind) : undefined
  }
}

export function lastEventOf({ events }: RowPlan): ChapterEvent {
  return events.at(-1) ?? events[0]
}
