import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { isPlainObject } from '#base/json.ts'
import { fits } from './schema.fixture.ts'
import { parseScenario } from './parse.ts'
import { aScenarioDocument } from './scenario.fixture.ts'
import { type JsonSchema, scenarioSchema } from './schema.ts'
import { ACTION_NAMES } from '../actions/actions.ts'

const SCHEMA = scenarioSchema()

describe('scenarioSchema', () => {
  it('accepts every scenario that the parser accepts', async () => {
    await fc.assert(
      fc.property(aScenarioDocument, (document) => {
        expect(parseScenario(document).ok).toBe(true)
        expect(fits(SCHEMA, document)).toBe(true)
      }),
      { numRuns: 60 },
    )
  })

  it.each([
    {},
    { version: 1, agents: [{}], frameworks: [] },
    { version: 1, agents: [], frameworks: [{ id: 'x', kind: 'y' }] },
    { version: 1, agents: [], frameworks: [], actions: [{ atMs: 1, do: 'crashMaster', agent: 'a' }] },
    { version: 1, agents: [], frameworks: [], network: { latencyMs: [1, 2, 3] } },
    { version: 1, agents: [], frameworks: [], master: { offerTimeout: 1 } },
  ])('refuses %j, as the parser does', (document) => {
    expect(fits(SCHEMA, document)).toBe(false)
    expect(parseScenario(document).ok).toBe(false)
  })

  it("explains every key except those of actions, which the action's own text explains", () => {
    const silent: string[] = []
    const walk = (schema: unknown, path: string): void => {
      if (Array.isArray(schema)) schema.forEach((one) => walk(one, path))
      if (!isPlainObject(schema)) return
      for (const [key, part] of Object.entries((schema['properties'] as object | undefined) ?? {})) {
        if (!isPlainObject(part) || part['description'] === undefined) silent.push(`${path}.${key}`)
      }
      for (const [key, part] of Object.entries(schema)) if (key !== 'default') walk(part, `${path}.${key}`)
    }
    const { $defs, ...document } = SCHEMA
    const { action, ...parts } = $defs as unknown as Record<string, JsonSchema>
    walk(document, '')
    walk(parts, '$defs')
    expect(silent.filter((path) => !/\.(en|zh|region|zone|count|perMs)$/.test(path))).toEqual([])
    expect(
      (action as { oneOf: readonly JsonSchema[] } | undefined)?.oneOf.map((one) => typeof one['description']),
    ).toEqual(ACTION_NAMES.map(() => 'string'))
  })
})
