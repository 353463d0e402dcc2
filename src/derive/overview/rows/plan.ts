/**
 * Groups the events of an Overview chapter (one cause and its outcome) into the rows of its sequence diagram:
 *
 * - Parallel messages are merged: three launches at once become one row, "launch /web × 3".
 * - Repetitions are folded: the same offer declined five times becomes one exchange, marked "5 times".
 * - A long wait gets a note, which is a row without an arrow.
 *
 * A round is one offers message and its answers. `at` and `cursor` (the playback position) are indexes of trace
 * records. `topic` is the chapter's app or job, if any. Where frameworks compete for offers, a chapter's `origin` is
 * `contest` if one of them can use the offers, and `idle` if none can. Next is the button that steps from row to row.
 */
import { isTerminal } from '#model/taskState.ts'
import type { Task } from '../../history/types.ts'
import { chapterEventsUntil, eventsUntil, firstOrdinalAtTime, lastCoveredOrdinal, ordinalsUntil } from '../context.ts'
import { endCauseOf, hasEnded, hasTooFewRunning, taskStepAt } from '../facts.ts'
import { type EventKind, isKind, EVENT_TRAITS } from '../scan/eventKinds.ts'
import { type Scan, NO_MESSAGES, NORMAL_WAIT_MS } from '../scan/scan.ts'
import { offersOfRound, roundSignature } from '../scan/offers.ts'
import type { ChapterLog, ChapterEvent, OfferRound } from '../scan/types.ts'
import { firstFailurePerAttempt } from '../waits.ts'

/** Events of one kind merge if they are at most this far apart. */
const MERGE_MS = 600
/** A shorter wait for an offer gets no note. */
export const NEGLIGIBLE_WAIT_MS = 50
/** Further rows of one kind fold into the last of these. */
const MAX_SIMILAR_ROWS = 4
/** The failure at which an app counts as failing for good. */
export const CRASH_LOOP_FAILURES = 3

/** The master's acceptance of a registration is told by the row of that registration. */
const REQUEST_BY_ANSWER: Partial<Record<EventKind, EventKind>> = { agentBack: 'reregister', frameworkBack: 'subscribe' }

/** Why events are folded: declined offers, failed launches, or more of the same. */
export type FoldReason = 'declines' | 'retries' | 'more'

/** A row without its texts. It shows its merged `events`, and only counts the `folded` ones. */
export interface RowPlan {
  readonly id: string
  readonly kind: EventKind
  readonly events: ChapterEvent[]
  readonly folded: ChapterEvent[]
  fold: FoldReason | null
}

function isOfRound(kind: EventKind): boolean {
  return isKind(kind, 'offer', 'decline', 'timeout', 'compare')
}

function derivedEvent(kind: EventKind, at: number, base: ChapterEvent, more: Partial<ChapterEvent> = {}): ChapterEvent {
  return { at, kind, messages: NO_MESSAGES, isSkippedByNext: base.isSkippedByNext, ...more }
}

function isDeclined({ declines, accepts, rescinds, size }: OfferRound, cursor: number): boolean {
  return (
    ordinalsUntil(accepts, cursor).length === 0 &&
    ordinalsUntil(declines, cursor).length + ordinalsUntil(rescinds, cursor).length >= size
  )
}

/** A note if the workload still lacks instances `NORMAL_WAIT_MS` after `last`, no later than the record `before`. */
function longWait(scan: Scan, chapter: ChapterLog, last: ChapterEvent, before: number): ChapterEvent | null {
  const { topic } = chapter
  const at = firstOrdinalAtTime(scan, scan.timeOf(last.at) + NORMAL_WAIT_MS)
  if (!topic || at > before || at < chapter.opened || EVENT_TRAITS[last.kind].explainsPause) return null
  // The row of the decline already explains this wait.
  if (last.kind === 'offer' && ordinalsUntil(last.round?.declines ?? [], at).length > 0) return null
  // The note is `unheard` if the wait is for a status update that has not been forwarded to the scheduler.
  const isUpdateOfLiveTask = last.status && last.task && !hasEnded(last.task, last.at)
  const isUnheard = isUpdateOfLiveTask && !scan.isSentToScheduler(last.messages, at)
  const more = { since: last.at, isSkippedByNext: false, ...(isUnheard && last.task ? { task: last.task } : {}) }
  return hasTooFewRunning(topic, at) ? derivedEvent(isUnheard ? 'unheard' : 'wait', at, last, more) : null
}

