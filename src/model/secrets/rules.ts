/**
 * Rules that remove secrets from a scenario before it is shared. An allowlist (in `kept/`) mirrors the structure of a
 * document and has a rule for each string that is kept, wholly or in part. All other strings become placeholders.
 * Example: `{ id: KEEP }` turns `{ id: '/db', user: 'ann' }` into `{ id: '/db', user: 'redacted-1' }`.
 */
import type { Fields } from '#base/json.ts'
import { mesosTaskName, parsePodTaskId, parseTaskId } from '../marathon/ids.ts'
import { closestName } from '../scenario/closest.ts'
import { redactAddress, redactAddressesInText, redactUri } from './addresses.ts'
import type { Placeholders } from './placeholders.ts'

/** The categories under which replaced values are reported to the user. */
export const SECRET_KINDS = [
  'environment',
  'label',
  'credential',
  'address',
  'command',
  'parameter',
  'name',
  'other',
] as const
export type SecretKind = (typeof SECRET_KINDS)[number]

/** The categories under which the user is shown the names that were not redacted. */
export const REMAINING_KINDS = ['hosts', 'apps', 'images'] as const
export type RemainingKind = (typeof REMAINING_KINDS)[number]

type Clean = (text: string, placeholders: Placeholders) => string

/** Says what becomes of one string: `clean` returns it with its secret parts replaced. */
export class TextRule {
  /** The category under which the replaced part is reported. */
  readonly kind: SecretKind
  readonly clean: Clean
  /** The category under which the part that stays is reported, if any. */
  readonly remainingKind: RemainingKind | null

  constructor(kind: SecretKind, clean: Clean, remainingKind: RemainingKind | null = null) {
    this.kind = kind
    this.clean = clean
    this.remainingKind = remainingKind
  }

  withClean(clean: Clean): TextRule {
    return new TextRule(this.kind, clean, this.remainingKind)
  }
}

/** What a rule may depend on, besides the value itself. */
export interface ValueContext {
  readonly key: string
  /** The innermost object around the value. */
  readonly parent: Fields
  /** The placement constraints of Tencent's BCS framework, as JSON text. Labels that occur in them must be kept. */
  readonly constraints: string
}

/** Picks the rule by the value or its context. */
export type RuleSelector = (value: unknown, context: ValueContext) => Rule

/** In the rules of an object: the rule for the text of those keys that have no rule of their own. Default: `kept/keys.ts`. */
export const KEYS = Symbol('keys')

/** The key `*` stands for all other keys. */
export interface ObjectRules {
  readonly [key: string]: Rule | undefined
  readonly [KEYS]?: TextRule
}

/** `[rule]` applies to each item of a list. */
export type Rule = TextRule | RuleSelector | readonly [Rule] | ObjectRules

export function redactAs(kind: SecretKind): TextRule {
  return new TextRule(kind, (text, placeholders) => placeholders.replace(text))
}

export const REDACT = redactAs('other')
export const CREDENTIAL = redactAs('credential')
export const COMMAND = new TextRule('command', (text, placeholders) => placeholders.redactCommand(text))
/**
 * A program's argv. `redact.ts` tests for `ARGUMENTS` by identity and cleans the list as one command instead of item by
 * item, so that a harmless command such as `['sleep', '5']` is recognised and kept.
 */
export const ARGUMENTS: readonly [TextRule] = [COMMAND]

/** Keeps a string, except for the addresses in it. */
export const KEEP = new TextRule('address', redactAddressesInText)
export const APP_ID = new TextRule('address', redactAddressesInText, 'apps')
/** A URL, or the path of a check. */
export const ADDRESS = new TextRule('address', redactAddress)
/** An address that Marathon validates. */
export const URI = new TextRule('address', redactUri)

/** Docker's `[registry/]name[:tag][@digest]`, which has no place for credentials. It may contain a template's `${TAG}`. */
const IMAGE_NAME = /^(?!.*:\/\/)[\w./:${}<>%-]+(?:@sha\d+:[\da-f]+)?$/
export const IMAGE = new TextRule(
  'address',
  (text, placeholders) => (IMAGE_NAME.test(text) ? text : redactAddress(text, placeholders)),
  'images',
)

/** Keeps a text that passes the test; otherwise `rule` applies. */
export function keepIf(test: (text: string) => boolean, rule: TextRule = REDACT): TextRule {
  return rule.withClean((text, placeholders) => (test(text) ? text : rule.clean(text, placeholders)))
}

/** Keeps a text that is one of the words, in any case. */
export function oneOf(...words: readonly string[]): TextRule {
  const known = new Set(words.map((word) => word.toLowerCase()))
  return keepIf((text) => known.has(text.toLowerCase()))
}

/** More edits would leave room for a short password. */
const MAX_TYPOS = 2

export const isNearMiss = (text: string, known: readonly string[]): boolean =>
  closestName(text, known, MAX_TYPOS) !== null

/** A key, or the name of a variable, label, parameter or secret. A pasted secret can end up in any of them. */
export const NAME = redactAs('name')
export const NUMBER = keepIf((text) => Number.isFinite(Number(text)))
export const BOOLEAN = oneOf('true', 'false')

/** Appending this makes a text invalid for Marathon, whether the text is a name or an executor's path. */
const INVALID_SUFFIX = '// '

/** Makes the replacement of an invalid string invalid too, so that a rejected document stays rejected. */
export function preserveInvalidity(isValid: (text: string) => boolean, rule: TextRule): TextRule {
  return rule.withClean((text, placeholders) => {
    const cleaned = rule.clean(text, placeholders)
    return cleaned !== text && isValid(cleaned) && !isValid(text) ? cleaned + INVALID_SUFFIX : cleaned
  })
}

/** Pads the replacement of a string that exceeds `length`, so that it is rejected as too long too. */
export function preserveTooLong(length: number, rule: TextRule): TextRule {
  return rule.withClean((text, placeholders) => {
    const cleaned = rule.clean(text, placeholders)
    return text.length > length ? cleaned.padEnd(length + 1, ' ') : cleaned
  })
}

/** A task's name is kept only if the task's id contains it anyway: some frameworks use the command as the name. */
export function taskNameRule(id: unknown): TextRule {
  const text = typeof id === 'string' ? id : ''
  const app = (parseTaskId(text) ?? parsePodTaskId(text))?.app
  const followsFromId = (name: string) => text.includes(name) || (!!app && name === mesosTaskName(app))
  return keepIf((name) => !name.includes('://') && followsFromId(name))
}
