import { historyOf } from '#derive/history/history.ts'
import { scenarioOf } from '#derive/overview/overview.fixture.ts'
import { runIndex } from '#derive/records/runIndex.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { lookAt } from './drawBars.ts'

it.each([
  ['finishes', 'starting', []],
  ['loses power', 'dead', [{ atMs: 15_000, do: 'powerOff', agent: 'node' }]],
])('draws a task that %s while the master is down as “%s”', (_, look, actions) => {
  const scenario = scenarioOf({
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'batch', kind: 'batch', tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: 20_000 }] }],
    actions: [{ atMs: 10_000, do: 'crashMaster' }, ...actions],
    untilMs: 40_000,
  })
  const run = runIndex(simulate(scenario).trace, scenario)
  const [task] = historyOf(run).tasks
  const end = task.steps.find(({ discrepancy }) => discrepancy === 'dead')
  expect(lookAt(run, task, end.ordinal)).toBe(look)
})
