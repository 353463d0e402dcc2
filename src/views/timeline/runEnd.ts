import type { Scenario } from '#model/scenario/types.ts'

/** Time for the outcome of the last action, in a scenario without an end. */
const OUTCOME_MS = 60_000

/** The scenario's end; if it has none, a minute after its last action. */
export function plannedEndMs({ untilMs, actions }: Scenario): number {
  return untilMs ?? actions.reduce((last, { atMs }) => Math.max(last, atMs), 0) + OUTCOME_MS
}
