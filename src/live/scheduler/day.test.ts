// @module-tag long
import { expect, it } from 'vitest'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { type Loose, TestCluster } from '../cluster.fixture.ts'
import { MAX_ADDED_CHARACTERS } from '../sessionDocument.ts'
import { Session } from '../session.ts'
import { Scheduler } from './scheduler.fixture.ts'

const HOUR_MS = 3_600_000
/** Only a soak run has the whole day; otherwise the growth in the last hour is extrapolated. */
const HOURS = process.env['SOAK'] ? 24 : 2

it(`${HOURS} h with an idle scheduler fit into a session, and are replayed`, { timeout: 1_200_000 }, () => {
  const live = new TestCluster(DCOS_CLUSTER)
  const { session } = live.cluster
  const scheduler = new Scheduler(live)
  const statuses = []
  let lengthBefore = 0
  while (session.now < HOURS * HOUR_MS) {
    if (session.now <= (HOURS - 1) * HOUR_MS && session.now + 1000 > (HOURS - 1) * HOUR_MS)
      lengthBefore = JSON.stringify(live.json('GET', '/live')).length
    session.advance(session.now + 1000)
    for (const { id } of scheduler.newEvents('OFFERS').flatMap(({ offers }) => offers.offers))
      statuses.push(scheduler.call('DECLINE', { offer_ids: [id] }).status)
  }
  expect(statuses.length).toBeGreaterThan((68_000 * HOURS) / 24)
  expect(new Set(statuses)).toEqual(new Set([202]))
  expect(live.ask('GET', '/live/ready').status).toBe(200)
  const text = JSON.stringify(live.json('GET', '/live'))
  expect(text.length + (24 - HOURS) * (text.length - lengthBefore)).toBeLessThan(MAX_ADDED_CHARACTERS / 2)

  const replay = (Session.of(JSON.parse(text)) as Loose).value as Session
  replay.advance(session.now)
  expect(replay.records).toBe(session.records)
  // A resumed session runs the document that its changes give, so it need not be replayed as well.
  const { startScenario: start, changes } = JSON.parse(JSON.stringify(live.cluster.saved))
  const resumed = (Session.of(start, changes) as Loose).value as Session
  expect(JSON.stringify({ ...resumed.document(), untilMs: session.now })).toBe(text)
})
