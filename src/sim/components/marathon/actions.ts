/**
 * Defines what the user can do to a Marathon in a scenario, such as `{ do: 'scaleApp', app: '/web', instances: 3 }`.
 * `whyNot` returns the reason why an action cannot be done now, or null. `perform` does it, mostly by passing it to the
 * simulated HTTP client, which turns it into a request to Marathon's REST API.
 */
import { type ActionRefusal, refuse } from '#model/errors/refusal.ts'
import { canonicalPath, isBelow } from '#model/marathon/ids.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import {
  currentScheduler,
  type OnFramework,
  restartingInstance,
  schedulerData,
  passToClient,
} from '../schedulerInstances.ts'
import { type MarathonData, deploymentsOf } from './data.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { podSpec } from './store.ts'

export function refuseUnlessLeading(api: ActionApi, { framework }: OnFramework): ActionRefusal | null {
  const state = api.stateOf(currentScheduler(api, framework))
  if (state?.startsWith('leading')) return null
  const isRestarting = state === 'abdicating' || restartingInstance(api, framework) !== undefined
  return isRestarting ? refuse('schedulerRestarting', { framework }) : refuse('schedulerDown', { framework })
}

const SEND_AS_REQUEST: ActionDefinition<OnFramework> = { whyNot: refuseUnlessLeading, perform: passToClient }

/** Scales or deletes an app. If the id is a pod's, sends the equivalent request to `/v2/pods`. */
const ON_APP_OR_POD: ActionDefinition<ActionOf<'scaleApp'> | ActionOf<'destroyApp'>> = {
  whyNot: refuseUnlessLeading,
  perform: (api, action) => {
    const { framework } = action
    const store = schedulerData<MarathonData>(api, framework)?.store
    const pod = store && podSpec(store, canonicalPath(action.app))?.app
    if (!pod) return passToClient(api, action)
    const change =
      action.do === 'scaleApp'
        ? { method: 'PUT', body: podJson({ ...pod, instances: action.instances }) }
        : { method: 'DELETE' }
    const isForcedByDefault = action.do === 'destroyApp'
    const query = { force: String(action.force ?? isForcedByDefault) }
    api.sendEvent('client', { type: 'request', framework, path: `/v2/pods${pod.id}`, query, ...change })
  },
}

/** Changes an existing group or creates a new one. The root group always exists. */
const submitGroup: ActionDefinition<ActionOf<'submitGroup'>> = {
  whyNot: refuseUnlessLeading,
  perform: (api, action) => {
    const id = canonicalPath(typeof action.group['id'] === 'string' ? action.group['id'] : '/')
    const store = schedulerData<MarathonData>(api, action.framework)?.store
    const exists =
      id === '/' || store?.groups.has(id) || [...(store?.apps.keys() ?? [])].some((app) => isBelow(app, id))
    passToClient(api, action, { isThere: exists }) // The client sends a PUT if the group exists, else a POST.
  },
}

function deploymentOf(api: ActionApi, { framework, app }: ActionOf<'cancelDeployment'>): string | undefined {
  const data = schedulerData<MarathonData>(api, framework)
  return data ? deploymentsOf(data, canonicalPath(app))[0] : undefined
}

const cancelDeployment: ActionDefinition<ActionOf<'cancelDeployment'>> = {
  whyNot: (api, action) =>
    refuseUnlessLeading(api, action) ??
    (deploymentOf(api, action) === undefined ? refuse('noDeployment', { app: canonicalPath(action.app) }) : null),
  perform: (api, action) => passToClient(api, action, { deployment: deploymentOf(api, action) }),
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
