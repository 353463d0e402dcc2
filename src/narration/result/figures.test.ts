import { describe, expect, it } from 'vitest'
import { act, cluster, read, submit } from '../chapters/chapters.fixture.ts'
import { diagnose } from '#facts/why/explain.ts'
import { after, resultOf, START, submit as submitApp } from './result.fixture.ts'

function ended(document) {
  const run = read(document)
  const { trace, scenario, end } = run
  const labelsOf = (chapter) => run.body(chapter).rows.map(({ label }) => label)
  return { ...run, labelsOf, ...resultOf({ trace, scenario, ordinal: end, at: trace.at[end] }) }
}

const web = (app = {}) => submit(10_000, { id: '/web', cpus: 1, instances: 3, ...app })
const upgrade = (atMs) => act(atMs, 'updateApp', { app: { id: '/web', cmd: 'v2' } })
const powerOff = (atMs) => ({ atMs, do: 'powerOff', agent: 'agent-1' })

describe('a launch that had to wait', () => {
  it('gives the time of a lost launch in its headline', () => {
    const loss = { atMs: 9999, do: 'loseNext', from: 'master', to: 'agent-1', name: 'RunTaskMessage' }
    const run = ended(cluster([loss, web()], 330_000))
    expect(run.lines[1]).toBe('/web is running; 1 of 3 instances waited 307 s')
    expect(run.of('/web').flatMap(run.labelsOf)).toContain('/web dropped: its agent had no record of it')
  })

  it('does not say so if it only waited for its health check', () => {
    const healthChecks = [{ protocol: 'MESOS_HTTP', portIndex: 0, intervalSeconds: 5, timeoutSeconds: 3 }]
    expect(ended(cluster([web({ healthChecks })])).lines[1]).toBe('/web is running and healthy after 16.1 s')
  })
})

describe('an upgrade that ends an outage before the master notices it', () => {
  const run = ended(cluster([web(), powerOff(12_000), upgrade(30_000)], 120_000))

  it('does not date the notice by the end of the outage', () => {
    expect(run.result.phases.map(({ kind }) => kind)).toEqual(['undetected', 'relaunch'])
  })

  it('counts as many lost instances in the chapter as in its rows', () => {
    const loss = run.of('/web').at(-1)
    expect([loss.label, ...run.labelsOf(loss).filter((label) => label.includes('unreachable'))]).toEqual([
      '/web loses 3 instances on agent-1, and 1 that had not started',
      '/web × 3 unreachable',
      '/web unreachable: sent to agent-1, not yet known to be lost',
    ])
  })
})

it('counts a shortfall against the instances that were wanted then', () => {
  const actions = [web({ cpus: 4, instances: 2 }), act(20_000, 'scaleApp', { app: '/web', instances: 5 })]
  const agent = { id: 'large', resources: 'cpus:16;mem:4096;ports:[31000-32000]' }
  const run = ended(cluster([...actions, powerOff(40_000), { atMs: 150_000, do: 'addAgent', agent }], 160_000))
  expect(run.lines.join()).toContain('only 2 of 5 instances were serving')
  expect(run.chapters.flatMap(({ id }) => run.overview.detailsAt(id, run.end)).join()).toContain('had only 2 of 5')
})

it('names no phase of a few milliseconds beside a long one', () => {
  const { trace, scenario, overview, of } = read(cluster([web({ cpus: 4 }), powerOff(20_000)], 120_000))
  const ordinal = overview.settledAt(of('agent-1')[0].id)
  const { result } = resultOf({ trace, scenario, ordinal, at: trace.at[ordinal] })
  expect(result.phases.map(({ kind }) => kind)).toEqual(['notice'])
})

const CHECK = { intervalSeconds: 5, timeoutSeconds: 3 }

it.each([
  [
    'health',
    'Unhealthy',
    'HEALTHY',
    { healthChecks: [{ ...CHECK, protocol: 'MESOS_HTTP', portIndex: 0, delaySeconds: 0 }] },
  ],
  ['readiness', 'NotReady', 'READY', { readinessChecks: [{ ...CHECK, portName: 'http' }] }],
])(
  'an upgrade of over 100 instances waits for their %s checks',
  { tags: 'long', timeout: 60_000 },
  (kind, why, variable, checks) => {
    const app = web({
      ...checks,
      cpus: 0.05,
      mem: 32,
      instances: 140,
      portDefinitions: [{ port: 0, name: 'http' }],
      env: { [`MESOSCOPE_${variable}_AFTER`]: '18' },
      upgradeStrategy: { minimumHealthCapacity: 0.75, maximumOverCapacity: 0 },
    })
    const { trace, scenario, of, result } = ended(cluster([app, upgrade(70_000)], 200_000))
    const during = { trace, scenario, at: 85_000, ordinal: trace.ordinalAt(85_000) }
    expect(diagnose(during, { app: '/web' })).toMatchObject({ why, facts: { count: 35 } })
    expect(of('/web').at(-1)).toMatchObject({ fromMs: 70_000, outcome: 'running', isTrouble: false })
    expect(result.phases.find((phase) => phase.kind === kind).ms).toBeGreaterThan(70_000)
  },
)

it.each([1, 2, 3, 4, 5, 6])('the headline, the chapter and the bar give a launch one duration, seed %i', (seed) => {
  const start = { ...START, document: { ...START.document, seed } }
  const { result } = after(start, submitApp('/web', { container: { type: 'DOCKER', docker: { image: 'nginx' } } }))
  const secondsIn = (text: string): number =>
    Number(text.match(/([\d.]+)\s(m?)s$/)[1]) / (text.endsWith('ms') ? 1000 : 1)
  const seconds = secondsIn(result.headline)
  expect(secondsIn(result.chapter.result)).toBe(seconds)
  expect(result.phases.reduce((total, { time }) => total + secondsIn(time), 0)).toBeCloseTo(seconds, 1)
})

it('tells the worst of a loss while the app still lacks an instance', () => {
  const agents = [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }]
  const run = ended({ ...cluster([web({ instances: 9 }), powerOff(30_000)], 130_000), agents })
  expect(run.lines[1]).toBe('/web has only 8 of 9 instances')
  expect(run.lines.join()).toMatch(/\/web had only 5 of 9 instances from 30 s to 106 s\./)
})
