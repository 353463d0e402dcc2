/** Finds the result of a change for a comparison, a row of What if, or the branch of a lost message. */
import { sameJson } from '#base/json.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { max } from 'd3'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { historyOf } from '../history/history.ts'
import { lacksInstances } from '../history/service.ts'
import type { Workload } from '../history/types.ts'
import { findOutcomeRecord, type SimulatedSoFar } from '../outcome.ts'
import type { Moment, MomentWords } from './moment.ts'

/** `isFinal` is false if more simulation may still move the time. */
export interface ResultTime {
  readonly atMs: number
  readonly isFinal: boolean
}

/** Says when the search stops, given the record of the change's own outcome if there is one. */
type StopCondition = (outcome: number | null) => ResultTime

/** The result is the change's outcome, unless the search stops later. `recordIn` gives the record to pause at. */
export function findResult(run: SimulatedSoFar, words: MomentWords, changeMs: number, stopsAt: StopCondition) {
  const { trace, scenario } = run
  const outcome = findOutcomeRecord(pageOverviewOf(trace, scenario, words), run, { atMs: changeMs })
  const stop = stopsAt(outcome)
  const isAtOutcome = outcome !== null && (trace.at[outcome] as number) >= stop.atMs
  const recordIn = (momentAt: (ordinal: number) => Moment): number =>
    isAtOutcome ? outcome : pauseOrdinal(trace, stop.atMs, momentAt)
  return { ...stop, outcome, recordIn }
}

/** The time of the last action, or start of a framework, up to a time; 0 if there is none. */
export function lastChangeMs({ actions, frameworks }: Scenario, untilMs: number): number {
  const times = [...actions.map(({ atMs }) => atMs), ...frameworks.map(({ startAtMs }) => startAtMs)]
  return max(times.filter((atMs) => atMs <= untilMs)) ?? 0
}

/** The first record from `from` on at which all wanted instances serve and the master knows it; else Infinity. */
function completeFrom(workload: Workload, from: number): number {
  const later = [...workload.counts, ...workload.service].map(({ ordinal }) => ordinal).filter((one) => one > from)
  return [from, ...later.sort((a, b) => a - b)].find((ordinal) => !lacksInstances(workload, ordinal)) ?? Infinity
}

/** Stops when every app has its instances. The tasks of a job are meant to end, and its queue may never do so. */
export function whenRecovered(run: SimulatedSoFar, changeMs: number): StopCondition {
  return (outcome) => {
    const from = changeMs > 0 ? outcome : run.trace.ordinalAt(0)
    if (from === null) return { atMs: changeMs, isFinal: false }
    const apps = historyOf(run).workloads.filter(({ kind }) => kind !== 'job' && kind !== 'tasks')
    const recoveries = apps.map((app) => completeFrom(app, from))
    const last = max(recoveries.filter(Number.isFinite)) ?? from
    return { atMs: run.trace.at[last] ?? changeMs, isFinal: recoveries.every(Number.isFinite) }
  }
}

/** Times after the result at which playback may pause. The first leaves the result time to reach the client. */
export const PAUSE_AFTER_MS = [200, 1000, 2000, 3000, 5000] as const

/**
 * Prefers a record at which the caption sums up, instead of explaining the last row. If it gives the same summary at
 * the marked row or right after it, playback pauses there, so that the clock is not ahead of that row.
 */
export function pauseOrdinal(trace: TraceStore, resultAtMs: number, momentAt: (ordinal: number) => Moment): number {
  const ordinalAfter = (ms: number): number => trace.ordinalAt(resultAtMs + ms)
  const latest = ordinalAfter(PAUSE_AFTER_MS.find((ms) => momentAt(ordinalAfter(ms)).isSummary) ?? PAUSE_AFTER_MS[0])
  const { row, caption } = momentAt(latest)
  const hasSameSummary = (ordinal: number): boolean => {
    const moment = momentAt(ordinal)
    return moment.isSummary && sameJson(moment.caption, caption)
  }
  const earlier = row ? [row.completeOrdinal, row.completeOrdinal + 1] : []
  return earlier.find((ordinal) => ordinal < latest && hasSameSummary(ordinal)) ?? latest
}