/** Returns a note on the pause between two events: a long wait, or the wait for the next allocation round. */
function pauseNote(scan: Scan, chapter: ChapterLog, last: ChapterEvent, event: ChapterEvent): ChapterEvent | null {
  const pauseMs = scan.timeOf(event.at) - scan.timeOf(last.at)
  const wait = pauseMs >= NORMAL_WAIT_MS ? longWait(scan, chapter, last, event.at - 1) : null
  if (wait) return wait
  const awaitedOffer = chapter.topic && event.kind === 'offer' && !isKind(last.kind, 'offer', 'backoff', 'wait')
  return awaitedOffer && pauseMs >= NEGLIGIBLE_WAIT_MS
    ? derivedEvent('round', event.at, event, { since: last.at })
    : null
}

/** Returns one event for the declines of a round, and one for its rescinded offers. */
function answerEvents(scan: Scan, offer: ChapterEvent, round: OfferRound, cursor: number): readonly ChapterEvent[] {
  return (['decline', 'timeout'] as const).flatMap((kind) => {
    const messages = ordinalsUntil(kind === 'decline' ? round.declines : round.rescinds, cursor)
    const [first] = messages
    if (first === undefined) return []
    // Next stops for a rescind in the chapter of the action that caused it.
    const isSkippedByNext = offer.isSkippedByNext || scan.rescindedByAction.has(first)
    return derivedEvent(kind, first, offer, { round, messages, isSkippedByNext })
  })
}

/** The events of a chapter, with the answers to its offers and the notes on its waits. */
function withDerivedEvents(scan: Scan, chapter: ChapterLog, cursor: number): readonly ChapterEvent[] {
  const all: ChapterEvent[] = []
  let last: ChapterEvent | null = null
  const checkedByMesos = new Set<Task | undefined>()
  for (const event of chapterEventsUntil(chapter, cursor)) {
    const { kind, at, round } = event
    if (isKind(kind, 'health', 'healthFails')) checkedByMesos.add(event.task)
    // Skip Marathon's health event if Mesos runs the check: the status update with the result has a row already.
    if (isKind(kind, 'healthy', 'unhealthy') && checkedByMesos.has(event.task)) continue
    const pause = last && pauseNote(scan, chapter, last, event)
    if (pause) all.push(pause)
    // The note `kept` says that a launch uses an old offer, and `compare` shows the allocator's DRF order.
    if (kind === 'accept' && round && chapter.topic && round.sent < chapter.first)
      all.push(derivedEvent('kept', at, event, { round, ...(event.task ? { task: event.task } : {}) }))
    // `allocation` is the record of the allocator's run if frameworks competed in it, and -1 otherwise.
    const isNewAllocation = round !== undefined && round.allocation >= 0 && last?.round?.allocation !== round.allocation
    if (kind === 'offer' && !chapter.topic && isNewAllocation) all.push(derivedEvent('compare', at, event, { round }))
    all.push(event)
    if (kind === 'offer' && round) all.push(...answerEvents(scan, event, round, cursor))
    last = event
  }
  const wait = last && longWait(scan, chapter, last, lastCoveredOrdinal(chapter, cursor))
  return (wait ? [...all, wait] : all).sort((a, b) => a.at - b.at)
}

/** Events with the same key may share a row. */
function mergeKey(
  { topic }: ChapterLog,
  { kind, status, round, task, subject, at }: ChapterEvent,
  cursor: number,
): string {
  const framework = topic ? '' : (task?.framework ?? (kind === 'compare' ? '' : round?.framework) ?? '')
  const message = EVENT_TRAITS[kind].about === 'message' ? subject : ''
  // Kills of different versions, or for different causes, need different labels.
  const isKill = task && taskStepAt(task, at) && (kind === 'kill' || /KILL/.test(status?.state ?? ''))
  const killKey = isKill ? `${task.version} ${kind === 'kill' ? endCauseOf(task, at) : ''}` : ''
  // An offer that is used must not fold into offers that were not: its ACCEPT would have no offer.
  const isUsed = topic && kind === 'offer' && ordinalsUntil(round?.accepts ?? [], cursor).length > 0
  return `${kind} ${status?.state ?? ''} ${framework} ${message} ${killKey} ${isUsed ? 'used' : ''}`
}

