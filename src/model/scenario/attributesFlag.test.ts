import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseAttributes } from './attributesFlag.ts'
import { readScenario } from './parse.ts'
import { fits } from './schema.fixture.ts'
import { scenarioSchema } from './schema.ts'

function documentWith(attributes: unknown) {
  const group = { count: 3, attributes, overrides: { 1: null, 2: { attributes } } }
  const actions = [{ atMs: 5, do: 'addAgent', agent: { id: 'late', ...group } }]
  return { version: 1, agents: [{ id: 'node', ...group }], frameworks: [], actions }
}

it('reads a string like the object, in agents, overrides and addAgent', () => {
  const document = documentWith('rack: a;url:h:80\nset:{x,y};')
  expect(readScenario(document).ok).toBe(true)
  expect(readScenario(document)).toEqual(readScenario(documentWith({ rack: 'a', url: 'h:80', set: '{x,y}' })))
  expect(fits(scenarioSchema(), document)).toBe(true)
})

it('returns a document without attribute strings itself', () => {
  const document = documentWith({ rack: 'a' })
  expect(readScenario(document).value.document).toBe(document)
})

it.each(['rack', 'rack:', ':a', 'rack:a;rack:b'])('refuses %j wherever it is', (text) => {
  const { error } = readScenario(documentWith(text))
  expect(error.map(({ cause }) => cause.code)).toEqual(Array(4).fill('badAttributes'))
})

it('applies the limits of the object form', () => {
  const text = Array.from({ length: 101 }, (_, n) => `a${n}:b`).join(';')
  expect(readScenario(documentWith(text)).error[0].cause.code).toBe('tooManyEntries')
})

it('reads back any attributes', async () => {
  const attributes = fc.dictionary(fc.stringMatching(/^[\w./-]+$/), fc.stringMatching(/^[a-z][\w:,{}-]*$/))
  const readsBack = (given: Record<string, string>): void => {
    const pairs = Object.entries(given)
    expect(Object.entries(parseAttributes(pairs.map((pair) => pair.join(':')).join(';')).value)).toEqual(pairs)
  }
  await fc.assert(fc.property(attributes, readsBack), { seed: 1 })
})
