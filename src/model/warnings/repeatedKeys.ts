/** Warns of a key that is written twice in one JSON object. Every parser here keeps the last value without a word. */
import { visit } from 'jsonc-parser'
import type { ReadFile } from '../import/files.ts'
import { pointer } from '../pointer.ts'
import { MAX_DEPTH } from '../scenario/plain.ts'
import { warning, type Warning } from './warning.ts'

/** Stops the recursive parser in a text that is refused anyway. */
class TooDeep extends Error {}

/** `firstLine`: the number of the text's first line in its file. */
export function repeatedKeyWarnings(text: string, firstLine = 1): readonly Warning[] {
  const warnings: Warning[] = []
  /** For each open object or list, the line of each key so far. */
  const open: Map<string, number>[] = []
  const enter = (): void => {
    if (open.push(new Map()) > MAX_DEPTH) throw new TooDeep()
  }
  const leave = (): void => void open.pop()
  try {
    visit(text, {
      onObjectBegin: enter,
      onArrayBegin: enter,
      onObjectEnd: leave,
      onArrayEnd: leave,
      onObjectProperty: (...[key, , , lineIndex, , pathOf]) => {
        const line = firstLine + lineIndex
        const earlier = open.at(-1)?.get(key)
        if (earlier !== undefined) warnings.push(warning('repeatedKey', pointer(...pathOf(), key), { earlier, line }))
        open.at(-1)?.set(key, line)
      },
    })
  } catch (error) {
    if (!(error instanceof TooDeep)) throw error
  }
  return warnings
}

/** Only files that people write are searched: a master's dump is written by a program, and can be huge. */
export function repeatedKeysIn({ text, found, post }: ReadFile): readonly Warning[] {
  const isWrittenByHand = ['scenario', 'apps', 'group', 'processes'].includes(found.kind) || 'pods' in found
  return isWrittenByHand ? repeatedKeyWarnings(text, post?.line) : []
}
