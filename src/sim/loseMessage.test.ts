import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { actionOf, BATCH, linesOf } from './actions.fixture.ts'

describe.each([
  ['before the message is sent', 0],
  ['while the message is in flight', 100],
])('loseMessage %s', (_when, atMs) => {
  const slow: ScenarioDocument = { ...BATCH, network: { latencyMs: 500 } }
  const run = (keys: object) => linesOf(slow, [actionOf(atMs, 'loseMessage', { message: 'driver:f#1', ...keys })])

  it('loses that message and no other', () => {
    const lines = run({ name: 'SUBSCRIBE', to: 'master' })
    expect(lines.filter((line) => / -x /.test(line))).toEqual([expect.stringContaining('driver:f -x master SUBSCRIBE')])
    expect(lines.filter((line) => line.startsWith('500 ms driver:f >> master'))).toEqual([])
  })

  it.each([{ name: 'ACCEPT' }, { to: 'a' }])('loses nothing if it expects %o', (keys) => {
    expect(run(keys).filter((line) => !line.includes(' action loseMessage'))).toEqual(linesOf(slow))
  })
})
