/**
 * Rewrites a document in canonical form, so that equal scenarios get equal links: keys in the order of the schema,
 * defaults omitted, resource strings shortened, -0 as 0 (`+ 0`). Invalid parts are copied unchanged.
 */
import { isPlainObject, sameJson } from '#base/json.ts'
import { compareText } from '#base/naturalOrder.ts'
import { type ObjectSpec, type Spec, variantOf } from './shape.ts'

export function canonical(spec: Spec, value: unknown): unknown {
  switch (spec.kind) {
    case 'nullable':
      return canonical(spec.of, value)
    case 'list':
      return Array.isArray(value) ? value.map((item: unknown) => canonical(spec.of, item)) : value
    case 'map':
      return isPlainObject(value) ? canonicalMap(spec.of, value) : value
    case 'object':
      return isPlainObject(value) ? canonicalObject(spec, value) : value
    case 'variants': {
      const variant = variantOf(spec, value)
      return variant && isPlainObject(value) ? canonicalObject(variant, value) : value
    }
    case 'parsedText':
      return typeof value === 'string' ? spec.write(value) : value
    case 'textOr':
      return canonical(typeof value === 'string' ? spec.text : spec.other, value)
    case 'integer':
    case 'number':
      return typeof value === 'number' ? value + 0 : value
    case 'span': // A range `[min, max]`, which a single number abbreviates.
      return typeof value === 'number' ? [value + 0, value + 0] : value
    default:
      return value
  }
}

function canonicalMap(of: Spec, value: Readonly<Record<string, unknown>>): unknown {
  const names = Object.keys(value).sort(compareText)
  return Object.fromEntries(names.map((name) => [name, canonical(of, value[name])]))
}

function canonicalObject(spec: ObjectSpec, value: Readonly<Record<string, unknown>>): unknown {
  const entries: (readonly [string, unknown])[] = []
  for (const [name, key] of Object.entries(spec.keys)) {
    if (!Object.hasOwn(value, name) || value[name] === undefined) continue
    const part = canonical(key.shape, value[name])
    const isDefault = key.default !== undefined && sameJson(part, canonical(key.shape, key.default))
    if (!isDefault) entries.push([name, part])
  }
  // Unknown keys are kept, so that validation can still report them.
  for (const name of Object.keys(value)) {
    if (!Object.hasOwn(spec.keys, name) && value[name] !== undefined) entries.push([name, value[name]])
  }
  return Object.fromEntries(entries)
}
