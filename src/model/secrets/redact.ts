/**
 * Redacts a scenario for sharing: replaces every string that is not on the allowlists in `kept/` (docs/privacy.md).
 * It walks the document together with a tree of rules (`rules.ts`). A rule is a `TextRule` that cleans a string,
 * `[rule]` for a list, an object of rules by key (`*`: any other key), or a function that picks one of these.
 */
import { type Fields, isPlainObject } from '#base/json.ts'
import type { ScenarioDocument } from '../scenario/document.ts'
import { childPath } from '../scenario/read.ts'
import { SCENARIO_RULES } from './kept/scenario.ts'
import { isLikelySecret, isSecretName } from './likely.ts'
import { Placeholders } from './placeholders.ts'
import {
  APP_ID,
  ARGUMENTS,
  CREDENTIAL,
  REDACT,
  type RemainingKind,
  redactAs,
  type Rule,
  type SecretKind,
  TextRule,
} from './rules.ts'

/** The location of a replaced value, without the value itself. */
export interface Replacement {
  readonly kind: SecretKind
  /** JSON pointer into the scenario. */
  readonly path: string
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
  const { replaced, kept } = redactor
  const hosts = redacted.agents.map(({ id, hostname }) => hostname ?? id)
  const remaining = { hosts, apps: [...kept.apps], images: [...kept.images], uris: [...kept.uris] }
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

interface Position extends Pick<Replacement, 'path' | 'owner' | 'name'> {
  readonly key: string
  /** The innermost object around the value. */
  readonly parent: Fields
}

const ROOT: Position = { path: '', owner: '', name: '', key: '', parent: {} }

type Rules = Readonly<Record<string, Rule | undefined>>

/** Replaces all of a value that has no rule, or another type than `expected`. Only the reported kind varies. */
function fallbackRule(expected: Rule, { key }: Position): TextRule {
  if (expected === CREDENTIAL || isSecretName(key)) return CREDENTIAL
  if (Array.isArray(expected)) return fallbackRule(expected[0], ROOT)
  // KEEP has the kind `credential` because it removes passwords from URIs. That would mislabel a whole value.
  return expected instanceof TextRule && expected.kind !== 'credential' ? redactAs(expected.kind) : REDACT
}

class Redactor {
  readonly replaced: Replacement[] = []
  readonly kept = { apps: new Set<string>(), images: new Set<string>(), uris: new Set<string>() }
  readonly placeholders: Placeholders
  /** The placement constraints of all BCS processes, as JSON. Labels that they refer to are kept. */
  readonly #constraints: string

  constructor(documents: readonly ScenarioDocument[], publicValues: ReadonlySet<string>) {
    this.placeholders = new Placeholders(JSON.stringify(documents), publicValues)
    const actions = documents.flatMap((document) => document.actions ?? [])
    const processes = actions.flatMap((action) => (action.do === 'submitProcess' ? [action.process] : []))
    const specs = processes.flatMap((process) => [process, process['spec']]).filter(isPlainObject)
    this.#constraints = JSON.stringify(specs.map((spec) => spec['constraint']))
  }

  redact(document: ScenarioDocument): ScenarioDocument {
    return this.#walk(document, SCENARIO_RULES, ROOT) as ScenarioDocument
  }

  #walk(value: unknown, rule: Rule, at: Position): unknown {
    if (typeof rule === 'function')
      return this.#walk(value, rule(value, { key: at.key, parent: at.parent, constraints: this.#constraints }), at)
    if (typeof value === 'string')
      return this.#redactText(value, rule instanceof TextRule ? rule : fallbackRule(rule, at), at)
    if (Array.isArray(value)) return this.#redactList(value, rule, at)
    if (isPlainObject(value)) return this.#redactObject(value, rule, at)
    return typeof value === 'number' && value !== 0 ? this.#redactNumber(value, rule, at) : value
  }

  #redactList(list: readonly unknown[], rule: Rule, at: Position): unknown {
    if (rule === ARGUMENTS && list.every((word) => typeof word === 'string')) {
      const words = this.placeholders.words(list)
      if (words.join(' ') !== list.join(' ')) this.#addReplacement('command', at, list.join(' '))
      return words
    }
    const itemRule: Rule = Array.isArray(rule) ? rule[0] : fallbackRule(rule, at)
    return list.map((value, i) => this.#walk(value, itemRule, { ...at, path: childPath(at.path, i) }))
  }

  #redactObject(parent: Fields, rule: Rule, at: Position): Fields {
    const expectsNoObject = rule instanceof TextRule || Array.isArray(rule)
    const rules = (expectsNoObject ? { '*': fallbackRule(rule, at) } : rule) as Rules
    const { id, name, key: pairKey } = parent
    // Replacements within an app are reported under its id, itself cleaned of credentials.
    const owner = rules['id'] === APP_ID && typeof id === 'string' ? this.placeholders.cleanUris(id) : at.owner
    // In `{ name, value }` or `{ key, value }`, the value is reported under that name or key.
    const pairName = [name, pairKey].find((text) => typeof text === 'string') ?? at.name
    const members = Object.entries(parent).map(([originalKey, value]) => {
      const namedRule = Object.hasOwn(rules, originalKey) && originalKey !== '*' ? rules[originalKey] : undefined
      // A key that the rules do not name may itself hold a secret, as in `{ 'PASSWORD=x': null }`.
      const lacksValue = value === null || value === ''
      const key = namedRule ? originalKey : this.placeholders.key(originalKey, lacksValue)
      const inner = { path: childPath(at.path, key), owner, name: key === 'value' ? pairName : key, key, parent }
      if (key !== originalKey) this.#addReplacement('credential', inner, originalKey)
      return [key, this.#walk(value, namedRule ?? rules['*'] ?? fallbackRule(REDACT, inner), inner)]
    })
    return Object.fromEntries(members)
  }

  #redactText(text: string, { clean, kind, remainingKind }: TextRule, at: Position): string {
    const cleaned = clean(text, this.placeholders)
    if (cleaned !== text) this.#addReplacement(kind, at, text)
    if (remainingKind === 'apps' || remainingKind === 'images') this.kept[remainingKind].add(cleaned)
    if (remainingKind === 'uris' && cleaned.includes('://')) this.kept.uris.add(cleaned)
    return cleaned
  }

  /** Redacts a number in place of a string, such as an unquoted PIN, to 0, so that Marathon still rejects it. */
  #redactNumber(value: number, rule: Rule, at: Position): number {
    if (!(rule instanceof TextRule) || rule.kind === 'other') return value
    if (rule.clean(String(value), this.placeholders) === String(value)) return value
    this.#addReplacement(rule.kind, at, '')
    return 0
  }

  #addReplacement(kind: SecretKind, { path, owner, name }: Position, value: string): void {
    const isLikely = kind === 'credential' || isLikelySecret(name, value)
    this.replaced.push({ kind, path, owner, name, isLikelySecret: isLikely })
  }
}
