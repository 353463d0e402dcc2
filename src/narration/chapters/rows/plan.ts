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
 * `scan` is the analysed run. An `ordinal` is the index of a trace record, and events after `untilOrdinal` are ignored.
 */
import { getOrAdd } from '#base/collections.ts'
import type { EventKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { failedAgainNotes, failedRetryPredicate } from './crashLoop.ts'
import { withDerivedEvents } from './derivedEvents.ts'
import { downloadIdOf } from './downloads.ts'
import { lastWaveOrdinal } from './lastWave.ts'
import { SharedSteps } from './launchSteps.ts'
import { RoundRows } from './roundRows.ts'
import { canMerge, type FoldReason, isSeparated, maxSimilarRows, overflowReason, PARALLEL_MS } from './sharingRules.ts'
import { isPartOfRound, similarityKey, unusedRoundKey } from './similarEvents.ts'

/** The master's answer to a request to register shares the row of that request. */
const REQUEST_BY_ANSWER: Partial<Record<EventKind, EventKind>> = { agentBack: 'reregister', frameworkBack: 'subscribe' }

/** A row without its texts. */
export interface RowPlan {
  readonly id: string
  readonly kind: EventKind
  /** The event that started the row, and those that were merged with it. */
  readonly events: [ChapterEvent, ...ChapterEvent[]]
  readonly folded: ChapterEvent[]
  /** Why the `folded` events were folded. */
  foldReason: FoldReason | null
  /** Set if hosts take the row's step one after another. */
  isStaggered?: true
  /** For a pull: the events of later launches that wait for it too. They neither move the row nor count. */
  joined?: ChapterEvent[]
}

/** The rows of a chapter in the order of their first events, followed by any notes that say "failed again". */
export function planRows(scan: Scan, chapter: ChapterLog, untilOrdinal: number): readonly RowPlan[] {
  const planner = new Planner(scan, chapter, untilOrdinal)
  for (const event of withDerivedEvents(scan, chapter, untilOrdinal)) planner.add(event)
  for (const note of failedAgainNotes(scan, chapter, untilOrdinal)) planner.startRow(note)
  return [...planner.rowsById.values()]
}

class Planner {
  readonly rowsById = new Map<string, RowPlan>()
  private readonly scan: Scan
  private readonly chapter: ChapterLog
  private readonly untilOrdinal: number
  /** Whether an event belongs to a launch that followed a failure and failed too. */
  private readonly isFailedRetry: (event: ChapterEvent) => boolean
  private readonly rowsBySimilarity = new Map<string, RowPlan[]>()
  private readonly lastRowByKind = new Map<EventKind, RowPlan>()
  /** The subjects seen so far for each kind of event, such as the agents that have registered. */
  private readonly subjectsByKind = new Map<EventKind, Set<string>>()
  /** Which rows show the offers and the answers of each round. */
  private readonly roundRows = new RoundRows()
  private readonly sharedSteps: SharedSteps
  private readonly lastWaveOrdinal: number
  private readonly rowsByPull = new Map<number, RowPlan>()

  constructor(scan: Scan, chapter: ChapterLog, untilOrdinal: number) {
    this.scan = scan
    this.chapter = chapter
    this.untilOrdinal = untilOrdinal
    this.sharedSteps = new SharedSteps(scan, chapter, untilOrdinal)
    this.lastWaveOrdinal = lastWaveOrdinal(chapter, untilOrdinal)
    this.isFailedRetry = failedRetryPredicate(chapter, untilOrdinal)
  }

  add(event: ChapterEvent): void {
    const { kind, subject, round } = event
    const requestRow = this.rowOfAnsweredRequest(event)
    if (requestRow) {
      this.merge(requestRow, event)
      return
    }
    const row = kind === 'pull' ? this.addPull(event) : (this.foldIfRoundRepeats(event) ?? this.addToSimilarRows(event))
    if (subject !== undefined) getOrAdd(this.subjectsByKind, kind, () => new Set()).add(subject)
    if (round) this.roundRows.add(round, row)
    this.sharedSteps.record(event, row)
  }

  /** A pull has one row, however many launches wait for it. */
  private addPull(event: ChapterEvent): RowPlan {
    const { scan, rowsByPull } = this
    const id = downloadIdOf(scan, event)
    const row = rowsByPull.get(id)
    if (!row || row.folded.length > 0) {
      const own = this.addToSimilarRows(event)
      rowsByPull.set(id, own)
      return own
    }
    if (scan.timeOf(event.ordinal) - scan.timeOf(lastEventOf(row).ordinal) <= PARALLEL_MS) return this.merge(row, event)
    row.joined ??= []
    row.joined.push(event)
    return row
  }

  /** If no offer of the event's round was accepted, folds it into the row of an equal earlier round, if any. */
  private foldIfRoundRepeats(event: ChapterEvent): RowPlan | undefined {
    const { kind, round } = event
    if (!round || !isPartOfRound(kind) || this.isFailedRetry(event)) return undefined
    const roundKey = unusedRoundKey(this.chapter, round, this.untilOrdinal)
    if (roundKey === null) return undefined // The round needs its own rows, for example because an offer was accepted.
    // Equal rounds have the same key. The first of them has no earlier round, and is remembered for the others.
    const earlierRound = this.roundRows.findOrRegisterOriginal(round, roundKey)
    const row = this.roundRows.rowOf(earlierRound, kind)
    return row && this.fold(row, event, 'unusedOffers')
  }

  /** Merges or folds the event into the last similar row, or else starts a row. Returns the row that gets the event. */
  private addToSimilarRows(event: ChapterEvent): RowPlan {
    const key = similarityKey(this.scan, this.chapter, event, this.untilOrdinal)
    const similarRows = getOrAdd(this.rowsBySimilarity, key, () => [])
    const lastRow = similarRows.at(-1)
    if (lastRow && !isSeparated(this.scan, this.chapter, lastEventOf(lastRow), event)) {
      const msSinceRow = this.scan.timeOf(event.ordinal) - this.scan.timeOf(lastEventOf(lastRow).ordinal)
      const isNewSubject = !this.hasEventAbout(event.kind, event.subject)
      const candidate = { chapter: this.chapter, event, row: lastRow, msSinceRow, isNewSubject }
      if (canMerge(candidate, this.roundRows)) return this.merge(lastRow, event)
      if (this.isFailedRetry(event)) return this.fold(lastRow, event, 'failedRetries')
      const shared = similarRows.findLast((row) => this.sharedSteps.canJoin(row, event))
      if (shared) {
        shared.isStaggered = true
        return this.merge(shared, event)
      }
      // Only the first few similar events get rows of their own, so that the diagram stays short.
      // An unanswered offer may yet be used, and Next stops at it then, so it gets one row more.
      const mayBeUsed = event.kind === 'offer' && this.chapter.workload && event.round?.hasOpenOffers(this.untilOrdinal)
      const beginsLastWave = lastRow.events[0].ordinal < this.lastWaveOrdinal && event.ordinal >= this.lastWaveOrdinal
      if (similarRows.length >= maxSimilarRows(candidate) + (mayBeUsed ? 1 : 0) && !beginsLastWave)
        return this.fold(lastRow, event, overflowReason(candidate))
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
    if (event.kind === 'offer' && event.round && !this.chapter.isLargeRound)
      this.roundRows.addMergedOffers(event.round, row)
    return row
  }

  private fold(row: RowPlan, event: ChapterEvent, reason: FoldReason): RowPlan {
    row.folded.push(event)
    // A row that repeats within an attempt, as a failed check does, must not split the frame of the crash loop.
    if (row.foldReason === null || (row.foldReason === 'tooManyRows' && reason === 'failedRetries'))
      row.foldReason = reason
    return row
  }

  private hasEventAbout(kind: EventKind, subject: string | undefined): boolean {
    return subject !== undefined && this.subjectsByKind.get(kind)?.has(subject) === true
  }

  private rowOfAnsweredRequest({ kind, subject }: ChapterEvent): RowPlan | undefined {
    const requestKind = REQUEST_BY_ANSWER[kind]
    return requestKind && this.hasEventAbout(requestKind, subject) ? this.lastRowByKind.get(requestKind) : undefined
  }
}

export function lastEventOf({ events }: RowPlan): ChapterEvent {
  return events.at(-1) ?? events[0]
}
