/** Finds out whether an app gives up the data in a persistent volume during a test run. */
import { censusAt } from '#derive/history/census.ts'
import { tasksUntil } from '#derive/history/steps.ts'
import type { Workload } from '#derive/history/types.ts'
import { appWithoutDefinitionAt } from '#derive/trace/seriesIndex.ts'
import type { Replay } from './replay.ts'

/** An instance keeps its id for as long as it keeps its volumes, so one with a new id starts with empty volumes. */
export function replacesVolume(run: Replay, app: Workload, fromMs: number, toMs: number): boolean {
  const final = appWithoutDefinitionAt(run.trace, app.framework, app.id, run.trace.ordinalAt(toMs))
  if (!final || final.tasksOmitted > 0) return false
  const kept = new Set(
    final.tasks.flatMap(({ instance, keptMb, leaves }) => (keptMb === undefined || leaves ? [] : instance)),
  )
  if (kept.size === 0) return false
  const before = run.momentAt(fromMs)
  const earlier = new Set(tasksUntil(app, before.ordinal).map(({ instance }) => instance))
  if ([...kept].every((instance) => earlier.has(instance))) return false
  return censusAt(before, app).some(
    ({ belief, tasks: [task] }) => belief !== 'unlisted' && task.processChanges.length > 0 && !kept.has(task.instance),
  )
}
