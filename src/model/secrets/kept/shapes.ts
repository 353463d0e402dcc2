/** Completes a list from the table that parses the document, which already knows its fixed words and its limits. */
import { isPlainObject } from '#base/json.ts'
import type { Spec, SpecOfKind } from '../../scenario/shape.ts'
import { atMost, NAME, oneOf, OTHER, type Rule, TextRule, validLike } from '../rules.ts'

/** Rule for a text that the list does not name. */
type Unlisted = (spec: SpecOfKind<'text' | 'written'>) => TextRule

function inner(kept: Rule | undefined, key: string): Rule | undefined {
  return kept instanceof TextRule ? kept : (kept as Readonly<Record<string, Rule>> | undefined)?.[key]
}

function mapValues<T>(members: Readonly<Record<string, T>>, rule: (member: T, key: string) => Rule) {
  return Object.fromEntries(Object.entries(members).map(([key, member]) => [key, rule(member, key)]))
}

export function ruleOf(spec: Spec, kept: Rule | undefined, unlisted: Unlisted = () => OTHER): Rule {
  const below = (part: Spec, own: Rule | undefined): Rule => ruleOf(part, own, unlisted)
  if (typeof kept === 'function') return (value, place) => below(spec, kept(value, place))
  switch (spec.kind) {
    case 'text': {
      const rule = kept instanceof TextRule ? kept : unlisted(spec)
      return atMost(spec.max, rule === NAME ? rule : validLike((text) => spec.bad(text) === null, rule))
    }
    case 'written':
      return unlisted(spec)
    case 'choice':
      return oneOf(...spec.of)
    case 'constant':
      return oneOf(String(spec.value))
    case 'nullable':
      return below(spec.of, kept)
    case 'list':
      return [below(spec.of, inner(kept, '0'))]
    case 'map':
      return { '*': below(spec.of, inner(kept, '*')) }
    case 'object':
      return mapValues(spec.keys, ({ shape }, key) => below(shape, inner(kept, key)))
    case 'variants': {
      const variants = mapValues(spec.of, (variant, name) => below(variant, inner(kept, name)))
      return (value) => (isPlainObject(value) ? variants[String(value[spec.by])] : undefined) ?? OTHER
    }
    case 'either': {
      const [text, other] = [below(spec.text, kept), below(spec.other, kept)]
      return (value) => (typeof value === 'string' ? text : other)
    }
    case 'document':
      return kept ?? OTHER
    case 'whole':
    case 'number':
    case 'boolean':
    case 'span':
      return OTHER
  }
}
