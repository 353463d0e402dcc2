/** Each figure of a summary belongs to the period that its line names. */
import { describe, expect, it } from 'vitest'
import { act, cluster, read, submit } from './chapters.fixture.ts'
import { summaryLines } from './summary.ts'

const web = (app = {}) => submit(3000, { id: '/web', cpus: 3, mem: 256, instances: 3, ...app })
const onAgent = (atMs, name, agent = 'agent-1') => ({ atMs, do: name, agent })
const onLink = (atMs, name, keys) => ({ atMs, do: name, between: ['master', 'agent-1'], ...keys })
const scale = (atMs, instances) => act(atMs, 'scaleApp', { app: '/web', instances })

function summary(actions, untilMs, keys = {}) {
  const { overview, end } = read({ ...cluster(actions, untilMs), ...keys })
  return summaryLines(overview, end, ' ').join('\n').replaceAll('\u00a0', ' ')
}

it('counts a surplus from the scale-down', () => {
  const app = web({ cpus: 2, instances: 5, container: { type: 'DOCKER', docker: { image: 'nginx' } } })
  const text = summary([app, onLink(30_000, 'cutLink'), scale(50_000, 2), onLink(150_000, 'healLink')], 200_000)
  expect(text).toContain('For 120.9 s, /web had 4 processes instead of 2.')
})

it('gives each drain and the repair a line with its own count', () => {
  const drains = [onAgent(20_000, 'drainAgent'), onAgent(40_000, 'drainAgent', 'agent-2')]
  const text = summary([web(), ...drains, onAgent(100_000, 'reactivateAgent')], 120_000)
  expect(text.match(/\([^(]*\d of 3.*?\)/g)).toEqual(['(2 of 3 running)', '(1 of 3 running)', '(2 of 3 running)'])
})

it('dates an obstacle that came later than its line', () => {
  const tasks = [{ id: 't', count: 20, cpus: 2, mem: 64, perOffer: 1 }]
  const frameworks = ['red', 'blue'].map((id) => ({ id, kind: 'batch', tasks, refuseMs: 0 }))
  expect(summary([], 60_000, { agents: [{ id: 'node-3', resources: 'cpus:12;mem:8192' }], frameworks })).toContain(
    'red is waiting: no agent has 2 CPUs free (from 5 s on; 3 of 20 running)',
  )
})

it('counts the missed pings when pongs come too late', () => {
  expect(summary([onLink(20_000, 'setLatency', { latencyMs: 50_000 })], 110_000)).toContain(
    'After 75 s the master marks',
  )
})

describe('a shortfall', () => {
  it('is told after a drain', () => {
    expect(summary([web(), onAgent(20_000, 'drainAgent'), onAgent(100_000, 'reactivateAgent')], 120_000)).toMatch(
      /had only 2 of 3 instances from 20 s to 101(\.1)? s\./,
    )
  })

  it('goes on through a scale-down that stops a live instance', () => {
    const app = submit(2000, { id: '/ledger', instances: 3, constraints: [['hostname', 'UNIQUE']] })
    const actions = [app, onAgent(30_000, 'powerOff', 'n-2'), { ...scale(50_000, 2), app: '/ledger' }]
    const text = summary(actions, 120_000, { agents: [{ id: 'n', count: 3, resources: 'cpus:4;mem:8192' }] })
    expect(text.match(/\/ledger (?:had|was) .*? s\./g)).toEqual([
      '/ledger had only 2 of 3 instances from 30 s to 50 s.',
      '/ledger had only 1 of 2 instances from 50 s to 106 s.',
    ])
  })
})

describe('a cancelled deployment', () => {
  const READINESS = { portDefinitions: [{ port: 0, name: 'http-api' }], readinessChecks: [{}] }
  const env = { MESOSCOPE_READY_AFTER: 'never' }
  const cancel = act(100_000, 'cancelDeployment', { app: '/web', force: true })

  it('ends the wait for readiness', () => {
    expect(summary([web({ ...READINESS, env }), cancel], 200_000)).toMatch(
      /Cancel the deployment of \/web\. It has 0 of 3 instances serving.*\n +Marathon checks readiness only during/,
    )
  })

  it('leaves only a part of the old version serving', () => {
    const app = web({ ...READINESS, upgradeStrategy: { minimumHealthCapacity: 0.6, maximumOverCapacity: 0 } })
    expect(summary([app, act(30_000, 'updateApp', { app: { id: '/web', env } }), cancel], 120_000)).toMatch(
      /Cancel the deployment.*interrupted.*\(2 of 3 serving, still the old version\)/,
    )
  })

  it('gives each app of a group its restored version only then', () => {
    const group = (atMs, keys) => {
      const apps = [
        { id: '/s/db', ...READINESS },
        { id: '/s/api', dependencies: ['/s/db'] },
      ]
      return act(atMs, 'submitGroup', {
        group: { id: '/s', apps: apps.map((app) => ({ ...app, cmd: 'serve', ...keys })) },
      })
    }
    const text = summary(
      [group(3000), group(40_000, { env }), act(120_000, 'cancelDeployment', { app: '/s/db' })],
      150_000,
    )
    expect(text.match(/[\d.]+ s {2}Version \d of \/s\/api is \w+/g)).toEqual([
      '40.0 s  Version 2 of /s/api is waiting',
      '120.0 s  Version 3 of /s/api is running',
    ])
  })
})

it('says that a pod has finished when its last container has', () => {
  const containers = [30, 120].map((seconds) => ({
    name: `c${seconds}`,
    resources: { cpus: 0.5, mem: 64 },
    exec: { command: { shell: `sleep ${seconds}` } },
  }))
  const text = summary(
    [act(2000, 'request', { method: 'POST', path: '/v2/pods', body: { id: '/p', containers } })],
    140_000,
  )
  expect(text.match(/.* loses .*/g)).toEqual([
    expect.stringMatching(/^127\.\d s .* 1 instance on agent-\d: it finished/),
  ])
})
