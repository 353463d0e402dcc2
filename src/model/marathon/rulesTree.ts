/**
 * Marathon's validation of an app or pod against the rest of the group tree: clashing ids, cyclic dependencies and
 * external volumes that are used twice. Source: Group.scala, RootGroup.scala, ExternalVolumes.scala.
 */
import type { ClusterView } from './answer.ts'
import { type Dependent, dependsOn, makeDependencyTest, type GroupDependencies } from './dependencies.ts'
import type { ValidationErrors } from './errors.ts'
import { groupsAbove, parentGroup } from './ids.ts'
import { isExclusive, externalVolumesOf } from './rulesExternal.ts'
import type { App } from './shape.ts'

export function checkAppInTree(app: App, cluster: ClusterView, errors: ValidationErrors): void {
  const { apps, groups, pods, groupDependencies } = cluster
  const prefix = `${app.id}/`
  const above = groupsAbove(app.id)
  const isGroup = groups.includes(app.id) || pods.some((id) => id.startsWith(prefix))
  const isAboveOrBelowApp = apps.some(({ id }) => id.startsWith(prefix) || above.includes(id))
  errors.require(!isGroup && !isAboveOrBelowApp, '/', 'Groups and Applications may not have the same identifier.')
  errors.require(!pods.some((id) => above.includes(id)), '/', 'Groups and Pods may not have the same identifier.')
  errors.require(!pods.includes(app.id), '/', 'Applications and Pods may not share the same id')
  const appsAfterChange = () => [...apps.filter(({ id }) => id !== app.id), app]
  const mayHaveDependencies = app.dependencies.length > 0 || (groupDependencies?.size ?? 0) > 0
  if (mayHaveDependencies)
    errors.require(!hasCycle(appsAfterChange(), groupDependencies), '/', 'Dependency graph has cyclic dependencies.')
  if (externalVolumesOf(app).length > 0) checkExclusiveVolumes(appsAfterChange(), errors)
}

/** Checks that no app or group has the pod's id, and that the pod is not inside an app or another pod. */
export function checkPodInTree(id: string, { apps, groups, pods }: ClusterView, errors: ValidationErrors): void {
  const appIds = apps.map((app) => app.id)
  const above = groupsAbove(id)
  const isGroup = groups.includes(id) || [...appIds, ...pods].some((other) => groupsAbove(other).includes(id))
  const isInPod = pods.some((other) => above.includes(other))
  const isInApp = appIds.some((other) => above.includes(other))
  errors.require(!isInApp, '/', 'Groups and Applications may not have the same identifier.')
  errors.require(!isGroup && !isInPod, '/', 'Groups and Pods may not have the same identifier.')
  errors.require(!appIds.includes(id), '/', 'Applications and Pods may not share the same id')
}

/** Pretends to start the apps, each one after all that it depends on. Only a cycle can keep apps waiting forever. */
function hasCycle(apps: readonly Dependent[], groupDependencies?: GroupDependencies): boolean {
  const hasDependencies = makeDependencyTest(groupDependencies)
  const waiting = new Set(apps.filter(hasDependencies))
  const findPrerequisites = (app: Dependent) => [...waiting].filter(({ id }) => dependsOn(app, id, groupDependencies))
  const prerequisites = new Map([...waiting].map((app) => [app, findPrerequisites(app)]))
  const canStart = (app: Dependent) => prerequisites.get(app)?.every((other) => !waiting.has(other))
  while (waiting.size > 0) {
    const started = [...waiting].filter(canStart)
    if (started.length === 0) return true
    for (const app of started) waiting.delete(app)
  }
  return false
}

/** Names of the volumes that only one app may use, keyed by "<provider> <name>". */
function exclusiveVolumes(app: App): ReadonlyMap<string, string> {
  const exclusive = externalVolumesOf(app).filter(isExclusive)
  return new Map(exclusive.map(({ external }) => [`${external.provider} ${external.name}`, external.name ?? '']))
}

/**
 * Checks that an exclusive volume belongs to only one app in the whole tree. The error is reported for each of
 * the apps, with its path in the tree.
 */
function checkExclusiveVolumes(apps: readonly App[], errors: ValidationErrors): void {
  const owners = apps
    .map((app) => ({ id: app.id, exclusive: exclusiveVolumes(app) }))
    .filter(({ exclusive }) => exclusive.size > 0)
  for (const { id, exclusive } of owners) {
    for (const [key, name] of exclusive) {
      const others = owners.filter((other) => other.id !== id && other.exclusive.has(key)).map((other) => other.id)
      if (others.length === 0) continue
      const conflict = `conflicts with volume(s) of same name in app(s): ${others.join(', ')}`
      errors.add(`${errorPathOf(id, apps)}/container`, `Volume name '${name}' in ${id} ${conflict}`)
    }
  }
}

/** Path of an app such as `/groups(0)/apps(1)`: each index is the position among its siblings of the same kind. */
function errorPathOf(appId: string, apps: readonly App[]): string {
  const appIds = apps.map(({ id }) => id)
  const groupIds = [...new Set(appIds.flatMap(groupsAbove))]
  const indexAmong = (ids: readonly string[], id: string): number =>
    ids.filter((other) => parentGroup(other) === parentGroup(id)).indexOf(id)
  const groupSteps = groupsAbove(appId).map((groupId) => `/groups(${indexAmong(groupIds, groupId)})`)
  return `${groupSteps.join('')}/apps(${indexAmong(appIds, appId)})`
}
