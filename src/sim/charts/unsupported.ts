/** Helpers with which the chart compiler rejects XState features that it does not support. */
import type { AnyStateMachine } from 'xstate'

/** Throws an error that names the machine, the place in it and the unsupported feature. */
export function unsupported(machine: AnyStateMachine, where: string, feature: string): never {
  throw new Error(`Machine '${machine.id}' uses ${feature} ${where}, which charts do not support.`)
}

/** Whether a function has `spawn` in its parameter list. Other uses throw when they run. */
export function asksForSpawn(fn: unknown): boolean {
  if (typeof fn !== 'function') return false
  const source = Function.prototype.toString.call(fn)
  return /\bspawn\b/.test(source.slice(0, Math.max(0, source.indexOf(')'))))
}
