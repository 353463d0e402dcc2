/**
 * The routes of Marathon's REST interface that are simulated as messages. A request is an event of Marathon's state
 * machine, named after its route (`POST /v2/apps`). The event runs a named effect, which calls the route's handler.
 * Source: docs/reference/marathon.md#rest-interface.
 */
import type { HttpRequest } from '#model/messages/marathonBodies.ts'
import type { Effects } from '../../kernel/definition.ts'
import { type MessageEvent, on } from '../../kernel/handlers.ts'
import * as apps from './apps.ts'
import type { MarathonApi } from './data.ts'
import * as bulk from './bulk.ts'
import * as groups from './groupRequests.ts'
import { getEvents, getInfo, type Request } from './http.ts'
import type { PodCode } from './podCode.ts'
import { deleteTask, deleteTasks, deleteTasksOfApp } from './taskKiller.ts'

/** `podCode` returns the code for pods. It is loaded on demand, so only the routes of pods may ask for it. */
type Handler = (api: MarathonApi, request: Request, podCode: () => PodCode) => void
type Route = readonly [effect: string, handler: Handler, ...routes: string[]]

function podRoute(effect: keyof PodCode['requests'], route: string): Route {
  return [effect, (api, request, podCode) => podCode().requests[effect](api, request), route]
}

const ROUTES: readonly Route[] = [
  ['getInfo', getInfo, 'GET /v2/info'],
  ['getEvents', getEvents, 'GET /v2/events'],
  ['postApp', apps.postApp, 'POST /v2/apps'],
  ['putApp', apps.putApp, 'PUT /v2/apps/{id}'],
  ['deleteApp', apps.deleteApp, 'DELETE /v2/apps/{id}'],
  ['restartApp', apps.restartApp, 'POST /v2/apps/{id}/restart'],
  ['deleteDelay', apps.deleteDelay, 'DELETE /v2/queue/{id}/delay'],
  ['deleteTask', deleteTask, 'DELETE /v2/apps/{id}/tasks/{taskId}'],
  ['putApps', bulk.putApps, 'PUT /v2/apps', 'PATCH /v2/apps'],
  ['patchApp', apps.patchApp, 'PATCH /v2/apps/{id}'],
  ['deleteTasksOfApp', deleteTasksOfApp, 'DELETE /v2/apps/{id}/tasks'],
  ['deleteTasks', deleteTasks, 'POST /v2/tasks/delete'],
  ['deleteDeployment', bulk.deleteDeployment, 'DELETE /v2/deployments/{id}'],
  ['changeGroup', groups.postOrPutGroup, 'POST /v2/groups', 'PUT /v2/groups'],
  ['deleteGroup', groups.deleteGroup, 'DELETE /v2/groups'],
  podRoute('postPod', 'POST /v2/pods'),
  podRoute('putPod', 'PUT /v2/pods/{id}'),
  podRoute('deletePod', 'DELETE /v2/pods/{id}'),
  podRoute('deletePodInstance', 'DELETE /v2/pods/{id}::instances/{instanceId}'),
  podRoute('deletePodInstances', 'DELETE /v2/pods/{id}::instances'),
  ['deleteLeader', bulk.deleteLeader, 'DELETE /v2/leader'],
]

/** For the state machine's `on` block: `{ 'POST /v2/apps': { actions: 'postApp' }, … }`. */
export const REQUEST_TRANSITIONS = Object.fromEntries(
  ROUTES.flatMap(([effect, , ...routes]) => routes.map((route) => [route, { actions: effect }])),
) as object // -- XState's types accept only literal action names

/** The effects that those transitions name: `{ postApp: …, … }`. */
export function requestEffects(podCode: () => PodCode): Effects<MarathonApi> {
  const entries = ROUTES.map(([effect, handler, ...routes]) => {
    const handle = (api: MarathonApi, { type, from = '', body }: MessageEvent<string, HttpRequest>) =>
      handler(api, { ...body, from, method: type.slice(0, type.indexOf(' ')) }, podCode)
    return [effect, on(routes, handle)] as const
  })
  return Object.fromEntries(entries)
}
