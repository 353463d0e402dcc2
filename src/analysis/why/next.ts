/**
 * Finds what happens to a wait if nobody acts, by running the scenario on without its later actions.
 *
 * A cause needs a look at every agent, so it is sampled: every 4 s while anything has changed lately, which finds every
 * cause that holds for longer. Its first millisecond is then found by bisection.
 *
 *     samples     A     A     B     A     C     C
 *     causes      AAAAAAAAAAABBBAAAAAAAxCCCCCCCCCC
 *                                      ^^ `eventAtMs`, `atMs`
 *
 * B did not last. The event is what ended A; its effect, C, may follow a few seconds later.
 */
import { partitionPoint } from '#base/search.ts'
import { historyOf } from '#derive/history/history.ts'
import type { HistoryEvent } from '#derive/history/types.ts'
import { servingCountsAt } from '#derive/trace/seriesIndex.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { type Diagnosis, diagnose, pendingWorkloadOf } from '#derive/why/explain.ts'
import { isWaiting } from '#derive/why/instances.ts'
import type { Next } from '#model/next.ts'
import type { Explanation, Remedies, Subject } from '#model/questions.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Budget } from './budget.ts'
import { eventThatEndedCause } from './nextEvent.ts'
import type { Replay } from './replay.ts'

export const NEXT_HORIZON_MS = 3_600_000
/** Another cause counts if it holds for longer than this. */
const LASTING_MS = 4000
/** Interval of the samples that confirm a new cause. */
const CONFIRM_MS = 250
/** Time after a change in which a cause may still change without a record: an offer turns out to be unanswered. */
const SETTLE_MS = 12_000
/** The run advances in slices, each twice as long as the one before, up to this. */
const MAX_SLICE_MS = 256_000

/** The scenario in which nobody acts after a moment, long enough to find `next`. */
export function withoutLaterActions(scenario: Scenario, atMs: number): Scenario {
  const actions = scenario.actions.filter((action) => action.atMs <= atMs)
  return { ...scenario, actions, untilMs: atMs + NEXT_HORIZON_MS + 2 * LASTING_MS }
}

/** Follows a run until more instances serve or the cause changes. `asked` is the explanation that it starts from. */
class WaitObserver {
  private readonly replay: Replay
  private readonly subject: Subject
  private readonly asked: Explanation
  /** Time of the last sample, and of the last one that had the cause of the question. */
  private sampledMs: number
  private unchangedMs: number
  /** Time of the last recorded change that may affect the cause. */
  private changedMs: number

  constructor(replay: Replay, asked: Explanation) {
    this.replay = replay
    this.asked = asked
    this.subject = 'app' in asked ? { app: asked.app } : { framework: asked.framework }
    this.sampledMs = this.unchangedMs = this.changedMs = Math.floor(asked.at)
  }

  private momentAt(at: number): TraceMoment {
    const { trace, scenario } = this.replay
    return { trace, scenario, ordinal: trace.ordinalAt(at), at }
  }

  private readonly causeAt = (atMs: number): Diagnosis => diagnose(this.momentAt(atMs), this.subject)

  /** Whether one more instance runs, or the wait is over. */
  private readonly isBetter = (atMs: number): boolean => {
    const moment = this.momentAt(atMs)
    const now = pendingWorkloadOf(moment, this.subject)
    return now !== null && (now.serving > this.asked.instances.running || !isWaiting(moment, now.framework, now))
  }

  /** Times in a period at which a cause may have changed, and those at which the subject's instances did. */
  private changesIn(fromMs: number, toMs: number): { readonly causeTimes: number[]; readonly instanceTimes: number[] } {
    const { trace } = this.replay
    const { subject, asked } = this
    const history = historyOf(this.replay)
    const causeTimes = [...history.maintenance.values()].flatMap((steps) => steps.at(-1)?.window ?? [])
    const instanceTimes: number[] = []
    const ownSeries = appSeries(asked.scheduler ?? '', 'app' in subject ? subject.app : '')
    for (const [name, series] of trace.series) {
      const isOwn = 'app' in subject ? name === ownSeries : name.startsWith(ownSeries)
      for (let k = series.ats.length - 1; k >= 0 && (series.ats[k] as number) > fromMs; k -= 1) {
        causeTimes.push(series.ats[k] as number)
        const { serving = Infinity, wanted = 0 } = (isOwn && servingCountsAt(trace, series, k)) || {}
        const mayBeBetter = !('app' in subject) || serving > asked.instances.running || serving >= wanted
        if (isOwn && mayBeBetter) instanceTimes.push(series.ats[k] as number)
      }
    }
    const { events } = history
    for (let k = events.length - 1; k >= 0 && (events[k]?.step.atMs as number) > fromMs; k -= 1) {
      const event = events[k] as HistoryEvent
      causeTimes.push(event.step.atMs)
      if (event.kind === 'task' ? event.task.workload.framework === asked.scheduler : event.kind === 'component')
        instanceTimes.push(event.step.atMs)
    }
    const within = (times: number[]): number[] =>
      [...new Set(times)].filter((ms) => ms > fromMs && ms <= toMs).sort((a, b) => a - b)
    return { causeTimes: within(causeTimes), instanceTimes: within(instanceTimes) }
  }

