/**
 * Placement constraints: their rules in a document, and the check of an offer's agent. Source:
 * SchedulingValidation.scala, Constraints.scala; docs/reference/marathon.md#constraints.
 */
import { assertNever } from '#base/assert.ts'
import { formatRanges, parseAttributeValue } from '../attributes.ts'
import { type Pattern, compilePattern, javaPatternError, matchesWhole } from '../pattern.ts'

export const OPERATORS = ['UNIQUE', 'CLUSTER', 'GROUP_BY', 'LIKE', 'MAX_PER', 'UNLIKE', 'IS'] as const
export type Operator = (typeof OPERATORS)[number]

const INTEGER = /^[+-]?\d{1,10}$/
const MESOS_TEXT = /^[a-zA-Z0-9_/.-]*$/

/** Error of one constraint, `[field, operator, value?]`, or null. */
export function constraintError(constraint: readonly string[]): string | null {
  if (constraint.length < 2 || constraint.length > 3) return 'Each constraint must have either 2 or 3 fields'
  const [field = '', operatorText = '', value] = constraint
  if (field === '') return 'illegal constraint specification'
  const operator = asOperator(operatorText)
  if (operator === null)
    return `operator must be one of the following UNIQUE, CLUSTER, GROUP_BY, LIKE, MAX_PER, UNLIKE or IS`
  return valueError(operator, value)
}

/** Parses an operator in upper or lower case, as Marathon's validation rules do. */
export function asOperator(text: string): Operator | null {
  return OPERATORS.find((operator) => operator === text.toUpperCase()) ?? null
}

function valueError(operator: Operator, value: string | undefined): string | null {
  switch (operator) {
    case 'UNIQUE':
      return value === undefined ? null : 'UNIQUE does not accept a value'
    case 'CLUSTER':
      return null
    case 'GROUP_BY':
      return value === undefined || isInt(value)
        ? null
        : 'GROUP BY must define an integer value or else no value at all'
    case 'MAX_PER':
      return value !== undefined && isInt(value) ? null : 'MAX_PER requires an integer value'
    case 'LIKE':
    case 'UNLIKE':
      if (value === undefined) return 'LIKE and UNLIKE require a non-empty, regular expression value'
      return javaPatternError(value, 'is not a valid regular expression')
    case 'IS':
      if (MESOS_TEXT.test(value ?? '')) return null
      return 'IS only supports Mesos text and float values (see http://mesos.apache.org/documentation/latest/attributes-resources/)'
    default:
      return assertNever(operator)
  }
}

/** Whether Java can parse the text as a 32-bit integer. */
function isInt(text: string): boolean {
  return INTEGER.test(text) && Number(text) >= -(2 ** 31) && Number(text) < 2 ** 31
}

/** An agent attribute, printed as Marathon does before it compares. Ranges and sets count as text. */
export type Attribute = { readonly kind: 'scalar' | 'text'; readonly value: string }

/** Location of an actual or planned instance. */
export interface Site {
  readonly hostname: string
  readonly region: string | null
  readonly zone: string | null
  readonly attributes: Readonly<Record<string, Attribute>>
}

/** An attribute as Marathon prints it before it compares. Source: Constraints.scala, getValueString. */
export function parseAttribute(text: string): Attribute {
  const parsed = parseAttributeValue(text)
  if (parsed.type === 'scalar') return { kind: 'scalar', value: formatScalar(parsed.value) }
  if (parsed.type === 'ranges') return { kind: 'text', value: formatRanges(parsed.ranges) }
  return { kind: 'text', value: parsed.type === 'set' ? `{${parsed.items.toSorted().join(',')}}` : text.trim() }
}

/** Formats a number with at most three decimals, rounded half to even, without trailing zeros. */
export function formatScalar(value: number): string {
  // Only the odd multiples of 1/16 are exact ties in binary. `toFixed` rounds the exact value, but ties away from zero.
  const isTie = Math.abs(value * 16) % 2 === 1
  return String(isTie ? (2 * Math.round(value * 500)) / 1000 : Number(value.toFixed(3)))
}

/** Value of a constraint's field on an agent; null if the agent lacks it. */
export function fieldAttribute(field: string, site: Site): Attribute | null {
  switch (field) {
    case 'hostname':
    case '@hostname':
      return { kind: 'text', value: site.hostname }
    case '@region':
      return site.region === null ? null : { kind: 'text', value: site.region }
    case '@zone':
      return site.zone === null ? null : { kind: 'text', value: site.zone }
    default:
      return Object.hasOwn(site.attributes, field) ? (site.attributes[field] ?? null) : null
  }
}

