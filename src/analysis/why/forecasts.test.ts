import type { ScenarioDocument } from '#model/scenario/document.ts'
import { describe, expect, it } from 'vitest'
import { answerAt } from './answer.fixture.ts'
import { FULL_BUDGET } from './budget.ts'
import { cluster, submit } from './incidents.fixture.ts'
import { act, ask, batch, frameworks } from './retold/table.fixture.ts'

const AGENT = { id: 'agent-1', resources: 'cpus:4;mem:4096;disk:20000' }
const WEB = { app: '/web' }
const BUILDS = { framework: 'builds' }
const powerOff = act(20_000, 'powerOff', { agent: 'agent-1' })
const IMAGE = { cmd: undefined, container: { type: 'DOCKER', docker: { image: 'nginx' } } }

describe('the forecast for an app', () => {
  it.each([
    ['a command', {}, 1],
    ['an image that takes long to pull', IMAGE, 20_000],
  ])('tells its recovery before the next obstacle: %s', { tags: 'long' }, (_, more, imagePullMs) => {
    const second = act(15_000, 'addAgent', { agent: { id: 'agent-2', resources: 'cpus:2;mem:4096', imagePullMs } })
    const document = cluster([AGENT], [submit(3000, { id: '/web', instances: 3, ...more }), second, powerOff])
    const { next, en } = answerAt(document, 40, WEB)
    expect(next).toMatchObject({ event: 'markedUnreachable', outcome: 'more', running: 2, why: 'AgentsUnavailable' })
    expect(en).toMatch(/2 of 3 are running at [\d.]+ s. .*Why it is still waiting then: It cannot use agent-1/)
  })

  it('has as its event the timeout that ends a lost launch, and not the download of the next one', () => {
    const lose = act(2000, 'loseNext', { from: 'driver:marathon', to: 'master', name: 'ACCEPT' })
    const document = cluster([AGENT], [lose, submit(3000, { id: '/web', instances: 2, ...IMAGE })])
    const { next, en } = answerAt(document, 40, WEB)
    expect(next).toMatchObject({ event: 'launchTimeout', eventAtMs: 310_000 })
    expect(en).toContain(
      'If you do nothing, it will still be waiting in an hour. Why it is still waiting then: The master offered',
    )
  })

  it('is a loop if the first instances will fail too', { tags: 'long' }, () => {
    const document = cluster([AGENT], [submit(3000, { id: '/web', cmd: 'sleep 3; exit 1', cpus: 3, instances: 2 })])
    expect(answerAt(document, 4, WEB).en).toMatch(
      /If you do nothing, \/web is down from 10.1\ss to 11.3\ss, and again and again after that/,
    )
  })

  it('does not credit later actions in its text', { tags: 'long' }, () => {
    const actions = [submit(3000, { id: '/web' }), powerOff, act(60_000, 'restartAgent', { agent: 'agent-1' })]
    const document = cluster([AGENT], actions, { untilMs: 100_000 })
    const { followsActions, en } = answerAt(document, 40, WEB, FULL_BUDGET)
    expect(followsActions).toBe(true)
    expect(en).not.toMatch(/later actions|Without a change/)
  })
})

