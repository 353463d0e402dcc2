/** Diffs two JSON documents into a list of changed fields, to show what a new version of an app changes. */
import { type Fields, isObjectList, isPlainObject, sameJson } from '#base/json.ts'
import type { FieldChange } from './trace/causes.ts'

/** Objects are compared by key, and equally long lists of objects by index; any other value is one field. */
function membersOf(from: unknown, to: unknown): readonly [Fields, Fields] | null {
  if (isObjectList(from) && isObjectList(to) && from.length === to.length)
    return [Object.fromEntries(from.entries()), Object.fromEntries(to.entries())]
  const [before, after] = [from ?? {}, to ?? {}]
  return isPlainObject(before) && isPlainObject(after) ? [before, after] : null
}

export function fieldChanges(from: unknown, to: unknown, path = ''): readonly FieldChange[] {
  if (sameJson(from, to)) return []
  const members = membersOf(from, to)
  if (!members) return [{ path, ...(from === undefined ? {} : { from }), ...(to === undefined ? {} : { to }) }]
  const [before, after] = members.map((side) => new Map(Object.entries(side)))
  const keys = new Set(members.flatMap(Object.keys))
  return [...keys].flatMap((key) =>
    fieldChanges(before?.get(key), after?.get(key), path === '' ? key : `${path}.${key}`),
  )
}
