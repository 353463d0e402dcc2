/**
 * Finds the registrations of frameworks and agents, each of which is a state machine in the master. A component that
 * returns without its id gets a second one: `master/agent:A~S7` in addition to the base id `master/agent:A`.
 */
import { pushTo } from '#base/collections.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type StateChange, stateIndex } from '../trace/stateIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'

type Kind = 'framework' | 'agent'
const BASE_ID = /^master\/(framework|agent):([^~]+)/

/** The ids of the state machines, by kind and name. `memoizePerTrace` calls `grow` at each use, to read the new ids. */
const registrationIndex = memoizePerTrace((trace) => {
  const machines = { framework: new Map<string, string[]>(), agent: new Map<string, string[]>() }
  let idsRead = 0
  const grow = (): void => {
    for (const { ids } = stateIndex(trace); idsRead < ids.length; idsRead += 1) {
      const id = ids[idsRead] as string
      const [, kind, name] = BASE_ID.exec(id) ?? []
      if (name !== undefined) pushTo(machines[kind as Kind], name, id)
    }
  }
  return { machines, grow }
})

export interface Registration {
  /** `A` or `A~S7` in the example. The trace lists a framework's tasks under this key. */
  readonly key: string
  readonly machine: string
  readonly lastChange: StateChange
}

const CONNECTED = /^(?:registered\.)?connected/

/** More than one master process ever has. */
const MAX_MASTER_STATES = 8

/** The record at which the latest master process started. */
export function masterStartAt(trace: TraceStore, ordinal: number): number {
  const changes = stateIndex(trace).history('master', ordinal, MAX_MASTER_STATES)
  return changes.find(({ before }) => before === '')?.ordinal ?? -1
}

/** A new master assigns the keys anew, while the machines of its predecessor keep their last recorded state. */
function machinesAt(trace: TraceStore, kind: Kind, name: string, ordinal: number): readonly string[] {
  const machines = registrationIndex(trace).machines[kind].get(name) ?? []
  if (machines.length < 2) return machines
  const lastChangeOf = (machine: string): number => stateIndex(trace).at(machine, ordinal)?.ordinal ?? -1
  const masterStart = masterStartAt(trace, Math.max(...machines.map(lastChangeOf)))
  return machines.filter((machine) => lastChangeOf(machine) > masterStart)
}

/** The connected registration, else the newest; null if there was none. */
export function registrationAt(trace: TraceStore, kind: Kind, name: string, ordinal: number): Registration | null {
  let newest: Registration | null = null
  for (const machine of machinesAt(trace, kind, name, ordinal)) {
    const lastChange = stateIndex(trace).at(machine, ordinal)
    if (!lastChange) continue
    newest = { key: machine.slice(machine.indexOf(':') + 1), machine, lastChange }
    if (CONNECTED.test(lastChange.state)) return newest
  }
  return newest
}

/** Whether an agent is registered, or being registered, under another id than that of the state machine `machine`. */
export function hasOtherRegistration(trace: TraceStore, agent: string, machine: string, ordinal: number): boolean {
  const others = (registrationIndex(trace).machines.agent.get(agent) ?? []).filter((other) => other !== machine)
  return others.some((other) => stateIndex(trace).at(other, ordinal)?.state.startsWith('register'))
}

/** Whether a restarted master still waits for an id of this agent, which it knows from its registry. */
export function awaitsRecoveredId(trace: TraceStore, agent: string, ordinal: number): boolean {
  const machines = machinesAt(trace, 'agent', agent, ordinal)
  return machines.some((machine) => stateIndex(trace).at(machine, ordinal)?.state === 'recovered')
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
