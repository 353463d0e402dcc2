/** Reads values from the saved HTTP responses of any Mesos version, in which ids and numbers have several forms. */
import { asObject, asObjects, asTexts, fieldOf, type Fields, isPlainObject } from '#base/json.ts'
import { DURATION_UNITS_MS } from '#base/units.ts'

export function objectsAt(value: unknown, key: string): readonly Fields[] {
  return asObjects(fieldOf(value, key))
}

export function objectAt(value: unknown, key: string): Fields {
  return asObject(fieldOf(value, key)) ?? {}
}

/** The text at the first of `keys` that has one, plain or wrapped as `{ value }`; else ''. */
export function textAt(value: Fields, ...keys: readonly string[]): string {
  for (const key of keys) {
    const found = value[key]
    if (typeof found === 'string') return found
    if (isPlainObject(found) && typeof found['value'] === 'string') return found['value']
  }
  return ''
}

export function textsAt(value: Fields, key: string): readonly string[] {
  return asTexts(value[key])
}

/** A number, also in quotes, as tools that convert JSON write it; null for anything else. */
export function numberOf(value: unknown): number | null {
  const number = typeof value === 'string' && value.trim() !== '' ? Number(value) : value
  return typeof number === 'number' && Number.isFinite(number) ? number : null
}

/** A boolean, also in quotes. */
export function booleanAt<T = boolean>(value: Fields, key: string, otherwise: T): boolean | T {
  const text = String(value[key]).toLowerCase()
  return text === 'true' || text === 'false' ? text === 'true' : otherwise
}

/** Converts a duration such as `15secs` to whole ms; null if it is not in Mesos' format. */
export function durationMs(text: unknown): number | null {
  const match = typeof text === 'string' ? /^(\d+(?:\.\d+)?)(ns|us|ms|secs|mins|hrs|days|weeks)$/.exec(text) : null
  return match ? Math.round(Number(match[1]) * (DURATION_UNITS_MS[match[2] ?? ''] ?? 0)) : null
}

/** Mesos allows an attribute name twice, and Marathon compares only its first value. Source: Constraints.scala. */
export function firstAttributes(entries: readonly (readonly [name: string, value: string])[]) {
  const isFirst = ([name]: readonly string[], index: number) => entries.findIndex(([other]) => other === name) === index
  const repeated = entries.filter((entry, index) => !isFirst(entry, index))
  return {
    attributes: Object.fromEntries(entries.filter(isFirst)),
    repeatedAttributes: repeated.map((entry) => entry.join(':')),
  }
}
