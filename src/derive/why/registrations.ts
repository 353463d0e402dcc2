/**
 * Registrations of frameworks and agents in the master. A component that returns without its id gets a new one, and
 * the master then has `F~0003` in addition to `F`, or `A~S7` in addition to `A`.
 */
import { pushTo } from '#base/collections.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type StateAt, stateIndex } from '../trace/stateIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'

type Kind = 'framework' | 'agent'

const MACHINE = /^master\/(?:framework|agent):[^~]+/

/** The master's machines of each component, by the id of the first. */
const registrationIndex = memoizePerTrace((trace) => {
  const machines = new Map<string, string[]>()
  let read = 0
  const grow = (): void => {
    for (const { ids } = stateIndex(trace); read < ids.length; read += 1) {
      const [first] = MACHINE.exec(ids[read] as string) ?? []
      if (first !== undefined) pushTo(machines, first, ids[read] as string)
    }
  }
  return { machines, grow }
})

export interface Registration {
  /** Name of the registration in the series of a framework's tasks. */
  readonly key: string
  readonly now: StateAt
}

const CONNECTED = /^(?:registered\.)?connected/

/** The connected registration, else the newest; null if there was none. */
export function registrationAt(trace: TraceStore, kind: Kind, name: string, ordinal: number): Registration | null {
  const prefix = `master/${kind}:`
  let newest: Registration | null = null
  for (const machine of registrationIndex(trace).machines.get(prefix + name) ?? []) {
    const now = stateIndex(trace).at(machine, ordinal)
    if (!now) continue
    newest = { key: machine.slice(prefix.length), now }
    if (CONNECTED.test(now.state)) break
  }
  return newest
}

const MAX_STATES_SEARCHED = 10_000

/**
 * Ordinal at which the registration began if an earlier one with the same name was completed; the master's older
 * records are then about the earlier one's tasks.
 */
export function registrationStartOrdinal(trace: TraceStore, { now }: Registration): number {
  const newestFirst = stateIndex(trace).history(now.of, now.ordinal, MAX_STATES_SEARCHED)
  return newestFirst.find((_, k) => newestFirst[k + 1]?.state === 'completed')?.ordinal ?? 0
}
