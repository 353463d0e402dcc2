// @module-tag long
import { describe, expect, it } from 'vitest'
import { makeRng, nextInt } from '#base/rng.ts'
import { eventsIn, type Loose, SMALL, TestCluster } from '../cluster.fixture.ts'
import { INFO, Scheduler } from '../scheduler/scheduler.fixture.ts'

const CLUSTER = { ...SMALL, agents: [{ ...SMALL.agents[0], count: 3 }] }
const subscribe = (live: TestCluster) => live.listen('POST', '/api/v1', { type: 'SUBSCRIBE' })
const jump = (live: TestCluster, advanceMs: number) => live.ask('POST', '/live/clock', { advanceMs })
const act = (live: TestCluster, action: object) => live.ask('POST', '/live/actions', action)

/** The cluster as a subscriber sees it: a snapshot, and the events applied to it. */
class Mirror {
  readonly agents = new Map<string, object>()
  readonly frameworks = new Map<string, object>()
  readonly tasks = new Map<string, Loose>()

  constructor({ get_agents, get_frameworks, get_tasks }: Loose) {
    for (const agent of get_agents.agents) this.apply({ agent_added: { agent } })
    for (const framework of get_frameworks.frameworks) this.apply({ framework_added: { framework } })
    for (const task of Object.values<Loose>(get_tasks).flat()) this.apply({ task_added: { task } })
  }

  apply(event: Loose): void {
    const agent = event.agent_added?.agent.agent_info
    const framework = (event.framework_added ?? event.framework_updated)?.framework.framework_info
    const task = event.task_added?.task
    if (agent) this.agents.set(agent.id.value, agent)
    if (framework) this.frameworks.set(framework.id.value, framework)
    if (task) this.tasks.set(`${task.framework_id.value} ${task.task_id.value}`, task)
    if (event.agent_removed) expect(this.agents.delete(event.agent_removed.agent_id.value)).toBe(true)
    if (event.framework_removed)
      expect(this.frameworks.delete(event.framework_removed.framework_info.id.value)).toBe(true)
    if (!event.task_updated) return
    const { framework_id, status, state } = event.task_updated
    const known = this.tasks.get(`${framework_id.value} ${status.task_id.value}`)
    if (known.statuses.at(-1)?.state === status.state) known.statuses.pop()
    known.statuses.push(status)
    known.state = state
  }

  /** What the stream carries. The master forgets an unreachable task without an event if its agent returns. */
  summary(others: Mirror): object {
    const isKept = (key: string, { state }: Loose) => others.tasks.has(key) || !/UNREACHABLE|LOST/.test(state)
    const tasks = [...this.tasks].filter(([key, task]) => isKept(key, task))
    const essence = ({ statuses, status_update_state: _forwarded, ...task }: Loose) => ({
      ...task,
      statuses: statuses.map(({ state, healthy }: Loose) => [state, healthy]),
    })
    return {
      agents: Object.fromEntries(this.agents),
      frameworks: Object.fromEntries(this.frameworks),
      tasks: Object.fromEntries(tasks.map(([key, task]) => [key, essence(task)])),
    }
  }
}

