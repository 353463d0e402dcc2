/**
 * Finds the keys of a valid scenario that have no effect, without running it (docs/reference/warnings.md). The warning
 * `needs` says that a value has no effect without `key`, and `notWith` that it has none together with `key`.
 */
import { MESSAGE_ENTRIES } from '../messages/index.ts'
import { agentIdsOf } from '../scenario/agent.ts'
import { closestName } from '../scenario/closest.ts'
import type { Action, AgentDocument, FrameworkDocument, ScenarioDocument, TaskDocument } from '../scenario/document.ts'
import { childPath } from '../scenario/read.ts'
import { MAX_MS } from '../scenario/shape.ts'
import type { Scenario } from '../scenario/types.ts'
import { appWarnings } from './apps.ts'
import { attributeWarnings } from './attributes.ts'
import { processWarnings } from './processes.ts'
import { suggestionParam, warning, type Warning } from './warning.ts'

/** Keys that are accepted because the real programs have them, and that nothing simulates. @internal */
export const NOT_SIMULATED = {
  master: ['authenticationV0TimeoutMs', 'maxOperatorEventStreamSubscribers'],
  agentFlags: [
    'maxCompletedExecutorsPerFramework',
    'authenticationTimeoutMinMs',
    'authenticationTimeoutMaxMs',
    'authenticationBackoffFactorMs',
  ],
  marathonFlags: [
    'offerMatchingTimeoutMs',
    'taskOperationNotificationTimeoutMs',
    'mesosHeartbeatIntervalMs',
    'mesosHeartbeatFailureThreshold',
    'storageCompactionIntervalMs',
    'maxParallelStatusUpdates',
    'maxQueuedStatusUpdates',
    'eventStreamMaxOutstandingMessages',
  ],
  external: ['role', 'roles', 'suppressedRoles', 'capabilities', 'startAtMs', 'stopAtMs', 'callbackMs'],
  resetDelay: ['force'],
  reconcile: ['roles'],
} as const

interface Context {
  readonly document: ScenarioDocument
  readonly scenario: Scenario
  readonly endMs: number
  readonly seenAgentIds: Set<string>
}

/** `endMs`: the time at which the run ends; Infinity if it goes on as long as it is watched. */
export function scenarioWarnings(document: ScenarioDocument, scenario: Scenario, endMs: number): readonly Warning[] {
  const context: Context = { document, scenario, endMs, seenAgentIds: new Set() }
  return [
    ...notSimulatedWarnings(document.master, NOT_SIMULATED.master, '/master'),
    ...whitelistWarnings(context),
    ...nestedRoleWarnings(context),
    ...unusedRoleWarnings(context),
    ...document.agents.flatMap((agent, i) => [
      ...agentWarnings(agent, `/agents/${i}`, context),
      ...afterEndWarnings(agent.startAtMs, `/agents/${i}/startAtMs`, context),
    ]),
    ...attributeWarnings(document),
    ...document.frameworks.flatMap((framework, i) => [...frameworkWarnings(framework, `/frameworks/${i}`, context)]),
    ...(document.actions ?? []).flatMap((action, i) => [...actionWarnings(action, `/actions/${i}`, context)]),
    ...appWarnings(document, scenario),
    ...processWarnings(document, scenario),
  ]
}

/** Whether a key has a value other than null, false or empty. */
function isSet(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0
  return value !== undefined && value !== null && value !== false && value !== ''
}

function keysWithValue(object: object | undefined, keys: readonly string[]): readonly string[] {
  return Object.entries(object ?? {}).flatMap(([key, value]) => (keys.includes(key) && isSet(value) ? [key] : []))
}

function notSimulatedWarnings(object: object | undefined, keys: readonly string[], path: string): readonly Warning[] {
  return keysWithValue(object, keys).map((key) => warning('notSimulated', `${path}/${key}`))
}

/** Warns of a time after the run's end, except `MAX_MS`, which imported scenarios use for "never". */
function afterEndWarnings(atMs: number | null | undefined, path: string, { endMs }: Context): readonly Warning[] {
  const isLate = typeof atMs === 'number' && atMs > endMs && atMs < MAX_MS
  return isLate ? [warning('afterEnd', path, { at: atMs / 1000, end: endMs / 1000 })] : []
}

