/**
 * Finds the trigger of a simulated message: the nearest earlier message in its chain of causes that a real cluster's
 * recording also contains. `times.ts` compares delays from there. An ordinal is the index of a trace record.
 */
import type { Scenario, AgentSpec } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** Timer of the allocator's periodic runs. Its time does not determine the content of the offers. */
export const BATCH_TIMER = 'allocationInterval'

export interface Cause {
  /** Ordinal of the `sent` or `exited` record that both logs contain, or null if there is none. */
  readonly trigger: number | null
  /** Time at which the trigger took effect. */
  readonly at: number
  /** Name of the first cause if there is no trigger. */
  readonly root: string
  /** Timers in between, latest first. */
  readonly timers: readonly string[]
}

/** Follows the causes of record `i` to the nearest record for which `isCompared` is true. */
export function causeOf(trace: TraceStore, i: number, isCompared: (ordinal: number) => boolean): Cause {
  const timers: string[] = []
  let ordinal = i
  while ((trace.cause[ordinal] as number) >= 0) {
    ordinal = trace.cause[ordinal] as number
    const type = trace.type[ordinal]
    const time = trace.at[ordinal] as number
    const sentOrdinal = trace.sentRecordOf(ordinal)
    if (type === RECORD.delivered && isCompared(sentOrdinal))
      return { trigger: sentOrdinal, at: time, root: '', timers }
    if (type === RECORD.exited && isCompared(ordinal)) return { trigger: ordinal, at: time, root: '', timers }
    if (trace.typeOf(ordinal) === 'timer' && trace.timerEventOf(ordinal) === 'fired') timers.push(trace.nameAt(ordinal))
    if (timers.at(-1) === BATCH_TIMER) return { trigger: null, at: time, root: BATCH_TIMER, timers }
  }
  const root = trace.type[ordinal] === RECORD.action ? `action ${ordinal}` : `start of ${trace.fromAt(ordinal)}`
  return { trigger: null, at: trace.at[ordinal] as number, root, timers }
}

/** Follows the causes of a record to an action, the start of a component, or a periodic allocation. */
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

export function randomWaitMs(timer: string, { agents }: Scenario): number {
  const wait = RANDOM_WAIT_MS[timer] ?? 0
  return typeof wait === 'number' ? wait : agents.reduce((most, agent) => Math.max(most, wait(agent)), 0)
}
