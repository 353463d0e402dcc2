/** Where Back, Next and playing stop, and where a chapter has its outcome. These look at the whole trace so far. */
import { lastAtMost } from '#base/search.ts'
import type { Stop } from './chapter.ts'
import { firstAt, seriesOf } from './context.ts'
import { lastProgress, PLACED, standingAt } from './lines/standing.ts'
import { MAX_ATTEMPTS, plansAt, stopsOf, WAIT_MS } from './rows/plan.ts'
import type { Ledger } from './scan/ledger.ts'
import type { Thread } from './scan/types.ts'

/** An instance that is placed but does not serve is followed for this long: past an executor's registration timeout. */
const PATIENCE_MS = 70_000
/** An app that fails within this time of running has not reached its outcome. */
const DOOMED_MS = 20_000
/** The consequences of an action are over after this time without one; a restart takes longer. */
const QUIET_MS = 2500
const RESTART_QUIET_MS = 15_000
/** The rest of a status update's way, after the scheduler knows. */
const REPORT_MS = 200

interface Known {
  /** The length of the trace, and the number of the chapter's marks, for which this holds. */
  readonly count: number
  readonly marks: number
  readonly isFinal: boolean
  readonly byRow: ReadonlyMap<string, number>
  /** Ascending; without the rows that stop in another chapter. */
  readonly ordinals: readonly number[]
  readonly rows: readonly string[]
}

export class Stops {
  private readonly ledger: Ledger
  private readonly known = new Map<Thread, Known>()
  private readonly settled = new Map<Thread, { readonly count: number; readonly at: number | null }>()

  constructor(ledger: Ledger) {
    this.ledger = ledger
  }

  of(thread: Thread): Known {
    const { ledger } = this
    const { count } = ledger.trace
    const marks = thread.marks.length
    const known = this.known.get(thread)
    if (known && (known.count === count || (known.isFinal && known.marks === marks))) return known
    const plans = plansAt(ledger, thread, count - 1)
    const byRow = stopsOf(ledger, plans)
    const all = plans.map((plan) => ({ plan, stop: byRow.get(plan.id) as number }))
    const own = all
      .filter(({ plan, stop }) => stop < Infinity && plan.events.some(({ isEcho }) => !isEcho))
      .sort((a, b) => a.stop - b.stop)
    const isOld = ledger.ms(count - 1) - ledger.ms(thread.marks.at(-1) as number) > PATIENCE_MS
    const made: Known = {
      count,
      marks,
      isFinal: isOld && all.every(({ stop }) => stop < Infinity),
      byRow,
      ordinals: own.map(({ stop }) => stop),
      rows: own.map(({ plan }) => `${thread.id}/${plan.id}`),
    }
    this.known.set(thread, made)
    return made
  }

  private stopIn(thread: Thread, ordinal: number | undefined): Stop | null {
    if (ordinal === undefined) return null
    const { ordinals, rows } = this.of(thread)
    return { ordinal, chapter: thread.id, row: rows[lastAtMost(ordinals, ordinal)] as string }
  }

  /** Whether a chapter has long been silent at a record, so that it has no stop after it. */
  private isOver(thread: Thread, cursor: number): boolean {
    return (
      this.ledger.ms(cursor) - this.ledger.ms(thread.marks.at(-1) as number) > PATIENCE_MS &&
      !thread.events.at(-1)?.round
    )
  }

  /** Of chapters with a stop at the same record, the later one has it. */
  next(cursor: number): Stop | null {
    let best: Stop | null = null
    for (const thread of this.ledger.threads) {
      if (best && thread.first > best.ordinal) break
      if (cursor >= 0 && this.isOver(thread, cursor)) continue
      const { ordinals } = this.of(thread)
      const ordinal = ordinals[lastAtMost(ordinals, cursor) + 1]
      if (ordinal !== undefined && ordinal <= (best?.ordinal ?? Infinity)) best = this.stopIn(thread, ordinal)
    }
    return best
  }

  previous(cursor: number): Stop | null {
    let best: Stop | null = null
    for (const thread of this.ledger.threads.toReversed()) {
      if (thread.first >= cursor || (best && this.isOver(thread, best.ordinal))) continue
      const { ordinals } = this.of(thread)
      const ordinal = ordinals[lastAtMost(ordinals, cursor - 1)]
      if (ordinal !== undefined && ordinal > (best?.ordinal ?? -1)) best = this.stopIn(thread, ordinal)
    }
    return best
  }

  settledAt(thread: Thread): number | null {
    const { count } = this.ledger.trace
    const known = this.settled.get(thread)
    if (known?.count === count) return known.at
    const at = this.refusedAt(thread) ?? (thread.workload ? this.workloadSettled(thread) : this.actionSettled(thread))
    const end = at ?? (this.ledger.trace.typeOf(count - 1) === 'halted' ? count - 1 : null)
    this.settled.set(thread, { count, at: end })
    return end
  }

  private refusedAt(thread: Thread): number | null {
    const { trace } = this.ledger
    if (thread.action?.impossible !== undefined) return thread.first
    const [, request, answer] = thread.events
    const fate = (at: number): number | null => ((trace.fate[at] as number) < 0 ? null : (trace.fate[at] as number))
    if (answer?.kind === 'refusal') return fate(answer.at)
    const end = request?.kind === 'action' && request.messages.length > 0 ? fate(request.at) : null
    return end !== null && trace.typeOf(end) === 'lost' ? end : null
  }

