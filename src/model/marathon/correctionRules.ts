/** Guesses what the author of a refused value meant. The caller validates each guess, and takes the first that holds. */
import { asList, asObjects, asTexts, type Fields, sameJson } from '#base/json.ts'
import { nearestId } from '../import/advice.ts'
import { valueAt } from '../pointer.ts'
import { closestName } from '../scenario/closest.ts'
import { asOperator, OPERATORS } from './constraints.ts'

/** One of Marathon's errors. `keys` lead to the value in the definition as it was written. */
export interface AppError {
  readonly keys: readonly string[]
  readonly text: string
}

/** Without `before` it adds a key, and without `after` it removes one. */
export interface Correction {
  readonly keys: readonly string[]
  readonly before?: unknown
  readonly after?: unknown
}

/** Values for required keys. The capacities are Marathon's defaults. Source: UpgradeStrategy.scala. */
const MISSING_VALUES: Fields = { minimumHealthCapacity: 1, maximumOverCapacity: 1, mode: 'RW' }

/** The words of the enums that people write by hand. */
const ENUM_WORDS = [
  ...'HTTP HTTPS TCP COMMAND MESOS_TCP MESOS_HTTP MESOS_HTTPS DOCKER MESOS BRIDGE HOST USER RW RO'.split(' '),
  ...'container/bridge udp udp,tcp root path mount YOUNGEST_FIRST OLDEST_FIRST'.split(' '),
  ...OPERATORS,
]

function similarWords(word: string): readonly string[] {
  const partsOf = (text: string) => text.toLowerCase().split(/[,/]/).sort()
  const hasAllParts = (known: string) => partsOf(word).every((part) => partsOf(known).includes(part))
  return [...ENUM_WORDS.filter(hasAllParts), closestName(word, ENUM_WORDS) ?? []].flat()
}

function ofOtherType(value: unknown, { keys, text }: AppError): readonly unknown[] {
  if (typeof value === 'number' || typeof value === 'boolean') {
    if (text.endsWith('jsarray')) return [[value]]
    // An environment variable may also be an object, and Marathon's error names only that form.
    return text.endsWith('jsstring') || keys.at(-2)?.startsWith('env') ? [String(value)] : []
  }
  if (typeof value === 'string' && text.endsWith('jsobject')) return keys.at(-1) === 'command' ? [{ value }] : []
  if (text.endsWith('jsarray')) return [[value]]
  if (value === 'true' || value === 'false') return [value === 'true']
  const isNumeric = typeof value === 'string' && value.trim() !== '' && Number.isFinite(Number(value))
  return isNumeric ? [Number(value)] : []
}

function ofConstraint(value: unknown): readonly unknown[] {
  if (typeof value === 'string') return [value.split(':')]
  const [field, written = '', ...values] = asTexts(value)
  const operator = asOperator(written) ? written : closestName(written, OPERATORS)
  if (operator === null) return []
  const withValues = [field, operator, ...values.filter((one) => one !== '')]
  return asOperator(operator) === 'UNIQUE' ? [[field, operator]] : [withValues]
}

function portsOf(definition: Fields): readonly Fields[] {
  const places = [['container', 'portMappings'], ['container', 'docker', 'portMappings'], ['portDefinitions']]
  return places.flatMap((keys) => asObjects(valueAt(definition, keys)))
}

/** Other values for the refused one. */
function valuesFor(definition: Fields, error: AppError): readonly unknown[] {
  const { keys, text } = error
  const [value, key] = [valueAt(definition, keys), keys.at(-1) ?? '']
  if (value === undefined) return Object.hasOwn(MISSING_VALUES, key) ? [MISSING_VALUES[key]] : []
  if (keys.length === 2 && keys[0] === 'constraints') return ofConstraint(value)
  if (text.startsWith('error.expected.')) return ofOtherType(value, error)
  if (text === 'error.unknown.enum.literal') return similarWords(String(value))
  if (text === 'error.pattern' && key === 'name') return [nearestId(String(value)).replaceAll('/', '-')]
  if (text === 'error.max' && key.endsWith('Capacity')) return [Number(value) / 100].filter((share) => share >= 0.05)
  if (text.endsWith('expected 0.0')) return [0]
  if (key === 'portName') return portsOf(definition).flatMap(({ name }) => name ?? [])
  const limit = /expected less than (\d+)/.exec(text)?.[1]
  if (limit !== undefined) return [Number(limit) - 1]
  const roles = /can only contain (.*)/.exec(text)?.[1]?.split(' and ') ?? []
  const allowed = asTexts(value).filter((role) => roles.includes(role))
  return allowed.length > 0 ? [allowed] : []
}

/** Corrections of another value than the one that the error names. */
function otherValuesFor(definition: Fields, { keys, text }: AppError): readonly [readonly string[], unknown][] {
  if (text.startsWith('Health check port indices')) return [[[...keys, 'portIndex'], 0]]
  if (text.startsWith('GPU resources only work with the Mesos')) return [[['container', 'type'], 'MESOS']]
  if (text.startsWith('unreachableStrategy must be disabled'))
    return [[['containers' in definition ? ['scheduling'] : [], 'unreachableStrategy'].flat(), 'disabled']]
  const isPodValue = keys.at(-2) === 'constraints' && text.startsWith('UNIQUE') && keys[0] === 'scheduling'
  if (isPodValue) return [[[...keys, 'value'], undefined]]
  // `["hostname", "UNIQUE"]` without the brackets of the list around it.
  const [first, second] = asList(definition['constraints'])
  const isFlat = keys[0] === 'constraints' && typeof first === 'string' && asOperator(String(second)) !== null
  return isFlat ? [[['constraints'], [definition['constraints']]]] : []
}

export function correctionsFor(definition: Fields, error: AppError): readonly Correction[] {
  const edits = [
    ...otherValuesFor(definition, error),
    ...valuesFor(definition, error).map((to) => [error.keys, to] as const),
  ]
  return edits
    .map(([keys, after]) => ({ keys, before: valueAt(definition, keys), after }))
    .filter(({ before, after }) => !sameJson(before, after))
}
