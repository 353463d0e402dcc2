/** Errors as a code and parameters, from which their text is made in any language. */
import type { ENGLISH_ERRORS } from './english.ts'

type English = typeof ENGLISH_ERRORS
export type WithoutPrefix<Prefix extends string, K> = K extends `${Prefix}${infer Rest}` ? Rest : never
/** `'a' | 'b'` for the text `'{a} of {b}'`. */
export type PlaceholderNames<S> = S extends `${string}{${infer Name}}${infer Rest}`
  ? Name | PlaceholderNames<Rest>
  : never

export type ErrorCode = WithoutPrefix<'error.', keyof English>
/** The name of a kind of value in an error, such as `agentId` for "the id of an agent". */
export type Noun = WithoutPrefix<'noun.', ErrorCode>
/** Strings and numbers are inserted into the message as they are; a nested error is translated first. */
export type ErrorParam = string | number | CodedError

export interface CodedError {
  readonly code: ErrorCode
  readonly params: Readonly<Record<string, ErrorParam>>
}

/** The arguments that a text needs: none, or a value for each placeholder. */
export type ParamsOf<Text, Value, Names extends string = PlaceholderNames<Text>> = [Names] extends [never]
  ? readonly []
  : readonly [params: Readonly<Record<Names, Value>>]

export function fillIn(text: string, params: Readonly<Record<string, string>>): string {
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => params[name] ?? whole)
}

export function coded<C extends ErrorCode>(
  code: C,
  ...[params]: ParamsOf<English[`error.${C}`], ErrorParam>
): CodedError {
  return { code, params: params ?? {} }
}

export function noun(name: Noun): CodedError {
  return { code: `noun.${name}`, params: {} }
}
