import { beforeEach, describe, expect, it } from 'vitest'
import { TestCluster } from '../cluster.fixture.ts'

const containers = ['one', 'two'].map((name) => ({
  name,
  resources: { cpus: 0.1, mem: 32 },
  exec: { command: { shell: 'sleep 9999' } },
  endpoints: [{ name, hostPort: 0 }],
}))
const POD = { id: '/pair', containers }
let live: TestCluster
const get = (path: string) => live.json('GET', path)
const wait = () => live.ask('POST', '/live/clock', { advanceMs: 20_000 })

beforeEach(() => {
  live = new TestCluster()
  expect(live.ask('POST', '/v2/pods', POD).status).toBe(201)
})

describe('/v2/pods', () => {
  it('shows a pod from its deployment to its deletion', () => {
    expect(get('/v2/deployments')).toMatchObject([{ affectedApps: [], affectedPods: ['/pair'] }])
    expect(get('/v2/pods/pair::status').status).toBe('DEGRADED')
    wait()
    expect(get('/v2/pods')).toMatchObject([{ ...POD, scaling: { instances: 1 }, executorResources: { disk: 10 } }])
    const running = { status: 'TASK_RUNNING', endpoints: [{ allocatedHostPort: expect.any(Number) }] }
    expect(get('/v2/pods/::status')).toMatchObject([
      { status: 'STABLE', instances: [{ containers: [running, running] }] },
    ])
    expect(live.ask('PUT', '/v2/pods/pair', { ...POD, scaling: { kind: 'fixed', instances: 2 } }).status).toBe(200)
    wait()
    expect(get('/v2/pods/pair::status').instances).toHaveLength(2)
    const [first] = get('/v2/pods/pair::versions')
    expect(get(`/v2/pods/pair::versions/${first}`).scaling.instances).toBe(1)
    expect(live.ask('DELETE', '/v2/pods/pair').status).toBe(202)
    expect(live.ask('GET', '/v2/pods/pair').status).toBe(404)
  })

  it('refuses too many instances, and goes on', () => {
    const huge = { ...POD, scaling: { kind: 'fixed', instances: 1_000_000 } }
    expect(live.ask('POST', '/v2/pods', { ...huge, id: '/huge' }).status).toBe(422)
    expect(live.json('PUT', '/v2/pods/pair', huge).details[0].errors[0]).toContain('at most 100000 instances')
    wait()
    expect(get('/v2/pods/::status')).toMatchObject([{ id: '/pair', status: 'STABLE' }])
  })

  it('lists no instance that was never launched', () => {
    live.ask('POST', '/v2/pods', { id: '/big', containers: [{ ...containers[0], resources: { cpus: 999, mem: 32 } }] })
    wait()
    expect(get('/v2/pods/big::status')).toMatchObject({ status: 'DEGRADED', instances: [] })
  })

  it('shows the health of the checked endpoint', () => {
    const healthCheck = { http: { endpoint: 'one' }, delaySeconds: 1 }
    const checked = { id: '/checked', networks: [{ mode: 'host' }], containers: [{ ...containers[0], healthCheck }] }
    live.ask('POST', '/v2/pods', checked)
    wait()
    expect(get('/v2/pods/checked::status').instances[0].containers[0].endpoints).toMatchObject([{ healthy: true }])
  })

  it('shows the last failure while its instance waits', () => {
    const failing = [{ ...containers[0], exec: { command: { shell: 'exit 3' } } }]
    live.ask('POST', '/v2/pods', { id: '/bad', containers: failing, scheduling: { backoff: { backoff: 100 } } })
    wait()
    const { instances, terminationHistory } = get('/v2/pods/bad::status')
    expect(instances).toMatchObject([{ status: 'PENDING', resources: { cpus: 0.1, mem: 32 } }])
    expect(instances[0].containers[0]).toMatchObject({ status: 'TASK_FAILED', endpoints: [] })
    expect(instances[0].containers[0].containerId).toBeUndefined()
    expect(terminationHistory).toMatchObject([
      { message: 'Command exited with status 3', containers: [{ lastKnownState: 'TaskFailed' }] },
    ])
  })

  it('kills an instance, which is launched again', () => {
    wait()
    const [{ id }] = get('/v2/pods/pair::status').instances
    expect(live.json('DELETE', `/v2/pods/pair::instances/${id}`).instanceId).toBe(id)
    wait()
    expect(get('/v2/pods/pair::status').instances[0].containers[1]).toMatchObject({
      containerId: `${id}.two.2`,
      status: 'TASK_RUNNING',
    })
  })

  it('kills a list of instances', () => {
    wait()
    const [{ id }] = get('/v2/pods/pair::status').instances
    const kill = (body) => live.ask('DELETE', '/v2/pods/pair::instances', body)
    expect(kill([id, 'pair.instance-other']).json).toMatchObject([{ instanceId: id }])
    wait()
    expect(get('/v2/pods/pair::status').instances[0].containers[0].containerId).toBe(`${id}.one.2`)
    expect([kill(['no id']), kill({}), kill(undefined)].map(({ status }) => status)).toEqual([422, 422, 400])
  })

  it('refuses a second pod with the id, another id in the body, and a deletion during a deployment', () => {
    expect(live.ask('POST', '/v2/pods', POD).status).toBe(409)
    expect(live.ask('PUT', '/v2/pods/other', POD).status).toBe(400)
    expect(live.ask('DELETE', '/v2/pods/pair').status).toBe(409)
  })

  it('keeps pods apart from apps', () => {
    wait()
    expect([get('/v2/apps').apps, get('/v2/tasks').tasks]).toEqual([[], []])
    expect(get('/v2/groups')).toMatchObject({ apps: [], pods: [{ id: '/pair' }] })
    expect(live.ask('GET', '/v2/apps/pair').status).toBe(404)
    expect(live.ask('DELETE', '/v2/apps/pair').status).toBe(404)
  })
})
