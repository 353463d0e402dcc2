/**
 * Generated names of branches (variants of the scenario), such as "Crash agent-1". A branch stores what its name was
 * generated from, so that the name can be translated when the language changes. A typed name stays as it is.
 */
import type { DocumentLang } from '#content/locales/languages.ts'
import { asObject, isPlainObject } from '#base/json.ts'
import { type Feature, LANGS, type Lang, type Params, type Sentence, type Value } from '#content/locales/words.ts'
import type { FixLabel } from '#model/fixes.ts'
import type { Action } from '#model/scenario/types.ts'

/** A value of a placeholder: text, a list of names, or the key of a sentence. */
export type BranchNameParam = Value | readonly string[] | { readonly key: string }
export type BranchNameParts = Readonly<Record<string, BranchNameParam>>

/**
 * What a name is generated from: an action (on several `hosts`, or after a `step` of a launch), a proposed fix, the key of a shared
 * text or of a feature's text, or a template in each language.
 */
export type BranchNameOrigin =
  | Readonly<{ is: 'action'; action: Omit<Action, 'atMs'>; hosts?: readonly string[]; step?: number }>
  | ({ readonly is: 'fix' } & FixLabel)
  | { readonly is: 'key'; readonly key: string; readonly params: Params }
  | { readonly is: 'text'; readonly feature: Feature; readonly key: string; readonly parts: BranchNameParts }
  | SentenceOrigin

export interface SentenceOrigin extends Readonly<Record<DocumentLang, Sentence>> {
  readonly is: 'sentence'
  readonly parts?: BranchNameParts
}

export interface GeneratedName {
  /** Language of the branch's present name. */
  readonly lang: Lang
  readonly from: BranchNameOrigin
}

/** A name that the user typed, or a generated one with its origin. */
export type BranchName = string | ({ readonly text: string } & GeneratedName)

export function branchNameFields(name: BranchName): { readonly name: string; readonly made?: GeneratedName } {
  return typeof name === 'string' ? { name } : { name: name.text, made: { lang: name.lang, from: name.from } }
}

const KINDS: readonly unknown[] = [
  'action',
  'fix',
  'key',
  'text',
  'sentence',
] satisfies readonly BranchNameOrigin['is'][]

/** Parses `made`, in which a stored branch says how its name was made. Undefined if that is invalid. */
export function parseGeneratedName(value: unknown): GeneratedName | undefined {
  const { lang, from } = asObject(value) ?? {}
  const known = LANGS.find((one) => one === lang)
  if (!known || !isPlainObject(from) || !KINDS.includes(from['is'])) return undefined
  return { lang: known, from: from as unknown as BranchNameOrigin }
}
