/** Estimates whether the rows of a setting would exceed the record budget, without simulating them. */
import type { TraceMoment } from '#facts/trace/moment.ts'
import { MAX_TRIAL_RECORDS } from '#features/whatIf/model/trial.ts'

/** Roughly what a ping with its pong, or an offer with its decline, adds to the trace. */
const RECORDS_PER_EXCHANGE = 8

/** Counts what each agent causes even while nothing happens: its pings, and one offer to each framework. */
export function exceedsBudget({ scenario, ordinal, at }: TraceMoment, toMs: number): boolean {
  const { agents, frameworks, master } = scenario
  const pings = (toMs - at) / master.agentPingTimeoutMs
  const offers = Math.min(frameworks.length, (toMs - at) / master.allocationIntervalMs)
  return ordinal + agents.length * (pings + offers) * RECORDS_PER_EXCHANGE > MAX_TRIAL_RECORDS
}
