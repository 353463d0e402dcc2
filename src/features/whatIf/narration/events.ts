/**
 * Finds the events that a setting governs. An event lasts from a change to its result, or to the result of its repair:
 *
 *     actions            submit    broken version    roll back    power off    cursor
 *     cpus               |--|
 *     minimum capacity             |--------------------|
 *     missed pings                                                |------------|
 */
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { type Change, lastChangeAt } from '#narration/result/change.ts'
import { periodAt } from '#narration/result/period.ts'
import type { Formats } from '#narration/text/whyText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { withoutOrphans } from '#model/scenario/orphans.ts'
import { startsLate } from '#model/scenario/timedEntries.ts'
import { sort } from 'd3'
import type { Trigger } from './triggers.ts'

export interface RunEvent {
  readonly opening: Change
  /** The moment of its result. Later actions are left out. */
  readonly end: TraceMoment
  /** Those that it affected directly. */
  readonly workloads: readonly Workload[]
}

/** A change, and the last moment before the next one. */
interface Interval {
  readonly change: Change
  readonly end: TraceMoment
}

/** From the cursor back to the change that precedes a record. */
function intervalsSince(now: TraceMoment, ordinal: number): readonly Interval[] {
  const scan = scanOf(now.trace, now.scenario)
  const intervals: Interval[] = []
  for (let end = now; ;) {
    const change = lastChangeAt(scan, end.ordinal)
    intervals.push({ change, end })
    const at = Math.min(change.atMs, end.at) - 1
    end = { ...now, at, ordinal: now.trace.ordinalAt(at) }
    if (end.ordinal < ordinal || at < 0) return intervals
  }
}

/** Where playback paused after the change, if the trigger had happened by then. */
function resultMoment({ change, end }: Interval, trigger: Trigger, words: Formats): TraceMoment {
  const { trace, scenario } = end
  // The start of a run has no result of its own.
  if (change.atMs === 0) return end
  const ordinal =
    findOutcomeRecord(pageOverviewOf(trace, scenario, words), { ...end, at: Infinity }, change) ?? Infinity
  return ordinal >= trigger.ordinal && ordinal < end.ordinal
    ? { ...end, ordinal, at: trace.at[ordinal] as number }
    : end
}

function eventOf(now: TraceMoment, trigger: Trigger, words: Formats): Omit<RunEvent, 'workloads'> {
  const intervals = intervalsSince(now, trigger.ordinal)
  const own = intervals.at(-1) as Interval
  const endOf = (interval: Interval): TraceMoment =>
    interval.end === now ? now : resultMoment(interval, trigger, words)
  const repair = intervals.slice(0, -1).find(({ end }) => {
    const { opening, fault = opening } = periodAt(end)
    return [opening, fault].some(({ ordinal }) => ordinal >= own.change.ordinal && ordinal <= own.end.ordinal)
  })
  if (repair) return { opening: own.change, end: endOf(repair) }
  const end = endOf(own)
  return { opening: periodAt(end).opening, end }
}

/** The events of some triggers, both with the latest first. Each is computed when it is asked for. */
export function* eventsOf(now: TraceMoment, triggers: readonly Trigger[], words: Formats): Generator<RunEvent> {
  for (let rest = triggers; rest[0];) {
    const event = eventOf(now, rest[0], words)
    const firstOrdinal = Math.min(event.opening.ordinal, rest[0].ordinal)
    yield { ...event, workloads: workloadsSince(rest, firstOrdinal) }
    rest = rest.filter(({ ordinal }) => ordinal < firstOrdinal)
  }
}

function workloadsSince(triggers: readonly Trigger[], firstOrdinal: number): readonly Workload[] {
  return [...new Set(triggers.flatMap(({ ordinal, workloads }) => (ordinal >= firstOrdinal ? workloads : [])))]
}

/** The period of the result at the cursor, or the one that begins at `fromMs`. */
export function currentEvent(now: TraceMoment, triggers: readonly Trigger[], fromMs?: number): RunEvent {
  const { trace, scenario } = now
  const opening =
    fromMs === undefined
      ? periodAt(now).opening
      : { ...lastChangeAt(scanOf(trace, scenario), trace.ordinalAt(fromMs)), atMs: fromMs }
  return { opening, end: now, workloads: workloadsSince(triggers, opening.ordinal) }
}

/** Without the actions and frameworks that come after a moment. */
export function documentUntil(now: TraceMoment, document: ScenarioDocument): ScenarioDocument {
  // The cursor may stand before an action of its own millisecond.
  const lastActionMs = stepAt(historyOf(now).actions, now.ordinal)?.atMs
  const actions = document.actions?.filter(({ atMs = 0 }) => atMs < now.at || atMs === lastActionMs)
  const frameworks = document.frameworks.filter((one) => !startsLate(one) || (one.startAtMs ?? 0) <= now.at)
  const past = { ...document, frameworks, ...(actions && { actions: sort(actions, ({ atMs = 0 }) => atMs) }) }
  return frameworks.length < document.frameworks.length ? withoutOrphans(past).document : past
}
