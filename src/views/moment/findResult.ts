/** Finds the result of a change for a comparison, a row of What if, or the branch of a lost message. */
import { sameJson } from '#base/json.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { max } from 'd3'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { historyOf } from '#facts/history/history.ts'
import { lacksInstances } from '#facts/history/service.ts'
import { isApp } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { findOutcomeRecord, type SimulatedSoFar } from '#narration/pauses/outcome.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { type Moment, momentAt, type MomentWords } from './moment.ts'

/** `isFinal` is false if more simulation may still move the time. */
export interface ResultTime {
  readonly atMs: number
  readonly isFinal: boolean
}

/** Says when the search stops. `outcome` is the record of the change's own outcome, if it has one. */
export type StopCondition = (run: SimulatedSoFar, changeMs: number, outcome: number | null) => ResultTime

/** Times after the stop at which playback may pause. The first leaves the result time to reach the client. */
export const PAUSE_AFTER_MS = [200, 1000, 2000, 3000, 5000] as const

/** The result is the outcome of the change at `changeMs`, if any, unless the search stops later. */
export function findResult(run: SimulatedSoFar, words: MomentWords, changeMs: number | null, stopsAt: StopCondition) {
  const { trace, scenario } = run
  const outcome =
    changeMs === null ? null : findOutcomeRecord(pageOverviewOf(trace, scenario, words), run, { atMs: changeMs })
  const stop = stopsAt(run, changeMs ?? 0, outcome)
  const isAtOutcome = outcome !== null && (trace.at[outcome] as number) >= stop.atMs

  /**
   * Where playback pauses. After the stop, it prefers a record at which the caption sums up. If the caption gives the
   * same summary at the marked row or right after it, playback pauses there, so that the clock is not ahead of that row.
   */
  const momentIn = (view: ViewOptions): Moment => {
    const at = (ordinal: number): Moment => momentAt(momentOfRecord(run, ordinal), view, words)
    if (isAtOutcome) return at(outcome)
    const after = (ms: number): Moment => at(trace.ordinalAt(stop.atMs + ms))
    const latest = after(PAUSE_AFTER_MS.find((ms) => after(ms).isSummary) ?? PAUSE_AFTER_MS[0])
    const earlier = latest.row ? [latest.row.completeOrdinal, latest.row.completeOrdinal + 1] : []
    const candidates = earlier.filter((ordinal) => ordinal < latest.now.ordinal).map(at)
    return candidates.find(({ isSummary, caption }) => isSummary && sameJson(caption, latest.caption)) ?? latest
  }
  return { ...stop, outcome, isAtOutcome, momentIn }
}

/** The time of the last action, or start of a framework, up to a time; 0 if there is none. */
export function lastChangeMs({ actions, frameworks }: Scenario, untilMs: number): number {
  const times = [...actions.map(({ atMs }) => atMs), ...frameworks.map(({ startAtMs }) => startAtMs)]
  return max(times.filter((atMs) => atMs <= untilMs)) ?? 0
}

/** The first record from `from` on at which all wanted instances serve and the master knows it; else Infinity. */
export function completeFrom(workload: Workload, from: number): number {
  const later = [...workload.counts, ...workload.service].map(({ ordinal }) => ordinal).filter((one) => one > from)
  return [from, ...later.sort((a, b) => a - b)].find((ordinal) => !lacksInstances(workload, ordinal)) ?? Infinity
}

/** Stops when every app has its instances, unless that is after `untilMs`. The queue of a job may never end. */
export function whenRecovered(untilMs = Infinity): StopCondition {
  return (run, changeMs, outcome) => {
    const from = changeMs > 0 ? outcome : run.trace.ordinalAt(0)
    if (from === null) return { atMs: changeMs, isFinal: false }
    const recoveries = historyOf(run)
      .workloads.filter(isApp)
      .map((app) => completeFrom(app, from))
    const atMs = run.trace.at[max(recoveries.filter(Number.isFinite)) ?? from] ?? changeMs
    return { atMs: atMs > untilMs ? changeMs : atMs, isFinal: recoveries.every(Number.isFinite) }
  }
}
