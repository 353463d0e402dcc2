/**
 * Re-registration of an agent with an id. `ReregisterSlaveMessage` passes the message to the master's state machine for
 * that agent (`machines/agent.ts`), whose actions are below; `agents.current…` returns their agent. By the agent's
 * state:
 * - Unreachable, removed or unknown: `writeReachable` and, once the registry is written, `readmit`.
 * - Recovered from the registry after a failover of the master: `readmit`.
 * - Disconnected: `reconcile`, `reconnect`, `activate` (unless an operator deactivated it), `sendDrainAndFrameworks`.
 * - Connected: `reconcile`, `sendDrainAndFrameworks`.
 * Source: master.cpp, reregisterSlave … ___reregisterSlave, __reregisterSlave, reconcileKnownSlave.
 */
import { pushTo } from '#base/collections.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { AgentInfo } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import type { MessageEvent, Received } from '../../kernel/handlers.ts'
import { resourceText, toResources, withReserved } from '../resourceText.ts'
import { latestHealthField } from '../seenStatuses.ts'
import type { AgentRecord, FrameworkRecord, MasterApi } from './data.ts'
import { agentMachineId, frameworkMachineId, observerId, taskKey, findAgentKey, pidOf } from './lookUp.ts'
import * as agents from './agents.ts'
import { callAllocator } from './calls.ts'
import { rejectIfDown } from './maintenance.ts'
import { writeRegistry } from './registrar.ts'
import { addFrameworkRecord } from './subscribe.ts'
import { addTask, forgetUnreachable } from './tasks.ts'
import { sendMasterStatus } from './updates.ts'
import { sendDrainConfig } from './draining.ts'
import { addExecutor, removeExecutor } from './usage.ts'

type AgentReport = MessageBodies['ReregisterSlaveMessage']

const REREGISTERED = 'REASON_SLAVE_REREGISTERED'

export function ReregisterSlaveMessage(api: MasterApi, event: Received<'master', 'ReregisterSlaveMessage'>): void {
  const { data } = api
  const { slave } = event.body
  const slaveId = slave.id ?? ''
  const name = event.from ?? ''
  if (slaveId === '' || rejectIfDown(api, name) || !agents.mayRegister(api, event.body)) return
  const registered = data.agents.get(slaveId)
  if (registered && registered.name !== name)
    return api.send(name, 'ShutdownMessage', { message: 'Agent attempted to reregister with different IP / hostname' })
  // The agent's state machine: the current one, one left from before it became unregistered, or a new one.
  const key = findAgentKey(api, slaveId) ?? agents.spawnAgent(api, name, slaveId)
  api.sendEvent(agentMachineId({ key }), { ...event, operatorState: operatorStateOf(api, slaveId) })
}

/** The state that an operator set for the agent, which it re-enters on re-registration; null for an active agent. */
export function operatorStateOf(api: MasterApi, slaveId: string): 'drained' | 'draining' | 'deactivated' | null {
  const { draining, deactivated } = api.data
  const drain = draining.get(slaveId)
  if (drain) return drain.state === 'DRAINED' ? 'drained' : 'draining'
  return deactivated.has(slaveId) ? 'deactivated' : null
}

/** Marks the agent as reachable in the registry. `readmit` then gets the `eventFields` in the event `written`. */
export function writeReachable(api: MasterApi, event: Received<'master', 'ReregisterSlaveMessage'>): void {
  const { body } = event
  const slaveId = agents.currentSlaveId(api)
  const name = event.from ?? ''
  const agent = { name, info: body.slave }
  const eventFields = { body, from: name, operatorState: operatorStateOf(api, slaveId) }
  writeRegistry(api, { kind: 'markReachable', key: agents.currentAgentKey(api), slaveId, agent, eventFields })
}

/**
 * Registers an agent that was unreachable, recovered or unknown, with everything that it reports. Frameworks that this
 * master does not know are created from the report, and added to the allocator last. Source: __reregisterSlave,
 * updateSlaveFrameworks.
 */