/** A constraint prepared for repeated checks. */
export interface PreparedConstraint {
  readonly field: string
  readonly operator: Operator
  readonly value: string | null
  /** Compiled pattern, only for LIKE and UNLIKE; null if it is empty: then no value fits either of them. */
  readonly pattern: Pattern | null
}

/** Prepares constraints; those that violate the rules are left out. */
export function prepareConstraints(constraints: readonly (readonly string[])[]): readonly PreparedConstraint[] {
  return constraints.flatMap((constraint): PreparedConstraint[] => {
    const [field = '', operatorText = '', value = null] = constraint
    const operator = asOperator(operatorText)
    if (operator === null || constraintError(constraint) !== null) return []
    const compiled = (operator === 'LIKE' || operator === 'UNLIKE') && value ? compilePattern(value, 'java') : null
    return [{ field, operator, value, pattern: compiled?.ok === true ? compiled.value : null }]
  })
}

/**
 * Whether one more instance may go to `site`.
 * @param placed sites of the app's instances, except scheduled ones, lost ones and those of an older configuration
 * @param instances the app's target number of instances
 */
export function meetsConstraint(
  constraint: PreparedConstraint,
  site: Site,
  placed: readonly Site[],
  instances: number,
): boolean {
  const attribute = fieldAttribute(constraint.field, site)
  if (attribute === null) return constraint.operator === 'UNLIKE'
  const agentValue = attribute.value
  const others = placed.flatMap((other) => fieldAttribute(constraint.field, other)?.value ?? [])
  const sameValueCount = others.filter((other) => other === agentValue).length
  switch (constraint.operator) {
    case 'UNIQUE':
      return sameValueCount === 0
    case 'CLUSTER':
      return constraint.value === null || constraint.value === ''
        ? sameValueCount === others.length
        : agentValue === constraint.value
    case 'GROUP_BY':
      return isBalanced(agentValue, others, instances, constraint.value)
    case 'MAX_PER':
      return sameValueCount < Number(constraint.value)
    case 'LIKE':
      return constraint.pattern !== null && matchesWhole(constraint.pattern, agentValue)
    case 'UNLIKE':
      return constraint.pattern !== null && !matchesWhole(constraint.pattern, agentValue)
    case 'IS':
      return meetsIs(attribute, constraint.value ?? '')
    default:
      return assertNever(constraint.operator)
  }
}

function meetsIs(attribute: Attribute, value: string): boolean {
  return attribute.value === (attribute.kind === 'scalar' ? parseAttribute(value).value : value)
}

/**
 * Whether a GROUP_BY has no number: Marathon's last release then divides by zero, so that no offer fits. Callers check
 * this only if the scenario asks for Marathon's bugs. Source: Constraints.scala, checkGroupBy.
 */
export function dividesByZero({ operator, value }: PreparedConstraint): boolean {
  return operator === 'GROUP_BY' && value === null
}

/**
 * Whether GROUP_BY allows another instance. Each of the `wanted` groups takes `instances / groups`, the first few
 * one more. Without a number, this follows Marathon's documentation, not the bug of `dividesByZero`: a value may be
 * reused once no other value has fewer instances.
 */
function isBalanced(agentValue: string, others: readonly string[], instances: number, wanted: string | null): boolean {
  const counts = new Map<string, number>()
  for (const other of others) counts.set(other, (counts.get(other) ?? 0) + 1)
  const ownCount = counts.get(agentValue)
  if (wanted === null) return ownCount === undefined || [...counts.values()].every((count) => count >= ownCount)
  const groups = Number(wanted)
  if (groups <= 0) return false
  if (ownCount === undefined) return counts.size < groups
  const perGroup = Math.floor(instances / groups)
  const extrasPlaced = [...counts.values()].reduce((sum, count) => sum + Math.max(0, count - perGroup), 0)
  return ownCount < perGroup || (ownCount === perGroup && extrasPlaced < instances % groups)
}

/**
 * Whether an agent's region is allowed. Without a constraint on region or zone, only the master's own region is; an
 * agent without a region counts as local. Marathon records no reason for a refusal. Source: ResourceMatcher.scala,
 * meetsFaultDomainRequirements.
 */
export function regionAllowed(
  constraints: readonly PreparedConstraint[],
  region: string | null,
  mastersRegion: string | null,
): boolean {
  return (
    region === null ||
    region === mastersRegion ||
    constraints.some(({ field }) => field === '@region' || field === '@zone')
  )
}