/** Tells which events belong to launches that failed after the first failure. */
function retryTest(chapter: ChapterLog, cursor: number): (event: ChapterEvent) => boolean {
  const failures = eventsUntil(chapter.failures, cursor)
  const first = failures[0]?.at ?? Infinity
  const failed = failures.flatMap(({ task }) => (task.accepted > first ? [task] : []))
  const last = failed.reduce((newest, { accepted }) => Math.max(newest, accepted), -1)
  // The containers of a pod are launched together, and fold together.
  const launchOf = ({ instance, accepted }: Task): string => `${accepted} ${instance}`
  const retries = new Set(failed.map(launchOf))
  // An event without a task, such as an offer, counts if it lies between the first failure and the last failed launch.
  return ({ task, at, round }) => (task ? retries.has(launchOf(task)) : at > first && (round?.sent ?? at) < last)
}

/** Notes on repeated failures, where Next stops although their launches are folded. */
function failedAgain(scan: Scan, chapter: ChapterLog, cursor: number): readonly ChapterEvent[] {
  return firstFailurePerAttempt(chapter, cursor, CRASH_LOOP_FAILURES)
    .slice(1)
    .map(({ at, task }) => {
      const update = scan
        .taskLog(task)
        .statuses.find(({ state, messages }) => isTerminal(state) && (messages[0] as number) <= at)
      return { at, kind: 'failedAgain', task, messages: update?.messages ?? NO_MESSAGES, isSkippedByNext: false }
    })
}

class Planner {
  readonly plans: RowPlan[] = []
  /** The rows so far, by `mergeKey`. */
  private readonly similarRows = new Map<string, RowPlan[]>()
  private readonly scan: Scan
  private readonly chapter: ChapterLog
  private readonly cursor: number
  private readonly isRetry: (event: ChapterEvent) => boolean
  /** The first declined round with each signature, which is equal for rounds that offer the same. */
  private readonly declined = new Map<string, OfferRound>()
  /** The kinds of events so far, each with its subject. */
  private readonly seenSubjects = new Set<string>()
  private readonly offeredAgents = new Map<RowPlan, Set<string>>()
  private readonly rowsByRound = new Map<OfferRound, Map<EventKind, RowPlan>>()

  constructor(scan: Scan, chapter: ChapterLog, cursor: number) {
    this.scan = scan
    this.chapter = chapter
    this.cursor = cursor
    this.isRetry = retryTest(chapter, cursor)
  }

  /** The row of an earlier round that offered the same and was declined too. */
  private repeated({ kind, round }: ChapterEvent): RowPlan | undefined {
    if (!round || !isOfRound(kind) || this.chapter.origin === 'contest') return undefined
    const isIdle = this.chapter.origin === 'idle'
    if (!isIdle && !isDeclined(round, this.cursor)) return undefined
    const signature = isIdle ? round.framework : roundSignature(this.scan.trace, round)
    const first = this.declined.get(signature) ?? round
    this.declined.set(signature, first)
    return first === round ? undefined : this.rowsByRound.get(first)?.get(kind)
  }

  /** Records the round's agents for the row. True if it had one already, whose resources a merge would count twice. */
  private isOffered(plan: RowPlan, round: OfferRound): boolean {
    const { trace } = this.scan
    const agents =
      this.offeredAgents.get(plan) ??
      new Set(offersOfRound(trace, plan.events[0]?.round as OfferRound).map(({ agent }) => agent))
    this.offeredAgents.set(plan, agents)
    const known = agents.size
    for (const { agent } of offersOfRound(trace, round)) agents.add(agent)
    return agents.size < known + round.size
  }

  private isNewSubject({ kind, subject }: ChapterEvent): boolean {
    return subject === undefined || !this.seenSubjects.has(`${kind} ${subject}`)
  }

  /** After a failover, Marathon subscribes much later than other frameworks, and gets a row of its own. */
  private isLateSubscribe({ events }: RowPlan, event: ChapterEvent): boolean {
    const pause = this.scan.timeOf(event.at) - this.scan.timeOf((events.at(-1) as ChapterEvent).at)
    return event.kind === 'subscribe' && pause >= NORMAL_WAIT_MS && this.isNewSubject(event)
  }

  /** A repeated kill that gets through is no repetition of those that a cut link swallowed. */
  private isCutOffKill({ kind, task, at }: ChapterEvent): boolean {
    if (kind !== 'killAgain' || !task) return false
    return this.scan.history.links.cutAt([task.framework, task.agent], ['master'], at) !== null
  }

