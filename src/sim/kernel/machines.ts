/**
 * Sends events to the components' state machines, and performs the effects and timers that the transitions return. An
 * effect is an action of the statechart. `sim.recorder` writes the trace, the run's list of records.
 */
import { assert } from '#base/assert.ts'
import type { ChartEffect, ChartStep, Stepper } from '../charts/stepper.ts'
import type { Definition, Effect, SimEvent } from './definition.ts'
import { enqueueTimer, kindOf, type Sim } from './sim.ts'
import { API, type Instance, type Kind, type Timer } from './world.ts'

/** Applies an event, records a change of state and performs the effects. False if the machine ignored the event. */
export function stepInstance(sim: Sim, instance: Instance, event: SimEvent): boolean {
  const { stepper } = kindOf(sim, instance)
  const before = instance.state.value
  const step = stepper.step(instance.state, event)
  if (!step.taken) return false
  instance.state = step.state
  if (step.state.value !== before) recordState(sim, instance, before, event)
  performEffects(sim, instance, step, event)
  return true
}

export function recordState(sim: Sim, instance: Instance, before: string, event: SimEvent): void {
  const name = timerName(sim, instance, event.type)
  sim.recorder.state(sim.world.now, instance.traceId, before, instance.state.value, name, sim.cause)
}

/** Name of a timer in the trace. For XState's delayed transitions, `xstate.after.DELAY.NODE`, it is DELAY. */
function timerName(sim: Sim, instance: Instance, id: string): string {
  if (!id.startsWith('xstate.after.')) return id
  const machine = kindOf(sim, instance).definition.machine.id
  const rest = id.slice('xstate.after.'.length)
  const nodeStart = rest.indexOf(`.${machine}`)
  return nodeStart < 0 ? rest : rest.slice(0, nodeStart)
}

export function performEffects(sim: Sim, instance: Instance, step: ChartStep, event: SimEvent): void {
  if (step.effects.length === 0) return
  const kind = kindOf(sim, instance)
  const api = instance[API] ?? sim.makeApi(sim, instance)
  const { effects } = step
  // Indexed loop: iterating a frozen array allocates an object per element.
  for (let k = 0; k < effects.length; k += 1) {
    const effect = effects[k] as ChartEffect
    const run = effect === kind.lastEffect ? kind.lastHandler : handlerOf(kind, effect) // The last look-up is cached.
    if (run !== null) run(api as never, event)
    else performBuiltIn(sim, instance, effect)
  }
}

/**
 * The component's function for an effect, or null for an effect that the kernel performs. Caches the last look-up:
 * consecutive effects are usually of the same type.
 */
function handlerOf(kind: Kind, effect: ChartEffect): Effect<never> | null {
  const run = kind.handlers.get(effect.type)
  if (run === undefined) assert(false, `${kind.definition.kind} has an effect '${effect.type}'`)
  kind.lastEffect = effect
  kind.lastHandler = run
  return run
}

/** Shared data of all machines of a kind. */
export function makeKind(definition: Definition, stepper: Stepper): Kind {
  const handlers = new Map<string, Effect<never> | null>(Object.entries(definition.effects))
  for (const type of BUILT_IN) handlers.set(type, null)
  return { definition, stepper, handlers, lastEffect: null, lastHandler: null }
}

const BUILT_IN = ['chart.arm', 'chart.cancel'] as const

function performBuiltIn(sim: Sim, instance: Instance, effect: ChartEffect): void {
  if ('delayMs' in effect)
    armTimer(sim, instance, effect.timer, effect.delayMs, { ...effect.event }, /* periodic */ false)
  else if ('timer' in effect) cancelTimer(sim, instance.timers?.get(effect.timer))
}

export function armTimer(
  sim: Sim,
  instance: Instance,
  name: string,
  delayMs: number,
  event: SimEvent,
  periodic: boolean,
): void {
  const { world, recorder } = sim
  if (!(Number.isInteger(delayMs) && delayMs >= 0))
    assert(false, `timer ${name} of ${instance.id} waits whole ms, not ${delayMs}`)
  cancelTimer(sim, instance.timers?.get(name))
  const due = world.now + delayMs
  const nameNumber = recorder.intern(timerName(sim, instance, name))
  recorder.timer(world.now, instance.traceId, nameNumber, 'armed', due, sim.cause)
  instance.timers ??= new Map()
  instance.timers.set(name, enqueueTimer(sim, due, instance, name, nameNumber, event, periodic))
}

/** Starts a timer without a name (`BulkApi.arm`). `number` is the id of the string that labels it in the trace. */
export function armAnonymous(sim: Sim, instance: Instance, number: number, delayMs: number, event: SimEvent): Timer {
  const { world, recorder } = sim
  const due = world.now + delayMs
  recorder.timer(world.now, instance.traceId, number, 'armed', due, sim.cause)
  instance.anonymousTimers += 1
  return enqueueTimer(sim, due, instance, /* name */ null, number, event, /* periodic */ false)
}

/** Stops a running timer, and returns the index of the record that says so. */
function endTimer({ world, recorder }: Sim, timer: Timer, how: 'cancelled' | 'fired', cause: number): number {
  timer.live = false
  if (timer.name === null) timer.of.anonymousTimers -= 1
  else timer.of.timers?.delete(timer.name)
  if (!timer.periodic) world.pending -= 1
  return recorder.timer(world.now, timer.of.traceId, timer.nameNumber, how, timer.at, cause)
}

export function cancelTimer(sim: Sim, timer: Timer | undefined): void {
  if (timer?.live) endTimer(sim, timer, 'cancelled', sim.cause)
}

export function fireTimer(sim: Sim, timer: Timer): void {
  if (!timer.live || timer.of.gone) return
  sim.cause = endTimer(sim, timer, 'fired', timer.cause)
  stepInstance(sim, timer.of, timer.event)
}
