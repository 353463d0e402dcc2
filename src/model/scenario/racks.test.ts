import { expect, it } from 'vitest'
import { expandAgent } from './agent.ts'
import { withTwoRacks } from './racks.ts'

it('alternates the racks, and keeps other attributes, sizes and removals', () => {
  const overrides = { 2: null, 3: { resources: 'cpus:8' }, 4: { attributes: { os: 'bsd' } } }
  const { agents, actions } = withTwoRacks({
    agents: [{ id: 'n', count: 4, attributes: { os: 'linux' }, overrides }],
    actions: [{ do: 'addAgent', agent: { id: 'late' } }],
  })
  expect([...expandAgent(agents[0]), actions[0].agent]).toEqual([
    { id: 'n-1', attributes: { os: 'linux', rack: 'a' } },
    { id: 'n-3', attributes: { os: 'linux', rack: 'b' }, resources: 'cpus:8' },
    { id: 'n-4', attributes: { os: 'bsd', rack: 'a' } },
    { id: 'late', attributes: { rack: 'b' } },
  ])
})
