/**
 * Rules that remove secrets from a scenario before it is shared. An allowlist (in `kept/`) mirrors the structure of a
 * document and has a rule for each string that is kept, wholly or in part. All other strings become placeholders.
 * Example: `{ id: KEEP }` turns `{ id: '/db', user: 'ann' }` into `{ id: '/db', user: 'redacted-1' }`.
 */
import { type Fields, isPlainObject } from '#base/json.ts'
import { mesosTaskName, parsePodTaskId, parseTaskId } from '../marathon/ids.ts'
import { FRAMEWORK_LABEL, INSTANCE_LABEL } from '../reservations.ts'
import type { Placeholders } from './placeholders.ts'

/** The categories under which replaced values are reported to the user. */
export const SECRET_KINDS = ['environment', 'label', 'credential', 'command', 'parameter', 'other'] as const
export type SecretKind = (typeof SECRET_KINDS)[number]

/** The categories under which the user is shown the names that were not redacted. */
export const REMAINING_KINDS = ['hosts', 'apps', 'images', 'uris'] as const
export type RemainingKind = (typeof REMAINING_KINDS)[number]

type Clean = (text: string, placeholders: Placeholders) => string

/** Says what becomes of one string: `clean` returns it with its secret parts replaced. */
export class TextRule {
  /** The category under which the replaced part is reported. */
  readonly kind: SecretKind
  readonly clean: Clean
  /** The category under which the part that stays is reported, if any. */
  readonly listedAs: RemainingKind | null

  constructor(kind: SecretKind, clean: Clean, listedAs: RemainingKind | null = null) {
    this.kind = kind
    this.clean = clean
    this.listedAs = listedAs
  }
}

/** What a rule may depend on, besides the value itself. */
export interface ValueContext {
  readonly key: string
  /** The innermost object around the value. */
  readonly holder: Fields
  /** The constraints of all BCS processes as JSON: they can refer to labels, as `"name:value"`. */
  readonly constraints: string
}

/** Picks the rule by the value or its context. */
export type RuleSelector = (value: unknown, context: ValueContext) => Rule

/** `[rule]` applies to each item of a list. In the rules of an object, the key `*` stands for all other keys. */
export type Rule = TextRule | RuleSelector | readonly [Rule] | { readonly [key: string]: Rule | undefined }

/** The key, unless its value is `unknown`, as in an index signature that would allow any misspelt key. */
type TypedKey<T, K extends keyof T> = unknown extends T[K] ? never : K

/** An allowlist for documents of type `T`: it can name only keys that `T` has. */
export type Allowlist<T> =
  | TextRule
  | RuleSelector
  | (T extends readonly (infer Item)[]
      ? readonly [Allowlist<Item>]
      : T extends object
        ? { readonly [K in keyof T as TypedKey<T, K>]?: Allowlist<T[K]> }
        : never)

/** Lets an allowlist use a rule whose keys are not checked against a type, such as that for an embedded document. */
export function untyped(rule: Rule): RuleSelector {
  return () => rule
}

/** `true` if `T` has a string at any depth, else `never`. */
type HasText<T> = T extends string
  ? true
  : T extends readonly (infer Item)[]
    ? HasText<Item>
    : T extends object
      ? { [K in keyof T]-?: HasText<T[K]> }[keyof T]
      : never

/** Like `Allowlist`, but every key of `T` that holds text needs a rule, so that a new field is not replaced unnoticed. */
export type CompleteAllowlist<T> = {
  readonly [K in keyof T as true extends HasText<T[K]> ? K : never]-?: Allowlist<T[K]>
}

export function redactAs(kind: SecretKind): TextRule {
  return new TextRule(kind, (text, placeholders) => placeholders.whole(text))
}

export const REDACT = redactAs('other')
export const CREDENTIAL = redactAs('credential')
export const COMMAND = new TextRule('command', (text, placeholders) => placeholders.command(text))
/** A program's argv. redact.ts recognises this very rule and treats the list as one command, so `['sleep', '5']` stays. */
export const ARGUMENTS: readonly [TextRule] = [COMMAND]

