/** JSON Schema (draft 2020-12) of a scenario, generated from the parser's tables. */
import { noun } from '../errors/coded.ts'
import { errorText } from '../errors/text.ts'
import type { ActionName } from '../actions/actions.ts'
import { ABOUT_ACTIONS } from '../actions/descriptions.ts'
import { ABOUT } from './about.ts'
import { ACTION } from './action.ts'
import { AGENT } from './agent.ts'
import { canonical } from './canonical.ts'
import { FRAMEWORK, MARATHON_FLAGS, TASK } from './framework.ts'
import type { ObjectSpec, Spec } from './shape.ts'
import { SCENARIO } from './table.ts'

export type JsonSchema = Readonly<Record<string, unknown>>

/** Shapes that are written once, under `$defs`, and referenced. */
type Definitions = ReadonlyMap<Spec, string>

const DEFINITIONS: Definitions = new Map<Spec, string>([
  [AGENT, 'agent'],
  [TASK, 'task'],
  [MARATHON_FLAGS, 'flags'],
  [FRAMEWORK, 'framework'],
  [ACTION, 'action'],
])

/** Schema that accepts every document that `parseScenario` accepts. It does not express the checks across entries. */
export function scenarioSchema(): JsonSchema {
  return documentSchema('Mesoscope scenario', SCENARIO, DEFINITIONS, '')
}

/**
 * JSON Schema of any document. The description of a key is looked up in `ABOUT` by its dotted path below `root`.
 * @internal
 */
export function documentSchema(title: string, shape: Spec, defs: Definitions, root: string): JsonSchema {
  const schemas = [...defs].map(([spec, name]) => [name, schemaOf(defs, spec, name, { isInlined: true })] as const)
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title,
    ...schemaOf(defs, shape, root, { isInlined: true }),
    $defs: Object.fromEntries(schemas),
  }
}

function schemaOf(defs: Definitions, spec: Spec, path: string, { isInlined = false } = {}): JsonSchema {
  const definition = defs.get(spec)
  if (definition !== undefined && !isInlined) return { $ref: `#/$defs/${definition}` }
  switch (spec.kind) {
    case 'integer':
      return { type: 'integer', minimum: spec.min, maximum: spec.max }
    case 'number':
      return { type: 'number', [spec.aboveMin ? 'exclusiveMinimum' : 'minimum']: spec.min, maximum: spec.max }
    case 'boolean':
      return { type: 'boolean' }
    case 'constant':
      return { const: spec.value }
    case 'text':
      return spec.acceptsNumber
        ? { anyOf: [{ type: 'string', maxLength: spec.max }, { type: 'number' }] }
        : { type: 'string', maxLength: spec.max }
    case 'choice':
      return { enum: spec.of }
    case 'nullable':
      return { anyOf: [schemaOf(defs, spec.of, path), { type: 'null' }] }
    case 'list':
      return { type: 'array', items: schemaOf(defs, spec.of, path), minItems: spec.min, maxItems: spec.max }
    case 'span': {
      const end = { type: 'integer', minimum: 0, maximum: spec.max }
      return { anyOf: [{ type: 'array', prefixItems: [end, end], items: false, minItems: 2 }, end] }
    }
    case 'map':
      return {
        type: 'object',
        propertyNames: schemaOf(defs, spec.key, path),
        additionalProperties: schemaOf(defs, spec.of, path),
        maxProperties: spec.max,
      }
    case 'object':
      return objectSchema(defs, spec, path)
    case 'variants':
      return { oneOf: Object.entries(spec.of).map(([name, one]) => variant(defs, one, name, path)) }
    case 'parsedText':
      return { type: 'string', description: errorText(noun(spec.what)) }
    case 'anyObject':
      return { type: 'object', required: spec.required }
    case 'textOr':
      return { anyOf: [schemaOf(defs, spec.text, path), schemaOf(defs, spec.other, path)] }
  }
}

function variant(defs: Definitions, spec: ObjectSpec, name: string, path: string): JsonSchema {
  const about = path === 'action' ? { description: ABOUT_ACTIONS[name as ActionName] } : {}
  return { title: name, ...about, ...objectSchema(defs, spec, path) }
}

function objectSchema(defs: Definitions, spec: ObjectSpec, path: string): JsonSchema {
  const properties = Object.entries(spec.keys).map(([name, key]) => {
    const at = path === '' ? name : `${path}.${name}`
    const about = ABOUT[at] === undefined ? {} : { description: ABOUT[at] }
    const defaultValue = key.default === undefined ? {} : { default: canonical(key.shape, key.default) }
    return [name, { ...schemaOf(defs, key.shape, at), ...about, ...defaultValue }] as const
  })
  const required = Object.entries(spec.keys).flatMap(([name, key]) => (key.need === 'required' ? [name] : []))
  return {
    type: 'object',
    properties: Object.fromEntries(properties),
    ...(required.length > 0 ? { required } : {}),
    additionalProperties: false,
  }
}
