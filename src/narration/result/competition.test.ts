import { RUNNING_CLUSTER } from '#content/scenarios/running-cluster.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { drfOrderAfter } from '#facts/drf/order.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'
import { resultAt } from './result.ts'

it('mentions the weight if it puts the higher share first', () => {
  const app = { id: '/api', cmd: './serve', cpus: 1, mem: 512, instances: 8 }
  const tasks = [{ id: 'train', count: 16, cpus: 1, mem: 512, runMs: 12_000 }]
  const actions = [
    ...RUNNING_CLUSTER.actions,
    { atMs: 40_000, do: 'setWeight', role: 'batch', weight: 3 },
    { atMs: 50_000, do: 'submitApp', framework: 'marathon', app },
    { atMs: 50_000, do: 'submitTasks', framework: 'batch', tasks },
  ]
  const scenario = scenarioOf({ ...RUNNING_CLUSTER, actions, untilMs: 70_000 })
  const { trace } = simulate(scenario)
  const now = { trace, scenario, ordinal: trace.ordinalAt(58_000), at: 58_000 }
  const { entries, winner } = drfOrderAfter(trace, now.ordinal)
  expect(entries[winner]).toMatchObject({ framework: 'batch', share: 11 / 16 })
  const { detail, notes, brief } = resultAt(now, WORDS)
  expect(detail).toMatch(/31% for Marathon and 69% for batch.*weights 1 and 3, they are 31% and 23%/)
  for (const [rule] of [notes, brief]) expect(rule).toContain('share ÷ weight')
})
