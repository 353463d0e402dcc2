import { expect, it } from 'vitest'
import { FOREVER, runMarathon, submit } from './marathon.fixture.ts'

const CHECK = { portIndex: 0, gracePeriodSeconds: 30, intervalSeconds: 10, timeoutSeconds: 2 }

it('restores the result of Mesos’ check after a restart of Marathon', () => {
  const healthChecks = ['MESOS_HTTP', 'TCP'].map((protocol) => ({ protocol, ...CHECK }))
  const run = runMarathon({
    actions: [
      submit(2000, { id: '/web', ...FOREVER, healthChecks }),
      { atMs: 45_000, do: 'crashMaster' },
      { atMs: 50_000, do: 'restartMaster' },
    ],
    untilMs: 120_000,
  })
  expect(run.app('/web', 120_000)).toMatchObject({ healthy: 1, serving: 1 })
})

it('gives up the kill of an unhealthy instance that becomes unreachable', () => {
  const unreachableStrategy = { inactiveAfterSeconds: 600, expungeAfterSeconds: 900 }
  const run = runMarathon({
    actions: [
      submit(2000, { id: '/web', ...FOREVER, healthChecks: [CHECK], unreachableStrategy }),
      { atMs: 30_000, do: 'cutLink', between: ['master', 'agent-1'] },
      { atMs: 30_000, do: 'cutLink', between: ['marathon', 'agent-1'] },
    ],
    untilMs: 400_000,
  })
  expect(run.times('killTask').at(-1)).toBeLessThan(110_000)
  expect(run.app('/web', 400_000).tasks).toMatchObject([{ condition: 'Unreachable' }])
})
