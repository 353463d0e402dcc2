/** How BCS reads one entry of a placement constraint. Source: strategy.go, checkLike. */
import { parseAttributeValue } from '../attributes.ts'
import type { ConstraintEntry } from './shape.ts'

/** The `type` of an entry says which of its keys has the operand. */
export const OPERAND_TYPES = { scalar: 1, text: 3, set: 4 } as const

type Operand = keyof typeof OPERAND_TYPES

interface Operator {
  /** The keys from which it can take its operand, and the type of attribute that it can compare. */
  readonly operands: readonly Operand[]
  readonly attribute?: 'text' | 'scalar'
  /** Its result with any other operand or attribute. */
  readonly otherwise: boolean
}

const MATCH: Operator = { operands: ['text', 'set'], attribute: 'text', otherwise: true }

export const OPERATORS: Readonly<Record<ConstraintEntry['operate'], Operator>> = {
  UNIQUE: { operands: [], otherwise: true },
  TOLERATION: { operands: [], otherwise: true },
  CLUSTER: MATCH,
  LIKE: MATCH,
  UNLIKE: MATCH,
  MAXPER: { operands: ['text'], otherwise: false },
  GROUPBY: { operands: ['set'], attribute: 'text', otherwise: false },
  EXCLUDE: { operands: ['set'], otherwise: false },
  GREATER: { operands: ['scalar'], attribute: 'scalar', otherwise: false },
}

export function hasUsableOperand(entry: ConstraintEntry): boolean {
  const { operands } = OPERATORS[entry.operate]
  return operands.length === 0 || operands.some((key) => entry.type === OPERAND_TYPES[key] && entry[key])
}

/** Whether the operator can compare this value of its attribute. A host name is always text. */
export function canCompare({ name, operate }: ConstraintEntry, value: string): boolean {
  const type = name !== 'hostname' && parseAttributeValue(value).type === 'scalar' ? 'scalar' : 'text'
  return (OPERATORS[operate].attribute ?? type) === type
}

export function operandsOf({ type, set, text }: ConstraintEntry): readonly string[] {
  return text && (type === OPERAND_TYPES.text || !set) ? [text.value] : (set?.item ?? [])
}

function entryText(entry: ConstraintEntry, separator: string): string {
  const values = entry.scalar ? [entry.scalar.value] : operandsOf(entry)
  return [entry.name, entry.operate, ...(values.length > 0 ? [values.join('|')] : [])].join(separator)
}

/** `rack:CLUSTER:a|b or zone:UNIQUE` */
export function alternativesText(entries: readonly ConstraintEntry[], separator = ':'): string {
  return entries.map((entry) => entryText(entry, separator)).join(' or ')
}
