/** Groups the events of a chapter into rows: parallel messages merge, repetitions fold, and long waits get a note. */
import { eventsUntil, firstAt, horizonOf, tallyAt, until } from '../context.ts'
import { type Ledger, NO_MESSAGES } from '../scan/ledger.ts'
import { offersOf, signatureOf } from '../scan/offers.ts'
import type { Event, Round, Task, Thread } from '../scan/types.ts'

/** Events of one kind merge if they are at most this far apart. */
const MERGE_MS = 600
/** A workload without progress for this long waits: Marathon may take 5 s to ask for offers, the allocator 1 s. */
export const WAIT_MS = 7000
/** A shorter wait for an offer gets no note. */
const BRIEF_MS = 50
/** Further rows of one kind fold into the last of these. */
const MAX_ALIKE = 4
/** The failure at which an app counts as failing for good. */
export const MAX_ATTEMPTS = 3
/** A message that takes longer is drawn under way, and Next does not wait for it. */
const LATE_MS = 1000

/** Why events are folded: declined offers, failed launches, or more of the same. */
export type Fold = 'declines' | 'retries' | 'more'

/** A row without its texts. */
export interface Plan {
  readonly id: string
  readonly kind: string
  readonly events: Event[]
  readonly folded: Event[]
  fold: Fold | null
}

/** Kinds whose events merge into one row however far apart they are. */
const ALWAYS_MERGED = /^(?:action|find|register|reregister|subscribe|agentBack|frameworkBack|confirm|reconcile)$/
/** Kinds that have one row, into which later events fold. */
const ONCE =
  /^(?:resend|ping|probe|readinessProbe|lost|killAgain|unhealthy|health|backoff|suppress|rescind|inverse\w+)$/
/** Kinds after which a pause needs no note of its own. */
const EXPLAINED = /^(?:backoff|pull|fetch|download|unhealthy|refusal|killAgain|resend)$/

const OF_ROUND = /^(?:offer|decline|timeout|compare)$/

function derived(kind: string, at: number, base: Event, more: Partial<Event> = {}): Event {
  return { at, kind, messages: NO_MESSAGES, isEcho: base.isEcho, ...more }
}

function isDeclined({ declines, accepts, rescinds, size }: Round, cursor: number): boolean {
  return until(accepts, cursor).length === 0 && until(declines, cursor).length + until(rescinds, cursor).length >= size
}

/** A note if the workload lacks instances for long after an event. */
function longWait(ledger: Ledger, thread: Thread, last: Event, before: number): Event | null {
  const { workload } = thread
  const at = firstAt(ledger, ledger.ms(last.at) + WAIT_MS)
  if (!workload || at > before || at < thread.opened || EXPLAINED.test(last.kind)) return null
  if (last.kind === 'offer' && until(last.round?.declines ?? [], at).length > 0) return null
  const { wanted, serving } = tallyAt(ledger, workload, at)
  const isUnheard = last.status && !until(last.messages, at).some((sent) => ledger.trace.stepOf(sent) === 11)
  const more = { since: last.at, isEcho: false, ...(isUnheard && last.task ? { task: last.task } : {}) }
  return serving < (wanted ?? 0) ? derived(isUnheard ? 'unheard' : 'wait', at, last, more) : null
}

/** The events of a chapter, with the answers to its offers and the notes on its waits. */
function expanded(ledger: Ledger, thread: Thread, cursor: number): readonly Event[] {
  const all: Event[] = []
  let last: Event | null = null
  const checkedByMesos = new Set<Task | undefined>()
  for (const event of eventsUntil(thread.events, cursor)) {
    const { kind, at, round } = event
    if (kind === 'health') checkedByMesos.add(event.task)
    // The status update with the result has a row already.
    if (kind === 'healthy' && checkedByMesos.has(event.task)) continue
    const pause = last ? ledger.ms(at) - ledger.ms(last.at) : 0
    const wait = last && pause >= WAIT_MS ? longWait(ledger, thread, last, at - 1) : null
    if (wait) all.push(wait)
    else if (last && thread.workload && kind === 'offer' && pause >= BRIEF_MS && !/^(?:offer|backoff)$/.test(last.kind))
      all.push(derived('round', at, event, { since: last.at }))
    if (kind === 'accept' && round && thread.workload && round.sent < thread.first)
      all.push(derived('kept', at, event, { round, ...(event.task ? { task: event.task } : {}) }))
    if (
      kind === 'offer' &&
      round &&
      !thread.workload &&
      round.allocation >= 0 &&
      last?.round?.allocation !== round.allocation
    )
      all.push(derived('compare', at, event, { round }))
    all.push(event)
    if (kind === 'offer' && round)
      for (const [name, list] of [
        ['decline', round.declines],
        ['timeout', round.rescinds],
      ] as const) {
        const messages = until(list, cursor)
        if (messages.length > 0) all.push(derived(name, messages[0] as number, event, { round, messages }))
      }
    last = event
  }
  const wait = last && longWait(ledger, thread, last, horizonOf(thread, cursor))
  return (wait ? [...all, wait] : all).sort((a, b) => a.at - b.at)
}

