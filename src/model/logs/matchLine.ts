/** Finds the patterns of a line in one pass: a regular expression with all their beginnings is ten times slower. */
import { encodeText } from '#base/platform.ts'
import { MAX_ENTRY } from './entries.ts'
import { CAUSE_PATTERNS, type LinePattern, STEP_PATTERNS } from './patterns.ts'

const ALL = [...STEP_PATTERNS, ...CAUSE_PATTERNS]
const KEY_LENGTH = 4
const BYTES = new Uint8Array(3 * MAX_ENTRY)

/** Appends a character to a key, which holds the last four. */
const shifted = (key: number, code: number): number => ((key << 7) | (code & 127)) & 0xfff_ffff
const slotOf = (key: number): number => (key ^ (key >>> 13)) & 0x7fff

/** Indexes of the patterns by their first characters; a choice of first words gives several keys. */
const BY_KEY = new Map<number, number[]>()
const HAS_SLOT = new Uint8Array(0x8000)
ALL.forEach(({ pattern }, index) => {
  const [, choices = '', rest = ''] = /^(?:\(\?:([^)]*)\))?(.*)$/.exec(pattern.source) ?? []
  for (const start of new Set(choices.split('|').map((choice) => (choice + rest).slice(0, KEY_LENGTH)))) {
    const key = start.split('').reduce((sum, letter) => shifted(sum, letter.charCodeAt(0)), 0)
    BY_KEY.set(key, [...(BY_KEY.get(key) ?? []), index])
    HAS_SLOT[slotOf(key)] = 1
  }
})

interface LineMatch {
  readonly rule: LinePattern
  /** Position among the patterns, and in the line. */
  readonly rank: number
  readonly index: number
  readonly groups: Readonly<Partial<Record<string, string>>>
}

interface LineMatches {
  step?: LineMatch
  cause?: LineMatch
}

function matchAt(
  text: string,
  index: number,
  ranks: readonly number[],
  before: LineMatches | null,
): LineMatches | null {
  let matches = before
  for (const rank of ranks) {
    const kind = rank < STEP_PATTERNS.length ? 'step' : 'cause'
    if ((matches?.[kind]?.rank ?? Infinity) <= rank) continue
    const rule = ALL[rank] as LinePattern
    rule.pattern.lastIndex = index
    const match = rule.pattern.exec(text)
    if (match) (matches ??= {})[kind] = { rule, rank, index, groups: match.groups ?? {} }
  }
  return matches
}

/** The first of `STEP_PATTERNS` and the first of `CAUSE_PATTERNS` that match anywhere; null if none does. */
export function matchLine(text: string): LineMatches | null {
  let matches: LineMatches | null = null
  const line = text.slice(0, MAX_ENTRY)
  // Bytes are read several times faster than the characters of a part of a long text. One byte stands for each.
  if (encodeText(BYTES, 0, line) !== line.length) encodeText(BYTES, 0, line.replace(/[^ -~]/g, '?'))
  for (let k = 0, key = 0, end = line.length; k < end; k += 1) {
    key = shifted(key, BYTES[k] as number)
    const ranks = HAS_SLOT[slotOf(key)] === 1 ? BY_KEY.get(key) : undefined
    if (ranks) matches = matchAt(text, k + 1 - KEY_LENGTH, ranks, matches)
  }
  return matches
}

const OWN_LINE =
  /\b(?:master|slave|sched|exec|executor|hierarchical|containerizer|fetcher)\.[ch]pp:\d+\]|mesosphere\.(?:marathon|chaos)\.|akka:\/\/marathon/

/** Whether the beginning of a text has lines of Mesos, Marathon or the kernel's OOM killer. A document has none. */
export function looksLikeLog(text: string): boolean {
  const head = text.slice(0, 65_536)
  if (/^\s*(?:\[\s*)?\{/.test(head) && !/^.{0,4000}"eventType"/.test(head.trimStart())) return false
  if (/^[ -]{0,20}(?:id|agents|apps): /m.test(head.slice(0, 2000)) && !head.includes('"eventType"')) return false
  if (OWN_LINE.test(head)) return true
  return head.split('\n').some((one) => {
    const found = matchLine(one)
    return found !== null && !found.step?.rule.confirms
  })
}