const withoutCredentials: Clean = (text, placeholders) => placeholders.urisIn(text)
/** Keeps the string, except for credentials in any URIs within it. */
export const KEEP = new TextRule('credential', withoutCredentials)
export const APP_ID = new TextRule('credential', withoutCredentials, 'apps')
export const URI = new TextRule('credential', (text, placeholders) => placeholders.uri(text), 'uris')
export const IMAGE = new TextRule('credential', (text, placeholders) => placeholders.image(text), 'images')

/** Keeps a text that passes the test; otherwise `rule` applies. */
export function keepIf(test: (text: string) => boolean, rule: TextRule = REDACT): TextRule {
  return new TextRule(
    rule.kind,
    (text, placeholders) => (test(text) ? text : rule.clean(text, placeholders)),
    rule.listedAs,
  )
}

/** Keeps a text that is one of the words, in any case. */
export function oneOf(...words: readonly string[]): TextRule {
  const known = new Set(words.map((word) => word.toLowerCase()))
  return keepIf((text) => known.has(text.toLowerCase()))
}

export const NUMBER = keepIf((text) => Number.isFinite(Number(text)))
export const BOOLEAN = oneOf('true', 'false')

/** Marathon refuses both a name and an executor's path that end like this. */
const INVALID_SUFFIX = '// '

/** Makes the replacement of an invalid string invalid too, so that a rejected document stays rejected. */
export function preserveInvalidity(isValid: (text: string) => boolean, rule: TextRule): TextRule {
  const clean: Clean = (text, placeholders) => {
    const cleaned = rule.clean(text, placeholders)
    return cleaned !== text && isValid(cleaned) && !isValid(text) ? cleaned + INVALID_SUFFIX : cleaned
  }
  return new TextRule(rule.kind, clean, rule.listedAs)
}

/** Like `preserveInvalidity`, for a limit of the length. */
export function preserveTooLong(length: number, rule: TextRule): TextRule {
  const clean: Clean = (text, placeholders) => {
    const cleaned = rule.clean(text, placeholders)
    return text.length > length ? cleaned.padEnd(length + 1, ' ') : cleaned
  }
  return new TextRule(rule.kind, clean, rule.listedAs)
}

/** Makes a function from the name of a variable or label to the rule for its value. */
function ruleByName(kind: SecretKind, stays: (name: string) => boolean): (name: unknown) => TextRule {
  const rule = redactAs(kind)
  return (name) => (typeof name === 'string' && stays(name) ? KEEP : rule)
}

/** Labels that Marathon itself reads. Source: Apps.scala, AppValidation.scala, ResourceMatcher.scala, TaskLabels.scala. */
const MARATHON_LABELS: ReadonlySet<string> = new Set([
  'MARATHON_SINGLE_INSTANCE_APP',
  'GPU_SCHEDULING_BEHAVIOR',
  'DCOS_PACKAGE_FRAMEWORK_NAME',
  'DCOS_MIGRATION_API_VERSION',
  'DCOS_MIGRATION_API_PATH',
  FRAMEWORK_LABEL,
  INSTANCE_LABEL,
])

/** `MESOSCOPE_*` variables stay, because they set how the simulated process behaves. */
export const variableValueRule = ruleByName('environment', (name) => name.startsWith('MESOSCOPE_'))
export const labelValueRule = ruleByName('label', (name) => MARATHON_LABELS.has(name))

/** Rule for a map of the user's own names. Anything else in its place is replaced as `kind`. */
export function mapOf(kind: SecretKind, member: RuleSelector): RuleSelector {
  const [members, otherwise] = [{ '*': member }, redactAs(kind)]
  return (value) => (isPlainObject(value) ? members : otherwise)
}

export const LABELS = mapOf('label', (_, { key }) => labelValueRule(key))

/**
 * A task's name is kept only if the task's id contains it anyway: some frameworks use the whole command as the name.
 */
export function taskNameRule(id: unknown): TextRule {
  const text = typeof id === 'string' ? id : ''
  const app = (parseTaskId(text) ?? parsePodTaskId(text))?.app
  const followsFromId = (name: string) => text.includes(name) || (!!app && name === mesosTaskName(app))
  return keepIf((name) => !name.includes('://') && followsFromId(name))
}
