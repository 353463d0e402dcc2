/** Compiles the guards of an XState machine to plain functions of context and event, and names them for drawing. */
import type { PictureGuard } from '#model/chart.ts'
import { and, not, or, type AnyStateMachine } from 'xstate'
import { unsupported } from './check.ts'
import type { ChartEvent } from './stepper.ts'

export type Guard = (context: object, event: ChartEvent) => boolean

/** A guard as XState stores it: `{ type, params }` if it has a name, `check` and `guards` if it combines others. */
interface GuardParts {
  readonly type?: string
  readonly params?: unknown
  readonly check?: unknown
  readonly guards?: readonly unknown[]
}

function guardParts(guard: unknown): GuardParts {
  return typeof guard === 'string' ? { type: guard } : (guard as GuardParts) // -- XState exports no such type
}

/** Combinators are recognized by their `check` function, because a build renames functions. */
const COMBINATORS = new Map([
  [guardParts(and([])).check, 'and'],
  [guardParts(or([])).check, 'or'],
  [guardParts(not(() => true)).check, 'not'],
])

/** Converts a guard to plain data. An inline function is called `condition`. */
export function guardTree(guard: unknown): PictureGuard {
  const { type = 'condition', params, check, guards } = guardParts(guard)
  if (guards) return { operator: String(COMBINATORS.get(check)), operands: guards.map(guardTree) }
  return typeof params === 'object' && params !== null ? { name: type, params } : { name: type }
}

/** Returns `isBig`, `not(isBig)` or `and(isBig, isOdd)`. */
export function guardName(guard: PictureGuard): string {
  return 'name' in guard ? guard.name : `${guard.operator}(${guard.operands.map(guardName).join(', ')})`
}

/** Compiles inline and named guards, and `and`, `or` and `not` of them. Throws for `stateIn` and unknown names. */
export function compileGuard(machine: AnyStateMachine, guard: unknown, where: string): Guard {
  const { type, params } = guardParts(guard)
  const test: unknown = type === undefined ? guard : machine.implementations.guards[type]
  if (typeof test !== 'function') unsupported(machine, where, `the guard '${type}', which setup does not define,`)
  if (typeof params === 'function') unsupported(machine, where, 'a guard with computed params')
  const { check, guards = [] } = guardParts(test)
  if (check === undefined) return (context, event) => Boolean(test({ context, event }, params))

  const operands = guards.map((operand) => compileGuard(machine, operand, where))
  const combinator = COMBINATORS.get(check)
  if (combinator === 'and') return (context, event) => operands.every((operand) => operand(context, event))
  if (combinator === 'or') return (context, event) => operands.some((operand) => operand(context, event))
  if (combinator === 'not') return (context, event) => !operands.some((operand) => operand(context, event))
  return unsupported(machine, where, 'a guard built with stateIn or another combinator')
}
