/**
 * Queries on how many instances of a workload really serve (`ServiceStep`). Every view that speaks of downtime or of
 * missing instances reads these. With 3 instances wanted:
 *
 *     instances   | 0 | 3     | 1 | 0     | 2 | 3
 *     shortfall               |---------------|
 *     outage                      |-------|
 *
 * The first 0 is neither, because an app that has not served yet is waiting.
 */
import type { Cursor } from '../view.ts'
import { countStepsUntil, stepAt, stepsToSpans } from './steps.ts'
import { isPlannedStop } from './taskEnd.ts'
import type { ServiceStep, Span, Workload } from './types.ts'

type ServiceSpan = Span<ServiceStep>

/** A period in which fewer instances serve than before. `step` is its first. */
export interface Shortfall extends ServiceSpan {
  /** The fewest instances that served in it, and how many were expected then. */
  readonly fewest: number
  readonly expected: number
  /** The time within it in which no instance served. */
  readonly downMs: number
}

/** The service of a workload in a period that ends at the cursor. */
export interface ServiceSummary {
  /** The time without any instance, and the time with too few, which includes the former. */
  readonly downMs: number
  readonly shortMs: number
  readonly fewest: number
  readonly most: number
  /** How many instances were expected when the fewest served. */
  readonly expected: number
  /** At the cursor. An app that is down is also short. */
  readonly isDown: boolean
  readonly isShort: boolean
}

const isShort = ({ instances, expected }: ServiceStep): boolean => instances < expected
const isDown = (step: ServiceStep): boolean => isShort(step) && step.instances === 0

export function serviceAt({ service }: Workload, ordinal: number): number {
  return stepAt(service, ordinal)?.instances ?? 0
}

/** Leaves out the steps that lasted less than a millisecond. */
export function serviceSpansOf({ service }: Workload, cursor: Cursor): readonly ServiceSpan[] {
  return stepsToSpans(service, cursor).filter(({ fromMs, toMs, open }) => open || toMs > fromMs)
}

/** The groups of neighbouring spans for which a condition holds. */
function groupsOf(spans: readonly ServiceSpan[], holds: (step: ServiceStep) => boolean): readonly ServiceSpan[][] {
  const groups: ServiceSpan[][] = []
  for (const [index, span] of spans.entries()) {
    if (!holds(span.step)) continue
    const group = groups.at(-1)
    if (group && group.at(-1) === spans[index - 1]) group.push(span)
    else groups.push([span])
  }
  return groups
}

function joined(group: readonly ServiceSpan[]): ServiceSpan {
  const { toMs, open } = group.at(-1) as ServiceSpan
  return { ...(group[0] as ServiceSpan), toMs, open }
}

function summaryOf(spans: readonly ServiceSpan[], fromMs: number): ServiceSummary {
  const summary = { downMs: 0, shortMs: 0, fewest: Infinity, most: 0, expected: 0, isDown: false, isShort: false }
  for (const span of spans) {
    const { instances, expected } = span.step
    const lengthMs = Math.max(0, span.toMs - Math.max(fromMs, span.fromMs))
    summary.isDown = isDown(span.step)
    summary.isShort = isShort(span.step)
    if (summary.isDown) summary.downMs += lengthMs
    if (summary.isShort) summary.shortMs += lengthMs
    if (instances < summary.fewest || (instances === summary.fewest && expected > summary.expected))
      Object.assign(summary, { fewest: instances, expected })
    summary.most = Math.max(summary.most, instances)
  }
  return spans.length > 0 ? summary : { ...summary, fewest: 0 }
}

function shortfallOf(group: readonly ServiceSpan[]): Shortfall {
  const { fewest, expected, downMs } = summaryOf(group, 0)
  return { ...joined(group), fewest, expected, downMs }
}

export function shortfallsOf(workload: Workload, cursor: Cursor): readonly Shortfall[] {
  return groupsOf(serviceSpansOf(workload, cursor), isShort).map(shortfallOf)
}

/** The periods in which an app is down: it has served, is still wanted, and no instance serves. */
export function serviceOutagesOf(workload: Workload, cursor: Cursor): readonly Shortfall[] {
  return groupsOf(serviceSpansOf(workload, cursor), isDown).map(shortfallOf)
}

export function serviceSince(workload: Workload, fromMs: number, cursor: Cursor): ServiceSummary {
  const spans = serviceSpansOf(workload, cursor).filter(({ toMs, open }) => open || toMs > fromMs)
  return summaryOf(spans, fromMs)
}

/** The numbers of instances that served just before the record `from`, and after each change up to the record `to`. */
export function serviceDuring({ service }: Workload, from: number, to: number): readonly number[] {
  const steps = service.slice(Math.max(0, countStepsUntil(service, from - 1) - 1), countStepsUntil(service, to))
  return steps.filter(({ atMs }, k) => k === 0 || steps[k + 1]?.atMs !== atMs).map(({ instances }) => instances)
}

/** Whether the last instance was stopped on purpose, as in an upgrade, and did not fail. */
export function isPlannedOutage({ step: { task, ordinal } }: ServiceSpan): boolean {
  const taskStep = task && stepAt(task.steps, ordinal)
  return taskStep ? isPlannedStop(taskStep) : false
}
