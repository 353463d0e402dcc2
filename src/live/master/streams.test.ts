import { beforeEach, describe, expect, it } from 'vitest'
import { eventsIn, TestCluster } from '../cluster.fixture.ts'

let live = new TestCluster()

beforeEach(() => {
  live = new TestCluster()
  live.ask('POST', '/v2/apps', { id: '/web', cmd: 'sleep 1000', cpus: 0.5, mem: 64, instances: 2 })
  live.wait(10_000)
})

describe('a stream of the operator API', () => {
  it('begins with the state, and reports each state of a new task in order', () => {
    const stream = live.listen('POST', '/api/v1', { type: 'SUBSCRIBE' })
    expect(eventsIn(stream.text())).toMatchObject([
      { type: 'SUBSCRIBED', subscribed: { get_state: { get_tasks: { tasks: [{}, {}] } } } },
      { type: 'HEARTBEAT' },
    ])
    live.ask('POST', '/v2/apps', { id: '/job', cmd: 'sleep 2', cpus: 0.1, mem: 32 })
    live.wait(4000)
    live.ask('DELETE', '/v2/apps/job?force=true')
    live.wait(20_000)
    const events = eventsIn(stream.text()).slice(2)
    expect(events[0]).toMatchObject({
      type: 'TASK_ADDED',
      task_added: { task: { name: 'job', state: 'TASK_STAGING' } },
    })
    const states = events.flatMap(({ task_updated: update }) => (update ? [update.status.state] : []))
    expect(states.slice(0, 3)).toEqual(['TASK_STARTING', 'TASK_RUNNING', 'TASK_FINISHED'])
    expect(events.some(({ type }) => type === 'HEARTBEAT')).toBe(true)
  })

  it('reports added and removed agents and frameworks, and ends with the master', () => {
    const stream = live.listen('POST', '/api/v1', { type: 'SUBSCRIBE' })
    live.cluster.session.perform({ do: 'addAgent', agent: { id: 'new', resources: 'cpus:1;mem:512' } })
    live.wait(5000)
    live.cluster.session.perform({ do: 'unregisterAgent', agent: 'new' })
    live.cluster.session.perform({ do: 'teardown', framework: 'marathon' })
    live.wait(5000)
    const types = eventsIn(stream.text()).map(({ type }) => type)
    expect(types).toEqual(expect.arrayContaining(['AGENT_ADDED', 'AGENT_REMOVED', 'FRAMEWORK_REMOVED']))
    expect(stream.isClosed()).toBe(false)
    live.cluster.session.perform({ do: 'crashMaster' })
    live.wait(100)
    expect(stream.isClosed()).toBe(true)
  })
})
