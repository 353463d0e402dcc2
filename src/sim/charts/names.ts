import { cancel, raise, type AnyStateMachine } from 'xstate'
import type { BuiltIn } from './actions.ts'
import { combinationOf } from './guards.ts'

/**
 * Names of guards and actions as the chart's author would write them. Function names are not used, because a build
 * shortens them.
 */

/** Name of a guard: `isBig`, `not(isBig)`, `and(isBig, isOdd)`; `condition` for an inline function. */
export function guardName(guard: unknown): string | null {
  if (guard === undefined || guard === null) return null
  if (typeof guard === 'string') return guard
  if (typeof guard === 'object') return typeOf(guard)
  const combination = typeof guard === 'function' ? combinationOf(guard) : null
  if (combination === null) return 'condition'
  return `${combination.by ?? 'condition'}(${combination.parts.map(guardName).join(', ')})`
}

/** Name of an action: that of a custom action; `assign`, `raise Ping` or `cancel drain` for an inline built-in one. */
export function actionName(action: unknown): string {
  if (typeof action === 'string') return action
  if (typeof action !== 'function') return typeOf(action)
  const builtIn = action as unknown as BuiltIn
  if (builtIn.type === RAISE) return typeof builtIn.event === 'object' ? `raise ${typeOf(builtIn.event)}` : 'raise'
  if (builtIn.type === CANCEL) return typeof builtIn.sendId === 'string' ? `cancel ${builtIn.sendId}` : 'cancel'
  return builtIn.type.replace(/^xstate\./, '')
}

const RAISE = typeOf(raise({ type: 'x' }))
const CANCEL = typeOf(cancel('x'))

function typeOf(named: unknown): string {
  return String((named as { type?: unknown }).type)
}

/**
 * Whether XState added the action itself: each `after` adds a raise to the entry and a cancel to the exit of its state.
 */
export function isTimerOfAfter(action: unknown): boolean {
  if (typeof action !== 'function') return false
  const { id, sendId } = action as unknown as BuiltIn
  return [id, sendId].some((name) => typeof name === 'string' && name.startsWith('xstate.after.'))
}

/** A delay in milliseconds if it is a number, else its name, because it is computed when the timer is armed. */
export function delayOf(machine: AnyStateMachine, delay: unknown): number | string | null {
  if (typeof delay === 'number') return delay
  if (typeof delay !== 'string') return null
  const found: unknown = machine.implementations.delays[delay]
  return typeof found === 'number' ? found : delay
}
