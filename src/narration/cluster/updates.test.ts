import { expect, it } from 'vitest'
import { runOf } from '#views/diagram/diagram.fixture.ts'
import { act, cluster, submit } from '../chapters/chapters.fixture.ts'
import { overdueUpdates } from './updates.ts'

function overdue(actions, times) {
  const document = cluster([submit(2000, { id: '/web', cmd: 'sleep 10' }), ...actions], 40_000)
  const { trace, scenario } = runOf({ ...document, agents: [{ ...document.agents[0], count: 1 }] })
  return times.map((at) => overdueUpdates({ trace, scenario, ordinal: trace.ordinalAt(at), at }, 'agent-1'))
}

const link = (atMs, what) => ({ atMs, do: what, between: ['master', 'agent-1'] })

it('counts no update of an ordinary launch', () => {
  const times = Array.from({ length: 2000 }, (_, k) => k * 10)
  expect(new Set(overdue([], times))).toEqual(new Set([0]))
})

it('counts an update until it is acknowledged', () => {
  expect(overdue([link(9000, 'cutLink'), link(22_000, 'healLink')], [10_000, 20_000, 39_000])).toEqual([0, 1, 0])
})

it('counts none of an agent that is down', () => {
  const crash = { atMs: 21_000, do: 'crashAgent', agent: 'agent-1' }
  expect(overdue([act(9000, 'crashScheduler'), crash], [20_000, 25_000])).toEqual([1, 0])
})
