import { describe, expect, it } from 'vitest'
import { type JsonSchema, scenarioSchema } from './schema.ts'

const ROOT = scenarioSchema()
const EXTERNAL_NOTE =
  'An external scheduler acts only through `call` actions: its SUBSCRIBE call sets its roles and capabilities. The keys from `role` to `callbackMs` have no effect.\n\n'

function part(value: unknown): JsonSchema {
  return (value ?? {}) as JsonSchema
}

function definition(name: string): JsonSchema {
  return part(part(ROOT['$defs'])[name])
}

function parts(value: unknown): readonly JsonSchema[] {
  return Array.isArray(value) ? (value as JsonSchema[]) : []
}

function keysOf(schema: JsonSchema): readonly string[] {
  return Object.keys(part(schema['properties']))
}

function typeOf(schema: JsonSchema): string {
  if (typeof schema['$ref'] === 'string') return schema['$ref'].slice('#/$defs/'.length)
  if (schema['const'] !== undefined) return JSON.stringify(schema['const'])
  if (Array.isArray(schema['enum'])) return schema['enum'].map((one) => JSON.stringify(one)).join(', ')
  const choices = parts(schema['anyOf'])
  if (choices.length > 0) return choices.map(typeOf).join(' or ')
  if (schema['type'] !== 'array') return String(schema['type'] ?? 'any')
  return schema['prefixItems'] ? '[from, to]' : `list of ${typeOf(part(schema['items']))}`
}

function defaultOf(schema: JsonSchema, property: JsonSchema, key: string): string {
  if ((schema['required'] as readonly string[] | undefined)?.includes(key) === true) return 'required'
  return property['default'] === undefined ? '' : `\`${JSON.stringify(property['default'])}\``
}

function rowsOf(schema: JsonSchema): readonly string[] {
  return Object.entries(part(schema['properties'])).map(([key, value]) => {
    const property = part(value)
    const about = String(property['description'] ?? '')
    return `| \`${key}\` | ${typeOf(property)} | ${defaultOf(schema, property, key)} | ${about} |`.replaceAll('\n', ' ')
  })
}

const tableOf = (rows: readonly string[]): string =>
  ['| key | type | default | meaning |', '|---|---|---|---|', ...rows].join('\n')
const table = (schema: JsonSchema): string => tableOf(rowsOf(schema))
const section = (title: string, body: string): string => `## ${title}\n\n${body}\n`

/** One section with the keys that all kinds of framework share, then one for each kind with its own keys. */
function frameworkSections(): readonly string[] {
  const kinds = parts(definition('framework')['oneOf'])
  const [first = {}] = kinds
  const names = kinds.map((one) => JSON.stringify(one['title'])).join(', ')
  const rows = (one: JsonSchema): readonly string[] =>
    rowsOf(one).map((row) => row.replace(/^(\| `kind` \| )"\w+"/, `$1${names}`))
  const shared = rows(first).filter((row) => kinds.every((one) => rows(one).includes(row)))
  const ofKind = (one: JsonSchema): string => {
    const own = rows(one).filter((row) => !shared.includes(row))
    const note = one['title'] === 'external' ? EXTERNAL_NOTE : ''
    return section(
      `A framework: \`${String(one['title'])}\``,
      note + (own.length > 0 ? tableOf(own) : 'No further keys.'),
    )
  }
  return [section('A framework of any kind', tableOf(shared)), ...kinds.map(ofKind)]
}

/** The object within a schema: itself, an entry of its list, or the alternative to null. */
function objectIn(schema: JsonSchema): JsonSchema {
  if (schema['properties']) return schema
  if (schema['type'] === 'array') return objectIn(part(schema['items']))
  return objectIn(parts(schema['anyOf']).find((one) => one['type'] !== 'null') ?? { properties: {} })
}

/** Keys that an object below `schema` has, by the keys that lead to it. */
function inner(schema: JsonSchema, key: string): string {
  return table(objectIn(part(part(schema['properties'])[key])))
}

/** Keys of an action except time and kind; optional ones are in brackets. */
function actionRow(schema: JsonSchema): string {
  const needed = (schema['required'] ?? []) as readonly string[]
  const keys = Object.keys(part(schema['properties'])).filter((key) => key !== 'atMs' && key !== 'do')
  const texts = keys.map((key) => (needed.includes(key) ? `\`${key}\`` : `[\`${key}\`]`))
  return `| \`${String(schema['title'])}\` | ${texts.join(', ')} | ${String(schema['description'] ?? '')} |`
}

/** Predicates of the offer constraints, with the keys of each. */
function constraintTable(framework: JsonSchema): string {
  const groups = part(part(part(framework['properties'])['offerConstraints'])['additionalProperties'])
  const choices = parts(part(part(groups['items'])['items'])['oneOf'])
  const [longest = {}] = choices.toSorted((a, b) => keysOf(b).length - keysOf(a).length)
  const names = choices.map((one) => `\`${String(part(part(one['properties'])['predicate'])['const'])}\``)
  const without = choices.filter((one) => !keysOf(one).includes('value')).length
  return `${table(longest).replace('"textEquals"', names.join(', '))}\n\nThe first ${without} predicates have no \`value\`.`
}

function text(): string {
  const property = (key: string): JsonSchema => part(part(ROOT['properties'])[key])
  const role = part(property('roles')['additionalProperties'])
  const framework = (kind: string): JsonSchema =>
    part(parts(definition('framework')['oneOf']).find((one) => one['title'] === kind))
  return [
    '# Every key of a scenario\n',
    'Generated by `npm run golden` from the table that parses scenarios. [Scenarios](scenarios.md) explains the format.\n',
    section('The document', table(ROOT)),
    section('`master`', table(property('master'))),
    section('`network`', table(property('network'))),
    section('`links` of the network', inner(property('network'), 'links')),
    section('A role of `roles`', table(role)),
    section('`quota` of a role', inner(role, 'quota')),
    section('An agent', table(definition('agent'))),
    section('`flags` of an agent', inner(definition('agent'), 'flags')),
    section('`executors` of an agent', inner(definition('agent'), 'executors')),
    section('`tasks` of an agent', inner(definition('agent'), 'tasks')),
    ...frameworkSections(),
    section('`flags` of Marathon', table(definition('flags'))),
    section('`flags` of BCS', inner(framework('bcs'), 'flags')),
    section('A constraint of `offerConstraints`', constraintTable(framework('batch'))),
    section('A task', table(definition('task'))),
    section(
      'Actions',
      [
        'Each has `atMs` (virtual milliseconds from the start) and `do`; keys in brackets may be left out.\n',
        '| `do` | keys | meaning |',
        '|---|---|---|',
        ...parts(definition('action')['oneOf']).map(actionRow),
      ].join('\n'),
    ),
  ].join('\n')
}

describe('the list of keys in the docs', () => {
  it("matches the parser's table", async () => {
    await expect(text()).toMatchFileSnapshot('../../../docs/scenario-keys.md', '`npm run golden` writes it')
  })
})
