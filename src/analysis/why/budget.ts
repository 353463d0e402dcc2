/**
 * To find out what would start a waiting app, we simulate changed copies of the scenario. This file limits those test
 * runs. "The moment" is the virtual time at which the user asks why the app waits.
 */
import { isLargeCluster } from '#model/scenario/size.ts'
import type { Scenario } from '#model/scenario/types.ts'

export interface Budget {
  /** Whether test runs begin at the moment, so that only changes made by actions can be tried. */
  readonly fromMoment: boolean
  readonly maxRuns: number
  /** How long a test run waits for each further instance, in virtual ms. See also `extraHorizonMs`. */
  readonly horizonMs: number
  /** Virtual ms between two checks of a test run. */
  readonly stepMs: number
  /** Virtual ms after a launch at which other apps are compared, so that kills and launches under way are over. */
  readonly settleMs: number
  /** Maximum number of events simulated to tell what happens next if nobody acts (`next.ts`). */
  readonly nextEvents: number
}

/** The horizon is longer than Marathon's filter of 120 s. */
export const FULL_BUDGET: Budget = {
  fromMoment: false,
  maxRuns: 24,
  horizonMs: 150_000,
  stepMs: 5000,
  settleMs: 10_000,
  nextEvents: 3_000_000,
}
/** In a large cluster each test run costs a round of offers of all agents, and a run from the start far more. */
const LARGE_CLUSTER_BUDGET: Budget = {
  fromMoment: true,
  maxRuns: 3,
  horizonMs: 20_000,
  stepMs: 1000,
  settleMs: 0,
  nextEvents: 5000,
}

/** Maximum number of events of all test runs together, and of a single run. At least one change is tried. */
export const MAX_EVENTS = 1_500_000
export const MAX_EVENTS_PER_RUN = 500_000

/** A forecast's run advances in slices, each twice as long as the one before, up to this. */
export const MAX_SLICE_MS = 256_000

/** A rough estimate of the size is enough, because `MAX_EVENTS` also limits a cluster that is taken for small. */
export function budgetOf(scenario: Scenario): Budget {
  return isLargeCluster(scenario) ? LARGE_CLUSTER_BUDGET : FULL_BUDGET
}
