/** Finds the position of a value in a JSON text by the path of a Marathon error. */
import { findNodeAtLocation, getLocation, type Node, parseTree } from 'jsonc-parser'

/** Of a repeated key, the last value counts, as in `JSON.parse`. */
function memberOf(node: Node, part: string): Node | undefined {
  if (node.type !== 'object') return findNodeAtLocation(node, [Number(part)])
  return node.children?.findLast(({ children }) => children?.[0]?.value === part)?.children?.[1]
}

/** Returns a function that finds the offset of the value at a path, or of its deepest existing ancestor. */
export function createOffsetFinder(text: string): (parts: readonly string[]) => number {
  let root: Node | undefined
  return (parts) => {
    let node = (root ??= parseTree(text))
    for (const part of parts) {
      const inner = node && memberOf(node, part)
      if (!inner) break
      node = inner
    }
    return node?.offset ?? 0
  }
}

/** Keys and indexes of the value that begins at an offset. */
export function pathAt(text: string, offset: number): readonly (string | number)[] {
  return getLocation(text, offset + 1).path.filter((part) => part !== '')
}

/** Line number of an offset, from 1. */
export function lineNumberAt(text: string, offset: number): number {
  let line = 1
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line += 1
  return line
}
