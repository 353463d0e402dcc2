/**
 * Activates, deactivates and drains agents. The effects are actions of the master's per-agent state machine
 * (`machines/agent.ts`), whose agent `currentAgent` returns. An operator's request is first written to the registry;
 * `applyWrittenOperation` then adds the agent to `deactivated` or `draining` and tells that machine.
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
    api.data.deactivated.delete(agent.id)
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
    // A write with a `key` bypasses `applyWrittenOperation`, which would start the drain again.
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
