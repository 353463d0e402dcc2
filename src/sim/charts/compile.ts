/**
 * Compiles an XState machine to a pure step function that is much faster than XState's own `transition`. For the
 * active leaf state and the event, a step looks up the candidate transitions (`tables.ts`), takes the first one whose
 * guard passes, runs its actions (`program.ts`), and then follows `always` transitions. It returns the next state, the
 * effects (named actions) that the caller must perform, and `taken`, which is false if the machine ignored the event.
 *
 * Most transitions are constant: they leave the context alone and always have the same effects. `constantStep` is a
 * shortcut for these; `computedStep` handles all others.
 */
import type { AnyStateMachine } from 'xstate'
import { getOrAdd } from '#base/collections.ts'
import { ChartArguments, checkShape } from './check.ts'
import { type Macrostep, runProgram } from './program.ts'
import type { ChartEffect, ChartEvent, ChartState, ChartStep, Stepper } from './stepper.ts'
import { rejectReservedEvent, MAX_MICROSTEPS } from './stepper.ts'
import { type Candidate, compileTables, type Leaf } from './tables.ts'

/** A stepper's results depend only on its arguments, so all simulations share one per machine. */
const compiled = new WeakMap<AnyStateMachine, Stepper>()
const NO_EFFECTS: readonly ChartEffect[] = Object.freeze([])
const ignoredStep = (state: ChartState): ChartStep => ({ state, effects: NO_EFFECTS, taken: false })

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
  // If the first step does not depend on the input, all instances share it. A simulation may start millions of offers.
  const isStartConstant = typeof machine.config.context !== 'function' && constantEffects(start) !== null
  const sharedStart = isStartConstant ? firstStep(machine, start, undefined) : null

  // Consecutive steps are mostly from the same state with the same event, so the last look-up is cached.
  let lastLeaf = start.next
  let lastEventType: string | null = null
  let lastCandidates: readonly Candidate[] = []

  const leafOf = ({ value }: ChartState): Leaf => {
    const leaf = value === lastLeaf.value ? lastLeaf : leaves.get(value)
    if (leaf === undefined) throw new Error(`Machine '${machine.id}' has no state '${value}'.`)
    return leaf
  }

  const cachedCandidatesFor = (leaf: Leaf, eventType: string): readonly Candidate[] => {
    if (leaf !== lastLeaf || eventType !== lastEventType) {
      lastCandidates = candidatesFor(machine, leaf, eventType)
      lastLeaf = leaf
      lastEventType = eventType
    }
    return lastCandidates
  }

  const step = (state: ChartState, event: ChartEvent): ChartStep => {
    const leaf = leafOf(state)
    const candidates = cachedCandidatesFor(leaf, event.type) // Throws for a reserved event, even in a final state.
    if (leaf.isFinal) return ignoredStep(state)
    const chosen = firstEnabled(candidates, state.context, event)
    // XState tries the `always` transitions even after an event that no transition handles.
    if (chosen === null) return leaf.always.length === 0 ? ignoredStep(state) : computedStep(state, leaf, null, event)
    const effects = constantEffects(chosen)
    return effects ? constantStep(state, leaf, chosen, effects) : computedStep(state, leaf, chosen, event)
  }

  /** The general case: runs the actions of the chosen transition, if any, and then the `always` transitions. */
  const computedStep = (state: ChartState, leaf: Leaf, chosen: Candidate | null, event: ChartEvent): ChartStep => {
    const macrostep: Macrostep = { context: state.context, effects: [] }
    if (chosen !== null) runProgram(chosen.program, macrostep, event)
    const nextLeaf = followAlways(machine, chosen?.next ?? leaf, macrostep, event)
    const { context, effects } = macrostep
    const hasChanged = nextLeaf !== leaf || context !== state.context
    if (hasChanged) return { state: { value: nextLeaf.value, context }, effects, taken: true }
    // A transition without target and actions is XState's way to ignore an event, so it does not count as taken.
    return { state, effects, taken: effects.length > 0 || chosen?.hasTargetOrActions === true }
  }

  return { machine, initial: (input) => sharedStart ?? firstStep(machine, start, input), step }
}

/** Creates the context and enters the initial state. */
function firstStep(machine: AnyStateMachine, start: Pick<Candidate, 'program' | 'next'>, input: unknown): ChartStep {
  const event = { type: 'xstate.init', input }
  const declared: object = machine.config.context ?? {}
  const context =
    typeof declared === 'function' ? { ...declared(new ChartArguments(undefined, undefined, input)) } : declared
  const macrostep: Macrostep = { context, effects: [] }
  runProgram(start.program, macrostep, event)
  const { value } = followAlways(machine, start.next, macrostep, event)
  return { state: { value, context: macrostep.context }, effects: macrostep.effects, taken: true }
}

/** The leaf's transitions for an event, or else its wildcard (`*`) transitions. Throws for an event named `*`. */
function candidatesFor(machine: AnyStateMachine, leaf: Leaf, eventType: string): readonly Candidate[] {
  const named = eventType === '*' ? undefined : leaf.candidatesByEvent.get(eventType)
  if (named) return named
  rejectReservedEvent(machine, eventType)
  return leaf.candidatesByEvent.get('*') ?? []
}

/** Returns the first candidate whose guard passes, or null. */
function firstEnabled(candidates: readonly Candidate[], context: object, event: ChartEvent): Candidate | null {
  for (const candidate of candidates) if (candidate.guard === null || candidate.guard(context, event)) return candidate
  return null
}

/** The effects of a constant transition. Null if it is not constant, or if an `always` transition may follow it. */
function constantEffects({ program, next }: Pick<Candidate, 'program' | 'next'>): readonly ChartEffect[] | null {
  return next.always.length === 0 || next.isFinal ? program.constantEffects : null
}

/** Takes a constant transition. To avoid allocating, each transition keeps its last result in `cachedStep`. */
function constantStep(state: ChartState, leaf: Leaf, chosen: Candidate, effects: readonly ChartEffect[]): ChartStep {
  const { cachedStep, next } = chosen
  const stays = next === leaf
  // The result depends only on the context. But if the machine stays in its state, the caller must get back the very
  // state object that it passed in, so that `===` tells whether anything has changed.
  const isReusable = stays ? cachedStep?.state === state : cachedStep?.state.context === state.context
  if (cachedStep && isReusable) return cachedStep
  const nextState = stays ? state : { value: next.value, context: state.context }
  chosen.cachedStep = { state: nextState, effects, taken: chosen.hasTargetOrActions }
  return chosen.cachedStep
}

/** Takes `always` transitions until none is enabled, and returns the leaf that is then active. */
function followAlways(machine: AnyStateMachine, from: Leaf, macrostep: Macrostep, event: ChartEvent): Leaf {
  let leaf = from
  for (let count = 0; count < MAX_MICROSTEPS; count += 1) {
    const { context } = macrostep
    const chosen = leaf.isFinal ? null : firstEnabled(leaf.always, context, event)
    if (chosen === null) return leaf
    runProgram(chosen.program, macrostep, event)
    // A transition that changed nothing is not tried again, or it would loop forever.
    if (chosen.next === leaf && macrostep.context === context) return leaf
    leaf = chosen.next
  }
  throw new Error(`Machine '${machine.id}' does not settle after '${event.type}' in '${from.value}'.`)
}
