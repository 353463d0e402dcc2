// @module-tag long
import { DOCKER } from '#narration/result/interrupted.fixture.ts'
import { range } from 'd3'
import { it } from 'vitest'
import { APPS } from './busyRun.fixture.ts'
import { expectTimelyUpdates, recordedRun } from './recordedRun.fixture.ts'

it.each(range(1, 6))('no health result passes through a master that has crashed %i ms after the last start', (ms) => {
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 0, intervalSeconds: 5 }]
  const app = { ...APPS.web, constraints: [], ...DOCKER, healthChecks, instances: 6 }
  const submit = { atMs: 10_000, do: 'submitApp', framework: 'marathon', app }
  const agents = [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
  const plain = { version: 1, untilMs: 60_000, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }] }
  const { records } = recordedRun({ ...plain, actions: [submit] })
  const isStart = (one) => one.type === 'sent' && one.step === 11 && one.body.update.status.healthy === undefined
  const atMs = records.findLast(isStart).at + ms
  const outage = [
    { atMs, do: 'crashMaster' },
    { atMs: atMs + 800, do: 'restartMaster' },
  ]
  expectTimelyUpdates(recordedRun({ ...plain, actions: [submit, ...outage] }))
})