  private canMerge(plan: RowPlan, event: ChapterEvent): boolean {
    const { kind, round } = event
    // Kinds such as registrations merge however far apart they are, but once per subject (agent or framework).
    if (EVENT_TRAITS[kind].rows === 'merged') return this.isNewSubject(event) && !this.isLateSubscribe(plan, event)
    // Each wait has its own duration, and each offer among competing frameworks its own DRF order.
    if (isKind(kind, 'round', 'wait', 'compare') || (kind === 'offer' && round && round.allocation >= 0)) return false
    // Declines share a row only if the offers that they answer do.
    const offerOf = (one: OfferRound | undefined) => one && this.rowsByRound.get(one)?.get('offer')
    if (kind === 'decline' && offerOf(round) !== offerOf(plan.events[0]?.round)) return false
    const pause = this.scan.timeOf(event.at) - this.scan.timeOf((plan.events.at(-1) as ChapterEvent).at)
    const isNear = plan.folded.length === 0 && pause <= (this.chapter.origin === 'start' ? 2 * MERGE_MS : MERGE_MS)
    return isNear && !(kind === 'offer' && round && this.isOffered(plan, round))
  }

  /** Merges the event into the last row with its key, folds it into a row as a repetition, or starts a new row. */
  add(event: ChapterEvent): void {
    const request = REQUEST_BY_ANSWER[event.kind]
    const answered =
      request &&
      this.seenSubjects.has(`${request} ${event.subject}`) &&
      this.plans.findLast(({ kind }) => kind === request)
    if (answered) return void answered.events.push(event)
    const key = mergeKey(this.chapter, event, this.cursor) + (this.isCutOffKill(event) ? ' lost' : '')
    const similarRows = this.similarRows.get(key) ?? []
    const last = similarRows.at(-1)
    const isRetry = this.isRetry(event)
    const repeated = isRetry ? undefined : this.repeated(event)
    const isMerged = last !== undefined && !repeated && this.canMerge(last, event)
    const hasSingleRow = EVENT_TRAITS[event.kind].rows !== undefined && !(last && this.isLateSubscribe(last, event))
    const limit = hasSingleRow || (event.kind === 'compare' && this.chapter.origin === 'idle') ? 1 : MAX_SIMILAR_ROWS
    // A contest has no limit, because its purpose is to show each of the allocator's decisions.
    const exceedsLimit = similarRows.length >= limit && this.chapter.origin !== 'contest'
    let plan = repeated ?? last
    if (plan && isMerged) plan.events.push(event)
    else if (plan && (repeated || isRetry || exceedsLimit)) {
      plan.folded.push(event)
      const isDecline = isOfRound(event.kind) && (repeated !== undefined || this.chapter.origin === 'idle')
      const isBackoff = event.kind === 'backoff' && (this.chapter.failures[0]?.at ?? Infinity) < event.at
      if (isRetry || isBackoff) plan.fold ??= 'retries'
      else plan.fold ??= isDecline ? 'declines' : 'more'
    } else {
      plan = { id: `${event.kind}-${event.at}`, kind: event.kind, events: [event], folded: [], fold: null }
      // One record may start several rows of a kind, whose ids must differ.
      if (this.plans.at(-1)?.id.startsWith(plan.id)) plan = { ...plan, id: `${plan.id}-${this.plans.length}` }
      this.plans.push(plan)
      this.similarRows.set(key, [...similarRows, plan])
    }
    if (event.subject !== undefined) this.seenSubjects.add(`${event.kind} ${event.subject}`)
    if (event.round)
      this.rowsByRound.set(event.round, (this.rowsByRound.get(event.round) ?? new Map()).set(event.kind, plan))
  }
}

/** The rows of a chapter at a record, in the order of their first events. */
export function planRows(scan: Scan, chapter: ChapterLog, cursor: number): readonly RowPlan[] {
  const planner = new Planner(scan, chapter, cursor)
  for (const event of withDerivedEvents(scan, chapter, cursor)) planner.add(event)
  const notes = failedAgain(scan, chapter, cursor).map((event): RowPlan => ({
    id: `failedAgain-${event.at}`,
    kind: event.kind,
    events: [event],
    folded: [],
    fold: null,
  }))
  return [...planner.plans, ...notes]
}
