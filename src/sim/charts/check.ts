/** The chart compiler supports only the XState features that the components use. This file rejects the others. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { type ChartEvent, isReservedEvent } from './stepper.ts'
import { allNodes } from './topology.ts'

/** Throws an error that names the machine, the place in it and the unsupported feature. */
export function unsupported(machine: AnyStateMachine, where: string, feature: string): never {
  throw new Error(`Machine '${machine.id}' uses ${feature} ${where}, which charts do not support.`)
}

/** Throws if a function has `spawn`, `self` or `system` in its parameter list. Other uses throw when they run. */
export function checkParameters(machine: AnyStateMachine, fn: unknown, where: string): void {
  const name = typeof fn === 'function' ? /^[^)]*\b(spawn|self|system)\b[^)]*\)/.exec(String(fn))?.[1] : undefined
  if (name !== undefined) unsupported(machine, where, name)
}

/** The argument of an assigner, a computed delay or a context factory. The members that need a live actor throw. */
export class ChartArguments {
  readonly context: object | undefined
  readonly event: ChartEvent | undefined
  readonly input: unknown

  constructor(context?: object, event?: ChartEvent, input?: unknown) {
    this.context = context
    this.event = event
    this.input = input
  }

  get spawn(): never {
    return rejectLiveActor('spawn')
  }

  get self(): never {
    return rejectLiveActor('self')
  }

  get system(): never {
    return rejectLiveActor('system')
  }
}

function rejectLiveActor(member: string): never {
  throw new Error(`A chart asked for ${member}: there are no live actors.`)
}

/** Throws for unsupported states and transitions. Actions and guards are checked when they are compiled. */
export function checkShape(machine: AnyStateMachine): void {
  checkParameters(machine, machine.config.context, 'in the context factory')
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
