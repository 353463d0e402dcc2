import { beforeEach, describe, expect, it } from 'vitest'
import { type Loose, TestCluster } from '../cluster.fixture.ts'

const WEB = { id: '/web', cmd: 'sleep 9999', cpus: 0.1, mem: 32, instances: 2 }
let live: TestCluster
const get = (path: string) => live.json<Loose>('GET', path)
const jump = (advanceMs: number) => live.ask('POST', '/live/clock', { advanceMs })

beforeEach(() => {
  live = new TestCluster()
})

describe("Marathon's answers", () => {
  it('name a leader that answers', () => {
    expect(get('/v2/leader')).toEqual({ leader: '127.0.0.1:4173' })
    expect(get('/v2/info')).toMatchObject({
      leader: '127.0.0.1:4173',
      marathon_config: { mesos_leader_ui_url: 'http://127.0.0.1:4173/', executor: '//cmd', mesos_user: null },
    })
  })

  it('keep empty groups and their dependencies until they are deleted', () => {
    expect(live.ask('POST', '/v2/groups', { id: '/db' }).status).toBe(201)
    expect(live.ask('POST', '/v2/groups', { id: '/shop/eu', dependencies: ['/db'] }).status).toBe(201)
    expect(get('/v2/groups/shop')).toMatchObject({ groups: [{ id: '/shop/eu', apps: [], dependencies: ['/db'] }] })
    expect(live.ask('DELETE', '/v2/groups/shop').status).toBe(200)
    expect(get('/v2/groups').groups).toMatchObject([{ id: '/db' }])
  })

  it('find a version in any time zone, and refuse an invalid one', () => {
    const { version } = live.json<Loose>('POST', '/v2/apps', WEB)
    const status = (text: string) => live.ask('GET', `/v2/apps/web/versions/${text}`).status
    const asked = [version.replace('Z', '+00:00'), version.replace('T00', 'T02').replace('Z', '+02:00')]
    expect([...asked, '2020-01-01T00:00Z', 'bad', '2020-01-01'].map(status)).toEqual([200, 200, 404, 422, 422])
  })

  it('have statistics of the tasks by version', () => {
    live.ask('POST', '/v2/apps', WEB)
    jump(100_000)
    live.ask('PUT', '/v2/apps/web', { instances: 3 })
    jump(20_000)
    const { taskStats } = get('/v2/apps/web?embed=app.taskStats').app
    expect(Object.keys(taskStats)).toEqual(['totalSummary', 'startedAfterLastScaling', 'withLatestConfig'])
    expect(taskStats.totalSummary.stats.counts).toEqual({ staged: 0, running: 3, healthy: 0, unhealthy: 0 })
    expect(taskStats.totalSummary.stats.lifeTime.medianSeconds).toBeGreaterThan(110)
    expect(taskStats.startedAfterLastScaling.stats.lifeTime.averageSeconds).toBeLessThan(20)
    expect(get('/v2/apps/web').app.taskStats).toBeUndefined()
  })
})

describe("Marathon's event stream", () => {
  const crash = { do: 'crashScheduler', framework: 'marathon' }
  const restart = { do: 'restartScheduler', framework: 'marathon' }

  it('ends with a reset', () => {
    const stream = live.listen('GET', '/v2/events')
    live.ask('POST', '/live/reset')
    expect(stream.isClosed()).toBe(true)
  })

  it('ends when Marathon crashes, and a new one misses nothing after the restart', () => {
    const stream = live.listen('GET', '/v2/events')
    live.ask('POST', '/live/actions', crash)
    expect([live.ask('GET', '/ping').status, stream.isClosed()]).toEqual([503, true])
    jump(1500)
    live.ask('POST', '/live/actions', restart)
    live.cluster.session.advanceUntil(() => live.ask('GET', '/v2/apps').status === 200, 60_000)
    const next = live.listen('GET', '/v2/events')
    live.ask('POST', '/v2/apps', WEB)
    jump(10_000)
    expect([next.isClosed(), live.ask('GET', '/ping').status]).toEqual([false, 200])
    expect(next.text()).toContain('event: api_post_event')
  })

  it('ends even if Marathon leads again before the next tick', () => {
    const stream = live.listen('GET', '/v2/events')
    const { session } = live.cluster
    for (const action of [crash, restart]) {
      session.perform(action)
      session.advance(session.now + 5000)
    }
    expect([stream.isClosed(), live.ask('GET', '/v2/apps').status]).toEqual([true, 200])
  })
})
