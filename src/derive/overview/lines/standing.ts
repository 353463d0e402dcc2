/** How a workload stands in a chapter at a record: the outcome, without its texts. */
import type { Diagnosis } from '../../why/explain.ts'
import { type Context, eventsUntil, diagnoseAt, seriesOf, stateAt, type Tally, tallyAt, until } from '../context.ts'
import { instancesOf } from '../phrases.ts'
import { WAIT_MS } from '../rows/plan.ts'
import type { Ledger } from '../scan/ledger.ts'
import type { Event, Round, Thread, Workload } from '../scan/types.ts'

/** An instance that is placed but does not serve yet waits after this time. */
const PLACED_WAIT_MS = 20_000
/** After failures, an instance counts as running once it has lived twice as long as the last one, and this long. */
const PROOF_MS = 5000
const MAX_PROOF_MS = 60_000

export const PLACED = /^(?:Pulling|Starting|Unhealthy|NotReady)$/
/** Causes that usually end by themselves within seconds. */
const PASSING = /^(?:NoOffers|Filtered|OffersSuppressed|Backoff|LaunchTokens)$/
/** Events that answer an action on a task. */
const EFFECTS = /^(?:status|health|unhealthy|healthy|removedWith)$/

type State = 'asked' | 'launching' | 'stopping' | 'running' | 'waiting' | 'failing' | 'ended' | 'stopped'

export interface WorkloadStatus {
  readonly state: State
  readonly tally: Tally
  readonly found: Diagnosis | null
  /** Whether time alone cannot change it. */
  readonly isStable: boolean
}

/** What the line of a workload's chapter is made from. */
export interface WorkloadContext extends Context, WorkloadStatus {
  readonly thread: Thread
  readonly workload: Workload
  /** Whether a later chapter has taken over the workload. */
  readonly isClosed: boolean
  readonly events: readonly Event[]
}

/** The newest event other than an offer. */
export function lastProgress(thread: Thread, cursor: number): number {
  return thread.events.findLast(({ at, kind }) => at <= cursor && kind !== 'offer')?.at ?? thread.first
}

function isUnanswered({ declines, accepts, size }: Round, cursor: number): boolean {
  return until(declines, cursor).length + until(accepts, cursor).length < size
}

/** Whether the newest offers to a chapter's scheduler have no answer yet. */
export function hasOpenOffer(thread: Thread, cursor: number): boolean {
  const round = thread.events.findLast(({ at, kind }) => at <= cursor && kind === 'offer')?.round
  return round !== undefined && until(round.rescinds, cursor).length === 0 && isUnanswered(round, cursor)
}

function hasDeclined({ trace }: Ledger, thread: Thread, cursor: number): boolean {
  const round = thread.events.findLast(({ at, kind }) => at <= cursor && kind === 'offer')?.round
  if (!round || round.declines.length === 0 || isUnanswered(round, cursor)) return false
  const hasArrived = (sent: number): boolean =>
    (trace.fate[sent] as number) >= 0 && (trace.fate[sent] as number) <= cursor
  return round.declines.every(hasArrived) && round.sent > lastProgress(thread, cursor)
}

/** Whether the launches of a chapter have failed, and no instance has outlived the failed ones yet. */
function isFailing(ledger: Ledger, thread: Thread, tally: Tally, cursor: number): boolean {
  const failures = eventsUntil(thread.failures, cursor)
  const { task, at } = failures.at(-1) ?? {}
  if (!task || at === undefined) return false
  if (tally.serving < (tally.wanted ?? 0)) return true
  const lifeMs = task.accepted < 0 ? Infinity : ledger.ms(at) - ledger.ms(task.accepted)
  const isRetry = task.accepted > (failures[0] as Event).at
  if (!isRetry && lifeMs > MAX_PROOF_MS) return false
  const youngest = tally.running.reduce((newest, { accepted }) => Math.max(newest, accepted), at)
  return ledger.ms(cursor) - ledger.ms(youngest) < Math.min(2 * lifeMs, lifeMs + MAX_PROOF_MS) + PROOF_MS
}

/** Whether the scheduler has shown an effect of the action or the loss that began the chapter. */
function hasEffect(ledger: Ledger, thread: Thread, cursor: number): boolean {
  const series = seriesOf(ledger, thread.workload)
  if (!series) return !thread.workload?.id
  const isAimed = thread.origin === 'loss' || thread.events[0]?.task !== undefined
  const effect = isAimed ? thread.events.find(({ kind }: Event) => EFFECTS.test(kind))?.at : thread.opened
  return (series.ordinals[ledger.trace.pointAt(series, cursor)] ?? -1) >= (effect ?? Infinity)
}

function waitOf(ledger: Ledger, thread: Thread, cursor: number, idleMs: number): Diagnosis | null {
  const isEnd = ledger.trace.typeOf(cursor) === 'halted'
  const isLong = idleMs >= WAIT_MS
  if (!isEnd && !isLong && !hasDeclined(ledger, thread, cursor)) return null
  const found = diagnoseAt(ledger, thread.workload as Workload, cursor)
  const isArriving = found.why === 'NoOffers' && found.facts['how'] === undefined && hasOpenOffer(thread, cursor)
  if (found.why === null || (isArriving && !isEnd)) return null
  const lasts = PLACED.test(found.why) ? idleMs >= PLACED_WAIT_MS : isLong || !PASSING.test(found.why)
  return isEnd || lasts ? found : null
}

export function standingAt(ledger: Ledger, thread: Thread, cursor: number): WorkloadStatus {
  const workload = thread.workload as Workload
  const tally = tallyAt(ledger, workload, cursor)
  const is = (state: State, isStable: boolean, found: Diagnosis | null = null): WorkloadStatus => ({
    state,
    tally,
    found,
    isStable,
  })
  if (cursor < thread.opened) return is('asked', true)
  const { wanted, serving, running, changing, ended } = tally
  const idleMs = ledger.ms(cursor) - ledger.ms(lastProgress(thread, cursor))
  const isQuiet = idleMs >= WAIT_MS || ledger.trace.typeOf(cursor) === 'halted'
  if (!isQuiet && !hasEffect(ledger, thread, cursor)) return is('asked', false)
  if (!wanted && workload.id !== '')
    return running.length + changing.length > 0 ? is('stopping', true) : is('stopped', true)
  if (!wanted) {
    const isAway = ended.some((task) => stateAt(task, cursor) === 'TASK_UNREACHABLE')
    return isAway
      ? is('waiting', false, diagnoseAt(ledger, workload, cursor))
      : is(ended.length > 0 ? 'ended' : 'asked', true)
  }
  if (workload.id !== '' && isFailing(ledger, thread, tally, cursor)) return is('failing', false)
  if (serving >= wanted) {
    const hasExtra = workload.kind === 'app' && instancesOf([...running, ...changing]).length > wanted
    return hasExtra && !isQuiet ? is('stopping', false) : is('running', true)
  }
  const found = waitOf(ledger, thread, cursor, idleMs)
  return found ? is('waiting', false, found) : is('launching', false)
}