  /** The start of the cause of a sample, if that is another cause and holds for long enough. */
  private lastingFrom(beforeMs: number, sampleMs: number): number | null {
    const { why } = this.causeAt(sampleMs)
    if (why === this.asked.why) this.unchangedMs = sampleMs
    if (why === this.asked.why) return null
    const holds = (ms: number): boolean => this.causeAt(ms).why === why
    let seenMs = sampleMs
    while (seenMs - CONFIRM_MS > beforeMs && holds(seenMs - CONFIRM_MS)) seenMs -= CONFIRM_MS
    const fromMs = partitionPoint(Math.max(beforeMs + 1, seenMs - CONFIRM_MS), seenMs, (ms) => !holds(ms))
    for (let ms = fromMs + LASTING_MS; ms > fromMs; ms -= CONFIRM_MS)
      if (!holds(ms)) return ms > sampleMs ? null : this.lastingFrom(ms, sampleMs)
    return fromMs
  }

  /** Looks at the run up to a time; the run must have gone on for `LASTING_MS` beyond it. */
  lookTo(toMs: number): number | null {
    const { causeTimes, instanceTimes } = this.changesIn(this.sampledMs, toMs)
    const betterMs = instanceTimes.find(this.isBetter) ?? Infinity
    for (let k = 0; this.sampledMs < Math.min(toMs, betterMs);) {
      const beforeMs = this.sampledMs
      const sampleMs = (this.sampledMs = Math.min(beforeMs + LASTING_MS, toMs, betterMs))
      for (; (causeTimes[k] ?? Infinity) <= sampleMs; k += 1) this.changedMs = causeTimes[k] as number
      if (sampleMs - this.changedMs > SETTLE_MS + LASTING_MS) continue
      const fromMs = this.lastingFrom(beforeMs, sampleMs)
      if (fromMs !== null && fromMs < betterMs) return fromMs
    }
    return betterMs < Infinity ? betterMs : null
  }

  nextAt(atMs: number): Next {
    const { why, facts } = this.causeAt(atMs)
    const isUnchanged = (ms: number): boolean => ms < atMs && this.causeAt(ms).why === this.asked.why
    const endMs = partitionPoint(Math.min(this.unchangedMs + 1, atMs), atMs, isUnchanged)
    const event = eventThatEndedCause(this.momentAt(endMs), this.asked, this.causeAt(endMs - 1), this.isBetter(endMs))
    const {
      framework: scheduler = null,
      serving: running = 0,
      wanted = 0,
    } = pendingWorkloadOf(this.momentAt(atMs), this.subject) ?? {}
    const { instances, failures } = this.asked
    const progress = why === null ? 'ends' : 'more'
    const improvedOutcome = failures?.looping || failures?.broken ? 'retries' : progress
    const outcome = why === null || running > instances.running ? improvedOutcome : 'cause'
    return { atMs, why, ...event, outcome, scheduler, running, wanted, facts }
  }
}

/** `replay`: a run of `withoutLaterActions`. The result has no `next` if the budget ends first. */
export function* searchNext(
  replay: Replay,
  asked: Explanation,
  budget: Budget,
): Generator<void, Pick<Remedies, 'next'>> {
  const observer = new WaitObserver(replay, asked)
  const fromMs = Math.floor(asked.at)
  if (budget.nextEvents === 0) return {}
  yield* replay.advance(fromMs)
  const lastEvent = replay.events + budget.nextEvents
  let [toMs, sliceMs] = [fromMs, LASTING_MS]
  while (toMs < fromMs + NEXT_HORIZON_MS) {
    if (replay.events > lastEvent) return {}
    toMs = Math.min(toMs + sliceMs, fromMs + NEXT_HORIZON_MS)
    sliceMs = Math.min(2 * sliceMs, budget.fromMoment ? LASTING_MS : MAX_SLICE_MS)
    const goesOn = yield* replay.advance(toMs + LASTING_MS)
    const atMs = observer.lookTo(toMs)
    if (atMs !== null) return { next: observer.nextAt(atMs) }
    if (!goesOn) return {}
  }
  return { next: null }
}
