/**
 * Finds what led to a simulated message, so that `times.ts` can compare its delay with a real cluster's recording.
 *
 * Each trace record names the record that caused it, by its index (ordinal). We walk back along this chain to the
 * trigger: the nearest event that the recording also contains. For example:
 *
 *     retried status update  ←  retry timer fired  ←  …  ←  executor's update delivered (the trigger)
 *
 * If there is no trigger, the walk ends at a root: a scenario action, a component's start, or a periodic allocation.
 * We also collect the timers on the way, because their random durations widen the tolerance of the comparison.
 */
import type { Scenario, AgentSpec } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** Timer of the periodic allocation. It counts as a root, because it fires whatever messages came before. */
export const ALLOCATION_TIMER = 'allocationInterval'

export interface Cause {
  /** Ordinal of the trigger: a message's `sent` record, or a broken link's `exited` record. Null at a root. */
  readonly trigger: number | null
  /** Name of the root, such as `start of agent-1`. Empty if there is a trigger. */
  readonly root: string
  /** Time in ms at which the trigger arrived, or the root happened. */
  readonly at: number
  /** Names of the timers that fired along the chain, latest first. */
  readonly timers: readonly string[]
}

export function causeOf(trace: TraceStore, startOrdinal: number, isInRecording: (ordinal: number) => boolean): Cause {
  const timers: string[] = []
  let ordinal = startOrdinal
  // A record that nothing caused has a negative `cause`.
  while ((trace.cause[ordinal] as number) >= 0) {
    ordinal = trace.cause[ordinal] as number
    const type = trace.typeOf(ordinal)
    const at = trace.at[ordinal] as number
    if (type === 'delivered' || type === 'exited') {
      const trigger = type === 'delivered' ? trace.sentRecordOf(ordinal) : ordinal
      if (isInRecording(trigger)) return { trigger, root: '', at, timers }
    } else if (type === 'timer' && trace.timerEventOf(ordinal) === 'fired') {
      const timer = trace.nameAt(ordinal)
      timers.push(timer)
      if (timer === ALLOCATION_TIMER) return { trigger: null, root: ALLOCATION_TIMER, at, timers }
    }
  }
  const root = trace.typeOf(ordinal) === 'action' ? `action ${ordinal}` : `start of ${trace.fromAt(ordinal)}`
  return { trigger: null, root, at: trace.at[ordinal] as number, timers }
}

/** Walks past all triggers, to the root. */
export const rootCauseOf = (trace: TraceStore, ordinal: number): Cause => causeOf(trace, ordinal, () => false)

/** Maximum random part of each randomized timer's duration, ms. Source: slave/constants.hpp, sched/constants.hpp. */
const RANDOM_WAIT_MS: Readonly<Record<string, number | ((agent: AgentSpec) => number)>> = {
  registrationBackoff: ({ flags }) => flags.registrationBackoffFactorMs,
  subscribeBackoff: 2000,
  connectDelay: 500,
  reap: 100,
  containerLaunch: ({ containerLaunchMs: [low, high] }) => high - low,
  imagePull: ({ imagePullMs: [low, high] }) => high - low,
  fetch: ({ fetchMs: [low, high] }) => high - low,
}

/** For a timer that depends on an agent's settings, returns the maximum over all agents. */
export function maxRandomWaitMs(timer: string, { agents }: Scenario): number {
  const wait = RANDOM_WAIT_MS[timer] ?? 0
  return typeof wait === 'number' ? wait : agents.reduce((most, agent) => Math.max(most, wait(agent)), 0)
}
