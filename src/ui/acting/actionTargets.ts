/** Finds each action's valid targets at a moment, as action parameters: `{ agent: 'agent-1' }` for `crashAgent`. */
import type { AppSnapshot } from '#derive/trace/seriesIndex.ts'
import { canHaveQuota } from '#derive/drf/settings.ts'
import { type ActionName, ACTIONS } from '#model/actions/actions.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import {
  addResources,
  containsResources,
  formatResources,
  labelsText,
  parseResources,
  type Resources,
  resourcesOf,
  scalarMilli,
  subtractResources,
} from '#model/resources.ts'
import { type ActionDraft, noEffectReason } from '#store/session/possible.ts'
import type { ActionContext } from './actionContext.ts'
import { isActionSupportedBy, frameworkKindById } from './supportedActions.ts'

export type ActionTarget = Readonly<Record<string, unknown>>
type TargetFinder = (cluster: ActionContext, name: ActionName) => readonly ActionTarget[]

/** A reservation or quota creates its role, so it is possible in a cluster that has only the default role. */
const NEW_ROLE = 'new-role'
const MILLI_PER_CPU = 1000
const DEFAULT_DELAY_MS = 5000

const frameworks: TargetFinder = ({ scenario, down, at }, name) =>
  scenario.frameworks
    .filter(({ kind, startAtMs }) => isActionSupportedBy(name, kind) && startAtMs <= at)
    .filter(({ id }) => name === 'restartScheduler' || !down.has(id))
    .map(({ id }) => ({ framework: id }))

const connected: TargetFinder = (cluster, name) =>
  frameworks(cluster, name).filter(({ framework }) => cluster.connected.includes(String(framework)))

const agents: TargetFinder = (cluster) => cluster.agents.map((agent) => ({ agent }))

/** Creates a finder over all apps. `keysOf` returns the action's parameters for an app, or null to skip it. */
function apps(keysOf: (app: AppSnapshot['point']) => ActionTarget | null): TargetFinder {
  return ({ apps: all, scenario, down }, name) =>
    all.flatMap(({ framework, point }) => {
      const keys = isActionSupportedBy(name, frameworkKindById(scenario, framework)) && keysOf(point)
      return keys && !down.has(framework) ? [{ framework, ...keys }] : []
    })
}

/** Marathon refuses to change an app during its deployment, unless the change is forced. */
function forceIfDeploying({ deployments }: AppSnapshot['point']): ActionTarget {
  return { force: deployments.length > 0 }
}

const processes = apps(({ id, wanted }) => (wanted > 0 ? { process: id } : null))

const tasks: TargetFinder = ({ tasks: all, scenario, down }, name) =>
  all
    .filter(({ framework }) => isActionSupportedBy(name, frameworkKindById(scenario, framework)))
    .filter(({ framework, state }) => (name === 'killTask' ? !down.has(framework) : state === 'TASK_RUNNING'))
    .map(({ task, framework }) => ({ framework: framework.split('~')[0], task }))

/** Agents whose latest action among `related` is one of `wanted`; `null` stands for none. */
function agentsByLastAction(related: readonly ActionName[], wanted: readonly (ActionName | null)[]): TargetFinder {
  return ({ agents: all, scenario, at }) => {
    const past = scenario.actions.filter((action) => action.atMs <= at && related.includes(action.do))
    const latest = (agent: string) => past.findLast((action) => 'agent' in action && action.agent === agent)?.do ?? null
    return all.filter((agent) => wanted.includes(latest(agent))).map((agent) => ({ agent }))
  }
}

const MAINTENANCE = ['scheduleMaintenance', 'cancelMaintenance', 'startMaintenance', 'stopMaintenance'] as const
const DAEMON = ['crashDaemon', 'restartDaemon'] as const

/** Proposes to reserve up to one CPU on each agent that has unused, unreserved CPUs. */
const agentsWithUnreservedCpus: TargetFinder = (cluster) =>
  cluster.registered.flatMap(({ agent, point }) => {
    const role = rolesOf(cluster).find((name) => name !== '*') ?? NEW_ROLE
    const unreserved = (text: string): number =>
      scalarMilli(
        resourcesOf(text).filter(({ role }) => role === '*'),
        'cpus',
      )
    const free = Object.values(point.used).reduce((rest, used) => rest - unreserved(used), unreserved(point.total))
    return free > 0 ? [{ agent, role, resources: `cpus:${Math.min(free, MILLI_PER_CPU) / MILLI_PER_CPU}` }] : []
  })

