import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { actionContextAt } from './actionContext.ts'
import { validActionTargets } from './actionTargets.ts'

function contextOf(parts: object) {
  const agents = [{ id: 'a', resources: 'cpus:400;mem:40000' }]
  const scenario = scenarioOf({ version: 1, agents, frameworks: [], untilMs: 9000, ...parts })
  const { trace } = simulate(scenario)
  return actionContextAt({ trace, scenario, ordinal: trace.count - 1, at: 9000 })
}

it('offers to unreserve what remains of several reservations', () => {
  const change = (name: string, resources: string) => ({ atMs: 5000, do: name, agent: 'a', role: 'r', resources })
  const actions = [change('reserve', 'cpus:2'), change('reserve', 'cpus:3'), change('unreserve', 'cpus:1')]
  expect(validActionTargets('unreserve', contextOf({ actions }))).toEqual([
    { agent: 'a', role: 'r', resources: 'cpus:4' },
  ])
})

it('lists a running task after many newer ones have ended', { tags: 'long' }, () => {
  const tasks = [
    { id: 'long', cpus: 1, mem: 32, runMs: null },
    { id: 'short', count: 200, cpus: 1, mem: 32, runMs: 1 },
  ]
  expect(contextOf({ frameworks: [{ id: 'f', kind: 'batch', tasks }] }).tasks).toMatchObject([{ task: 'long' }])
})
