/** Finds positions in JSON text through the editor's syntax tree, which also exists for invalid text. */
import type { EditorState } from '@codemirror/state'
import { ensureSyntaxTree } from '@codemirror/language'
import { parseOrUndefined } from '#base/json.ts'

type Node = NonNullable<ReturnType<typeof ensureSyntaxTree>>['topNode']

/** Maximum time for parsing a text, ms. */
const MAX_PARSE_MS = 200

const VALUES = new Set(['Object', 'Array', 'String', 'Number', 'True', 'False', 'Null'])

function valuesOf(node: Node): readonly Node[] {
  return [...VALUES].flatMap((name) => node.getChildren(name)).sort((a, b) => a.from - b.from)
}

function textOf(state: EditorState, { from, to }: Node): string {
  const raw = state.sliceDoc(from, to)
  return String(parseOrUndefined(raw) ?? raw.replaceAll('"', ''))
}

function keyOf(state: EditorState, property: Node): string {
  const name = property.getChild('PropertyName')
  return name ? textOf(state, name) : ''
}

function rootOf(state: EditorState): Node | null {
  const tree = ensureSyntaxTree(state, state.doc.length, MAX_PARSE_MS)
  return tree ? (valuesOf(tree.topNode)[0] ?? null) : null
}

function childAt(state: EditorState, node: Node, part: string): Node | null {
  if (node.name === 'Array') return valuesOf(node)[Number(part)] ?? null
  return node.getChildren('Property').find((child) => keyOf(state, child) === part) ?? null
}

/** Range of the value that a JSON pointer refers to, or of its closest existing parent. */
export function rangeOfJsonPointer(state: EditorState, pointer: string): Pick<Node, 'from' | 'to'> {
  let node = rootOf(state)
  if (!node) return { from: 0, to: Math.min(1, state.doc.length) }
  let found: Node = node
  for (const raw of pointer.split('/').slice(1)) {
    if (raw === '') break
    const part = raw.replaceAll('~1', '/').replaceAll('~0', '~')
    const child: Node | null = node ? childAt(state, node, part) : null
    if (!child) break
    found = child
    node = child.name === 'Property' ? (valuesOf(child)[0] ?? null) : child
  }
  const marksOnlyBracket = found.name === 'Object' || found.name === 'Array'
  return { from: found.from, to: marksOnlyBracket ? Math.min(found.from + 1, state.doc.length) : found.to }
}

/** Position of the cursor within the JSON structure. */
export interface JsonPosition {
  /** Keys and indices leading to the value, or to the object whose key is being written. */
  readonly path: readonly string[]
  readonly what: 'key' | 'value'
  /** Range of the word that a completion replaces. */
  readonly from: number
  readonly to: number
  /** Existing keys of the object. */
  readonly present: readonly string[]
}

function pathTo(state: EditorState, node: Node): readonly string[] {
  const path: string[] = []
  for (let ancestor: Node = node; ancestor.parent; ancestor = ancestor.parent) {
    const { parent } = ancestor
    if (ancestor.name === 'Property') path.unshift(keyOf(state, ancestor))
    else if (parent.name === 'Array' && VALUES.has(ancestor.name)) {
      path.unshift(String(valuesOf(parent).findIndex(({ from }) => from === ancestor.from)))
    }
  }
  return path
}

/** The structural position of an offset, or null if completion is not possible there. */
export function jsonPositionAt(state: EditorState, pos: number): JsonPosition | null {
  const tree = ensureSyntaxTree(state, state.doc.length, MAX_PARSE_MS)
  if (!tree) return null
  const inner = tree.resolveInner(pos, -1)
  const isQuoted = inner.name === 'PropertyName' || inner.name === 'String'
  const [from, to] = isQuoted ? [inner.from, Math.max(pos, inner.to)] : [wordStart(state, pos), pos]
  for (let node: Node | null = inner; node; node = node.parent) {
    const isAfterColon =
      node.name === 'Property' && inner.name !== 'PropertyName' && state.sliceDoc(node.from, pos).includes(':')
    if (isAfterColon) return { path: pathTo(state, node), what: 'value', from, to, present: [] }
    if (node.name === 'Array') {
      const index = valuesOf(node).filter((value) => value.to < pos).length
      return { path: [...pathTo(state, node), String(index)], what: 'value', from, to, present: [] }
    }
    if (node.name === 'Object') {
      const present = node.getChildren('Property').map((property) => keyOf(state, property))
      return { path: pathTo(state, node), what: 'key', from, to, present }
    }
  }
  return null
}

function wordStart(state: EditorState, pos: number): number {
  const line = state.doc.lineAt(pos)
  const before = /["\w]*$/.exec(state.sliceDoc(line.from, pos))
  return pos - (before?.[0].length ?? 0)
}
