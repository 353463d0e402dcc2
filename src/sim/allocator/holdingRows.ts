/**
 * The storage of holdings. A holding is what one client (a framework in one role) holds on one agent.
 *
 * For speed, a holding is not an object but a row: an index into the parallel arrays of `state.holdings`. The rows of
 * an agent form a linked list, which starts at `agents.firstHolding[agent]`, follows `next`, and ends with -1. Unused
 * rows form another such list, which starts at `firstFreeRow`.
 *
 * `plain` has the unreserved, non-revocable scalars, as `width` numbers per row: with only cpus and mem, row 3 has its
 * cpus in `plain[6]` and its mem in `plain[7]`. `rest[3]` lists its other resources, such as ports.
 */
import { growColumns } from '#base/collections.ts'
import { NO_RESOURCES, type Resources } from '#model/resources.ts'
import { containsRest, isEmptyRow } from './amounts.ts'
import type { AllocatorState } from './state.ts'
import type { Amounts } from './tables.ts'

/** Adds an empty holding to the front of an agent's list, and returns its row. */
export function addHoldingRow(state: AllocatorState, agent: number, client: number): number {
  const { agents, holdings } = state
  const holding = takeUnusedRow(state)
  holdings.client[holding] = client
  holdings.rest[holding] = NO_RESOURCES
  holdings.launchedRest[holding] = NO_RESOURCES
  holdings.next[holding] = agents.firstHolding[agent] as number
  agents.firstHolding[agent] = holding
  return holding
}

function takeUnusedRow({ holdings, width }: AllocatorState): number {
  if (holdings.firstFreeRow >= 0) {
    const reused = holdings.firstFreeRow
    holdings.firstFreeRow = holdings.next[reused] as number
    return reused
  }
  if (holdings.rowCount === holdings.next.length) {
    const capacity = Math.max(64, 2 * holdings.rowCount)
    growColumns(holdings, ['next', 'client', 'charged'], capacity)
    growColumns(holdings, ['plain', 'launchedPlain'], capacity * width)
  }
  holdings.rowCount += 1
  return holdings.rowCount - 1
}

/** Moves a row from its agent's list to the unused rows. */
export function removeHoldingRow(state: AllocatorState, agent: number, holding: number): void {
  const { holdings, width } = state
  unlinkFromAgent(state, agent, holding)
  holdings.plain.fill(0, holding * width, (holding + 1) * width)
  holdings.next[holding] = holdings.firstFreeRow
  holdings.firstFreeRow = holding
}

function unlinkFromAgent({ agents, holdings }: AllocatorState, agent: number, holding: number): void {
  const next = holdings.next[holding] as number
  let previous = agents.firstHolding[agent] as number
  if (previous === holding) agents.firstHolding[agent] = next
  else {
    while (holdings.next[previous] !== holding) previous = holdings.next[previous] as number
    holdings.next[previous] = next
  }
}

export function isEmptyHolding(state: AllocatorState, holding: number): boolean {
  return (state.holdings.rest[holding] as Resources).length === 0 && isEmptyRow(state, state.holdings.plain, holding)
}

export function holdingContains({ holdings, width }: AllocatorState, holding: number, amounts: Amounts): boolean {
  for (let col = 0; col < width; col += 1) {
    if ((holdings.plain[holding * width + col] as number) < (amounts.plain[col] ?? 0)) return false
  }
  return containsRest(holdings.rest[holding] as Resources, amounts.rest)
}

export function heldAmounts({ holdings, width }: AllocatorState, holding: number): Amounts {
  return {
    plain: Array.from(holdings.plain.subarray(holding * width, (holding + 1) * width)),
    rest: holdings.rest[holding] as Resources,
  }
}
