/** Helpers that read the JSON form of a protobuf; `null` means absent. */
import { asObject, asText, isPlainObject } from '#base/json.ts'

/** The errors that were found; the first one is reported. */
export type ParseErrors = string[]

function hasNull(value: unknown): boolean {
  return typeof value === 'object' && (value === null || Object.values(value).some(hasNull))
}

/** Removes null members recursively. A value without any is not copied. */
export function withoutNulls(value: unknown): unknown {
  if (!hasNull(value)) return value
  if (Array.isArray(value)) return value.map(withoutNulls)
  if (!isPlainObject(value)) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, each]) => (each === null ? [] : [[key, withoutNulls(each)]])),
  )
}

/** Id from `{ "value": "…" }`. */
export function unwrapId(value: unknown): string | undefined {
  return asText(asObject(value)?.['value'])
}

export function numberOf(value: unknown): number | undefined {
  const number = typeof value === 'string' ? Number(value) : value
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined
}

/** Object without the members that have no value. */
export function omitUndefined<T extends object>(value: T) {
  const entries = Object.entries(value).filter(([, each]) => each !== undefined)
  return Object.fromEntries(entries) as { [K in keyof T]: Exclude<T[K], undefined> }
}
