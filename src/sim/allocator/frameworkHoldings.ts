/**
 * Updates a framework's holdings when the framework is added to the allocator or removed from it. A holding is all that
 * one client (a framework in one role) has been offered or uses on one agent. For speed, agents, clients and holdings
 * are row numbers in the tables of `state`; -1 means none.
 */
import { assert } from '#base/assert.ts'
import type { Resources } from '#model/resources.ts'
import { toAmounts } from './amounts.ts'
import { CHARGED, UNCHARGED, findHolding, releaseHolding, subtractFromHolding, holdLaunched } from './holdings.ts'
import { type AllocatorState, ensureClientRow, ensureRoleRow } from './state.ts'
import type { FrameworkState } from './tables.ts'

export interface ResourcesOnAgent {
  readonly agent: string
  readonly role: string
  readonly resources: Resources
}

/**
 * After a master failover, an agent may report tasks before their framework is added. Their resources are then in an
 * `UNCHARGED` holding, which counts in no DRF share or quota. This moves them to the framework's `CHARGED` holding.
 */
export function chargeReportedUse(state: AllocatorState, framework: FrameworkState, use: ResourcesOnAgent): void {
  const agent = state.agents.index.get(use.agent)
  if (agent === undefined) return
  const client = ensureClientRow(state, framework, ensureRoleRow(state, use.role))
  const holding = findHolding(state, agent, client, UNCHARGED)
  assert(holding >= 0, 'what a framework is said to use is in use on its agent')
  const amounts = toAmounts(state, use.resources)
  subtractFromHolding(state, agent, holding, amounts)
  holdLaunched(state, agent, client, amounts, CHARGED)
}

/** Walks the linked list of the agent's holdings, and frees those of the framework. */
export function releaseAllOnAgent(state: AllocatorState, framework: FrameworkState, agent: number): void {
  const { agents, holdings, clients } = state
  let holding = agents.firstHolding[agent] as number
  while (holding >= 0) {
    const next = holdings.next[holding] as number // Read first, because a release unlinks the holding.
    const client = holdings.client[holding] as number
    if (clients.framework[client] === framework.row) releaseHolding(state, agent, holding)
    holding = next
  }
}
