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
import { ERROR_PATTERNS } from './patterns/errors.ts'
import type { LinePattern } from './patterns/pattern.ts'
import { STEP_PATTERNS } from './patterns/steps.ts'
import { TROUBLE_PATTERNS } from './patterns/troubles.ts'
import { MAX_ENTRY_LENGTH } from './report.ts'

const TABLES = { step: STEP_PATTERNS, cause: TROUBLE_PATTERNS, error: ERROR_PATTERNS }
type Kind = keyof typeof TABLES

const KEY_LENGTH = 4
const SLOT_BITS = 16
/** Depth of the prefix tree; this many characters tell nearly all patterns apart. */
const MAX_DEPTH = 20
const NO_GROUPS = {}
/** The line that was matched last, one byte for each character: these are read several times faster than a text. */
export const LINE_BYTES = new Uint8Array(3 * MAX_ENTRY_LENGTH + KEY_LENGTH)
const LINE_VIEW = new DataView(LINE_BYTES.buffer)

/** `key`: four characters as one number, the first in the highest byte. */
const hashSlot = (key: number): number => Math.imul(key, 0x9e37_79b1) >>> (32 - SLOT_BITS)
const packKey = (codes: readonly number[]): number => codes.reduce((key, code) => (key << 8) | code, 0)

