import { beforeEach, describe, expect, it } from 'vitest'
import { type Loose, SMALL, TestCluster } from '../cluster.fixture.ts'

let live: TestCluster
const get = (path: string) => live.json<Loose>('GET', path)
const call = (type: string, own: object = {}) => live.ask('POST', '/api/v1', { type, [type.toLowerCase()]: own })
const form = (path: string, fields: Record<string, string>) =>
  live.ask('POST', path, String(new URLSearchParams(fields)), { 'content-type': 'application/x-www-form-urlencoded' })
const cpus = (value: number, more: object = {}) => ({ name: 'cpus', type: 'SCALAR', scalar: { value }, ...more })
const role = (name: string) => get('/roles').roles.find((one: Loose) => one.name === name)

// The test's clock stands still, so each effect must have happened before its answer.
beforeEach(() => {
  live = new TestCluster()
})

describe("an operator's calls", () => {
  it.each(['DEACTIVATE_AGENT', 'MARK_AGENT_GONE'])('%s takes effect before its answer, and may be repeated', (type) => {
    const own = { agent_id: { value: get('/slaves').slaves[0].id } }
    expect(call(type, own).status).toBe(200)
    expect(get('/slaves').slaves.filter(({ deactivated }: Loose) => !deactivated)).toHaveLength(1)
    expect(call(type, own).status).toBe(200)
  })

  it('set all weights or none', () => {
    const weights = (second: number) => [
      { role: 'a', weight: 2 },
      { role: 'b/c', weight: second },
    ]
    expect(call('UPDATE_WEIGHTS', { weight_infos: weights(-1) }).status).toBe(400)
    expect(get('/weights')).toEqual([])
    expect(live.ask('PUT', '/master/weights', weights(3)).status).toBe(200)
    expect(get('/weights')).toEqual(weights(3))
    expect(get('/roles').roles.map(({ name }: Loose) => name)).toEqual(['*', 'a', 'b', 'b/c'])
  })

  it('tear a framework down with a form', () => {
    const frameworkId = get('/frameworks').frameworks[0].id
    expect(form('/teardown', {}).text).toBe("Missing 'frameworkId' query parameter in the request body")
    expect(live.ask('GET', '/teardown')).toMatchObject({ status: 405, headers: { allow: 'POST' } })
    expect(form('/master/teardown', { frameworkId }).status).toBe(200)
    expect(get('/frameworks')).toMatchObject({ frameworks: [], completed_frameworks: [{ id: frameworkId }] })
  })
})

describe('quota', () => {
  const config = (name: string, value: number) => ({ role: name, guarantees: { cpus: { value } }, limits: {} })

  it('is set, listed and removed by the older endpoint', () => {
    const request = { role: 'dev', guarantee: [cpus(2)] }
    expect(live.ask('POST', '/quota', request).status).toBe(200)
    expect(get('/quota').infos).toEqual([request])
    expect(role('dev').quota).toMatchObject({ guarantee: { cpus: 2 }, limit: { cpus: 2 } })
    expect(live.ask('POST', '/quota', request).status).toBe(400)
    expect(live.ask('POST', '/quota', { role: 'big', guarantee: [cpus(7)] }).status).toBe(409)
    expect(live.ask('DELETE', '/quota/dev').status).toBe(200)
    expect([get('/quota').infos, role('dev')]).toEqual([[], undefined])
    expect(live.ask('DELETE', '/quota/dev').status).toBe(400)
  })

  it('changes for all roles of a call or for none', () => {
    const update = (...quota_configs: object[]) => call('UPDATE_QUOTA', { quota_configs }).status
    const configs = () => (call('GET_QUOTA').json as Loose).get_quota.status.configs
    expect(update(config('a', 5), config('b', 5))).toBe(400)
    expect(update(config('a', 1), { role: 'b', limits: { cpus: 'many' } })).toBe(400)
    expect(configs()).toEqual([])
    expect(update(config('a', 1), config('b', 7))).toBe(200)
    expect(update(config('a', 7), config('b', 1))).toBe(200)
    expect(configs()).toEqual([config('a', 7), config('b', 1)])
  })

  it('may exceed the cluster with force; further changes then need force too, but a removal does not', () => {
    const update = (force: boolean, one: object) => call('UPDATE_QUOTA', { force, quota_configs: [one] }).status
    expect([update(false, config('a', 99)), update(true, config('a', 99))]).toEqual([400, 200])
    expect(role('a').quota.guarantee).toMatchObject({ cpus: 99 })
    expect(update(false, { role: 'b', limits: { mem: { value: 1 } } })).toBe(400)
    expect(update(true, { ...config('b', 2), limits: { cpus: { value: 1 } } })).toBe(400)
    expect(live.ask('POST', '/quota', { role: 'b', guarantee: [cpus(1)] }).status).toBe(409)
    expect(live.ask('POST', '/quota', { role: 'b', guarantee: [cpus(1)], force: true }).status).toBe(200)
    expect(live.ask('DELETE', '/quota/b').status).toBe(200)
  })

  it('may be below what the role consumes with force, or by the older endpoint', () => {
    const resources = [cpus(2, { role: 'a', reservation: {} })]
    call('RESERVE_RESOURCES', { agent_id: { value: get('/slaves').slaves[0].id }, resources })
    const quota_configs = [{ role: 'a', limits: { cpus: { value: 1 } } }]
    expect([false, true].map((force) => call('UPDATE_QUOTA', { force, quota_configs }).status)).toEqual([400, 200])
    live.ask('DELETE', '/quota/a')
    expect(live.ask('POST', '/quota', { role: 'a', guarantee: [cpus(1)] }).status).toBe(200)
  })
})

