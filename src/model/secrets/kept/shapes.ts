/**
 * Builds the rules that replace a document's strings by placeholders before it is shared. A `Rule` mirrors the
 * document: a `TextRule` such as `KEEP` or `REDACT` for a string, `[itemRule]` for a list, an object of rules (`*` for
 * any key), or a function that picks a rule by the value.
 *
 * The allowlist is a hand-written rule that names only some strings. The document's schema (`Spec`) fills in the rest:
 *   schema     { id: text, user: text, mode: choice('RO', 'RW') }
 *   allowlist  { id: KEEP }
 *   result     { id: KEEP, user: REDACT, mode: oneOf('RO', 'RW') }
 */
import { isPlainObject } from '#base/json.ts'
import type { Spec, SpecOfKind } from '../../scenario/shape.ts'
import { preserveTooLong, KEEP, oneOf, REDACT, type Rule, TextRule, preserveInvalidity } from '../rules.ts'

/** Rule for a string that the allowlist does not name. */
type DefaultRule = (spec: SpecOfKind<'text' | 'parsedText'>) => TextRule

/** The allowlist for one member of a list or an object. A `TextRule` on the whole is inherited by every member. */
function childRule(allowlist: Rule | undefined, key: string | number): Rule | undefined {
  return allowlist instanceof TextRule ? allowlist : (allowlist as Readonly<Record<string, Rule>> | undefined)?.[key]
}

function mapValues<T>(members: Readonly<Record<string, T>>, rule: (member: T, key: string) => Rule) {
  return Object.fromEntries(Object.entries(members).map(([key, member]) => [key, rule(member, key)]))
}

/** Walks the schema and the allowlist together. */
export function rulesFromSchema(
  spec: Spec,
  allowlist: Rule | undefined,
  defaultRule: DefaultRule = () => REDACT,
): Rule {
  const recurse = (child: Spec, childAllowlist?: Rule): Rule => rulesFromSchema(child, childAllowlist, defaultRule)
  if (typeof allowlist === 'function') return (value, context) => recurse(spec, allowlist(value, context))
  switch (spec.kind) {
    case 'text': {
      const rule = allowlist instanceof TextRule ? allowlist : defaultRule(spec)
      // A rejected document must stay rejected, so an invalid or overlong string gets a placeholder with that fault.
      const isValid = (text: string): boolean => spec.validate(text) === null
      return preserveTooLong(spec.max, rule === KEEP ? rule : preserveInvalidity(isValid, rule))
    }
    case 'parsedText': // Such as `cpus:1;mem:64`. Its grammar decides the rule, wherever the string stands.
      return defaultRule(spec)
    case 'choice':
      return oneOf(...spec.of)
    case 'constant':
      return oneOf(String(spec.value))
    case 'nullable':
      return recurse(spec.of, allowlist)
    case 'list': // The allowlist of a list is `[itemRule]`.
      return [recurse(spec.of, childRule(allowlist, 0))]
    case 'map':
      return { '*': recurse(spec.of, childRule(allowlist, '*')) }
    case 'object':
      return mapValues(spec.keys, ({ shape }, key) => recurse(shape, childRule(allowlist, key)))
    case 'variants': {
      // A tagged union: the value's key `spec.by` names its variant, and the allowlist has an entry per variant.
      const variants = mapValues(spec.of, (variant, name) => recurse(variant, childRule(allowlist, name)))
      return (value) => (isPlainObject(value) ? variants[String(value[spec.by])] : undefined) ?? REDACT
    }
    case 'textOr': {
      const textRule = recurse(spec.text, allowlist)
      const otherRule = recurse(spec.other, allowlist)
      return (value) => (typeof value === 'string' ? textRule : otherRule)
    }
    case 'anyObject':
      return allowlist ?? REDACT
    case 'integer':
    case 'number':
    case 'boolean':
    case 'span':
      return REDACT // Rules change only strings, so this redacts a string that was written here by mistake.
  }
}
