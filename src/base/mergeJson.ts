import { isPlainObject, sameJson } from './json.ts'

/** Chooses the value where both sides have changed it, and it is not an object. */
type Resolve = (base: unknown, draft: unknown, current: unknown) => unknown

/** A three-way merge: applies the changes from `base` to `draft` to `current`. Removed keys become `undefined`. */
export function mergeJson(base: unknown, draft: unknown, current: unknown, resolve: Resolve): unknown {
  if (sameJson(base, current) || sameJson(draft, current)) return draft
  if (sameJson(base, draft)) return current
  const original = base ?? {}
  if (!isPlainObject(original) || !isPlainObject(draft) || !isPlainObject(current)) return resolve(base, draft, current)
  const keys = Object.keys({ ...draft, ...current })
  return Object.fromEntries(keys.map((key) => [key, mergeJson(original[key], draft[key], current[key], resolve)]))
}
