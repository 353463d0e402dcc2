/**
 * Label selectors: `a==b`, `a!=b`, `a in (b, c)`, `a notin (b)`, `a`; all conditions must hold. Source:
 * LabelSelector.scala.
 */
type Labels = Readonly<Record<string, string>>
export type Selector = (labels: Labels) => boolean

/** A key or value. Characters other than letters, digits, `-`, `_` and `.` are escaped. */
const TERM = String.raw`((?:\\.|[-\w.])+)`
const ONE_TERM = new RegExp(`^${TERM}$`)
const CONDITION = new RegExp(String.raw`\s*${TERM}\s*(?:(==|!=)\s*${TERM}|(in|notin)\s*\(([^)]*)\))?\s*(?:,|$)`, 'y')

const unescapeTerm = (term: string): string => term.replace(/\\(.)/g, '$1')

/** Returns null if a value of the set is invalid. */
function selectorOf([, term = '', equalOp, value = '', setOp, values = '']: RegExpExecArray): Selector | null {
  const key = unescapeTerm(term)
  const listed = values.trim() === '' ? [] : values.split(',').map((one) => one.trim())
  if (!listed.every((one) => ONE_TERM.test(one))) return null
  const known = new Set(listed.map(unescapeTerm))
  return (labels) => {
    const labelValue = Object.hasOwn(labels, key) ? labels[key] : undefined
    if (labelValue === undefined) return false // A missing label also fails `!=` and `notin`.
    if (equalOp !== undefined) return (labelValue === unescapeTerm(value)) === (equalOp === '==')
    return setOp === undefined || known.has(labelValue) === (setOp === 'in')
  }
}

/** Parses a selector. Returns null if the text is invalid. */
export function labelSelector(text: string): Selector | null {
  const all: Selector[] = []
  for (let at = 0; text.slice(at).trim() !== ''; at = CONDITION.lastIndex) {
    CONDITION.lastIndex = at
    const found = CONDITION.exec(text)
    const selector = found && selectorOf(found)
    if (!selector) return null
    all.push(selector)
  }
  return (labels) => all.every((holds) => holds(labels))
}