function keyOf(thread: Thread, { kind, status, round, task, subject }: Event): string {
  const whose = thread.workload ? '' : (task?.workload.framework ?? (kind === 'compare' ? '' : round?.framework) ?? '')
  const isPerSubject = /^(?:lost|late|doubled)$/.test(kind)
  return `${kind} ${status?.state ?? ''} ${whose} ${isPerSubject ? subject : ''}`
}

/** Tells which events belong to launches that failed after the first failure. */
function retryTest(thread: Thread, cursor: number): (event: Event) => boolean {
  const failures = eventsUntil(thread.failures, cursor)
  const first = failures[0]?.at ?? Infinity
  const failed = failures.flatMap(({ task }) => (task && task.accepted > first ? [task] : []))
  const last = failed.reduce((newest, { accepted }) => Math.max(newest, accepted), -1)
  // The containers of a pod are launched together, and fold together.
  const launchOf = ({ instance, accepted }: Task): string => `${accepted} ${instance}`
  const retries = new Set(failed.map(launchOf))
  return ({ task, at, round }) => (task ? retries.has(launchOf(task)) : at > first && (round?.sent ?? at) < last)
}

/** Notes on the second and the third round of failures, where Next stops although the launches are folded. */
function failedAgain(thread: Thread, cursor: number): readonly Event[] {
  const notes: Event[] = []
  let since = -1
  for (const failure of eventsUntil(thread.failures, cursor)) {
    if (since >= 0 && (failure.task as Task).accepted < since) continue
    if (since >= 0) notes.push({ ...failure, kind: 'failedAgain', since })
    since = failure.at
    if (notes.length === MAX_ATTEMPTS - 1) break
  }
  return notes
}

class Planner {
  readonly plans: Plan[] = []
  private readonly alike = new Map<string, Plan[]>()
  private readonly ledger: Ledger
  private readonly thread: Thread
  private readonly cursor: number
  private readonly isRetry: (event: Event) => boolean
  /** The first declined round with each signature. */
  private readonly declined = new Map<string, Round>()
  /** The kinds of events so far, each with its subject. */
  private readonly named = new Set<string>()
  private readonly offered = new Map<Plan, Set<string>>()
  private readonly ofRound = new Map<Round, Map<string, Plan>>()

  constructor(ledger: Ledger, thread: Thread, cursor: number) {
    this.ledger = ledger
    this.thread = thread
    this.cursor = cursor
    this.isRetry = retryTest(thread, cursor)
  }

  /** The row of an earlier round that offered the same and was declined too. */
  private repeated({ kind, round }: Event): Plan | undefined {
    if (!round || !OF_ROUND.test(kind) || this.thread.origin === 'contest') return undefined
    const isIdle = this.thread.origin === 'idle'
    if (!isIdle && !isDeclined(round, this.cursor)) return undefined
    const signature = isIdle ? round.framework : signatureOf(this.ledger.trace, round)
    const first = this.declined.get(signature) ?? round
    this.declined.set(signature, first)
    return first === round ? undefined : this.ofRound.get(first)?.get(kind)
  }

  /** Whether a row of offers has an agent of this round already: their amounts must not be added up. */
  private isOffered(plan: Plan, round: Round): boolean {
    const { trace } = this.ledger
    const agents =
      this.offered.get(plan) ?? new Set(offersOf(trace, plan.events[0]?.round as Round).map(({ agent }) => agent))
    this.offered.set(plan, agents)
    const known = agents.size
    for (const { agent } of offersOf(trace, round)) agents.add(agent)
    return agents.size < known + round.size
  }

  private isNewSubject({ kind, subject }: Event): boolean {
    return subject === undefined || !this.named.has(`${kind} ${subject}`)
  }

  /** Whether a component starts long after those of a row: that row must not wait for it. */
  private joinsLate(plan: Plan, event: Event): boolean {
    const pause = this.ledger.ms(event.at) - this.ledger.ms((plan.events.at(-1) as Event).at)
    return this.thread.kind === 'start' && pause > WAIT_MS && this.isNewSubject(event)
  }

