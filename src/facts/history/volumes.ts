/** Finds the instances that have lost the data in their persistent volumes. */
import { INSTANCE_LABEL } from '#model/reservations.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { launchInfoOf } from './launches.ts'
import { stepAt, tasksUntil } from './steps.ts'
import type { Task, Workload } from './types.ts'

/** The tasks that have started on a new volume in place of a used one. A scale-up adds a volume, and replaces none. */
export function tasksOnReplacedVolumes({ trace, ordinal }: TraceMoment, app: Workload): readonly Task[] {
  const volumes = new Set<string>()
  const instances = new Set<string>()
  const replacements: Task[] = []
  for (const task of tasksUntil(app, ordinal)) {
    if (!task.resources.includes(INSTANCE_LABEL) || !stepAt(task.processChanges, ordinal)) continue
    const launch = launchInfoOf(trace, task)
    // A volume is written as `disk(role)[id:path]`. Those of a pod belong to its executor.
    const volume = /\[[^\]]*#[^\]]*\]/.exec((launch?.executor ?? launch?.info)?.resources ?? '')?.[0]
    if (!volume || volumes.has(volume)) continue
    const wanted = stepAt(app.counts, task.acceptOrdinal)?.wanted ?? 0
    if (instances.has(task.instance) || volumes.size - replacements.length >= wanted) replacements.push(task)
    volumes.add(volume)
    instances.add(task.instance)
  }
  return replacements
}
