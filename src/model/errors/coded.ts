/** Errors as a code and parameters, from which their text is made in any language. */
import type { ENGLISH_ERRORS } from './english.ts'

type English = typeof ENGLISH_ERRORS
type After<Prefix extends string, K> = K extends `${Prefix}${infer Rest}` ? Rest : never
export type Placeholders<S> = S extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never

export type ErrorCode = After<'error.', keyof English>
/** What a value is, such as `agentId` for "the id of an agent". */
export type Noun = After<'noun.', ErrorCode>
/** A parameter is copied into the text, unless it has a code itself. */
export type ErrorParam = string | number | CodedError

export interface CodedError {
  readonly code: ErrorCode
  readonly params: Readonly<Record<string, ErrorParam>>
}

type ParamsOf<C extends ErrorCode, Names extends string = Placeholders<English[`error.${C}`]>> = [Names] extends [never]
  ? readonly []
  : readonly [params: Readonly<Record<Names, ErrorParam>>]

export function coded<C extends ErrorCode>(code: C, ...[params]: ParamsOf<C>): CodedError {
  return { code, params: params ?? {} }
}

export function noun(name: Noun): CodedError {
  return { code: `noun.${name}`, params: {} }
}