describe('a batch queue', () => {
  const limit = (atMs: number) =>
    act(atMs, 'setQuota', { role: 'builds', guarantees: '', limits: 'cpus:2', force: true })
  function queue(count: number, actions: readonly object[], task = {}, more = {}): ScenarioDocument {
    const tasks = [{ id: 't', count, cpus: 1, mem: 256, runMs: 10_700, perOffer: 1, ...task }]
    return cluster([AGENT], actions, frameworks(batch('builds', tasks, { role: 'builds', refuseMs: 1000, ...more })))
  }

  it.each([
    ['while its quota is used up', 28],
    ['between the end of one task and the start of the next', 22.9],
  ])('is told when it will be empty while it moves: %s', { tags: 'long' }, (_, seconds) => {
    const { tasksAtOnce, en } = answerAt(queue(40, [limit(1000)]), seconds, BUILDS)
    expect(tasksAtOnce).toBe(2)
    expect(en).toContain('The queue moves: its tasks start as others end, 2 at a time.')
    expect(en).toContain('If you do nothing, the queue is empty at 211.1 s.')
  })

  it('gets a forecast if it stands still', { tags: 'long' }, () => {
    const { tasksAtOnce, en } = answerAt(queue(40, [], { runMs: 7_200_000 }), 28, BUILDS)
    expect([tasksAtOnce, en.includes('will still be waiting in an hour')]).toEqual([undefined, true])
  })

  it.each([80, 24])('is helped by undoing a quota that came later: %i tasks', { tags: 'long' }, (count) => {
    const { fixes, en } = answerAt(queue(count, [limit(20_000)]), 48, BUILDS, FULL_BUDGET)
    expect(fixes).toMatchObject([{ does: 'raiseLimit', fromMs: 48_000, tasksAtOnce: 4 }])
    expect(en).toContain('- Raise the limit of builds to 4 CPUs: 4 tasks are running within 5 s')
  })

  it('gets one more agent in a full cluster, and not room for all its tasks', { tags: 'long' }, () => {
    const { fixes } = answerAt(queue(100, []), 26.2, BUILDS, FULL_BUDGET)
    expect(fixes).toMatchObject([{ does: 'addAgentLike', facts: { count: 1 }, tasksAtOnce: 8 }])
  })

  it('needs only the restart of a crashed master', { tags: 'long' }, () => {
    const actions = [limit(1000), act(20_000, 'crashMaster', {}), act(44_200, 'restartMaster', {})]
    const { fixes } = answerAt(queue(100, actions), 40, BUILDS, FULL_BUDGET)
    expect(fixes.map(({ does, also }) => [does, also])).toEqual([['restartMaster', undefined]])
  })

  it.each([
    [5, null, /If you do nothing, 4 of 5 are running at 9\d\S* s\..*: all 5 are running within 24 s/s],
    [40, 20_000, /4 tasks are running at 9\d\S* s; the wait ends at 2\d\d.*: 8 tasks are running within 74 s/s],
  ])('is followed beyond its first gain: %i tasks', { tags: 'long' }, (count, runMs, expected) => {
    const holders = [40_000, 90_000].map((ms) => ({ id: `t${ms}`, cpus: 2, runMs: ms }))
    const both = frameworks(batch('other', holders), batch('builds', [{ id: 't', count, cpus: 1, runMs, atMs: 5000 }]))
    expect(answerAt(cluster([AGENT], [], both), 20, BUILDS, FULL_BUDGET).en).toMatch(expected)
  })

  it('does not move if it only loses tasks', { tags: 'long' }, () => {
    const actions = [act(10_000, 'crashScheduler', BUILDS), act(12_000, 'cutLink', { between: ['n-1', 'master'] })]
    const document = queue(10, actions, { cpus: 2, runMs: 30_000 }, { failoverTimeoutMs: 100_000 })
    const { tasksAtOnce, en } = answerAt({ ...document, agents: [{ ...AGENT, id: 'n', count: 2 }] }, 20, BUILDS)
    expect(tasksAtOnce).toBeUndefined()
    expect(en).toMatch(/2 tasks are lost for good at 90.5\ss. Why it is still waiting then/)
  })

  it('does not wait for a task that the master has rejected', () => {
    const rescind = act(20_001, 'setWeight', { role: 'builds', weight: 2 })
    const document = queue(22, [rescind], { cpus: 0.5, runMs: 2000 }, { refuseMs: 0 })
    expect(answerAt(document, 80, BUILDS).en).toMatch(
      /^builds has no tasks left.\n1 of the 22 tasks that it launched failed/,
    )
  })
})

it(
  'rolls back a crashing update whose deployment has finished, also to a program that ends some day',
  { tags: 'long' },
  () => {
    const update = ask(20_000, 'updateApp', { app: { id: '/web', cmd: 'sleep 5; exit 1' } })
    const document = cluster([AGENT], [submit(3000, { id: '/web', cmd: 'sleep 100000', instances: 2 }), update])
    expect(answerAt(document, 80, WEB, FULL_BUDGET).fixes).toMatchObject([{ does: 'rollBack' }])
  },
)
