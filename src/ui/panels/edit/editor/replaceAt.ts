/** Sets or removes one value in the JSON document behind a form. */
import { asList, asObject, memberAt } from '#base/json.ts'

/** Keys of objects and indexes of lists. */
export type Path = readonly (string | number)[]

/** Returns a copy of a JSON value with another value at a path; undefined removes it. */
export function replaceAt(container: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value
  const child = replaceAt(memberAt(container, [key]), rest, value)
  if (typeof key === 'number')
    return child === undefined ? asList(container).toSpliced(key, 1) : asList(container).toSpliced(key, 1, child)
  const entries = Object.entries({ ...asObject(container), [key]: child })
  return Object.fromEntries(entries.filter(([, member]) => member !== undefined))
}
