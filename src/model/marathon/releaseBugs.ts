/**
 * Finds the bugs of Marathon's last release that a valid app would trigger. The simulated Marathon has most of them with
 * `asImplemented` (docs/reference/differences.md#marathon-as-documented-and-as-implemented).
 */
import { hasVolumes, isMesosLevel, isSingleInstance } from './migrate.ts'
import type { App } from './shape.ts'
import { isConfigChange } from './update.ts'

/**
 * `groupBy`: GROUP_BY without a number matches no offer. `groupByScaled`: with a number, a scale-up fills only empty
 * groups.
 * `upgradeHangsAlone`: as `upgradeHangs`, for an app that cannot avoid it by raising `maximumOverCapacity`.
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
 * An upgrade hangs if it can neither kill an instance (none counts as healthy, by the checks of its own version) nor
 * start one (the capacity is rounded down). Source: Instance.scala, consideredHealthy; TaskReplaceActor.scala,
 * computeRestartStrategy.
 */
function upgradeBugs({ healthChecks, readinessChecks, check, instances }: App, next: App): readonly ReleaseBug[] {
  const isChecked = healthChecks.length > 0 || readinessChecks.length > 0 || check !== null
  if (!isChecked || healthChecks.some(isMesosLevel)) return []
  const capacity = Math.trunc(Math.max(1, next.instances) * (1 + next.upgradeStrategy.maximumOverCapacity))
  // Marathon first kills the instances above the new number, healthy or not.
  if (capacity > Math.max(1, Math.min(instances, next.instances))) return []
  return [forbidsOverCapacity(next) ? 'upgradeHangsAlone' : 'upgradeHangs']
}

/** Whether Marathon refuses any `maximumOverCapacity` but 0. Source: UpgradeStrategy.scala. */
function forbidsOverCapacity(app: App): boolean {
  const isSingle = !app.pod && isSingleInstance(app)
  return isSingle || hasVolumes(app, 'persistent') || hasVolumes(app, 'external')
}

export function releaseBugs(app: App): readonly ReleaseBug[] {
  const grouped = app.constraints.filter(([, operator]) => operator === 'GROUP_BY')
  const bugs: ReleaseBug[] = []
  if (grouped.some(([, , value]) => value === undefined)) bugs.push('groupBy')
  if (grouped.some(([, , value]) => value !== undefined)) bugs.push('groupByScaled')
  bugs.push(...upgradeBugs(app, app))
  if (!app.pod && app.args.length > 0 && app.container && !app.container.docker) bugs.push('noExecutable')
  const mappings = !app.pod && app.container?.type === 'MESOS' ? app.container.portMappings : null
  if (mappings?.some(({ hostPort, protocol }) => hostPort !== null && protocol.includes(','))) bugs.push('twoProtocols')
  return bugs
}

/** The bugs that a change of a running app triggers. */
export function bugsOfChange(running: App, next: App, isRestart = false): readonly ReleaseBug[] {
  if (running.instances === 0 || next.instances === 0) return []
  if (isRestart || isConfigChange(running, next)) return upgradeBugs(running, next)
  // A group without an instance still takes one. Source: Constraints.scala, checkGroupBy.
  const exceedsGroups = next.constraints.some(
    ([, operator, groups]) => operator === 'GROUP_BY' && next.instances > Math.max(running.instances, Number(groups)),
  )
  return exceedsGroups ? ['groupByScaled'] : []
}
