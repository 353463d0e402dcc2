/**
 * Finds the states that a transition exits and enters, by the rules of XState. A leaf is a state without children.
 * For example, a transition from the leaf `a.a1` to `b` exits `a1` and `a`, then enters `b` and its initial child.
 */
import type { AnyStateNode } from 'xstate'

/** The part of XState's `TransitionDefinition` that we use. */
export interface Edge {
  readonly source: AnyStateNode
  /** Absent for an internal transition without a target. */
  readonly target?: readonly AnyStateNode[] | undefined
  readonly reenter: boolean
  readonly actions: readonly unknown[]
  readonly guard?: unknown
  readonly eventType: string | null
}

/** Returns the node and all its descendants, in document order. */
export function allNodes(node: AnyStateNode): readonly AnyStateNode[] {
  return [node, ...Object.values<AnyStateNode>(node.states).flatMap(allNodes)]
}

/** Returns the node and its ancestors, deepest first. */
export function selfAndAncestors(node: AnyStateNode | undefined): AnyStateNode[] {
  return node === undefined ? [] : [node, ...selfAndAncestors(node.parent)]
}

/** Returns the node's initial child, that child's initial child, and so on down to a leaf. */
export function initialDescendants(node: AnyStateNode): AnyStateNode[] {
  const [child] = node.initial.target
  return child === undefined ? [] : [child, ...initialDescendants(child)]
}

/** Whether `node` is a descendant of `ancestor`. Every node counts as a descendant of undefined, the root too. */
function isBelow(node: AnyStateNode, ancestor: AnyStateNode | undefined): boolean {
  return ancestor === undefined || selfAndAncestors(node.parent).includes(ancestor)
}

/**
 * The innermost state that a transition does not leave, or undefined if it leaves the root itself. Follows the SCXML
 * rule as XState 5.33 applies it, including its special cases at the root.
 */
function domainOf({ source, reenter }: Edge, target: AnyStateNode): AnyStateNode | undefined {
  if (!reenter && (target === source || isBelow(target, source))) return source
  const common = selfAndAncestors(target.parent).find((ancestor) => isBelow(source, ancestor))
  return reenter ? common : (common ?? source.machine.root)
}

/** Returns the states that are exited (deepest first) and entered (deepest last) when `edge` is taken from `leaf`. */
export function exitsAndEntries(edge: Edge, leaf: AnyStateNode): Record<'exits' | 'entries', AnyStateNode[]> {
  const target = edge.target?.[0]
  if (target === undefined) return { exits: [], entries: [] }
  const domain = domainOf(edge, target)
  const upToDomain = (from: AnyStateNode | undefined) => selfAndAncestors(from).filter((node) => isBelow(node, domain))
  const staysInTarget = edge.source === target && !edge.reenter
  const downToTarget = staysInTarget ? [] : [...upToDomain(target.parent).toReversed(), target]
  return { exits: upToDomain(leaf), entries: [...downToTarget, ...initialDescendants(target)] }
}
