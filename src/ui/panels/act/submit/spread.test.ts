import { agentViews } from '#narration/cluster/agents.ts'
import { agentsByPlace } from '#narration/cluster/places.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { appFromShortForm, DEFAULT_SHORT_FIELDS, shortFieldsOf } from './shortForm.ts'
import { spreadChoices } from './spread.ts'

const resources = 'cpus:8;mem:8192;ports:[31000-32000]'
const CLUSTER = {
  version: 1,
  agents: [
    { id: 'b', count: 2, resources, attributes: { rack_id: 'r2', os: 'linux' } },
    { id: 'a', count: 2, resources, attributes: { rack_id: 'r1', os: 'linux' } },
  ],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  untilMs: 20_000,
}
const choices = spreadChoices(parseScenario(CLUSTER).value.agents)
const appSpreadBy = (spread) =>
  appFromShortForm({ ...DEFAULT_SHORT_FIELDS, name: '/web', instances: '4', spread }, choices.get(spread))

function cpusByRack(spread) {
  const actions = [{ atMs: 5000, do: 'submitApp', framework: 'marathon', app: appSpreadBy(spread) }]
  const { value: scenario } = parseScenario({ ...CLUSTER, actions })
  const { trace } = simulate(scenario)
  const moment = { trace, scenario, ordinal: trace.count - 1, at: 20_000 }
  const places = agentsByPlace(moment, agentViews(moment))
  return places.map(({ rack, agents }) => [rack, ...agents.map(({ used }) => Math.floor(used.cpus)).sort()])
}

it('offers the agents, and the attributes in which they differ', () => {
  expect([...choices.keys()]).toEqual(['hostname', 'rack_id'])
})

it('spreads the instances evenly', () => {
  expect(cpusByRack('hostname').flat()).toEqual(['r1', 1, 1, 'r2', 1, 1])
  expect(cpusByRack('rack_id').flat()).toEqual(['r1', 0, 2, 'r2', 0, 2])
})

it('shows a spread app in the short form again, but no app with another constraint', () => {
  expect(shortFieldsOf(appSpreadBy('rack_id')).spread).toBe('rack_id')
  expect(shortFieldsOf({ ...appSpreadBy(''), constraints: [['rack', 'UNIQUE']] })).toBeNull()
})
