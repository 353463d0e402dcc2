/** Precomputes the transitions of a machine for each event and each leaf, which is a state without child states. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { compileAction } from './actions.ts'
import { compileGuard, type Guard } from './guards.ts'
import { compileProgram, type Program } from './program.ts'
import type { ChartEvent, ChartStep } from './stepper.ts'
import {
  selfAndAncestors,
  enteredStates,
  exitedStates,
  initialEntries,
  isLeaf,
  leafAfter,
  type Edge,
  isRootFinal,
} from './topology.ts'

/** A transition that can be taken from a leaf, precomputed. */
export interface Candidate {
  readonly guard: Guard | null
  readonly program: Program
  readonly next: Leaf
  /** False for a forbidden event: no target, no actions. */
  readonly hasEffect: boolean
  /** Cache of the last plain step: machines without a context of their own all get the same one. */
  cachedStep: ChartStep | null
}

export interface Leaf {
  /** Dotted path, as in the state's value. */
  readonly value: string
  /** Whether the leaf is a top-level final state, which takes no more events. */
  readonly isFinal: boolean
  /** Cached candidates by event type, in the order in which XState tries them: leaf first, wildcards after exact names. */
  readonly candidatesByEvent: Map<string, readonly Candidate[]>
  readonly always: readonly Candidate[]
  readonly node: AnyStateNode
  /** Events of each state from leaf to root. Events that are not in `candidatesByEvent` yet are matched against these. */
  readonly listeners: readonly (readonly (readonly [string, readonly Candidate[]])[])[]
}

export interface Tables {
  readonly leaves: ReadonlyMap<string, Leaf>
  readonly start: { readonly program: Program; readonly leaf: Leaf }
}

type MutableLeaf = { -readonly [K in keyof Leaf]: Leaf[K] }
/** Maximum number of event types cached per leaf; further types are matched each time. */
const ROW_LIMIT = 512

export function compileTables(machine: AnyStateMachine): Tables {
  const nodes = allNodes(machine.root)
  const byNode = new Map<AnyStateNode, MutableLeaf>(nodes.filter(isLeaf).map((node) => [node, emptyLeaf(node)]))
  const leafOf = (node: AnyStateNode) => byNode.get(node) as Leaf
  for (const leaf of byNode.values()) {
    const candidate = candidateMaker(machine, leaf, leafOf)
    const chain = selfAndAncestors(leaf.node)
    leaf.always = chain.flatMap((node) => (node.always ?? []).map(candidate))
    leaf.listeners = chain.map((node) =>
      [...node.transitions].map(([descriptor, edges]) => [descriptor, edges.map(candidate)] as const),
    )
  }
  for (const node of nodes) checkActions(machine, node)
  return {
    leaves: new Map([...byNode.values()].map((leaf) => [leaf.value, leaf])),
    start: compileStart(machine, leafOf),
  }
}

/** Compiles the entry and exit actions of every state, so that errors in unreachable states are found too. */
function checkActions(machine: AnyStateMachine, node: AnyStateNode): void {
  for (const action of node.entry) compileAction(machine, action, `at the entry of '${node.id}'`)
  for (const action of node.exit) compileAction(machine, action, `at the exit of '${node.id}'`)
  for (const action of node.initial.actions) compileAction(machine, action, `at the initial of '${node.id}'`)
}

/** The node and all its descendants, in document order. */
export function allNodes(node: AnyStateNode): readonly AnyStateNode[] {
  return [node, ...(Object.values(node.states) as AnyStateNode[]).flatMap(allNodes)]
}

function emptyLeaf(node: AnyStateNode): MutableLeaf {
  return {
    value: node.path.join('.'),
    isFinal: isRootFinal(node),
    candidatesByEvent: new Map(),
    always: [],
    node,
    listeners: [],
  }
}

function candidateMaker(machine: AnyStateMachine, leaf: Leaf, leafOf: (node: AnyStateNode) => Leaf) {
  return (edge: Edge): Candidate => {
    const where = `on '${edge.eventType === '' || edge.eventType === null ? 'always' : edge.eventType}' in '${edge.source.id}'`
    const exits = exitedStates(edge, leaf.node)
    const entries = enteredStates(edge)
    const next = leafAfter(leaf.node, exits, entries)
    const program = compileProgram(machine, { exits, actions: edge.actions, entries, leaf: next }, where)
    const guard = edge.guard ? compileGuard(machine, edge.guard, where) : null
    const visible = edge.target !== undefined || edge.actions.length > 0
    return { guard, program, next: leafOf(next), hasEffect: visible, cachedStep: null }
  }
}

function compileStart(machine: AnyStateMachine, leafOf: (node: AnyStateNode) => Leaf): Tables['start'] {
  const entries = initialEntries(machine.root)
  const leaf = entries.nodes.find(isLeaf) as AnyStateNode
  const program = compileProgram(machine, { exits: [], actions: [], entries, leaf }, 'at the start')
  return { program, leaf: leafOf(leaf) }
}

/** Candidates of a leaf for an event type. They are matched at the first event of the type, and cached. */
export function candidatesForEvent(leaf: Leaf, type: string): readonly Candidate[] {
  const known = leaf.candidatesByEvent.get(type)
  if (known !== undefined) return known
  const row = matchRow(leaf, type)
  if (leaf.candidatesByEvent.size < ROW_LIMIT) leaf.candidatesByEvent.set(type, row)
  return row
}

function matchRow(leaf: Leaf, type: string): readonly Candidate[] {
  return leaf.listeners.flatMap((listener) => {
    const exact = listener.filter(([descriptor]) => descriptor === type)
    const wild = listener.filter(([descriptor]) => descriptor !== type && matchesDescriptor(type, descriptor))
    return [...exact, ...wild.toSorted((a, b) => b[0].length - a[0].length)].flatMap(([, candidates]) => candidates)
  })
}

/** `*` takes every event, `a.b.*` takes `a.b` and all events that begin with `a.b.`. */
export function matchesDescriptor(type: string, descriptor: string): boolean {
  if (descriptor === '*') return true
  if (!descriptor.endsWith('.*')) return false
  const prefix = descriptor.slice(0, -2)
  return type === prefix || type.startsWith(`${prefix}.`)
}

/** Returns the first candidate whose guard passes, or null. */
export function firstEnabled(row: readonly Candidate[], context: object, event: ChartEvent): Candidate | null {
  for (const candidate of row) if (candidate.guard === null || candidate.guard(context, event)) return candidate
  return null
}
