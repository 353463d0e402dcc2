// @module-tag long
import { describe, expect, it } from 'vitest'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { explanationLines } from '#narration/chapters/explanation.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import type { Subject } from '#model/explanation.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { explainWithFixes } from './explainWithFixes.ts'
import { cluster, momentOf, submit } from './incidents.fixture.ts'

const AGENT = { id: 'a1', resources: 'cpus:2;mem:4096;ports:[31000-32000]' }
const DB = submit(2000, { id: '/db', cpus: 0.5 })
const PROXY = { id: '/proxy', cpus: 2, ports: [80], requirePorts: true }

function ask(document: ScenarioDocument, subject: Subject, atMs = 60_000) {
  const moment = momentOf({ ...document, untilMs: atMs }, atMs)
  const answer = explainWithFixes(document, moment, subject)
  return {
    ...answer,
    text: explanationLines(wordsFor('en', 'chapters'), moment.scenario, subject, answer).join('\n'),
  }
}

describe('several obstacles', () => {
  it('are all named, and one change of the app removes them together', () => {
    const { obstacles, fixes, text } = ask(cluster([AGENT], [DB, submit(20_000, PROXY)]), { app: '/proxy' })
    expect(obstacles).toEqual(['InsufficientCpus', 'InsufficientPorts'])
    expect(fixes).toMatchObject([
      { does: 'addAgentWithPort', fromMs: 60_000, displaces: [] },
      { does: 'ask', also: [{ does: 'anyPort' }], fromMs: 60_000, displaces: [] },
    ])
    expect(text).toContain('2 CPUs needed, 1.5 free; port 80 is not available')
    expect(text).toContain('- Add an agent with port 80, 2 CPUs, 4 GB: ')
    expect(text).toContain('- Lower /proxy from 2 CPUs to 1.5 CPUs, and use any free host port: ')
  })

  it('may be two constraints and the memory; a constraint that is met stays', () => {
    const constraints = [
      ['rack', 'IS', 'b'],
      ['hostname', 'UNIQUE'],
      ['zone', 'LIKE', 'east'],
    ]
    const { obstacles, fixes } = ask(cluster([AGENT], [submit(2000, { id: '/a', mem: 5000, constraints })]), {
      app: '/a',
    })
    expect(obstacles).toEqual(['UnfulfilledConstraint', 'InsufficientMemory'])
    expect(fixes.at(-1)?.change).toMatchObject([
      { value: { app: { mem: 4096, constraints: [['hostname', 'UNIQUE']] } } },
    ])
  })

  it('may be a full cluster and a quota', () => {
    const job = (id: string, atMs: number) => ({ id, kind: 'batch', role: id, tasks: [{ id: 'job', cpus: 2, atMs }] })
    const more = { frameworks: [job('low', 20_000), job('other', 0)], roles: { low: { quota: { limits: 'cpus:1' } } } }
    const { why, fixes } = ask(cluster([AGENT], [], more), { framework: 'low' })
    expect([why, fixes[0]?.does]).toEqual(['ClusterFull', 'raiseAndAdd'])
  })

  it('are none for an app that runs', () => {
    expect(ask(cluster([AGENT], [DB]), { app: '/db' })).toMatchObject({ obstacles: [], closest: null })
  })
})

describe('a change that harms another app', () => {
  it.each([0, 1, 2, 3])('is dropped if it only wins the race for an offer (seed %i)', (seed) => {
    const { fixes } = ask(cluster([AGENT], [DB, submit(3000, PROXY)], { seed }), { app: '/proxy' })
    expect(fixes.map(({ does }) => does)).toEqual(['addAgentWithPort', 'ask'])
  })

  it('names that app and comes last, if it takes the room before the app is submitted', () => {
    const { fixes, text } = ask(
      cluster([AGENT], [submit(2000, PROXY), { ...DB, atMs: 20_000 }]),
      { app: '/proxy' },
      15_000,
    )
    expect(fixes.map(({ does, displaces }) => [does, ...displaces])).toEqual([
      ['addAgentWithPort'],
      ['anyPort', '/db'],
      ['offerPort', '/db'],
    ])
    expect(text).toContain(
      '1 of 1 is running within a second; /db is left with 0 serving instances instead of 1; clients can then no longer rely on a fixed port',
    )
  })

  it('is not one that lets the upgrade of another app finish', () => {
    const update = { atMs: 15_000, do: 'updateApp', framework: 'marathon', app: { id: '/db', mem: 64 } }
    const actions = [submit(2000, { id: '/db', cpus: 1.5 }), update, submit(20_000, { id: '/web', cpus: 1 })]
    const { fixes } = ask(cluster([AGENT], actions), { app: '/web' })
    expect(fixes.flatMap(({ displaces }) => displaces)).toEqual([])
  })
})

