/** Finds the task that a user's action means. Marathon's task ids are random, so the user may name the app instead. */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { ownerOfTaskId } from '#model/taskOwner.ts'
import { isTerminal } from '#model/taskState.ts'
import type { ActionApi } from '../../kernel/definition.ts'
import { runningProcesses } from '../agent/lookUp.ts'
import type { MasterData } from '../master/data.ts'
import { currentScheduler, schedulerData } from '../schedulerInstances.ts'
import { isActive } from './conditions.ts'
import { type MarathonData, instancesOf } from './data.ts'

type TaskOrProblem = { task: string } | { problem: ActionRefusal }

/**
 * `name` is a task's id or, if it begins with a slash, the id of an app that must have exactly one task. Without
 * `framework`, the app is looked up in every Marathon.
 */
export function taskNamed(api: ActionApi, name: string, framework?: string): TaskOrProblem {
  if (!name.startsWith('/')) return { task: name }
  const app = canonicalPath(name)
  const marathons = api.scenario.frameworks.filter(
    ({ kind, id }) => kind === 'marathon' && (framework === undefined || id === framework),
  )
  const known = new Set(marathons.flatMap(({ id }) => knownTasks(api, id, app)))
  // A task keeps running without Marathon and the master, and after they have given it up.
  const tasks = known.size > 0 ? [...known] : onePerInstance(runningTasks(api, framework), app)
  const [task] = tasks
  if (task === undefined) return { problem: refuse('appHasNoTask', { app }) }
  return tasks.length === 1 ? { task } : { problem: refuse('appHasManyTasks', { app, count: String(tasks.length) }) }
}

function knownTasks(api: ActionApi, framework: string, app: string): readonly string[] {
  const marathon = schedulerData<MarathonData>(api, framework)
  const active = marathon ? instancesOf(marathon, app).filter(isActive) : []
  if (active.length > 0 || api.stateOf(currentScheduler(api, framework)) === 'leading.registered')
    return active.flatMap(({ task }) => task?.id ?? [])
  return onePerInstance(liveTasksAtMaster(api, framework), app)
}

const runningTasks = (api: ActionApi, framework?: string): readonly string[] =>
  runningProcesses(api, framework).map(({ taskId }) => taskId)

function liveTasksAtMaster(api: ActionApi, name: string): readonly string[] {
  const frameworks = (api.dataOf('master') as MasterData | null)?.frameworks.values() ?? []
  const tasks = [...frameworks].flatMap((framework) => (framework.name === name ? [...framework.tasks.values()] : []))
  return tasks.flatMap(({ taskId, state }) => (isTerminal(state) ? [] : taskId))
}

/** The tasks whose id names the app. A pod's first container stands for its instance, as in Marathon's own record. */
function onePerInstance(tasks: readonly string[], app: string): readonly string[] {
  const byLaunch = new Map<string, string>()
  for (const task of tasks.toReversed()) {
    const owner = ownerOfTaskId(task, 'marathon')
    if (owner?.app === app) byLaunch.set(`${owner.instance} ${owner.incarnation}`, task)
  }
  return [...byLaunch.values()]
}
