/**
 * The master runs a child state machine for each framework, agent and task, with an id such as `master/agent:KEY`.
 * These helpers build those ids and read the machines' states. A key is a name, with `~` and a suffix if it was taken.
 */
import type { SimEvent } from '../../kernel/definition.ts'
import type { MasterApi, FrameworkRecord, AgentRecord } from './data.ts'
import type { AgentContext } from './machines/agent.ts'

/** Key for maps of tasks, whose ids are unique only within a framework. It is not the key of the task's machine. */
export function taskKey(frameworkId: string, taskId: string): string {
  return `${frameworkId}/${taskId}`
}

export const frameworkMachineId = (framework: { readonly key: string }): string => `master/framework:${framework.key}`
export const agentMachineId = (agent: { readonly key: string }): string => `master/agent:${agent.key}`
export const taskMachineId = (task: { readonly key: string }): string => `master/task:${task.key}`
export const observerId = (agent: { readonly name: string }): string => `observer:${agent.name}`

/** The first key that no machine of this kind has: `wanted`, `wanted~qualifier`, `wanted~qualifier~3`, and so on. */
export function unusedMachineKey(api: MasterApi, kind: string, wanted: string, qualifier: string): string {
  let key = wanted
  for (let n = 2; api.hasMachine(`master/${kind}:${key}`); n += 1)
    key = n === 2 ? `${wanted}~${qualifier}` : `${wanted}~${qualifier}~${n}`
  return key
}

/** State of the framework's machine. The reference is cached, because every offer and every call reads it. */
function frameworkState(api: MasterApi, framework: FrameworkRecord): string {
  if (framework.machine === null || framework.machine.gone)
    framework.machine = api.machine(frameworkMachineId(framework))
  return framework.machine?.state.value ?? ''
}

function agentState(api: MasterApi, agent: AgentRecord): string {
  if (agent.machine === null || agent.machine.gone) agent.machine = api.machine(agentMachineId(agent))
  return agent.machine?.state.value ?? ''
}

export function isConnected(api: MasterApi, framework: FrameworkRecord): boolean {
  return frameworkState(api, framework).startsWith('connected')
}

export function isActive(api: MasterApi, framework: FrameworkRecord): boolean {
  return frameworkState(api, framework) === 'connected.active'
}

/** Whether the agent is registered and its link is not broken. */
export function isAgentConnected(api: MasterApi, agent: AgentRecord): boolean {
  return agentState(api, agent).startsWith('registered.connected')
}

/** Whether the agent may be offered. */
export function isAgentActive(api: MasterApi, agent: AgentRecord): boolean {
  return agentState(api, agent) === 'registered.connected.active'
}

/** Key of the agent's state machine. Undefined if it has none, or if a later agent of that name has taken the key. */
export function findAgentKey(api: MasterApi, slaveId: string): string | undefined {
  const key = api.data.agentKeys.get(slaveId)
  if (key === undefined) return undefined
  const owner = api.contextOf(agentMachineId({ key })) as AgentContext | null
  return owner?.id === slaveId ? key : undefined
}

/** Sends an event to the state machine of an agent, which need not be registered. */
export function sendToAgentMachine(api: MasterApi, slaveId: string, event: SimEvent): void {
  const key = findAgentKey(api, slaveId)
  if (key !== undefined) api.sendEvent(agentMachineId({ key }), event)
}

/** The part of an agent's or framework's id after the id of its master: `S3` for `MASTER-S3`. */
export const idSuffix = (id: string): string => id.slice(id.lastIndexOf('-') + 1)

/** The scheduler's address for agents. An HTTP scheduler has none: its messages pass through the master. */
export const pidOf = ({ v1, pid }: FrameworkRecord): string => (v1 ? '' : pid)

export function isPartitionAware(framework: FrameworkRecord): boolean {
  return framework.info.capabilities.includes('PARTITION_AWARE')
}
