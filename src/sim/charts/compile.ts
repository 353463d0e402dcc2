/**
 * Compiles an XState machine to a pure step function that is much faster than XState's own `transition`. For the
 * active leaf state and the event, a step looks up the candidate transitions (`tables.ts`), takes the first one whose
 * guard passes, runs its actions (`program.ts`), and then follows `always` transitions.
 */
import type { AnyStateMachine } from 'xstate'
import { getOrAdd } from '#base/collections.ts'
import { checkShape } from './check.ts'
import { type Macrostep, runProgram, spawn } from './program.ts'
import type { ChartEffect, ChartEvent, ChartState, ChartStep, Stepper } from './stepper.ts'
import { assertSteppable, MAX_MICROSTEPS } from './stepper.ts'
import { type Candidate, compileTables, type Leaf } from './tables.ts'

/** Cache of steppers. A stepper holds no data of a run, so all runs share one per machine and a sweep compiles once. */
const compiled = new WeakMap<AnyStateMachine, Stepper>()
const NO_EFFECTS: readonly ChartEffect[] = Object.freeze([])

/**
 * Returns the machine's stepper, whose states and effects equal those that XState computes. Throws for an unsupported
 * feature; the error names machine, place and feature.
 */
export function compiledStepper(machine: AnyStateMachine): Stepper {
  return getOrAdd(compiled, machine, () => makeStepper(machine))
}

function makeStepper(machine: AnyStateMachine): Stepper {
  checkShape(machine)
  const { leaves, start } = compileTables(machine)
  const context: object = machine.config.context ?? {}

  const initial = (input: unknown): ChartStep => {
    const event = { type: 'xstate.init', input }
    const run = { context: typeof context === 'function' ? { ...context({ input, spawn }) } : context, effects: [] }
    runProgram(start.program, run, event)
    const { value } = followAlways(machine, start.next, run, event)
    return { state: { value, context: run.context }, effects: run.effects, taken: true }
  }
  // If the first step does not depend on the input, all instances share it. A run may start millions of offers.
  const sharedStart = typeof context !== 'function' && constantEffects(start) ? initial(undefined) : null

  // Cache of the last look-up: consecutive steps are mostly from the same state with the same event.
  let leaf = start.next
  let eventType: string | null = null
  let candidates: readonly Candidate[] = []

  const lookUp = (value: string, type: string): void => {
    const found = leaves.get(value)
    if (found === undefined) throw new Error(`Machine '${machine.id}' has no state '${value}'.`)
    const named = type === '*' ? undefined : found.candidatesByEvent.get(type)
    if (named === undefined) assertSteppable(machine, type)
    leaf = found
    eventType = type
    candidates = named ?? found.candidatesByEvent.get('*') ?? []
  }

  const step = (state: ChartState, event: ChartEvent): ChartStep => {
    if (state.value !== leaf.value || event.type !== eventType) lookUp(state.value, event.type)
    if (leaf.isFinal) return { state, effects: NO_EFFECTS, taken: false }
    const chosen = firstEnabled(candidates, state.context, event)
    if (chosen === null && leaf.always.length === 0) return { state, effects: NO_EFFECTS, taken: false }
    const effects = chosen && constantEffects(chosen)
    if (chosen && effects) return constantStep(state, leaf, chosen, effects)

    const run: Macrostep = { context: state.context, effects: [] }
    if (chosen !== null) runProgram(chosen.program, run, event)
    const last = followAlways(machine, chosen?.next ?? leaf, run, event)
    const isSame = last === leaf && run.context === state.context
    const taken = !isSame || run.effects.length > 0 || chosen?.hasEffect === true
    return { state: isSame ? state : { value: last.value, context: run.context }, effects: run.effects, taken }
  }

  return { machine, initial: (input) => sharedStart ?? initial(input), step }
}

/** Returns the first candidate whose guard passes, or null. */
function firstEnabled(candidates: readonly Candidate[], context: object, event: ChartEvent): Candidate | null {
  for (const candidate of candidates) if (candidate.guard === null || candidate.guard(context, event)) return candidate
  return null
}

/** Returns a transition's effects if they are constant, it keeps the context and no `always` follows; else null. */
function constantEffects({ program, next }: Pick<Candidate, 'program' | 'next'>): readonly ChartEffect[] | null {
  return next.always.length === 0 || next.isFinal ? program.constantEffects : null
}

/** Takes a transition with constant effects. Reuses its last result where that is equal, to avoid allocating. */
function constantStep(state: ChartState, leaf: Leaf, chosen: Candidate, effects: readonly ChartEffect[]): ChartStep {
  const { cachedStep, next } = chosen
  const stays = next === leaf
  if (cachedStep && (stays ? cachedStep.state === state : cachedStep.state.context === state.context)) return cachedStep
  const nextState = stays ? state : { value: next.value, context: state.context }
  chosen.cachedStep = { state: nextState, effects, taken: chosen.hasEffect }
  return chosen.cachedStep
}

/** Takes `always` transitions until none is enabled, and returns the leaf that is then active. */
function followAlways(machine: AnyStateMachine, from: Leaf, run: Macrostep, event: ChartEvent): Leaf {
  let leaf = from
  for (let count = 0; count < MAX_MICROSTEPS; count += 1) {
    const { context } = run
    const chosen = leaf.isFinal ? null : firstEnabled(leaf.always, context, event)
    if (chosen === null) return leaf
    runProgram(chosen.program, run, event)
    // A transition that changed nothing is not tried again, or it would loop forever.
    if (chosen.next === leaf && run.context === context) return leaf
    leaf = chosen.next
  }
  throw new Error(`Machine '${machine.id}' does not settle after '${event.type}' in '${from.value}'.`)
}
