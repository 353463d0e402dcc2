import { simulate } from '#sim/simulate.ts'
import { describe, expect, it } from 'vitest'
import { historyOf } from '#facts/history/history.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { momentOfRecord } from '#facts/trace/moment.ts'
import { barsAt } from './bars.ts'
import { blocksOf, hostUseOf, lookAt } from './blocks.ts'
import { wrongBeliefsAt } from './schedulers.ts'

const MARATHON = { id: 'marathon', kind: 'marathon' }
const WEB = { id: '/web', cmd: './serve', cpus: 1, mem: 512, instances: 3 }
const SUBMIT = { atMs: 7000, do: 'submitApp', framework: 'marathon', app: WEB }

function runOf(actions, untilMs, framework = MARATHON) {
  const agents = [{ id: 'node', resources: 'cpus:8;mem:4096;disk:1000;ports:[31000-32000]' }]
  const scenario = scenarioOf({ version: 1, agents, frameworks: [framework], actions, untilMs })
  const run = runIndex(simulate(scenario).trace, scenario)
  const at = (ms) => {
    const ordinal = run.trace.ordinalAt(ms)
    const bars = barsAt(run, ordinal)
    return {
      blocks: blocksOf(run, bars, ordinal),
      use: hostUseOf(run, bars, ordinal),
      beliefs: wrongBeliefsAt({ ...momentOfRecord(run, ordinal), at: ms }).map(
        ({ holder, thinks, names }) => `${holder} ${thinks} ${names.join()}`,
      ),
    }
  }
  return { run, at }
}

describe('the blocks of a host', () => {
  it('join equal neighbours, and tell versions apart only during an upgrade', () => {
    const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 10, intervalSeconds: 10 }]
    const update = { atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', healthChecks } }
    const { at } = runOf([SUBMIT, update], 90_000)
    expect(at(19_000).blocks).toMatchObject([{ name: '/web', count: 3, mem: 1536, version: '', look: 'serving' }])
    expect(at(26_000).blocks).toMatchObject([
      { count: 3, version: 'v1', look: 'serving' },
      { count: 3, version: 'v2', look: 'starting' },
    ])
    expect(at(89_000).blocks).toMatchObject([{ count: 3, version: '', look: 'serving' }])
  })

  it.each([
    ['finishes', 'ended', []],
    ['loses power', 'dead', [{ atMs: 15_000, do: 'powerOff', agent: 'node' }]],
  ])('draw a task that %s while the master is down as “%s”', (_, look, actions) => {
    const batch = { id: 'batch', kind: 'batch', tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: 20_000 }] }
    const { run } = runOf([{ atMs: 10_000, do: 'crashMaster' }, ...actions], 40_000, batch)
    const [task] = historyOf(run).tasks
    const end = task.steps.find(({ discrepancy }) => discrepancy === 'dead')
    expect(lookAt(run, task, end.ordinal)).toBe(look)
  })
})

it('a pod’s block includes its executor, once', () => {
  const container = (name) => ({ name, resources: { cpus: 0.25, mem: 64 }, exec: { command: { shell: 'x' } } })
  const body = { id: '/shop', containers: ['api', 'proxy'].map(container) }
  const { at } = runOf(
    [{ atMs: 7000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body }],
    15_000,
  )
  expect(at(14_000).blocks).toMatchObject([{ count: 1, mem: 128, executorMem: 32, ranges: [{ from: 0, to: 0.6 }] }])
  expect(at(14_000).use.counted).toEqual({ cpus: 0.6, mem: 160 })
})

it('a pod’s executor stays when its first container has finished', () => {
  const container = (name, shell) => ({ name, resources: { cpus: 0.25, mem: 64 }, exec: { command: { shell } } })
  const body = { id: '/shop', containers: [container('a', 'sleep 5'), container('b', 'sleep 9999')] }
  const { at } = runOf(
    [{ atMs: 7000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body }],
    20_000,
  )
  expect(at(10_000).use.counted).toEqual({ cpus: 0.6, mem: 160 })
  expect(at(19_000).use.counted).toEqual({ cpus: 0.35, mem: 96 })
})

describe('truth and belief', () => {
  it('name every app of a dead host', () => {
    const db = { ...SUBMIT, app: { ...WEB, id: '/db', instances: 1 } }
    const { at } = runOf([SUBMIT, db, { atMs: 20_000, do: 'powerOff', agent: 'node' }], 60_000)
    expect(at(50_000).beliefs).toEqual(['master runs /web,/db', 'marathon runs /web,/db'])
  })

  it('differ from a power failure until the master notices it', () => {
    const { at } = runOf([SUBMIT, { atMs: 20_000, do: 'powerOff', agent: 'node' }], 130_000)
    expect(at(19_000).beliefs).toEqual([])
    expect(at(50_000).beliefs).toEqual(['master runs /web', 'marathon runs /web'])
    expect(at(50_000).use).toEqual({ real: { cpus: 0, mem: 0 }, counted: { cpus: 3, mem: 1536 } })
    expect(at(129_000).beliefs).toEqual([])
  })

  it('differ the other way for a host that is only cut off', () => {
    const { at } = runOf([SUBMIT, { atMs: 20_000, do: 'cutLink', between: ['master', 'node'] }], 130_000)
    expect(at(50_000).beliefs).toEqual([])
    expect(at(129_000).beliefs).toEqual(['master unreachable /web', 'marathon unreachable /web'])
    expect(at(129_000).use).toEqual({ real: { cpus: 3, mem: 1536 }, counted: { cpus: 0, mem: 0 } })
  })

  it('agree throughout a launch and a scaling down', () => {
    const scale = { atMs: 15_000, do: 'scaleApp', framework: 'marathon', app: '/web', instances: 1 }
    const { run, at } = runOf([SUBMIT, scale], 30_000)
    const times = new Set(run.trace.at.slice(0, run.trace.count))
    expect([...times].flatMap((ms) => at(ms).beliefs)).toEqual([])
  })
})

it.each([
  [['PARTITION_AWARE'], 'unreachable'],
  [[], 'lost'],
])('a scheduler with the capabilities %j takes a cut-off task to be %s', (capabilities, belief) => {
  const batch = { id: 'batch', kind: 'batch', capabilities, tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: null }] }
  const { at } = runOf([{ atMs: 5000, do: 'cutLink', between: ['node', 'master'] }], 120_000, batch)
  expect(at(110_000).beliefs).toEqual([`master ${belief} job`, `batch ${belief} job`])
})
