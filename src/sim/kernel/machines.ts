/**
 * Runs the simulation's state machines and their timers.
 *
 * An `Instance` is one running machine, such as `agent-1`. Its `Kind` has what all agents share: a `stepper`, which
 * computes the next state and the effects (statechart actions) for an event, and the `handlers` that perform effects.
 *
 * `sim.recorder` appends records to the trace, the log of the run. It takes names as numbers (a `nameId` is an interned
 * string). Each record has a `cause`, the index of the record that led to it; `sim.cause` is that of the current event.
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

/** Shortens XState's name of a delayed transition, `xstate.after.DELAY.MACHINE.STATE`, to DELAY. Other names stay. */
function traceNameOf(sim: Sim, instance: Instance, id: string): string {
  if (!id.startsWith('xstate.after.')) return id
  const machine = kindOf(sim, instance).definition.machine.id
  const rest = id.slice('xstate.after.'.length)
  const delayEnd = rest.indexOf(`.${machine}`)
  return delayEnd < 0 ? rest : rest.slice(0, delayEnd)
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

/** Null for the kernel's own timer effects. Caches the last look-up, because consecutive effects are usually equal. */
function handlerOf(kind: Kind, effect: ChartEffect): Handler | null {
  if (effect !== kind.lastEffect) {
    kind.lastEffect = effect
    kind.lastHandler = kind.handlers.get(effect.type) ?? null
  }
  return kind.lastHandler
}

export function makeKind(definition: Definition, stepper: Stepper): Kind {
  // The cast forgets the type of the component's data. This is safe because a handler only gets its own component's.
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

/**
 * Starts a timer that sends `event` once, and replaces the instance's timer of the same name. The run goes on while
 * `world.foregroundEntries` is above 0. That counts all queued entries, except background timers like a heartbeat's.
 */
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

/**
 * Starts a timer that is not listed in `instance.timers`; the caller keeps the result to cancel it. Such timers are
 * only counted, so that they can be subtracted from `world.foregroundEntries` if the instance is removed.
 */
export function armAnonymousTimer(
  sim: Sim,
  instance: Instance,
  nameId: number,
  delayMs: number,
  event: SimEvent,
): Timer {
  instance.unnamedTimerCount += 1
  return enqueueTimer(sim, instance, nameId, delayMs, event)
}

/** Records the start of a timer and queues it. `nameId` is its label in the trace, which anonymous timers have too. */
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
  const seq = 0 // Orders the entries of one instant; `addToQueue` sets it.
  const timer: Timer = { kind: 'timer', instance, name: null, nameId, event, cause, isBackground, live: true, at, seq }
  addToQueue(world, timer)
  return timer
}

/** Stops a running timer, and returns the index of the record that says so. */
function endTimer({ world, recorder }: Sim, timer: Timer, how: 'cancelled' | 'fired', cause: number): number {
  timer.live = false // A cancelled timer stays in the queue, and `fireTimer` ignores it.
  if (timer.name === null) timer.instance.unnamedTimerCount -= 1
  else timer.instance.timers?.delete(timer.name)
  if (!timer.isBackground) world.foregroundEntries -= 1 // `addToQueue` has counted it.
  return recorder.timer(world.now, timer.instance.nameId, timer.nameId, how, timer.at, cause)
}

export function cancelTimer(sim: Sim, timer: Timer | undefined): void {
  if (timer?.live) endTimer(sim, timer, 'cancelled', sim.cause)
}

export function fireTimer(sim: Sim, timer: Timer): void {
  if (!timer.live || timer.instance.gone) return
  // The `armed` record causes the `fired` record, which in turn causes all that the machine does now.
  sim.cause = endTimer(sim, timer, 'fired', timer.cause)
  stepInstance(sim, timer.instance, timer.event)
}