  /** The records at which the standing of a workload may change. */
  private candidates(thread: Thread): readonly number[] {
    const { ledger } = this
    const { count } = ledger.trace
    const points = seriesOf(ledger, thread.workload)?.ordinals ?? []
    const later = thread.events.flatMap(({ at }, k) =>
      [WAIT_MS, PATIENCE_MS]
        .map((ms) => firstAt(ledger, ledger.ms(at) + ms))
        .filter((one) => thread.events[k + 1]?.kind === 'offer' || one < (thread.events[k + 1]?.at ?? count)),
    )
    const all = [...this.of(thread).byRow.values(), ...points, ...later, ...(thread.workload?.id ? [] : thread.marks)]
    return [...new Set(all)]
      .filter((at) => at >= thread.opened && at < Math.min(count, thread.closed))
      .sort((a, b) => a - b)
  }

  private workloadSettled(thread: Thread): number | null {
    const { ledger } = this
    const { byRow } = this.of(thread)
    const stops = [...byRow.values()]
    const third = [...byRow].filter(([id]) => id.startsWith('failedAgain'))[MAX_ATTEMPTS - 2]?.[1] ?? Infinity
    for (const at of this.candidates(thread)) {
      if (at >= third) return third
      const { state, found } = standingAt(ledger, thread, at)
      const isDoomed = thread.failures.some(
        (failure) => failure.at > at && ledger.ms(failure.at) - ledger.ms(at) < DOOMED_MS,
      )
      const isPatient = ledger.ms(at) - ledger.ms(lastProgress(thread, at)) < PATIENCE_MS
      const isStuck = state === 'failing' && !isPatient
      const lasts =
        state === 'waiting' && !(isPatient && (PLACED.test(found?.why ?? '') || found?.why === 'DeploymentWaits'))
      if (!(isStuck || lasts || state === 'ended' || state === 'stopped' || (state === 'running' && !isDoomed)))
        continue
      return stops.reduce(
        (last, stop) => (stop > last && ledger.ms(stop) - ledger.ms(at) <= REPORT_MS ? stop : last),
        at,
      )
    }
    return thread.closed < Infinity ? thread.closed - 1 : null
  }

  /** How long a chapter may be silent before a further consequence follows. */
  private patienceOf({ action, subject, first }: Thread, seen: ReadonlySet<string>): number {
    const { master, frameworks } = this.ledger.scenario
    const name = action?.do ?? ''
    const isAgent = subject !== null && subject !== 'master' && !this.ledger.frameworks.has(subject)
    if (/^(?:crashAgent|cutLink|cutOneWay)$/.test(name) && isAgent && !seen.has('agentUnreachable'))
      return master.agentPingTimeoutMs * (master.maxAgentPingTimeouts + 1) + QUIET_MS
    const spec = frameworks.find(({ id }) => id === subject)
    if (
      name === 'crashScheduler' &&
      spec?.kind === 'batch' &&
      spec.failoverTimeoutMs <= PATIENCE_MS &&
      !seen.has('frameworkRemoved')
    )
      return spec.failoverTimeoutMs + QUIET_MS
    const before =
      name === 'healLink' && isAgent
        ? this.ledger.threads.findLast((one) => one.first < first && one.subject === subject)
        : undefined
    if (before?.events.some(({ kind }) => kind === 'agentUnreachable') && !seen.has('agentBack')) return 2 * PATIENCE_MS
    return /^(?:restart|heal|drain|kill)/.test(name) ? RESTART_QUIET_MS : QUIET_MS
  }

  private actionSettled(thread: Thread): number | null {
    const { ledger } = this
    const seen = new Set<string>()
    let last = thread.born
    for (const [id, stop] of [...this.of(thread).byRow].sort((a, b) => a[1] - b[1])) {
      if (stop === Infinity) return null
      if (ledger.ms(stop) - ledger.ms(last) > this.patienceOf(thread, seen)) break
      last = Math.max(last, stop)
      seen.add(id.slice(0, id.indexOf('-')))
    }
    const end = ledger.trace.count - 1
    if (ledger.trace.typeOf(end) !== 'halted' && ledger.ms(end) - ledger.ms(last) < this.patienceOf(thread, seen))
      return null
    const others = [...thread.children, ...this.helped(thread)].map((child) => this.outcomeAfter(child, thread.first))
    return others.includes(null) ? null : others.reduce<number>((latest, at) => Math.max(latest, at as number), last)
  }

  /** The chapters of waiting workloads that launch soon after an action, such as the addition of an agent. */
  private helped(action: Thread): readonly Thread[] {
    const { ledger } = this
    if (action.origin !== 'action' || action.kind === 'fault') return []
    const isSoon = (at: number): boolean => at > action.first && ledger.ms(at) - ledger.ms(action.first) < WAIT_MS
    return ledger.threads.filter(
      ({ workload, first, events }) =>
        workload && first < action.first && events.some(({ kind, at }) => kind === 'accept' && isSoon(at)),
    )
  }

  /** Where a chapter has an outcome after a record; one that had waited has it at its last row. */
  private outcomeAfter(thread: Thread, after: number): number | null {
    const at = this.settledAt(thread)
    if (at === null || at > after) return at
    const isNear = (stop: number): boolean => this.ledger.ms(stop) - this.ledger.ms(after) < PATIENCE_MS
    return this.of(thread).ordinals.findLast(isNear) ?? at
  }
}
