/**
 * Queries on how many instances of a workload really serve (`ServiceStep`). Every view that speaks of downtime or of
 * missing instances reads these. With 3 instances wanted:
 *
 *     levels      | 0 | 3     | 1 | 0     | 2 | 3
 *     shortfall               |---------------|
 *     outage                      |-------|
 *
 * The first 0 is neither, because an app that has not served yet is waiting.
 */
import { partitionPoint } from '#base/search.ts'
import type { LowestService, ServiceFigures } from '#model/service.ts'
import type { Cursor } from '../settings/view.ts'
import { countStepsUntil, stepAt, stepsToSpans } from './steps.ts'
import { isPlannedStop } from './taskEnd.ts'
import type { ServiceStep, Span, Task, Workload } from './types.ts'

type ServiceSpan = Span<ServiceStep>

/** A period in which fewer instances serve than before. `step` is its first. */
export interface Shortfall extends ServiceSpan, Pick<ServiceSummary, 'fewest' | 'wanted' | 'downMs'> {}

/** A part of a period in which the service does not change. */
export interface Level {
  readonly fromMs: number
  readonly toMs: number
  readonly serving: number
  /** As in `ServiceStep`: fewer than `expected` are a shortfall; between that and `wanted`, the app waits. */
  readonly expected: number
  readonly wanted: number
}

export interface ServiceSummary extends ServiceFigures {
  /** The range of the count, also while the app was waiting or being scaled. */
  readonly fewest: number
  readonly most: number
  /** How many were wanted while the fewest served, and for how long. If the app was scaled then, the longest part. */
  readonly wanted: number
  readonly fewestMs: number
  /** At the period's end. An app that is down is also short. */
  readonly isDown: boolean
  readonly isShort: boolean
}

export const isShort = ({ serving, expected }: Level): boolean => serving < expected
export const isDown = (level: Level): boolean => isShort(level) && level.serving === 0

/** The total length of levels or other periods. */
export const durationOf = (periods: readonly Pick<Level, 'fromMs' | 'toMs'>[]): number =>
  periods.reduce((total, { fromMs, toMs }) => total + (toMs - fromMs), 0)

/** A step's `expected` cannot count the instances that it adds, because they may not last. A level has lasted. */
function countsOf({ instances, expected, wanted }: ServiceStep) {
  return { serving: instances, expected: Math.max(expected, Math.min(instances, wanted)), wanted }
}

const NO_SERVICE = { serving: 0, expected: 0, wanted: 0 }
const COUNTS = ['serving', 'expected', 'wanted'] as const

/** Each step that matters to a period, with the counts before and after it. */
function changesIn({ service }: Workload, fromMs: number, toMs: number, lastOrdinal: number) {
  const known = countStepsUntil(service, lastOrdinal)
  const countUntil = (ms: number): number => partitionPoint(0, known, (k) => (service[k] as ServiceStep).atMs <= ms)
  let before = NO_SERVICE
  return service.slice(Math.max(0, countUntil(fromMs) - 1), countUntil(toMs)).map((step) => {
    const change = { atMs: Math.max(fromMs, step.atMs), before, after: countsOf(step) }
    before = change.after
    return change
  })
}

/**
 * The levels of some workloads together. They cover exactly the period, and neighbours differ. The last one holds at
 * `toMs`, and is the only one that may have no length. `lastOrdinal` hides the records after a cursor.
 */
export function serviceIn(
  workloads: readonly Workload[],
  fromMs: number,
  toMs: number,
  lastOrdinal = Infinity,
): readonly Level[] {
  const startMs = Math.min(fromMs, toMs)
  const changes = workloads.flatMap((workload) => changesIn(workload, startMs, toMs, lastOrdinal))
  changes.sort((a, b) => a.atMs - b.atMs)
  const levels: Level[] = []
  const total = { ...NO_SERVICE }
  let level: Level = { fromMs: startMs, toMs, ...total }
  for (const [index, { atMs, before, after }] of changes.entries()) {
    for (const key of COUNTS) total[key] += after[key] - before[key]
    if (changes[index + 1]?.atMs === atMs || COUNTS.every((key) => total[key] === level[key])) continue
    if (atMs > level.fromMs) levels.push({ ...level, toMs: atMs })
    level = { fromMs: atMs, toMs, ...total }
  }
  return [...levels, level]
}

/** The number of unbroken periods that some levels form. */
function countPeriods(levels: readonly Level[]): number {
  return levels.filter(({ fromMs }, index) => fromMs !== levels[index - 1]?.toMs).length
}

