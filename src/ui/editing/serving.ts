/** Counts what serves at a time, so that a run can be compared with itself before an edit. */
import { historyOf } from '#facts/history/history.ts'
import { serviceAt } from '#facts/history/service.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import type { Branch } from '#store/session/session.ts'

/** Playing pauses where an app begins to wait. If an edit lets it launch there instead, it serves within this time. */
export const SOON_MS = 10_000

/** The serving instances of each workload, by its id. */
export type Serving = ReadonlyMap<string, number>

/** Null until the time is simulated. */
export function servingAt({ trace, scenario, simulatedUntilMs, halted }: Branch, at: number): Serving | null {
  if (simulatedUntilMs < Math.floor(at) && halted === null) return null
  const moment = { trace, scenario, ordinal: trace.ordinalAt(at), at }
  const serving = new Map<string, number>()
  for (const workload of workloadsUntil(historyOf(moment), moment.ordinal))
    serving.set(workload.id, (serving.get(workload.id) ?? 0) + serviceAt(workload, moment.ordinal))
  return serving
}
