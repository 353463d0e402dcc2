/** When a wait counts, and how much work its diagnosis may take. Chapters, the timeline and `explain` share these. */
import type { Scenario } from '#model/scenario/types.ts'
import { appIdCount } from '../trace/appName.ts'

/** A wait, or a new cause of one, counts once it has lasted this long. */
export const LASTING_MS = 4000
/** A launch without problems may wait this long: Marathon asks for offers within 5 s, the allocator takes 1 s. */
export const NORMAL_WAIT_MS = 7000

/** Each waiting app is diagnosed, and that visits every agent. So a run with more of either is sampled less often. */
const SMALL_RUN_SIZE = 100
/** The visits that we spend on diagnosing everything once: while reading a run, and at each move of the cursor. */
const MAX_AGENT_VISITS = { scan: 1000, cursor: 400 }

/** 1 in a small run. With 300 agents or 300 apps, samples are three times as far apart. */
export function samplingFactor(scenario: Scenario): number {
  return Math.max(1, Math.ceil(Math.max(scenario.agents.length, appIdCount(scenario)) / SMALL_RUN_SIZE))
}

export function isSampledCoarsely(scenario: Scenario): boolean {
  return samplingFactor(scenario) > 1
}

/** A shorter wait gets no cause. In a large cluster nearly every launch waits for Marathon's next revive. */
export function minWaitMs(scenario: Scenario): number {
  return isSampledCoarsely(scenario) ? NORMAL_WAIT_MS : LASTING_MS
}

/** How many workloads can be diagnosed at once; not a whole number. */
export function affordableDiagnoses({ agents }: Scenario, when: keyof typeof MAX_AGENT_VISITS): number {
  return MAX_AGENT_VISITS[when] / Math.max(1, agents.length)
}

/** A job with so many times more tasks than run together is a queue, in which waiting is normal. */
export const QUEUE_FACTOR = 50

/** From this number on, agents are drawn as a field of dots, and a round among many frameworks is told as a whole. */
export const MIN_AGENTS_OF_DATA_CENTRE = 300

/** A deployment is stuck if its new instances all serve, and it has waited this long for old ones to stop. */
export const STUCK_MS = 10_000

/** A shorter wait for an offer gets no note. */
export const NEGLIGIBLE_WAIT_MS = 50
