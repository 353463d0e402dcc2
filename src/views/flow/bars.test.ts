import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { hostsAt, taskBarsOf } from './bars.ts'

it('gives a host the resources with which it was restarted', () => {
  const app = { id: '/web', cmd: 'sleep 9999', cpus: 2, mem: 128, instances: 6 }
  const scenario = scenarioOf({
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [
      { atMs: 10_000, do: 'powerOff', agent: 'node' },
      { atMs: 12_000, do: 'restartAgent', agent: 'node', newId: true, resources: 'cpus:16;mem:8192' },
      { atMs: 30_000, do: 'submitApp', framework: 'marathon', app },
    ],
    untilMs: 40_000,
  })
  const run = runIndex(simulate(scenario).trace, scenario)
  const hostsAtMs = (ms) => hostsAt(momentOfRecord(run, run.trace.ordinalAt(ms)))
  expect(taskBarsOf(run).map(({ ranges }) => ranges[0].from)).toEqual([0, 2, 4, 6, 8, 10])
  expect(hostsAtMs(9000)).toEqual([{ id: 'node', cpus: 4, mem: 4096 }])
  expect(hostsAtMs(40_000)).toEqual([{ id: 'node', cpus: 16, mem: 8192 }])
})
