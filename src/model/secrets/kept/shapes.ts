/**
 * Before a document is shared, strings that may be secret are replaced by placeholders. This file builds the `Rule` for
 * a whole document. A rule has the structure of the value that it applies to:
 *
 *     for a string     a `TextRule`: KEEP, REDACT, or `oneOf(...words)`, which keeps only these words
 *     for a list       [ruleForEachItem]
 *     for an object    { key: rule, '*': ruleForOtherKeys }
 *     for anything     a function that looks at the value and returns its rule
 *
 * We start from an allowlist, which is an incomplete rule, and complete it from the document's schema (`Spec`):
 *
 *     schema       { id: text, user: text, mode: choice('RO', 'RW') }
 *     allowlist    { id: KEEP }
 *     result       { id: KEEP, user: REDACT, mode: oneOf('RO', 'RW') }
 */
import { isPlainObject } from '#base/json.ts'
import type { Spec, SpecOfKind } from '../../scenario/shape.ts'
import {
  preserveTooLong,
  KEEP,
  KEYS,
  NAME,
  type ObjectRules,
  oneOf,
  REDACT,
  type Rule,
  TextRule,
  preserveInvalidity,
} from '../rules.ts'

/** Rule for a string that the allowlist does not name. */
type DefaultRule = (spec: SpecOfKind<'text' | 'parsedText'>) => TextRule

/** Walks the schema and the allowlist together. `spec.of` is a schema's content, as in "a list of", "a choice of". */
export function rulesFromSchema(
  spec: Spec,
  allowlist: Rule | undefined,
  defaultRule: DefaultRule = () => REDACT,
): Rule {
  const recurse = (child: Spec, childAllowlist?: Rule): Rule => rulesFromSchema(child, childAllowlist, defaultRule)
  // An allowlist that depends on the value can only be completed later, when that value is known.
  if (typeof allowlist === 'function') return (value, context) => recurse(spec, allowlist(value, context))
  switch (spec.kind) {
    case 'text':
      return preserveRejection(spec, allowlist instanceof TextRule ? allowlist : defaultRule(spec))
    case 'parsedText': // A string with its own grammar, such as `cpus:1;mem:64`. Allowlists do not apply to it.
      return defaultRule(spec)
    case 'choice':
      return oneOf(...spec.of)
    case 'constant':
      return oneOf(String(spec.value))
    case 'nullable':
      return recurse(spec.of, allowlist)
    case 'list': // The allowlist of a list is `[itemRule]`.
      return [recurse(spec.of, allowlistAt(allowlist, 0))]
    case 'map':
      return {
        '*': recurse(spec.of, allowlistAt(allowlist, '*')),
        [KEYS]: keyRule(spec.key, allowlist, defaultRule),
      }
    case 'object':
      return mapValues(spec.keys, ({ shape }, key) => recurse(shape, allowlistAt(allowlist, key)))
    case 'variants': {
      // A tagged union: the value's key `spec.by` names its variant, and the allowlist has an entry per variant.
      const variants = mapValues(spec.of, (variant, name) => recurse(variant, allowlistAt(allowlist, name)))
      return (value) => (isPlainObject(value) ? variants[String(value[spec.by])] : undefined) ?? REDACT
    }
    case 'textOr': {
      // Either a string, or a value with the schema `spec.other`.
      const textRule = recurse(spec.text, allowlist)
      const otherRule = recurse(spec.other, allowlist)
      return (value) => (typeof value === 'string' ? textRule : otherRule)
    }
    case 'anyObject': // Free-form JSON, about which the schema has nothing to add.
      return allowlist ?? REDACT
    case 'integer':
    case 'number':
    case 'boolean':
    case 'span':
      return REDACT // Rules change only strings, so this redacts a string that was written here by mistake.
  }
}

/** The keys of a map stay if the run needs them, as it needs roles and attributes, or if the allowlist says so. */
function keyRule(spec: Spec, allowlist: Rule | undefined, defaultRule: DefaultRule): TextRule {
  if (spec.kind !== 'text') return KEEP
  const listed = (allowlist as ObjectRules | undefined)?.[KEYS]
  return preserveRejection(spec, listed ?? (defaultRule(spec) === KEEP ? KEEP : NAME))
}

/**
 * Redaction must not repair a document, or the receiver would not see the error that the sender saw. So if the schema
 * rejects a string as invalid or too long, its placeholder is made invalid or too long as well.
 */
function preserveRejection(spec: SpecOfKind<'text'>, rule: TextRule): TextRule {
  const isValid = (text: string): boolean => spec.validate(text) === null
  return preserveTooLong(spec.max, rule === KEEP ? rule : preserveInvalidity(isValid, rule))
}

/** The allowlist for one member of a list or an object. A `TextRule` on the whole is inherited by every member. */
function allowlistAt(allowlist: Rule | undefined, key: string | number): Rule | undefined {
  return allowlist instanceof TextRule ? allowlist : (allowlist as Readonly<Record<string, Rule>> | undefined)?.[key]
}

function mapValues<T>(members: Readonly<Record<string, T>>, rule: (member: T, key: string) => Rule) {
  return Object.fromEntries(Object.entries(members).map(([key, member]) => [key, rule(member, key)]))
}
