/**
 * Removes agents: unreachable, removed or gone. These are actions of a per-agent state machine, whose agent
 * `currentAgent` returns. A `write…` action writes the change to the registry; the matching `become…` action then
 * applies it, and finds the write's `eventFields` in its event. Source: master.cpp, markUnreachable, __removeSlave,
 * removeSlave, markGone.
 */
import { EPOCH_MS, NANOS_PER_MS } from '#base/units.ts'
import type { Effects } from '../../kernel/definition.ts'
import type { Received } from '../../kernel/handlers.ts'
import { durationText } from '../durationText.ts'
import type { AgentRecord, MasterApi, TaskRecord } from './data.ts'
import { agentMachineId, isPartitionAware, observerId } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { removeExecutorsOf } from './usage.ts'
import { rescindAllOn } from './maintenance.ts'
import { writeRegistry } from './registrar.ts'
import { markTaskUnreachable, frameworkOf } from './tasks.ts'
import { broadcastSlaveLost } from './frameworkMessages.ts'
import { endTaskAndNotify, sendTaskStatus } from './updates.ts'
import { currentAgentKey, currentAgent, currentSlaveId } from './agents.ts'
import { recordRemovedAgent } from './series.ts'

const REMOVED = 'REASON_SLAVE_REMOVED'
const MARKED_GONE = { message: 'Agent has been marked gone' }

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
  if (api.hasMachine(observerId(agent))) api.removeMachine(observerId(agent))
  for (const task of agent.tasks.values()) endTask(task)
  for (const frameworkId of agent.executors.keys()) removeExecutorsOf(api, agent, frameworkId)
  rescindAllOn(api, agent)
  recordRemovedAgent(api, agent)
  broadcastSlaveLost(api, agent.id)
}

/** Identifies the current agent in a registry write. `key` names the state machine to notify when it is written. */
const agentIds = (api: MasterApi) => ({ key: currentAgentKey(api), slaveId: currentSlaveId(api) })
const agentName = (api: MasterApi): string => api.data.agentNames.get(currentSlaveId(api)) ?? ''

function writeRemoval(api: MasterApi, cause: string): void {
  writeRegistry(api, { kind: 'remove', ...agentIds(api), eventFields: { cause } })
}

export function UnregisterSlaveMessage(api: MasterApi, event: Received<'master', 'UnregisterSlaveMessage'>): void {
  const { slaveId } = event.body
  const agent = api.data.agents.get(slaveId)
  if (agent && agent.name === event.from) api.sendEvent(agentMachineId(agent), event)
}

function endTaskAsGone(api: MasterApi, task: TaskRecord): void {
  const isAware = isPartitionAware(frameworkOf(api, task))
  const state = isAware ? 'TASK_GONE_BY_OPERATOR' : 'TASK_LOST'
  const reason = isAware ? 'REASON_SLAVE_REMOVED_BY_OPERATOR' : REMOVED
  endTaskAndNotify(api, task, { state, reason, ...MARKED_GONE })
}

export const DEPARTURE_EFFECTS = {
  writeUnreachable: (api, event) => {
    const { agentReregisterTimeoutMs } = api.scenario.master
    const cause =
      event.type === 'notBack'
        ? `agent did not reregister within ${durationText(agentReregisterTimeoutMs)} after disconnecting`
        : 'health check timed out'
    const eventFields = { atMs: api.now, cause }
    writeRegistry(api, { kind: 'markUnreachable', ...agentIds(api), name: agentName(api), atMs: api.now, eventFields })
  },
  writeGone: (api) => writeRegistry(api, { kind: 'markGone', ...agentIds(api), name: agentName(api), atMs: api.now }),
  /**
   * Called when an operator takes the agent's host down: the agent is shut down and removed at once, without a
   * timeout. Source: http.cpp, _startMaintenance.
   */
  takeDown: (api) => {
    const message = "Operator initiated 'Machine DOWN'"
    api.send(currentAgent(api).name, 'ShutdownMessage', { message })
    writeRemoval(api, message)
  },
  /** Tasks become TASK_UNREACHABLE, or TASK_LOST if their framework is not partition-aware. Source: __removeSlave. */
  becomeUnreachable: (api, event) => {
    const { data } = api
    const slaveId = currentSlaveId(api)
    const agent = data.agents.get(slaveId)
    const atMs = event['atMs'] as number
    data.recovered.delete(slaveId)
    data.unreachable.set(slaveId, { name: agentName(api), atMs })
    if (agent) removeAgent(api, agent, (task) => loseTask(api, task, event['cause'] as string, atMs))
    else broadcastSlaveLost(api, slaveId) // Known only from the registry: it never re-registered after a failover.
  },
  /**
   * Called when the registry is written: the operator has declared that the agent will never return. An agent that has
   * not re-registered since a failover stays in `recovered`, so that reconciliation of tasks on it gets no answer
   * (MESOS-9739). Source: markGone, __removeSlave.
   */
  becomeGone: (api) => {
    const { data } = api
    const slaveId = currentSlaveId(api)
    const agent = data.agents.get(slaveId)
    data.gone.add(slaveId)
    if (data.recovered.has(slaveId)) return
    data.draining.delete(slaveId)
    data.deactivated.delete(slaveId)
    if (agent) {
      api.send(agent.name, 'ShutdownMessage', MARKED_GONE)
      removeAgent(api, agent, (task) => endTaskAsGone(api, task))
      return
    }
    const wasUnreachable = data.unreachable.delete(slaveId)
    if (wasUnreachable)
      for (const framework of data.frameworks.values())
        for (const task of framework.unreachable.values()) if (task.slaveId === slaveId) endTaskAsGone(api, task)
  },
  /**
   * Called when the removal is written: the agent unregistered, or another one registered from its address. All tasks
   * are lost, also those of partition-aware frameworks.
   */
  becomeRemoved: (api, event) => {
    const { data } = api
    const agent = currentAgent(api)
    const message = `Agent ${agent.info.hostname} removed: ${event['cause'] as string}`
    data.draining.delete(agent.id)
    data.deactivated.delete(agent.id)
    const outcome = { state: 'TASK_LOST', reason: REMOVED, message }
    removeAgent(api, agent, (task) => endTaskAndNotify(api, task, outcome))
  },
  /** Shuts down an agent that was marked gone and registers again. */
  shutDown: (api, event) => api.send(event.from ?? '', 'ShutdownMessage', MARKED_GONE),
  writeRemoval: (api) => writeRemoval(api, 'the agent unregistered'),
  writeRemovalOfReplaced: (api) => writeRemoval(api, 'a new agent registered at the same address'),
} satisfies Effects<MasterApi>
