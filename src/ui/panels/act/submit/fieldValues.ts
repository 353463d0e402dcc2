/** Converts between the texts of the app form's fields and the values in its document. */
import { asObject, type Fields, memberAt } from '#base/json.ts'
import { type Path, replaceAt } from '../../edit/editor/replaceAt.ts'

/** Returns a copy with a value at a path; undefined or [] removes the value and objects that become empty. */
export function withValue(doc: Fields, path: Path, value: unknown): Fields {
  const isEmptyList = Array.isArray(value) && value.length === 0
  const changed = asObject(replaceAt(doc, path, isEmptyList ? undefined : value)) ?? {}
  const parent = path.slice(0, -1)
  const isParentEmpty = parent.length > 0 && Object.keys(memberAt(changed, parent) ?? {}).length === 0
  return isParentEmpty ? withValue(changed, parent, undefined) : changed
}

export function textOf(value: unknown): string {
  if (value === undefined || value === null) return ''
  return typeof value === 'object' ? JSON.stringify(value) : String(value)
}

export function parseNumber(text: string): unknown {
  const trimmed = text.trim()
  if (trimmed === '') return undefined
  const number = Number(trimmed)
  return Number.isFinite(number) ? number : text
}
