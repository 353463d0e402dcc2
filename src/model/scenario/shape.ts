/**
 * Shapes of a document as data. The parser (`read.ts`), the canonical form (`canonical.ts`) and the JSON Schema
 * (`schema.ts`) use the same table, so that they cannot disagree.
 */
import type { Result } from '#base/result.ts'
import type { CodedError, Noun } from '../errors/coded.ts'

export type Spec =
  | { readonly kind: 'whole'; readonly min: number; readonly max: number }
  | { readonly kind: 'number'; readonly min: number; readonly max: number; readonly aboveMin: boolean }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'constant'; readonly value: number | string }
  | { readonly kind: 'text'; readonly what: Noun; readonly max: number; readonly bad: BadText }
  | { readonly kind: 'choice'; readonly of: readonly string[] }
  | { readonly kind: 'nullable'; readonly of: Spec }
  | { readonly kind: 'list'; readonly of: Spec; readonly min: number; readonly max: number }
  | { readonly kind: 'span'; readonly max: number }
  | { readonly kind: 'map'; readonly key: Spec; readonly of: Spec; readonly max: number }
  | ObjectSpec
  | VariantsSpec
  | WrittenSpec
  | { readonly kind: 'document'; readonly must: readonly string[] }
  | { readonly kind: 'either'; readonly text: Spec; readonly other: Spec }

/** Objects distinguished by the text under the key `by`. */
export interface VariantsSpec {
  readonly kind: 'variants'
  readonly by: string
  readonly of: Readonly<Record<string, ObjectSpec>>
}

export interface ObjectSpec {
  readonly kind: 'object'
  readonly keys: Readonly<Record<string, Key<unknown>>>
}

/** A text with its own grammar, such as resources. `write` returns its canonical text. */
export interface WrittenSpec {
  readonly kind: 'written'
  readonly what: Noun
  readonly read: (text: string) => Result<unknown, CodedError>
  readonly write: (text: string) => string
}

/** Returns the error in a text, or null. */
export type BadText = (text: string) => CodedError | null

/** A shape that parses to a `T`. `out` exists only for the type checker. */
export type Shape<T> = Spec & { readonly out?: T }

/** A key of an object: required, optional with a default (in the document's form), or optional without one. */
export interface Key<T> {
  readonly shape: Spec & { readonly out?: T }
  readonly need: 'must' | 'may'
  readonly default?: unknown
}

export type KeysOut<K> = { readonly [P in keyof K]: K[P] extends Key<infer T> ? T : never }

export function must<T>(shape: Shape<T>): Key<T> {
  return { shape, need: 'must' }
}

export function may<T>(shape: Shape<T>): Key<T | undefined> {
  return { shape: shape as Shape<T | undefined>, need: 'may' }
}

/** An optional key with a default. `value` has the document's form and is parsed like the user's own. */
export function or<T>(shape: Shape<T>, value: unknown): Key<T> {
  return { shape, need: 'may', default: value }
}

export const whole = (min = 0, max = 1_000_000_000): Shape<number> => ({ kind: 'whole', min, max })

/** Maximum time in a scenario: about 31 years, far above the 365 days to which Mesos limits a filter. */
export const MAX_MS = 1_000_000_000_000
export const ms = (min = 0): Shape<number> => whole(min, MAX_MS)

export const number = (min = 0, max = 1_000_000_000): Shape<number> => ({ kind: 'number', min, max, aboveMin: false })
export const above = (min: number, max = 1_000_000_000): Shape<number> => ({ kind: 'number', min, max, aboveMin: true })
export const boolean = (): Shape<boolean> => ({ kind: 'boolean' })
export const constant = <T extends number | string>(value: T): Shape<T> => ({ kind: 'constant', value })
export const text = (what: Noun = 'text', max = 1000, bad: BadText = () => null): Shape<string> => ({
  kind: 'text',
  what,
  max,
  bad,
})
export const choice = <T extends string>(...of: readonly T[]): Shape<T> => ({ kind: 'choice', of })
export const nullable = <T>(of: Shape<T>): Shape<T | null> => ({ kind: 'nullable', of })
export const list = <T>(of: Shape<T>, max = 1000, min = 0): Shape<readonly T[]> => ({ kind: 'list', of, min, max })
/** `[low, high]` in milliseconds; a single number stands for both. */
export const span = (): Shape<readonly [number, number]> => ({ kind: 'span', max: MAX_MS })
export const map = <T>(key: Shape<string>, of: Shape<T>, max = 1000): Shape<Readonly<Record<string, T>>> => ({
  kind: 'map',
  key,
  of,
  max,
})
export const object = <K extends Readonly<Record<string, Key<unknown>>>>(
  keys: K,
): ObjectSpec & { readonly keys: K; readonly out?: KeysOut<K> } => ({ kind: 'object', keys })
export const written = <T>(
  what: Noun,
  read: (text: string) => Result<T, CodedError>,
  write: (text: string) => string = (same) => same,
): Shape<T> => ({ kind: 'written', what, read, write })
/** Any JSON object, copied unchanged; `keys` must exist as texts. */
export const document = (...keys: readonly string[]): Shape<Readonly<Record<string, unknown>>> => ({
  kind: 'document',
  must: keys,
})
export const either = <A, B>(ofText: Shape<A>, other: Shape<B>): Shape<A | B> => ({
  kind: 'either',
  text: ofText,
  other,
})
export const variants = <T>(
  by: string,
  of: Readonly<Record<string, ObjectSpec>>,
): VariantsSpec & { readonly out?: T } => ({
  kind: 'variants',
  by,
  of,
})
