/**
 * Placement constraints of a BCS taskgroup: lists of alternatives, of which each list must have one that holds. `ConstraintEntry`
 * is BCS' name for one alternative: an attribute, an operator and its values. Source:
 * docs/reference/bcs.md#process-documents.
 */
import type { ProcessSpec, ConstraintEntry } from '#model/bcs/process.ts'
import type { Offer } from '#model/messages/objects.ts'
import { compilePattern, matchesWhole } from '#model/pattern.ts'

/** A running taskgroup: its host's attributes, and the labels of its application. */
export interface Placed {
  readonly app: string
  readonly attributes: Readonly<Record<string, string>>
  readonly labels: Readonly<Record<string, string>>
  readonly hostname: string
}

export type AgentPlace = Pick<Offer, 'hostname' | 'attributes'>

function valueOf({ hostname, attributes }: AgentPlace, name: string): string | null {
  return name === 'hostname' ? hostname : (attributes[name] ?? null)
}

function matches(pattern: string, value: string): boolean {
  const compiled = compilePattern(pattern)
  return compiled.ok && matchesWhole(compiled.value, value)
}

function operandsOf({ set, text }: ConstraintEntry): readonly string[] {
  return set?.item ?? (text ? [text.value] : [])
}

/** Number of the application's groups on hosts with the same value. */
function countWithValue(union: ConstraintEntry, app: string, value: string, placed: readonly Placed[]): number {
  return placed.filter((group) => group.app === app && valueOf(group, union.name) === value).length
}

/** Whether no other value of the set has fewer groups, so that the counts differ by at most 1. */
function isEven(union: ConstraintEntry, app: string, value: string, placed: readonly Placed[]): boolean {
  const counts = operandsOf(union).map((one) => countWithValue(union, app, one, placed))
  return operandsOf(union).includes(value) && countWithValue(union, app, value, placed) <= Math.min(...counts)
}

function hasLabel({ labels }: Placed, label: string): boolean {
  const colon = label.indexOf(':')
  return colon > 0 && labels[label.slice(0, colon)] === label.slice(colon + 1)
}

function holds(
  union: ConstraintEntry,
  { name: app }: ProcessSpec,
  place: AgentPlace,
  placed: readonly Placed[],
): boolean {
  if (union.operate === 'EXCLUDE')
    return !placed.some(
      (group) => group.hostname === place.hostname && operandsOf(union).some((label) => hasLabel(group, label)),
    )
  const value = valueOf(place, union.name)
  if (value === null) return false
  switch (union.operate) {
    case 'UNIQUE':
      return countWithValue(union, app, value, placed) === 0
    case 'MAXPER':
      return countWithValue(union, app, value, placed) < Number(union.text?.value ?? 0)
    case 'CLUSTER':
      return operandsOf(union).includes(value)
    case 'LIKE':
      return operandsOf(union).some((pattern) => matches(pattern, value))
    case 'UNLIKE':
      return !operandsOf(union).some((pattern) => matches(pattern, value))
    case 'GROUPBY':
      return isEven(union, app, value, placed)
    case 'GREATER':
      return Number(value) > (union.scalar?.value ?? Number.POSITIVE_INFINITY)
  }
}

function unionText(union: ConstraintEntry): string {
  const values = union.scalar ? [union.scalar.value] : operandsOf(union)
  return [union.name, union.operate, ...(values.length > 0 ? [values.join('|')] : [])].join(':')
}

/** The first group of constraints of which none is met, as `rack:CLUSTER:a|b`; null if the taskgroup may go there. */
export function unmetConstraint(spec: ProcessSpec, place: AgentPlace, placed: readonly Placed[]): string | null {
  const unmet = spec.constraint.find((unions) => !unions.some((union) => holds(union, spec, place, placed)))
  return unmet?.map(unionText).join(' or ') ?? null
}
