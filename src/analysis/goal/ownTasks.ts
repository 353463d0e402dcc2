/** Tells the tasks of the lesson's scenario from those that the learner added. */
import type { TaskSpec } from '#model/scenario/types.ts'
import type { TaskRecord } from '#model/trace/records.ts'
import { appSeries } from '#model/trace/series.ts'
import { appOfTask } from './histories.ts'
import { finalApps, type JudgedRun, tasksOf } from './judgedRun.ts'

function idsOf({ id, count }: TaskSpec): readonly string[] {
  return count === null ? [id] : Array.from({ length: count }, (_, n) => `${id}-${n}`)
}

export interface OwnTasks {
  /** Number of tasks that the lesson's scenario gives the framework. */
  readonly count: number
  readonly includes: (record: TaskRecord) => boolean
}

export function ownTasks(framework: string, run: JudgedRun, original: JudgedRun): OwnTasks {
  const ids = tasksOf(original.scenario, framework).flatMap(idsOf)
  // An id that the learner uses once more may be that of the added task.
  const uses = new Map<string, number>()
  for (const id of ids) uses.set(id, (uses.get(id) ?? 0) + 1)
  for (const id of tasksOf(run.scenario, framework).flatMap(idsOf)) uses.set(id, (uses.get(id) ?? 0) - 1)
  const apps = [...finalApps(original).values()].filter(({ id }) => original.trace.series.has(appSeries(framework, id)))
  const appIds = new Set<string | undefined>(apps.map(({ id }) => id))
  return {
    count: apps.reduce((sum, { wanted }) => sum + wanted, ids.length),
    includes: (record) => uses.get(record.task) === 0 || appIds.has(appOfTask(record)),
  }
}
