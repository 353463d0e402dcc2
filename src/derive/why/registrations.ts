/**
 * Finds the registrations of frameworks and agents, each of which is a state machine in the master. A component that
 * returns without its id gets a second one: `master/agent:A~S7` in addition to the base id `master/agent:A`.
 */
import { pushTo } from '#base/collections.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type StateChange, stateIndex } from '../trace/stateIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'

type Kind = 'framework' | 'agent'
const BASE_ID = /^master\/(?:framework|agent):[^~]+/

/** The ids of the state machines, by base id. `memoizePerTrace` calls `grow` at each use, to read the new ids. */
const registrationIndex = memoizePerTrace((trace) => {
  const machinesByBaseId = new Map<string, string[]>()
  let idsRead = 0
  const grow = (): void => {
    for (const id of stateIndex(trace).ids.slice(idsRead)) {
      const [baseId] = BASE_ID.exec(id) ?? []
      if (baseId !== undefined) pushTo(machinesByBaseId, baseId, id)
      idsRead += 1
    }
  }
  return { machinesByBaseId, grow }
})

export interface Registration {
  /** `A` or `A~S7` in the example. The trace lists a framework's tasks under this key. */
  readonly key: string
  readonly machine: string
  readonly lastChange: StateChange
}

const CONNECTED = /^(?:registered\.)?connected/

/** The connected registration, else the newest; null if there was none. */
export function registrationAt(trace: TraceStore, kind: Kind, name: string, ordinal: number): Registration | null {
  const prefix = `master/${kind}:`
  let newest: Registration | null = null
  for (const machine of registrationIndex(trace).machinesByBaseId.get(prefix + name) ?? []) {
    const lastChange = stateIndex(trace).at(machine, ordinal)
    if (!lastChange) continue
    newest = { key: machine.slice(prefix.length), machine, lastChange }
    if (CONNECTED.test(lastChange.state)) return newest
  }
  return newest
}

const MAX_STATES_SEARCHED = 10_000

/** Whether an agent is connected at `ordinal` under an id that it got after the record `sinceOrdinal`. */
export function hasNewAgentId(trace: TraceStore, agent: string, sinceOrdinal: number, ordinal: number): boolean {
  const registration = registrationAt(trace, 'agent', agent, ordinal)
  if (!registration || !CONNECTED.test(registration.lastChange.state)) return false
  const changes = stateIndex(trace).history(registration.machine, ordinal, MAX_STATES_SEARCHED)
  return changes.some((change) => change.before === 'registering' && change.ordinal > sinceOrdinal)
}

/**
 * A framework that registers after its removal ('completed') may get the same state machine again. Returns the index of
 * the trace record at which that last happened, or 0 if it never did. Older records are about the removed one's tasks.
 */
export function registrationStartOrdinal(trace: TraceStore, { machine, lastChange }: Registration): number {
  const newestFirst = stateIndex(trace).history(machine, lastChange.ordinal, MAX_STATES_SEARCHED)
  return newestFirst.find((_, k) => newestFirst[k + 1]?.state === 'completed')?.ordinal ?? 0
}
