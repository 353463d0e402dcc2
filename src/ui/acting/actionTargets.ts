/**
 * Finds each action's valid targets at a moment, as action parameters: `{ agent: 'agent-1' }` for `crashAgent`.
 * In `cluster`, `at` is the time in ms, `down` has the ids of the components that do not run, and a `point` is the
 * latest recorded state of an app or agent. An app's `wanted` is its target number of instances.
 */
import { decideForceAlone } from '#narration/cluster/force.ts'
import { canHaveQuota } from '#facts/drf/settings.ts'
import { type ActionName, ACTIONS } from '#model/actions/actions.ts'
import { launchFaultsAt } from '#model/launchFaults.ts'
import { isForced } from '#model/marathon/appRequest.ts'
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
import { baseComponentOf } from '#model/roles.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { type ActionDraft, noEffectReason } from '#store/session/possible.ts'
import type { ActionContext } from './actionContext.ts'
import { isActionSupportedBy, frameworkKindById } from './supportedActions.ts'

export type ActionTarget = Readonly<Record<string, unknown>>
type TargetFinder = (cluster: ActionContext, name: ActionName) => readonly ActionTarget[]

/** A reservation or quota creates its role, so it is possible in a cluster that has only the default role. */
const NEW_ROLE = 'new-role'
const MILLI_PER_CPU = 1000
export const DEFAULT_DELAY_MS = 5000
const SAMPLE_REQUEST = { method: 'POST', path: '/v2/tasks/delete', body: { ids: [] } }

/** Empty if the action is not possible now. An action without a target has one empty entry. */
export function validActionTargets(name: ActionName, cluster: ActionContext): readonly ActionTarget[] {
  const found = (FINDERS[name] ?? defaultFinder(name))(cluster, name)
  return found.filter((params) => noEffectReason({ do: name, ...params } as ActionDraft, cluster) === null)
}

const findFrameworks: TargetFinder = ({ scenario, down, at }, name) =>
  scenario.frameworks
    .filter(({ kind, startAtMs }) => isActionSupportedBy(name, kind) && startAtMs <= at)
    .filter(({ id }) => name === 'restartScheduler' || !down.has(id))
    .map(({ id }) => ({ framework: id }))

const findConnectedFrameworks: TargetFinder = (cluster, name) =>
  findFrameworks(cluster, name).filter(({ framework }) => cluster.connected.includes(String(framework)))

const noTarget: TargetFinder = () => [{}]
const findAgents: TargetFinder = (cluster) => cluster.agents.map((agent) => ({ agent }))

/** Creates a finder over all apps. `paramsOf` returns the action's parameters for an app, or null to skip it. */
function appFinder(paramsOf: (app: AppPoint) => ActionTarget | null): TargetFinder {
  return ({ apps, scenario, down, moment }, name) =>
    apps.flatMap(({ framework, point }) => {
      const params = isActionSupportedBy(name, frameworkKindById(scenario, framework)) && paramsOf(point)
      if (!params || down.has(framework)) return []
      if (!('force' in ACTIONS[name].keys)) return [{ framework, ...params }]
      const { request } = decideForceAlone(moment, { do: name, framework, ...params })
      return [{ framework, ...params, force: isForced(request) }]
    })
}

const isPod = ({ app: definition }: AppPoint): boolean => Boolean(embeddedPod(definition))

const findProcesses = appFinder(({ id, wanted }) => (wanted > 0 ? { process: id } : null))

const findTasks: TargetFinder = ({ tasks, scenario, down }, name) =>
  tasks
    .filter(({ framework }) => isActionSupportedBy(name, frameworkKindById(scenario, framework)))
    // A kill is sent by the scheduler, which must be up. The other actions affect the running task itself.
    .filter(({ framework, state }) => (name === 'killTask' ? !down.has(framework) : state === 'TASK_RUNNING'))
    .map(({ task, framework }) => ({ framework: baseComponentOf(framework), task }))

/** Finds the agents whose most recent action of the `related` ones is among `allowed`. */
function agentsByLastAction(related: readonly ActionName[], allowed: readonly (ActionName | 'none')[]): TargetFinder {
  return ({ agents, scenario, at }) => {
    const past = scenario.actions.filter((action) => action.atMs <= at && related.includes(action.do))
    const latest = (agent: string) => past.findLast((action) => 'agent' in action && action.agent === agent)?.do
    return agents.filter((agent) => allowed.includes(latest(agent) ?? 'none')).map((agent) => ({ agent }))
  }
}

const MAINTENANCE_ACTIONS = ['scheduleMaintenance', 'cancelMaintenance', 'startMaintenance', 'stopMaintenance'] as const
const DAEMON_ACTIONS = ['crashDaemon', 'restartDaemon'] as const

function unreservedMilliCpus(resources: string): number {
  const unreserved = resourcesOf(resources).filter(({ role }) => role === '*')
  return scalarMilli(unreserved, 'cpus')
}

