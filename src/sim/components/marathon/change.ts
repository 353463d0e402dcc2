/**
 * A change of the store's apps: checks whether it can be deployed now, and plans its deployment. Source:
 * GroupManagerImpl.scala, updateRootEither; docs/reference/marathon.md#deployments.
 */
import type { MarathonError } from '#model/marathon/errors.ts'
import { parentGroup } from '#model/marathon/ids.ts'
import { instanceLimitError } from '#model/marathon/instanceLimits.ts'
import type { App } from '#model/marathon/shape.ts'
import { isConfigChange } from '#model/marathon/update.ts'
import { type MarathonApi, type MarathonData, storeAppVersion, markAppChanged, deploymentsOf } from './data.ts'
import { answer, answerDeployment, isForced, type Request } from './http.ts'
import { addDeployment, type DeploymentRecord, type RunSpec } from './store.ts'
import { cancelDeployment, startDeployment } from './deployment.ts'
import { publishGroupChange } from './events.ts'
import { affectedApps, type Apps, makePlan } from './plan.ts'
import { recordAppChangeCause } from './causes.ts'

export interface AppsChange {
  readonly request: Request
  /** The innermost group that contains all changed apps. */
  readonly group: string
  /** Limits the scope of the change to this app, which saves copying and comparing the others. Absent: all apps. */
  readonly onlyApp?: string
  /** The apps in scope after the change. An app in scope that is missing here is deleted. */
  readonly target: Apps
  readonly version: number
  /** Whether running deployments of the same apps are cancelled; absent: only with `?force=true`. */
  readonly force?: boolean
  /** Whether the change restores earlier definitions of the apps. */
  readonly isRollback?: boolean
  /** Each group's new dependencies, by group id. If absent, they stay as they are. */
  readonly groups?: ReadonlyMap<string, readonly string[]>
  /** Ids of instances that are killed first. */
  readonly requestedVictims?: readonly string[]
}

/**
 * Stores the new apps and starts their deployment, or answers with the reason of its refusal. `reply` answers the
 * request after the apps are stored and before the deployment starts.
 */
export function deploy(
  api: MarathonApi,
  change: AppsChange,
  reply = (plan: DeploymentRecord) => answerDeployment(api, change.request, plan),
): void {
  const { data } = api
  const { store } = data
  const { target, version, groups = store.groups, requestedVictims = [] } = change
  const tooMany = exceededInstanceLimit(data, change)
  if (tooMany) return answer(api, change.request, tooMany.status, tooMany.body)
  const original = currentAppsInScope(data, change)
  const planInput = { original, target, groups, requestedVictims }
  const affected = affectedApps(planInput)
  const conflicting = [...new Set(affected.flatMap((app) => deploymentsOf(data, app)))]
  const refusal = limitRefusal(data) ?? lockRefusal(change, conflicting)
  if (refusal) return refuseChange(api, change, refusal)
  for (const id of conflicting) cancelDeployment(api, id)
  const plan = makePlan(api.uuid(), version, planInput)
  storeChange(data, change)
  addDeployment(store, plan)
  for (const id of affected) {
    recordAppChangeCause(api, id, original.get(id), change.isRollback === true)
    storeAppVersion(data, id)
    markAppChanged(data, id)
  }
  publishGroupChange(api, change.group, version)
  reply(plan)
  startDeployment(api, plan)
}

function exceededInstanceLimit({ store }: MarathonData, { onlyApp, target }: AppsChange): MarathonError | null {
  let total = 0
  if (onlyApp !== undefined) for (const { app } of store.apps.values()) if (app.id !== onlyApp) total += app.instances
  for (const { app } of target.values()) {
    const error = instanceLimitError(app, total)
    if (error) return error
    total += app.instances
  }
  return null
}

function currentAppsInScope({ store }: MarathonData, { onlyApp }: AppsChange): Apps {
  if (onlyApp === undefined) return new Map(store.apps)
  const spec = store.apps.get(onlyApp)
  return new Map(spec ? [[onlyApp, spec]] : [])
}

function storeChange({ store }: MarathonData, { onlyApp, target, groups }: AppsChange): void {
  if (onlyApp === undefined) store.apps.clear()
  else if (!target.has(onlyApp)) store.apps.delete(onlyApp)
  for (const [id, spec] of target) store.apps.set(id, spec)
  if (!groups) return
  store.groups.clear()
  for (const [id, dependencies] of groups) store.groups.set(id, dependencies)
}

interface Refusal {
  readonly status: 403 | 404 | 409
  readonly message: string
  readonly deployments?: readonly object[]
}

/** Answers and publishes a refusal. If too many deployments run, Marathon reports that instead of the given reason. */
export function refuseChange(
  api: MarathonApi,
  { request, group, version }: Pick<AppsChange, 'request' | 'group' | 'version'>,
  refusal: Refusal,
): void {
  const { status, ...body } = limitRefusal(api.data) ?? refusal
  publishGroupChange(api, group, version, body.message)
  answer(api, request, status, body)
}

const LOCKED =
  'App is locked by one or more deployments. Override with the option ' +
  `'?force=true'. View details at '/v2/deployments/<DEPLOYMENT_ID>'.`

function limitRefusal({ spec, store }: MarathonData): Refusal | null {
  const limit = spec.flags.maxRunningDeployments
  if (store.deployments.size < limit) return null
  const message =
    `Max number (${limit}) of running deployments is achieved. Wait for existing deployments to complete or cancel one` +
    'using force=true parameter. You can increase max deployment number by using --max_running_deployments parameter ' +
    'but be advised that this can have negative effects on the performance.'
  return { status: 403, message }
}

/** Running deployments of the same apps (`conflicting`) block a change, unless it is forced. */
function lockRefusal({ request, force }: AppsChange, conflicting: readonly string[]): Refusal | null {
  if (conflicting.length === 0 || (force ?? isForced(request))) return null
  return { status: 409, message: LOCKED, deployments: conflicting.map((id) => ({ id })) }
}

type ChangeScope = Pick<AppsChange, 'group' | 'target' | 'onlyApp'>

/** The members of a change that creates or replaces one app. */
export function singleAppChange(spec: RunSpec): ChangeScope {
  const { id } = spec.app
  return { group: parentGroup(id), target: new Map([[id, spec]]), onlyApp: id }
}

export function appRemovalChange(id: string): ChangeScope {
  return { group: parentGroup(id), target: new Map(), onlyApp: id }
}

/**
 * New or first version of an app. Scaling keeps the configuration's version, and therefore backoff and instances.
 * Source: GroupVersioningUtil.scala.
 */
export function updatedSpec(before: RunSpec | undefined, app: App, version: number): RunSpec {
  if (!before || isConfigChange(before.app, app))
    return { app, version, lastScalingAt: version, configVersion: version }
  // Some edits of a pod do not count as a config change. They keep the version, and affect only later instances.
  if (before.app.instances === app.instances) return app.pod ? { ...before, app } : before
  // The instances refer to their health checks by index, so a new order of them is not stored.
  const scaled = { ...app, healthChecks: before.app.healthChecks }
  return { app: scaled, version, lastScalingAt: version, configVersion: before.configVersion }
}
