/** Checks of the library's arguments, for callers without types. No error repeats a long input: it may hold secrets. */
import { escapeControls } from '#base/controls.ts'
import { isPlainObject } from '#base/json.ts'
import { closestName } from '#model/scenario/closest.ts'

/** Describes an argument for an error message: short names and numbers literally, anything else by its type. */
export function formatArg(value: unknown): string {
  if (typeof value === 'string') return /^[\w./ -]{1,60}$/.test(value) ? value : 'this text'
  if (typeof value !== 'object' && typeof value !== 'function') return escapeControls(String(value))
  if (value === null) return 'null'
  return Array.isArray(value) ? 'a list' : 'an object'
}

function hint(name: unknown, known: readonly string[]): string {
  const meant =
    typeof name === 'string' ? (closestName(name, known) ?? known.find((one) => one.startsWith(name))) : null
  return meant ? `did you mean ${meant}?` : `expected one of ${known.join(', ')}`
}

export function checkChoice(what: string, value: unknown, known: readonly string[]): void {
  if (typeof value !== 'string' || !known.includes(value))
    throw new RangeError(`${formatArg(value)}: there is no such ${what}; ${hint(value, known)}`)
}

/** All `known` options must have the given type. Ranges are checked where the options are used. */
export function checkOptions(options: unknown, known: readonly string[], type: 'number' | 'boolean' = 'number'): void {
  if (!isPlainObject(options))
    throw new TypeError(`options: expected an object with ${known.join(' or ')}, found ${formatArg(options)}`)
  for (const [key, value] of Object.entries(options)) {
    if (!known.includes(key)) throw new TypeError(`${formatArg(key)}: there is no such option; ${hint(key, known)}`)
    if (value !== undefined && value !== null && typeof value !== type)
      throw new TypeError(
        `${key}: expected a ${type}, found ${typeof value === 'string' ? 'a string' : formatArg(value)}`,
      )
  }
}

/** `import * as scenario from './a.json'` has the document under `default`. */
export function unwrapDefaultExport(scenario: unknown): unknown {
  const inner = typeof scenario === 'object' && scenario !== null && 'default' in scenario ? scenario.default : null
  return isPlainObject(inner) ? inner : scenario
}
