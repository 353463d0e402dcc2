/**
 * Parses JSON against a schema (`shape.ts`). Each error is added to `issues` with its path, and parsing goes on, so
 * that the user sees all errors at once. `coded` creates a translatable error.
 * A `Spec` is a `Shape` without its static type. Its `of` holds what it is made of: items, choices or variants.
 */
import { assertNever } from '#base/assert.ts'
import { fieldOf, isPlainObject } from '#base/json.ts'
import { compareText } from '#base/naturalOrder.ts'
import { err } from '#base/result.ts'
import { type CodedError, type ErrorParam, coded, noun } from '../errors/coded.ts'
import { errorText, withError } from '../errors/text.ts'
import { pointerStep } from '../pointer.ts'
import { closestName } from './closest.ts'
import { type Key, type ObjectSpec, type Shape, type Spec, type SpecOfKind, variantOf } from './shape.ts'
import type { ParseIssue } from './types.ts'

export type Issues = ParseIssue[]

/** Later issues get no "did you mean" hint, because computing many hints would be slow. */
const MAX_ISSUES_WITH_HINTS = 100
/** Maximum length of a text of the kind `parsedText`: one with a grammar of its own, such as `cpus:1;mem:32`. */
const MAX_PARSED_TEXT_LENGTH = 4000
/** Limits of what an error message quotes. More choices are listed only if there is no close one to suggest. */
const MAX_QUOTED = { characters: 40, choices: 8, items: 4 }

const withoutNegativeZero = (value: number): number => value + 0

/** Parses `value`. The result is complete only if no issue was added. */
export function read<T>(shape: Shape<T>, value: unknown, path: string, issues: Issues): T {
  return readValue(shape, value, path, issues) as T
}

function readValue(spec: Spec, value: unknown, path: string, issues: Issues): unknown {
  const reportExpected = (what: ErrorParam): undefined => reportWrongType(what, value, path, issues)
  switch (spec.kind) {
    case 'integer':
    case 'number':
      return isNumberInRange(spec, value) ? withoutNegativeZero(value) : reportExpected(describeRange(spec))
    case 'boolean':
      return typeof value === 'boolean' ? value : reportExpected(noun('boolean'))
    case 'constant':
      return value === spec.value ? value : reportExpected(JSON.stringify(spec.value))
    case 'text':
      return readText(spec, value, path, issues)
    case 'choice':
      return readChoice(spec.of, value, path, issues)
    case 'nullable':
      return value === null ? null : readValue(spec.of, value, path, issues)
    case 'list':
      return readList(spec, value, path, issues)
    case 'span':
      return readSpan(spec.max, value, path, issues)
    case 'map':
      return readMap(spec, value, path, issues)
    case 'object':
      return readObject(spec, value, path, issues)
    case 'variants':
      return readVariants(spec, value, path, issues)
    case 'parsedText':
      return readParsedText(spec, value, path, issues)
    case 'anyObject':
      return readAnyObject(spec.required, value, path, issues)
    case 'textOr':
      return readTextOr(spec, value, path, issues)
    default:
      return assertNever(spec)
  }
}

/** JSON pointer of a key or index below `path`; the document itself is the empty path. */
export function childPath(path: string, key: string | number): string {
  return path + pointerStep(key)
}

/** An issue with the English text of `error`. */
export function issueAt(path: string, error: CodedError): ParseIssue {
  return withError({ path }, error)
}

/** Adds an issue, if there is an error. */
export function report(issues: Issues, path: string, error: CodedError | null): undefined {
  if (error !== null) issues.push(issueAt(path, error))
}

/** Short description of a value for an error message. */
function describeValue(value: unknown): string | CodedError {
  if (Array.isArray(value)) return noun('list')
  if (typeof value === 'object' && value !== null) return noun('object')
  if (typeof value !== 'string') return String(value)
  return JSON.stringify(value.length > MAX_QUOTED.characters ? `${value.slice(0, MAX_QUOTED.characters)}…` : value)
}

function reportWrongType(what: ErrorParam, value: unknown, path: string, issues: Issues): undefined {
  report(issues, path, coded('expected', { what, found: describeValue(value) }))
}

/** Parses a text or the `other` form. If that form is an object, a value such as 5 gets the error for a bad text. */
function readTextOr(spec: SpecOfKind<'textOr'>, value: unknown, path: string, issues: Issues): unknown {
  if (typeof value === 'string') return readValue(spec.text, value, path, issues)
  const mayBeOtherForm = spec.other.kind !== 'object' || (typeof value === 'object' && value !== null)
  if (mayBeOtherForm) return readValue(spec.other, value, path, issues)
  return reportWrongType(noun('what' in spec.text ? spec.text.what : 'text'), value, path, issues)
}

type NumberSpec = SpecOfKind<'integer' | 'number'>

function isNumberInRange(spec: NumberSpec, value: unknown): value is number {
  if (typeof value !== 'number' || !Number.isFinite(value) || value > spec.max) return false
  if (spec.kind === 'integer') return Number.isInteger(value) && value >= spec.min
  return spec.aboveMin ? value > spec.min : value >= spec.min
}

function describeRange(spec: NumberSpec): CodedError {
  const { min, max } = spec
  if (spec.kind === 'integer') return coded('wholeRange', { min, max })
  return coded(spec.aboveMin ? 'numberAbove' : 'numberRange', { min, max })
}

function readText(spec: SpecOfKind<'text'>, value: unknown, path: string, issues: Issues): unknown {
  if (spec.acceptsNumber && Number.isFinite(value)) return String(value)
  if (typeof value !== 'string') return reportWrongType(noun(spec.what), value, path, issues)
  const error =
    value.length > spec.max ? coded('tooLong', { what: noun(spec.what), max: spec.max }) : spec.validate(value)
  report(issues, path, error)
  return value
}

