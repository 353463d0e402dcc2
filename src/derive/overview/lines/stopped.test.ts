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
