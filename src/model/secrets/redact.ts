/**
 * Redacts a scenario for sharing: replaces every string that is not on the allowlists in `kept/` (docs/privacy.md).
 * It walks the document together with a tree of rules (`rules.ts`). A rule is a `TextRule` that cleans a string,
 * `[rule]` for a list, an object of rules by key (`*`: any other key), or a function that picks one of these.
 *
 * For example, the rule `{ id: KEEP }` turns `{ id: '/db', user: 'ann' }` into `{ id: '/db', user: 'redacted-1' }`.
 * The user is shown a report of the replaced values, grouped by `kind`, and of the names that remain.
 */
import { fieldInAnyCase } from '../bcs/keyCase.ts'
import { type Fields, isPlainObject } from '#base/json.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { childPath } from '../scenario/read.ts'
import { defaultKeyRule } from './kept/keys.ts'
import { SCENARIO_RULES } from './kept/scenario.ts'
import { hasLikelySecret, isLikelySecret, isSecretName } from './likely.ts'
import { Placeholders } from './placeholders.ts'
import {
  APP_ID,
  ARGUMENTS,
  CREDENTIAL,
  KEEP,
  KEYS,
  NAME,
  type ObjectRules,
  REDACT,
  type RemainingKind,
  redactAs,
  type Rule,
  type SecretKind,
  TextRule,
} from './rules.ts'

/** The location of a replaced value. Only the owner of the scenario may see `path` and `name`, which have its keys. */
export interface Replacement {
  readonly kind: SecretKind
  /** JSON pointer into the scenario. */
  readonly path: string
  /** The same in the redacted scenario. */
  readonly redactedPath: string
  /** Id of the app or group; empty for other values. */
  readonly owner: string
  /** Name of the variable, label or parameter, or else the value's key. */
  readonly name: string
  readonly isLikelySecret: boolean
}

/** Names that stay, because the run needs them. */
export type Remaining = Readonly<Record<RemainingKind, readonly string[]>>

export interface Redacted {
  /** The given document itself if nothing was replaced. */
  readonly document: ScenarioDocument
  readonly replaced: readonly Replacement[]
  readonly remaining: Remaining
}

/** `document` must be valid. `publicValues`: values that everyone knows, which stay. */
export function redact(document: ScenarioDocument, publicValues: ReadonlySet<string> = new Set()): Redacted {
  const redactor = new Redactor([document], publicValues)
  const redacted = redactor.redact(document)
  const { replaced } = redactor
  const { apps, images } = redactor.remaining
  const hosts = redacted.agents.map(({ id, hostname }) => hostname ?? id)
  const remaining = { hosts, apps: [...apps], images: [...images] }
  return { document: replaced.length === 0 ? document : redacted, replaced, remaining }
}

/** Redacts versions of one scenario with the same placeholders, so that they differ only where they did before. */
export function redactVersions(
  documents: readonly ScenarioDocument[],
  publicValues: ReadonlySet<string>,
): readonly ScenarioDocument[] {
  const redactor = new Redactor(documents, publicValues)
  const redacted = documents.map((document) => redactor.redact(document))
  return redactor.replaced.length === 0 ? documents : redacted
}

/** The values that `redact` would replace in these documents. */
export function replaceableValues(documents: readonly ScenarioDocument[]): ReadonlySet<string> {
  const redactor = new Redactor(documents, new Set())
  for (const document of documents) redactor.redact(document)
  return new Set(redactor.placeholders.values)
}

/** Where the walk is in the document. */
interface Position extends Pick<Replacement, 'path' | 'redactedPath' | 'owner' | 'name'> {
  readonly key: string
  /** The innermost object around the value. */
  readonly parent: Fields
}

const ROOT: Position = { path: '', redactedPath: '', owner: '', name: '', key: '', parent: {} }

/**
 * Replaces a value entirely, because it has no rule or the wrong type for its rule, such as a string for a list.
 * The `expected` rule and the key only decide under which kind the value is reported.
 */
function fallbackRule(expected: Rule, at: Position): TextRule {
  if (expected === CREDENTIAL || isSecretName(at.key)) return CREDENTIAL
  if (Array.isArray(expected)) return fallbackRule(expected[0], at)
  if (!(expected instanceof TextRule)) return REDACT
  // A rule such as `KEEP` reports the addresses that it cuts out, but the value as a whole is none.
  return expected.kind === KEEP.kind ? REDACT : redactAs(expected.kind)
}

function inside(at: Position, key: string | number, redactedKey: string | number): Position {
  return { ...at, path: childPath(at.path, key), redactedPath: childPath(at.redactedPath, redactedKey) }
}

/** The rules for the members of an object, by key. */
function memberRulesOf(rule: Rule, at: Position): ObjectRules {
  const expectsTextOrList = rule instanceof TextRule || Array.isArray(rule)
  return expectsTextOrList ? { '*': fallbackRule(rule, at) } : (rule as ObjectRules)
}

/**
 * The placement constraints of all processes of the framework Tencent BCS, as JSON. The rule for BCS labels searches
 * this text, because redacting a label that a constraint refers to would change where processes run.
 */