/** The fixed texts with which a pattern's matches begin: `Got (?:it|one) \d` gives "Got it " and "Got one ". */
export function literalPrefixes(source: string): readonly string[] {
  // Take the literal prefix, less its last character if a quantifier follows; then expand a required `(?:a|b)`.
  const [, escaped = '', rest = ''] = /^((?:[^\\()[\]{}.*+?|^$]|\\\W)*)(.*)$/.exec(source) ?? []
  const fixed = escaped.replace(/\\(.)/g, '$1')
  if (/^[?*{]/.test(rest)) return [fixed.slice(0, -1)]
  const [, choices, after] = /^\(\?:((?:[^()\\]|\\.|\(\?:[^()]*\))*)\)(?![?*{])(.*)$/.exec(rest) ?? []
  if (choices === undefined) return [fixed]
  const parts = choices.match(/(?:\(\?:[^()]*\)|\\.|[^|])+/g) ?? []
  return parts.flatMap((choice) => literalPrefixes(choice + after).map((more) => fixed + more))
}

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
const [HERE, BEFORE] = [1, 2]
const ANY_CODE = Array.from({ length: 128 }, (_, code) => code)

function setStartFlag(codes: readonly number[], where: number): void {
  const slot = hashSlot(packKey(codes))
  START_FLAGS[slot] = (START_FLAGS[slot] as number) | where
}

function findChild(parent: TreeNode, code: number): TreeNode | null {
  let node = parent.child
  while (node && node.code !== code) node = node.sibling
  return node
}

function addPrefix(prefix: string, candidate: Candidate): void {
  const codes = Array.from(prefix.slice(0, MAX_DEPTH), (letter) => letter.charCodeAt(0))
  const first = codes.slice(0, KEY_LENGTH)
  setStartFlag(first, HERE)
  // Only even offsets are scanned, so also flag characters 2 to 5, for a match at an odd offset.
  const fifth = codes[KEY_LENGTH]
  for (const code of fifth === undefined ? ANY_CODE : [fifth]) setStartFlag([...first.slice(1), code], BEFORE)
  let node: TreeNode = ROOTS.get(packKey(first)) ?? { code: 0, child: null, sibling: null, candidates: null }
  ROOTS.set(packKey(first), node)
  for (const code of codes)
    node = findChild(node, code) ?? (node.child = { code, child: null, sibling: node.child, candidates: null })
  if (!node.candidates?.includes(candidate)) node.candidates = [...(node.candidates ?? []), candidate]
}

for (const kind of ['step', 'cause', 'error'] as const)
  for (const [rank, rule] of TABLES[kind].entries()) {
    const candidate = { kind, rank, rule }
    for (const prefix of literalPrefixes(rule.pattern.source)) addPrefix(prefix, candidate)
  }

export interface LineMatch {
  readonly rule: LinePattern
  /** `rank`: the pattern's position in its table; lower wins. `index`: the offset of the match in the line. */
  readonly rank: number
  readonly index: number
  readonly groups: Readonly<Partial<Record<string, string>>>
}

type LineMatches = Record<Kind, LineMatch | null>

function matchAt(text: string, index: number, before: LineMatches | null): LineMatches | null {
  let matches = before
  const root = ROOTS.get(LINE_VIEW.getInt32(index)) ?? null
  for (let k = index, node: TreeNode | null = root; node; node = findChild(node, LINE_BYTES[k++] as number)) {
    if (!node.candidates) continue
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
  let matches: LineMatches | null = null
  const line = text.slice(0, MAX_ENTRY_LENGTH)
  // Replace non-ASCII characters if there are any, so that byte offsets equal string offsets.
  if (encodeText(LINE_BYTES, 0, line) !== line.length) encodeText(LINE_BYTES, 0, line.replace(/[^ -~]/g, '?'))
  LINE_BYTES[line.length] = 0
  for (let k = 0, last = line.length + 1 - KEY_LENGTH; k <= last; k += 2) {
    const startFlags = START_FLAGS[hashSlot(LINE_VIEW.getInt32(k))] as number
    if (startFlags === 0) continue
    if (startFlags & BEFORE && k > 0) matches = matchAt(text, k - 1, matches)
    if (startFlags & HERE) matches = matchAt(text, k, matches)
  }
  return matches
}

const STATES = 'STAGING STARTING RUNNING KILLING KILLED FINISHED FAILED LOST ERROR DROPPED GONE UNREACHABLE'
/** The words of the patterns, without escapes such as `\d`. They help to rejoin a word that a line break has split. */
const WORDS: ReadonlySet<string> = new Set([
  ...STATES.split(' ').map((state) => `TASK_${state}`),
  ...[...STEP_PATTERNS, ...TROUBLE_PATTERNS].flatMap(
    ({ pattern: { source } }) =>
      `${literalPrefixes(source).join(' ')} ${source}`.match(/(?<![\\\w])[A-Za-z_]{2,}/g) ?? [],
  ),
])

export const isPatternWord = (word: string): boolean => WORDS.has(word)

const MESOS_OR_MARATHON_LINE =
  /\b(?:master|slave|sched|exec|executor|hierarchical|containerizer|fetcher)\.[ch]pp:\d+\]|\b[IWEF]\d{4,8} [\d:.]{15} +\d+ \w+\.[ch]pp:\d+\]|mesosphere\.(?:marathon|chaos)\.|akka:\/\/marathon|\d\d:\d\d:\d\d.{1,80}(?:org\.apache\.mesos\.|(?:mesos-(?:master|slave|agent)|marathon)\[\d+\]: )/

/**
 * Whether a text begins with log lines of Mesos, Marathon or the kernel's OOM killer. A JSON or YAML document is no
 * log, even if it quotes such lines. `isPost`: the text is a mail or issue, in which a log may follow a document.
 */
export function looksLikeLog(text: string, isPost = false): boolean {
  const head = text.slice(0, 65_536)
  const isJsonLog = /^.{0,4000}"(?:eventType|log|MESSAGE|@timestamp)"/.test(head.trimStart())
  if (!isPost && /^\s*(?:\[\s*)?\{\s*["/}]/.test(head) && !isJsonLog) return false
  if (MESOS_OR_MARATHON_LINE.test(head)) return true
  if (!isPost && /^[ -]{0,20}(?:id|agents|apps): /m.test(head.slice(0, 2000)) && !head.includes('"eventType"'))
    return false
  return head.split('\n').some((one) => {
    const { step, cause } = matchLine(one) ?? {}
    return Boolean(cause ?? (step && !step.rule.confirms))
  })
}
