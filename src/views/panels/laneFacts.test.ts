import { expect, it } from 'vitest'
import { cluster, read, submit } from '#narration/chapters/chapters.fixture.ts'
import { laneFacts } from './laneFacts.ts'

it('counts a task once that a new master has never heard of', { tags: 'long' }, () => {
  const actions = [
    submit(2000, { id: '/api', instances: 2, constraints: [['hostname', 'IS', 'agent-1']] }),
    { atMs: 20_000, do: 'crashMaster' },
    { atMs: 25_000, do: 'crashAgent', agent: 'agent-1' },
    { atMs: 40_000, do: 'restartMaster' },
  ]
  const run = read(cluster(actions, 660_000))
  expect(laneFacts(run, run.end)).toMatchObject({ runningTasks: 2, outOfContact: 2, agentsDown: 1 })
})

it('counts the agents that are cut off beside those that are down', () => {
  const cut = (agent: string) => ({ atMs: 3000, do: 'cutLink', between: ['master', agent] })
  const run = read(cluster([cut('agent-1'), cut('agent-2'), { atMs: 4000, do: 'powerOff', agent: 'agent-1' }], 5000))
  expect(laneFacts(run, run.trace.ordinalAt(3500))).toMatchObject({ agentsDown: 0, agentsCutOff: 2 })
  expect(laneFacts(run, run.end)).toMatchObject({ agentsDown: 1, agentsCutOff: 1 })
})

it('counts a task whose status update is lost', () => {
  const actions = [
    { atMs: 9000, do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' },
    submit(10_000, { id: '/api', instances: 1, constraints: [['hostname', 'IS', 'agent-1']] }),
  ]
  const run = read(cluster(actions, 30_000))
  const counts = [10_000, 15_000, 30_000].map((ms) => laneFacts(run, run.trace.ordinalAt(ms)))
  expect(counts.map(({ runningTasks }) => runningTasks)).toEqual([0, 1, 1])
  expect(counts.map(({ unreported }) => unreported)).toEqual([0, 1, 0])
})
