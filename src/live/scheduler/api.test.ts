import { describe, expect, it } from 'vitest'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { SMALL, TestCluster } from '../cluster.fixture.ts'
import { INFO, Scheduler, URL } from './scheduler.fixture.ts'

describe('the scheduler API', () => {
  it('serves a scheduler from its subscription to the end of a task', () => {
    const live = new TestCluster({ ...SMALL, frameworks: [] })
    const scheduler = new Scheduler(live)
    expect(scheduler.events()[0]).toMatchObject({
      type: 'SUBSCRIBED',
      subscribed: { heartbeat_interval_seconds: 15, master_info: {} },
    })
    live.wait(2000)
    const [first] = scheduler.events('OFFERS')
    expect(first?.['offers'].offers[0]).toMatchObject({
      hostname: 'node-1',
      url: { address: { ip: '127.0.0.1' } },
      resources: [{ name: 'cpus', scalar: { value: 4 }, allocation_info: { role: '*' } }, {}, {}, {}],
    })
    const task = scheduler.launch('sleep 2')
    live.wait(1000)
    expect(scheduler.states()).toEqual(['TASK_STARTING'])
    scheduler.acknowledgeAll()
    live.wait(500)
    expect(scheduler.states()).toEqual(['TASK_STARTING', 'TASK_RUNNING'])
    scheduler.acknowledgeAll()
    live.wait(3000)
    expect(scheduler.events('UPDATE').at(-1)).toMatchObject({
      update: {
        status: { task_id: task, state: 'TASK_FINISHED', executor_id: task, uuid: expect.stringMatching(/==$/) },
      },
    })
    expect(live.json('GET', '/state')).toMatchObject({ frameworks: [{ name: 'My Framework' }] })
  })

  it('repeats an update until it is acknowledged', () => {
    const live = new TestCluster({ ...SMALL, frameworks: [] })
    const scheduler = new Scheduler(live)
    live.wait(2000)
    scheduler.launch('sleep 100')
    live.wait(11_000)
    expect(scheduler.states()).toEqual(['TASK_STARTING', 'TASK_STARTING'])
  })

  it('kills, reconciles, declines, suppresses, revives and tears down', () => {
    const live = new TestCluster({ ...SMALL, frameworks: [] })
    const scheduler = new Scheduler(live)
    live.wait(2000)
    const task_id = scheduler.launch('sleep 100')
    for (let n = 0; n < 3; n += 1) {
      live.wait(500)
      scheduler.acknowledgeAll()
    }
    expect(scheduler.call('RECONCILE', { tasks: [] }).status).toBe(202)
    live.wait(100)
    expect(scheduler.events('UPDATE').at(-1)?.['update'].status).toMatchObject({
      reason: 'REASON_RECONCILIATION',
      state: 'TASK_RUNNING',
    })
    expect(scheduler.call('KILL', { task_id }).status).toBe(202)
    live.wait(1000)
    expect(scheduler.states().at(-1)).toBe('TASK_KILLED')
    for (const type of ['SUPPRESS', 'REVIVE']) expect(scheduler.call(type).status).toBe(202)
    expect(scheduler.call('TEARDOWN').status).toBe(202)
    live.wait(100)
    expect(scheduler.isClosed).toBe(true)
    expect(scheduler.call('REVIVE').status).toBe(400)
    expect(live.json('GET', '/state')).toMatchObject({
      frameworks: [],
      completed_frameworks: [{ name: 'My Framework' }],
    })
  })

  it('fails over by id: the older stream gets an error and is closed', () => {
    const live = new TestCluster({ ...SMALL, frameworks: [] })
    const first = new Scheduler(live)
    live.wait(2000)
    first.launch('sleep 100')
    live.wait(500)
    const second = new Scheduler(live, INFO, first.id)
    live.wait(100)
    expect(second.id).toEqual(first.id)
    expect(first.events().at(-1)).toMatchObject({ type: 'ERROR', error: { message: 'Framework failed over' } })
    expect(first.isClosed).toBe(true)
    expect(first.call('REVIVE').status).toBe(400)
    live.wait(11_000)
    expect(second.states()).toContain('TASK_STARTING')
    second.leave()
    live.wait(100)
    expect(live.json('GET', '/state')).toMatchObject({ frameworks: [{ active: false, connected: false }] })
    const third = new Scheduler(live, INFO, first.id)
    live.wait(2000)
    expect(third.events('OFFERS')).not.toEqual([])
  })

  it('creates a scenario whose run has the same task', () => {
    const live = new TestCluster()
    const scheduler = new Scheduler(live)
    live.wait(2000)
    scheduler.launch('sleep 1')
    live.wait(1000)
    scheduler.acknowledgeAll()
    const parsed = parseScenario(JSON.parse(JSON.stringify(live.json('GET', '/live'))))
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
    const { trace } = simulate(parsed.value)
    expect(trace.count).toBe(live.cluster.session.records + 1)
    expect(trace.strings).toContain('TASK_STARTING')
  })

  it.each([
    [{ type: 'REVIVE', framework_id: { value: 'x' } }, {}, 400, 'Framework cannot be found'],
    [{ type: 'REVIVE' }, {}, 400, "Expecting 'framework_id' to be present"],
    [{ type: 'FLY', framework_id: { value: 'x' }, fly: {} }, {}, 400, 'FLY'],
    [{ type: 'SUBSCRIBE' }, {}, 400, "Expecting 'subscribe' to be present"],
    [{ type: 'SUBSCRIBE', subscribe: { framework_info: { name: 'a' } } }, {}, 400, 'FrameworkInfo.user'],
    [{ type: 'SUBSCRIBE', subscribe: { framework_info: { ...INFO, role: '.' } } }, {}, 200, ''],
    [{ type: 'SUBSCRIBE', subscribe: { framework_info: INFO } }, { 'mesos-stream-id': 'x' }, 400, 'should not include'],
    [
      { type: 'SUBSCRIBE', subscribe: { framework_info: INFO } },
      { 'content-type': 'application/x-protobuf' },
      415,
      'JSON',
    ],
    ['{', {}, 400, 'Failed to parse body into JSON'],
  ])('answers %j as the master does', (body, headers, status, text) => {
    const live = new TestCluster()
    const response = live.raw('POST', URL, body, headers as Readonly<Record<string, string>>)
    expect(response).toMatchObject({ status })
    if (text !== '') expect((response as { text: string }).text).toContain(text)
  })
})
