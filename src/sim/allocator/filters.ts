/**
 * Stores offer filters: resources of an agent that a client (a framework in one role) has declined for a while. There
 * can be millions, so they live in typed arrays instead of objects. A filter has three parts:
 * - a row, in a doubly linked list per client, so that a REVIVE finds all filters of the client;
 * - an entry, in a contiguous block per agent, because an allocation run reads all filters of an agent together;
 * - a shape, the declined resources, which equal filters share.
 * Rows and entries are fixed-size records of integers; `FILTER` and `ENTRY` name their fields. A slot is an entry's
 * index within its block.
 * Source: hierarchical.cpp, recoverResources, expire, _expire, removeFilters.
 */
import { assert, must } from '#base/assert.ts'
import { enlargedCopy } from '#base/collections.ts'
import type { Resources } from '#model/resources.ts'
import { releaseShape, takeShape } from './shapes.ts'
import type { AllocatorState } from './state.ts'
import { ENTRY, ENTRY_STRIDE, FILTER, FILTER_STRIDE, type FilterTable } from './tables.ts'

/**
 * A filter's id is `life * MAX_ROWS + row`, where `life` counts how often the row was reused, so that the id of a
 * dropped filter never names a later one in the same row.
 */
const MAX_ROWS = 2 ** 26

/** 365 days, the longest filter. Source: hierarchical.cpp, recoverResources. */
export const LONGEST_REFUSE_MS = 31_536_000_000
/** Default of Filters.refuse_seconds. Source: mesos.proto. */
export const DEFAULT_REFUSE_MS = 5000

/** Duration of a filter: from one allocation interval to 365 days. 0 means no filter; a negative value means 5 s. */
export function filterLifeMs(state: AllocatorState, refuseMs: number): number {
  if (refuseMs === 0) return 0
  const asked = refuseMs > 0 ? Math.min(refuseMs, LONGEST_REFUSE_MS) : DEFAULT_REFUSE_MS
  return Math.max(state.options.allocationIntervalMs, asked)
}

/** Takes a row from the free list, which is linked through `nextOfClient`, or else appends one. */
function newFilterRow(filters: FilterTable): number {
  const reused = filters.firstFreeRow
  if (reused >= 0) {
    filters.firstFreeRow = filters.rowData[reused * FILTER_STRIDE + FILTER.nextOfClient] as number
    return reused
  }
  if (filters.rowCount === filters.untilMs.length) {
    const capacity = Math.max(64, 2 * filters.rowCount)
    assert(capacity <= MAX_ROWS, 'there are fewer than 67 million filters')
    filters.rowData = enlargedCopy(filters.rowData, capacity * FILTER_STRIDE)
    filters.untilMs = enlargedCopy(filters.untilMs, capacity)
  }
  filters.rowCount += 1
  return filters.rowCount - 1
}

/** Returns the start of a block of 4 × 2^sizeClass entries: an unused one, or a new one at the end. */
function newBlock(filters: FilterTable, sizeClass: number): number {
  const reused = filters.freeBlocks[sizeClass]?.pop()
  if (reused !== undefined) return reused
  const start = filters.entryCount
  filters.entryCount += 4 << sizeClass
  const needed = filters.entryCount * ENTRY_STRIDE
  if (needed > filters.entryData.length) filters.entryData = enlargedCopy(filters.entryData, Math.max(256, 2 * needed))
  return start
}

function freeBlock(filters: FilterTable, start: number, sizeClass: number): void {
  while (filters.freeBlocks.length <= sizeClass) filters.freeBlocks.push([])
  must(filters.freeBlocks[sizeClass], 'each size has its list').push(start)
}

/** Returns the slot for a new entry of an agent; a full block is moved to a larger one. Size class -1: no block yet. */
function newSlot(state: AllocatorState, agent: number): number {
  const { agents, filters } = state
  const slot = agents.filterCount[agent] as number
  const sizeClass = agents.filterSizeClass[agent] as number
  agents.filterCount[agent] = slot + 1
  if (sizeClass >= 0 && slot < 4 << sizeClass) return slot
  const start = newBlock(filters, sizeClass + 1)
  if (sizeClass >= 0) {
    const old = agents.filterBlock[agent] as number
    filters.entryData.copyWithin(start * ENTRY_STRIDE, old * ENTRY_STRIDE, (old + slot) * ENTRY_STRIDE)
    freeBlock(filters, old, sizeClass)
  }
  agents.filterBlock[agent] = start
  agents.filterSizeClass[agent] = sizeClass + 1
  return slot
}

