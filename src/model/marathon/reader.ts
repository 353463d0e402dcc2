/**
 * A small parser library with the error keys of play-json: all members are checked, and all errors are kept. A
 * reader returns undefined exactly if it has reported an error. Source: docs/reference/marathon.md#error-bodies;
 * FieldVisitor.scala, ObjectVisitor.scala; play-json 2.8.
 */
import { type Allowed, ValidationErrors } from './errors.ts'
import { type Json, isObject } from './jsonText.ts'

export type Reader<T> = (value: Json, path: string, errors: ValidationErrors) => T | undefined

/** Type of the values that a reader returns. */
export type Read<R> = R extends Reader<infer T> ? T : never

export function list<T>(item: Reader<T>): Reader<readonly T[]> {
  return (value, path, errors) => {
    if (!Array.isArray(value)) return reportError(errors, path, 'error.expected.jsarray', { isList: true })
    const items = value.map((each: Json, index) => item(each, `${path}(${index})`, errors))
    const valid = items.filter((each) => each !== undefined)
    return valid.length === items.length ? valid : undefined
  }
}

/** Reader for a list; duplicates are dropped. */
export function set<T>(item: Reader<T>): Reader<readonly T[]> {
  return converted(list(item), (items) => [...new Map(items.map((each) => [JSON.stringify(each), each])).values()])
}

export function notEmpty<T>(reader: Reader<readonly T[]>): Reader<readonly T[]> {
  return (value, path, errors) => {
    const items = reader(value, path, errors)
    return items?.length === 0 ? reportError(errors, path, 'error.minLength') : items
  }
}

export function record<T>(item: Reader<T>): Reader<Readonly<Record<string, T>>> {
  return (value, path, errors) => {
    if (!isObject(value)) return reportError(errors, path, 'error.expected.jsobject')
    const entries = Object.entries(value).map(([key, each]) => [key, item(each, `${path}/${key}`, errors)] as const)
    const valid = entries.filter((entry): entry is readonly [string, T] => entry[1] !== undefined)
    return valid.length === entries.length ? Object.fromEntries(valid) : undefined
  }
}

/** Uses the first reader that succeeds. If none does, the errors are those of the last one. */
export function either<T extends readonly unknown[]>(...readers: { [K in keyof T]: Reader<T[K]> }): Reader<T[number]> {
  return (value, path, errors) => {
    for (const reader of readers.slice(0, -1)) {
      const found = reader(value, path, new ValidationErrors())
      if (found !== undefined) return found
    }
    return readers.at(-1)?.(value, path, errors)
  }
}

/** Records an error and returns `undefined`, the result of a reader that has failed. */
export function reportError(errors: ValidationErrors, path: string, error: string, allowed?: Allowed): undefined {
  errors.add(path, error)
  if (allowed) errors.allow(path, allowed)
}

/** A reader whose value is converted if it succeeds. */
export function converted<T, U>(reader: Reader<T>, convert: (value: T) => U): Reader<U> {
  return (value, path, errors) => {
    const found = reader(value, path, errors)
    return found === undefined ? undefined : convert(found)
  }
}

/** A member that may be absent or null. */
export interface Optional<T> {
  readonly reader: Reader<T>
  readonly otherwise: T
}

export const withDefault = <T>(reader: Reader<T>, otherwise: NoInfer<T>): Optional<T> => ({ reader, otherwise })
export const optional = <T>(reader: Reader<T>): Optional<T | null> => ({ reader, otherwise: null })

/** Members of an object, in the order in which they are read. One that is only a reader is required. */
export type Members = Readonly<Record<string, Reader<unknown> | Optional<unknown>>>

export type Values<M> = { readonly [K in keyof M]: M[K] extends Optional<infer T> ? T : Read<M[K]> }

/** Error text for a required member that `value` lacks. */
function missingMemberError(name: string, value: Json): string {
  const whole = JSON.stringify(value)
  return isObject(value) ? `'${name}' is undefined on object: ${whole}` : `${whole} is not an object`
}

/** The members of all object readers that have been defined. Sharing keeps these keys. */
export const MEMBER_NAMES = new Set<string>()

/** Lenient reader for an object: it ignores unknown members and reads any other JSON value as having no members. */
export function object<M extends Members>(members: M, onMissing = missingMemberError): Reader<Values<M>> {
  const entries = Object.entries(members)
  for (const [name] of entries) MEMBER_NAMES.add(name)
  return (value, path, errors) => {
    const readMember = (name: string, member: Members[string]): unknown => {
      const given = isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined
      const at = `${path}/${name}`
      const isOptional = typeof member !== 'function'
      if (isOptional) return given === undefined || given === null ? member.otherwise : member.reader(given, at, errors)
      return given === undefined ? reportError(errors, at, onMissing(name, value)) : member(given, at, errors)
    }
    const results = entries.map(([name, member]) => [name, readMember(name, member)])
    return results.every(([, result]) => result !== undefined) ? Object.fromEntries(results) : undefined
  }
}

/**
 * Reader for a type that Marathon parses with play-json's macro: the value must be an object, and a missing member is
 * `error.path.missing`.
 */
export function strictObject<M extends Members>(members: M): Reader<Values<M>> {
  const reader = object(members, () => 'error.path.missing')
  return (value, path, errors) =>
    isObject(value) ? reader(value, path, errors) : reportError(errors, path, 'error.expected.jsobject')
}
