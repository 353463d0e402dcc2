/** Finds positions in JSON text through the editor's syntax tree, which also exists for invalid text. */
import type { EditorState } from '@codemirror/state'
import { ensureSyntaxTree } from '@codemirror/language'
import { parseOrUndefined } from '#base/json.ts'

type Node = NonNullable<ReturnType<typeof ensureSyntaxTree>>['topNode']

/** Maximum time for parsing a text, ms. */
const MAX_PARSE_MS = 200

const VALUE_NODES = new Set(['Object', 'Array', 'String', 'Number', 'True', 'False', 'Null'])

function childValues(node: Node): readonly Node[] {
  return [...VALUE_NODES].flatMap((name) => node.getChildren(name)).sort((a, b) => a.from - b.from)
}

function keyOf(state: EditorState, property: Node): string {
  const name = property.getChild('PropertyName')
  const quoted = name ? state.sliceDoc(name.from, name.to) : ''
  return String(parseOrUndefined(quoted) ?? quoted.replaceAll('"', ''))
}

/** The item of an array, or the `"key": value` property of an object. If `node` is a property, looks in its value. */
function childAt(state: EditorState, node: Node, key: string): Node | undefined {
  const container = node.name === 'Property' ? childValues(node)[0] : node
  if (container?.name === 'Array') return childValues(container)[Number(key)]
  return container?.getChildren('Property').find((property) => keyOf(state, property) === key)
}

/** The text range to underline for a JSON pointer: its target, or the target's closest existing parent. */
export function rangeOfJsonPointer(state: EditorState, pointer: string): Pick<Node, 'from' | 'to'> {
  const tree = ensureSyntaxTree(state, state.doc.length, MAX_PARSE_MS)
  let deepest = tree && childValues(tree.topNode)[0]
  if (!deepest) return { from: 0, to: Math.min(1, state.doc.length) }
  for (const escapedKey of pointer.split('/').slice(1)) {
    if (escapedKey === '') break
    const child = childAt(state, deepest, escapedKey.replaceAll('~1', '/').replaceAll('~0', '~'))
    if (!child) break
    deepest = child
  }
  const marksOnlyBracket = deepest.name === 'Object' || deepest.name === 'Array'
  return { from: deepest.from, to: marksOnlyBracket ? Math.min(deepest.from + 1, state.doc.length) : deepest.to }
}

/** Position of the cursor in the JSON structure. In `{"agents": [{"i|` it is a key at the path `['agents', '0']`. */
export interface JsonPosition {
  /** Keys and indices leading to the value, or to the object whose key is being written. */
  readonly path: readonly string[]
  readonly what: 'key' | 'value'
  /** Range of the word that a completion replaces. */
  readonly from: number
  readonly to: number
  /** Existing keys of the object. */
  readonly existingKeys: readonly string[]
}

function pathTo(state: EditorState, node: Node): readonly string[] {
  const path: string[] = []
  for (let ancestor: Node = node; ancestor.parent; ancestor = ancestor.parent) {
    const { parent } = ancestor
    if (ancestor.name === 'Property') path.unshift(keyOf(state, ancestor))
    else if (parent.name === 'Array' && VALUE_NODES.has(ancestor.name)) {
      path.unshift(String(childValues(parent).findIndex(({ from }) => from === ancestor.from)))
    }
  }
  return path
}

/** The structural position of an offset, or null if completion is not possible there. */
export function jsonPositionAt(state: EditorState, pos: number): JsonPosition | null {
  const tree = ensureSyntaxTree(state, state.doc.length, MAX_PARSE_MS)
  if (!tree) return null
  const token = tree.resolveInner(pos, -1)
  const isQuoted = token.name === 'PropertyName' || token.name === 'String'
  const [from, to] = isQuoted ? [token.from, Math.max(pos, token.to)] : [wordStart(state, pos), pos]
  // The closest property, array or object around the cursor decides whether a key or a value is being typed.
  for (let node: Node | null = token; node; node = node.parent) {
    const isAfterColon =
      node.name === 'Property' && token.name !== 'PropertyName' && state.sliceDoc(node.from, pos).includes(':')
    if (isAfterColon) return { path: pathTo(state, node), what: 'value', from, to, existingKeys: [] }
    if (node.name === 'Array') {
      const index = childValues(node).filter((value) => value.to < pos).length
      return { path: [...pathTo(state, node), String(index)], what: 'value', from, to, existingKeys: [] }
    }
    if (node.name === 'Object') {
      const existingKeys = node.getChildren('Property').map((property) => keyOf(state, property))
      return { path: pathTo(state, node), what: 'key', from, to, existingKeys }
    }
  }
  return null
}

function wordStart(state: EditorState, pos: number): number {
  const line = state.doc.lineAt(pos)
  const before = /["\w]*$/.exec(state.sliceDoc(line.from, pos))
  return pos - (before?.[0].length ?? 0)
}
