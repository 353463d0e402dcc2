/**
 * Lets a simulated component, such as the master, create state machines and timers by the ten thousand: one for each
 * offer or offer filter. Hashing that many names would be slow, so this API avoids it in two ways:
 *
 * 1. Its machines and timers are anonymous. The kernel cannot find them by name, as it does all others. Instead the
 *    component gets a handle, keeps it in its data, and passes it back to use the machine or timer.
 * 2. The trace (the run's event log) still needs their names, and refers to each by a `nameId`. That id is cached in an
 *    array instead of a hash map. Each family of similar names has one array, in which the caller chooses the index.
 */
import type { SimEvent } from './definition.ts'
import { armAnonymousTimer, cancelTimer, stepInstance } from './machines.ts'
import { removeInstance } from './processes.ts'
import type { Sim } from './sim.ts'
import { spawnAnonymous } from './spawn.ts'
import type { Instance, Timer } from './world.ts'
import { addName, findNameId } from './numberedNames.ts'

/** Handle of a state machine. It is the kernel's own `Instance`, with a type that hides the internal fields. */
export interface MachineHandle {
  readonly id: string
  /** Dotted path of the active state. */
  readonly state: { readonly value: string }
  /** Whether the machine was removed. */
  readonly gone: boolean
}

/** Handle of a running timer. Likewise, it is the kernel's own `Timer`. */
export interface AnonymousTimer {
  readonly nameId: number
}

export class BulkApi {
  private readonly sim: Sim
  /** The state machine whose action uses this API: a component, or one of its child machines. */
  private readonly caller: Instance

  constructor(sim: Sim, caller: Instance) {
    this.sim = sim
    this.caller = caller
  }

  /** Starts a child machine of the caller's component. `master/offer:O` and 7 give it the id `master/offer:O7`. */
  spawn(kind: string, idPrefix: string, index: number, input: unknown): MachineHandle {
    const component = this.caller.ownerInstance ?? this.caller
    return spawnAnonymous(this.sim, kind, idPrefix, index, component, input)
  }

  /** Makes a machine handle an event immediately. Returns false if it was removed or ignored the event. */
  step(machine: MachineHandle, event: SimEvent): boolean {
    return !machine.gone && stepInstance(this.sim, machine as Instance, event)
  }

  remove(machine: MachineHandle): void {
    if (!machine.gone) removeInstance(this.sim, machine as Instance)
  }

  /** Sends `event` to the caller after the delay. `nameId` comes from `findNameId` or `addName`. */
  startTimer(nameId: number, delayMs: number, event: SimEvent): AnonymousTimer {
    return armAnonymousTimer(this.sim, this.caller, nameId, delayMs, event)
  }

  cancelTimer(timer: AnonymousTimer): void {
    cancelTimer(this.sim, timer as Timer)
  }

  /** The `nameId` that `addName` has cached under this family and index, or null. */
  findNameId(family: string, index: number): number | null {
    return findNameId(this.sim, family, index)
  }

  /** Adds the name `text` to the trace and returns its `nameId`. `family` and `index` are only the cache's key. */
  addName(family: string, index: number, text: string): number {
    return addName(this.sim, family, index, text)
  }
}
