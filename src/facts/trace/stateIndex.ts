/**
 * Looks up the state of any state machine at a trace record (`ordinal` is its index). A machine is a component, such as
 * `master`, or an object that a component keeps, such as `master/task:ID`.
 */
import { lastAtMost } from '#base/search.ts'
import { ownerOf } from '#model/roles.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from './perTrace.ts'

export interface StateChange {
  /** Id of the machine. */
  readonly of: string
  /** Dotted path of the state; empty if the machine has ended. */
  readonly state: string
  /** The previous state; empty if the machine has just started. */
  readonly before: string
  readonly event: string
  /** Ordinal of the record. */
  readonly ordinal: number
}

export function readStateRecord(trace: TraceStore, ordinal: number): StateChange {
  return {
    of: trace.machineAt(ordinal),
    state: trace.newStateAt(ordinal),
    before: trace.oldStateAt(ordinal),
    event: trace.nameAt(ordinal),
    ordinal,
  }
}

export class StateIndex {
  /** Ids of all machines, in order of first appearance. */
  readonly ids: string[] = []
  /** The state records of each machine. */
  private readonly ordinalsById = new Map<string, number[]>()
  /** The same lists for `grow`, by the id's index in the trace's string table, which is quicker to look up. */
  private readonly ordinalsByStringId: (number[] | undefined)[] = []
  private recordsRead = 0
  readonly trace: TraceStore

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  grow(): void {
    const { trace } = this
    for (let i = this.recordsRead; i < trace.count; i += 1) {
      if (trace.type[i] !== RECORD.state) continue
      const stringId = trace.from[i] as number // A state record keeps its machine in the column `from`.
      const ordinals = this.ordinalsByStringId[stringId] ?? this.addMachine(stringId)
      ordinals.push(i)
    }
    this.recordsRead = trace.count
  }

  private addMachine(stringId: number): number[] {
    const id = this.trace.text(stringId)
    const ordinals = this.ordinalsById.get(id) ?? []
    if (ordinals.length === 0) this.ids.push(id)
    this.ordinalsById.set(id, ordinals)
    this.ordinalsByStringId[stringId] = ordinals
    return ordinals
  }

  /** The last change at or before a record, or null. */
  at(id: string, ordinal: number): StateChange | null {
    const ordinals = this.ordinalsById.get(id)
    const position = ordinals ? lastAtMost(ordinals, ordinal) : -1
    return ordinals && position >= 0 ? readStateRecord(this.trace, ordinals[position] as number) : null
  }

  /** The last changes up to a record, newest first. */
  history(id: string, ordinal: number, limit: number): readonly StateChange[] {
    const ordinals = this.ordinalsById.get(id) ?? []
    const end = lastAtMost(ordinals, ordinal) + 1
    const newestFirst = ordinals.slice(Math.max(0, end - limit), end).reverse()
    return newestFirst.map((changeOrdinal) => readStateRecord(this.trace, changeOrdinal))
  }

  /** The records of the first changes after a record. */
  following(id: string, ordinal: number, limit: number): readonly number[] {
    const ordinals = this.ordinalsById.get(id) ?? []
    const start = lastAtMost(ordinals, ordinal) + 1
    return ordinals.slice(start, start + limit)
  }

  /** Live components at a record, in order of first appearance; at most `limit`. */
  components(ordinal: number, limit: number): readonly string[] {
    const found: string[] = []
    for (const id of this.ids) {
      const isComponent = ownerOf(id) === null
      if (isComponent && this.at(id, ordinal)?.state) found.push(id)
      if (found.length >= limit) break
    }
    return found
  }

  /** The last change of each live machine within some components; for each component, the newest `limit` of them. */
  childMachineStates(components: readonly string[], ordinal: number, limit = Infinity): readonly StateChange[] {
    const byComponent = new Map<string, StateChange[]>(components.map((component) => [component, []]))
    for (const id of this.ids) {
      const changes = byComponent.get(ownerOf(id) ?? '')
      const change = changes && this.at(id, ordinal)
      if (changes && change && change.state !== '') changes.push(change)
    }
    const newestOf = (changes: StateChange[]) => changes.sort((a, b) => b.ordinal - a.ordinal).slice(0, limit)
    return [...byComponent.values()].flatMap(newestOf)
  }
}

/** Returns the cached index of a trace, after calling `grow` to read any new records. */
export const stateIndex = memoizePerTrace((trace) => new StateIndex(trace))
