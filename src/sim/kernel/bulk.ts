/**
 * Kernel API for state machines and timers that exist in tens of thousands, such as those of offers and offer filters.
 * The kernel normally keeps machines and timers in maps by id, which is too slow at that size. Those created here are
 * anonymous: they are in no such map, so the creating component must keep the reference that it gets.
 *
 * They still have names in the trace (the run's event log), which stores a name as a `nameId`, an index into its string
 * table. A numbered name such as `master/offer:O7` consists of a family (`master/offer:O`) and an index (7).
 */
import type { SimEvent } from './definition.ts'
import { armAnonymous, cancelTimer, stepInstance } from './machines.ts'
import { removeInstance } from './processes.ts'
import type { Sim } from './sim.ts'
import { spawnAnonymous } from './spawn.ts'
import type { Instance, Timer } from './world.ts'
import { addName, findNameId } from './numberedNames.ts'

/** Reference to a machine of the same process. A component may store it in its data, which checkpoints copy. */
export interface Machine {
  readonly id: string
  /** Dotted path of the active state. */
  readonly state: { readonly value: string }
  /** Whether the machine was removed. */
  readonly gone: boolean
}

/** Reference to a running timer. A component may store it in its data. */
export interface AnonymousTimer {
  readonly nameId: number
}

export class BulkApi {
  private readonly sim: Sim
  private readonly self: Instance

  constructor(sim: Sim, self: Instance) {
    this.sim = sim
    this.self = self
  }

  /** Starts a child machine with a numbered name. It shares the data of the caller's component. */
  spawn(kind: string, family: string, index: number, input: unknown): Machine {
    const component = this.self.ownerInstance ?? this.self
    return spawnAnonymous(this.sim, kind, family, index, component, input)
  }

  /** Makes a machine handle an event immediately. Returns false if it was removed or ignored the event. */
  step(machine: Machine, event: SimEvent): boolean {
    const instance = machine as Instance
    return instance.gone ? false : stepInstance(this.sim, instance, event)
  }

  remove(machine: Machine): void {
    const instance = machine as Instance
    if (!instance.gone) removeInstance(this.sim, instance)
  }

  startTimer(nameId: number, delayMs: number, event: SimEvent): AnonymousTimer {
    return armAnonymous(this.sim, this.self, nameId, delayMs, event)
  }

  cancelTimer(timer: AnonymousTimer): void {
    cancelTimer(this.sim, timer as Timer)
  }

  /** Null until `addName` has added the name. Numbered names cannot be found by their text, which saves hashing it. */
  findNameId(family: string, index: number): number | null {
    return findNameId(this.sim, family, index)
  }

  /** Adds a numbered name, spelled `text`, to the string table and returns its `nameId`. */
  addName(family: string, index: number, text: string): number {
    return addName(this.sim, family, index, text)
  }
}
