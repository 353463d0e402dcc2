import { expect, it } from 'vitest'
import { runCluster } from '../records.fixture.ts'

it('marks all former ids of an agent unreachable, also if three masters each gave it the id S0', () => {
  const failoverWithNewAgent = (atMs: number) => [
    { atMs, do: 'crashMaster' },
    { atMs, do: 'crashAgent', agent: 'a1' },
    { atMs: atMs + 11_000, do: 'restartMaster' },
    { atMs: atMs + 12_000, do: 'restartAgent', agent: 'a1', newId: true },
  ]
  const actions = [5000, 20_000, 35_000].flatMap(failoverWithNewAgent)
  const records = runCluster({ frameworks: [], actions, untilMs: 650_000 })
  const marked = records.flatMap((record) => (record.type === 'state' && record.to === 'unreachable' ? record.of : []))
  expect(marked).toEqual(['master/agent:a1', 'master/agent:a1~S0', 'master/agent:a1~S0~3'])
})
