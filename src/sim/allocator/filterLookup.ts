/**
 * Tells an allocation run in O(1) whether a client (a framework in one role) has an offer filter that hides an offer.
 * It indexes the filters of one agent at a time. A "shape" is the id of the set of resources that a filter declines.
 */
import { shapeContains } from './shapes.ts'
import type { AllocatorState } from './state.ts'
import type { CandidateOffer } from './visit.ts'

/** Stands in place of the shape for a client with more than one filter on the agent. */
const SEVERAL_FILTERS = -2

export class FilterLookup {
  private readonly state: AllocatorState
  private readonly shapeByClient: Int32Array
  /** A client's shape is valid only if it was written in the current generation, which saves clearing the array. */
  private readonly generationByClient: Int32Array
  private generation = 0
  /** Range of the agent's filters in `state.filterEntries`. */
  private start = 0
  private end = 0

  constructor(state: AllocatorState) {
    this.state = state
    this.shapeByClient = new Int32Array(state.clients.framework.length)
    this.generationByClient = new Int32Array(state.clients.framework.length)
  }

  indexAgent(agent: number): void {
    const { agents, filterEntries: entries } = this.state
    this.generation += 1
    this.start = agents.filterBlockStart[agent] as number
    this.end = this.start + (agents.filterCount[agent] as number)
    const { shapeByClient, generationByClient, generation, start, end } = this
    for (let at = start; at < end; at += 1) {
      const client = entries.client[at] as number
      const isFirstOfClient = generationByClient[client] !== generation
      shapeByClient[client] = isFirstOfClient ? (entries.shape[at] as number) : SEVERAL_FILTERS
      generationByClient[client] = generation
    }
  }

  isFiltered(client: number, candidate: CandidateOffer): boolean {
    if (this.generationByClient[client] !== this.generation) return false
    const shape = this.shapeByClient[client] as number
    if (shape !== SEVERAL_FILTERS) return this.hides(shape, candidate)
    const entries = this.state.filterEntries
    for (let at = this.start; at < this.end; at += 1) {
      if (entries.client[at] === client && this.hides(entries.shape[at] as number, candidate)) return true
    }
    return false
  }

  /** Whether the declined resources contain the offer. Caches the last result: most filters share a shape. */
  private hides(shape: number, candidate: CandidateOffer): boolean {
    if (shape !== candidate.lastFilterShape) {
      candidate.lastFilterShape = shape
      candidate.isHiddenByLastFilter = shapeContains(this.state, shape, candidate)
    }
    return candidate.isHiddenByLastFilter
  }
}
