/**
 * Kernel API for state machines and timers that exist in tens of thousands (offers, offer filters). The kernel's maps
 * by id would rehash again and again at that size, so these are left out, and the creating component keeps references.
 * A "string id" is the index of a name in the string table of the trace (the run's event log).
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

/** Reference to a running timer without a name. A component may store it in its data. */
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

  /**
   * Starts a child machine that shares this component's data. The trace calls it `family` + `index`, such as
   * `master/offer:O7`, but it cannot be looked up by that id.
   */
  spawn(kind: string, family: string, index: number, input: unknown): Machine {
    return spawnAnonymous(this.sim, kind, family, index, this.self.ownerInstance ?? this.self, input)
  }

  /** Steps a machine immediately. Returns false if it was removed or ignored the event. */
  step(machine: Machine, event: SimEvent): boolean {
    const instance = machine as Instance
    return instance.gone ? false : stepInstance(this.sim, instance, event)
  }

  remove(machine: Machine): void {
    const instance = machine as Instance
    if (!instance.gone) removeInstance(this.sim, instance)
  }

  /** Starts a timer. `nameId` is the string id of its name in the trace. */
  startTimer(nameId: number, delayMs: number, event: SimEvent): AnonymousTimer {
    return armAnonymous(this.sim, this.self, nameId, delayMs, event)
  }

  cancelTimer(timer: AnonymousTimer): void {
    cancelTimer(this.sim, timer as Timer)
  }

  /**
   * String id of a numbered name, or null if it has none yet. A family is the prefix that such names share. They are
   * interned by family and index, which avoids hashing their text, so all code must look them up this way.
   */
  findNameId(family: string, index: number): number | null {
    return findNameId(this.sim, family, index)
  }

  /** Interns `text` as the name `index` of a family and returns its string id. */
  addName(family: string, index: number, text: string): number {
    return addName(this.sim, family, index, text)
  }
}