/** Proposes to reserve up to one CPU on each agent that has unused, unreserved CPUs. */
const agentsWithUnreservedCpus: TargetFinder = (cluster) =>
  cluster.registered.flatMap(({ agent, point: { used, total } }) => {
    const role = rolesOf(cluster).find((name) => name !== '*') ?? NEW_ROLE
    const free = unreservedMilliCpus(total) - unreservedMilliCpus(Object.values(used).join(';'))
    return free > 0 ? [{ agent, role, resources: `cpus:${Math.min(free, MILLI_PER_CPU) / MILLI_PER_CPU}` }] : []
  })

/** What the scenario's actions have reserved and not yet unreserved, by agent, role and labels. */
const findReservations: TargetFinder = ({ scenario, at }) => {
  const reserved = new Map<string, { readonly target: ActionTarget; readonly amount: Resources }>()
  for (const action of scenario.actions) {
    if (action.atMs > at || (action.do !== 'reserve' && action.do !== 'unreserve')) continue
    const { agent, role, resources, labels } = action
    const key = `${agent} ${role} ${labelsText(labels ?? {})}`
    const parsed = parseResources(resources)
    const before = reserved.get(key)?.amount ?? []
    const isRefused = !parsed.ok || (action.do === 'unreserve' && !containsResources(before, parsed.value))
    if (isRefused) continue
    const amount = (action.do === 'reserve' ? addResources : subtractResources)(before, parsed.value)
    if (amount.length === 0) reserved.delete(key)
    else reserved.set(key, { target: { agent, role, ...(labels ? { labels } : {}) }, amount })
  }
  return [...reserved.values()].map(({ target, amount }) => ({ ...target, resources: formatResources(amount) }))
}

/** The roles of the frameworks, and the roles above them. */
function rolesOf({ scenario }: ActionContext): readonly string[] {
  const paths = scenario.frameworks.flatMap(({ roles }) => roles).map((role) => role.split('/'))
  return [...new Set(paths.flatMap((path) => path.map((_, depth) => path.slice(0, depth + 1).join('/'))))]
}

/** Some finders also propose form values, such as one more instance. `defaultFinder` covers the rest. */
const FINDERS: Readonly<Partial<Record<ActionName, TargetFinder>>> = {
  updateApp: appFinder((app) => (isPod(app) ? null : { app: { id: app.id, instances: app.wanted + 1 } })),
  scaleApp: appFinder((app) => ({ app: app.id, instances: app.wanted + 1 })),
  restartApp: appFinder((app) => (isPod(app) ? null : { app: app.id })),
  destroyApp: appFinder(({ id }) => ({ app: id })),
  resetDelay: appFinder(({ id, queued }) => (queued > 0 ? { app: id } : null)),
  cancelDeployment: appFinder(({ id, deployments }) => (deployments.length > 0 ? { app: id } : null)),
  request: (cluster, name) => findFrameworks(cluster, name).map((params) => ({ ...params, ...SAMPLE_REQUEST })),
  failLaunches: noTarget,
  repairLaunches: ({ scenario, at }) => (launchFaultsAt(scenario.actions, at).length > 0 ? [{}] : []),
  teardown: findConnectedFrameworks,
  suppress: findConnectedFrameworks,
  revive: findConnectedFrameworks,
  reconcile: findConnectedFrameworks,
  loseMessage: ({ nextMessage }) => [{ message: nextMessage }],
  deliverAt: ({ nextMessage, at }) => [{ message: nextMessage, deliverMs: Math.floor(at) + DEFAULT_DELAY_MS }],
  stopProcess: findProcesses,
  stopJob: ({ jobs, connected }) => jobs.filter(({ framework }) => connected.includes(framework)),
  reloadProcess: findProcesses,
  restartProcess: findProcesses,
  crashExecutor: ({ executors }) => executors.map((executor) => ({ executor })),
  crashDaemon: agentsByLastAction(DAEMON_ACTIONS, ['none', 'restartDaemon']),
  restartDaemon: agentsByLastAction(DAEMON_ACTIONS, ['crashDaemon']),
  scheduleMaintenance: agentsByLastAction(MAINTENANCE_ACTIONS, ['none', 'cancelMaintenance', 'stopMaintenance']),
  cancelMaintenance: agentsByLastAction(MAINTENANCE_ACTIONS, ['scheduleMaintenance']),
  startMaintenance: agentsByLastAction(MAINTENANCE_ACTIONS, ['scheduleMaintenance']),
  stopMaintenance: agentsByLastAction(MAINTENANCE_ACTIONS, ['startMaintenance']),
  setWeight: (cluster) => rolesOf(cluster).map((role) => ({ role })),
  setQuota: (cluster) => [...rolesOf(cluster).filter(canHaveQuota), NEW_ROLE].map((role) => ({ role })),
  reserve: agentsWithUnreservedCpus,
  unreserve: findReservations,
  addAgent: noTarget,
  cutLink: (cluster) => cluster.agents.map((agent) => ({ between: [agent, 'master'] })),
  cutOneWay: (cluster) => cluster.agents.map((agent) => ({ from: agent, to: 'master' })),
  // A cut direction is written `FROM>TO`.
  healLink: ({ cut }) => [...cut].map((direction) => ({ between: direction.split('>') })),
}

function defaultFinder(name: ActionName): TargetFinder {
  const { keys } = ACTIONS[name]
  if ('task' in keys) return findTasks
  if ('framework' in keys) return findFrameworks
  return 'agent' in keys ? findAgents : noTarget
}
