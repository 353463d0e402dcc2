/**
 * A small schema library, similar to Zod. The parser (`read.ts`), the canonical form (`canonical.ts`), the JSON Schema
 * (`schema.ts`) and the TypeScript types of a scenario all come from one description, so they cannot disagree.
 *
 * A value has two types: `In` as the user writes it, and `T` after parsing, when the defaults are filled in. For
 * `object({ cpus: withDefault(number(), 1) })`, `In` is `{ cpus?: number }` and `T` is `{ cpus: number }`.
 * - A `Spec` is the plain data that describes a JSON value at run time.
 * - A `Shape<T, In>` is a `Spec` that also carries the two types. The functions in this file build shapes.
 * - A `Key` describes one property of an object: its shape, whether it is required, and its default.
 */
import { fieldOf } from '#base/json.ts'
import type { Result } from '#base/result.ts'
import type { CodedError, Noun } from '../errors/coded.ts'

/**
 * Each kind is named after the function below that builds it. `what` names the value in error messages. For a text,
 * list or map, `min` and `max` limit the length. `aboveMin` excludes `min` itself.
 */
export type Spec =
  | { readonly kind: 'integer'; readonly min: number; readonly max: number }
  | { readonly kind: 'number'; readonly min: number; readonly max: number; readonly aboveMin: boolean }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'constant'; readonly value: number | string }
  | TextSpec
  | { readonly kind: 'choice'; readonly of: readonly string[] }
  | { readonly kind: 'nullable'; readonly of: Spec }
  | { readonly kind: 'list'; readonly of: Spec; readonly min: number; readonly max: number }
  | { readonly kind: 'span'; readonly max: number }
  | { readonly kind: 'map'; readonly key: Spec; readonly of: Spec; readonly max: number }
  | ObjectSpec
  | VariantsSpec
  | ParsedTextSpec
  | { readonly kind: 'anyObject'; readonly required: readonly string[] }
  | { readonly kind: 'textOr'; readonly text: Spec; readonly other: Spec }

export type SpecOfKind<K extends Spec['kind']> = Extract<Spec, { readonly kind: K }>

interface TextSpec {
  readonly kind: 'text'
  readonly what: Noun
  readonly max: number
  readonly validate: TextValidator
  /** Set if a number is accepted too, and read as its text. */
  readonly acceptsNumber?: true
}

/** A discriminated union. `by` names the discriminating key, and `of` has an object for each value of that key. */
export interface VariantsSpec {
  readonly kind: 'variants'
  readonly by: string
  readonly of: Readonly<Record<string, ObjectSpec>>
}

export interface ObjectSpec {
  readonly kind: 'object'
  readonly keys: Readonly<Record<string, Key<unknown>>>
}

/** A text with its own grammar, such as resources. `read` parses it, and `write` normalises its spelling. */
export interface ParsedTextSpec {
  readonly kind: 'parsedText'
  readonly what: Noun
  readonly read: (text: string) => Result<unknown, CodedError>
  readonly write: (text: string) => string
}

/** Returns the error in a text, or null. */
export type TextValidator = (text: string) => CodedError | null

/** A shape that is written as an `In` and parsed to a `T`. `in` and `out` exist only for the type checker. */
export type Shape<T, In = unknown> = Spec & { readonly out?: T; readonly in?: In }

/** A shape whose values are the same in the document and after parsing. */
export type Plain<T> = Shape<T, T>

/** Built by `required`, `optional` or `withDefault`. */
export interface Key<T, In = unknown, Need = 'required' | 'optional'> {
  readonly shape: Shape<T, In>
  readonly need: Need
  readonly default?: unknown
}

type Keys = Readonly<Record<string, Key<unknown>>>

/** The type of an object with the keys `K` after parsing. Every key is present. */
export type ParsedKeys<K> = { readonly [Name in keyof K]: K[Name] extends Key<infer T> ? T : never }

/** The type of an object with the keys `K` as the user writes it. Only the required keys must be present. */
export type WrittenKeys<K> = RequiredPart<K> & OptionalPart<K>

type RequiredKey = { readonly need: 'required' }
type WrittenValue<OneKey> = OneKey extends Key<unknown, infer In> ? In : never
type RequiredPart<K> = { readonly [P in keyof K as K[P] extends RequiredKey ? P : never]: WrittenValue<K[P]> }
type OptionalPart<K> = { readonly [P in keyof K as K[P] extends RequiredKey ? never : P]?: WrittenValue<K[P]> }

// The same two types for a whole shape, as in `Parsed<typeof SHAPE>`. `S extends unknown` distributes over a union.
export type Parsed<S extends ObjectSpec> = S extends unknown ? ParsedKeys<S['keys']> : never
export type Written<S extends ObjectSpec> = S extends unknown ? WrittenKeys<S['keys']> : never

export function required<T, In>(shape: Shape<T, In>): Key<T, In, 'required'> {
  return { shape, need: 'required' }
}

export function optional<T, In>(shape: Shape<T, In>): Key<T | undefined, In, 'optional'> {
  return { shape, need: 'optional' }
}

