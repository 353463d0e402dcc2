/**
 * Queues and pauses allocation runs. A trigger is the call that asks for a run, and the candidates are the agents (as
 * row numbers) that it will visit. Triggers that arrive before the run share it. Source: hierarchical.cpp,
 * generateOffers, pause, resume, recover.
 */
import type { AllocatorState, Trigger } from './state.ts'

function queue({ triggers }: AllocatorState, trigger: Trigger): boolean {
  const isFirst = triggers.length === 0
  if (!triggers.includes(trigger)) triggers.push(trigger)
  return isFirst
}

function addCandidate(state: AllocatorState, agent: number): void {
  if (state.agents.candidate[agent] === 1) return
  state.agents.candidate[agent] = 1
  state.candidates.push(agent)
}

/** Returns the candidate agents in the order of queueing, and empties the list. */
export function takeQueuedAgents(state: AllocatorState): readonly number[] {
  const taken = state.candidates
  state.candidates = []
  for (const agent of taken) state.agents.candidate[agent] = 0
  return taken
}

export function dropCandidate(state: AllocatorState, agent: number): void {
  if (state.agents.candidate[agent] === 0) return
  state.agents.candidate[agent] = 0
  state.candidates.splice(state.candidates.indexOf(agent), 1)
}

/** Queues a run for one agent, unless paused. Returns true if none was queued yet, so that one must be dispatched. */
export function queueAgent(state: AllocatorState, agent: number, trigger: Trigger): boolean {
  if (state.paused) return false
  addCandidate(state, agent)
  return queue(state, trigger)
}

/** Like `queueAgent`, for all known agents. */
export function queueAll(state: AllocatorState, trigger: Trigger): boolean {
  if (state.paused) return false
  for (const agent of state.agents.index.values()) addCandidate(state, agent)
  return queue(state, trigger)
}

/** Queues the periodic run, once per `--allocation_interval`. */
export function queueBatch(state: AllocatorState): boolean {
  return queueAll(state, 'batch')
}

/** Pauses the allocator: triggers are ignored and a queued run does nothing. */
export function pause(state: AllocatorState): void {
  state.paused = true
}

export function resume(state: AllocatorState): void {
  state.paused = false
}

/** Share of the agents that must re-register. Source: hierarchical.cpp, recover. */
const RECOVERY_FACTOR = 0.8

/**
 * After a master failover, pauses until `factor` (0..1) of the agents have re-registered, if any role has a quota.
 * Returns true if paused; the caller then starts the recovery timeout, which calls `resume`.
 */
export function recover(state: AllocatorState, expectedAgents: number, factor = RECOVERY_FACTOR): boolean {
  const hasQuota = state.roles.some((role) => role.quota !== null)
  const needed = Math.trunc(expectedAgents * factor)
  if (!hasQuota || needed === 0) return false
  state.expectedAgents = needed
  state.paused = true
  return true
}

/** Restricts offers to agents on these hosts; null: all agents. Queues nothing. */
export function updateWhitelist(state: AllocatorState, hostnames: readonly string[] | null): void {
  state.whitelist = hostnames === null ? null : new Set(hostnames)
}
