/**
 * Corrects a refused value if it has only one possible meaning: it is the same value in another notation, or Marathon
 * allows only one value there. Anything else would be a guess, and gets no correction.
 */
import { asList, asObject, asTexts, type Fields } from '#base/json.ts'
import { valueAt } from '../pointer.ts'
import { asOperator, OPERATORS } from './constraints.ts'
import type { Allowed } from './errors.ts'
import { asExpectedType, asPortName, findSameWord } from './notations.ts'

/** One of Marathon's errors. `keys` lead to the value in the definition as it was written. */
export interface AppError {
  readonly keys: readonly string[]
  readonly text: string
  readonly allowed?: Allowed | undefined
  /** A number or boolean as the user wrote it, if that is known. */
  readonly written?: string | undefined
}

/** Without `before` it adds a key. */
export interface Correction {
  readonly keys: readonly string[]
  readonly before?: unknown
  readonly after: unknown
}

const CAPACITIES = ['minimumHealthCapacity', 'maximumOverCapacity']
/** Source: UpgradeStrategy.scala. */
const DEFAULT_CAPACITY = 1

/** Any other key in the strategy may be the missing capacity, misspelt. */
function isMissingCapacity(definition: Fields, keys: readonly string[]): boolean {
  const strategy = asObject(valueAt(definition, keys.slice(0, -1)))
  return [keys.at(-1) ?? '', ...Object.keys(strategy ?? {})].every((key) => CAPACITIES.includes(key))
}

function correctedConstraint(constraint: unknown): unknown {
  const parts = typeof constraint === 'string' ? constraint.split(':') : asTexts(constraint)
  const [field, written = '', ...values] = parts
  const operator = findSameWord(written, OPERATORS)
  // Further parts may be a second constraint.
  if (operator === undefined || values.length > 1) return undefined
  return operator === 'UNIQUE' ? [field, operator] : [field, operator, ...values]
}

function portCountOf(definition: Fields): number {
  const places = [['container', 'portMappings'], ['container', 'docker', 'portMappings'], ['portDefinitions']]
  return places.flatMap((keys) => asList(valueAt(definition, keys))).length
}

/** Marathon parses the value of GROUP_BY and MAX_PER as an integer, so it does not matter how that was written. */
function asConstraintCount(definition: Fields, keys: readonly string[]): string | undefined {
  const constraint = valueAt(definition, keys.slice(0, -1))
  const operator = valueAt(constraint, [Array.isArray(constraint) ? '1' : 'operator'])
  const value = valueAt(definition, keys)
  const isCount = keys.includes('constraints') && findSameWord(operator, ['GROUP_BY', 'MAX_PER']) !== undefined
  return isCount && Number.isSafeInteger(value) && /^(?:2|value)$/.test(keys.at(-1) ?? '') ? String(value) : undefined
}

function correctedValue(definition: Fields, { keys, text, allowed, written }: AppError): unknown {
  if (allowed?.isString) return asConstraintCount(definition, keys) ?? written
  const value = valueAt(definition, keys)
  const choices = allowed?.oneOf
  // Beside the only named port, an unnamed one may have been meant.
  const mayMeanOtherPort = keys.at(-1) === 'portName' && portCountOf(definition) > 1
  if (choices) return choices.length === 1 && !mayMeanOtherPort ? choices[0] : findSameWord(value, asTexts(choices))
  if (value === undefined) return isMissingCapacity(definition, keys) ? DEFAULT_CAPACITY : undefined
  if (keys.length === 2 && keys[0] === 'constraints') return correctedConstraint(value)
  if (text.startsWith('error.expected.')) return asExpectedType(value, text.replace('error.expected.', ''), keys)
  if (text === 'error.pattern' && /^(?:name|portName|endpoint)$/.test(keys.at(-1) ?? '')) return asPortName(value)
  if (text.endsWith('expected 0.0')) return 0
  return text.endsWith('can only contain *') ? ['*'] : undefined
}

/** The correction of another value than the one that the error names, or of a whole object. */
function correctionElsewhere(definition: Fields, { keys, text }: AppError): Correction | null {
  if (text.startsWith('GPU resources only work with the Mesos')) return { keys: ['container', 'type'], after: 'MESOS' }
  if (text.startsWith('unreachableStrategy must be disabled'))
    return { keys: [...('containers' in definition ? ['scheduling'] : []), 'unreachableStrategy'], after: 'disabled' }
  // The default strategy is refused only for an app that allows no other capacities than 0.
  if (keys[0] === 'upgradeStrategy' && !definition['upgradeStrategy'] && text.endsWith('expected 0.0'))
    return { keys: ['upgradeStrategy'], after: { minimumHealthCapacity: 0, maximumOverCapacity: 0 } }
  if (text.startsWith('UNIQUE') && keys[0] === 'scheduling') {
    const { value: _value, ...constraint } = asObject(valueAt(definition, keys)) ?? {}
    return { keys, after: constraint }
  }
  // `["hostname", "UNIQUE"]` without the brackets of the list around it.
  const [first, second] = asList(definition['constraints'])
  const isFlat = keys[0] === 'constraints' && typeof first === 'string' && asOperator(String(second)) !== null
  return isFlat ? { keys: ['constraints'], after: [definition['constraints']] } : null
}

export function correctionFor(definition: Fields, error: AppError): Correction | null {
  const { keys, after } = correctionElsewhere(definition, error) ?? {
    keys: error.keys,
    after: correctedValue(definition, error),
  }
  return after === undefined ? null : { keys, before: valueAt(definition, keys), after }
}
