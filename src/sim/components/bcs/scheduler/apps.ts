/**
 * The BCS scheduler's handlers for users' requests and Mesos' status updates. An application (a “process” in the HTTP
 * API) runs one taskgroup per instance. A transaction is a queued job, such as a launch that waits for offers.
 * Source: docs/reference/bcs.md#scheduler-states, #reschedule.
 */
import type { AnswerStatus } from '#model/messages/marathon.ts'
import { parseProcess } from '#model/bcs/process.ts'
import { processIdOf } from '#model/bcs/processIds.ts'
import type { HttpAnswer, HttpRequest } from '#model/messages/marathonBodies.ts'
import type { SimEvent } from '../../../kernel/definition.ts'
import type { MessageEvent, Received } from '../../../kernel/handlers.ts'
import { sendAcknowledge, sendCall } from '../../driver/v1.ts'
import {
  type App,
  appMachineId,
  type BcsApi,
  groupMachineId,
  taskgroupsOfApp,
  ownGroup,
  type Taskgroup,
} from './data.ts'
import * as calls from './calls.ts'
import { recordAppPresence, recordAppState, updateAppStatus } from './appPoint.ts'
import { isFinalStatus, bcsStatusOf, worstStatus } from './status.ts'
import { recordUnusableAgents, openTransaction, stopApp } from './transactions.ts'

type HttpEvent = MessageEvent<string, HttpRequest>

/** Age at which a taskgroup's count of reschedules is reset to 0. */
const RESCHEDULE_RESET_MS = 1_800_000
const SILENCE_CHECK_MS = 1_200_000
/** Time without updates after which the next check marks a taskgroup as lost. */
const SILENCE_MS = 720_000

/** `POST /processes` with a user's document. The response to an invalid document lists all its errors. */
export function submitProcess(api: BcsApi, event: HttpEvent): void {
  const parsed = parseProcess(event.body.body)
  if (!parsed.ok) return respond(api, event, '400', { message: 'the document is refused', details: parsed.error })
  const { name, instance: instanceCount } = parsed.value
  const id = processIdOf(api.scenario, api.data.framework, event.body.body) ?? name
  if (api.data.store.apps.has(id)) return respond(api, event, '409', { message: `${name} is there already` })
  respond(api, event, '201', { name })
  const newApp: App = {
    spec: { ...parsed.value, id },
    status: 'staging',
    stopping: false,
    gaveUp: false,
    unusableAgents: {},
  }
  api.data.store.apps.set(id, newApp)
  recordAppPresence(api, id, 'present')
  openTransaction(api, {
    kind: 'launch',
    app: id,
    indexesToLaunch: Array.from({ length: instanceCount }, (_, index) => index),
  })
  api.spawn('bcs/app', appMachineId(api, id), { id })
  recordUnusableAgents(api, newApp)
}

function respond(api: BcsApi, event: HttpEvent, status: AnswerStatus, body: unknown): void {
  const { path } = event.body
  const [method = ''] = event.type.split(' ') // The type is a route, such as `POST /processes`.
  const response: HttpAnswer = { request: `${method} ${path}`, body }
  if (event.from !== undefined) api.send(event.from, status, response)
}

/** The application in the request's path. Answers the request and returns null if it is unknown or being stopped. */
function findAppOrReject(api: BcsApi, event: HttpEvent): App | null {
  const name = event.body.path.split('/')[2] ?? '' // The path begins with `/processes/NAME`.
  const app = api.data.store.apps.get(name)
  if (!app) respond(api, event, '404', { message: `there is no process ${name}` })
  else if (app.stopping) respond(api, event, '409', { message: `${name} is being stopped` })
  return app && !app.stopping ? app : null
}

export function stopProcess(api: BcsApi, event: HttpEvent): void {
  const app = findAppOrReject(api, event)
  if (!app) return
  respond(api, event, '200', { name: app.spec.name })
  stopApp(api, app)
}

