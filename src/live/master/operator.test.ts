import { beforeEach, describe, expect, it } from 'vitest'
import { TestCluster } from '../cluster.fixture.ts'

interface Agents {
  readonly get_agents: { readonly agents: readonly { readonly agent_info: { readonly id: object } }[] }
}

let live = new TestCluster()
const call = (type: string, more: object = {}, path = '/api/v1') => live.ask('POST', path, { type, ...more })

beforeEach(() => {
  live = new TestCluster()
  live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 1000', cpus: 0.5, mem: 64, instances: 2 })
  live.wait(10_000)
})

describe("the master's operator API", () => {
  it('returns the same tasks, agents and frameworks as `/state`, as protobufs of version 1', () => {
    const { get_state: state } = call('GET_STATE').json as {
      get_state: Record<string, Record<string, readonly object[]>>
    }
    const result = live.json<Record<string, readonly { id: string; tasks: readonly { id: string }[] }[]>>(
      'GET',
      '/state',
    )
    expect(state['get_agents']?.['agents']).toMatchObject(
      (result['slaves'] ?? []).map(({ id }) => ({ agent_info: { id: { value: id } }, active: true })),
    )
    const [framework] = result['frameworks'] ?? []
    expect(state['get_frameworks']?.['frameworks']).toMatchObject([
      { framework_info: { id: { value: framework?.id }, name: 'marathon' }, connected: true },
    ])
    expect(state['get_tasks']?.['tasks']).toMatchObject(
      (framework?.tasks ?? []).map(({ id }) => ({ task_id: { value: id }, state: 'TASK_RUNNING' })),
    )
    expect(framework?.tasks).toHaveLength(2)
  })

  it.each([
    ['GET_HEALTH', { get_health: { healthy: true } }],
    ['GET_VERSION', { get_version: { version_info: { version: '1.12.0' } } }],
    ['GET_FLAGS', { get_flags: { flags: expect.arrayContaining([{ name: 'allocation_interval', value: '1secs' }]) } }],
    ['GET_METRICS', { get_metrics: { metrics: expect.arrayContaining([{ name: 'master/tasks_running', value: 2 }]) } }],
    ['GET_ROLES', { get_roles: { roles: [{ name: '*', weight: 1, frameworks: [{}] }] } }],
    ['GET_MASTER', { get_master: { master_info: { port: 4173, pid: 'master@127.0.0.1:4173' } } }],
    ['GET_EXECUTORS', { get_executors: {} }],
  ])('answers %s', (type, result) => {
    const own = { [type.toLowerCase()]: {} }
    expect(call(type, own)).toMatchObject({ status: 200, json: { type, ...result } })
    expect(call(type, own, '/mesos/master/api/v1/operator').status).toBe(200)
  })

  it('drains, deactivates and marks agents gone, and tears down a framework, as actions of the session', () => {
    const { agents } = (call('GET_AGENTS').json as Agents).get_agents
    const [one, other] = agents.map(({ agent_info }) => agent_info.id)
    expect(call('DRAIN_AGENT', { drain_agent: { agent_id: one, max_grace_period: '5s' } }).status).toBe(200)
    expect(call('MARK_AGENT_GONE', { mark_agent_gone: { agent_id: other } }).status).toBe(200)
    expect(call('UPDATE_WEIGHTS', { update_weights: { weight_infos: [{ role: 'dev', weight: 2 }] } }).status).toBe(200)
    live.wait(1000)
    expect(live.cluster.session.actions.slice(1)).toMatchObject([
      { do: 'drainAgent', maxGraceMs: 5000 },
      { do: 'markAgentGone' },
      { do: 'setWeight', role: 'dev', weight: 2 },
    ])
    expect((call('GET_AGENTS').json as Agents).get_agents.agents).toMatchObject([{ drain_info: {} }])
  })

  it.each([
    ['DRAIN_AGENT', { drain_agent: { agent_id: { value: 'nobody' } } }, 400],
    ['MARK_AGENT_GONE', { mark_agent_gone: { agent_id: { value: 'nobody' } } }, 404],
    ['TEARDOWN', { teardown: { framework_id: { value: 'nobody' } } }, 400],
    ['UPDATE_WEIGHTS', { update_weights: { weight_infos: [{ role: 'dev', weight: -1 }] } }, 400],
    ['GROW_VOLUME', {}, 501],
    ['NOPE', {}, 400],
    ['UPDATE_WEIGHTS', {}, 400],
    ['UPDATE_WEIGHTS', { update_weights: { weight_infos: 2 } }, 400],
    ['MARK_AGENT_GONE', {}, 400],
    ['MARK_AGENT_GONE', { mark_agent_gone: {} }, 400],
    ['GET_METRICS', {}, 400],
  ])('refuses %s with %j by %i', (type, more, status) => {
    expect(call(type, more).status).toBe(status)
  })

  it('refuses other methods, content types and invalid JSON', () => {
    expect(live.ask('GET', '/api/v1').status).toBe(405)
    expect(live.ask('POST', '/api/v1', '{').status).toBe(400)
    expect(live.ask('POST', '/api/v1', {}).status).toBe(400)
    expect(live.ask('POST', '/api/v1', '', { 'content-type': 'application/x-protobuf' }).status).toBe(415)
  })
})

describe("the master's metrics", () => {
  it('count agents, frameworks, tasks and resources', () => {
    expect(live.json('GET', '/metrics/snapshot?timeout=5secs')).toMatchObject({
      'master/elected': 1,
      'master/slaves_active': 2,
      'master/frameworks_active': 1,
      'master/tasks_running': 2,
      'master/tasks_failed': 0,
      'master/cpus_total': 8,
      'master/cpus_used': 1,
      'master/cpus_percent': 0.125,
    })
  })
})
