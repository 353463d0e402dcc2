/**
 * Validates the steps of conformance cases, which are tests of the allocator written in JSON. We reuse the scenario
 * parser's schema library, but word the errors ourselves. In that library, a `Shape<T>` describes a JSON value that
 * parses to a `T`, a `Spec` is a shape without that type, and a `Key` is the shape of a required or optional member.
 */
import { isPlainObject } from '#base/json.ts'
import { type Result, err, ok } from '#base/result.ts'
import type { ErrorParam } from '#model/errors/coded.ts'
import { pointerParts, valueAt } from '#model/pointer.ts'
import { parseResources } from '#model/resources.ts'
import { type Issues, read } from '#model/scenario/read.ts'
import {
  type Key,
  type ParsedKeys,
  type Shape,
  type Spec,
  list,
  map,
  number,
  object,
  text,
  parsedText,
} from '#model/scenario/shape.ts'
import { parseQuantities } from '#sim/allocator/quantities.ts'

// `Infinity` lifts the parser's limits on lengths and values. The strings name the value in the parser's errors.
export const unlimitedList = <T>(of: Shape<T>) => list(of, Infinity)
export const TEXT = text('text', Infinity)
export const TEXTS = unlimitedList(TEXT)
export const NUMBER = number(-Infinity, Infinity)
export const RESOURCES = parsedText('resources', parseResources)
export const QUANTITIES = parsedText('quantities', parseQuantities)
export const unlimitedMap = <T>(of: Shape<T>) => map(TEXT, of, Infinity)

type Schema = Readonly<Record<string, Key<unknown>>>
/** Turns `{ a: T | undefined }` into `{ a?: T }`: the parser leaves out optional keys that are absent. */
type Present<T> = { [P in keyof T as undefined extends T[P] ? never : P]: T[P] } & {
  [P in keyof T as undefined extends T[P] ? P : never]?: Exclude<T[P], undefined>
}
type Parsed<K extends Schema> = Present<ParsedKeys<K>>

/** Parses a record, ignoring a comment under the key `note`. An invalid value is reported before an unknown key. */
export function parseRecord<K extends Schema>(schema: K, value: unknown): Result<Parsed<K>, string> {
  const shape = object(schema)
  const issues: Issues = []
  const parsed: unknown = read(shape, value, '', issues)
  const invalidValue = issues.find(({ cause }) => !isUnknownKey(cause))
  const unknownKey = issues.find(({ cause, path }) => isUnknownKey(cause) && !path.endsWith('/note'))
  const issue = invalidValue ?? unknownKey
  return issue
    ? err(describeError(shape, value, pointerParts(issue.path) ?? [], issue.message))
    : ok(parsed as Parsed<K>)
}

/** The parser wraps an error in `didYouMean` if it can suggest a similar name, so we look inside that too. */
function isUnknownKey(error: ErrorParam | undefined): boolean {
  if (typeof error !== 'object') return false
  return error.code === 'unknownKey' || (error.code === 'didYouMean' && isUnknownKey(error.params['error']))
}

/**
 * Describes what is wrong at `path` within `value`. It descends along the path and names each key on the way, so the
 * path `['shares', 'a']` gives "'shares' 'a' is not a number". Keep the wording: users' tools may match it.
 */
function describeError(spec: Spec, value: unknown, path: readonly string[], parserMessage: string): string {
  if (spec.kind === 'nullable') return describeError(spec.of, value, path, parserMessage)
  // A list of texts is reported as a whole. In the cases' schemas, any entry but an object or a list is a text.
  const expectsTexts = spec.kind === 'list' && spec.of.kind !== 'object' && spec.of.kind !== 'list'
  if (expectsTexts && !isListOfTexts(value)) return 'is not a list of texts'

  const [name, ...rest] = path
  if (name === undefined) return describeMismatch(spec, value, parserMessage)
  const childError = (child: Spec): string => describeError(child, valueAt(value, [name]), rest, parserMessage)
  switch (spec.kind) {
    case 'map':
      return `'${name}' ${childError(spec.of)}`
    case 'object': {
      const key = Object.hasOwn(spec.keys, name) ? spec.keys[name] : undefined
      return key ? `'${name}' ${childError(key.shape)}` : `has a key '${name}' that means nothing here`
    }
    case 'list':
      return expectsTexts ? childError(spec.of) : `has an entry that is wrong: ${childError(spec.of)}`
    default:
      return describeMismatch(spec, value, parserMessage)
  }
}

const isListOfTexts = (value: unknown) => Array.isArray(value) && value.every((item) => typeof item === 'string')

/** Says why the value itself, not one of its members, does not match `spec`. */
function describeMismatch({ kind }: Spec, value: unknown, parserMessage: string): string {
  if (kind === 'map' || kind === 'object') return 'is not an object'
  if (kind === 'boolean') return 'is not true or false'
  if (kind === 'choice') return `names ${String(value)}, which is none` // That is, none of the allowed choices.
  if (kind === 'parsedText') return typeof value === 'string' ? `'${value}': ${parserMessage}` : 'is not a text'
  return `is not a ${kind}`
}

/** Performs a step. Returns null if it passes; else why its fields are invalid, or how the result is not as expected. */
export type Step<Harness> = (harness: Harness, fields: Readonly<Record<string, unknown>>) => string | null

/** Defines a step that parses its fields by `schema`, and then runs `act`. */
export function step<Harness, K extends Schema>(
  schema: K,
  act: (harness: Harness, parsed: Parsed<K>) => string | null | void,
): Step<Harness> {
  return (harness, fields) => {
    const parsed = parseRecord(schema, fields)
    return parsed.ok ? (act(harness, parsed.value) ?? null) : parsed.error
  }
}

/** Splits a step into the text under `key`, which names it, and its other fields. */
export function splitStep(record: unknown, key: 'do' | 'expect') {
  const { [key]: name, ...fields } = isPlainObject(record) ? record : {}
  return { name: typeof name === 'string' ? name : '', fields }
}
