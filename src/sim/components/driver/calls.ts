/** Turns v0 scheduler driver methods into calls to the master. Source: docs/reference/mesos.md#driver-methods. */
import { assert } from '#base/assert.ts'
import { secondsAt } from '#base/units.ts'
import type { Operation, TaskInfo, TaskStatus } from '#model/messages/objects.ts'
import type { Effects } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import { MASTER } from '../detector.ts'
import { callBack, type DriverApi, on } from './data.ts'
import { forgetOffer, savedOffer } from './savedOffers.ts'
import { frameworkIdOf, sendUpdateFramework } from './subscription.ts'

/** `launchTasks` is `acceptOffers` with one LAUNCH. */
function operationsOf({ body }: Received<'driver', 'acceptOffers' | 'launchTasks'>): readonly Operation[] {
  return 'operations' in body ? body.operations : [{ type: 'LAUNCH', taskInfos: body.tasks }]
}

/** Tasks of a LAUNCH. The driver does not read the tasks of a LAUNCH_GROUP. Source: sched.cpp, acceptOffers. */
function launchedBy(operation: Operation): readonly TaskInfo[] {
  return operation.type === 'LAUNCH' ? operation.taskInfos : []
}

/** Adds the framework id to executors without one. */
function withFrameworkId(operation: Operation, frameworkId: string): Operation {
  if (operation.type !== 'LAUNCH') return operation
  const taskInfos = operation.taskInfos.map((task) =>
    task.executor && task.executor.frameworkId === undefined
      ? { ...task, executor: { ...task.executor, frameworkId } }
      : task,
  )
  return { ...operation, taskInfos }
}

function accept(api: DriverApi, event: Received<'driver', 'acceptOffers' | 'launchTasks'>): void {
  const call = event.body
  const frameworkId = frameworkIdOf(api)
  const operations = operationsOf(event).map((operation) => withFrameworkId(operation, frameworkId))
  // Remembers the addresses of the agents that get tasks, for `sendMessage`.
  const slaves = new Set(operations.flatMap(launchedBy).map(({ slaveId }) => slaveId))
  for (const offerId of call.offerIds) {
    const saved = savedOffer(api.data.savedOffers, offerId)
    if (saved && slaves.has(saved.slaveId)) api.data.savedAgents.set(saved.slaveId, saved.pid)
  }
  api.send(MASTER, 'ACCEPT', { frameworkId, offerIds: call.offerIds, operations, filters: call.filters ?? {} })
}

/**
 * Answers a launch without a connection to the master: reports each task as never started, without an agent. Source:
 * sched.cpp, acceptOffers.
 */
function reportLaunchDropped(api: DriverApi, event: Received<'driver', 'acceptOffers' | 'launchTasks'>): void {
  const partitionAware = api.data.info.capabilities.includes('PARTITION_AWARE')
  const tasks = operationsOf(event).flatMap(launchedBy)
  for (const { taskId } of tasks) {
    const status: TaskStatus = {
      taskId,
      state: partitionAware ? 'TASK_DROPPED' : 'TASK_LOST',
      message: 'Master disconnected',
      source: 'SOURCE_MASTER',
      reason: 'REASON_MASTER_DISCONNECTED',
      timestamp: secondsAt(api.now),
    }
    callBack(api, 'statusUpdate', { status })
  }
}

/** Roles of a call; an empty list means all roles of the framework. */
function rolesIn(api: DriverApi, { roles }: { readonly roles: readonly string[] }): readonly string[] {
  return roles.length === 0 ? api.data.info.roles : roles
}

function setSuppressedRoles(api: DriverApi, suppressed: readonly string[]): void {
  api.data.suppressedRoles = suppressed
  if (api.stateOf(api.id) !== 'running.connected') api.data.updateAfterRegistration = true
}

/** Stores the arguments of `updateFramework`, keeping the framework's id, and marks them as not yet sent. */
function storeFrameworkUpdate(api: DriverApi, event: Received<'driver', 'updateFramework'>): void {
  const { frameworkInfo, suppressedRoles } = event.body
  const { id } = api.data.info
  api.data.info = id === undefined ? frameworkInfo : { ...frameworkInfo, id }
  api.data.suppressedRoles = suppressedRoles
  api.data.updateAfterRegistration = true
}

