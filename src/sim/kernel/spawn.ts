/**
 * Starts state machines. An `Instance` is one running machine, and its `Kind` is the definition that it shares with
 * others. A simulated process contains two sorts of machines:
 * - A component, such as `master`, has a mailbox and receives messages.
 * - A child machine, such as `master/offer:O7`, belongs to a component, its owner, and shares its random numbers.
 * A component counts as its own owner. `world.ts` describes the fields of an instance; those with symbol keys are
 * caches. `nameId` is the number that stands for the machine's id in the run's recording.
 */
import { assert } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import { makeRng } from '#base/rng.ts'
import type { ChartState, ChartStep } from '../charts/stepper.ts'
import type { MachinePlan } from './definition.ts'
import { performEffects, recordState } from './machines.ts'
import { kindNamed, componentRole, type Sim } from './sim.ts'
import { API, KIND, LAST_ROUTE, ROUTE_BY_NAME, sentCounterOf, type Instance, isComponent, type Kind } from './world.ts'
import { addName, findNameId } from './numberedNames.ts'

/** The event that the recording gives as the reason for a machine's first state. */
const START = { type: 'start' } as const

/** Starts a machine that others can find by its id. For a component, `ownerId` is the machine's own id. */
export function spawnMachine(sim: Sim, plan: MachinePlan, process: string, ownerId: string): void {
  const { world } = sim
  const { id, input, state, serviceMs = 0 } = plan
  // A plain `assert` would build its message for every machine, which is slow.
  if (world.instances.has(id)) assert(false, `${id} must not be started twice`)
  const kind = kindNamed(sim, plan.kind)
  const initial = initialStep(kind, input, state)
  const ownerInstance = world.instances.get(ownerId) ?? null
  const instance = newInstance(sim, kind, id, input, initial.state, { process, owner: ownerId, ownerInstance })
  instance.nameId = sim.recorder.intern(id)
  if (isComponent(instance)) setUpComponent(sim, instance, serviceMs)
  world.instances.set(id, instance)
  registerAndEnter(sim, instance, initial, input)
}

/** Makes a component its own owner, and gives it an empty mailbox. `serviceMs` is its time to handle a message. */
function setUpComponent(sim: Sim, instance: Instance, serviceMs: number): void {
  instance.ownerInstance = instance
  instance.mail = {
    role: componentRole(sim, instance.id), // Its part in the protocol, such as `agent`; not a Mesos role.
    sentCounter: sentCounterOf(sim.world, instance.id), // The count of sent messages continues after a restart.
    serviceMs,
    busyWith: null,
    inbox: null,
    [LAST_ROUTE]: null,
    [ROUTE_BY_NAME]: null,
  }
}

/**
 * The state in which a machine starts, and its entry actions (`effects`). A machine that was already running before the
 * scenario began starts in `resumedState`, without entry actions.
 */
function initialStep({ stepper }: Kind, input: unknown, resumedState: string | undefined): ChartStep {
  const initial = stepper.initial(input)
  if (resumedState === undefined) return initial
  return { ...initial, state: { value: resumedState, context: initial.state.context }, effects: [] }
}

/**
 * Starts a child machine whose id is a prefix and an index, such as `master/offer:O` and 7. A run can have millions of
 * these, and hashing their ids is slow. So the machine is anonymous: it cannot be found by its id, and the caller must
 * keep the result. For the same reason, its `nameId` is looked up by prefix and index.
 */
export function spawnAnonymous(
  sim: Sim,
  kindName: string,
  prefix: string,
  index: number,
  component: Instance,
  input: unknown,
): Instance {
  const id = `${prefix}${index}`
  const kind = kindNamed(sim, kindName)
  const initial = kind.stepper.initial(input)
  const instance = newInstance(sim, kind, id, input, initial.state, /* placement */ component)
  instance.isAnonymous = true
  instance.nameId = findNameId(sim, prefix, index) ?? addName(sim, prefix, index, id)
  registerAndEnter(sim, instance, initial, input)
  return instance
}

/** A machine's process, and its owner both as an id and as an object. A child has the same as its component. */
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
  // The fields that are read for every event come first, so that they lie together in the CPU's cache.
  return {
    state,
    gone: false,
    nameId: -1, // Set by the caller.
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
    indexInProcess: -1, // Set by `registerAndEnter`, for a child machine.
    isAnonymous: false,
    unnamedTimerCount: 0,
  }
}

/** Adds a machine to its process, records its first state and performs its entry actions. */
function registerAndEnter(sim: Sim, instance: Instance, step: ChartStep, input: unknown): void {
  const process = sim.world.processes.get(instance.process)
  if (isComponent(instance)) process?.components.add(instance.id)
  else if (process) {
    instance.indexInProcess = process.childMachines.length
    process.childMachines.push(instance)
  }
  recordState(sim, instance, /* previous state */ '', START)
  if (step.effects.length > 0) performEffects(sim, instance, step, { type: 'start', body: input })
}
