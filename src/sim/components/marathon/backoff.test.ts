import { describe, expect, it } from 'vitest'
import { parseApp } from '#model/marathon/answer.ts'
import { addDelay, cleanDelays, delayedUntil, isDelayed } from './backoff.ts'
import type { MarathonData } from './data.ts'
import type { RunSpec } from './store.ts'
import { submit, runMarathon } from './marathon.fixture.ts'

function aSpec(keys: object = {}): RunSpec {
  const app = parseApp({ id: '/a', cmd: 'exit 1', ...keys })
  if (!app.ok) throw new Error(JSON.stringify(app.error.body))
  return { app: app.value, version: 1, lastScalingAt: 1, configVersion: 1 }
}

function noDelays(): MarathonData {
  return { delays: new Map() } as unknown as MarathonData
}

/** Delays in seconds, truncated to three decimals. */
function sequence(spec: RunSpec, length: number): readonly number[] {
  const data = noDelays()
  return Array.from({ length }, () => {
    addDelay(data, spec, 0)
    const [delay] = data.delays.values()
    return Math.round((delay?.delayNs ?? 0) / 1e6) / 1000
  })
}

/** docs/reference/marathon.md#backoff */
describe('launch backoff', () => {
  it('grows with the default settings', () => {
    expect(sequence(aSpec(), 10)).toEqual([1, 1.15, 1.323, 1.521, 1.749, 2.011, 2.313, 2.66, 3.059, 3.518])
  })

  it('reaches its maximum at the 42nd failure, after 2347 s in total', () => {
    const delays = sequence(aSpec(), 43)
    expect(delays[40]).toBeCloseTo(267.9, 1)
    expect(delays[41]).toBe(300)
    expect(delays[42]).toBe(300)
    expect(Math.round(delays.slice(0, 42).reduce((a, b) => a + b, 0))).toBe(2347)
  })

  it('uses factor and maximum of the app', () => {
    const spec = aSpec({ backoffSeconds: 3, backoffFactor: 2, maxLaunchDelaySeconds: 60 })
    expect(sequence(spec, 7)).toEqual([3, 6, 12, 24, 48, 60, 60])
  })

  it('allows a launch from the end of the delay, in whole ms', () => {
    const data = noDelays()
    const spec = aSpec()
    expect(delayedUntil(data, spec)).toBeNull()
    addDelay(data, spec, 500)
    addDelay(data, spec, 500)
    addDelay(data, spec, 500)
    expect(delayedUntil(data, spec)).toBe(500 + 1323)
    expect(isDelayed(data, spec, 1822)).toBe(true)
    expect(isDelayed(data, spec, 1823)).toBe(false)
  })

  it('is removed when the maximum has passed since the last launch', () => {
    const data = noDelays()
    addDelay(data, aSpec(), 0)
    expect(cleanDelays(data, 300_000)).toEqual([])
    expect(cleanDelays(data, 300_001)).toEqual(['/a'])
    expect(data.delays.size).toBe(0)
  })
})

/** Worked timelines T3 and T4 of docs/reference/marathon.md#timelines. */
describe('an app that fails immediately', () => {
  const crash = { id: '/crash', cmd: 'exit 1', cpus: 1, mem: 128 }

  it('is launched again with the next incarnation, after backoff and the 5 s until REVIVE', () => {
    const run = runMarathon({ actions: [submit(7000, crash)], untilMs: 30_000 })
    const launches = run.changes('marathon/instance:crash').filter(({ to }) => to === 'Provisioned')
    const [first = 0, ...others] = launches.map(({ at }) => at)
    const waits = others.map((at, n) => at - (n === 0 ? first : (others[n - 1] ?? 0)))
    expect(others.length).toBeGreaterThanOrEqual(3)
    expect(waits.every((wait) => wait >= 1000 && wait < 6200)).toBe(true)
    expect(run.tasks('crash').map((id) => id.slice(-7))).toEqual(
      launches.map((_, n) => `_app.${n + 1}`.padStart(7, '.')),
    )
    expect(new Set(run.changes('marathon/instance:crash').map(({ of }) => of)).size).toBe(1)
  })

  it('has a backoff also if it ends successfully', () => {
    const run = runMarathon({ actions: [submit(7000, { ...crash, cmd: 'exit 0' })], untilMs: 12_000 })
    expect(run.changes('marathon/launcher:/crash').map(({ to }) => to)).toContain('backingOff')
    const ended = run.changes('marathon/instance:crash').find(({ to }) => to === 'Finished')
    expect(run.app('/crash', ended?.at ?? 0)).toMatchObject({
      status: 'Delayed',
      delayUntilMs: (ended?.at ?? 0) + 1000,
    })
  })

  it('has one backoff for all instances', () => {
    const run = runMarathon({
      actions: [
        submit(7000, { ...crash, backoffSeconds: 40 }),
        { atMs: 12_000, do: 'scaleApp', framework: 'marathon', app: '/crash', instances: 2 },
      ],
      untilMs: 40_000,
    })
    expect(run.lives('crash')).toEqual(['Scheduled Provisioned Starting Running Failed', 'Scheduled'])
  })

  it('is launched at once after its delay is deleted with 204; 404 if nothing is queued', () => {
    const reset = (atMs: number, app: string) => ({ atMs, do: 'resetDelay', framework: 'marathon', app }) as const
    const run = runMarathon({
      actions: [submit(7000, { ...crash, backoffSeconds: 300 }), reset(16_000, '/crash'), reset(16_500, '/nobody')],
      untilMs: 20_000,
    })
    expect(run.sent('204')).toHaveLength(1)
    expect(run.sent('404').map(({ body }) => body)).toEqual([
      {
        request: 'DELETE /v2/queue/nobody/delay',
        body: { message: 'Application /nobody not found in tasks queue.' },
      },
    ])
    expect(run.lives('crash')[0]).toMatch(/Failed Provisioned/)
  })
})

describe('a launch delay that has ended', () => {
  function scaleAfterFailure(cpus: number, agents?: readonly { id: string; resources: string }[]) {
    const run = runMarathon({
      agents,
      actions: [
        submit(1000, { id: '/web', cmd: './web', cpus, mem: 32 }),
        { atMs: 30_000, do: 'failTask', task: '/web' },
        { atMs: 90_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 6 },
      ],
      untilMs: 110_000,
    })
    const launches = run.changes('marathon/instance:web').filter(({ to, at }) => to === 'Provisioned' && at > 90_000)
    return { run, launchTimes: launches.map(({ at }) => at) }
  }

  it('lets Marathon fill an offer', () => {
    const { run, launchTimes } = scaleAfterFailure(0.1)
    expect(launchTimes).toEqual(Array(5).fill(launchTimes[0]))
    expect(launchTimes[0]).toBeLessThan(91_000)
    expect(run.times('ACCEPT').filter((at) => at > 90_000)).toHaveLength(1)
  })

  it('lets Marathon use all offers of a message', () => {
    const agents = ['a', 'b', 'c'].map((id) => ({ id, resources: 'cpus:2;mem:4096;ports:[31000-31100]' }))
    const { launchTimes } = scaleAfterFailure(1, agents)
    expect(launchTimes).toEqual(Array(5).fill(launchTimes[0]))
  })

  it('starts again with the launch, for the instances that did not fit', () => {
    const { run, launchTimes } = scaleAfterFailure(1)
    expect(launchTimes).toHaveLength(3)
    expect(run.app('/web', launchTimes[0])).toMatchObject({ delayUntilMs: launchTimes[0] + 1000 })
  })
})
