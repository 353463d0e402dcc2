/**
 * Compiles an XState machine to a fast, pure step function that looks transitions up in tables (`tables.ts`). A leaf is
 * a state without children (`isFinal`: the machine has ended). A row lists a leaf's candidate transitions for one event
 * type. A program is a transition's actions; `constantEffects` holds its effects if they are constant.
 */
import type { AnyStateMachine } from 'xstate'
import { getOrAdd } from '#base/collections.ts'
import { ActionArgs } from './actions.ts'
import { checkShape } from './check.ts'
import { runProgram, type Macrostep } from './program.ts'
import {
  assertSteppable,
  MAX_MICROSTEPS,
  type ChartEffect,
  type ChartEvent,
  type ChartState,
  type ChartStep,
  type Stepper,
} from './stepper.ts'
import { firstEnabled, compileTables, candidatesForEvent, type Candidate, type Leaf } from './tables.ts'

/** Cache of steppers. A stepper holds no data of a run, so all runs share one per machine and a sweep compiles once. */
const compiled = new WeakMap<AnyStateMachine, Stepper>()
const NO_EFFECTS: readonly ChartEffect[] = Object.freeze([])
/** An event type that never occurs. */
const NO_EVENT = '\0'

/**
 * The compiled stepper: the machine as precomputed tables and plain functions. Equal to the reference stepper in value,
 * context and effects. Throws at load for an unsupported feature; the error names machine, place and feature. The same
 * machine returns the same stepper again.
 */
export function compiledStepper(machine: AnyStateMachine): Stepper {
  return getOrAdd(compiled, machine, () => makeStepper(machine))
}

function makeStepper(machine: AnyStateMachine): Stepper {
  checkShape(machine)
  const { leaves, start } = compileTables(machine)

  const { program, leaf: first } = start
  const hasFixedStart = program.constantEffects !== null && (first.always.length === 0 || first.isFinal)
  /** The first step if it does not depend on the input, else null. */
  const same: ChartStep | null =
    hasFixedStart && typeof machine.config.context !== 'function'
      ? {
          state: { value: first.value, context: (machine.config.context ?? {}) as object },
          effects: program.constantEffects,
          taken: true,
        }
      : null

  const initial = (input: unknown): ChartStep => {
    if (same !== null) return same
    const event = { type: 'xstate.init', input }
    const context = firstContext(machine, event)
    if (hasFixedStart) return { state: { value: first.value, context }, effects: program.constantEffects, taken: true }
    const run: Macrostep = { context, effects: [], queue: [] }
    runProgram(program, run, event)
    const leaf = settle(machine, first, run, event)
    return { state: { value: leaf.value, context: run.context }, effects: run.effects, taken: true }
  }

  /** Cache of the last look-up: consecutive steps are mostly from the same state with the same event. */
  let leaf = first
  let type = NO_EVENT
  let row: readonly Candidate[] = []

  const step = (state: ChartState, event: ChartEvent): ChartStep => {
    if (state.value !== leaf.value || event.type !== type) loadRow(state.value, event.type)
    if (leaf.isFinal) return { state, effects: NO_EFFECTS, taken: false }
    const chosen = firstEnabled(row, state.context, event)
    if (chosen === null && leaf.always.length === 0) return { state, effects: NO_EFFECTS, taken: false }
    return chosen !== null && isPlain(chosen)
      ? plainStep(state, leaf, chosen)
      : macrostep(machine, state, leaf, chosen, event)
  }

  const loadRow = (value: string, wanted: string): void => {
    const found = leaves.get(value)
    if (found === undefined) throw new Error(`Machine '${machine.id}' has no state '${value}'.`)
    let known = found.candidatesByEvent.get(wanted)
    if (known === undefined) {
      assertSteppable(machine, wanted)
      known = candidatesForEvent(found, wanted)
    }
    leaf = found
    type = wanted
    row = known
  }

  return { machine, initial, step }
}

/** Whether the effects are fixed, the context is unchanged and no further transition follows. */
function isPlain(chosen: Candidate): boolean {
  return chosen.program.constantEffects !== null && (chosen.next.always.length === 0 || chosen.next.isFinal)
}

/** Takes a plain transition. Reuses its last result (`newest`) where that is equal, to avoid allocating. */
function plainStep(state: ChartState, leaf: Leaf, chosen: Candidate): ChartStep {
  const { cachedStep: newest, next } = chosen
  if (newest !== null && (next === leaf ? newest.state === state : newest.state.context === state.context))
    return newest
  chosen.cachedStep = {
    state: next === leaf ? state : { value: next.value, context: state.context },
    effects: chosen.program.constantEffects as readonly ChartEffect[],
    taken: chosen.hasEffect,
  }
  return chosen.cachedStep
}

function macrostep(
  machine: AnyStateMachine,
  state: ChartState,
  leaf: Leaf,
  chosen: Candidate | null,
  event: ChartEvent,
): ChartStep {
  const run: Macrostep = { context: state.context, effects: [], queue: [] }
  if (chosen !== null) runProgram(chosen.program, run, event)
  const last = settle(machine, chosen === null ? leaf : chosen.next, run, event)
  const same = last === leaf && run.context === state.context
  const taken = !same || run.effects.length > 0 || (chosen !== null && chosen.hasEffect)
  return { state: same ? state : { value: last.value, context: run.context }, effects: run.effects, taken }
}

/** Takes eventless transitions and raised events until none is left, and returns the leaf that is then active. */
function settle(machine: AnyStateMachine, from: Leaf, run: Macrostep, event: ChartEvent): Leaf {
  let leaf = from
  let current = event
  let eventless = true
  for (let count = 1, taken = 0; !leaf.isFinal; count += 1) {
    if (count > MAX_MICROSTEPS)
      throw new Error(`Machine '${machine.id}' does not settle after '${event.type}' in '${from.value}'.`)
    const { context } = run
    let chosen: Candidate | null =
      eventless && leaf.always.length > 0 ? firstEnabled(leaf.always, context, current) : null
    const tookEventless: boolean = chosen !== null
    if (chosen === null) {
      const raised = run.queue[taken]
      if (raised === undefined) break
      taken += 1
      current = raised
      chosen = firstEnabled(candidatesForEvent(leaf, raised.type), context, raised)
    }
    const before = leaf
    if (chosen !== null) {
      runProgram(chosen.program, run, current)
      leaf = chosen.next
    }
    // An eventless transition that changed nothing is not retried before the next event, or it would loop forever.
    eventless = !tookEventless || leaf !== before || run.context !== context
  }
  return leaf
}

type InitEvent = ChartEvent & { readonly input: unknown }

/** Argument of a context factory. The factory must be pure and draw no random numbers. */
class FactoryArgs extends ActionArgs {
  readonly input: unknown
  constructor(event: InitEvent) {
    super({}, event)
    this.input = event.input
  }
}

function firstContext(machine: AnyStateMachine, event: InitEvent): object {
  const context: unknown = machine.config.context
  if (typeof context !== 'function') return (context ?? {}) as object
  return { ...(context as (args: FactoryArgs) => object)(new FactoryArgs(event)) }
}