/** An update without a uuid or an agent is not acknowledged, because nobody waits for that. */
function acknowledge(api: DriverApi, status: TaskStatus): void {
  const { taskId, slaveId, uuid } = status
  if (slaveId === undefined || uuid === undefined) return
  api.send(MASTER, 'ACKNOWLEDGE', { frameworkId: frameworkIdOf(api), slaveId, taskId, uuid })
}

export const CALL_EFFECTS = {
  accept: on(['acceptOffers', 'launchTasks'], accept),
  reportLaunchDropped: on(['acceptOffers', 'launchTasks'], reportLaunchDropped),
  decline: on('declineOffer', (api, { body: { offerId, filters } }) => {
    api.send(MASTER, 'DECLINE', { frameworkId: frameworkIdOf(api), offerIds: [offerId], filters: filters ?? {} })
  }),
  forgetOffers: on(['acceptOffers', 'declineOffer', 'launchTasks'], ({ data }, event) => {
    if (event.type === 'declineOffer') forgetOffer(data.savedOffers, event.body.offerId)
    else for (const id of event.body.offerIds) forgetOffer(data.savedOffers, id)
  }),
  revive: on('reviveOffers', (api, { body: { roles } }) => {
    api.send(MASTER, 'REVIVE', { frameworkId: frameworkIdOf(api), roles })
  }),
  suppress: on('suppressOffers', (api, { body: { roles } }) => {
    api.send(MASTER, 'SUPPRESS', { frameworkId: frameworkIdOf(api), roles })
  }),
  noteRevived: on('reviveOffers', (api, { body }) => {
    const suppressed = api.data.suppressedRoles.filter((role) => !rolesIn(api, body).includes(role))
    setSuppressedRoles(api, suppressed)
  }),
  noteSuppressed: on('suppressOffers', (api, { body }) => {
    setSuppressedRoles(api, [...new Set([...api.data.suppressedRoles, ...rolesIn(api, body)])])
  }),
  /** The call contains only the task's id: no agent, no kill policy. Source: sched.cpp, killTask. */
  kill: on('killTask', (api, { body: { taskId } }) => {
    api.send(MASTER, 'KILL', { frameworkId: frameworkIdOf(api), taskId })
  }),
  reconcile: on('reconcileTasks', (api, { body: { statuses } }) => {
    const tasks = statuses.map(({ taskId, slaveId }) => (slaveId === undefined ? { taskId } : { taskId, slaveId }))
    api.send(MASTER, 'RECONCILE', { frameworkId: frameworkIdOf(api), tasks })
  }),
  request: on('requestResources', (api, { body: { requests } }) => {
    api.send(MASTER, 'REQUEST', { frameworkId: frameworkIdOf(api), requests })
  }),
  /** Sends directly to the agent if `accept` saved its address, else through the master. Source: sched.cpp. */
  sendMessage: on('sendFrameworkMessage', (api, event) => {
    const { executorId, slaveId, data } = event.body
    const frameworkId = frameworkIdOf(api)
    const pid = api.data.savedAgents.get(slaveId)
    if (pid === undefined) api.send(MASTER, 'MESSAGE', { frameworkId, slaveId, executorId, data })
    else api.send(pid, 'FrameworkToExecutorMessage', { slaveId, frameworkId, executorId, data })
  }),
  storeFrameworkUpdate: on('updateFramework', storeFrameworkUpdate),
  updateFramework: on('updateFramework', (api, event) => {
    storeFrameworkUpdate(api, event)
    sendUpdateFramework(api)
  }),
  /** Called when the callback has returned and the driver still runs. Source: sched.cpp, statusUpdate. */
  acknowledgeImplicitly: (api, event) => {
    if (api.data.input.implicitAcknowledgements) acknowledge(api, event['status'] as TaskStatus)
  },
  /** Throws if the driver acknowledges too. Mesos aborts the process of such a scheduler. Source: sched.cpp. */
  acknowledgeExplicitly: on('acknowledgeStatusUpdate', (api, { body }) => {
    assert(!api.data.input.implicitAcknowledgements, `${api.data.input.scheduler} lets its driver acknowledge`)
    acknowledge(api, body.status)
  }),
} satisfies Effects<DriverApi>
