import { expect, it } from 'vitest'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { checkKnownTo } from './checks.ts'
import { historyOf } from './history.ts'

it('has Marathon, not the master, await a Mesos health check, until its result has reached Marathon', () => {
  const healthChecks = [{ protocol: 'MESOS_HTTP', portIndex: 0, delaySeconds: 5 }]
  const run = read(cluster([submit(3000, { id: '/web', portDefinitions: [{ port: 0 }], healthChecks })], 20_000))
  const [task] = historyOf(run).tasks
  const knownAt = (ordinal) => ['master', 'scheduler'].map((role) => checkKnownTo(role, run.trace, task, ordinal))
  const passed = task.steps.find(({ state }) => state === 'running').ordinal
  expect(knownAt(passed - 1)).toEqual([null, 'unchecked'])
  expect(knownAt(passed)).toEqual(['healthy', 'unchecked'])
  expect(knownAt(run.end)).toEqual(['healthy', 'healthy'])
})