/** What the scenario's actions have reserved and not yet unreserved, by agent, role and labels. */
const reservations: TargetFinder = ({ scenario, at }) => {
  const held = new Map<string, { readonly target: ActionTarget; readonly amount: Resources }>()
  for (const action of scenario.actions) {
    if (action.atMs > at || (action.do !== 'reserve' && action.do !== 'unreserve')) continue
    const { agent, role, resources, labels } = action
    const key = `${agent} ${role} ${labelsText(labels ?? {})}`
    const parsed = parseResources(resources)
    const before = held.get(key)?.amount ?? []
    const isRefused = !parsed.ok || (action.do === 'unreserve' && !containsResources(before, parsed.value))
    if (isRefused) continue
    const amount = (action.do === 'reserve' ? addResources : subtractResources)(before, parsed.value)
    if (amount.length === 0) held.delete(key)
    else held.set(key, { target: { agent, role, ...(labels ? { labels } : {}) }, amount })
  }
  return [...held.values()].map(({ target, amount }) => ({ ...target, resources: formatResources(amount) }))
}

/** The roles of the frameworks, and the roles above them. */
function rolesOf({ scenario }: ActionContext): readonly string[] {
  const paths = scenario.frameworks.flatMap(({ roles }) => roles).map((role) => role.split('/'))
  return [...new Set(paths.flatMap((path) => path.map((_, depth) => path.slice(0, depth + 1).join('/'))))]
}

/** Actions with their own rule for valid targets. `defaultFinder` covers the others. */
const FINDERS: Readonly<Partial<Record<ActionName, TargetFinder>>> = {
  updateApp: apps((app) =>
    embeddedPod(app.app) ? null : { app: { id: app.id, instances: app.wanted + 1 }, ...forceIfDeploying(app) },
  ),
  scaleApp: apps((app) => ({ app: app.id, instances: app.wanted + 1, ...forceIfDeploying(app) })),
  restartApp: apps((app) => (embeddedPod(app.app) ? null : { app: app.id, ...forceIfDeploying(app) })),
  destroyApp: apps(({ id }) => ({ app: id, force: true })),
  resetDelay: apps(({ id, queued }) => (queued > 0 ? { app: id } : null)),
  cancelDeployment: apps(({ id, deployments }) => (deployments.length > 0 ? { app: id } : null)),
  request: (cluster, name) =>
    frameworks(cluster, name).map((keys) => ({ ...keys, method: 'POST', path: '/v2/tasks/delete', body: { ids: [] } })),
  failLaunches: () => [{}],
  repairLaunches: ({ scenario, at }) => (launchFaultsAt(scenario.actions, at).length > 0 ? [{}] : []),
  teardown: connected,
  suppress: connected,
  revive: connected,
  reconcile: connected,
  deliverAt: ({ nextMessage, at }) => [{ message: nextMessage, deliverMs: Math.floor(at) + DEFAULT_DELAY_MS }],
  stopProcess: processes,
  reloadProcess: processes,
  restartProcess: processes,
  crashExecutor: ({ executors }) => executors.map((executor) => ({ executor })),
  crashDaemon: agentsByLastAction(DAEMON, [null, 'restartDaemon']),
  restartDaemon: agentsByLastAction(DAEMON, ['crashDaemon']),
  scheduleMaintenance: agentsByLastAction(MAINTENANCE, [null, 'cancelMaintenance', 'stopMaintenance']),
  cancelMaintenance: agentsByLastAction(MAINTENANCE, ['scheduleMaintenance']),
  startMaintenance: agentsByLastAction(MAINTENANCE, ['scheduleMaintenance']),
  stopMaintenance: agentsByLastAction(MAINTENANCE, ['startMaintenance']),
  setWeight: (cluster) => rolesOf(cluster).map((role) => ({ role })),
  setQuota: (cluster) => [...rolesOf(cluster).filter(canHaveQuota), NEW_ROLE].map((role) => ({ role })),
  reserve: agentsWithUnreservedCpus,
  unreserve: reservations,
  addAgent: () => [{}],
  cutLink: (cluster) => cluster.agents.map((agent) => ({ between: [agent, 'master'] })),
  cutOneWay: (cluster) => cluster.agents.map((agent) => ({ from: agent, to: 'master' })),
  healLink: ({ cut }) => [...cut].map((way) => ({ between: way.split('>') })),
}

function defaultFinder(name: ActionName): TargetFinder {
  const { keys } = ACTIONS[name]
  if ('task' in keys) return tasks
  if ('framework' in keys) return frameworks
  return 'agent' in keys ? agents : () => [{}]
}

/** Empty if the action is not possible now. An action without a target has one empty entry. */
export function validActionTargets(name: ActionName, cluster: ActionContext): readonly ActionTarget[] {
  const found = (FINDERS[name] ?? defaultFinder(name))(cluster, name)
  return found.filter((keys) => noEffectReason({ do: name, ...keys } as ActionDraft, cluster) === null)
}
