/**
 * Builds the rules that redact a document before it is shared (`../rules.ts`). The allowlist says which strings to
 * keep. The schema adds enum values, which are always kept, and the validity checks that a placeholder must respect.
 * A `Rule` mirrors the document: a `TextRule` for a string, `[rule]` for a list's items, an object of rules (`*` for
 * any key), or a function that picks a rule by the value. The allowlist is such a rule, with gaps.
 */
import { isPlainObject } from '#base/json.ts'
import type { Spec, SpecOfKind } from '../../scenario/shape.ts'
import { preserveTooLong, KEEP, oneOf, REDACT, type Rule, TextRule, preserveInvalidity } from '../rules.ts'

/** Rule for a string that the allowlist does not name. */
type DefaultRule = (spec: SpecOfKind<'text' | 'parsedText'>) => TextRule

/** A `TextRule` on a list or an object applies to every string in it. */
function childRule(allowlist: Rule | undefined, key: string): Rule | undefined {
  return allowlist instanceof TextRule ? allowlist : (allowlist as Readonly<Record<string, Rule>> | undefined)?.[key]
}

function mapValues<T>(members: Readonly<Record<string, T>>, rule: (member: T, key: string) => Rule) {
  return Object.fromEntries(Object.entries(members).map(([key, member]) => [key, rule(member, key)]))
}

/** Walks the schema and the allowlist together. The rule `KEEP` keeps a string; `REDACT` replaces it. */
export function rulesFromSchema(
  spec: Spec,
  allowlist: Rule | undefined,
  defaultRule: DefaultRule = () => REDACT,
): Rule {
  const recurse = (part: Spec, own: Rule | undefined): Rule => rulesFromSchema(part, own, defaultRule)
  if (typeof allowlist === 'function') return (value, place) => recurse(spec, allowlist(value, place))
  switch (spec.kind) {
    case 'text': {
      const rule = allowlist instanceof TextRule ? allowlist : defaultRule(spec)
      // A string that is invalid or too long gets a placeholder with the same fault.
      const isValid = (text: string): boolean => spec.validate(text) === null
      return preserveTooLong(spec.max, rule === KEEP ? rule : preserveInvalidity(isValid, rule))
    }
    case 'parsedText': // a string with its own grammar, such as resources
      return defaultRule(spec)
    case 'choice':
      return oneOf(...spec.of)
    case 'constant':
      return oneOf(String(spec.value))
    case 'nullable':
      return recurse(spec.of, allowlist)
    case 'list': // The allowlist of a list is `[itemRule]`.
      return [recurse(spec.of, childRule(allowlist, '0'))]
    case 'map':
      return { '*': recurse(spec.of, childRule(allowlist, '*')) }
    case 'object':
      return mapValues(spec.keys, ({ shape }, key) => recurse(shape, childRule(allowlist, key)))
    case 'variants': {
      const variants = mapValues(spec.of, (variant, name) => recurse(variant, childRule(allowlist, name)))
      return (value) => (isPlainObject(value) ? variants[String(value[spec.by])] : undefined) ?? REDACT
    }
    case 'textOr': {
      const [text, other] = [recurse(spec.text, allowlist), recurse(spec.other, allowlist)]
      return (value) => (typeof value === 'string' ? text : other)
    }
    case 'anyObject':
      return allowlist ?? REDACT
    case 'integer':
    case 'number':
    case 'boolean':
    case 'span':
      return REDACT // Affects only a string in the wrong place; numbers and booleans stay.
  }
}
