/**
 * Activates, deactivates and drains agents. An operator's request takes three steps:
 * 1. The master writes the request to the registry.
 * 2. `applyWrittenOperation` updates `data.deactivated` and `data.draining`, and sends an event to the state machine
 *   that the master runs for this agent (`machines/agent.ts`).
 * 3. That machine runs the effects below. In them, `currentAgent` is the agent that the machine belongs to.
 */
import { NANOS_PER_MS } from '#base/units.ts'
import type { Effects } from '../../kernel/definition.ts'
import type { AgentRecord, MasterApi } from './data.ts'
import { callAllocator } from './calls.ts'
import { writeRegistry } from './registrar.ts'
import { checkDrained } from './tasks.ts'
import { currentAgent, currentAgentKey } from './agents.ts'

export const DRAIN_EFFECTS = {
  activate: (api) => {
    const agent = currentAgent(api)
    callAllocator(api, 'activateSlave', { agent: agent.name })
    api.data.changedAgents.add(agent.id)
  },
  deactivate: (api) => {
    const agent = currentAgent(api)
    callAllocator(api, 'deactivateSlave', { agent: agent.name })
    api.data.changedAgents.add(agent.id)
  },
  startDraining: (api) => {
    const agent = currentAgent(api)
    sendDrainConfig(api, agent)
    checkDrained(api, agent)
  },
  finishDraining: (api) => {
    const agent = currentAgent(api)
    const request = api.data.draining.get(agent.id)
    if (!request) return
    const drain = { ...request, state: 'DRAINED' as const }
    api.data.draining.set(agent.id, drain)
    if (drain.markGone) return // The machine's next action writes the agent as gone instead.
    // With `key`, the finished write is reported to this agent's machine. Without it, the write would be taken for a
    // new request of an operator (step 2), and the drain would start again.
    writeRegistry(api, { kind: 'drain', key: currentAgentKey(api), slaveId: agent.id, drain })
  },
} satisfies Effects<MasterApi>

/** Sends the drain configuration to a draining or drained agent. */
export function sendDrainConfig(api: MasterApi, agent: AgentRecord): void {
  const drain = api.data.draining.get(agent.id)
  if (!drain) return
  const { maxGraceMs, markGone } = drain
  const config = maxGraceMs === null ? { markGone } : { maxGracePeriod: maxGraceMs * NANOS_PER_MS, markGone }
  api.send(agent.name, 'DrainSlaveMessage', { config })
}
