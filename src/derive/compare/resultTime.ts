/** Finds when a compared run has its result: its last change has its outcome, and every app has its instances. */
import type { Scenario } from '#model/scenario/types.ts'
import { max } from 'd3'
import { historyOf } from '../history/history.ts'
import { lacksInstances } from '../history/service.ts'
import type { Workload } from '../history/types.ts'
import { findOutcomeRecord } from '../outcome.ts'
import type { Overview } from '../overview/chapter.ts'
import type { TraceMoment } from '../trace/moment.ts'

export interface ResultTime {
  /** The time of the recovery, or else that of the outcome so far. */
  readonly atMs: number
  /** False if more simulation may still bring an outcome or a recovery. */
  readonly isFinal: boolean
}

/** The time of the last action, or start of a framework, up to a time; 0 if there is none. */
export function lastChangeMs({ actions, frameworks }: Scenario, untilMs: number): number {
  const times = [...actions.map(({ atMs }) => atMs), ...frameworks.map(({ startAtMs }) => startAtMs)]
  return max(times.filter((atMs) => atMs <= untilMs)) ?? 0
}

/** The first record from `from` on at which all wanted instances serve and the master knows it; else Infinity. */
function completeFrom(workload: Workload, from: number): number {
  const isComplete = (ordinal: number): boolean => !lacksInstances(workload, ordinal)
  if (isComplete(from)) return from
  const later = [...workload.counts, ...workload.service].map(({ ordinal }) => ordinal).filter((one) => one > from)
  return later.sort((a, b) => a - b).find(isComplete) ?? Infinity
}

/** `run.at` is how far the run is simulated, and Infinity if it has ended. */
export function resultTimeOf(overview: Overview, run: Omit<TraceMoment, 'ordinal'>, changeMs: number): ResultTime {
  const { trace } = run
  const outcome = changeMs > 0 ? findOutcomeRecord(overview, run, { atMs: changeMs }) : trace.ordinalAt(0)
  if (outcome === null) return { atMs: changeMs, isFinal: false }
  // The tasks of a job are meant to end, and its queue may never do so.
  const apps = historyOf(run).workloads.filter(({ kind }) => kind !== 'job' && kind !== 'tasks')
  const recoveries = apps.map((app) => completeFrom(app, outcome))
  const last = max(recoveries.filter(Number.isFinite)) ?? outcome
  return { atMs: trace.at[last] ?? changeMs, isFinal: recoveries.every(Number.isFinite) }
}
