import { describe, expect, it } from 'vitest'
import { TestCluster } from './cluster.fixture.ts'
import { refuseForeignRequest, hostNames } from './guard.ts'

describe('/live', () => {
  it('is ready when every component runs', () => {
    const live = new TestCluster()
    expect(live.ask('GET', '/live/ready')).toMatchObject({ status: 200, json: { ready: true } })
    live.ask('POST', '/live/actions', { do: 'crashMaster' })
    live.wait(100)
    expect(live.ask('GET', '/live/ready').status).toBe(503)
  })

  it('has no Marathon between a change of the master and the restart by its supervisor', () => {
    const live = new TestCluster()
    live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 1000' })
    live.wait(5000)
    live.ask('POST', '/live/actions', [{ do: 'crashMaster' }, { do: 'restartMaster' }])
    const statusAfter = (ms: number) => (
      live.wait(ms),
      ['/v2/apps', '/live/ready'].map((url) => live.ask('GET', url).status)
    )
    expect([9000, 2000, 13_000, 3000].map(statusAfter)).toEqual([
      [200, 503],
      [503, 503],
      [503, 503],
      [200, 200],
    ])
    expect(live.json('GET', '/v2/apps/web')).toMatchObject({ app: { tasksRunning: 1 } })
  })

  it('performs actions immediately, and returns the reason if one is refused', () => {
    const live = new TestCluster()
    const { atMs } = live.json<{ atMs: number }>('POST', '/live/actions', { do: 'crashAgent', agent: 'node-1' })
    expect(atMs).toBeGreaterThan(0)
    expect(live.ask('POST', '/live/actions', { do: 'crashAgent', agent: 'node-9' })).toMatchObject({
      status: 422,
      json: { message: '/agent: there is no agent "node-9"' },
    })
    const list = [{ do: 'restartAgent', agent: 'node-1' }, { do: 'restartMaster' }]
    expect(live.ask('POST', '/live/actions', list)).toMatchObject({ status: 422, json: { done: [{}] } })
    expect(live.json<{ actions: object[] }>('GET', '/live').actions).toHaveLength(2)
    expect(live.ask('POST', '/live/actions', '[').status).toBe(400)
    expect(live.ask('POST', '/live/actions', { crash: true }).status).toBe(422)
  })

  it('advances the virtual time by a given duration', () => {
    const live = new TestCluster()
    const before = live.json<{ now: number }>('GET', '/live/clock').now
    live.ask('POST', '/live/clock', { paused: true })
    expect(live.json('POST', '/live/clock', { advanceMs: 120_000 })).toEqual({
      now: before + 120_000,
      speed: 1,
      paused: true,
    })
    live.wait(1000)
    expect(live.json('GET', '/live/clock')).toMatchObject({ now: before + 120_000 })
    live.ask('POST', '/live/clock', { paused: false, speed: 10 })
    live.wait(1000)
    expect(live.json('GET', '/live/clock')).toMatchObject({ now: before + 130_000, speed: 10 })
    for (const wrong of [{}, { speed: 0 }, { speed: 'fast' }, { advanceMs: -1 }, { pause: true }])
      expect(live.ask('POST', '/live/clock', wrong).status).toBe(422)
  })

  it('informs the page about edits and about programs that send requests', () => {
    const live = new TestCluster()
    const page = live.listen('GET', '/live/events')
    live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 9' }, { 'user-agent': 'curl/7.88.1' })
    live.ask('GET', '/v2/apps')
    live.ask('GET', '/v2/apps')
    live.wait(1000)
    expect(page.text()).toMatch(/^event: session\n/)
    expect(page.text()).toMatch(/event: edit\ndata: \{"atMs":\d+,"do":"submitApp"/)
    expect(page.text()).toContain('"who":"curl","what":"POST /v2/apps","status":201')
    expect(page.text().match(/GET \/v2\/apps/g)).toHaveLength(1)
    expect(page.text()).toContain('event: now\n')
  })

  it('informs the page that time is paused until the first request', () => {
    const live = new TestCluster()
    live.cluster.isStarted = false
    expect(live.listen('GET', '/live/events').text()).toContain('"paused":true')
    live.ask('GET', '/v2/apps')
    expect(live.listen('GET', '/live/events').text()).toContain('"paused":false')
  })

  it('restarts the cluster', () => {
    const live = new TestCluster()
    live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 9' })
    expect(live.ask('POST', '/live/reset').status).toBe(200)
    expect(live.json('GET', '/v2/apps')).toEqual({ apps: [] })
    expect(live.ask('POST', '/live/reset', { version: 1, agents: 3 }).status).toBe(422)
  })
})

describe('the guard', () => {
  const names = new Set(['localhost', '127.0.0.1', 'box'])
  const asked = (headers: Readonly<Record<string, string>>) => ({
    method: 'GET',
    path: '/v2/apps',
    query: new Map(),
    headers,
    body: '',
  })

  it.each([
    [{ host: 'localhost:4173' }, true],
    [{ host: '127.0.0.1:4173', origin: 'http://127.0.0.1:4173', 'sec-fetch-site': 'same-origin' }, true],
    [{ host: 'box' }, true],
    [{ host: 'localhost:4173', origin: 'http://evil.example' }, false],
    [{ host: 'localhost:4173', origin: 'http://localhost:9999' }, false],
    [{ host: 'localhost:4173', origin: 'null' }, false],
    [{ host: 'localhost:4173', 'sec-fetch-site': 'cross-site' }, false],
    [{ host: 'evil.example:4173' }, false],
    [{ host: '10.1.2.3:4173' }, false],
  ])('%j: %j', (headers, isAllowed) => {
    expect(refuseForeignRequest(asked(headers as Readonly<Record<string, string>>), names) === null).toBe(isAllowed)
  })

  it('accepts the address to which the server is bound, IPv6 in brackets', () => {
    const bound = hostNames('FE80::1', 'Box')
    expect(refuseForeignRequest(asked({ host: '[fe80::1]:4173' }), bound)).toBe(null)
    expect(refuseForeignRequest(asked({ host: 'box:4173' }), bound)).toBe(null)
    expect(refuseForeignRequest(asked({ host: '[fe80::2]:4173' }), bound)).toMatchObject({ status: 403 })
  })

  it('accepts any IP address as host if the server is bound to all addresses', () => {
    expect(refuseForeignRequest(asked({ host: '10.1.2.3:4173' }), new Set(['*']))).toBe(null)
    expect(refuseForeignRequest(asked({ host: 'evil.example' }), new Set(['*']))).toMatchObject({ status: 403 })
  })
})

it('Marathon leads again if it is restarted right after its crash', () => {
  const live = new TestCluster()
  const actions = ['crashScheduler', 'restartScheduler'].map((name) => ({ do: name, framework: 'marathon' }))
  expect(live.ask('POST', '/live/actions', actions).status).toBe(200)
  const events = live.listen('GET', '/v2/events')
  live.ask('POST', '/v2/apps', { id: '/a', cmd: 'sleep 99', cpus: 0.1, mem: 32 })
  live.wait(30_000)
  expect(events.text()).toContain('TASK_RUNNING')
  expect([events.isClosed(), live.ask('GET', '/live/ready').status]).toEqual([false, 200])
})