export function readmit(api: MasterApi, event: MessageEvent<'ReregisterSlaveMessage' | 'written', AgentReport>): void {
  const { data } = api
  const { body } = event
  const slaveId = agents.currentSlaveId(api)
  const name = event.from ?? ''
  // Schedulers get no updates if the agent merely returns after a failover of the master.
  const isRecovered = data.recovered.has(slaveId)
  if (!isRecovered) reportReturnedTasks(api, body, data.unreachable.has(slaveId))
  data.recovered.delete(slaveId)
  data.unreachable.delete(slaveId)
  const agent = agents.addAgentRecord(api, name, body)
  agent.reregisteredAt = api.now
  const newFrameworkIds = addUnknownFrameworks(api, body)
  addReportedTasks(api, agent, body, isRecovered ? null : REREGISTERED)
  forgetUnreachable(api, slaveId)
  agents.addAgentToAllocator(api, agent)
  sendDrainConfig(api, agent)
  sendReregistered(api, agent, /* reconciliations */ [])
  for (const { id } of body.frameworks) shutDownIfCompleted(api, agent, id)
  sendFrameworksToAgent(api, agent, body, newFrameworkIds)
  agents.watchAgent(api, agent)
}

/** Creates records of reported frameworks that are neither known nor completed, and returns their ids. */
function addUnknownFrameworks(api: MasterApi, body: AgentReport): string[] {
  const { frameworks, completedFrameworks } = api.data
  const unknown = body.frameworks.filter(({ id = '' }) => !frameworks.has(id) && !completedFrameworks.has(id))
  return unknown.map((info) => addFrameworkRecord(api, info.id ?? '', info).id)
}

/** Adds the reported tasks and executors, except those of completed frameworks. Each task gets the status `reason`. */
function addReportedTasks(api: MasterApi, agent: AgentRecord, body: AgentReport, reason: string | null): void {
  for (const executor of body.executorInfos) {
    const framework = api.data.frameworks.get(executor.frameworkId ?? '')
    if (framework) addExecutor(api, framework.id, agent, executor, roleOf(framework, executor.allocationInfo))
  }
  for (const task of body.tasks) {
    const framework = api.data.frameworks.get(task.frameworkId)
    if (!framework) continue
    addTask(api, framework, agent, {
      taskId: task.taskId,
      name: task.name,
      executorId: task.executorId,
      role: roleOf(framework, task.allocationInfo),
      resources: toResources(task.resources),
      state: task.state,
      reason,
      forwardedState: task.statusUpdateState,
      forwardedUuid: task.statusUpdateUuid,
      statuses: task.statuses ?? [],
    })
  }
}

/** Role that the task was launched in; if unknown, the framework's first role. */
function roleOf(framework: FrameworkRecord, allocation: { readonly role: string } | undefined): string {
  return allocation?.role ?? framework.info.roles[0] ?? '*'
}

/** Sends the states of returned tasks to connected schedulers. */
function reportReturnedTasks(api: MasterApi, { tasks }: AgentReport, wasUnreachable: boolean): void {
  for (const { taskId, slaveId, executorId, state, frameworkId, statuses } of tasks) {
    const framework = api.data.frameworks.get(frameworkId)
    const message = wasUnreachable ? 'Unreachable agent re-reregistered' : 'Unknown agent reregistered'
    const fields = { taskId, slaveId, executorId, state, reason: REREGISTERED, message, ...latestHealthField(statuses) }
    if (framework) sendMasterStatus(api, framework, fields)
  }
}

/** Shuts down a completed framework on the agent, which ignores this message unless it is registered first. */
function shutDownIfCompleted(api: MasterApi, agent: AgentRecord, frameworkId: string | undefined): void {
  if (frameworkId !== undefined && api.data.completedFrameworks.has(frameworkId))
    api.send(agent.name, 'ShutdownFrameworkMessage', { frameworkId })
}

type Reconciliations = MessageBodies['SlaveReregisteredMessage']['reconciliations']

function sendReregistered(api: MasterApi, agent: AgentRecord, reconciliations: Reconciliations): void {
  const body = { slaveId: agent.id, reconciliations, connection: agents.pingSettings(api) }
  api.send(agent.name, 'SlaveReregisteredMessage', body)
}

/**
 * Sends the frameworks' data to the agent, which answers with its pending updates. Frameworks that only the agent knew
 * (`newFrameworkIds`) are recovered instead.
 */
