/**
 * Decides whether a request to Marathon is sent with `force`. A deployment locks its apps, so Marathon refuses other
 * requests for them. A forced request cancels that deployment, and Marathon never resumes it. So a request is forced
 * only if that leaves no work unfinished.
 */
import { type Fields, fieldOf, memberAt } from '#base/json.ts'
import { emptyClusterOf, mergeAppUpdate, replaceApp } from '#model/marathon/answer.ts'
import { appIdOfAction, definitionOfAction, withForce } from '#model/marathon/appRequest.ts'
import { canonicalPath, isBelow } from '#model/marathon/ids.ts'
import { parsePod, parseRunSpec } from '#model/marathon/pod.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { isConfigChange } from '#model/marathon/update.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt, type AppSnapshot } from '#facts/trace/seriesIndex.ts'
import { existingApps } from './apps.ts'
import { isReplacingInstances } from './deployments.ts'

interface Request {
  readonly do: string
}

export interface ForceDecision<T> {
  /** What to send, unless the user decides otherwise. */
  readonly request: T | Restart
  /** Whether a deployment has locked the app. */
  readonly isLocked: boolean
  /** What force would leave unfinished: the app's own upgrade, or other apps of its group. */
  readonly abandons: 'upgrade' | 'group' | null
}

interface Restart {
  readonly do: 'restartApp'
  readonly framework: string
  readonly app: string
  readonly force: true
}

/** `replace`: a new version or a deletion, which leaves none of the present instances. */
type Effect = 'none' | 'scale' | 'restart' | 'replace'

interface Target {
  readonly app: AppSnapshot
  readonly effect: Effect
}

/**
 * Judges requests that are sent together, such as those of an import, and returns a decision for each. `inFlight`:
 * earlier requests that Marathon may not have received yet.
 */
export function decideForce<T extends Request>(
  moment: TraceMoment,
  requests: readonly T[],
  inFlight: readonly Request[] = [],
): readonly ForceDecision<T>[] {
  const targets = requests.map((request) => lockedTargetOf(moment, request, inFlight))
  const batch = targets.filter((target) => target !== null)
  const unfinished = batch.length === 0 ? [] : unfinishedApps(moment)
  const abandonedBy = (target: Target): ForceDecision<T>['abandons'] => {
    const others = unfinished.filter((other) => sharesDeployment(target.app, other))
    const isTakenOver = (other: AppSnapshot) => batch.some((one) => isSameApp(one.app, other) && finishes(moment, one))
    if (!others.every(isTakenOver)) return 'group'
    const isUpgrading = isReplacingInstances(moment, target.app) || inFlight.some((one) => mayUpgrade(one, target.app))
    return isUpgrading && target.effect !== 'replace' ? 'upgrade' : null
  }
  const overriding = batch.filter((target) => target.effect !== 'none' && abandonedBy(target) === null)
  return requests.map((request, index) => {
    const target = targets[index]
    if (!target) return { request, isLocked: false, abandons: null }
    const { app, effect } = target
    const losesDeployment = (): boolean =>
      unfinished.some((one) => isSameApp(one, app)) && overriding.some((one) => sharesDeployment(one.app, app))
    // Marathon deploys nothing for an unchanged definition, so only a restart takes over from the cancelled deployment.
    if (effect === 'none' && losesDeployment()) return { request: restartOf(app), isLocked: true, abandons: null }
    const abandons = abandonedBy(target)
    return { request: withForce(request, abandons === null), isLocked: true, abandons }
  })
}

/** The decision for a request that is sent alone. */
export function decideForceAlone<T extends Request>(moment: TraceMoment, request: T, inFlight?: readonly Request[]) {
  return decideForce(moment, [request], inFlight)[0] as ForceDecision<T>
}

const LOCKABLE: ReadonlySet<string> = new Set(['updateApp', 'scaleApp', 'restartApp', 'destroyApp'])

const isRawChange = (request: Request): boolean => request.do === 'request' && fieldOf(request, 'method') !== 'POST'

function mayUpgrade(request: Request, { point }: AppSnapshot): boolean {
  if (request.do === 'submitGroup')
    return isBelow(point.id, canonicalPath(String(memberAt(request, ['group', 'id']) ?? '/')))
  if (!isRawChange(request) && request.do !== 'updateApp' && request.do !== 'restartApp') return false
  // A raw request whose app is unknown may be about any app.
  return (appIdOfAction(request) ?? point.id) === point.id
}

/** Null unless the request is about an app that a deployment has locked, or is about to. */
function lockedTargetOf(moment: TraceMoment, request: Request, inFlight: readonly Request[]): Target | null {
  const id = appIdOfAction(request)
  if (id === null || !(LOCKABLE.has(request.do) || isRawChange(request))) return null
  const app = appAt(moment.trace, String(fieldOf(request, 'framework')), id, moment.ordinal)
  if (!app || app.point.gone) return null
  const isLocked = app.point.deployments.length > 0 || inFlight.some((earlier) => appIdOfAction(earlier) === id)
  return isLocked ? { app, effect: effectOf(moment, request, app) } : null
}

function effectOf(moment: TraceMoment, request: Request, app: AppSnapshot): Effect {
  if (request.do === 'destroyApp' || fieldOf(request, 'method') === 'DELETE') return 'replace'
  if (request.do === 'restartApp') return 'restart'
  if (request.do === 'scaleApp') return 'scale'
  return effectOfUpdate(moment, app, definitionOfAction(request) ?? {}, fieldOf(request, 'replace') === true)
}

/** An invalid update has no effect. */
function effectOfUpdate({ scenario }: TraceMoment, { framework, point }: AppSnapshot, sent: Fields, isWhole: boolean) {
  const spec = scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind !== 'marathon') return 'none'
  const parsed = parseRunSpec(embeddedPod(point.app) ?? point.app, emptyClusterOf(spec))
  if (!parsed.ok) return 'none'
  const old = parsed.value
  const cluster = { ...emptyClusterOf(spec), apps: old.pod ? [] : [old] }
  const updateApp = () => (isWhole ? replaceApp(old.id, sent, cluster) : mergeAppUpdate(old, sent, cluster))
  const updated = old.pod ? parsePod(sent, cluster, old) : updateApp()
  if (!updated.ok) return 'none'
  if (isConfigChange(old, updated.value)) return 'replace'
  return old.instances === updated.value.instances ? 'none' : 'scale'
}

/** Whether the request brings its app to where the cancelled deployment would have. A pod cannot be restarted. */
function finishes(moment: TraceMoment, { app, effect }: Target): boolean {
  if (effect === 'none') return !embeddedPod(app.point.app)
  return effect === 'replace' || !isReplacingInstances(moment, app)
}

/** The apps for which a deployment still has instances to start or stop. */
function unfinishedApps(moment: TraceMoment): readonly AppSnapshot[] {
  return existingApps(moment.trace, moment.ordinal).filter(({ framework, point }) => {
    if (point.deployments.length === 0) return false
    const counts = stepAt(historyOf(moment).workload(point.id, framework)?.counts ?? [], moment.ordinal)
    return !counts || counts.old > 0 || counts.running !== counts.wanted
  })
}

const isSameApp = (one: AppSnapshot, other: AppSnapshot): boolean =>
  one.framework === other.framework && one.point.id === other.point.id

function sharesDeployment(one: AppSnapshot, other: AppSnapshot): boolean {
  if (one.framework !== other.framework || one.point.id === other.point.id) return false
  return one.point.deployments.some((id) => other.point.deployments.includes(id))
}

function restartOf({ framework, point }: AppSnapshot): Restart {
  return { do: 'restartApp', framework, app: point.id, force: true }
}
