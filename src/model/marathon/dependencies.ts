/** Dependencies between apps, direct or through their groups. Source: RootGroup.scala, applicationDependencies. */
import { groupsAbove, isBelow } from './ids.ts'

export interface Dependent {
  readonly id: string
  readonly dependencies: readonly string[]
}

/** Ids of the groups that each group depends on. */
export type GroupDependencies = ReadonlyMap<string, readonly string[]>

/**
 * Whether an app depends on another. An app can name apps and groups. A group can name only groups, and the
 * dependency holds for all apps of both.
 */
export function dependsOn({ id, dependencies }: Dependent, otherId: string, byGroup?: GroupDependencies): boolean {
  if (dependencies.some((path) => otherId === path || isBelow(otherId, path))) return true
  if (byGroup === undefined || byGroup.size === 0) return false
  return ['/', ...groupsAbove(id)].some((group) => byGroup.get(group)?.some((path) => isBelow(otherId, path)) ?? false)
}

/** Returns a test of whether an app has any dependency, of its own or through a group. Most have none. */
export function makeDependencyTest(byGroup: GroupDependencies = new Map()): (app: Dependent) => boolean {
  const dependentGroups = [...byGroup].flatMap(([group, dependencies]) => (dependencies.length > 0 ? [group] : []))
  return ({ id, dependencies }) => dependencies.length > 0 || dependentGroups.some((group) => isBelow(id, group))
}