function bcsConstraintsText(documents: readonly ScenarioDocument[]): string {
  const actions = documents.flatMap((document) => document.actions ?? [])
  const processes = actions.flatMap((action) => (action.do === 'submitProcess' ? [action.process] : []))
  const specs = processes.map((process) => fieldInAnyCase(process, 'spec')).filter(isPlainObject)
  return JSON.stringify([...processes, ...specs].map((processOrSpec) => fieldInAnyCase(processOrSpec, 'constraint')))
}

/** A member is reported under its key, except that the value in `{ name: 'PIN', value: '1' }` is reported as `PIN`. */
function reportedName(parent: Fields, key: string, parentName: string): string {
  if (key !== 'value') return key
  return [parent['name'], parent['key']].find((text) => typeof text === 'string') ?? parentName
}

class Redactor {
  readonly replaced: Replacement[] = []
  readonly remaining = { apps: new Set<string>(), images: new Set<string>() }
  readonly placeholders: Placeholders
  readonly #bcsConstraints: string

  constructor(documents: readonly ScenarioDocument[], publicValues: ReadonlySet<string>) {
    // The documents may contain placeholders already, whose numbers must not be used again.
    this.placeholders = new Placeholders(JSON.stringify(documents), publicValues)
    this.#bcsConstraints = bcsConstraintsText(documents)
  }

  redact(document: ScenarioDocument): ScenarioDocument {
    return this.#walk(document, SCENARIO_RULES, ROOT) as ScenarioDocument
  }

  #walk(value: unknown, rule: Rule, at: Position): unknown {
    if (typeof rule === 'function') {
      const pickedRule = rule(value, { key: at.key, parent: at.parent, constraints: this.#bcsConstraints })
      return this.#walk(value, pickedRule, at)
    }
    if (typeof value === 'string')
      return this.#redactText(value, rule instanceof TextRule ? rule : fallbackRule(rule, at), at)
    if (Array.isArray(value)) return this.#redactList(value, rule, at)
    if (isPlainObject(value)) return this.#redactObject(value, rule, at)
    return typeof value === 'number' ? this.#redactNumber(value, rule, at) : value
  }

  #redactList(list: readonly unknown[], rule: Rule, at: Position): unknown {
    // A program's arguments are redacted as one command line, so that a harmless `['sleep', '5']` stays.
    if (rule === ARGUMENTS && list.every((word) => typeof word === 'string')) {
      const words = this.placeholders.redactArguments(list)
      if (words.join(' ') !== list.join(' ')) this.#addReplacement('command', at, list.join(' '))
      return words
    }
    const itemRule: Rule = Array.isArray(rule) ? rule[0] : fallbackRule(rule, at)
    return list.map((value, i) => this.#walk(value, itemRule, inside(at, i, i)))
  }

  #redactObject(object: Fields, rule: Rule, at: Position): Fields {
    const rules = memberRulesOf(rule, at)
    const { id } = object
    const isAppOrGroup = rules['id'] === APP_ID && typeof id === 'string'
    // The report shows the owner's id, so even that is cleared of passwords.
    const owner = isAppOrGroup ? APP_ID.clean(id, this.placeholders) : at.owner
    const inObject = { ...at, owner, parent: object }
    return Object.fromEntries(Object.keys(object).map((key) => this.#redactMember(key, rules, inObject)))
  }

  #redactMember(key: string, rules: ObjectRules, inObject: Position): [key: string, value: unknown] {
    const { parent, name } = inObject
    const ownRule = Object.hasOwn(rules, key) && key !== '*' ? rules[key] : undefined
    const redactedKey = ownRule ? key : (rules[KEYS] ?? defaultKeyRule(rules)).clean(key, this.placeholders)
    const at = { ...inside(inObject, key, redactedKey), key, name: reportedName(parent, key, name) }
    if (redactedKey !== key) this.#addReplacement(NAME.kind, at, key)
    const rule = ownRule ?? rules['*'] ?? fallbackRule(REDACT, at)
    return [redactedKey, this.#walk(parent[key], rule, at)]
  }

  /** Cleans a string. If the rule has a `remainingKind`, the report lists the cleaned string under that kind. */
  #redactText(text: string, { clean, kind, remainingKind }: TextRule, at: Position): string {
    const cleaned = clean(text, this.placeholders)
    if (cleaned !== text) this.#addReplacement(kind, at, text)
    if (remainingKind === 'apps' || remainingKind === 'images') this.remaining[remainingKind].add(cleaned)
    return cleaned
  }

  /**
   * Numbers stay, except in place of a secret string, such as an unquoted PIN in `env`. Such a number becomes 0 and not
   * a placeholder, so that Marathon still rejects the app for the wrong type.
   */
  #redactNumber(value: number, rule: Rule, at: Position): number {
    const expectsSecretText = rule instanceof TextRule && rule.kind !== REDACT.kind // `REDACT` is the default rule.
    if (!expectsSecretText || value === 0) return value
    if (rule.clean(String(value), this.placeholders) === String(value)) return value
    this.#addReplacement(rule.kind, at, '')
    return 0
  }

  #addReplacement(kind: SecretKind, { path, redactedPath, owner, name }: Position, value: string): void {
    const isName = kind === NAME.kind
    const isLikely = isName ? hasLikelySecret(value) : kind === 'credential' || isLikelySecret(name, value)
    this.replaced.push({ kind, path, redactedPath, owner, name: isName ? value : name, isLikelySecret: isLikely })
  }
}