function entryAt(state: AllocatorState, agent: number, slot: number): number {
  return ((state.agents.filterBlock[agent] as number) + slot) * ENTRY_STRIDE
}

/** Prepends a filter to the doubly linked list of its client, which is a framework in one role. */
function linkToClient(state: AllocatorState, row: number, client: number): void {
  const { clients, filters } = state
  const next = clients.firstFilter[client] as number
  filters.rowData[row * FILTER_STRIDE + FILTER.nextOfClient] = next
  filters.rowData[row * FILTER_STRIDE + FILTER.prevOfClient] = -1
  if (next >= 0) filters.rowData[next * FILTER_STRIDE + FILTER.prevOfClient] = row
  clients.firstFilter[client] = row
  clients.filterCount[client] = (clients.filterCount[client] as number) + 1
}

/** Sets a filter and returns its id. */
export function setFilter(
  state: AllocatorState,
  agent: number,
  client: number,
  refused: Resources,
  untilMs: number,
): number {
  const { filters } = state
  const shape = takeShape(state, refused)
  const row = newFilterRow(filters)
  const slot = newSlot(state, agent)
  const entry = entryAt(state, agent, slot)
  filters.entryData[entry + ENTRY.client] = client
  filters.entryData[entry + ENTRY.shape] = shape
  filters.entryData[entry + ENTRY.row] = row
  filters.rowData[row * FILTER_STRIDE + FILTER.agent] = agent
  filters.rowData[row * FILTER_STRIDE + FILTER.slot] = slot
  filters.untilMs[row] = untilMs
  filters.count += 1
  linkToClient(state, row, client)
  return (filters.rowData[row * FILTER_STRIDE + FILTER.life] as number) * MAX_ROWS + row
}

/** Removes an entry of an agent. The last entry takes its slot: the order of entries does not matter. */
function dropEntry(state: AllocatorState, agent: number, slot: number): void {
  const { agents, filters } = state
  const last = (agents.filterCount[agent] as number) - 1
  const from = entryAt(state, agent, last)
  const moved = filters.entryData[from + ENTRY.row] as number
  filters.entryData.copyWithin(entryAt(state, agent, slot), from, from + ENTRY_STRIDE)
  filters.rowData[moved * FILTER_STRIDE + FILTER.slot] = slot
  agents.filterCount[agent] = last
  if (last > 0) return
  freeBlock(filters, agents.filterBlock[agent] as number, agents.filterSizeClass[agent] as number)
  agents.filterSizeClass[agent] = -1
}

function unlinkFromClient(state: AllocatorState, row: number, client: number): void {
  const { clients, filters } = state
  const next = filters.rowData[row * FILTER_STRIDE + FILTER.nextOfClient] as number
  const prev = filters.rowData[row * FILTER_STRIDE + FILTER.prevOfClient] as number
  if (next >= 0) filters.rowData[next * FILTER_STRIDE + FILTER.prevOfClient] = prev
  if (prev >= 0) filters.rowData[prev * FILTER_STRIDE + FILTER.nextOfClient] = next
  else clients.firstFilter[client] = next
  clients.filterCount[client] = (clients.filterCount[client] as number) - 1
}

function dropRow(state: AllocatorState, row: number): void {
  const { filters } = state
  const base = row * FILTER_STRIDE
  const agent = filters.rowData[base + FILTER.agent] as number
  const slot = filters.rowData[base + FILTER.slot] as number
  const entry = entryAt(state, agent, slot)
  unlinkFromClient(state, row, filters.entryData[entry + ENTRY.client] as number)
  releaseShape(state, filters.entryData[entry + ENTRY.shape] as number)
  dropEntry(state, agent, slot)
  filters.rowData[base + FILTER.life] = (filters.rowData[base + FILTER.life] as number) + 1
  filters.rowData[base + FILTER.nextOfClient] = filters.firstFreeRow
  filters.rowData[base + FILTER.agent] = -1
  filters.firstFreeRow = row
  filters.count -= 1
}

/** Removes an expired filter. Returns false if the filter was dropped before. */
export function expireFilter(state: AllocatorState, id: number): boolean {
  const row = id % MAX_ROWS
  const life = Math.floor(id / MAX_ROWS)
  const base = row * FILTER_STRIDE
  const isThere = row < state.filters.rowCount && state.filters.rowData[base + FILTER.agent] !== -1
  if (!isThere || state.filters.rowData[base + FILTER.life] !== life) return false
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
  for (let slot = (state.agents.filterCount[agent] as number) - 1; slot >= 0; slot -= 1) {
    dropRow(state, state.filters.entryData[entryAt(state, agent, slot) + ENTRY.row] as number)
  }
}
