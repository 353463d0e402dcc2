import { expect, it } from 'vitest'
import { act, cluster, read, submit } from '../chapters.fixture.ts'

it('times a deletion from its request, also if an outage has divided it into chapters', () => {
  const actions = [
    submit(2000, { id: '/web', cmd: "trap '' TERM; sleep 9000", taskKillGracePeriodSeconds: 100 }),
    act(30_000, 'destroyApp', { app: '/web' }),
    act(45_000, 'crashScheduler', {}),
    act(70_000, 'restartScheduler', {}),
  ]
  const last = read(cluster(actions, 150_000)).of('/web').at(-1)
  expect(last).toMatchObject({ title: '/web is gone', remark: 'took 100 s' })
})

it('does not count an instance that is slow to stop in the result of a scale-down', () => {
  const actions = [
    submit(2000, { id: '/web', instances: 2, cmd: "trap '' TERM; sleep 9000" }),
    act(20_000, 'scaleApp', { app: '/web', instances: 1 }),
  ]
  expect(read(cluster(actions, 26_000)).of('/web').at(-1).result).toBe('1 kept; kill sent for 1')
})