function sendFrameworksToAgent(api: MasterApi, agent: AgentRecord, body: AgentReport, newFrameworkIds: string[]): void {
  for (const { id = '' } of body.frameworks) {
    const framework = api.data.frameworks.get(id)
    if (!framework) continue
    const update = { frameworkId: id, pid: pidOf(framework), frameworkInfo: framework.info }
    if (newFrameworkIds.includes(id)) api.sendEvent(frameworkMachineId(framework), { type: 'recover' })
    else api.send(agent.name, 'UpdateFrameworkMessage', update)
  }
}

/**
 * Reconciles a registered agent, connected or not, with the master's records. Reported states are not applied and
 * unknown tasks are not added, because updates follow for both. Source: ___reregisterSlave, reconcileKnownSlave.
 */
export function reconcile(api: MasterApi, event: Received<'master', 'ReregisterSlaveMessage'>): void {
  const { body } = event
  const agent = agents.currentAgent(api)
  agent.reregisteredAt = api.now
  applyChangedInfo(api, agent, body.slave)
  sendReregistered(api, agent, missingTasks(api, agent, body))
  removeUnlistedExecutors(api, agent, body)
  resendKills(api, agent, body)
  for (const id of new Set(body.tasks.map(({ frameworkId }) => frameworkId))) shutDownIfCompleted(api, agent, id)
}

/** Sends drain configuration and frameworks. Called after the agent was activated again. */
export function sendDrainAndFrameworks(api: MasterApi, event: Received<'master', 'ReregisterSlaveMessage'>): void {
  const { body } = event
  const agent = agents.currentAgent(api)
  sendDrainConfig(api, agent)
  sendFrameworksToAgent(api, agent, body, addUnknownFrameworks(api, body))
}

/** Applies a changed SlaveInfo: writes it to the registry and updates the allocator. */
function applyChangedInfo(api: MasterApi, agent: AgentRecord, info: AgentInfo): void {
  if (JSON.stringify(info) === JSON.stringify(agent.info)) return
  agent.info = info
  agent.attributes = info.attributes
  agent.domain = info.domain
  agent.total = withReserved(toResources(info.resources), agent.reserved)
  api.data.changedAgents.add(agent.id)
  writeRegistry(api, { kind: 'updateSlave', slaveId: agent.id, agent: { name: agent.name, info } })
  callAllocator(api, 'updateSlave', { agent: agent.name, slaveInfo: info, total: resourceText(agent.total) })
}

/** Tasks that the agent does not list. It receives their ids and answers with an update for each, ended or not. */
function missingTasks(api: MasterApi, agent: AgentRecord, body: AgentReport): Reconciliations {
  const listed = new Set(body.tasks.map(({ frameworkId, taskId }) => taskKey(frameworkId, taskId)))
  const missing = new Map<string, string[]>()
  for (const task of agent.tasks.values()) {
    if (listed.has(taskKey(task.frameworkId, task.taskId))) continue
    pushTo(missing, task.frameworkId, task.taskId)
  }
  return [...missing].map(([frameworkId, taskIds]) => {
    const framework = api.data.frameworks.get(frameworkId)?.info
    return framework ? { frameworkId, taskIds, framework } : { frameworkId, taskIds }
  })
}

function removeUnlistedExecutors(api: MasterApi, agent: AgentRecord, body: AgentReport): void {
  const listed = new Set(body.executorInfos.map(({ frameworkId, executorId }) => `${frameworkId}/${executorId}`))
  for (const [frameworkId, executors] of agent.executors)
    for (const executorId of executors.keys())
      if (!listed.has(`${frameworkId}/${executorId}`)) removeExecutor(api, agent, frameworkId, executorId)
}

/** Repeats the kills of tasks that the agent still reports as alive. The kill policy is not stored. */
function resendKills(api: MasterApi, agent: AgentRecord, { tasks }: AgentReport): void {
  for (const { frameworkId, taskId, state } of tasks)
    if (!isTerminal(state) && agent.killed.get(frameworkId)?.has(taskId))
      api.send(agent.name, 'KillTaskMessage', { frameworkId, taskId })
}

export function reconnect(api: MasterApi): void {
  const agent = agents.currentAgent(api)
  api.link(agent.name)
  api.send(observerId(agent), 'reconnect', {})
}
