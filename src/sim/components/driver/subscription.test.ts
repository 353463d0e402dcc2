import { expect, it } from 'vitest'
import { makeRng } from '#base/rng.ts'
import { CONNECTION_EFFECTS } from './subscription.ts'

it('time passes between retries of SUBSCRIBE, also with a failover timeout of 5 ms', () => {
  const waits: number[] = []
  const data = { info: { failoverTimeout: 0.005 }, backoffMs: 2000 }
  const api = {
    data,
    rng: makeRng(1, 'driver'),
    send: () => undefined,
    startTimer: (_: string, ms: number) => waits.push(ms),
  }
  for (let n = 0; n < 20; n += 1) CONNECTION_EFFECTS.subscribe(api as never) // -- a stub of what the effect reads
  expect(Math.max(...waits)).toBe(1)
})