/** An optional key with a default. `value` is parsed as if the user had written it. */
export function withDefault<T, In>(shape: Shape<T, In>, value: unknown): Key<T, In, 'optional'> {
  return { shape, need: 'optional', default: value }
}

const MAX_NUMBER = 1_000_000_000
/** Maximum time in a scenario: about 31 years, far above the 365 days to which Mesos limits a filter. */
export const MAX_MS = 1_000_000_000_000

export const integer = (min = 0, max = MAX_NUMBER): Plain<number> => ({ kind: 'integer', min, max })
export const ms = (min = 0): Plain<number> => integer(min, MAX_MS)
export const number = (min = 0, max = MAX_NUMBER): Plain<number> => ({ kind: 'number', min, max, aboveMin: false })
export const positiveNumber = (): Plain<number> => ({ kind: 'number', min: 0, max: MAX_NUMBER, aboveMin: true })
export const boolean = (): Plain<boolean> => ({ kind: 'boolean' })
export const constant = <T extends number | string>(value: T): Plain<T> => ({ kind: 'constant', value })
export const choice = <T extends string>(...of: readonly T[]): Plain<T> => ({ kind: 'choice', of })
export const nullable = <T, In>(of: Shape<T, In>): Shape<T | null, In | null> => ({ kind: 'nullable', of })

export function text(what: Noun = 'text', max = 1000, validate: TextValidator = () => null): Plain<string> {
  return { kind: 'text', what, max, validate }
}

export function textOrNumber(what: Noun): Shape<string, string | number> {
  return { kind: 'text', what, max: 1000, validate: () => null, acceptsNumber: true }
}

export function list<T, In>(of: Shape<T, In>, max = 1000, min = 0): Shape<readonly T[], readonly In[]> {
  return { kind: 'list', of, min, max }
}

export const nonEmptyList = <T, In>(of: Shape<T, In>, max: number) => list(of, max, 1)

/** Range from which a duration is drawn uniformly, both ends included. */
export type Span = readonly [low: number, high: number]

/** `[low, high]` in milliseconds; a single number stands for both. */
export const span = (): Shape<Span, Span | number> => ({ kind: 'span', max: MAX_MS })

type ByName<T> = Readonly<Record<string, T>>

export function map<T, In>(key: Shape<string>, of: Shape<T, In>, max = 1000): Shape<ByName<T>, ByName<In>> {
  return { kind: 'map', key, of, max }
}

/** An object with a fixed set of keys. */
export interface ObjectShape<K extends Keys> extends ObjectSpec {
  readonly keys: K
  readonly out?: ParsedKeys<K>
  readonly in?: WrittenKeys<K>
}

export const object = <K extends Keys>(keys: K): ObjectShape<K> => ({ kind: 'object', keys })

export function parsedText<T>(
  what: Noun,
  read: (text: string) => Result<T, CodedError>,
  write: (text: string) => string = (same) => same,
): Shape<T, string> {
  return { kind: 'parsedText', what, read, write }
}

/** Any JSON object, copied unchanged. The keys listed in `requires` must be present and hold strings. */
export function anyObject({ requires = [] }: { requires?: readonly string[] } = {}): Plain<ByName<unknown>> {
  return { kind: 'anyObject', required: requires }
}

/** A string is parsed as `ofText`, and any other value as `other`. */
export function textOr<A, B, InA, InB>(ofText: Shape<A, InA>, other: Shape<B, InB>): Shape<A | B, InA | InB> {
  return { kind: 'textOr', text: ofText, other }
}

/** A discriminated union of objects. Its types are not inferred, so the caller states them. */
export function variants<T, In = T>(by: string, of: ByName<ObjectSpec>): VariantsSpec & Shape<T, In> {
  return { kind: 'variants', by, of }
}

/** A union with one member for each entry of `Of`: the keys of that entry, plus its name under the key `Tag`. */
type Tagged<Tag extends string, Of> = { [Name in keyof Of]: Record<Tag, Name> & WrittenKeys<Of[Name]> }[keyof Of]

/**
 * Like `variants`, but adds the discriminating key to each object and infers the type. For example,
 * `tagged('kind', { all: {}, one: { id } })` describes `{ kind: 'all' } | { kind: 'one', id }`.
 * Do not use `withDefault` in it: the parsed type would still show that key as optional.
 */
export function tagged<Tag extends string, Of extends ByName<Keys>>(tag: Tag, of: Of): Plain<Tagged<Tag, Of>> {
  const specs = Object.entries(of).map(([name, keys]) => [name, object({ [tag]: required(constant(name)), ...keys })])
  return variants(tag, Object.fromEntries(specs))
}

/** Gives a shape a narrower type than can be inferred. Its limits or a later check must ensure that type. */
export const typedAs = <T>(spec: Spec): Plain<T> => spec

/** The variant that an object names; undefined if it names none. */
export function variantOf({ by, of }: VariantsSpec, value: unknown): ObjectSpec | undefined {
  const name = fieldOf(value, by)
  return typeof name === 'string' && Object.hasOwn(of, name) ? of[name] : undefined
}
