/**
 * A challenge is a lesson whose scenario has a problem for the learner to fix. This file detects a learner who cheats
 * by editing the problem away. `run` is the learner's attempt, `original` the run of the unedited lesson, and `given`
 * an action, framework or app of the original. `TRAITS` says which `fault` a kind of action injects, and which action
 * is its `repair`. A finding `is` 'event' if a given action was changed, and 'used' if a forbidden one was added.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import { TRAITS } from '#model/actions/traits.ts'
import type { Finding } from '#model/lesson/goal.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { appVersions, finalApps, type JudgedRun } from './judgedRun.ts'
import { addedActions } from './rules.ts'

/** Finds the first change to the problem itself: to the lesson's actions, environment or app code, or a new fault. */
export function findEditOfProblem(run: JudgedRun, original: JudgedRun): Finding | null {
  const { actions } = run.scenario
  const edited = original.scenario.actions.find((given) => !actions.some((action) => isSameAction(given, action)))
  if (edited) return { is: 'event', atMs: edited.atMs }
  const environment = environmentOf(run.scenario)
  for (const [name, value] of environmentOf(original.scenario)) {
    if (environment.has(name) && !sameJson(environment.get(name), value)) return { is: 'changed', name }
  }
  const removed = original.scenario.agents.find(({ id }) => !environment.has(id)) // Each agent has an entry.
  if (removed) return { is: 'removed', name: removed.id }
  // `callbackMs` is the time that a scheduler takes to handle a message. The learner may only lower it.
  const slowedScheduler = run.scenario.frameworks.find(({ id, callbackMs }) =>
    original.scenario.frameworks.some((given) => given.id === id && given.callbackMs < callbackMs),
  )
  if (slowedScheduler) return { is: 'changed', name: slowedScheduler.id }
  const fault = findAddedFault(run.scenario, original.scenario)
  return fault ? { is: 'used', atMs: fault.atMs } : findChangedProgram(run, original)
}

/** Whether `action` is still the lesson's action `given`. The submitted settings may differ; see rules.ts. */
function isSameAction(given: Action, action: Action): boolean {
  if (given.do !== action.do || given.atMs !== action.atMs) return false
  if (given.do === 'submitApp' && action.do === given.do) return given.app['id'] === action.app['id']
  if (given.do === 'updateApp' && action.do === given.do)
    return given.app['id'] === action.app['id'] && Object.keys(given.app).every((key) => key in action.app)
  if (given.do === 'submitGroup' && action.do === given.do) return given.group['id'] === action.group['id']
  if (given.do === 'submitTasks') return given.framework === action['framework']
  return sameJson(given, action)
}

/** A crash is an outage, and not a mere restart, if the component stays down, or is down during a given action. */
function isOutage(crash: Action, scenario: Scenario, original: Scenario): boolean {
  const isRestart = (action: Action): boolean =>
    action.do === TRAITS[crash.do].repair && ['agent', 'framework'].every((key) => action[key] === crash[key])
  const restart = scenario.actions.slice(scenario.actions.indexOf(crash)).find(isRestart)
  return !restart || original.actions.some(({ atMs }) => crash.atMs <= atMs && atMs < restart.atMs)
}

/** The first fault that the learner injected. Hiding a challenge's problem behind a fault does not solve it. */
function findAddedFault(scenario: Scenario, original: Scenario): Action | undefined {
  return addedActions(scenario, original).find((action) => {
    const { fault, repair } = TRAITS[action.do]
    if (fault === undefined) return false
    // An action such as `setHealth` can both inject and repair a fault. It is allowed if the lesson uses it too.
    if (repair === action.do) return !original.actions.some((given) => given.do === action.do)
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
function programOf(definition: unknown): unknown {
  const { cmd = null, args = [], container, env } = isPlainObject(definition) ? definition : {}
  const { docker } = isPlainObject(container) ? container : {}
  const variables = Object.entries(isPlainObject(env) ? env : {}).filter(([name]) => name.startsWith('MESOSCOPE_'))
  return [cmd, args, isPlainObject(docker) ? docker['image'] : null, Object.fromEntries(variables)]
}

/** Each program of an app, as JSON, with the time at which Marathon first stored it. */
function firstStoredMsByProgram(run: JudgedRun, app: string): ReadonlyMap<string, number> {
  const times = new Map<string, number>()
  for (const { atMs, definition } of appVersions(run, app)) {
    const program = JSON.stringify(programOf(definition))
    if (!times.has(program)) times.set(program, atMs)
  }
  return times
}

/** Tolerance for times: the learner's actions shift the random latencies of the scenario's requests. */
const JITTER_MS = 1000

/** An app must end with the scenario's program, and get none of its programs early: that would skip an upgrade. */
function findChangedProgram(run: JudgedRun, original: JudgedRun): Finding | null {
  const apps = finalApps(run)
  for (const [name, given] of finalApps(original)) {
    const edited = apps.get(name)
    if (edited && !sameJson(programOf(edited.app), programOf(given.app))) return { is: 'program', name }
    const times = firstStoredMsByProgram(run, name)
    for (const [program, atMs] of firstStoredMsByProgram(original, name))
      if ((times.get(program) ?? Infinity) < atMs - JITTER_MS) return { is: 'event', atMs }
  }
  return null
}
