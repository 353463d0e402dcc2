import { readScenario } from '#model/scenario/parse.ts'
import { expect, it } from 'vitest'
import { nextAgentId } from './additions.ts'

it('does not reuse the name of a removed agent', () => {
  const agents = [{ id: 'agent', count: 4, overrides: { 2: null, 3: null } }]
  const { scenario } = readScenario({ version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }] }).value
  expect(nextAgentId(scenario)).toBe('agent-5')
})
