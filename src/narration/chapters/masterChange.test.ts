import { expect, it } from 'vitest'
import { act, cluster, read, submit } from './chapters.fixture.ts'

/** Marathon exits at 30 s, when the ZooKeeper session of the crashed master expires, and is restarted at 45 s. */
const failover = (backAtMs, ...actions) =>
  read(
    cluster(
      [{ atMs: 20_000, do: 'crashMaster' }, { atMs: backAtMs, do: 'restartMaster' }, ...actions].sort(
        (a, b) => a.atMs - b.atMs,
      ),
    ),
  )
const waits = ({ of }) => of('/web').flatMap(({ why, fromMs }) => (why ? `${why} ${Math.floor(fromMs / 1000)}` : []))

it('tells that Marathon exits in the chapter of the newest action on the master', () => {
  const sentence = 'Marathon exits on purpose because the previous leader is gone'
  const told = (run) => run.of('master').map(({ title }) => title.includes(sentence))
  expect(told(failover(21_000))).toEqual([false, true])
  expect(told(failover(50_000))).toEqual([true, false])
})

it('plays a restart of the master until Marathon is connected again', () => {
  const { of, settled, overview, trace } = failover(21_000)
  expect(settled(of('master')[1]).title).toMatch(/Marathon is connected again\.$/)
  const end = overview.settledAt(of('master')[1].id)
  expect([trace.machineAt(end), trace.oldStateAt(end)]).toEqual(['marathon', 'leading.starting'])
})

it('says why a request fails while Marathon waits for its restart', () => {
  const [chapter] = failover(21_000, submit(35_000, { id: '/web' })).of('/web')
  expect(chapter.outcome).toBe('refused')
  expect(chapter.title).toMatch(/exited when the leading master changed/)
})

it('blames the master while none leads, and then Marathon', () => {
  const late = submit(22_000, { id: '/web' })
  expect(waits(failover(37_000, late))).toEqual(['MasterGone 22', 'SchedulerGone 37'])
  const crashed = failover(60_000, late, act(35_000, 'crashScheduler'))
  expect(waits(crashed)).toEqual(['MasterGone 22', 'SchedulerGone 35'])
})

it('does not call a running app waiting', () => {
  expect(waits(failover(21_000, submit(2000, { id: '/web' })))).toEqual([])
})