  private merges(plan: Plan, event: Event): boolean {
    const { kind, round } = event
    if (ALWAYS_MERGED.test(kind)) return this.isNewSubject(event) && !this.joinsLate(plan, event)
    if (/^(?:round|wait|compare)$/.test(kind) || (kind === 'offer' && round && round.allocation >= 0)) return false
    const offerOf = (one: Round | undefined) => one && this.ofRound.get(one)?.get('offer')
    if (kind === 'decline' && offerOf(round) !== offerOf(plan.events[0]?.round)) return false
    const pause = this.ledger.ms(event.at) - this.ledger.ms((plan.events.at(-1) as Event).at)
    const isNear = plan.folded.length === 0 && pause <= (this.thread.origin === 'start' ? 2 * MERGE_MS : MERGE_MS)
    return isNear && !(kind === 'offer' && round && this.isOffered(plan, round))
  }

  add(event: Event): void {
    const key = keyOf(this.thread, event)
    const alike = this.alike.get(key) ?? []
    const last = alike.at(-1)
    const isRetry = this.isRetry(event)
    const repeated = isRetry ? undefined : this.repeated(event)
    const isMerged = last !== undefined && !repeated && this.merges(last, event)
    const isOnce = ONCE.test(event.kind) || (ALWAYS_MERGED.test(event.kind) && !(last && this.joinsLate(last, event)))
    const limit = isOnce || (event.kind === 'compare' && this.thread.origin === 'idle') ? 1 : MAX_ALIKE
    const isMore = alike.length >= limit && this.thread.origin !== 'contest'
    let plan = repeated ?? last
    if (plan && isMerged) plan.events.push(event)
    else if (plan && (repeated || isRetry || isMore)) {
      plan.folded.push(event)
      const isDecline = OF_ROUND.test(event.kind) && (repeated !== undefined || this.thread.origin === 'idle')
      plan.fold ??=
        isRetry || (event.kind === 'backoff' && (this.thread.failures[0]?.at ?? Infinity) < event.at)
          ? 'retries'
          : isDecline
            ? 'declines'
            : 'more'
    } else {
      plan = { id: `${event.kind}-${event.at}`, kind: event.kind, events: [event], folded: [], fold: null }
      if (this.plans.at(-1)?.id.startsWith(plan.id)) plan = { ...plan, id: `${plan.id}-${this.plans.length}` }
      this.plans.push(plan)
      this.alike.set(key, [...alike, plan])
    }
    if (event.subject !== undefined) this.named.add(`${event.kind} ${event.subject}`)
    if (event.round) this.ofRound.set(event.round, (this.ofRound.get(event.round) ?? new Map()).set(event.kind, plan))
  }
}

/** The rows of a chapter at a record, in the order of their first events. */
export function plansAt(ledger: Ledger, thread: Thread, cursor: number): readonly Plan[] {
  const planner = new Planner(ledger, thread, cursor)
  for (const event of expanded(ledger, thread, cursor)) planner.add(event)
  const notes = failedAgain(thread, cursor).map((event): Plan => ({
    id: `failedAgain-${event.at}`,
    kind: event.kind,
    events: [event],
    folded: [],
    fold: null,
  }))
  return [...planner.plans, ...notes]
}

/** The last record that the arrival of a message, an action or a change of state brings about at once. */
function withEffects({ trace }: Ledger, i: number): number {
  const type = trace.typeOf(i)
  if (type !== 'delivered' && type !== 'action' && type !== 'state') return i
  const root = type === 'state' ? trace.cause[i] : i
  let last = i
  while (last + 1 < trace.count && trace.cause[last + 1] === root && trace.at[last + 1] === trace.at[i]) last += 1
  return last
}

/** The record at which the last message of a row has had its effect, or is lost; Infinity if the trace ends before. */
function arrivalOf(ledger: Ledger, { events }: Plan): number {
  const { trace } = ledger
  let stop = -1
  for (const { at, messages } of events) {
    stop = Math.max(stop, at)
    for (const sent of messages) {
      const fate = trace.fate[sent] as number
      const isLate = !((trace.due[sent] as number) - (trace.at[sent] as number) <= LATE_MS)
      if (isLate && (fate < 0 || trace.at[fate] !== trace.at[sent])) stop = Math.max(stop, sent)
      else stop = Math.max(stop, fate < 0 ? Infinity : fate)
    }
  }
  return stop === Infinity ? stop : withEffects(ledger, stop)
}

/**
 * Where Next stops for each row. A scheduler reacts to a status update before its own event reaches the user; the
 * reaction is told after the update nevertheless.
 */
export function stopsOf(ledger: Ledger, plans: readonly Plan[]): ReadonlyMap<string, number> {
  const stops = new Map<string, number>()
  let update = -1
  for (const plan of plans) {
    const own = arrivalOf(ledger, plan)
    const isEarly =
      /^(?:backoff|round)$/.test(plan.kind) && update >= own && ledger.ms(update) - ledger.ms(own) < BRIEF_MS
    stops.set(plan.id, !isEarly ? own : update + 1 < ledger.trace.count ? update + 1 : Infinity)
    if (plan.kind === 'status') update = own
  }
  return stops
}
