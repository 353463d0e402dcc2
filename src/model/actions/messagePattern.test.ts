import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseScenario } from '../scenario/parse.ts'
import { matchesPattern, withoutGeneratedIds } from './messagePattern.ts'

it('matches an end like the regular expression of its wildcards', async () => {
  const text = (...units) => fc.string({ unit: fc.constantFrom(...units), maxLength: 7 })
  await fc.assert(
    fc.property(text('a', 'b', '*'), text('a', 'b'), (pattern, from) => {
      const matches = matchesPattern({ name: 'M', from: pattern, to: 'x' }, { name: 'M', from, to: 'x' })
      expect(matches).toBe(new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(from))
    }),
    { seed: 1, numRuns: 2000 },
  )
})

it.each([
  ['executor:web.instance-674b9de9-bce3-1b29-8d71-da03f0bae2df._app.1@a-1', 'executor:web.instance-*._app.1@a-1'],
  ['execdriver:0.game.ns.10001.1600000010004000000@a-1', 'execdriver:0.game.ns.10001.*@a-1'],
  ['task:job-12', 'task:job-12'],
])('leaves the generated id out of %s', (component, pattern) => {
  expect(withoutGeneratedIds(component)).toBe(pattern)
})

it('accepts either an id or a whole pattern', async () => {
  const values = { message: 'master#1', name: 'ACCEPT', from: 'executor:*@a', to: 'master', nth: 2 }
  const names = Object.keys(values)
  await fc.assert(
    fc.property(fc.boolean(), fc.subarray(names), (isLoss, given) => {
      const keys = Object.fromEntries(given.map((key) => [key, values[key]]))
      const action = isLoss ? { do: 'loseMessage', ...keys } : { do: 'deliverAt', deliverMs: 5, ...keys }
      const isValid = given.includes('message')
        ? given.every((key) => key === 'message' || (isLoss && ['name', 'to'].includes(key)))
        : ['name', 'from', 'to'].every((key) => given.includes(key))
      const parsed = parseScenario({ version: 1, agents: [{ id: 'a' }], frameworks: [], actions: [action] })
      expect(parsed.error ?? []).toHaveLength(isValid ? 0 : 1)
    }),
    { seed: 1, numRuns: 300 },
  )
})

it.each([
  ['*', true],
  ['agent-*', true],
  ['*-2', true],
  ['updates:agent-*', true],
  ['execdriver:*', true],
  ['mara*', true],
  ['node-*', false],
  ['execdriver:*@node-1', false],
  ['agnet:*', false],
])('accepts the end %s if a component can match it', (from, isValid) => {
  const cluster = {
    version: 1,
    agents: [{ id: 'agent', count: 2 }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
  }
  const pattern = { name: 'StatusUpdateMessage', from, to: '*' }
  for (const action of [{ do: 'loseMessage' }, { do: 'deliverAt', deliverMs: 9000 }])
    expect(parseScenario({ ...cluster, actions: [{ ...action, ...pattern }] }).ok).toBe(isValid)
})
