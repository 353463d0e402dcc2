/** A learner's attempt at a challenge: what they changed, when its outcome shows, and whether it made a difference. */
import { editsBetween } from '#views/compare/edits.ts'
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import type { Overview } from '#narration/chapters/chapter.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { sameJson } from '#base/json.ts'
import type { Goal, ItemVerdict, Verdict } from '#model/lesson/goal.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { minimalDocument } from '#model/scenario/print.ts'

/** The run as far as it is simulated; `at` is Infinity if it has ended. */
type SimulatedSoFar = Omit<TraceMoment, 'ordinal'>

/** An action that has no outcome by then is taken to have none. */
const MAX_OUTCOME_MS = 150_000

export interface LastAttempt {
  /** The last action that the learner has added, if any. */
  readonly action: Action | undefined
  /** Whether they have edited the scenario too. A document does not say what came first, so all changes count as one. */
  readonly hasEdits: boolean
  /** The scenario without the attempt. */
  readonly before: ScenarioDocument
}

/** Null if the learner has changed nothing. */
export function lastAttempt(original: ScenarioDocument, edited: ScenarioDocument): LastAttempt | null {
  const minimal = minimalDocument(edited)
  const { left: removed, right: added, keys } = editsBetween(minimalDocument(original), minimal)
  const action = added.at(-1)
  if (keys.length > 0 || removed.length > 0) return { action, hasEdits: true, before: original }
  if (!action) return null
  const actions = (minimal.actions ?? []).filter((other) => other !== action)
  return { action, hasEdits: false, before: added.length === 1 ? original : { ...minimal, actions } }
}

/** The first decline between two times by a framework that has work waiting. */
export function firstDeclineMs(run: SimulatedSoFar, fromMs: number, toMs: number): number | undefined {
  const { trace } = run
  for (let i = trace.ordinalAt(fromMs) + 1; (trace.at[i] ?? Infinity) <= toMs && i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'delivered' || trace.nameAt(i) !== 'DECLINE') continue
    const own = workloadsUntil(historyOf(run), i).filter(({ framework }) => trace.fromAt(i) === `driver:${framework}`)
    if (own.some((workload) => lacksInstances(workload, i))) return trace.at[i]
  }
  return undefined
}

/**
 * When the action at `atMs` has shown its outcome; null until the run is simulated that far. The lab pauses once a new
 * agent has registered, but a learner must also see that its offer is declined.
 */
export function attemptOutcomeMs(overview: Overview, run: SimulatedSoFar, atMs: number): number | null {
  const ordinal = findOutcomeRecord(overview, run, { atMs })
  if (ordinal === null && run.at <= atMs + MAX_OUTCOME_MS) return null
  const settledMs = ordinal === null ? atMs + NORMAL_WAIT_MS : (run.trace.at[ordinal] ?? atMs)
  const offeredByMs = settledMs + NORMAL_WAIT_MS
  return run.at > offeredByMs ? Math.max(settledMs, firstDeclineMs(run, atMs, offeredByMs) ?? 0) : null
}

const timeOf = ({ finding }: ItemVerdict): number => (finding && 'atMs' in finding ? finding.atMs : 0)

/** When the first condition is missed, such as by a task that fails; 0 if none is missed at a particular time. */
export function firstMissMs({ conditions }: Goal, { items }: Verdict): number {
  const missed = items.slice(0, conditions.length).filter(({ met, finding }) => !met && finding?.is !== 'late')
  const times = missed.map(timeOf).filter((atMs) => atMs > 0)
  return times.length > 0 ? Math.min(...times) : 0
}

/** Whether two runs fare alike on each condition. Any change shifts times a little, which does not count. */
export function isSameOutcome({ conditions }: Goal, a: Verdict, b: Verdict): boolean {
  const untimed = ({ met, finding }: ItemVerdict) => ({ ...finding, met, atMs: 0 })
  return conditions.every((_, n) => {
    const [one, other] = [a.items[n], b.items[n]]
    if (!one || !other) return false
    return sameJson(untimed(one), untimed(other)) && Math.abs(timeOf(one) - timeOf(other)) <= NORMAL_WAIT_MS
  })
}
