/**
 * Matches a log line against three tables of regular expressions: `step` (a launch's progress), `cause` (a known
 * problem) and `error` (any error or warning).
 *
 * Running hundreds of expressions on each line would be slow. Every pattern begins with literal text, so we filter first.
 * For example, in "… Memory limit exceeded":
 * 1. At every second offset, we hash four characters. `START_FLAGS` says that a pattern may begin at "Memo", or one
 *    character before "emor".
 * 2. From there we walk a prefix tree of the literal texts, which leads to the pattern "Memory limit exceeded".
 * 3. Only that expression is run, anchored at that offset.
 */
import { encodeText } from '#base/platform.ts'
import { getOrAdd } from '#base/collections.ts'
import { ERROR_PATTERNS } from './patterns/errors.ts'
import type { LinePattern } from './patterns/pattern.ts'
import { STEP_PATTERNS } from './patterns/steps.ts'
import { CAUSE_PATTERNS } from './patterns/causes.ts'
import { MAX_ENTRY_LENGTH } from './report.ts'
import { literalPrefixes } from './patterns/literalPrefixes.ts'

const TABLES = { step: STEP_PATTERNS, cause: CAUSE_PATTERNS, error: ERROR_PATTERNS }
type Kind = keyof typeof TABLES

const KEY_LENGTH = 4
const SLOT_BITS = 16
/** Depth of the prefix tree; this many characters tell nearly all patterns apart. */
const MAX_DEPTH = 20
const NO_GROUPS = {}
/** A buffer into which `matchLine` copies its line: bytes are read several times faster than a string's characters. */
const LINE_BYTES = new Uint8Array(3 * MAX_ENTRY_LENGTH + KEY_LENGTH)
const LINE_VIEW = new DataView(LINE_BYTES.buffer)

/** `key`: four characters as one number, the first in the highest byte. */
const hashSlot = (key: number): number => Math.imul(key, 0x9e37_79b1) >>> (32 - SLOT_BITS)
const packKey = (codes: readonly number[]): number => codes.reduce((key, code) => (key << 8) | code, 0)

interface Candidate {
  readonly kind: Kind
  /** Position in its table. */
  readonly rank: number
  readonly rule: LinePattern
}

/** Most nodes have one child, so children are a linked list, not a map. */
interface TreeNode {
  readonly code: number
  child: TreeNode | null
  readonly sibling: TreeNode | null
  /** The patterns whose literal prefix ends here. */
  candidates: readonly Candidate[] | null
}

/** The trees, by the key of their first four characters. Their roots have no character. */
const ROOTS = new Map<number, TreeNode>()
/** By slot: whether a pattern may begin at these four characters, or one before them. */
const START_FLAGS = new Uint8Array(2 ** SLOT_BITS)
const STARTS_HERE = 0b01
const STARTS_BEFORE = 0b10
const ASCII_CODES = Array.from({ length: 128 }, (_, code) => code)

function setStartFlag(codes: readonly number[], where: number): void {
  const slot = hashSlot(packKey(codes))
  START_FLAGS[slot] = (START_FLAGS[slot] as number) | where
}

function findChild(parent: TreeNode, code: number): TreeNode | null {
  let node = parent.child
  while (node && node.code !== code) node = node.sibling
  return node
}

function addChild(parent: TreeNode, code: number): TreeNode {
  parent.child = { code, child: null, sibling: parent.child, candidates: null }
  return parent.child
}

function addPrefix(prefix: string, candidate: Candidate): void {
  const codes = Array.from(prefix.slice(0, MAX_DEPTH), (letter) => letter.charCodeAt(0))
  const first = codes.slice(0, KEY_LENGTH)
  setStartFlag(first, STARTS_HERE)
  // Only even offsets are scanned, so also flag characters 2 to 5, for a match at an odd offset.
  const fifth = codes[KEY_LENGTH]
  for (const code of fifth === undefined ? ASCII_CODES : [fifth]) setStartFlag([...first.slice(1), code], STARTS_BEFORE)
  let node = getOrAdd(ROOTS, packKey(first), () => ({ code: 0, child: null, sibling: null, candidates: null }))
  for (const code of codes) node = findChild(node, code) ?? addChild(node, code)
  if (!node.candidates?.includes(candidate)) node.candidates = [...(node.candidates ?? []), candidate]
}

for (const kind of ['step', 'cause', 'error'] as const)
  for (const [rank, rule] of TABLES[kind].entries()) {
    const candidate = { kind, rank, rule }
    for (const prefix of literalPrefixes(rule.pattern.source)) addPrefix(prefix, candidate)
  }

export interface LineMatch<Rule = LinePattern> {
  readonly rule: Rule
  /** `rank`: the pattern's position in its table; lower wins. `index`: the offset of the match in the line. */
  readonly rank: number
  readonly index: number
  readonly groups: Readonly<Partial<Record<string, string>>>
}

type AnyMatches = Record<Kind, LineMatch | null>
export type LineMatches = { readonly [K in Kind]: LineMatch<(typeof TABLES)[K][number]> | null }

/** Steps 2 and 3: adds the matches that begin at `index` to the best ones so far. `LINE_BYTES` must hold `text`. */
function matchAt(text: string, index: number, bestSoFar: AnyMatches | null): AnyMatches | null {
  let matches = bestSoFar
  let node = ROOTS.get(LINE_VIEW.getInt32(index)) ?? null
  for (let offset = index; node; offset += 1) {
    node = findChild(node, LINE_BYTES[offset] as number)
    if (!node?.candidates) continue
    for (const { kind, rank, rule } of node.candidates) {
      if ((matches?.[kind]?.rank ?? Infinity) <= rank) continue
      rule.pattern.lastIndex = index
      const groups = rule.hasGroups ? rule.pattern.exec(text)?.groups : rule.pattern.test(text) && NO_GROUPS
      if (!groups) continue
      matches ??= { step: null, cause: null, error: null }
      matches[kind] = { rule, rank, index, groups }
    }
  }
  return matches
}

/** The first pattern of each table that matches anywhere; null if none does. */
export function matchLine(text: string): LineMatches | null {
  let matches: AnyMatches | null = null
  const line = text.slice(0, MAX_ENTRY_LENGTH)
  // Replace non-ASCII characters if there are any, so that byte offsets equal string offsets.
  if (encodeText(LINE_BYTES, 0, line) !== line.length) encodeText(LINE_BYTES, 0, line.replace(/[^ -~]/g, '?'))
  LINE_BYTES[line.length] = 0 // No tree has this byte, so every walk stops at the end of the line.
  for (let offset = 0, last = line.length + 1 - KEY_LENGTH; offset <= last; offset += 2) {
    const startFlags = START_FLAGS[hashSlot(LINE_VIEW.getInt32(offset))] as number
    if (startFlags === 0) continue
    if (startFlags & STARTS_BEFORE && offset > 0) matches = matchAt(text, offset - 1, matches)
    if (startFlags & STARTS_HERE) matches = matchAt(text, offset, matches)
  }
  return matches as LineMatches | null // Each match is stored under the name of its own table.
}
