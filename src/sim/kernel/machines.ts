/**
 * Sends events to the components' state machines, and performs the effects and timers that the transitions return. An
 * effect is an action of the statechart. `sim.recorder` logs records; `sim.cause` is the one that led to this event.
 */
import { assert } from '#base/assert.ts'
import type { ChartArm, ChartCancel, ChartEffect, ChartStep, Stepper } from '../charts/stepper.ts'
import type { Definition, SimEvent } from './definition.ts'
import { addToQueue, kindOf, type Sim } from './sim.ts'
import type { Handler, Instance, Kind, Timer } from './world.ts'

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
  const name = traceNameOf(sim, instance, event.type)
  sim.recorder.state(sim.world.now, instance.nameId, before, instance.state.value, name, sim.cause)
}

/** Name of an event or timer in the trace. For XState's delayed transitions, `xstate.after.DELAY.NODE`, it is DELAY. */
function traceNameOf(sim: Sim, instance: Instance, id: string): string {
  if (!id.startsWith('xstate.after.')) return id
  const machine = kindOf(sim, instance).definition.machine.id
  const rest = id.slice('xstate.after.'.length)
  const nodeStart = rest.indexOf(`.${machine}`)
  return nodeStart < 0 ? rest : rest.slice(0, nodeStart)
}

export function performEffects(sim: Sim, instance: Instance, step: ChartStep, event: SimEvent): void {
  if (step.effects.length === 0) return
  const kind = kindOf(sim, instance)
  const api = sim.apiOf(sim, instance)
  const { effects } = step
  // Indexed loop: iterating a frozen array allocates an object per element.
  for (let i = 0; i < effects.length; i += 1) {
    const effect = effects[i] as ChartEffect
    const handler = handlerOf(kind, effect)
    if (handler !== null) handler(api, event)
    else performTimerEffect(sim, instance, effect)
  }
}

/** The component's function for an effect, or null. Caches the last look-up: consecutive effects are usually equal. */
function handlerOf(kind: Kind, effect: ChartEffect): Handler | null {
  if (effect !== kind.lastEffect) {
    kind.lastEffect = effect
    kind.lastHandler = kind.handlers.get(effect.type) ?? null
  }
  return kind.lastHandler
}

export function makeKind(definition: Definition, stepper: Stepper): Kind {
  // Each component types its `Api` with its own data and messages, which the kernel cannot name. The cast holds because
  // a machine's `Api` returns the data that its own definition, or its owner's, has created.
  const effects = definition.effects as Readonly<Record<string, Handler>>
  return { definition, stepper, handlers: new Map(Object.entries(effects)), lastEffect: null, lastHandler: null }
}

const startsTimer = (effect: ChartEffect): effect is ChartArm => effect.type === 'chart.arm'
const cancelsTimer = (effect: ChartEffect): effect is ChartCancel => effect.type === 'chart.cancel'

/** The kernel itself performs the effects of a chart's delayed transitions. */
function performTimerEffect(sim: Sim, instance: Instance, effect: ChartEffect): void {
  if (startsTimer(effect)) armTimer(sim, instance, effect.timer, effect.delayMs, { ...effect.event })
  else if (cancelsTimer(effect)) cancelTimer(sim, instance.timers?.get(effect.timer))
  else assert(false, `${instance.kind} must implement the effect '${effect.type}'`)
}

/** Starts a timer that fires once. A background timer, such as a heartbeat's, does not keep the run from ending. */
export function armTimer(
  sim: Sim,
  instance: Instance,
  name: string,
  delayMs: number,
  event: SimEvent,
  isBackground = false,
): void {
  if (!(Number.isInteger(delayMs) && delayMs >= 0))
    assert(false, `timer ${name} of ${instance.id} must wait whole ms, not ${delayMs}`)
  cancelTimer(sim, instance.timers?.get(name))
  const nameId = sim.recorder.intern(traceNameOf(sim, instance, name))
  const timer = enqueueTimer(sim, instance, nameId, delayMs, event, isBackground)
  timer.name = name
  instance.timers ??= new Map()
  instance.timers.set(name, timer)
}

/** Starts a timer that cannot be looked up by name: the caller keeps the reference. */
export function armAnonymous(sim: Sim, instance: Instance, nameId: number, delayMs: number, event: SimEvent): Timer {
  instance.anonymousTimers += 1
  return enqueueTimer(sim, instance, nameId, delayMs, event)
}

/** Records the start of a timer and queues it. `nameId` is its label in the trace's table of strings. */
function enqueueTimer(
  sim: Sim,
  instance: Instance,
  nameId: number,
  delayMs: number,
  event: SimEvent,
  isBackground = false,
): Timer {
  const { world, recorder } = sim
  const at = world.now + delayMs
  const cause = recorder.timer(world.now, instance.nameId, nameId, 'armed', at, sim.cause)
  const seq = 0 // `addToQueue` sets it.
  const timer: Timer = { kind: 'timer', instance, name: null, nameId, event, cause, isBackground, live: true, at, seq }
  addToQueue(world, timer)
  return timer
}

/** Stops a running timer, and returns the index of the record that says so. */
function endTimer({ world, recorder }: Sim, timer: Timer, how: 'cancelled' | 'fired', cause: number): number {
  timer.live = false
  if (timer.name === null) timer.instance.anonymousTimers -= 1
  else timer.instance.timers?.delete(timer.name)
  if (!timer.isBackground) world.foregroundEntries -= 1
  return recorder.timer(world.now, timer.instance.nameId, timer.nameId, how, timer.at, cause)
}

export function cancelTimer(sim: Sim, timer: Timer | undefined): void {
  if (timer?.live) endTimer(sim, timer, 'cancelled', sim.cause)
}

export function fireTimer(sim: Sim, timer: Timer): void {
  if (!timer.live || timer.instance.gone) return
  sim.cause = endTimer(sim, timer, 'fired', timer.cause)
  stepInstance(sim, timer.instance, timer.event)
}
