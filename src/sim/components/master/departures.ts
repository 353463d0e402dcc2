/**
 * Removes agents: unreachable, removed or gone. A `write…` function writes the change to the registry; the matching
 * `become…` function then applies it, and finds the write's `eventFields` fields in its event. They are actions of a per-agent
 * state machine, whose agent `ownAgent` returns. Source: master.cpp, markUnreachable, __removeSlave, removeSlave,
 * markGone.
 */
import { EPOCH_MS, NANOS_PER_MS } from '#base/units.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import { durationText } from '../durationText.ts'
import type { AgentRecord, MasterApi, TaskRecord } from './data.ts'
import { agentMachineId, isPartitionAware, observerOf } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { recordRemovedAgent } from './usage.ts'
import { rescindAllOn } from './maintenance.ts'
import { writeRegistry } from './registrar.ts'
import { markTaskUnreachable, frameworkOf, removeExecutorsOf } from './tasks.ts'
import { broadcastSlaveLost } from './frameworkMessages.ts'
import { endTaskAndNotify, sendTaskStatus } from './updates.ts'
import { ownAgentKey, ownAgent, ownSlaveId } from './agents.ts'

const REMOVED = 'REASON_SLAVE_REMOVED'
/** Resources of single tasks and executors are not returned to the allocator: it removes the agent as a whole. */
const SKIP_ALLOCATOR = true
const MARKED_GONE = { message: 'Agent has been marked gone' }

export function writeUnreachable(api: MasterApi, event: SimEvent): void {
  const slaveId = ownSlaveId(api)
  const name = api.data.agentNames.get(slaveId) ?? ''
  const { agentReregisterTimeoutMs } = api.scenario.master
  const cause =
    event.type === 'notBack'
      ? `agent did not reregister within ${durationText(agentReregisterTimeoutMs)} after disconnecting`
      : 'health check timed out'
  const eventFields = { atMs: api.now, cause }
  writeRegistry(api, { kind: 'markUnreachable', key: ownAgentKey(api), slaveId, name, atMs: api.now, eventFields })
}

/**
 * Called when the registry is written. Tasks become TASK_UNREACHABLE, or TASK_LOST for frameworks that are not
 * partition-aware. Source: __removeSlave.
 */
export function becomeUnreachable(api: MasterApi, event: SimEvent): void {
  const { data } = api
  const slaveId = ownSlaveId(api)
  const agent = data.agents.get(slaveId)
  const atMs = event['atMs'] as number
  data.recovered.delete(slaveId)
  data.unreachable.set(slaveId, { name: data.agentNames.get(slaveId) ?? '', atMs })
  if (agent) removeAgent(api, agent, (task) => loseTask(api, task, event['cause'] as string, atMs))
  else broadcastSlaveLost(api, slaveId)
}

/**
 * Reports a task as lost or unreachable. This includes ended tasks with an unacknowledged update, whose record keeps
 * its final state.
 */
function loseTask(api: MasterApi, task: TaskRecord, message: string, atMs: number): void {
  const state = isPartitionAware(frameworkOf(api, task)) ? 'TASK_UNREACHABLE' : 'TASK_LOST'
  markTaskUnreachable(api, task, state, REMOVED)
  sendTaskStatus(api, task, { state, reason: REMOVED, message, unreachableTime: (EPOCH_MS + atMs) * NANOS_PER_MS })
}

/** Removes a registered agent with its executors and offers. The allocator releases all resources held there. */
function removeAgent(api: MasterApi, agent: AgentRecord, endTask: (task: TaskRecord) => void): void {
  const { data } = api
  callAllocator(api, 'removeSlave', { agent: agent.name })
  data.agents.delete(agent.id)
  agent.registered = false
  if (data.agentsByName.get(agent.name) === agent) data.agentsByName.delete(agent.name)
  api.unlink(agent.name)
  if (api.hasMachine(observerOf(agent))) api.removeMachine(observerOf(agent))
  for (const task of agent.tasks.values()) endTask(task)
  for (const frameworkId of agent.executors.keys()) removeExecutorsOf(api, agent, frameworkId, SKIP_ALLOCATOR)
  rescindAllOn(api, agent)
  recordRemovedAgent(api, agent)
  broadcastSlaveLost(api, agent.id)
}

