/** A repair can bring back an instance whose kill was lost. It counts again, but only until Marathon repeats the kill. */
import { historyOf } from '#facts/history/history.ts'
import { reallyServes } from '#facts/history/service.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { EndCause, Task } from '#facts/history/types.ts'
import { workloadsOf } from './displaced.ts'
import type { Plan } from './plan.ts'
import type { Trial } from './trial.ts'

/** After these kills, the instance is still wanted. */
const NEEDS_REPLACEMENT: ReadonlySet<EndCause | null> = new Set(['user', 'health', 'overdue', 'drain'])

/** Runs on until the kills that are pending at `atMs` have taken effect, and returns that time. Null if none does. */
export function* awaitPendingKills(
  { owner, goal }: Plan,
  trial: Trial,
  atMs: number,
  deadlineMs: number,
): Generator<void, number | null> {
  const { replay } = trial
  const { ordinal } = replay.momentAt(atMs)
  const [app] = goal.workload.kind === 'marathon' ? workloadsOf(replay, owner) : []
  const counts = stepAt(app?.counts ?? [], ordinal)
  if (!app || !counts || counts.running >= counts.wanted) return null
  const newestVersion = stepAt(app.versions, ordinal)?.number
  const doomed = app.tasks.filter((task) => {
    const step = stepAt(task.steps, ordinal)
    if (!step || step.state === 'ended' || step.discrepancy !== null || task.version !== newestVersion) return false
    return NEEDS_REPLACEMENT.has(step.stopping) && reallyServes(task, ordinal)
  })
  if (doomed.length === 0) return null
  const stopMsOf = ({ launch }: Task): number => launch.service.find((step) => step.ordinal > ordinal)?.atMs ?? Infinity
  for (let untilMs = atMs + goal.stepMs; untilMs <= deadlineMs; untilMs += goal.stepMs) {
    yield* trial.runUntil(untilMs)
    historyOf(replay) // Reads the new records into the tasks.
    const lastStopMs = Math.max(...doomed.map(stopMsOf))
    if (lastStopMs <= untilMs) return lastStopMs
  }
  return null
}
