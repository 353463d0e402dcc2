/**
 * Writes a value with the type, brackets, punctuation or unit that Marathon expects. Each function returns undefined
 * if the value has no such form, or more than one.
 */
import { isPlainObject } from '#base/json.ts'
import { parseAmountField } from '../amountText.ts'

/** Ignores case, separators between letters, and the order of a list such as `tcp,udp`. */
function spellingOf(word: string): string {
  const parts = word.toLowerCase().split(',')
  const joined = parts.map((part) => part.trim().replaceAll(/(?<=[a-z\d])[\s_./-](?=[a-z\d])/g, ''))
  return joined.sort().join()
}

/** `GROUP_BY` for `groupBy`, but nothing for `!LIKE`. */
export function findSameWord<T extends string>(value: unknown, words: readonly T[]): T | undefined {
  const same = words.filter((word) => typeof value === 'string' && spellingOf(word) === spellingOf(value))
  return same.length === 1 ? same[0] : undefined
}

export function asPortName(value: unknown): string | undefined {
  return typeof value === 'string' ? value.toLowerCase().replaceAll(/[\s_.]/g, '-') : undefined
}

function factorOf(unit: string, key: string): number | undefined {
  if (unit === '') return 1
  if (key.endsWith('Capacity') && unit === '%') return 0.01
  if (key === 'cpus' && unit === 'm') return 0.001
  return key.endsWith('Seconds') ? { ms: 0.001, s: 1, m: 60, min: 60, h: 3600 }[unit] : undefined
}

/** A number with more digits would be rounded. */
const MAX_DIGITS = 15

function asNumber(text: string, key: string): number | undefined {
  if (text.replaceAll(/\D/g, '').replace(/^0+/, '').length > MAX_DIGITS) return undefined
  if (key === 'mem' || key === 'disk') return parseAmountField('mem', text) ?? undefined
  // A comma before three digits could be a decimal comma or a thousands separator.
  const [, digits, unit = ''] = /^(\d*\.\d+|\d+(?:,\d\d?)?)\s*(%|ms|s|m|min|h)?$/.exec(text.trim()) ?? []
  const factor = factorOf(unit, key)
  if (digits === undefined || factor === undefined) return undefined
  return Number((Number(digits.replace(',', '.')) * factor).toPrecision(MAX_DIGITS))
}

/** In its other lists, Marathon would read a string or a number as an object that has only default values. */
const LISTS_OF_SCALARS =
  /^(?:args|argv|uris|ports|dependencies|acceptedResourceRoles|constraints|protocol|networkNames|httpStatusCodesForReady)$/

function asListOfOne(value: unknown, key: string): unknown {
  if (isPlainObject(value)) return [value]
  const mayBeSeveral = /[\s,;[]/.test(String(value))
  return LISTS_OF_SCALARS.test(key) && !mayBeSeveral ? [value] : undefined
}

/** `type` is play-json's name, such as `jsnumber`. `keys` lead to the value. */
export function asExpectedType(value: unknown, type: string, keys: readonly string[]): unknown {
  const key = keys.at(-1) ?? ''
  if (type === 'jsarray') return asListOfOne(value, key)
  if (Array.isArray(value)) return value.length === 1 && !isPlainObject(value[0]) ? (value[0] ?? undefined) : undefined
  if (typeof value !== 'string') return undefined
  if (type === 'jsobject') return key === 'command' ? { value } : undefined
  if (type === 'jsboolean') return /^(?:true|false)$/i.test(value) ? value.toLowerCase() === 'true' : undefined
  return asNumber(value, key)
}
