/** Creates the instances of state machines, adds them to their process and performs their entry actions. */
import { assert } from '#base/assert.ts'
import type { ChartState, ChartStep } from '../charts/stepper.ts'
import type { MemberPlan } from './definition.ts'
import { performEffects, recordState } from './machines.ts'
import { kindNamed, componentRole, type Sim } from './sim.ts'
import {
  API,
  KIND,
  ROUTE,
  ROUTES,
  numberedNameId,
  sentBy,
  setNumberedNameId,
  componentRng,
  type Instance,
  type Kind,
  type Process,
} from './world.ts'

const START = { type: 'start' } as const

/** Starts a machine under its id. If `owner` is that id, it is a component with a mailbox; else a child of one. */
export function spawnMachine(sim: Sim, member: MemberPlan, process: string, owner: string): void {
  const { world } = sim
  const { kind, id, input, serviceMs = 0, state } = member
  if (world.instances.has(id)) assert(false, `${id} is not there twice`)
  const parent = owner === id ? null : (world.instances.get(owner) ?? null)
  const kindData = kindNamed(sim, kind)
  const initial = firstStep(kindData, input, state)
  const instance = newInstance(sim, kindData, id, process, owner, parent, input, initial.state)
  instance.traceId = sim.recorder.intern(id)
  if (owner === id) {
    instance.ownerInstance = instance
    const [role, sent] = [componentRole(sim, id), sentBy(world, id)]
    instance.mail = { role, sent, serviceMs, busyWith: null, inbox: null, [ROUTE]: null, [ROUTES]: null }
  }
  world.instances.set(id, instance)
  registerAndEnter(sim, instance, initial, input)
}

/** Initial step of a machine. With `state` the machine starts there and performs no entry actions. */
function firstStep({ stepper }: Kind, input: unknown, state: string | undefined): ChartStep {
  const initial = stepper.initial(input)
  if (state === undefined) return initial
  return { state: { value: state, context: initial.state.context }, effects: [], taken: true }
}

/** Starts a child machine of `parent` that is not registered by id. Its id is the prefix `family` plus `index`. */
export function spawnAnonymous(
  sim: Sim,
  kind: string,
  family: string,
  index: number,
  parent: Instance,
  input: unknown,
): Instance {
  const { world, recorder } = sim
  const id = `${family}${index}`
  const kindData = kindNamed(sim, kind)
  const initial = kindData.stepper.initial(input)
  const instance = newInstance(sim, kindData, id, parent.process, parent.id, parent, input, initial.state)
  instance.unlisted = true
  instance.traceId = numberedNameId(world, family, index)
  if (instance.traceId < 0) {
    instance.traceId = recorder.appendString(id)
    setNumberedNameId(world, family, index, instance.traceId)
  }
  registerAndEnter(sim, instance, initial, input)
  return instance
}

function newInstance(
  sim: Sim,
  kindData: Kind,
  id: string,
  process: string,
  owner: string,
  parent: Instance | null,
  input: unknown,
  state: ChartState,
): Instance {
  const { world, scenario } = sim
  const { definition } = kindData
  // Field order matters: the fields of every step come first, because ten thousand machines exceed the CPU cache.
  return {
    state,
    gone: false,
    traceId: -1,
    ownerInstance: parent,
    [KIND]: kindData,
    [API]: null,
    mail: null,
    process,
    data: definition.data ? definition.data(input, scenario) : null,
    id,
    kind: definition.kind,
    owner,
    rng: parent ? parent.rng : componentRng(world, scenario.seed, owner),
    timers: null,
    indexInProcess: -1,
    unlisted: false,
    anonymousTimers: 0,
  }
}

/** Adds a machine to its process, records its first state (as a change from '') and performs its entry actions. */
function registerAndEnter(sim: Sim, instance: Instance, step: ChartStep, input: unknown): void {
  addToProcess(sim.world.processes.get(instance.process), instance)
  recordState(sim, instance, '', START)
  if (step.effects.length > 0) performEffects(sim, instance, step, { type: 'start', body: input })
}

function addToProcess(process: Process | undefined, instance: Instance): void {
  if (!process) return
  if (instance.owner === instance.id) process.members.add(instance.id)
  else instance.indexInProcess = process.machines.push(instance) - 1
}
