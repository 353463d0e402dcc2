/** Schemas for the steps of conformance cases (JSON test scripts). Uses the scenario parser, with other error texts. */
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

// `Infinity` lifts the parser's limits on lengths and values.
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

const isListOfTexts = (value: unknown) => Array.isArray(value) && value.every((item) => typeof item === 'string')

/**
 * Words a parser's error by following its `path` through the schema (`spec`) and the value. Each outer level adds
 * its key, and the faulty level says what it is not: `/shares/a` gives "'shares' 'a' is not a number". Scripts may
 * match these texts.
 */
function errorAt(spec: Spec, value: unknown, path: readonly string[], message: string): string {
  const [name = '', ...rest] = path
  const isFaultyLevel = path.length === 0
  const childError = (child: Spec): string => errorAt(child, valueAt(value, path.slice(0, 1)), rest, message)
  switch (spec.kind) {
    case 'nullable':
      return errorAt(spec.of, value, path, message)
    case 'map':
      return isFaultyLevel ? 'is not an object' : `'${name}' ${childError(spec.of)}`
    case 'object': {
      if (isFaultyLevel) return 'is not an object'
      const key = Object.hasOwn(spec.keys, name) ? spec.keys[name] : undefined
      return key ? `'${name}' ${childError(key.shape)}` : `has a key '${name}' that means nothing here`
    }
    case 'list': {
      // Cases have lists of objects, of lists and of texts, but none of numbers or booleans.
      const expectsTexts = spec.of.kind !== 'object' && spec.of.kind !== 'list'
      if (expectsTexts) return isListOfTexts(value) ? childError(spec.of) : 'is not a list of texts'
      return isFaultyLevel ? 'is not a list' : `has an entry that is wrong: ${childError(spec.of)}`
    }
    case 'choice':
      return `names ${String(value)}, which is none`
    case 'parsedText':
      return typeof value === 'string' ? `'${value}': ${message}` : 'is not a text'
    default:
      return spec.kind === 'boolean' ? 'is not true or false' : `is not a ${spec.kind}`
  }
}

function isUnknownKey(error: ErrorParam | undefined): boolean {
  if (typeof error !== 'object') return false
  return error.code === 'unknownKey' || (error.code === 'didYouMean' && isUnknownKey(error.params['error']))
}

/** Parses a record, ignoring a comment under the key `note`. An invalid value is reported before an unknown key. */
export function parseRecord<K extends Schema>(schema: K, value: unknown): Result<Parsed<K>, string> {
  const shape = object(schema)
  const issues: Issues = []
  const parsed: unknown = read(shape, value, '', issues)
  const invalidValue = issues.find(({ cause }) => !isUnknownKey(cause))
  const unknownKey = issues.find(({ cause, path }) => isUnknownKey(cause) && !path.endsWith('/note'))
  const issue = invalidValue ?? unknownKey
  return issue ? err(errorAt(shape, value, pointerParts(issue.path) ?? [], issue.message)) : ok(parsed as Parsed<K>)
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