function* agentWarnings(agent: AgentDocument, path: string, context: Context): Generator<Warning> {
  const { agentId, count = 1, flags } = agent
  yield* notSimulatedWarnings(flags, NOT_SIMULATED.agentFlags, `${path}/flags`)
  for (const number of Object.keys(agent.overrides ?? {}))
    if (Number(number) > (agent.count ?? 0))
      yield warning('needs', `${path}/overrides/${number}`, { key: `count ≥ ${number}` })
  if (typeof agentId !== 'string') return
  if (count > 1 || context.seenAgentIds.has(agentId)) yield warning('sharedAgentId', `${path}/agentId`, { id: agentId })
  context.seenAgentIds.add(agentId)
}

function* addedAgentWarnings(agent: AgentDocument, path: string, context: Context): Generator<Warning> {
  yield* agentWarnings(agent, path, context)
  if ((agent.startAtMs ?? 0) > 0) yield warning('addedStart', `${path}/startAtMs`)
  if (!isSet(agent.agentId)) {
    for (const key of keysWithValue(agent, ['reserved', 'tasks', 'executors']))
      yield warning('needs', `${path}/${key}`, { key: 'agentId' })
    return
  }
  // Without a `frameworkId`, a framework registers as a new one, and does not own the tasks of the agent.
  for (const key of ['tasks', 'executors'] as const)
    for (const [n, { framework }] of (agent[key] ?? []).entries()) {
      const i = context.scenario.frameworks.findIndex(({ id }) => id === framework)
      const spec = context.scenario.frameworks[i]
      if (spec && 'frameworkId' in spec && spec.frameworkId === null)
        yield warning('needs', `${path}/${key}/${n}/framework`, { key: `/frameworks/${i}/frameworkId` })
    }
}

function* taskWarnings(tasks: readonly TaskDocument[], path: string, frameworkId: string, context: Context) {
  const roles = context.scenario.frameworks.find(({ id }) => id === frameworkId)?.roles ?? []
  for (const [n, task] of tasks.entries()) {
    yield* afterEndWarnings(task.atMs, `${path}/${n}/atMs`, context)
    if (task.intervalMs && !task.count) yield warning('needs', `${path}/${n}/intervalMs`, { key: 'count' })
    if (task.intervalMs && task.group) yield warning('notWith', `${path}/${n}/intervalMs`, { key: 'group' })
    if ((task.exitCode ?? 0) !== 0 && !isSet(task.runMs))
      yield warning('needs', `${path}/${n}/exitCode`, { key: 'runMs' })
    if (task.reserve && roles.every((role) => role === '*'))
      yield warning('needs', `${path}/${n}/reserve`, { key: 'role' })
  }
}

function* frameworkWarnings(framework: FrameworkDocument, path: string, context: Context): Generator<Warning> {
  if (framework.kind === 'external') return yield* notSimulatedWarnings(framework, NOT_SIMULATED.external, path)
  yield* afterEndWarnings(framework.startAtMs, `${path}/startAtMs`, context)
  yield* afterEndWarnings(framework.stopAtMs, `${path}/stopAtMs`, context)
  if (framework.kind === 'batch') yield* taskWarnings(framework.tasks ?? [], `${path}/tasks`, framework.id, context)
  if (framework.kind !== 'marathon') return
  const { flags = {} } = framework
  yield* notSimulatedWarnings(flags, NOT_SIMULATED.marathonFlags, `${path}/flags`)
  if (flags.maintenanceMode === false && (flags.drainingSeconds ?? 0) > 0)
    yield warning('needs', `${path}/flags/drainingSeconds`, { key: 'maintenanceMode' })
}

