/** Converts an XState machine to the plain data from which the page draws its state chart. */
import type { ChartPicture, PictureState, PictureTransition } from '#model/chart.ts'
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { checkShape } from './check.ts'
import { guardName, guardTree } from './guards.ts'
import { isBuiltIn, isTimerOfAfter } from './program.ts'
import { allNodes, type Edge, selfAndAncestors } from './topology.ts'

/** Exports a chart for drawing. Throws for XState features that the simulator does not support. */
export function exportChart(machine: AnyStateMachine): ChartPicture {
  checkShape(machine)
  const nodes = allNodes(machine.root)
  return {
    machine: machine.id,
    states: nodes.map(pictureState),
    transitions: nodes.flatMap((node) => edgesOf(node).map((edge) => pictureTransition(machine, edge))),
  }
}

/**
 * Transitions that can be taken from a state (dotted path), the state's own before its ancestors', in the order in
 * which they are tried. Omits transitions that an earlier unguarded one always precedes, and events that a state
 * ignores. Empty in a top-level final state.
 */
export function possibleTransitions(machine: AnyStateMachine, path: string): readonly PictureTransition[] {
  const leaf = allNodes(machine.root).find((node) => pathOf(node) === path)
  if (leaf === undefined) throw new Error(`Machine '${machine.id}' has no state '${path}'.`)
  if (leaf.type === 'final') return []
  const unguardedEvents = new Set<string>()
  const edges = selfAndAncestors(leaf).flatMap(edgesOf)
  return edges.flatMap((edge) => {
    const event = edge.eventType ?? ''
    const isShadowed = unguardedEvents.has(event) || (kindOf(edge) !== 'always' && unguardedEvents.has('*'))
    const isIgnored = edge.target === undefined && edge.actions.length === 0
    if (!edge.guard) unguardedEvents.add(event)
    return isShadowed || isIgnored ? [] : [pictureTransition(machine, edge)]
  })
}

/** Transitions of a state in the order in which they are tried: `always`, then named events, then the wildcard. */
function edgesOf({ always = [], transitions }: AnyStateNode): readonly Edge[] {
  const named = [...transitions].flatMap(([type, edges]) => (type === '*' ? [] : edges))
  return [...always, ...named, ...(transitions.get('*') ?? [])]
}

/** Returns an action's own name, or a text such as `assign` or `cancel drain` for an inline built-in action. */
function actionName(action: unknown): string {
  if (!isBuiltIn(action)) return String(action)
  return typeof action.sendId === 'string' ? `cancel ${action.sendId}` : action.type.replace(/^xstate\./, '')
}

/** Returns a constant delay in ms, or the name of a delay that is computed when its timer starts. */
function delayOf(machine: AnyStateMachine, delay: unknown): number | string {
  const ms: unknown = typeof delay === 'string' ? machine.implementations.delays[delay] : delay
  return typeof ms === 'number' ? ms : String(delay)
}

function pictureState(node: AnyStateNode): PictureState {
  const first = node.initial.target[0]
  return {
    path: pathOf(node),
    name: node.key,
    parent: node.parent === undefined ? null : pathOf(node.parent),
    kind: node.type === 'final' || node.type === 'compound' ? node.type : 'atomic',
    initial: first === undefined ? null : pathOf(first),
    entry: node.entry.filter((action) => !isTimerOfAfter(action)).map(actionName),
    exit: node.exit.filter((action) => !isTimerOfAfter(action)).map(actionName),
    description: node.description ?? null,
  }
}

function pictureTransition(machine: AnyStateMachine, edge: Edge): PictureTransition {
  const target = edge.target?.[0]
  const guard = edge.guard ? guardTree(edge.guard) : null
  return {
    from: pathOf(edge.source),
    to: target === undefined ? null : pathOf(target),
    kind: kindOf(edge),
    event: edge.eventType ?? '',
    guard: guard && guardName(guard),
    guardTree: guard,
    actions: edge.actions.map(actionName),
    delay: 'delay' in edge ? delayOf(machine, edge.delay) : null,
    reenter: edge.reenter,
  }
}

function kindOf(edge: Edge): PictureTransition['kind'] {
  if (edge.eventType === '' || edge.eventType === null) return 'always'
  return 'delay' in edge ? 'after' : 'event'
}

function pathOf(node: AnyStateNode): string {
  return node.path.join('.')
}
