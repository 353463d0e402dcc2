/**
 * Checks that a value can be represented in JSON and is not too large. Values of other programs may be cyclic or
 * contain a Date.
 */
import { type CodedError, coded } from '../errors/coded.ts'

/** Maximum nesting depth of lists and objects. */
export const MAX_DEPTH = 64
/** Maximum number of values in one document. */
export const MAX_VALUES = 10_000_000
/**
 * Maximum number of characters in one document, in units of 2 ** 20. A cluster with a hundred thousand tasks needs
 * half of it.
 */
export const MAX_TEXT_MB = 64
/** Maximum length of a document's text, or of all texts and keys of a value. */
export const MAX_TEXT = MAX_TEXT_MB * 1024 * 1024

/** Description of the first part that JSON cannot represent, or null. */
export function plainDataError(root: unknown): CodedError | null {
  let valuesLeft = MAX_VALUES
  let charactersLeft = MAX_TEXT
  const errorIn = (value: unknown, depth: number): CodedError | null => {
    valuesLeft -= 1
    if (valuesLeft < 0) return coded('tooManyValues', { max: MAX_VALUES })
    if (typeof value === 'string') charactersLeft -= value.length
    if (charactersLeft < 0) return coded('documentTooLong', { max: MAX_TEXT_MB })
    if (value === null || typeof value === 'string' || typeof value === 'boolean' || value === undefined) return null
    if (typeof value === 'number') return Number.isFinite(value) ? null : coded('notFinite')
    if (typeof value !== 'object') return coded('notJsonType', { type: typeof value })
    if (depth >= MAX_DEPTH) return coded('tooDeep', { max: MAX_DEPTH })
    // A plain object has at most one prototype. Comparing with `Object.prototype` would reject those of other realms.
    const prototype: unknown = Object.getPrototypeOf(value)
    if (!Array.isArray(value) && prototype !== null && Object.getPrototypeOf(prototype) !== null)
      return coded('notPlain')
    for (const [key, part] of Object.entries(value)) {
      if (!Array.isArray(value)) charactersLeft -= key.length
      const found = errorIn(part, depth + 1)
      if (found !== null) return found
    }
    return null
  }
  return errorIn(root, 0)
}
