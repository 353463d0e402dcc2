/** Deployment plans. Source: DeploymentPlan.scala; docs/reference/marathon.md#deployment-plan. */
import { formatIso, type SimTime } from '#base/units.ts'
import { dependsOn, hasDependencies } from '#model/marathon/dependencies.ts'
import type { DeploymentAction, DeploymentRecord, RunSpec } from './store.ts'

type Apps = ReadonlyMap<string, RunSpec>

export interface Change {
  readonly original: Apps
  readonly target: Apps
  /** New dependencies of groups. */
  readonly groups?: ReadonlyMap<string, readonly string[]>
  /** Ids of instances that scaling down kills first. */
  readonly requestedVictims?: readonly string[]
}

/** The plan's action for an app that exists before and after the change, or null if there is none. */
function changeOf(before: RunSpec, after: RunSpec): DeploymentAction['action'] | null {
  if (before.version === after.version) return null
  if (before.configVersion === after.configVersion || after.app.instances === 0) return 'ScaleApplication'
  return 'RestartApplication'
}

function levelAction({ original, target }: Change, app: string): DeploymentAction | null {
  const after = target.get(app)
  if (!after) return null
  const before = original.get(app)
  const action = before ? changeOf(before, after) : 'ScaleApplication'
  return action === null ? null : { action, app }
}

/**
 * Length of the longest dependency path from each affected app, also through unaffected apps. Apps without dependencies
 * are deployed first. Source: DeploymentPlan.scala, runSpecsGroupedByLongestPath.
 */
function levelsOf({ target, groups }: Change, affected: readonly string[]): ReadonlyMap<string, number> {
  const isDependent = hasDependencies(groups)
  const levels = new Map<string, number>()
  const level = (id: string): number => {
    const known = levels.get(id)
    if (known !== undefined) return known
    levels.set(id, 0)
    const app = target.get(id)?.app
    const below =
      app && isDependent(app) ? [...target.keys()].filter((other) => other !== id && dependsOn(app, other, groups)) : []
    const found = below.length === 0 ? 0 : 1 + Math.max(...below.map(level))
    levels.set(id, found)
    return found
  }
  for (const id of affected) level(id)
  return levels
}

function byDependency(change: Change, affected: readonly string[]): readonly (readonly DeploymentAction[])[] {
  const levels = levelsOf(change, affected)
  const steps: DeploymentAction[][] = []
  for (const id of affected) {
    const action = levelAction(change, id)
    if (action === null) continue
    const level = levels.get(id) ?? 0
    const step = (steps[level] ??= [])
    step.push(action)
  }
  return steps.filter((step) => step.length > 0)
}

/** Ids of apps that differ between the two states, sorted. */
export function affectedApps({ original, target }: Change): readonly string[] {
  const ids: string[] = []
  for (const [id, { version }] of original) if (target.get(id)?.version !== version) ids.push(id)
  for (const id of target.keys()) if (!original.has(id)) ids.push(id)
  return ids.sort()
}

/**
 * Steps of the plan: stop deleted apps, start new ones, then restart and scale level by level. Empty steps are omitted.
 */
export function planSteps(change: Change): readonly (readonly DeploymentAction[])[] {
  const affected = affectedApps(change)
  const { original, target } = change
  const stops = affected.filter((id) => !target.has(id))
  const starts = affected.filter((id) => !original.has(id))
  return [
    stops.map((app): DeploymentAction => ({ action: 'StopApplication', app })),
    starts.map((app): DeploymentAction => ({ action: 'StartApplication', app })),
    ...byDependency(change, affected),
  ].filter((step) => step.length > 0)
}

export function makePlan(id: string, version: SimTime, change: Change): DeploymentRecord {
  const affected = affectedApps(change)
  const specsIn = (apps: Apps) => new Map(affected.map((app) => [app, apps.get(app) ?? null]))
  const [targets, originals] = [specsIn(change.target), specsIn(change.original)]
  const requestedVictims = change.requestedVictims ?? []
  return { id, version, steps: planSteps(change), affectedApps: affected, targets, originals, requestedVictims }
}

/** The plan as in events. Source: DeploymentPlanConversion.scala. */
export function deploymentBody(plan: DeploymentRecord): object {
  const { id, version, steps } = plan
  return { id, steps: steps.map((actions) => stepBody(plan, actions)), version: formatIso(version) }
}

export function isPodIn({ targets, originals }: DeploymentRecord, id: string): boolean {
  return (targets.get(id) ?? originals.get(id))?.app.pod !== undefined
}

/** Source: DeploymentPlanConversion.scala. */
export function actionBody(plan: DeploymentRecord, { action, app }: DeploymentAction): object {
  return isPodIn(plan, app) ? { action: action.replace('Application', 'Pod'), pod: app } : { action, app }
}

export function stepBody(plan: DeploymentRecord, step: readonly DeploymentAction[]): object {
  return { actions: step.map((action) => actionBody(plan, action)) }
}
