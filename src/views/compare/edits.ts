/** Finds how the scenario documents of two compared runs differ: in their timed actions, and in other keys. */
import { asObject, sameJson } from '#base/json.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'

export interface Edits {
  /** Actions that only the left document has, sorted by time. */
  readonly left: readonly Action[]
  readonly right: readonly Action[]
  /** Other differing keys, such as `seed` or `agents`; `untilMs` and `title` do not affect the events. */
  readonly keys: readonly string[]
}

const SKIPPED_KEYS = new Set(['title', 'untilMs', 'actions'])

/** Multiset difference: each of `others` cancels one equal action. */
function without(all: readonly Action[], others: readonly Action[]): readonly Action[] {
  const remaining = [...all]
  for (const other of others) {
    const k = remaining.findIndex((action) => sameJson(other, action))
    if (k >= 0) remaining.splice(k, 1)
  }
  return remaining.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))
}

export function editsBetween(left: ScenarioDocument, right: ScenarioDocument): Edits {
  const [ours, theirs] = [left.actions ?? [], right.actions ?? []]
  const keys = [...new Set([...Object.keys(left), ...Object.keys(right)])] as (keyof ScenarioDocument)[]
  return {
    left: without(ours, theirs),
    right: without(theirs, ours),
    keys: keys.filter((key) => !SKIPPED_KEYS.has(key) && !sameJson(left[key], right[key])),
  }
}

export interface ChangedValue {
  readonly path: readonly (string | number)[]
  /** The path, with an entry's id in place of its index: `frameworks.marathon.role`. */
  readonly name: string
  readonly left: unknown
  readonly right: unknown
}

/** The innermost values in which two parts of documents differ. Lists of different lengths differ as a whole. */
export function changedValues(
  left: unknown,
  right: unknown,
  path: ChangedValue['path'] = [],
  name = '',
): ChangedValue[] {
  if (sameJson(left, right)) return []
  const inner = (key: string | number, label: unknown, a: unknown, b: unknown): ChangedValue[] =>
    changedValues(a, b, [...path, key], name === '' ? String(label) : `${name}.${String(label)}`)
  if (Array.isArray(left) && Array.isArray(right) && left.length === right.length)
    return left.flatMap((entry, k) => inner(k, asObject(entry)?.['id'] ?? k, entry, right[k]))
  const [ours, theirs] = [asObject(left ?? {}), asObject(right ?? {})]
  const keys = ours && theirs ? Object.keys({ ...ours, ...theirs }) : []
  return keys.length > 0
    ? keys.flatMap((key) => inner(key, key, ours?.[key], theirs?.[key]))
    : [{ path, name, left, right }]
}

/** Whether a branch differs from its parent by one change only: of its setup, or of the actions at one time. */
export function isOneChange({ left, keys }: Edits): boolean {
  return new Set(left.map(({ atMs }) => atMs)).size + Math.min(1, keys.length) <= 1
}

export const isSameButForTime = (one: Action, other: Action): boolean =>
  sameJson({ ...one, atMs: 0 }, { ...other, atMs: 0 })

/** Whether both have the same actions at other times. One may have further actions after those. */
export function isOnlyMoved({ left, right, keys }: Edits): boolean {
  const isMoved = (action: Action, k: number): boolean => isSameButForTime(action, right[k] ?? action)
  return keys.length === 0 && left.length > 0 && right.length > 0 && left.every(isMoved)
}