/** Returns a function that does one random thing to the cluster. */
function disturber(live: TestCluster, seed: number): () => void {
  const rng = makeRng(seed, 'stream')
  const pick = <T>(all: readonly T[]): T => all[nextInt(rng, 0, all.length - 1)] as T
  const agent = () => pick(['node-1', 'node-2', 'node-3'])
  const id = () => pick(['/a', '/b', '/c'])
  const schedulers: Scheduler[] = []
  const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 2, delaySeconds: 1 }]
  const app = () => ({ id: id(), cmd: pick(['sleep 3', 'sleep 9999', 'exit 1']), cpus: 0.1, mem: 32, instances: 2 })
  const launch = () => {
    const scheduler = new Scheduler(live, { ...INFO, failover_timeout: pick([0, 20]) })
    schedulers.push(scheduler)
    jump(live, 2000)
    if (scheduler.events('OFFERS').length > 0) scheduler.launch(pick(['sleep 1', 'sleep 999']))
  }
  const steps = [
    () => live.ask('POST', '/v2/apps', app()),
    () => live.ask('PUT', `/v2/apps${id()}?force=true`, { ...app(), healthChecks }),
    () => live.ask('DELETE', `/v2/apps${id()}?force=true`),
    () => act(live, { do: 'setHealth', task: pick(live.json<Loose>('GET', '/v2/tasks').tasks)?.id, healthy: false }),
    () => act(live, { do: pick(['cutLink', 'healLink']), between: ['master', agent()] }),
    () =>
      act(live, {
        do: pick(['crashAgent', 'powerOff', 'restartAgent', 'markAgentGone', 'drainAgent']),
        agent: agent(),
      }),
    () => act(live, { do: 'addAgent', agent: { id: `more-${live.cluster.session.now}` } }),
    () => act(live, { do: 'duplicateNext', from: agent(), to: 'master', name: 'StatusUpdateMessage' }),
    launch,
    () => schedulers.pop()?.leave(),
  ]
  return () => {
    pick(steps)()
    jump(live, pick([0, 2, 30, 700, 5000, 100_000]))
  }
}

describe('the events of the operator API', () => {
  it.each([1, 2, 3, 4])('turn a snapshot into the later snapshot (seed %i)', (seed) => {
    const live = new TestCluster(CLUSTER)
    const disturb = disturber(live, seed)
    for (let i = 0; i < seed % 6; i += 1) disturb()
    const stream = subscribe(live)
    const mirror = new Mirror(eventsIn(stream.text())[0].subscribed.get_state)
    let read = stream.text().length
    for (let i = 0; i < 20; i += 1) {
      disturb()
      const later = new Mirror(live.json<Loose>('POST', '/api/v1', { type: 'GET_STATE' }).get_state)
      for (const event of eventsIn(stream.text().slice(read))) mirror.apply(event)
      read = stream.text().length
      expect(mirror.summary(later)).toEqual(later.summary(mirror))
    }
  })

  it('are the same whether time passes in steps of 2 ms or in one jump', () => {
    const [inSteps, inOne] = [2, 4000].map((stepMs) => {
      const live = new TestCluster()
      const stream = subscribe(live)
      live.ask('POST', '/v2/apps', { id: '/a', cmd: 'sleep 9999', cpus: 0.01, mem: 32, instances: 20 })
      for (let ms = 0; ms < 4000; ms += stepMs) jump(live, stepMs)
      return stream.text()
    })
    expect(inSteps).toBe(inOne)
    expect(eventsIn(inOne).filter((event) => event.task_updated?.status.state === 'TASK_RUNNING')).toHaveLength(20)
  })

  it('report an unreachable task before its replacement', () => {
    const live = new TestCluster()
    live.ask('POST', '/v2/apps', { id: '/a', cmd: 'sleep 9999', cpus: 1, mem: 32 })
    jump(live, 5000)
    const stream = subscribe(live)
    act(live, { do: 'cutLink', between: ['master', live.json<Loose>('GET', '/v2/tasks').tasks[0].host] })
    jump(live, 120_000)
    const events = eventsIn(stream.text()).filter(({ type }) => type !== 'HEARTBEAT')
    expect(events.slice(1).map((event) => event.task_updated?.status.state ?? event.type)).toEqual([
      'TASK_UNREACHABLE',
      'AGENT_REMOVED',
      'TASK_ADDED',
      'TASK_STARTING',
      'TASK_RUNNING',
    ])
  })

  it('end with their master, even if another one leads before the next tick', () => {
    const actions = [
      { atMs: 60_000, do: 'crashMaster' },
      { atMs: 61_000, do: 'restartMaster' },
    ]
    const live = new TestCluster({ ...SMALL, actions })
    const stream = subscribe(live)
    jump(live, 120_000)
    expect([stream.isClosed(), live.ask('GET', '/state').status]).toEqual([true, 200])
  })
})
