/** Deployment plans. Source: DeploymentPlan.scala; docs/reference/marathon.md#deployment-plan. */
import { getOrAdd } from '#base/collections.ts'
import { formatIso, type SimTime } from '#base/units.ts'
import { dependsOn, makeDependencyTest } from '#model/marathon/dependencies.ts'
import type { DeploymentAction, DeploymentRecord, RunSpec } from './store.ts'

export type Apps = ReadonlyMap<string, RunSpec>

export interface Change {
  readonly original: Apps
  readonly target: Apps
  /** For each app group, the ids that it depends on after the change. */
  readonly groups?: ReadonlyMap<string, readonly string[]>
  /** Ids of instances that scaling down kills first. */
  readonly requestedVictims?: readonly string[]
}

export function makePlan(id: string, version: SimTime, change: Change): DeploymentRecord {
  const affected = affectedApps(change)
  const specsIn = (apps: Apps) => new Map(affected.map((app) => [app, apps.get(app) ?? null]))
  const [targets, originals] = [specsIn(change.target), specsIn(change.original)]
  const requestedVictims = change.requestedVictims ?? []
  return { id, version, steps: planSteps(change), affectedApps: affected, targets, originals, requestedVictims }
}

/** Ids of apps that differ between the two states, sorted. */
export function affectedApps({ original, target }: Change): readonly string[] {
  const ids: string[] = []
  for (const [id, { version }] of original) if (target.get(id)?.version !== version) ids.push(id)
  for (const id of target.keys()) if (!original.has(id)) ids.push(id)
  return ids.sort()
}

/** The non-empty steps: stop deleted apps, start new ones, then restart and scale by level of dependency. */
export function planSteps(change: Change): readonly (readonly DeploymentAction[])[] {
  const affected = affectedApps(change)
  const { original, target } = change
  const stops = affected.filter((id) => !target.has(id))
  const starts = affected.filter((id) => !original.has(id))
  const levels = levelsOf(change, affected)
  const byLevel: DeploymentAction[][] = []
  for (const action of affected.flatMap((id) => actionFor(change, id) ?? [])) {
    const step = (byLevel[levels.get(action.app) ?? 0] ??= [])
    step.push(action)
  }
  return [
    stops.map((app): DeploymentAction => ({ action: 'StopApplication', app })),
    starts.map((app): DeploymentAction => ({ action: 'StartApplication', app })),
    ...byLevel.filter(Boolean), // The array has holes for levels without an action.
  ].filter((step) => step.length > 0)
}

/** The action that brings an app to its target; null if the app is deleted. */
function actionFor({ original, target }: Change, app: string): DeploymentAction | null {
  const [before, after] = [original.get(app), target.get(app)]
  if (!after) return null
  const needsRestart = before && before.configVersion !== after.configVersion && after.app.instances !== 0
  return { action: needsRestart ? 'RestartApplication' : 'ScaleApplication', app }
}

/**
 * Length of the longest dependency path from each affected app, also through unaffected apps: if web needs api, and api
 * needs db, then db has level 0 and web level 2. Source: DeploymentPlan.scala, runSpecsGroupedByLongestPath.
 */
function levelsOf({ target, groups }: Change, affected: readonly string[]): ReadonlyMap<string, number> {
  const hasDependencies = makeDependencyTest(groups)
  const levels = new Map<string, number>()
  const levelOf = (id: string): number =>
    getOrAdd(levels, id, () => {
      const app = target.get(id)?.app
      if (!app || !hasDependencies(app)) return 0
      levels.set(id, 0) // Provisional, so that a cycle cannot recurse forever.
      const dependencies = [...target.keys()].filter((other) => other !== id && dependsOn(app, other, groups))
      return Math.max(0, ...dependencies.map((other) => levelOf(other) + 1))
    })
  for (const id of affected) levelOf(id)
  return levels
}

/** The plan as in events. Source: DeploymentPlanConversion.scala. */
export function deploymentBody(plan: DeploymentRecord): object {
  const { id, version, steps } = plan
  return { id, steps: steps.map((actions) => stepBody(plan, actions)), version: formatIso(version) }
}

export function isPodIn({ targets, originals }: DeploymentRecord, id: string): boolean {
  return (targets.get(id) ?? originals.get(id))?.app.pod !== undefined
}

export function actionBody(plan: DeploymentRecord, { action, app }: DeploymentAction): object {
  return isPodIn(plan, app) ? { action: action.replace('Application', 'Pod'), pod: app } : { action, app }
}

export function stepBody(plan: DeploymentRecord, step: readonly DeploymentAction[]): object {
  return { actions: step.map((action) => actionBody(plan, action)) }
}
