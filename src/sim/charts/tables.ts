/** Precomputes the transitions of a machine for each event and each leaf, which is a state without child states. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { must } from '#base/assert.ts'
import { compileGuard, type Guard } from './guards.ts'
import { compileAction, makeProgram, type Program } from './program.ts'
import type { ChartStep } from './stepper.ts'
import { allNodes, type Edge, exitsAndEntries, initialDescendants, selfAndAncestors } from './topology.ts'

/** A transition that can be taken from a leaf, precomputed. */
export interface Candidate {
  readonly guard: Guard | null
  readonly program: Program // Its exit, transition and entry actions, compiled.
  readonly next: Leaf
  /** False for a forbidden event: no target, no actions. */
  readonly hasTargetOrActions: boolean
  /** The last result, which `compile.ts` reuses if the effects are constant and the context is equal. */
  cachedStep: ChartStep | null
}

export interface Leaf {
  /** Dotted path, as in the state's value. */
  readonly value: string
  /** Whether the machine has ended, and takes no more events. */
  readonly isFinal: boolean
  /** Candidates by event type, in the order in which XState tries them. `*` has those for all other events. */
  readonly candidatesByEvent: Map<string, readonly Candidate[]>
  readonly always: Candidate[]
}

/** Returns the leaves by their path, and the transition that starts the machine. */
export function compileTables(machine: AnyStateMachine) {
  const nodes = allNodes(machine.root)
  const leafNodes = nodes.filter(({ type }) => type !== 'compound')
  const leaves = new Map(leafNodes.map(emptyLeaf).map((leaf) => [leaf.value, leaf]))
  const leafOf = (node: AnyStateNode): Leaf => must(leaves.get(node.path.join('.')), `${node.id} is a leaf`)
  const compileAll = (actions: readonly unknown[], where: string) =>
    actions.map((action) => compileAction(machine, action, where))
  const onExit = (node: AnyStateNode) => compileAll(node.exit, `at the exit of '${node.id}'`)
  // Entering a final state ends the machine, so the exit actions of the active states run at once.
  const onEntry = (node: AnyStateNode) => [
    ...compileAll(node.entry, `at the entry of '${node.id}'`),
    ...(node.type === 'final' ? selfAndAncestors(node).flatMap(onExit) : []),
  ]

  function compileEdge(edge: Edge, from: AnyStateNode): Candidate {
    const where = `on '${edge.eventType || 'always'}' in '${edge.source.id}'`
    const { exits, entries } = exitsAndEntries(edge, from)
    return {
      guard: edge.guard ? compileGuard(machine, edge.guard, where) : null,
      program: makeProgram([...exits.flatMap(onExit), ...compileAll(edge.actions, where), ...entries.flatMap(onEntry)]),
      next: leafOf(entries.at(-1) ?? from),
      hasTargetOrActions: edge.target !== undefined || edge.actions.length > 0,
      cachedStep: null,
    }
  }

  // The results are discarded: compiling throws for an unsupported action, and so checks unreachable states too.
  nodes.forEach(onEntry)
  nodes.forEach(onExit)

  for (const node of leafNodes) {
    const { always, candidatesByEvent } = leafOf(node)
    const active = selfAndAncestors(node)
    const compile = (edge: Edge): Candidate => compileEdge(edge, node)
    always.push(...active.flatMap((state) => state.always ?? []).map(compile))
    for (const type of new Set(active.flatMap((state) => [...state.transitions.keys()])))
      candidatesByEvent.set(type, active.flatMap((state) => edgesForEvent(state, type)).map(compile))
  }
  const initial = initialDescendants(machine.root)
  const program = makeProgram([machine.root, ...initial].flatMap(onEntry))
  return { leaves, start: { program, next: leafOf(initial.at(-1) ?? machine.root) } }
}

function emptyLeaf({ path, type }: AnyStateNode): Leaf {
  return { value: path.join('.'), isFinal: type === 'final', candidatesByEvent: new Map(), always: [] }
}

/** Returns a state's own transitions for an event: first those that name it, then those of the wildcard. */
function edgesForEvent({ transitions }: AnyStateNode, type: string): readonly Edge[] {
  return [...new Set([type, '*'])].flatMap((key) => transitions.get(key) ?? [])
}