function readChoice(choices: readonly string[], value: unknown, path: string, issues: Issues): unknown {
  if (typeof value === 'string' && choices.includes(value)) return value
  const names = choices.map((name) => `"${name}"`).join(', ')
  const hint = typeof value === 'string' && issues.length < MAX_ISSUES_WITH_HINTS ? closestName(value, choices) : null
  const found = describeValue(value)
  const error =
    choices.length > MAX_QUOTED.choices && hint !== null
      ? coded('unknownValue', { found })
      : coded('expectedOneOf', { names, found })
  return report(issues, path, withHint(error, hint))
}

function withHint(error: CodedError, hint: string | null): CodedError {
  return hint === null ? error : coded('didYouMean', { error, near: hint })
}

function readList(spec: SpecOfKind<'list'>, value: unknown, path: string, issues: Issues): unknown {
  if (!Array.isArray(value)) return reportWrongType(noun('list'), value, path, issues)
  const { min, max } = spec
  const found = value.length
  if (found > max) return report(issues, path, coded('tooManyEntries', { max, found }))
  if (found < min) return report(issues, path, coded('tooFewEntries', { min, found }))
  return Array.from(value, (item: unknown, i) => readValue(spec.of, item, childPath(path, i), issues))
}

function describeValueInEnglish(value: unknown): string {
  const text = describeValue(value)
  return typeof text === 'string' ? text : errorText(text)
}

/** Parses a range of milliseconds, `[low, high]`; a single number stands for both ends. */
function readSpan(max: number, value: unknown, path: string, issues: Issues): unknown {
  const ends: readonly unknown[] = Array.isArray(value) ? value : [value, value]
  const isTime = (part: unknown): part is number => Number.isInteger(part) && (part as number) >= 0
  if (ends.length !== 2 || !ends.every((part) => isTime(part) && part <= max)) {
    const found =
      Array.isArray(value) && value.length <= MAX_QUOTED.items
        ? `[${value.map(describeValueInEnglish).join(', ')}]`
        : describeValue(value)
    return report(issues, path, coded('badSpan', { found }))
  }
  const [low, high] = ends as [number, number]
  if (low > high) report(issues, path, coded('invertedSpan', { low, high }))
  return [low, high].map(withoutNegativeZero)
}

function readMap(spec: SpecOfKind<'map'>, value: unknown, path: string, issues: Issues): unknown {
  if (!isPlainObject(value)) return reportWrongType(noun('object'), value, path, issues)
  const names = Object.keys(value).sort(compareText)
  if (names.length > spec.max)
    return report(issues, path, coded('tooManyEntries', { max: spec.max, found: names.length }))
  const entries = names.map((name) => {
    const at = childPath(path, name)
    readValue(spec.key, name, at, issues)
    return [name, readValue(spec.of, value[name], at, issues)] as const
  })
  return Object.fromEntries(entries)
}

function readObject(spec: ObjectSpec, value: unknown, path: string, issues: Issues): unknown {
  if (!isPlainObject(value)) return reportWrongType(noun('object'), value, path, issues)
  reportUnknownKeys(spec, value, path, issues)
  const result: Record<string, unknown> = {}
  for (const name in spec.keys) {
    const key = spec.keys[name] as Key<unknown>
    const given = Object.hasOwn(value, name) ? value[name] : undefined
    const part = given === undefined ? key.default : given
    if (part !== undefined) result[name] = readValue(key.shape, part, childPath(path, name), issues)
    else if (key.need === 'required') report(issues, childPath(path, name), coded('missingKey'))
  }
  return result
}

function reportUnknownKeys(spec: ObjectSpec, value: object, path: string, issues: Issues): void {
  for (const name of Object.keys(value)) {
    if (Object.hasOwn(spec.keys, name)) continue
    const hint = issues.length < MAX_ISSUES_WITH_HINTS ? closestName(name, Object.keys(spec.keys)) : null
    report(issues, childPath(path, name), withHint(coded('unknownKey'), hint))
  }
}

function readVariants(spec: SpecOfKind<'variants'>, value: unknown, path: string, issues: Issues): unknown {
  if (!isPlainObject(value)) return reportWrongType(noun('object'), value, path, issues)
  const variant = variantOf(spec, value)
  if (variant) return readObject(variant, value, path, issues)
  const tag = fieldOf(value, spec.by)
  const at = childPath(path, spec.by)
  return tag === undefined ? report(issues, at, coded('missingKey')) : readChoice(Object.keys(spec.of), tag, at, issues)
}

function readParsedText(spec: SpecOfKind<'parsedText'>, value: unknown, path: string, issues: Issues): unknown {
  if (typeof value !== 'string') return reportWrongType(noun(spec.what), value, path, issues)
  const parsed =
    value.length > MAX_PARSED_TEXT_LENGTH
      ? err(coded('tooManyCharacters', { max: MAX_PARSED_TEXT_LENGTH }))
      : spec.read(value)
  return parsed.ok ? parsed.value : report(issues, path, parsed.error)
}

function readAnyObject(requiredTextKeys: readonly string[], value: unknown, path: string, issues: Issues): unknown {
  if (!isPlainObject(value)) return reportWrongType(noun('object'), value, path, issues)
  for (const key of requiredTextKeys) {
    const part = fieldOf(value, key)
    if (part === undefined) report(issues, childPath(path, key), coded('missingKey'))
    else if (typeof part !== 'string' || part === '') reportWrongType(noun('text'), part, childPath(path, key), issues)
  }
  return value
}
