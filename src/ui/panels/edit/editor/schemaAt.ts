/** Completions that the scenario schema allows at a position: keys with descriptions and defaults, and enum values. */
import { asObject, asObjects, memberAt } from '#base/json.ts'
import { scenarioSchema, type JsonSchema } from '#model/scenario/schema.ts'
import { replaceAt } from './replaceAt.ts'

const SCHEMA = scenarioSchema()

/** Resolves references, and returns the `anyOf` and `oneOf` alternatives that the current value does not exclude. */
function alternatives(schema: JsonSchema, value: unknown): readonly JsonSchema[] {
  const refName = typeof schema['$ref'] === 'string' ? schema['$ref'].replace('#/$defs/', '') : null
  if (refName !== null) {
    const target = asObject(asObject(SCHEMA['$defs'])?.[refName])
    return target ? alternatives(target, value) : []
  }
  const choices = [...asObjects(schema['anyOf']), ...asObjects(schema['oneOf'])]
  if (choices.length === 0) return [schema]
  const fitting = choices.filter((choice) => fits(choice, value))
  return (fitting.length > 0 ? fitting : choices).flatMap((choice) => alternatives(choice, value))
}

/** Whether a value fits an alternative: none of its constants, such as `kind` or `do`, is contradicted. */
function fits(schema: JsonSchema, value: unknown): boolean {
  const object = asObject(value)
  const properties = asObject(schema['properties'])
  if (!object || !properties) return true
  return Object.entries(properties).every(([key, property]) => {
    const constant = asObject(property)?.['const']
    return constant === undefined || object[key] === undefined || object[key] === constant
  })
}

function childSchema(schema: JsonSchema, key: string): JsonSchema | undefined {
  const item = /^\d+$/.test(key) ? (asObjects(schema['prefixItems'])[Number(key)] ?? schema['items']) : undefined
  return asObject(memberAt(schema, ['properties', key])) ?? asObject(item) ?? asObject(schema['additionalProperties'])
}

/** All schemas that may apply at a path. `document`: the current value, as far as it can be parsed. */
export function schemasAt(path: readonly string[], document: unknown): readonly JsonSchema[] {
  let schemas = alternatives(SCHEMA, document)
  for (const [depth, key] of path.entries()) {
    const value = memberAt(document, path.slice(0, depth + 1))
    schemas = schemas.flatMap((schema) => {
      const found = childSchema(schema, key)
      return found ? alternatives(found, value) : []
    })
  }
  return schemas
}

export interface Proposal {
  readonly label: string
  /** Text that the completion inserts. */
  readonly text: string
  /** The value's type and its description, under CodeMirror's names. */
  readonly detail: string
  readonly info: string
}

function typeLabel(schema: JsonSchema): string {
  if (schema['const'] !== undefined) return JSON.stringify(schema['const'])
  if (Array.isArray(schema['enum'])) return schema['enum'].map((value) => JSON.stringify(value)).join(' | ')
  if (typeof schema['type'] === 'string') return schema['type']
  return asObjects(schema['anyOf']).map(typeLabel).join(' | ')
}

const EMPTY_VALUES: Readonly<Record<string, unknown>> = { array: [], object: {}, boolean: false, integer: 0, number: 0 }

function sampleJson(schema: JsonSchema): string {
  if (schema['default'] !== undefined) return JSON.stringify(schema['default'])
  if (schema['const'] !== undefined) return JSON.stringify(schema['const'])
  const type = schema['type'] ?? (asObjects(schema['anyOf'])[0]?.['type'] as unknown)
  return JSON.stringify(EMPTY_VALUES[String(type)] ?? '')
}

/** Completions for keys that are missing in the object at a path. */
export function keyProposals(
  path: readonly string[],
  existingKeys: readonly string[],
  document: unknown,
): readonly Proposal[] {
  const found = new Map<string, Proposal>()
  for (const schema of schemasAt(path, document)) {
    for (const [key, property] of Object.entries(asObject(schema['properties']) ?? {})) {
      const child = asObject(property)
      if (!child || existingKeys.includes(key) || found.has(key)) continue
      const info = typeof child['description'] === 'string' ? child['description'] : ''
      const text = `${JSON.stringify(key)}: ${sampleJson(child)}`
      found.set(key, { label: key, text, detail: typeLabel(child), info })
    }
  }
  return [...found.values()]
}

/** Completions for the value at a path: of an enumeration, a constant, or a boolean. */
export function valueProposals(path: readonly string[], document: unknown): readonly Proposal[] {
  // The value that is being typed must not exclude its own alternatives, so we remove it first.
  const typedPath = path.map((key) => (/^\d+$/.test(key) ? Number(key) : key))
  const schemas = schemasAt(path, replaceAt(document, typedPath, undefined))
  const values = schemas.flatMap((schema): readonly unknown[] => {
    if (schema['const'] !== undefined) return [schema['const']]
    if (Array.isArray(schema['enum'])) return schema['enum'] as readonly unknown[]
    return schema['type'] === 'boolean' ? [true, false] : []
  })
  const texts = [...new Set(values.map((value) => JSON.stringify(value)))]
  return texts.map((text) => ({ label: text.replaceAll('"', ''), text, detail: '', info: '' }))
}
