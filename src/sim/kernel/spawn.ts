/**
 * Creates state machines, adds them to their process and performs their entry actions. A process contains components
 * (such as the master), and a component may own child machines (such as one per offer). An `Instance` is one running
 * state machine of either sort. A `Kind` is what all machines of one definition share. Members with symbol keys are
 * caches, which checkpoints do not copy.
 */
import { assert } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import { makeRng } from '#base/rng.ts'
import type { ChartState, ChartStep } from '../charts/stepper.ts'
import type { MemberPlan } from './definition.ts'
import { performEffects, recordState } from './machines.ts'
import { kindNamed, componentRole, type Sim } from './sim.ts'
import { API, KIND, LAST_ROUTE, ROUTE_BY_NAME, sentCounterOf, type Instance, isComponent, type Kind } from './world.ts'
import { addName, findNameId } from './numberedNames.ts'

const START = { type: 'start' } as const

/** Starts a machine under its id. If `owner` is that id, it is a component with a mailbox; else a child of one. */
export function spawnMachine(sim: Sim, member: MemberPlan, process: string, owner: string): void {
  const { world } = sim
  const { id, input, state, serviceMs = 0 } = member
  if (world.instances.has(id)) assert(false, `${id} must not be started twice`)
  const kind = kindNamed(sim, member.kind)
  const initial = firstStep(kind, input, state)
  const ownerInstance = world.instances.get(owner) ?? null
  const instance = newInstance(sim, kind, id, input, initial.state, { process, owner, ownerInstance })
  instance.nameId = sim.recorder.intern(id)
  if (isComponent(instance)) {
    instance.ownerInstance = instance
    const [sent, role] = [sentCounterOf(world, id), componentRole(sim, id)]
    instance.mail = { role, sent, serviceMs, busyWith: null, inbox: null, [LAST_ROUTE]: null, [ROUTE_BY_NAME]: null }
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

/**
 * Starts a child machine with a numbered name, such as `master/offer:O` + 7. There are too many of these for hash maps:
 * the machine is not registered by id, and the trace's id of its name is found by prefix and index.
 */
export function spawnAnonymous(
  sim: Sim,
  kindName: string,
  prefix: string,
  index: number,
  owner: Instance,
  input: unknown,
): Instance {
  const id = `${prefix}${index}`
  const kind = kindNamed(sim, kindName)
  const initial = kind.stepper.initial(input)
  const instance = newInstance(sim, kind, id, input, initial.state, owner)
  instance.isAnonymous = true
  instance.nameId = findNameId(sim, prefix, index) ?? addName(sim, prefix, index, id)
  registerAndEnter(sim, instance, initial, input)
  return instance
}

/** Where a machine lives. A component owns itself, so its children have the same placement as the component. */
type Placement = Pick<Instance, 'process' | 'owner' | 'ownerInstance'>

function newInstance(
  sim: Sim,
  kind: Kind,
  id: string,
  input: unknown,
  state: ChartState,
  placement: Placement,
): Instance {
  const { process, owner, ownerInstance } = placement
  const { world, scenario } = sim
  const { definition } = kind
  // Field order matters: the fields of every step come first, because ten thousand machines exceed the CPU cache.
  return {
    state,
    gone: false,
    nameId: -1,
    ownerInstance,
    [KIND]: kind,
    [API]: null,
    mail: null,
    process,
    data: definition.data ? definition.data(input, scenario) : null,
    id,
    kind: definition.kind,
    owner,
    rng: ownerInstance?.rng ?? getOrAdd(world.rngs, owner, () => makeRng(scenario.seed, owner)),
    timers: null,
    indexInProcess: -1,
    isAnonymous: false,
    anonymousTimers: 0,
  }
}

/** Adds a machine to its process, records its first state (as a change from '') and performs its entry actions. */
function registerAndEnter(sim: Sim, instance: Instance, step: ChartStep, input: unknown): void {
  const process = sim.world.processes.get(instance.process)
  if (isComponent(instance)) process?.components.add(instance.id)
  else if (process) instance.indexInProcess = process.childMachines.push(instance) - 1
  recordState(sim, instance, '', START)
  if (step.effects.length > 0) performEffects(sim, instance, step, { type: 'start', body: input })
}