describe('a change that harms a batch framework', () => {
  const withQueue = (task: object) => {
    const frameworks = [
      { id: 'marathon', kind: 'marathon' },
      { id: 'queue', kind: 'batch', tasks: [task] },
    ]
    return ask(cluster([AGENT], [submit(2000, PROXY)], { frameworks }), { app: '/proxy' }, 15_000)
  }

  it('names the framework, and comes after the harmless ones', () => {
    const { fixes, text } = withQueue({ id: 'job', cpus: 0.5, atMs: 20_000 })
    expect(fixes.map(({ does, displaces, displacesTasksOf }) => [does, displaces, displacesTasksOf])).toEqual([
      ['addAgentWithPort', [], []],
      ['anyPort', [], ['queue']],
      ['offerPort', [], ['queue']],
    ])
    expect(text).toContain(
      '1 of 1 is running within a second; clients can then no longer rely on a fixed port; queue runs fewer tasks',
    )
  })

  it('is not one after which its tasks have finished sooner', () => {
    const { fixes } = withQueue({ id: 'job', count: 8, cpus: 0.5, runMs: 50_000 })
    expect(fixes[0]).toMatchObject({ does: 'addAgentWithPort', displacesTasksOf: [] })
  })
})

it('a repair comes first, and a lost safeguard last', () => {
  const shop = submit(5000, { id: '/shop', instances: 3, constraints: [['hostname', 'UNIQUE']] })
  const agents = [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
  const document = cluster(agents, [shop, { atMs: 20_000, do: 'crashAgent', agent: 'agent-1' }])
  const { fixes, text } = ask(document, { app: '/shop' }, 200_000)
  expect(fixes).toMatchObject([
    { does: 'restartAgent', fromMs: 200_000 },
    { does: 'addAgentLike', fromMs: 200_000 },
    { does: 'dropConstraint', fromMs: 200_000 },
  ])
  expect(text).toContain('- Restart agent-1: ')
})

it('a pod without an executable gets no fix, although its last task in a test run is only dropped', () => {
  const exec = { command: { argv: ['/bin/sleep', '1000'] } }
  const pod = { id: '/p', containers: [{ name: 'main', resources: { cpus: 0.1, mem: 32 }, exec }] }
  const post = { atMs: 3000, framework: 'marathon', ...podRequest(pod) }
  const { failures, fixes } = ask({ ...DCOS_CLUSTER, actions: [post] }, { app: '/p' })
  expect([failures?.broken, fixes]).toEqual([true, []])
})

describe('the failures of a batch framework', () => {
  const queue = (tasks: readonly object[], actions: readonly object[] = []) =>
    cluster([{ ...AGENT, resources: 'cpus:4;mem:4096' }], actions, {
      frameworks: [{ id: 'queue', kind: 'batch', tasks }],
    })

  it('are told when no task is left', () => {
    const document = queue([{ id: 'node', count: 3 }], [{ atMs: 0, do: 'failLaunches', step: 'start' }])
    const { failures, fixes, text } = ask(document, { framework: 'queue' })
    expect(failures).toMatchObject({ count: 3, launched: 3, kind: 'start', state: 'TASK_FAILED', agent: 'a1' })
    expect(fixes).toEqual([])
    expect(text).toMatch(
      /^queue has no tasks left\.\nAll 3 tasks that it launched failed\..*Failed to launch container/,
    )
  })

  it('count neither tasks that finished nor those that were killed', () => {
    const tasks = [{ id: 'bad', runMs: 2000, exitCode: 3 }, { id: 'good', runMs: 1000 }, { id: 'long' }, { id: 'cut' }]
    const document = queue(tasks, [{ atMs: 9000, do: 'killTask', framework: 'queue', task: 'cut' }])
    const { failures, text } = ask(document, { framework: 'queue' })
    expect(failures).toMatchObject({ count: 1, kind: 'exit', message: 'Command exited with status 3' })
    expect(text).toContain('1 of the 4 tasks that it launched failed.')
  })
})
