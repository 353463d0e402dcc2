import { expect, it } from 'vitest'
import { SMALL, TestCluster } from '#live/cluster.fixture.ts'
import { Scheduler } from '#live/scheduler/scheduler.fixture.ts'
import { overviewOfRun } from './overview.fixture.ts'

it('tells a live session with an outside scheduler beside Marathon', () => {
  const live = new TestCluster(SMALL)
  const scheduler = new Scheduler(live)
  live.wait(2000)
  scheduler.launch('sleep 1000')
  for (let k = 0; k < 3; k += 1) {
    live.wait(500)
    scheduler.acknowledgeAll()
  }
  for (const { id } of scheduler.events('OFFERS').flatMap(({ offers }) => offers.offers))
    scheduler.call('DECLINE', { offer_ids: [id], filters: { refuse_seconds: 100 } })
  live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 1000' })
  live.wait(3000)

  const { session } = live.cluster
  const { chapters } = overviewOfRun({ ...session.document(), untilMs: session.now })
  const titles = chapters.map(({ title }) => title)
  expect(chapters.filter(({ kind }) => kind === 'launch').map(({ subject, outcome }) => [subject, outcome])).toEqual([
    ['my-framework', 'running'],
    ['/web', 'running'],
  ])
  expect(titles.filter((title) => title === 'my-framework calls ACKNOWLEDGE')).toHaveLength(1)
  const { order } = chapters.find(({ title }) => /^Marathon .* and starts \/web/.test(title))
  expect(order.map(({ framework }) => framework)).toEqual(['marathon', 'my-framework'])
})
