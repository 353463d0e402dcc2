/**
 * Finds the bugs of Marathon's last release that a valid app would trigger. The simulated Marathon has most of them with
 * `asImplemented` (docs/reference/differences.md#marathon-as-documented-and-as-implemented).
 */
import { hasVolumes, isMesosLevel } from './migrate.ts'
import type { App } from './shape.ts'

/**
 * `groupBy`: GROUP_BY without a number matches no offer. `groupByScaled`: with a number, scaling up matches no offer.
 * `upgradeHangsAlone`: as `upgradeHangs` below, for an app that cannot avoid it by raising `maximumOverCapacity`.
 * `noExecutable`: `args` name the executable only if the app has no container. Source: TaskBuilder.scala, commandInfo.
 * `twoProtocols`: `udp,tcp` is split only for Docker and pods. Source: ContainerSerializer.scala, toMesos.
 */
export type ReleaseBug =
  | 'groupBy'
  | 'groupByScaled'
  | 'upgradeHangs'
  | 'upgradeHangsAlone'
  | 'noExecutable'
  | 'twoProtocols'

/**
 * Whether an upgrade can neither kill an instance (none counts as healthy) nor start one (the capacity is rounded down).
 * Source: Instance.scala, consideredHealthy; TaskReplaceActor.scala, computeRestartStrategy.
 */
function upgradeHangs({ healthChecks, readinessChecks, check, instances, upgradeStrategy }: App): boolean {
  const isChecked = healthChecks.length > 0 || readinessChecks.length > 0 || check !== null
  if (!isChecked || healthChecks.some(isMesosLevel)) return false
  const count = Math.max(1, instances)
  return Math.trunc(count * (1 + upgradeStrategy.maximumOverCapacity)) === count
}

/** Whether Marathon refuses any `maximumOverCapacity` but 0. Source: UpgradeStrategy.scala. */
function forbidsOverCapacity(app: App): boolean {
  const isSingle = !app.pod && app.labels['MARATHON_SINGLE_INSTANCE_APP'] === 'true'
  return isSingle || hasVolumes(app, 'persistent') || hasVolumes(app, 'external')
}

export function releaseBugs(app: App): readonly ReleaseBug[] {
  const grouped = app.constraints.filter(([, operator]) => operator === 'GROUP_BY')
  const bugs: ReleaseBug[] = []
  if (grouped.some(([, , value]) => value === undefined)) bugs.push('groupBy')
  if (grouped.some(([, , value]) => value !== undefined)) bugs.push('groupByScaled')
  if (upgradeHangs(app)) bugs.push(forbidsOverCapacity(app) ? 'upgradeHangsAlone' : 'upgradeHangs')
  if (!app.pod && app.args.length > 0 && app.container && !app.container.docker) bugs.push('noExecutable')
  const mappings = !app.pod && app.container?.type === 'MESOS' ? app.container.portMappings : null
  if (mappings?.some(({ hostPort, protocol }) => hostPort !== null && protocol.includes(','))) bugs.push('twoProtocols')
  return bugs
}
