import { expect, it } from 'vitest'
import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { tell } from '../story.fixture.ts'

it('a process is launched with a port that is reserved for the role of its scheduler', () => {
  const cluster = bcsCluster({ checkPhaseMs: 4000 })
  const story = tell({
    ...cluster,
    agents: [{ ...cluster.agents[0], resources: 'cpus:4;mem:4096;disk:1024;ports(games):[31000-31009]' }],
    frameworks: [{ id: 'bcs', kind: 'bcs', roles: ['games'] }],
    actions: [{ atMs: 4000, do: 'submitProcess', framework: 'bcs', process: gameProcess() }],
    untilMs: 10_000,
  })
  expect(story.seen('scheduler').map(([, state]) => state)).toEqual(['TASK_STARTING'])
})
