/**
 * Stores offer filters: resources of an agent that a client (a framework in one role) has declined for a while. There
 * can be millions, so they live in typed arrays instead of objects. A filter has three parts:
 * - a row, in a doubly linked list per client, so that a REVIVE finds all filters of the client;
 * - an entry, in a contiguous block per agent, because an allocation run reads all filters of an agent together;
 * - a shape, the declined resources, which equal filters share.
 * Source: hierarchical.cpp, recoverResources, expire, _expire, removeFilters.
 */
import { assert } from '#base/assert.ts'
import { growColumns } from '#base/collections.ts'
import type { Resources } from '#model/resources.ts'
import { releaseShape, retainShape } from './shapes.ts'
import type { AllocatorState } from './state.ts'
import type { FilterTable } from './tables.ts'
import { appendEntry, lastEntry, removeEntry } from './filterEntries.ts'

/**
 * A filter's id is `generation * MAX_ROWS + row`. Freeing a row increments its generation, so that the id of a dropped
 * filter never names a later one in the same row.
 */
const MAX_ROWS = 2 ** 26

/** Sets a filter and returns its id. */
export function setFilter(
  state: AllocatorState,
  agent: number,
  client: number,
  refused: Resources,
  untilMs: number,
): number {
  const { filters, filterEntries } = state
  const shape = retainShape(state, refused)
  const row = newFilterRow(filters)
  const entry = appendEntry(state, agent)
  filterEntries.client[entry] = client
  filterEntries.shape[entry] = shape
  filterEntries.filterRow[entry] = row
  filters.agent[row] = agent
  filters.entry[row] = entry
  filters.untilMs[row] = untilMs
  linkToClient(state, row, client)
  return (filters.generation[row] as number) * MAX_ROWS + row
}

/** Removes an expired filter. Returns false if the filter was dropped before. */
export function expireFilter(state: AllocatorState, id: number): boolean {
  const row = id % MAX_ROWS
  const generation = Math.floor(id / MAX_ROWS)
  if (row >= state.filters.rowCount || state.filters.generation[row] !== generation) return false
  dropRow(state, row)
  return true
}

/** Drops all filters of a framework in a role. */
export function dropClientFilters(state: AllocatorState, client: number): void {
  const { firstFilter } = state.clients
  while ((firstFilter[client] as number) >= 0) dropRow(state, firstFilter[client] as number)
}

/** Drops all filters on an agent. */
export function dropAgentFilters(state: AllocatorState, agent: number): void {
  const { agents, filterEntries } = state
  while (agents.filterCount[agent] !== 0) dropRow(state, filterEntries.filterRow[lastEntry(state, agent)] as number)
}

/** Takes a row from the free list, which is linked through `nextOfClient`, or else appends one. */
function newFilterRow(filters: FilterTable): number {
  const reused = filters.firstFreeRow
  if (reused >= 0) {
    filters.firstFreeRow = filters.nextOfClient[reused] as number
    return reused
  }
  if (filters.rowCount === filters.untilMs.length) {
    const capacity = Math.max(64, 2 * filters.rowCount)
    assert(capacity <= MAX_ROWS, 'there are fewer than 67 million filters')
    growColumns(filters, ['agent', 'entry', 'nextOfClient', 'prevOfClient', 'generation', 'untilMs'], capacity)
  }
  filters.rowCount += 1
  return filters.rowCount - 1
}

function dropRow(state: AllocatorState, row: number): void {
  const { filters, filterEntries } = state
  const agent = filters.agent[row] as number
  const entry = filters.entry[row] as number
  unlinkFromClient(state, row, filterEntries.client[entry] as number)
  releaseShape(state, filterEntries.shape[entry] as number)
  removeEntry(state, agent, entry)
  filters.generation[row] = (filters.generation[row] as number) + 1
  filters.nextOfClient[row] = filters.firstFreeRow
  filters.firstFreeRow = row
}

/** Prepends a filter to the doubly linked list of its client. -1 marks both ends of the list. */
function linkToClient(state: AllocatorState, row: number, client: number): void {
  const { clients, filters } = state
  const next = clients.firstFilter[client] as number
  filters.nextOfClient[row] = next
  filters.prevOfClient[row] = -1
  if (next >= 0) filters.prevOfClient[next] = row
  clients.firstFilter[client] = row
  clients.filterCount[client] = (clients.filterCount[client] as number) + 1
}

function unlinkFromClient(state: AllocatorState, row: number, client: number): void {
  const { clients, filters } = state
  const next = filters.nextOfClient[row] as number
  const prev = filters.prevOfClient[row] as number
  if (next >= 0) filters.prevOfClient[next] = prev
  if (prev >= 0) filters.nextOfClient[prev] = next
  else clients.firstFilter[client] = next
  clients.filterCount[client] = (clients.filterCount[client] as number) - 1
}
