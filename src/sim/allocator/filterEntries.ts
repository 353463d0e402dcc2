/**
 * Keeps the offer filters of each agent adjacent in memory, because an allocation run reads them together. Each agent
 * with filters owns a block of `state.filterEntries`, a table of parallel arrays. Like a dynamic array, a block doubles
 * when it is full. Agents and filters are row numbers; a filter and its entry store each other's index.
 */
import { growColumns } from '#base/collections.ts'
import type { AllocatorState } from './state.ts'

const SMALLEST_BLOCK = 4

/** Adds an entry to the agent's block and returns its index. The caller fills it in. */
export function appendEntry(state: AllocatorState, agent: number): number {
  const { agents } = state
  const count = agents.filterCount[agent] as number
  if (count === agents.filterCapacity[agent]) {
    const capacity = Math.max(SMALLEST_BLOCK, 2 * count)
    const start = allocateBlock(state, capacity)
    for (let i = 0; i < count; i += 1) moveEntry(state, (agents.filterBlockStart[agent] as number) + i, start + i)
    if (count > 0) freeBlock(state, agent)
    agents.filterBlockStart[agent] = start
    agents.filterCapacity[agent] = capacity
  }
  agents.filterCount[agent] = count + 1
  return lastEntry(state, agent)
}

/** The agent's last entry fills the gap: the order of entries does not matter. */
export function removeEntry(state: AllocatorState, agent: number, entry: number): void {
  const { filterCount } = state.agents
  moveEntry(state, lastEntry(state, agent), entry)
  filterCount[agent] = (filterCount[agent] as number) - 1
  if (filterCount[agent] === 0) freeBlock(state, agent)
}

export function lastEntry({ agents }: AllocatorState, agent: number): number {
  return (agents.filterBlockStart[agent] as number) + (agents.filterCount[agent] as number) - 1
}

function moveEntry({ filters, filterEntries }: AllocatorState, from: number, to: number): void {
  const { client, shape, filterRow } = filterEntries
  client[to] = client[from] as number
  shape[to] = shape[from] as number
  filterRow[to] = filterRow[from] as number
  filters.entry[filterRow[to] as number] = to
}

/** Returns the start of an unused block, or of a new one at the end of the table. */
function allocateBlock({ filterEntries: entries }: AllocatorState, capacity: number): number {
  const reused = entries.freeBlocks[capacity]?.pop()
  if (reused !== undefined) return reused
  entries.end += capacity
  if (entries.end > entries.client.length) growColumns(entries, ['client', 'shape', 'filterRow'], 2 * entries.end)
  return entries.end - capacity
}

function freeBlock({ agents, filterEntries }: AllocatorState, agent: number): void {
  const freeOfSameSize = (filterEntries.freeBlocks[agents.filterCapacity[agent] as number] ??= [])
  freeOfSameSize.push(agents.filterBlockStart[agent] as number)
  agents.filterCapacity[agent] = 0
}
