/**
 * The master runs a child state machine for each framework, agent and task, with an id such as `master/agent:KEY`.
 * These helpers build those ids, read the machines' states, and find agents and offers.
 */
import { valueAt, windowValues } from '#base/window.ts'
import type { Resources } from '#model/resources.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { sumResources } from '../resourceText.ts'
import type { MasterApi, FrameworkRecord, AgentRecord, OfferRecord, MasterData } from './data.ts'
import type { AgentContext } from './machines/agent.ts'

/** Key of a task: task ids are unique only within a framework. */
export function taskKey(frameworkId: string, taskId: string): string {
  return `${frameworkId}/${taskId}`
}

export const frameworkMachineId = (framework: { readonly key: string }): string => `master/framework:${framework.key}`
export const agentMachineId = (agent: { readonly key: string }): string => `master/agent:${agent.key}`
export const taskMachineId = (task: { readonly key: string }): string => `master/task:${task.key}`
export const observerOf = (agent: { readonly name: string }): string => `observer:${agent.name}`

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

/** Finds a registered agent. As a fast path, it first tries the agent at this index of the last offer callback. */
export function findOfferedAgent(data: MasterData, index: number, name: string): AgentRecord | undefined {
  const guess = data.lastOfferedAgents[index]
  if (guess?.registered && guess.name === name) return guess
  const agent = data.agentsByName.get(name)
  if (agent && index <= data.lastOfferedAgents.length) data.lastOfferedAgents[index] = agent // Leaves no holes.
  return agent
}

/** Key of the agent's state machine, or undefined: its name, or `NAME~S3` if another agent had that name. */
export function agentKey(api: MasterApi, name: string, slaveId: string): string | undefined {
  const idOf = (key: string) => (api.contextOf(agentMachineId({ key })) as AgentContext | null)?.id
  return [name, `${name}~${idSuffix(slaveId)}`].find((key) => idOf(key) === slaveId)
}

/** Sends an event to the state machine of an agent, which need not be registered. */
export function sendToAgentMachine(api: MasterApi, slaveId: string, event: SimEvent): void {
  const key = agentKey(api, api.data.agentNames.get(slaveId) ?? '', slaveId)
  if (key !== undefined) api.sendEvent(agentMachineId({ key }), event)
}

/** The part of an agent's or framework's id after the id of its master: `S3` for `MASTER-S3`. */
export const idSuffix = (id: string): string => id.slice(id.lastIndexOf('-') + 1)

/** Outstanding offer by id, or undefined. As a fast path, it first tries the offer after the one last found. */
export function findOffer(data: MasterData, id: string): OfferRecord | undefined {
  const guess = valueAt(data.offers, data.lastFoundOfferNumber + 1)
  const offer = guess?.id === id ? guess : valueAt(data.offers, numberAtEnd(id))
  if (offer?.id !== id) return undefined // Another master's offer may have the same number.
  data.lastFoundOfferNumber = offer.number
  return offer
}

const CHAR_CODE_OF_ZERO = 48

/** Number at the end of an id: 17 for `…-O17`. */
function numberAtEnd(id: string): number {
  let number = 0
  let place = 1
  for (let k = id.length - 1; k >= 0; k -= 1) {
    const digit = id.charCodeAt(k) - CHAR_CODE_OF_ZERO
    if (digit < 0 || digit > 9) break
    number += digit * place
    place *= 10
  }
  return number
}

/** Offers of an agent, oldest first. */
export function offersOn({ offer, furtherOffers }: AgentRecord): OfferRecord[] {
  if (offer === null) return []
  return furtherOffers === null ? [offer] : [offer, ...furtherOffers]
}

/** An agent mostly has one offer, so only a second one allocates the list `furtherOffers`. */
export function putOffer(agent: AgentRecord, offer: OfferRecord): void {
  if (agent.offer === null) agent.offer = offer
  else if (agent.furtherOffers === null) agent.furtherOffers = [offer]
  else agent.furtherOffers.push(offer)
}

export function dropOffer(agent: AgentRecord, offer: OfferRecord): void {
  const rest = agent.furtherOffers?.filter((other) => other !== offer)
  if (agent.offer === offer) agent.offer = rest?.shift() ?? null
  agent.furtherOffers = rest?.length ? rest : null
}

export function offeredOn(agent: AgentRecord): Resources {
  return sumResources(offersOn(agent).map(({ resources }) => resources))
}

/** Offers of a framework, oldest first. */
export function offersOf(data: MasterData, framework: FrameworkRecord): OfferRecord[] {
  if (framework.offers === 0) return []
  return windowValues(data.offers).filter((offer) => offer.framework === framework)
}

/** The scheduler's address for agents. An HTTP scheduler has none: its messages pass through the master. */
export const pidOf = ({ v1, pid }: FrameworkRecord): string => (v1 ? '' : pid)

export function isPartitionAware(framework: FrameworkRecord): boolean {
  return framework.info.capabilities.includes('PARTITION_AWARE')
}

/** The first key that no machine of this kind has: `wanted`, `wanted~qualifier`, `wanted~qualifier~3`, and so on. */
export function unusedMachineKey(api: MasterApi, kind: string, wanted: string, qualifier: string): string {
  let key = wanted
  for (let n = 2; api.hasMachine(`master/${kind}:${key}`); n += 1)
    key = n === 2 ? `${wanted}~${qualifier}` : `${wanted}~${qualifier}~${n}`
  return key
}
