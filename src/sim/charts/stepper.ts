/** A stepper runs a state chart as a pure function: from a state and an event to the next state and its effects. */
import type { AnyStateMachine } from 'xstate'

/** State of a machine. Plain data: it can be cloned, compared and stored in a checkpoint. */
export interface ChartState {
  /** Dotted path of the active leaf, e.g. `connected.active`; empty for a machine without states. */
  readonly value: string
  readonly context: object
}

/** An event with any further members. */
export interface ChartEvent {
  readonly type: string
}

/** Starts a timer: a state with `after` was entered. When it is due, `event` is sent to the same machine. */
export interface ChartArm {
  readonly type: 'chart.arm'
  /** The event's own type, which is unique within the machine. */
  readonly timer: string
  readonly delayMs: number
  readonly event: ChartEvent
}

/** Stops a timer because its state was left or a `cancel` action ran. The timer need not be running. */
export interface ChartCancel {
  readonly type: 'chart.cancel'
  readonly timer: string
}

/** A named action, which the component's table of effects implements. */
export interface ChartAction {
  readonly type: string
}

export type ChartEffect = ChartArm | ChartCancel | ChartAction

export interface ChartStep {
  readonly state: ChartState
  /** In the order of XState: exit, transition, entry. Steps may share the array: do not change it. */
  readonly effects: readonly ChartEffect[]
  /** False if no transition was taken and there are no effects; `state` is then the same object. */
  readonly taken: boolean
}

/**
 * Steps one machine; implemented by `compile.ts` and by a reference stepper that calls XState. It is pure, so
 * one stepper serves all components of its kind. Context factory, guards and assigners must be pure as well,
 * because they may run more often than expected (the reference stepper calls the factory at every step).
 * A machine in a top-level final state takes no more events, like a live actor.
 */
export interface Stepper {
  readonly machine: AnyStateMachine
  /** Enters the initial state. Throws the errors of the context factory. */
  initial(input: unknown): ChartStep
  /** One macrostep. Throws for a state that the machine does not have and for a loop that never settles. */
  step(state: ChartState, event: ChartEvent): ChartStep
}

/** Maximum number of `always` transitions in one step. A longer loop never settles: a bug in the chart. */
export const MAX_MICROSTEPS = 200

/** Whether XState gives the event type a meaning of its own. */
export function isReservedEvent(type: string): boolean {
  return type === '*' || type === 'xstate.stop' || type === 'xstate.init' || type.startsWith('xstate.error')
}

export function rejectReservedEvent(machine: AnyStateMachine, type: string): void {
  if (isReservedEvent(type))
    throw new Error(`Machine '${machine.id}' was sent '${type}', which is no event of the world.`)
}
