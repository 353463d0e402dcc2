import { expect, it } from 'vitest'
import { cluster, read, submit } from '../overview/chapters.fixture.ts'
import { laneFacts } from './laneFacts.ts'

it('counts a task once that a new master has never heard of', () => {
  const actions = [
    submit(2000, { id: '/api', instances: 2, constraints: [['hostname', 'IS', 'agent-1']] }),
    { atMs: 20_000, do: 'crashMaster' },
    { atMs: 25_000, do: 'crashAgent', agent: 'agent-1' },
    { atMs: 40_000, do: 'restartMaster' },
  ]
  const run = read(cluster(actions, 660_000))
  expect(laneFacts(run, run.end)).toMatchObject({ runningTasks: 2, outOfContact: 2, agentsDown: 1 })
})
