// @module-tag long
import { describe, expect, it } from 'vitest'
import { parseScenario } from '#model/scenario/parse.ts'
import { Cluster } from '../cluster.ts'
import { type Loose, SMALL, TestCluster } from '../cluster.fixture.ts'
import { INFO, Scheduler, URL } from './scheduler.fixture.ts'

const BARE = { ...SMALL, frameworks: [] }
const frameworks = (live: TestCluster) => live.json<Loose>('GET', '/frameworks').frameworks
const jump = (live: TestCluster, advanceMs: number) => live.ask('POST', '/live/clock', { advanceMs })

/** Declines each offer on its own for a span of virtual time. */
function idle(live: TestCluster, scheduler: Scheduler, seconds: number): void {
  for (let second = 0; second < seconds; second += 1) {
    jump(live, 1000)
    for (const { id } of scheduler.newEvents('OFFERS').flatMap(({ offers }) => offers.offers))
      expect(scheduler.call('DECLINE', { offer_ids: [id] }).status).toBe(202)
  }
}

describe('two frameworks with one name', () => {
  function two() {
    const live = new TestCluster(BARE)
    const first = new Scheduler(live)
    first.leave()
    return { live, first, second: new Scheduler(live) }
  }

  it('are torn down one at a time', () => {
    const { live, first, second } = two()
    const teardown = { type: 'TEARDOWN', teardown: { framework_id: first.id } }
    expect(live.ask('POST', '/api/v1', teardown).status).toBe(200)
    expect(frameworks(live)).toMatchObject([{ id: second.id.value, connected: true }])
    expect([first.call('REVIVE').status, second.call('REVIVE').status]).toEqual([400, 202])
  })

  it('both send calls after the first has returned', () => {
    const { live, first, second } = two()
    const again = new Scheduler(live, INFO, first.id)
    expect([again.call('REVIVE').status, second.call('REVIVE').status]).toEqual([202, 202])
    again.leave()
    expect(frameworks(live)).toMatchObject([{ connected: false }, { connected: true }])
  })

  it('share an id in the scenario if the first was removed', () => {
    const live = new TestCluster(BARE)
    for (let i = 0; i < 3; i += 1) new Scheduler(live, { ...INFO, failover_timeout: 0 }).leave()
    expect(live.json<Loose>('GET', '/live').frameworks.length).toBeLessThan(3)
  })
})

it("a scheduler's stream ends with the master while the clock is paused", () => {
  const live = new TestCluster(BARE)
  const scheduler = new Scheduler(live)
  live.ask('POST', '/live/clock', { paused: true })
  live.ask('POST', '/live/actions', { do: 'crashMaster' })
  live.wait(25)
  expect(scheduler.isClosed).toBe(true)
})

describe('a session with an idle scheduler', () => {
  it('grows by a few characters per call, and its document has every call', () => {
    const live = new TestCluster(BARE)
    const performed: object[] = []
    live.cluster.session.onAction = (action) => void performed.push(action)
    const scheduler = new Scheduler(live)
    const measure = () => [JSON.stringify(live.json('GET', '/live')).length, performed.length]
    idle(live, scheduler, 700)
    const [size, calls] = measure()
    idle(live, scheduler, 300)
    const [laterSize, laterCalls] = measure()
    // 68,000 calls a day must fit into 2 MB.
    expect((laterSize - size) / (laterCalls - calls)).toBeLessThan(12)
    const parsed = parseScenario(JSON.stringify(live.json('GET', '/live')))
    expect(JSON.stringify(parsed.ok && parsed.value.actions)).toBe(JSON.stringify(performed))
  })
})

describe('a full session', () => {
  it('refuses calls with 507, says so, and still notices that a scheduler leaves', () => {
    const live = new TestCluster(BARE)
    const page = live.listen('GET', '/live/events')
    const scheduler = new Scheduler(live)
    const send = (length: number) =>
      scheduler.call('MESSAGE', { agent_id: { value: 'a' }, executor_id: { value: 'e' }, data: 'x'.repeat(length) })
    expect([send(2_100_000).status, live.ask('GET', '/live/ready').status]).toEqual([507, 200])
    expect(send(1_999_000).status).toBe(202)
    expect(Array.from({ length: 5 }, () => send(100).status).at(-1)).toBe(507)
    expect(live.ask('GET', '/live/ready')).toMatchObject({ status: 503, json: { ready: false, full: true } })
    expect(live.ask('POST', URL, { type: 'SUBSCRIBE', subscribe: { framework_info: INFO } }).status).toBe(507)
    live.wait(1000)
    expect(page.text()).toContain('"full":true')
    scheduler.leave()
    expect(frameworks(live)).toMatchObject([{ connected: false, offers: [] }])
    live.ask('POST', '/live/reset')
    expect(live.ask('GET', '/live/ready').status).toBe(200)
  })
})

describe('a resumed session', () => {
  it('has the same time and tasks; its scheduler is disconnected and can subscribe again', () => {
    const live = new TestCluster()
    const scheduler = new Scheduler(live)
    live.wait(7000)
    scheduler.launch('sleep 9999')
    live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 9999', cpus: 0.1, mem: 32 })
    idle(live, scheduler, 700)
    const made = Cluster.resume(JSON.parse(JSON.stringify(live.cluster.saved)))
    const cluster = (made as Loose).value as Cluster
    expect([cluster.session.now, cluster.session.records]).toEqual([
      live.cluster.session.now,
      live.cluster.session.records,
    ])
    expect(cluster.session.document()).toEqual(live.cluster.session.document())

    const resumed = new TestCluster(cluster)
    expect(resumed.json('GET', '/tasks')).toEqual(live.json('GET', '/tasks'))
    expect(frameworks(resumed)).toMatchObject([{ connected: true }, { connected: false }])
    const again = new Scheduler(resumed, INFO, scheduler.id)
    expect(again.id).toEqual(scheduler.id)
    idle(resumed, again, 10)
    expect(frameworks(resumed)[1]).toMatchObject({ connected: true, tasks: [{ name: 'one' }] })
  })
})
