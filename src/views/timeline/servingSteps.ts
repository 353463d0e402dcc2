/** Joins what really serves (`Workload.service`) with what the master counts (`Workload.counts`) into one list of steps. */
import { IN_FLIGHT_MS, stepsUntil } from '#facts/history/steps.ts'
import type { InstanceCounts, RecordStamp, ServiceStep, Workload } from '#facts/history/types.ts'
import type { Cursor } from '#facts/settings/view.ts'

/** The numbers of instances from one trace record on. */
export interface ServingStep extends RecordStamp {
  readonly wanted: number
  /** The instances of any version that really serve. Fewer than `expected` are a shortfall. */
  readonly serving: number
  readonly expected: number
  /** How many serve in the master's view. It equals `serving` while the news is merely on its way. */
  readonly believed: number
  /** Of those: the ones that are cut off or dead. */
  readonly unconfirmed: number
  /** Whether instances of an older version are among them. */
  readonly isUpgrading: boolean
}

function stepOf({ ordinal, atMs }: RecordStamp, counts: InstanceCounts, service?: ServiceStep): ServingStep {
  const { wanted, serving: believed, running, unconfirmed, old } = counts
  const { instances: serving = believed, expected = 0 } = service ?? {}
  return { ordinal, atMs, wanted, serving, expected, believed, unconfirmed, isUpgrading: old > 0 && believed > running }
}

export function servingStepsOf({ kind, counts, service }: Workload, { ordinal, at }: Cursor): readonly ServingStep[] {
  const pastCounts = stepsUntil(counts, ordinal)
  const isJob = kind === 'job' || kind === 'tasks'
  const changes = [...pastCounts, ...stepsUntil(service, ordinal)].sort((a, b) => a.ordinal - b.ordinal)
  const steps: ServingStep[] = []
  let [lastCounts, lastService] = [pastCounts[0], service[0]]
  for (const [index, change] of changes.entries()) {
    if ('presence' in change) lastCounts = change
    else lastService = change
    const nextMs = changes[index + 1]?.atMs
    if (!lastCounts || nextMs === change.atMs) continue
    const step = stepOf(change, lastCounts, lastService)
    const isBrief = (nextMs ?? at) - change.atMs < IN_FLIGHT_MS && step.unconfirmed === 0
    const isKnownToDiffer = steps.at(-1)?.believed !== steps.at(-1)?.serving
    if (!isBrief || isKnownToDiffer) steps.push(step)
    else if (!isJob) steps.push({ ...step, believed: step.serving })
    // A job wants each task until the master has heard of its end, so a task that has just finished is not missing.
    else if ('presence' in change) steps.push({ ...step, serving: step.believed })
  }
  return steps
}

const SUMMED = ['wanted', 'serving', 'expected', 'believed', 'unconfirmed'] as const

/** What a workload adds to a total. Its surplus must not hide another's shortage, or another's dead instances. */
function valueOf(step: ServingStep | undefined, key: (typeof SUMMED)[number]): number {
  if (!step) return 0
  return key === 'serving' || key === 'believed' ? Math.min(Math.max(step[key], step.serving), step.wanted) : step[key]
}

/** The steps of several workloads together. Each change of one adds its difference to the totals. */
export function summedSteps(workloads: readonly Workload[], cursor: Cursor): readonly ServingStep[] {
  const changes = workloads
    .flatMap((workload) => servingStepsOf(workload, cursor).map((step, k, all) => ({ step, before: all[k - 1] })))
    .sort((a, b) => a.step.ordinal - b.step.ordinal)
  const total = { wanted: 0, serving: 0, expected: 0, believed: 0, unconfirmed: 0 }
  const steps: ServingStep[] = []
  for (const [index, { step, before }] of changes.entries()) {
    for (const key of SUMMED) total[key] += valueOf(step, key) - valueOf(before, key)
    // Of several changes in one millisecond, only the last can be seen.
    if (changes[index + 1]?.step.atMs === step.atMs) continue
    steps.push({ ordinal: step.ordinal, atMs: step.atMs, ...total, isUpgrading: false })
  }
  return steps
}