describe('maintenance', () => {
  const machine = { hostname: 'node-1', ip: '127.0.0.1' }
  const unavailability = { start: { nanoseconds: 1_443_830_400e9 }, duration: { nanoseconds: 3600e9 } }
  const schedule = { windows: [{ machine_ids: [machine], unavailability }] }

  it('is scheduled, started and stopped', () => {
    expect(live.ask('POST', '/machine/down', [machine]).status).toBe(400)
    expect(live.ask('POST', '/maintenance/schedule', schedule).status).toBe(200)
    expect(get('/master/maintenance/schedule')).toEqual(schedule)
    expect(get('/maintenance/status')).toEqual({ draining_machines: [{ id: machine }] })
    expect(call('START_MAINTENANCE', { machines: [machine] }).status).toBe(200)
    expect(get('/maintenance/status')).toEqual({ down_machines: [machine] })
    expect(get('/slaves').slaves).toHaveLength(1)
    expect(live.ask('POST', '/maintenance/schedule', {}).status).toBe(400)
    expect(live.ask('POST', '/machine/up', [machine]).status).toBe(200)
    expect(call('GET_MAINTENANCE_SCHEDULE').json).toMatchObject({ get_maintenance_schedule: { schedule: {} } })
  })

  it.each([[[machine, machine]], [[machine, { hostname: 'elsewhere' }]], [[]]])('refuses the machines %j', (ids) => {
    const windows = [{ machine_ids: ids, unavailability }]
    expect(call('UPDATE_MAINTENANCE_SCHEDULE', { schedule: { windows } }).status).toBe(400)
    expect(get('/maintenance/schedule')).toEqual({})
  })
})

describe('reservations', () => {
  const reserved = (value: number, more: object = {}) => [
    cpus(value, { reservations: [{ type: 'DYNAMIC', role: 'a/b', principal: 'me', ...more }] }),
  ]

  it('are made and removed, and count as consumed quota of the role and its parent', () => {
    const slaveId = get('/slaves').slaves[0].id
    const send = (path: string, resources: object) =>
      form(path, { slaveId, resources: JSON.stringify(resources) }).status
    expect(send('/reserve', reserved(3))).toBe(202)
    for (const name of ['a', 'a/b'])
      expect(role(name)).toMatchObject({ reserved: { cpus: 3 }, quota: { consumed: { cpus: 3 } } })
    expect(send('/reserve', reserved(2))).toBe(409)
    expect(send('/reserve', [cpus(1)])).toBe(400)
    expect(call('UNRESERVE_RESOURCES', { agent_id: { value: slaveId }, resources: reserved(3) }).status).toBe(202)
    expect(get('/slaves').slaves[0].reserved_resources).toEqual({})
  })
})

describe('the read endpoints', () => {
  it('advertise addresses that answer, and keep the host names of agents', () => {
    const state = live.json<Loose>('POST', '/master/state')
    expect(state).toMatchObject({
      leader: 'master@127.0.0.1:4173',
      leader_info: { hostname: '127.0.0.1', port: 4173 },
      build_user: 'mesoscope',
    })
    expect(state.slaves[0]).toMatchObject({ pid: 'slave(1)@127.0.0.1:5051', hostname: expect.stringMatching(/^node-/) })
    expect(state.frameworks[0].pid).toMatch(/@127\.0\.0\.1:/)
  })

  it('list the role * only if it is used', () => {
    live = new TestCluster({ ...SMALL, frameworks: [] })
    expect(get('/roles')).toEqual({ roles: [] })
  })

  it('page tasks: a negative limit is none, and a task without a status is the oldest', { tags: 'long' }, () => {
    const app = { cmd: 'sleep 9999', cpus: 0.01, mem: 32 }
    live.ask('POST', '/v2/apps', { ...app, id: '/a', instances: 110 })
    live.wait(10_000)
    live.ask('POST', '/v2/apps', { ...app, id: '/late' })
    live.cluster.session.advanceUntil(() => get('/tasks?offset=110').tasks.length > 0, 10_000)
    const { tasks } = get('/tasks?limit=-1')
    expect([tasks.length, get('/tasks').tasks.length]).toEqual([111, 100])
    expect(tasks.at(-1)).toMatchObject({ name: 'late', statuses: [] })
  })

  it('give the message and the source of a failure', () => {
    live.ask('POST', '/v2/apps', { id: '/a', cmd: 'exit 3', cpus: 0.1, mem: 32 })
    live.wait(5000)
    const [failed] = (call('GET_TASKS').json as Loose).get_tasks.completed_tasks
    expect(failed.statuses.at(-1)).toMatchObject({ message: 'Command exited with status 3', source: 'SOURCE_EXECUTOR' })
  })
})