/**
 * Called when an operator takes the agent's host down: the agent is shut down and removed at once, without a
 * timeout. Source: http.cpp, _startMaintenance.
 */
export function takeDown(api: MasterApi): void {
  const message = "Operator initiated 'Machine DOWN'"
  api.send(ownAgent(api).name, 'ShutdownMessage', { message })
  writeRemoval(api, message)
}

export function writeRemoval(api: MasterApi, cause: string): void {
  writeRegistry(api, { kind: 'remove', key: ownAgentKey(api), slaveId: ownSlaveId(api), eventFields: { cause } })
}

/**
 * Called when the removal is written: the agent unregistered, or another one registered from its address. All tasks are
 * lost, also those of partition-aware frameworks.
 */
export function becomeRemoved(api: MasterApi, event: SimEvent): void {
  const { data } = api
  const agent = ownAgent(api)
  const message = `Agent ${agent.info.hostname} removed: ${event['cause'] as string}`
  data.draining.delete(agent.id)
  data.deactivated.delete(agent.id)
  const outcome = { state: 'TASK_LOST', reason: REMOVED, message }
  removeAgent(api, agent, (task) => endTaskAndNotify(api, task, outcome, SKIP_ALLOCATOR))
}

export function UnregisterSlaveMessage(api: MasterApi, event: Received<'master', 'UnregisterSlaveMessage'>): void {
  const { slaveId } = event.body
  const agent = api.data.agents.get(slaveId)
  if (agent && agent.name === event.from) api.sendEvent(agentMachineId(agent), event)
}

export function writeGoneToRegistry(api: MasterApi): void {
  const slaveId = ownSlaveId(api)
  const name = api.data.agentNames.get(slaveId) ?? ''
  writeRegistry(api, { kind: 'markGone', key: ownAgentKey(api), slaveId, name, atMs: api.now })
}

/**
 * Called when the registry is written: the operator has declared that the agent will never return. An agent that has
 * not re-registered since a failover stays in `recovered`, so that reconciliation of tasks on it gets no answer
 * (MESOS-9739). Source: markGone, __removeSlave.
 */
export function becomeGone(api: MasterApi): void {
  const { data } = api
  const slaveId = ownSlaveId(api)
  const agent = data.agents.get(slaveId)
  data.gone.add(slaveId)
  if (data.recovered.has(slaveId)) return
  data.draining.delete(slaveId)
  data.deactivated.delete(slaveId)
  if (agent) {
    api.send(agent.name, 'ShutdownMessage', MARKED_GONE)
    removeAgent(api, agent, (task) => tellTaskGone(api, task))
  } else if (data.unreachable.delete(slaveId))
    for (const framework of data.frameworks.values())
      for (const task of framework.unreachable.values()) if (task.slaveId === slaveId) tellTaskGone(api, task)
}

function tellTaskGone(api: MasterApi, task: TaskRecord): void {
  const isAware = isPartitionAware(frameworkOf(api, task))
  const state = isAware ? 'TASK_GONE_BY_OPERATOR' : 'TASK_LOST'
  const reason = isAware ? 'REASON_SLAVE_REMOVED_BY_OPERATOR' : REMOVED
  endTaskAndNotify(api, task, { state, reason, ...MARKED_GONE }, SKIP_ALLOCATOR)
}

/** Shuts down an agent that was marked gone and registers again. */
export function shutDown(api: MasterApi, event: SimEvent): void {
  api.send(event.from ?? '', 'ShutdownMessage', MARKED_GONE)
}
