import { isPlainObject, sameJson } from '#base/json.ts'
import type { JsonSchema } from './schema.ts'

/** A small validator for the keywords that our schema uses. Throws on any other keyword. */
export function fits(schema: JsonSchema, value: unknown, root = schema): boolean {
  return Object.entries(schema).every((entry) => ANNOTATIONS.has(entry[0]) || judge(entry, schema, value, root))
}

const ANNOTATIONS = new Set(['$schema', '$defs', 'title', 'description', 'default'])

const TYPES: Readonly<Record<string, (value: unknown) => boolean>> = {
  integer: (value) => Number.isInteger(value),
  number: (value) => typeof value === 'number',
  boolean: (value) => typeof value === 'boolean',
  string: (value) => typeof value === 'string',
  array: (value) => Array.isArray(value),
  null: (value) => value === null,
  object: isPlainObject,
}

function judge([keyword, wanted]: [string, unknown], schema: JsonSchema, value: unknown, root: JsonSchema): boolean {
  const has = (inner: JsonSchema, part: unknown): boolean => fits(inner, part, root)
  const list = Array.isArray(value) ? (value as unknown[]) : []
  const keys = isPlainObject(value) ? Object.entries(value) : []
  const some = wanted as readonly JsonSchema[]
  switch (keyword) {
    case '$ref':
      return has((root['$defs'] as Record<string, JsonSchema>)[(wanted as string).slice(8)] as JsonSchema, value)
    case 'type':
      return (TYPES[wanted as string] as (value: unknown) => boolean)(value)
    case 'const':
      return sameJson(wanted, value)
    case 'enum':
      return (wanted as readonly unknown[]).includes(value)
    case 'minimum':
      return (value as number) >= (wanted as number)
    case 'exclusiveMinimum':
      return (value as number) > (wanted as number)
    case 'maximum':
      return (value as number) <= (wanted as number)
    case 'maxLength':
      return (value as string).length <= (wanted as number)
    case 'minItems':
      return list.length >= (wanted as number)
    case 'maxItems':
      return list.length <= (wanted as number)
    case 'maxProperties':
      return keys.length <= (wanted as number)
    case 'prefixItems':
      return some.every((one, i) => i >= list.length || has(one, list[i]))
    case 'items':
      if (wanted === false) return list.length <= (schema['prefixItems'] as readonly unknown[]).length
      return list.every((item) => has(wanted as JsonSchema, item))
    case 'propertyNames':
      return keys.every(([key]) => has(wanted as JsonSchema, key))
    case 'properties':
      return keys.every(([key, part]) => {
        const one = (wanted as Record<string, JsonSchema>)[key]
        return one === undefined || has(one, part)
      })
    case 'additionalProperties':
      return keys.every(([key, part]) => {
        if (Object.hasOwn((schema['properties'] as object | undefined) ?? {}, key)) return true
        return wanted !== false && has(wanted as JsonSchema, part)
      })
    case 'required':
      return (wanted as readonly string[]).every((key) => keys.some(([own]) => own === key))
    case 'anyOf':
      return some.some((one) => has(one, value))
    case 'oneOf':
      return some.filter((one) => has(one, value)).length === 1
    default:
      throw new Error(`the schema uses ${keyword}`)
  }
}