/** Sends RELOAD or RESTART to every running taskgroup. */
export function reloadOrRestart(api: BcsApi, event: HttpEvent): void {
  const app = findAppOrReject(api, event)
  if (!app) return
  respond(api, event, '200', { name: app.spec.name })
  const data = event.type.endsWith('reload') ? 'RELOAD' : 'RESTART'
  for (const { id, slaveId, status } of taskgroupsOfApp(api.data, app.spec.id))
    if (!isFinalStatus(status)) sendCall(api, 'MESSAGE', { agentId: slaveId, executorId: id, data })
}

/** Shuts down the whole taskgroup of a task. */
export function killTask(api: BcsApi, event: SimEvent): void {
  const group = groupOf(api, event['task'] as string)
  if (group) calls.shutdown(api, group, 'user')
}

export function groupOf(api: BcsApi, task: string): Taskgroup | undefined {
  return [...api.data.store.groups.values()].find(({ tasks }) => tasks.has(task))
}

/** Acknowledges a status update, then handles it. */
export function onStatusUpdate(api: BcsApi, event: Received<'driver', 'UPDATE'>): void {
  const { taskId, state, reason, agentId, uuid } = event.body.status
  sendAcknowledge(api, taskId, agentId, uuid)
  const group = groupOf(api, taskId)
  const { framework } = api.data
  const agent = group?.agent ?? ''
  api.recordTask({ framework, task: taskId, agent, state, seenBy: 'scheduler', reason: reason ?? null })
  const newStatus = bcsStatusOf(state)
  const oldStatus = group?.tasks.get(taskId)
  if (!group || !oldStatus || newStatus === null) return
  group.lastUpdateAt = api.now
  if (!isFinalStatus(oldStatus)) group.tasks.set(taskId, newStatus)
  updateGroupStatus(api, group)
}

function updateGroupStatus(api: BcsApi, group: Taskgroup): void {
  const worst = worstStatus([...group.tasks.values()])
  if (worst !== group.status) api.sendEvent(groupMachineId(api, group.id), { type: worst })
  else recordAppState(api, group.app)
}

/** Called when a taskgroup's state machine enters a state. Its states and events are named after the statuses. */
export function storeGroupStatus(api: BcsApi): void {
  const group = ownGroup(api)
  group.status = api.stateOf(api.id) as Taskgroup['status']
  updateAppStatus(api, group.app)
}

/**
 * Reschedules a taskgroup if its restart policy is one of `policies`. The real BCS logs the policy's delay but does not
 * wait; a scenario reproduces that with `asImplemented`. Source: docs/reference/bcs.md#reschedule.
 */
export function reschedule(api: BcsApi, policies: readonly string[]): void {
  const group = ownGroup(api)
  const app = api.data.store.apps.get(group.app)
  if (!app || app.stopping || group.replaced) return
  const { policy, interval, backoff, maxtimes } = app.spec.restartPolicy
  if (api.now - group.launchedAt >= RESCHEDULE_RESET_MS) group.rescheduleCount = 0
  if (!policies.includes(policy)) return
  if (maxtimes > 0 && group.rescheduleCount >= maxtimes) {
    group.isOutOfRestarts = true
    return recordAppState(api, group.app)
  }
  const delayMs = api.data.spec.asImplemented ? 0 : (interval + group.rescheduleCount * backoff) * 1000
  group.replaced = true
  openTransaction(api, {
    kind: 'reschedule',
    app: group.app,
    indexesToLaunch: [group.index],
    delayMs,
    replaces: group.id,
  })
  updateAppStatus(api, group.app)
}

export const expectsUpdates = ({ status }: Taskgroup): boolean => status === 'running' || status === 'starting'

/** Marks the tasks of executors without recent updates as lost. */
export function loseSilentTaskgroups(api: BcsApi): void {
  for (const group of api.data.store.groups.values()) {
    if (!expectsUpdates(group) || api.now - group.lastUpdateAt < SILENCE_MS) continue
    for (const [task, state] of group.tasks) if (!isFinalStatus(state)) group.tasks.set(task, 'lost')
    updateGroupStatus(api, group)
  }
  armSilentTaskgroupCheck(api)
}

export function armSilentTaskgroupCheck(api: BcsApi): void {
  api.startTimer('silenceCheck', SILENCE_CHECK_MS, { type: 'silenceCheck' }, { isBackground: true })
}
