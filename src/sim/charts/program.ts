/**
 * Compiles the exit, transition and entry actions of one XState transition to a program: a flat list of instructions.
 * Running a program computes the new context, and collects the effects that the kernel then performs.
 */
import type { AnyStateMachine } from 'xstate'
import { ChartArguments, checkParameters, unsupported } from './check.ts'
import type { ChartEffect, ChartEvent } from './stepper.ts'

/** The result so far of handling one event. */
export interface Macrostep {
  context: object
  readonly effects: ChartEffect[]
}

/** A constant effect, or a function for an action that depends on the context: `assign` or a computed delay. */
type Instruction = ChartEffect | ((step: Macrostep, event: ChartEvent) => void)

export interface Program {
  readonly instructions: readonly Instruction[]
  /** The effects if all instructions are constant, else null. All steps share this array. */
  readonly constantEffects: readonly ChartEffect[] | null
}

/** XState's built-in actions are functions that carry their arguments. Each type has only some of these members. */
export interface BuiltInAction {
  readonly type: string
  readonly assignment: object
  readonly event: ChartEvent
  readonly id?: string
  readonly delay: number | string
  readonly sendId?: unknown
}

export function isBuiltIn(action: unknown): action is BuiltInAction {
  return typeof action === 'function' && 'resolve' in action
}

/** Whether XState added the action for an `after`: a delayed raise on entering the state, or a cancel on leaving it. */
export function isTimerOfAfter(action: unknown): boolean {
  return isBuiltIn(action) && String(action.id ?? action.sendId).startsWith('xstate.after.')
}

export function makeProgram(instructions: readonly Instruction[]): Program {
  const effects = instructions.filter((instruction) => typeof instruction !== 'function')
  return { instructions, constantEffects: effects.length === instructions.length ? Object.freeze(effects) : null }
}

export function runProgram({ instructions }: Program, step: Macrostep, event: ChartEvent): void {
  for (const instruction of instructions) {
    if (typeof instruction === 'function') instruction(step, event)
    else step.effects.push(instruction)
  }
}

/** `where` describes the action's place in the machine, for the errors that `unsupported` throws. */
export function compileAction(machine: AnyStateMachine, action: unknown, where: string): Instruction {
  const resolved: unknown = typeof action === 'string' ? machine.implementations.actions[action] : action
  if (isBuiltIn(resolved)) return compileBuiltIn(machine, resolved, where)
  if (typeof action === 'function') unsupported(machine, where, 'an action function without a name (name it in setup)')
  if (typeof action !== 'string') unsupported(machine, where, 'an action with params')
  if (action.startsWith('chart.')) unsupported(machine, where, `an action named '${action}' (reserved for timers)`)
  return Object.freeze({ type: action })
}

function compileBuiltIn(machine: AnyStateMachine, action: BuiltInAction, where: string): Instruction {
  const { type, sendId, assignment } = action
  if (type === 'xstate.assign') return compileAssign(machine, assignment, where)
  if (type === 'xstate.raise' && isTimerOfAfter(action)) return compileTimer(machine, action, where)
  if (type !== 'xstate.cancel') unsupported(machine, where, type.replace(/^xstate\./, ''))
  if (typeof sendId !== 'string') unsupported(machine, where, 'cancel with a computed id')
  return Object.freeze({ type: 'chart.cancel', timer: sendId })
}

/** An assignment is a function that returns the changed members, or an object with a value or function for each. */
function compileAssign(machine: AnyStateMachine, assignment: object, where: string): Instruction {
  for (const part of [assignment, ...Object.values(assignment)]) checkParameters(machine, part, where)
  const members = Object.entries(assignment)
  return (step, event) => {
    const args = new ChartArguments(step.context, event)
    const changes: Record<string, unknown> = typeof assignment === 'function' ? assignment(args) : {}
    for (const [key, value] of members) changes[key] = typeof value === 'function' ? value(args) : value
    step.context = { ...step.context, ...changes }
  }
}

function compileTimer(machine: AnyStateMachine, { event, delay }: BuiltInAction, where: string): Instruction {
  const startTimer = (delayMs: number): ChartEffect => ({ type: 'chart.arm', timer: event.type, delayMs, event })
  const ms: unknown = typeof delay === 'string' ? machine.implementations.delays[delay] : delay
  if (typeof ms === 'number') return Object.freeze(startTimer(ms))
  if (typeof ms !== 'function') unsupported(machine, where, `the delay '${delay}', which setup does not define,`)
  checkParameters(machine, ms, where)
  return ({ context, effects }, trigger) => void effects.push(startTimer(ms(new ChartArguments(context, trigger))))
}
