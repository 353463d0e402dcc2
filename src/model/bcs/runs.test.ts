import { expect, it } from 'vitest'
import { cluster, read } from '#narration/chapters/chapters.fixture.ts'
import { appOfId } from '../taskOwner.ts'

function submit(atMs, namespace, keys = {}) {
  const spec = { procName: 'p', startCmd: './start', stopCmd: './stop', ...keys }
  return {
    atMs,
    do: 'submitProcess',
    framework: 'bcs',
    process: { kind: 'process', metadata: { name: 'game', namespace }, spec },
  }
}
const stop = (atMs, process) => ({ atMs, do: 'stopProcess', framework: 'bcs', process })
const run = (actions) => read({ ...cluster(actions, 150_000), frameworks: [{ id: 'bcs', kind: 'bcs' }] })
const outcomes = ({ chapters }) => chapters.slice(1).map(({ subject, outcome }) => `${subject} ${outcome}`)

it('runs one name in two namespaces, and stops each by itself', () => {
  const both = run([submit(2000, 'prod'), submit(20_000, 'test'), submit(40_000, 'test'), stop(50_000, 'game.test')])
  expect(outcomes(both)).toEqual(['game running', 'game.test running', 'game.test refused', 'game.test stopped'])
  const tasks = [...both.trace.series.keys()].flatMap((name) => /^task\/bcs\/(.*)/.exec(name)?.[1] ?? [])
  expect(tasks.map((id) => [id.slice(20), appOfId(id, both.trace)])).toEqual([
    ['0.0.game.prod.bcs', 'game'],
    ['0.0.game.test.bcs', 'game.test'],
  ])
})

it('uses the name of a stopped process again', () => {
  const actions = [submit(2000, 'prod'), stop(20_000, 'game'), submit(60_000, 'test')]
  expect(outcomes(run(actions))).toEqual(['game running', 'game stopped', 'game running'])
})

it('runs a process with the keys that BCS accepts and does not use', () => {
  const keys = { killCmd: './kill', checkCmd: './check', logPath: '/l', cfgPath: '/c', procGroup: 'g', uris: null }
  const ports = [{ name: 'main', containerPort: 0 }]
  expect(outcomes(run([submit(2000, 'prod', { ...keys, ports, resources: { requests: {} } })]))).toEqual([
    'game running',
  ])
})

it('replaces all instances of a lost host under GROUPBY', () => {
  const entry = { name: 'hostname', operate: 'GROUPBY', type: 4, set: { item: ['agent-1', 'agent-2', 'agent-3'] } }
  const keys = {
    instance: 6,
    restartPolicy: { policy: 'Always' },
    constraint: { intersectionItem: [{ unionData: [entry] }] },
  }
  const { of } = run([submit(2000, 'prod', keys), { atMs: 30_000, do: 'powerOff', agent: 'agent-1' }])
  expect(of('game').at(-1).title).toContain('2 new instances of game are running on agent-2 and agent-3')
})
