/** An app's `?embed=taskStats`. Source: TaskStatsByVersion.scala, TaskForStatistics.scala, TaskLifeTime.scala. */
import type { SimTime } from '#base/units.ts'
import { instancesOf } from '../data.ts'
import type { InstanceRecord, RunSpec } from '../store.ts'
import type { MarathonView } from './view.ts'

function statsOf(instances: readonly InstanceRecord[], now: SimTime): object {
  const count = (holds: (instance: InstanceRecord) => boolean): number => instances.filter(holds).length
  const counts = {
    staged: count(({ task }) => (task?.state ?? 'TASK_STAGING') === 'TASK_STAGING'),
    running: count(({ task }) => task?.state === 'TASK_RUNNING'),
    healthy: count(({ healthy }) => healthy === true),
    unhealthy: count(({ healthy }) => healthy === false),
  }
  const starts = instances.flatMap(({ task }) => task?.startedAt ?? [])
  const seconds = starts.map((at) => (now - at) / 1000).sort((a, b) => a - b)
  if (seconds.length === 0) return { counts }
  const averageSeconds = seconds.reduce((sum, one) => sum + one, 0) / seconds.length
  return { counts, lifeTime: { averageSeconds, medianSeconds: seconds[Math.floor(seconds.length / 2)] } }
}

/** The statistics under both names: Marathon 1.11 writes `tasksStats`, its web UI and older versions use `taskStats`. */
export function taskStats({ data, now }: MarathonView, { app, configVersion, lastScalingAt }: RunSpec): object {
  const launched = instancesOf(data, app.id).filter(({ task, condition }) => task && condition !== 'Scheduled')
  // Versions are timestamps, so they compare with times.
  const groups = {
    totalSummary: launched,
    startedAfterLastScaling: launched.filter(({ spec }) => spec.version >= lastScalingAt),
    withLatestConfig: launched.filter(({ spec }) => spec.version >= configVersion),
    withOutdatedConfig: launched.filter(({ spec }) => spec.version < configVersion),
  }
  const filled = Object.entries(groups).filter(([, instances]) => instances.length > 0)
  const stats = Object.fromEntries(filled.map(([name, instances]) => [name, { stats: statsOf(instances, now) }]))
  return { taskStats: stats, tasksStats: stats }
}
