/**
 * Searches a log line for hundreds of ASCII phrases at once, fast enough for a gigabyte of logs.
 *
 * A window of four characters, read as one 32-bit number, moves over the line. A table of hints tells from the window's
 * hash whether a phrase may start there. Only then is the text compared, by walking a prefix tree of the phrases.
 *
 * To halve the work, the window visits only even offsets. Each phrase therefore has two hints. For "Memory":
 *
 *     line         windows              hint
 *     "a Memory"   "a Me", "Memo", …    "Memo", the phrase's first window: STARTS_HERE
 *     "my Memory"  "my M", …, "emor"    "emor", the phrase's second window: STARTS_BEFORE
 */
import { getOrAdd } from '#base/collections.ts'
import { encodeText } from '#base/platform.ts'
import { PrefixTree } from './prefixTree.ts'
import { MAX_ENTRY_LENGTH } from './report.ts'

const WINDOW_LENGTH = 4
const HASH_BITS = 16
/** The bits of a hint: a phrase may start at the window, or one character before it. */
const STARTS_HERE = 0b01
const STARTS_BEFORE = 0b10
const ASCII_CODES = Array.from({ length: 128 }, (_, code) => code)

/** A copy of the line being searched: bytes are read several times faster than a string's characters. */
const lineBytes = new Uint8Array(3 * MAX_ENTRY_LENGTH + WINDOW_LENGTH) // UTF-8 needs up to 3 bytes per character.
const lineView = new DataView(lineBytes.buffer)

/** Fills `lineBytes` with one byte per character, so that byte offsets equal string offsets. */
function loadLine(line: string): void {
  const bytesWritten = encodeText(lineBytes, 0, line)
  const isAscii = bytesWritten === line.length
  if (!isAscii) encodeText(lineBytes, 0, line.replace(/[^ -~]/g, '?'))
  lineBytes[line.length] = 0 // No phrase has this byte, so every comparison stops at the end of the line.
}

/** Packs four character codes into the number that `lineView.getInt32` reads for them. */
const windowOf = (codes: readonly number[]): number => codes.reduce((packed, code) => (packed << 8) | code, 0)
const hashOf = (window: number): number => Math.imul(window, 0x9e37_79b1) >>> (32 - HASH_BITS) // Fibonacci hashing.

type OnPhrase<Value> = (value: Value, offset: number) => void

export class PhraseIndex<Value> {
  private readonly hintsByHash = new Uint8Array(2 ** HASH_BITS)
  private readonly treesByFirstWindow = new Map<number, PrefixTree<Value>>()

  /** `search` reports `value` wherever it finds the phrase, which must have at least four characters. */
  add(phrase: string, value: Value): void {
    const codes = Array.from(phrase, (character) => character.charCodeAt(0))
    const firstWindow = windowOf(codes.slice(0, WINDOW_LENGTH))
    getOrAdd(this.treesByFirstWindow, firstWindow, () => new PrefixTree<Value>()).add(codes, value)
    this.addHint(firstWindow, STARTS_HERE)
    // The second window of a phrase as short as "Kill" is "ill" plus whatever follows, so each ending gets a hint.
    const fifthCodes = codes.length > WINDOW_LENGTH ? [phrase.charCodeAt(WINDOW_LENGTH)] : ASCII_CODES
    for (const fifth of fifthCodes) this.addHint(windowOf([...codes.slice(1, WINDOW_LENGTH), fifth]), STARTS_BEFORE)
  }

  /** Reports each occurrence of a phrase, from left to right. */
  search(text: string, onPhrase: OnPhrase<Value>): void {
    const { hintsByHash } = this
    const line = text.slice(0, MAX_ENTRY_LENGTH)
    loadLine(line)
    // The last window includes the closing 0 byte, because it may be the second window of a short phrase.
    const lastOffset = line.length + 1 - WINDOW_LENGTH
    for (let offset = 0; offset <= lastOffset; offset += 2) {
      const hint = hintsByHash[hashOf(lineView.getInt32(offset))] as number
      if (hint === 0) continue
      if (hint & STARTS_BEFORE && offset > 0) this.compareAt(offset - 1, onPhrase)
      if (hint & STARTS_HERE) this.compareAt(offset, onPhrase)
    }
  }

  /** Reports the phrases that start at this offset of `lineBytes`. */
  private compareAt(start: number, onPhrase: OnPhrase<Value>): void {
    let node = this.treesByFirstWindow.get(lineView.getInt32(start)) ?? null
    for (let offset = start; node; offset += 1) {
      node = node.child(lineBytes[offset] as number)
      if (node?.values) for (const value of node.values) onPhrase(value, start)
    }
  }

  private addHint(window: number, bit: number): void {
    this.hintsByHash[hashOf(window)] = (this.hintsByHash[hashOf(window)] as number) | bit
  }
}
