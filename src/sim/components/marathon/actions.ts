/**
 * Defines the scenario's actions on a Marathon. `whyNot` returns the reason why an action cannot be done now, or
 * null. `perform` does it, mostly by making the simulated client send a request.
 */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import { canonicalPath, isBelow, parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import type { Action, ActionName, ActionOf } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import type { MasterData } from '../master/data.ts'
import {
  currentScheduler,
  type OnFramework,
  restartingInstance,
  schedulerData,
  passToClient,
  passToScheduler,
} from '../schedulerInstances.ts'
import { isActive } from './conditions.ts'
import { type MarathonData, deploymentsOf, instancesOf } from './data.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { podSpec } from './store.ts'

function notLeading(api: ActionApi, { framework }: OnFramework): ActionRefusal | null {
  const state = api.stateOf(currentScheduler(api, framework))
  if (state?.startsWith('leading')) return null
  const isRestarting = state === 'abdicating' || restartingInstance(api, framework) !== undefined
  return isRestarting ? refuse('schedulerRestarting', { framework }) : refuse('schedulerDown', { framework })
}

const SEND_AS_REQUEST: ActionDefinition<OnFramework> = { whyNot: notLeading, perform: passToClient }

/** Scales or deletes an app. If the id is a pod's, sends the equivalent request to `/v2/pods`. */
const ON_APP_OR_POD: ActionDefinition<ActionOf<'scaleApp'> | ActionOf<'destroyApp'>> = {
  whyNot: notLeading,
  perform: (api, action) => {
    const { framework, force = action.do === 'destroyApp' } = action
    const store = schedulerData<MarathonData>(api, framework)?.store
    const pod = store && podSpec(store, canonicalPath(action.app))?.app
    if (!pod) return passToClient(api, action)
    const change =
      action.do === 'scaleApp'
        ? { method: 'PUT', body: podJson({ ...pod, instances: action.instances }) }
        : { method: 'DELETE' }
    const query = { force: String(force) }
    api.sendEvent('client', { type: 'request', framework, path: `/v2/pods${pod.id}`, query, ...change })
  },
}

/** Changes an existing group or creates a new one. The root group always exists. */
const submitGroup: ActionDefinition<ActionOf<'submitGroup'>> = {
  whyNot: notLeading,
  perform: (api, action) => {
    const id = canonicalPath(typeof action.group['id'] === 'string' ? action.group['id'] : '/')
    const store = schedulerData<MarathonData>(api, action.framework)?.store
    const exists =
      id === '/' || store?.groups.has(id) || [...(store?.apps.keys() ?? [])].some((app) => isBelow(app, id))
    passToClient(api, action, { isThere: exists }) // The client then sends a PUT instead of a POST.
  },
}

function deploymentOf(api: ActionApi, { framework, app }: ActionOf<'cancelDeployment'>): string | undefined {
  const data = schedulerData<MarathonData>(api, framework)
  return data ? deploymentsOf(data, canonicalPath(app))[0] : undefined
}

const cancelDeployment: ActionDefinition<ActionOf<'cancelDeployment'>> = {
  whyNot: (api, action) =>
    notLeading(api, action) ??
    (deploymentOf(api, action) === undefined ? refuse('noDeployment', { app: canonicalPath(action.app) }) : null),
  perform: (api, action) => passToClient(api, action, { deployment: deploymentOf(api, action) }),
}

/** The live tasks of an app as the master knows them: they outlast a crash of their scheduler. */
function tasksAtMaster(api: ActionApi, app: string): readonly string[] {
  const frameworks = (api.dataOf('master') as MasterData | null)?.frameworks.values() ?? []
  const tasks = [...frameworks].flatMap((framework) => [...framework.tasks.values()])
  return tasks.flatMap(({ taskId, state }) => (!isTerminal(state) && parseTaskId(taskId)?.app === app ? [taskId] : []))
}

/**
 * Finds the task that an action names: by its id or, if the name begins with a slash, by the id of an app that has
 * exactly one task. Without `framework`, the app is looked up in every Marathon.
 */
export function taskNamed(
  api: ActionApi,
  name: string,
  framework?: string,
): { task: string } | { problem: ActionRefusal } {
  if (!name.startsWith('/')) return { task: name }
  const app = canonicalPath(name)
  const marathons = api.scenario.frameworks.filter(({ kind }) => kind === 'marathon')
  const found = marathons.flatMap(({ id }) => {
    if (framework !== undefined && id !== framework) return []
    const data = schedulerData<MarathonData>(api, id)
    if (!data) return tasksAtMaster(api, app)
    const active = instancesOf(data, app).filter(isActive)
    return active.flatMap(({ task }) => task?.id ?? [])
  })
  const tasks = [...new Set(found)] // The master also lists the tasks of other Marathons.
  const [task] = tasks
  if (task === undefined) return { problem: refuse('appHasNoTask', { app }) }
  return tasks.length === 1 ? { task } : { problem: refuse('appHasManyTasks', { app, count: String(tasks.length) }) }
}

/** Wraps an action's definition so that it gets a task id, also if the action names the task by its app. */
export function acceptingAppIdAsTask<A extends Action & { readonly task: string; readonly framework?: unknown }>(
  definition: ActionDefinition<A>,
): ActionDefinition<A> {
  const resolveTask = (api: ActionApi, { task, framework }: A) =>
    taskNamed(api, task, typeof framework === 'string' ? framework : undefined)
  return {
    whyNot: (api, action) => {
      const found = resolveTask(api, action)
      return 'problem' in found ? found.problem : definition.whyNot(api, { ...action, ...found })
    },
    perform: (api, action) => definition.perform(api, { ...action, ...resolveTask(api, action) }),
  }
}

/** The actions that only Marathon has. */
export const MARATHON_ACTIONS = {
  submitApp: SEND_AS_REQUEST,
  updateApp: SEND_AS_REQUEST,
  submitGroup,
  cancelDeployment,
  scaleApp: ON_APP_OR_POD,
  restartApp: SEND_AS_REQUEST,
  destroyApp: ON_APP_OR_POD,
  resetDelay: SEND_AS_REQUEST,
  request: SEND_AS_REQUEST,
} satisfies Partial<ActionTable<ActionName>>

function killRefusal(api: ActionApi, { framework, task, scale }: ActionOf<'killTask'>): ActionRefusal | null {
  const name = parseTaskId(task) ?? parsePodTaskId(task)
  const instance = name ? schedulerData<MarathonData>(api, framework)?.store.instances.get(name.instance) : undefined
  const isPodContainer = instance?.task?.containers?.some(({ id }) => id === task)
  if (isPodContainer) return scale === true ? refuse('killAndScalePod', { task }) : null
  return instance?.task?.id === task ? null : refuse('noTask', { framework, task })
}

const ALWAYS_REFUSED: ActionDefinition<OnFramework> = {
  whyNot: (_, { framework }) => refuse('marathonManagesRoles', { framework }),
  perform: () => undefined,
}

/** Marathon's variants of the actions that other kinds of schedulers have too. */
export const MARATHON_CALLS: ActionTable<'killTask' | 'suppress' | 'revive' | 'reconcile'> = {
  killTask: {
    whyNot: (api, action) => notLeading(api, action) ?? killRefusal(api, action),
    perform: passToClient,
  },
  suppress: ALWAYS_REFUSED,
  revive: ALWAYS_REFUSED,
  reconcile: {
    whyNot: (api, action) => {
      const isRegistered = api.stateOf(currentScheduler(api, action.framework)) === 'leading.registered'
      return notLeading(api, action) ?? (isRegistered ? null : refuse('notRegistered', { framework: action.framework }))
    },
    perform: passToScheduler,
  },
}