function* actionWarnings(action: Action, path: string, context: Context): Generator<Warning> {
  yield* afterEndWarnings(action.atMs, `${path}/atMs`, context)
  const framework = context.scenario.frameworks.find(({ id }) => id === action['framework'])
  switch (action.do) {
    case 'addAgent':
      return yield* addedAgentWarnings(action.agent, `${path}/agent`, context)
    case 'submitTasks':
      return yield* taskWarnings(action.tasks, `${path}/tasks`, action.framework, context)
    case 'resetDelay':
    case 'reconcile':
      return yield* notSimulatedWarnings(action, NOT_SIMULATED[action.do], path)
    case 'killTask':
      if (framework?.kind === 'marathon') return
      for (const key of keysWithValue(action, ['scale', 'wipe']))
        yield warning('notWith', `${path}/${key}`, { key: `kind: ${framework?.kind}` })
      return
    case 'reloadProcess':
    case 'restartProcess':
      if (framework?.kind === 'bcs' && framework.asImplemented) yield warning('notWith', path, { key: 'asImplemented' })
      return
    case 'loseMessage':
    case 'loseNext':
    case 'duplicateNext':
    case 'delayNext': {
      const { name } = action
      const names = MESSAGE_ENTRIES.map((entry): string => entry.name)
      if (name !== undefined && !names.includes(name))
        yield warning('unknownMessage', `${path}/name`, { name, ...suggestionParam(closestName(name, names)) })
    }
  }
}

function* whitelistWarnings({ document, scenario }: Context): Generator<Warning> {
  const added = (document.actions ?? []).flatMap((action) => (action.do === 'addAgent' ? [action.agent] : []))
  const addedIds = added.flatMap(agentIdsOf)
  const ids = new Set([...scenario.agents.map(({ id }) => id), ...addedIds])
  for (const [n, id] of (scenario.master.whitelist ?? []).entries())
    if (!ids.has(id)) yield warning('unknownAgent', `/master/whitelist/${n}`, { id })
}

/** The allocator applies only a role's own limits, not those of its ancestors. Source: hierarchical.cpp, getQuota. */
function* nestedRoleWarnings({ document, scenario }: Context): Generator<Warning> {
  const isLimited = (role: string): boolean =>
    isSet(document.roles?.[role]?.quota?.limits) ||
    (document.actions ?? []).some((action) => action.do === 'setQuota' && action.role === role && isSet(action.limits))
  for (const [i, { roles }] of scenario.frameworks.entries())
    for (const role of roles) {
      const [parent = role] = role.split('/')
      if (parent !== role && isLimited(parent)) yield warning('limitNotInherited', `/frameworks/${i}`, { role, parent })
    }
}

/** A weight or a limit needs a framework in its role, or below it. A guarantee does not: it holds resources back. */
function* unusedRoleWarnings({ document, scenario }: Context): Generator<Warning> {
  // An outside scheduler chooses its roles when it subscribes.
  if (scenario.frameworks.some(({ kind }) => kind === 'external')) return
  const used = [...new Set(scenario.frameworks.flatMap(({ roles }) => roles))]
  let definitions: string | undefined
  // Marathon also subscribes to the role that an app or pod names.
  const isRoleOfApp = (role: string): boolean =>
    (definitions ??= JSON.stringify([
      document.frameworks,
      scenario.actions.filter((one) => 'framework' in one),
    ])).includes(`"role":${JSON.stringify(role)}`)
  const check = (role: string, path: string): readonly Warning[] =>
    used.some((one) => one === role || one.startsWith(`${role}/`)) || isRoleOfApp(role)
      ? []
      : [warning('unusedRole', path, { role, ...suggestionParam(closestName(role, used)) })]
  for (const [role, { weight = 1, quota }] of Object.entries(document.roles ?? {})) {
    const path = childPath('/roles', role)
    if (weight !== 1) yield* check(role, `${path}/weight`)
    if (isSet(quota?.limits) && !isSet(quota?.guarantees)) yield* check(role, `${path}/quota/limits`)
  }
  for (const [i, action] of (document.actions ?? []).entries())
    if (action.do === 'setWeight' || (action.do === 'setQuota' && isSet(action.limits) && !isSet(action.guarantees)))
      yield* check(action.role, `/actions/${i}/role`)
}
