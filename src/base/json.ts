/** Type guards, accessors and equality for JSON values whose shape is not checked yet. */

/** A JSON object whose members are not checked yet. */
export type Fields = Readonly<Record<string, unknown>>

/** Whether a value is an object with keys: neither null nor a list. */
export function isPlainObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

export function isObjectList(value: unknown): value is readonly Fields[] {
  return Array.isArray(value) && value.every(isPlainObject)
}

export function asObject(value: unknown): Fields | undefined {
  return isPlainObject(value) ? value : undefined
}

export function asText(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined
}

/** Empty if the value is no list. */
export function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}

/** The objects among the entries of a list. */
export function asObjects(value: unknown): readonly Fields[] {
  return asList(value).filter(isPlainObject)
}

/** The texts among the entries of a list. */
export function asTexts(value: unknown): readonly string[] {
  return asList(value).filter((entry) => typeof entry === 'string')
}

/** An object's own member; undefined if it has none, or if the value is no object. */
export function fieldOf(value: unknown, key: string): unknown {
  return isPlainObject(value) && Object.hasOwn(value, key) ? value[key] : undefined
}

/** The value at a path of keys and indexes; undefined if there is none. */
export function memberAt(value: unknown, path: readonly (string | number)[]): unknown {
  return path.reduce((here, key) => (Array.isArray(here) ? here[Number(key)] : fieldOf(here, String(key))), value)
}

/** A copy with another value at a path of keys and indexes. Missing objects on the way are created. */
export function withMemberAt<T>(root: T, [key, ...rest]: readonly (string | number)[], value: unknown): T {
  if (key === undefined) return value as T
  const member = withMemberAt(memberAt(root, [key]), rest, value)
  return (Array.isArray(root) ? root.with(Number(key), member) : { ...asObject(root), [key]: member }) as T
}

/** The list under a key; empty if there is none. */
export function listOf(value: unknown, key: string): readonly unknown[] {
  return asList(fieldOf(value, key))
}

/** The value of a JSON text, for callers that do not report what is wrong with it. */
export function parseOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Equality of JSON values; the order of keys does not matter, -0 equals 0. O(n). */
export function sameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, i) => sameJson(item, b[i]))
  if (!isPlainObject(a) || !isPlainObject(b)) return false
  const names = Object.keys(a)
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && sameJson(a[name], b[name]))
  )
}
