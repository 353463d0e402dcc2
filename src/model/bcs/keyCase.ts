/** BCS reads its documents with Go's `encoding/json`, which matches the keys of a struct in any letter case. */
import { isPlainObject } from '#base/json.ts'
import type { Spec } from '../scenario/shape.ts'

/** The last of `keys` that equals `key` apart from letter case. */
export function keyInAnyCase(keys: readonly string[], key: string): string | undefined {
  const wanted = key.toLowerCase()
  return keys.findLast((other) => other.toLowerCase() === wanted)
}

export function fieldInAnyCase(document: unknown, ...path: readonly string[]): unknown {
  return path.reduce(
    (value, key) => (isPlainObject(value) ? value[keyInAnyCase(Object.keys(value), key) ?? key] : undefined),
    document,
  )
}

/** The name in a Process document, which need not be valid. */
export function processNameOf(document: unknown): string | null {
  const name = fieldInAnyCase(document, 'metadata', 'name')
  return typeof name === 'string' ? name : null
}

/**
 * Spells the keys as the schema does, and drops those that are null, as Go does. The keys of maps, such as labels, are
 * data and stay as they are.
 */
export function withSchemaKeys(spec: Spec, value: unknown): unknown {
  if (spec.kind === 'list' && Array.isArray(value)) return value.map((item) => withSchemaKeys(spec.of, item))
  if (spec.kind !== 'object' || !isPlainObject(value)) return value
  const known = Object.keys(spec.keys)
  const entries = Object.entries(value).map(([written, member]) => {
    const key = keyInAnyCase(known, written)
    const shape = key === undefined ? undefined : spec.keys[key]?.shape
    return [key ?? written, shape ? withSchemaKeys(shape, member) : member]
  })
  return Object.fromEntries(entries.filter(([, member]) => member !== null))
}
