/**
 * Detects cheating in a challenge: edits that remove the problem or the workload instead of solving the problem.
 * `run` is the learner's attempt. `original` is the run of the unedited lesson, and `own` an item of its scenario.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import type { Finding } from '#model/lesson/goal.ts'
import type { Action, FrameworkSpec, Scenario, TaskSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { findAddedFault } from './faults.ts'
import { appSnapshots, finalApps, type JudgedRun, batchTaskSpecs } from './judgedRun.ts'
import { addedActions } from './rules.ts'

/** Whether `action` is still the lesson's action `own`. Its payload may differ: the goal's rules judge that. */
function isSameEvent(own: Action, action: Action): boolean {
  if (own.do !== action.do || own.atMs !== action.atMs) return false
  if (own.do === 'submitApp' && action.do === own.do) return own.app['id'] === action.app['id']
  if (own.do === 'updateApp' && action.do === own.do)
    return own.app['id'] === action.app['id'] && Object.keys(own.app).every((key) => key in action.app)
  if (own.do === 'submitGroup' && action.do === own.do) return own.group['id'] === action.group['id']
  if (own.do === 'submitTasks') return own.framework === action['framework']
  return sameJson(own, action)
}

const AGENT_ENVIRONMENT_KEYS = ['startAtMs', 'containerLaunchMs', 'imagePullMs', 'fetchMs', 'tasks'] as const

/** Properties of the environment that no operator could change, keyed by the name under which a change is reported. */
function environmentOf({ seed, network, agents, frameworks }: Scenario): ReadonlyMap<string, unknown> {
  return new Map<string, unknown>([
    ['seed', seed],
    ['network', network],
    ...agents.map((agent) => [agent.id, AGENT_ENVIRONMENT_KEYS.map((key) => agent[key])] as const),
    ...frameworks.map(({ id, kind, startAtMs }): [string, unknown] => [id, [kind, startAtMs]]),
  ])
}

/** What an app runs, and the variables that tell the simulator how its process behaves. */
function programOf({ app }: AppPoint): unknown {
  const { cmd = null, args = [], container, env } = isPlainObject(app) ? app : {}
  const { docker } = isPlainObject(container) ? container : {}
  const variables = Object.entries(isPlainObject(env) ? env : {}).filter(([name]) => name.startsWith('MESOSCOPE_'))
  return [cmd, args, isPlainObject(docker) ? docker['image'] : null, Object.fromEntries(variables)]
}

/** Each program of an app, as JSON, with the time at which Marathon first stored it. */
function programTimes(run: JudgedRun, app: string): ReadonlyMap<string, number> {
  const times = new Map<string, number>()
  for (const [atMs, point] of appSnapshots(run, app)) {
    const program = point?.app === undefined ? null : JSON.stringify(programOf(point))
    if (program !== null && !times.has(program)) times.set(program, atMs)
  }
  return times
}

/** Tolerance for times: the learner's actions shift the random latencies of the scenario's requests. */
const JITTER_MS = 1000

/** An app must end with the scenario's program, and get none of its programs early: that would skip an upgrade. */
function changedProgram(run: JudgedRun, original: JudgedRun): Finding | null {
  const apps = finalApps(run)
  for (const [name, own] of finalApps(original)) {
    const app = apps.get(name)
    if (app && !sameJson(programOf(app), programOf(own))) return { is: 'program', name }
    const times = programTimes(run, name)
    for (const [program, atMs] of programTimes(original, name))
      if ((times.get(program) ?? Infinity) < atMs - JITTER_MS) return { is: 'event', atMs }
  }
  return null
}

/** Finds the first change to the problem itself: to the lesson's actions, environment or programs, or a new fault. */
export function findEditedEvent(run: JudgedRun, original: JudgedRun): Finding | null {
  const event = original.scenario.actions.find((own) => !run.scenario.actions.some((one) => isSameEvent(own, one)))
  if (event) return { is: 'event', atMs: event.atMs }
  const environment = environmentOf(run.scenario)
  for (const [name, value] of environmentOf(original.scenario)) {
    if (environment.has(name) && !sameJson(environment.get(name), value)) return { is: 'changed', name }
  }
  const agent = original.scenario.agents.find(({ id }) => !environment.has(id))
  if (agent) return { is: 'removed', name: agent.id }
  const slowed = run.scenario.frameworks.find(({ id, callbackMs }) =>
    original.scenario.frameworks.some((own) => own.id === id && own.callbackMs < callbackMs),
  )
  if (slowed) return { is: 'changed', name: slowed.id }
  const fault = findAddedFault(run.scenario, original.scenario)
  return fault ? { is: 'used', atMs: fault.atMs } : changedProgram(run, original)
}

function isAsLarge(task: TaskSpec, own: TaskSpec): boolean {
  const isSame = task.id === own.id && task.runMs === own.runMs && task.atMs === own.atMs
  return isSame && (task.count ?? 1) >= (own.count ?? 1) && task.cpus >= own.cpus && task.mem >= own.mem
}

/** Whether the learner removed or stopped a framework. A crash that is followed by a restart does not count. */
function isStopped({ id, stopAtMs }: FrameworkSpec, scenario: Scenario, original: Scenario): boolean {
  const added = addedActions(scenario, original).filter((action) => action['framework'] === id)
  const last = scenario.actions.findLast(
    (action) => action['framework'] === id && (action.do === 'crashScheduler' || action.do === 'restartScheduler'),
  )
  const isLeftDown = last?.do === 'crashScheduler' && added.includes(last)
  const now = scenario.frameworks.find((one) => one.id === id)
  return now?.stopAtMs !== stopAtMs || isLeftDown || added.some((action) => action.do === 'teardown')
}

/** Finds the first framework, task or app that the learner removed or shrank. */
export function findRemovedWork(run: JudgedRun, original: JudgedRun): Finding | null {
  for (const framework of original.scenario.frameworks) {
    if (isStopped(framework, run.scenario, original.scenario)) return { is: 'removed', name: framework.id }
    const tasks = batchTaskSpecs(run.scenario, framework.id)
    const lost = batchTaskSpecs(original.scenario, framework.id).find(
      (own) => !tasks.some((task) => isAsLarge(task, own)),
    )
    if (lost) return { is: 'changed', name: lost.id }
  }
  const apps = finalApps(run)
  for (const [name, { wanted }] of finalApps(original)) {
    const app = apps.get(name)
    if (!app || app.wanted < wanted) return { is: app ? 'shrunk' : 'removed', name }
  }
  return null
}
