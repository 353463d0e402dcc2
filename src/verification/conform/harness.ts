/**
 * The test harness that conformance cases (JSON test scripts) drive: an allocator with a manual clock. Commands queue
 * allocation runs, `settle` performs them, and only `advance` changes the time. README.md has the exact rules.
 */
import { popDue, pushDue } from '#base/heap.ts'
import { type RngState, makeRng } from '#base/rng.ts'
import { expireFilter } from '#sim/allocator/filters.ts'
import { type ReturnedResources, recoverResources } from '#sim/allocator/frameworks.ts'
import type { Grant } from '#sim/allocator/plan.ts'
import { queueBatch } from '#sim/allocator/queue.ts'
import { runAllocation } from '#sim/allocator/run.ts'
import { type AllocatorOptions, type AllocatorState, makeAllocator } from '#sim/allocator/state.ts'

interface Timer {
  readonly at: number
  readonly seq: number
  readonly fire: () => void
}

export type Offer = Omit<Grant, 'stage'>

/** State of one conformance case while its steps are executed. */
export interface Harness {
  readonly state: AllocatorState
  readonly rng: RngState
  nowMs: number
  readonly timers: Timer[]
  /** Number of timers started so far; orders timers that are due at the same time. */
  armed: number
  /** Offers since the last check. */
  readonly offers: Offer[]
}

/** Converts seconds to ms, rounded to whole nanoseconds to remove floating-point error. */
export function toMs(seconds: number): number {
  return Math.round(seconds * 1e9) / 1e6
}

export function makeHarness(options: Partial<AllocatorOptions>, seed: number): Harness {
  const harness: Harness = {
    state: makeAllocator(options),
    rng: makeRng(seed, 'allocator'),
    nowMs: 0,
    timers: [],
    armed: 0,
    offers: [],
  }
  armNextBatch(harness)
  return harness
}

/** A batch is the periodic allocation. */
function armNextBatch(harness: Harness): void {
  arm(harness, harness.nowMs + harness.state.options.allocationIntervalMs, () => {
    queueBatch(harness.state)
    settle(harness)
    armNextBatch(harness)
  })
}

function arm(harness: Harness, at: number, fire: Timer['fire']): void {
  pushDue(harness.timers, { at, seq: harness.armed, fire })
  harness.armed += 1
}

/** Performs all queued runs as one run. */
export function settle(harness: Harness): void {
  for (const grant of runAllocation(harness.state, harness.rng)?.grants ?? []) harness.offers.push(grant)
}

/** Advances the time. Timers due up to and including the end fire in order of (time, arming). */
export function advance(harness: Harness, ms: number): void {
  settle(harness)
  const end = harness.nowMs + ms
  for (let next = harness.timers[0]; next !== undefined && next.at <= end; next = harness.timers[0]) {
    popDue(harness.timers)
    harness.nowMs = next.at
    next.fire()
  }
  harness.nowMs = end
}

/** Returns resources to the allocator, and arms the timer of the resulting filter. */
export function returnResources(harness: Harness, recovery: ReturnedResources): void {
  const { filter } = recoverResources(harness.state, harness.nowMs, recovery)
  if (filter) arm(harness, filter.untilMs, () => expireFilter(harness.state, filter.id))
}

const HOLDER_KEYS = ['framework', 'role', 'agent'] as const
type Holder = { readonly [key in (typeof HOLDER_KEYS)[number]]?: string | undefined }

/** Whether held resources have the framework, role and agent that a step names. An absent key stands for all. */
export const matchesHolder = (row: Holder, named: Holder): boolean =>
  HOLDER_KEYS.every((key) => named[key] === undefined || row[key] === named[key])