function lowestAmong(levels: readonly Level[]): LowestService | null {
  const serving = levels.reduce((least, level) => Math.min(least, level.serving), Infinity)
  const lowest = levels.filter((level) => level.serving === serving)
  const [first] = lowest
  if (!first) return null
  const msByWanted = new Map<number, number>()
  for (const { wanted, fromMs, toMs } of lowest) msByWanted.set(wanted, (msByWanted.get(wanted) ?? 0) + toMs - fromMs)
  const [wanted = 0] = [...msByWanted].sort(([, a], [, b]) => b - a)[0] ?? []
  return { serving, wanted, firstMs: first.fromMs, times: countPeriods(lowest), totalMs: durationOf(lowest) }
}

/** The levels must be in order of time, and may have gaps. */
export function summarize(levels: readonly Level[]): ServiceSummary {
  const last = levels.at(-1) ?? { fromMs: 0, toMs: 0, ...NO_SERVICE }
  const short = levels.filter(isShort)
  const fewest = lowestAmong(levels)
  return {
    lowest: lowestAmong(short),
    firstFallMs: short[0]?.fromMs ?? null,
    falls: countPeriods(short),
    downMs: durationOf(short.filter(isDown)),
    shortMs: durationOf(short),
    missedInstanceMs: levels
      .filter(({ serving, wanted }) => serving < wanted)
      .reduce((total, { fromMs, toMs, serving, wanted }) => total + (wanted - serving) * (toMs - fromMs), 0),
    fewest: fewest?.serving ?? 0,
    most: levels.reduce((most, { serving }) => Math.max(most, serving), 0),
    wanted: fewest?.wanted ?? 0,
    fewestMs: durationOf(
      levels.filter(({ serving, wanted }) => serving === fewest?.serving && wanted === fewest.wanted),
    ),
    toMs: last.toMs,
    serving: last.serving,
    finalWanted: last.wanted,
    isDown: isDown(last),
    isShort: isShort(last),
  }
}

export function serviceAt({ service }: Workload, ordinal: number): number {
  return stepAt(service, ordinal)?.instances ?? 0
}

const isOutage = ({ instances, expected }: ServiceStep): boolean => instances === 0 && expected > 0

export function isDownAt({ service }: Workload, ordinal: number): boolean {
  const step = stepAt(service, ordinal)
  return step !== undefined && isOutage(step)
}

/** Infinity if the workload has never been down. */
export function firstOutageOrdinal({ service }: Workload): number {
  return service.find(isOutage)?.ordinal ?? Infinity
}

/** Whether the instance of a task really serves. */
export function reallyServes({ launch }: Task, ordinal: number): boolean {
  return countStepsUntil(launch.service, ordinal) % 2 === 1
}

/** Leaves out the steps that lasted less than a millisecond. */
export function serviceSpansOf({ service }: Workload, cursor: Cursor): readonly ServiceSpan[] {
  return stepsToSpans(service, cursor).filter(({ fromMs, toMs, open }) => open || toMs > fromMs)
}

const levelOf = ({ step, fromMs, toMs }: ServiceSpan): Level => ({ fromMs, toMs, ...countsOf(step) })

/** Joins the neighbouring spans whose levels meet a condition. */
export function periodsOf(workload: Workload, cursor: Cursor, holds: (level: Level) => boolean): readonly Shortfall[] {
  const spans = serviceSpansOf(workload, cursor)
  const groups: ServiceSpan[][] = []
  for (const [index, span] of spans.entries()) {
    if (!holds(levelOf(span))) continue
    const group = groups.at(-1)
    if (group && group.at(-1) === spans[index - 1]) group.push(span)
    else groups.push([span])
  }
  return groups.map((group) => {
    const { toMs, open } = group.at(-1) as ServiceSpan
    const { fewest, wanted, downMs } = summarize(group.map(levelOf))
    return { ...(group[0] as ServiceSpan), toMs, open, fewest, wanted, downMs }
  })
}

export function shortfallsOf(workload: Workload, cursor: Cursor): readonly Shortfall[] {
  return periodsOf(workload, cursor, isShort)
}

/** The periods in which an app is down: it has served, is still wanted, and no instance serves. */
export function serviceOutagesOf(workload: Workload, cursor: Cursor): readonly Shortfall[] {
  return periodsOf(workload, cursor, isDown)
}

export function serviceSince(workload: Workload, fromMs: number, { at, ordinal }: Cursor): ServiceSummary {
  return summarize(serviceIn([workload], fromMs, at, ordinal))
}

/** Whether the last instance was stopped on purpose, as in an upgrade, and did not fail. */
export function isPlannedOutage({ step: { task, ordinal } }: ServiceSpan): boolean {
  const taskStep = task && stepAt(task.steps, ordinal)
  return taskStep ? isPlannedStop(taskStep) : false
}

/** Whether a workload is down, short or waiting: in fact, or as far as its scheduler can tell. */
export function lacksInstances(workload: Workload, ordinal: number): boolean {
  const { wanted = 0, running = 0 } = stepAt(workload.counts, ordinal) ?? {}
  return Math.min(running, serviceAt(workload, ordinal)) < wanted
}
