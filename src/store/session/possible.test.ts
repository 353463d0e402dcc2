import { act, cluster, read } from '#narration/chapters/chapters.fixture.ts'
import { expect, it } from 'vitest'
import { clusterStatusAt, noEffectReason } from './possible.ts'

it('allows a restart of a Marathon that has exited and waits for its supervisor', () => {
  const failover = [
    { atMs: 20_000, do: 'crashMaster' },
    { atMs: 21_000, do: 'restartMaster' },
  ]
  const refusals = (actions, times) => {
    const { trace, scenario } = read(cluster(actions))
    const status = (at) => clusterStatusAt({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
    return times.map((at) => noEffectReason({ do: 'restartScheduler', framework: 'marathon' }, status(at)))
  }
  expect(refusals(failover, [25_000, 35_000, 40_000, 60_000])).toEqual(['isUp', null, null, 'isUp'])
  expect(refusals([...failover, act(35_000, 'restartScheduler')], [40_000])).toEqual(['isUp'])
})
