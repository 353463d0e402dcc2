/**
 * Detects cheating in a challenge: edits that remove the problem or the workload instead of solving the problem.
 * `run` is the learner's attempt. `original` is the run of the unedited lesson; `given` is an item of it.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Finding } from '#model/lesson/goal.ts'
import type { Action, FrameworkSpec, Scenario, TaskSpec } from '#model/scenario/types.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { appSnapshots, finalApps, type JudgedRun, batchTaskSpecs } from './judgedRun.ts'
import { addedActions } from './rules.ts'

/** Whether `action` is still the lesson's action `given`. Its payload may differ: the goal's rules judge that. */
function isSameEvent(given: Action, action: Action): boolean {
  if (given.do !== action.do || given.atMs !== action.atMs) return false
  if (given.do === 'submitApp' && action.do === given.do) return given.app['id'] === action.app['id']
  if (given.do === 'updateApp' && action.do === given.do)
    return given.app['id'] === action.app['id'] && Object.keys(given.app).every((key) => key in action.app)
  if (given.do === 'submitGroup' && action.do === given.do) return given.group['id'] === action.group['id']
  if (given.do === 'submitTasks') return given.framework === action['framework']
  return sameJson(given, action)
}

/** A crash is an outage, and not a mere restart, if the component stays down or misses an action of the lesson. */
function isOutage(crash: Action, scenario: Scenario, original: Scenario): boolean {
  const restart = scenario.actions
    .slice(scenario.actions.indexOf(crash))
    .find((one) => one.do === TRAITS[crash.do].repair && ['agent', 'framework'].every((key) => one[key] === crash[key]))
  return !restart || original.actions.some(({ atMs }) => crash.atMs <= atMs && atMs < restart.atMs)
}

/** The first fault that the learner injected. Hiding a challenge's problem behind a fault does not solve it. */
function findAddedFault(scenario: Scenario, original: Scenario): Action | undefined {
  return addedActions(scenario, original).find((action) => {
    const { fault, repair } = TRAITS[action.do]
    if (fault === undefined) return false
    // An action such as `setHealth` can both inject and repair a fault. It is allowed if the lesson uses it too.
    if (repair === action.do) return !original.actions.some((own) => own.do === action.do)
    return fault !== 'crash' || isOutage(action, scenario, original)
  })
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

/** An app's "program": its command, its image, and the variables that tell the simulator how its process behaves. */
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
  for (const [name, given] of finalApps(original)) {
    const app = apps.get(name)
    if (app && !sameJson(programOf(app), programOf(given))) return { is: 'program', name }
    const times = programTimes(run, name)
    for (const [program, atMs] of programTimes(original, name))
      if ((times.get(program) ?? Infinity) < atMs - JITTER_MS) return { is: 'event', atMs }
  }
  return null
}

/** Finds the first change to the problem itself: to the lesson's actions, environment or programs, or a new fault. */
export function findEditedEvent(run: JudgedRun, original: JudgedRun): Finding | null {
  const event = original.scenario.actions.find((given) => !run.scenario.actions.some((one) => isSameEvent(given, one)))
  if (event) return { is: 'event', atMs: event.atMs }
  const environment = environmentOf(run.scenario)
  for (const [name, value] of environmentOf(original.scenario)) {
    if (environment.has(name) && !sameJson(environment.get(name), value)) return { is: 'changed', name }
  }
  const agent = original.scenario.agents.find(({ id }) => !environment.has(id))
  if (agent) return { is: 'removed', name: agent.id }
  const slowed = run.scenario.frameworks.find(({ id, callbackMs }) =>
    original.scenario.frameworks.some((given) => given.id === id && given.callbackMs < callbackMs),
  )
  if (slowed) return { is: 'changed', name: slowed.id }
  const fault = findAddedFault(run.scenario, original.scenario)
  return fault ? { is: 'used', atMs: fault.atMs } : changedProgram(run, original)
}

function isAsLarge(task: TaskSpec, given: TaskSpec): boolean {
  const isSame = task.id === given.id && task.runMs === given.runMs && task.atMs === given.atMs
  return isSame && (task.count ?? 1) >= (given.count ?? 1) && task.cpus >= given.cpus && task.mem >= given.mem
}

/** Whether the learner removed or stopped a framework. A crash that is followed by a restart does not count. */
function isStopped({ id, stopAtMs }: FrameworkSpec, scenario: Scenario, original: Scenario): boolean {
  const added = addedActions(scenario, original).filter((action) => action['framework'] === id)
  const lastCrashOrRestart = scenario.actions.findLast(
    (action) => action['framework'] === id && (action.do === 'crashScheduler' || action.do === 'restartScheduler'),
  )
  const isLeftDown = lastCrashOrRestart?.do === 'crashScheduler' && added.includes(lastCrashOrRestart)
  const edited = scenario.frameworks.find((one) => one.id === id)
  return edited?.stopAtMs !== stopAtMs || isLeftDown || added.some((action) => action.do === 'teardown')
}

/** Finds the first framework, task or app that the learner removed or shrank. */
export function findRemovedWork(run: JudgedRun, original: JudgedRun): Finding | null {
  for (const framework of original.scenario.frameworks) {
    if (isStopped(framework, run.scenario, original.scenario)) return { is: 'removed', name: framework.id }
    const tasks = batchTaskSpecs(run.scenario, framework.id)
    const lost = batchTaskSpecs(original.scenario, framework.id).find(
      (given) => !tasks.some((task) => isAsLarge(task, given)),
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
