import { describe, expect, it } from 'vitest'
import { FOREVER, runMarathon, submit } from './marathon.fixture.ts'

describe('an app whose health check names no port', () => {
  it.each(['MESOS_HTTP', 'HTTP', 'TCP'])('keeps its instance when it is scaled (%s)', (protocol) => {
    const run = runMarathon({
      actions: [
        submit(2000, { id: '/web', ...FOREVER, healthChecks: [{ protocol }] }),
        { atMs: 80_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 2 },
      ],
      untilMs: 160_000,
    })
    expect(run.tasks('web')).toHaveLength(2)
    expect(run.sent('killTask')).toEqual([])
  })
})
