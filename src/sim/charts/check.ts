/** The chart compiler supports only the XState features that the components use. This file rejects the others. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { isReservedEvent } from './stepper.ts'
import { allNodes } from './topology.ts'

/** Throws an error that names the machine, the place in it and the unsupported feature. */
export function unsupported(machine: AnyStateMachine, where: string, feature: string): never {
  throw new Error(`Machine '${machine.id}' uses ${feature} ${where}, which charts do not support.`)
}

/** Whether a function has `spawn` in its parameter list. Other uses throw when they run. */
export function asksForSpawn(fn: unknown): boolean {
  return typeof fn === 'function' && /^[^)]*\bspawn\b[^)]*\)/.test(String(fn))
}

/** Throws for unsupported states and transitions. Actions and guards are checked when they are compiled. */
export function checkShape(machine: AnyStateMachine): void {
  if (asksForSpawn(machine.config.context)) unsupported(machine, 'in the context factory', 'spawn')
  if (machine.root.type === 'final') unsupported(machine, 'at the root', 'a final root')
  for (const node of allNodes(machine.root)) {
    const feature = unsupportedFeature(node)
    if (feature !== null) unsupported(machine, `in '${node.id}'`, feature)
  }
}

function unsupportedFeature(node: AnyStateNode): string | null {
  if (node.type === 'parallel') return 'parallel states'
  if (node.type === 'history') return 'history'
  if (node.invoke.length > 0) return 'invoke'
  if (node.config.output !== undefined) return 'output'
  if ('route' in node.config && node.config.route !== undefined) return 'route'
  if (node.parent !== undefined && node.key.includes('.')) return 'a dot in the name of a state'
  if (node.type === 'final' && Object.keys(node.states).length > 0) return 'states inside a final state'
  if (node.type === 'final' && node.path.length > 1) return 'a nested final state'
  if (node.config.onDone !== undefined) return 'onDone'
  if (node.initial.actions.length > 0) return 'actions of an initial transition'
  for (const type of node.transitions.keys())
    if (type !== '*' && (isReservedEvent(type) || type.endsWith('.*'))) return `a transition on '${type}'`
  const edges = [...node.transitions.values(), node.always ?? []].flat()
  return edges.some(({ target = [] }) => target.length > 1) ? 'several targets in one transition' : null
}
