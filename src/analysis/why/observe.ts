/** Reads what a forecast or a fix states from its test run: a time, and the count that holds from that very time. */
import { partitionPoint } from '#base/search.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceAt, serviceIn, summarize } from '#facts/history/service.ts'
import { appKeys } from '#facts/trace/appName.ts'
import { pendingWorkloadOf } from '#facts/why/explain.ts'
import { checkOf } from '#facts/why/assumptions.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import type { Observation } from '#model/fixes.ts'
import { keptPullAssumption } from './abortedPull.ts'
import { timesOfPossibleProgress, type Waiter } from './changeTimes.ts'
import { confirmedWorkloadOf } from './confirmedWorkload.ts'
import type { Plan } from './plan.ts'
import type { Replay } from './replay.ts'

/** Counting is slow in a large app, so of the changes within this time only the last is looked at. */
const SAMPLE_MS = 100
/** The default duration of a decline filter, for which the room of an ended task may stay unused. */
const MAX_GAP_MS = 5000

export function countsAt(run: Replay, subject: Subject, atMs: number): Observation {
  const { serving = 0, wanted = 0 } = confirmedWorkloadOf(run.momentAt(atMs), subject) ?? {}
  return { atMs, running: serving, wanted }
}

/** An answer's first count includes the instances that are cut off, so a later count of such an app does too. */
export function withServing(run: Replay, asked: Explanation, observed: Observation): Observation {
  const app = 'app' in asked && asked.instances.cutOff && historyOf(run).workload(asked.app, asked.scheduler ?? '')
  return app ? { ...observed, serving: serviceAt(app, run.trace.ordinalAt(observed.atMs)) } : observed
}

/** The wanted count, if a wait has ended at a time only because the scenario has scaled the app down; else null. */
export function scaledDownTo({ subject, workload }: Plan['goal'], run: Replay, atMs: number): number | null {
  const then = 'app' in subject ? pendingWorkloadOf(run.momentAt(atMs), subject) : null
  return then && then.wanted < workload.wanted && then.serving <= workload.serving ? then.wanted : null
}

/** The point at which the count first reaches its highest value of a period, or `enough`. */
export function peakIn(run: Replay, wait: Waiter, fromMs: number, untilMs: number, enough = Infinity): Observation {
  const times = timesOfPossibleProgress(run, wait, fromMs, untilMs)
  const samples = new Map(times.map((ms) => [Math.floor(ms / SAMPLE_MS), ms]))
  let peak = countsAt(run, wait, fromMs)
  // A long queue has many changes and is slow to count, but can have a new peak only if more tasks really run.
  const isBatch = run.scenario.frameworks.some(({ id, kind }) => id === wait.scheduler && kind === 'batch')
  const jobs = isBatch ? historyOf(run).workloads.filter(({ framework }) => framework === wait.scheduler) : null
  for (const ms of samples.values()) {
    if (peak.running > 0 && peak.running >= Math.min(peak.wanted, enough)) break
    if (jobs && summarize(serviceIn(jobs, ms, ms)).serving <= peak.running) continue
    const sample = countsAt(run, wait, ms)
    if (sample.running > peak.running) peak = sample
  }
  const { atMs, running } = peak
  const isLower = (ms: number): boolean => countsAt(run, wait, ms).running < running
  return countsAt(run, wait, partitionPoint(Math.max(fromMs, atMs - SAMPLE_MS), atMs, isLower))
}

/** An app that is up between two failures has all its instances, so there the count to beat is one less. */
export function waiterOf({ goal, problem: { workload } }: Plan): Waiter {
  const running = Math.min(workload.serving, Math.max(0, workload.wanted - 1))
  return { ...goal.subject, scheduler: workload.framework, instances: { running } }
}

/** The peak of a test run in a period. Null if the count has not risen to it, as when only a hanging stop has ended. */
export function observeRise(plan: Plan, run: Replay, fromMs: number, untilMs: number): Observation | null {
  const wait = waiterOf(plan)
  const peak = peakIn(run, wait, fromMs, untilMs)
  if (countsAt(run, wait, peak.atMs - 1).running >= peak.running) return null
  const check = checkOf(pendingWorkloadOf(run.momentAt(peak.atMs - 1), wait)) // The last check ends the deployment.
  const assumption = keptPullAssumption(run.momentAt(peak.atMs), wait, plan.goal.questionMs)
  return {
    ...withServing(run, plan.problem.explanation, peak),
    ...check,
    ...assumption,
    ...('app' in wait && !('app' in plan.problem.explanation) && appKeys(run.scenario, wait.scheduler ?? '', wait.app)),
  }
}

/** A queue's count dips whenever a task ends. Goes back over such gaps to when it first rose this high after `sinceMs`. */
export function beforeRefills(plan: Plan, run: Replay, observed: Observation, sinceMs: number): Observation {
  const wait = waiterOf(plan)
  for (let first = observed; first.atMs > sinceMs;) {
    const earlier = peakIn(run, wait, Math.max(sinceMs, first.atMs - MAX_GAP_MS), first.atMs - 1)
    if (earlier.running < first.running) return first
    first = earlier
  }
  return observed
}

/** The first time in a period at which more run than at the question. */
export function firstGainMs(plan: Plan, run: Replay, afterMs: number, untilMs: number): number | null {
  const wait = waiterOf(plan)
  const hasGained = (ms: number): boolean => countsAt(run, wait, ms).running > wait.instances.running
  return timesOfPossibleProgress(run, wait, afterMs, untilMs).find(hasGained) ?? null
}

/** Since when more have run than at the question, looking back from `gainMs`. That is `gainMs` if not after `afterMs`. */
export function gainSinceMs(plan: Plan, run: Replay, afterMs: number, gainMs: number): number {
  const wait = waiterOf(plan)
  const wasShortBefore = (ms: number): boolean => countsAt(run, wait, ms - 1).running <= wait.instances.running
  return timesOfPossibleProgress(run, wait, afterMs, gainMs).findLast(wasShortBefore) ?? gainMs
}
