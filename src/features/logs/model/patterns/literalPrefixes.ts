/** Finds the fixed texts with which the matches of a regular expression begin, by reading the expression's source. */

/** Ordinary characters and escaped punctuation, such as `slave\.cpp`. */
const LEADING_LITERAL = /^(?:[^\\()[\]{}.*+?|^$]|\\\W)*/
/** A quantifier that may allow zero repetitions. */
const LEADING_QUANTIFIER = /^[?*{]/
/** A group such as `(?:a|b)`, which may contain one more level of such groups. Captures `a|b`. */
const LEADING_GROUP = /^\(\?:((?:[^()\\]|\\.|\(\?:[^()]*\))*)\)/
/** The text between two `|` that are neither escaped nor in an inner group. */
const ALTERNATIVE = /(?:\(\?:[^()]*\)|\\.|[^|])+/g

/** `Got (?:it|one) \d` gives "Got it " and "Got one ". `tasks? lost` gives "task". */
export function literalPrefixes(source: string): readonly string[] {
  const [escaped = ''] = LEADING_LITERAL.exec(source) ?? []
  const literal = escaped.replace(/\\(.)/g, '$1')
  const rest = source.slice(escaped.length)
  if (LEADING_QUANTIFIER.test(rest)) return [literal.slice(0, -1)]
  const [group = '', content] = LEADING_GROUP.exec(rest) ?? []
  const afterGroup = rest.slice(group.length)
  if (content === undefined || LEADING_QUANTIFIER.test(afterGroup)) return [literal]
  const alternatives = content.match(ALTERNATIVE) ?? []
  return alternatives.flatMap((alternative) => literalPrefixes(alternative + afterGroup).map((more) => literal + more))
}
