// @module-tag long
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { EMPTY_CLUSTER, parseApp } from '#model/marathon/answer.ts'
import { appJson } from '#model/marathon/write.ts'
import { cluster, momentOf, submit } from '#analysis/why/incidents.fixture.ts'
import { explain } from './explain.ts'
import { forecast, forecastCandidates } from './forecast.ts'

/** The forecast just before the app is submitted, and the number of its instances that run later. */
function compare(agents, app, more = {}) {
  const frameworks = [{ id: 'marathon', kind: 'marathon', role: 'prod', flags: { declineOfferDurationMs: 2000 } }]
  const action = submit(7000, { id: '/web', cpus: 0.5, mem: 128, ...app })
  const document = cluster(agents, [action], { frameworks, untilMs: 45_000, ...more })
  const end = momentOf(document, 45_000)
  const before = { ...end, at: 6999, ordinal: end.trace.ordinalAt(6999) }
  const parsed = parseApp(action.app, { ...EMPTY_CLUSTER, defaultRole: 'prod' })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const asked = {
    framework: 'marathon',
    app: appJson(parsed.value),
    candidates: forecastCandidates(before, 'marathon'),
  }
  return { ...forecast(before, asked, document), running: explain(end, { app: '/web' }).instances.running }
}

describe('the forecast', () => {
  it('counts ports', () => {
    const found = compare([{ id: 'a', resources: 'cpus:1;mem:1024;ports:[31000-31000]' }], { instances: 3 })
    expect(found).toMatchObject({ fit: 1, running: 1, cause: null, causeOfRest: { why: 'InsufficientPorts' } })
  })

  it('counts constraints, and proposes an agent for each missing instance', () => {
    const app = { instances: 4, constraints: [['hostname', 'UNIQUE']] }
    const found = compare([{ id: 'a', count: 2, resources: 'cpus:4;mem:4096' }], app)
    expect(found).toMatchObject({ fit: 2, running: 2, causeOfRest: { why: 'UnfulfilledConstraint' } })
    expect(found.newAgent.agents[0].count).toBe(2)
  })

  it('counts a quota', () => {
    const roles = { prod: { quota: { limits: 'cpus:1' } } }
    const found = compare([{ id: 'a', resources: 'cpus:4;mem:4096' }], { instances: 3 }, { roles })
    expect(found).toMatchObject({ fit: 2, running: 2, causeOfRest: { why: 'QuotaLimit' } })
  })

  it('counts an offer to a framework that keeps its offers from the first moment', () => {
    const frameworks = [
      { id: 'marathon', kind: 'marathon', role: 'prod' },
      { id: 'keeper', kind: 'hoarder', role: 'other', startAtMs: 6500 },
    ]
    const found = compare(
      [{ id: 'a', resources: 'cpus:4;mem:4096' }],
      {},
      { frameworks, master: { allocationIntervalMs: 695 } },
    )
    expect(found).toMatchObject({ fit: 0, running: 0, cause: { why: 'HeldByOthers' } })
  })

  const anAgent = fc.record({
    cpus: fc.constantFrom(0.5, 1, 3),
    role: fc.constantFrom('', '', '(prod)', '(other)'),
    extra: fc.constantFrom('', '', '', ';cpus(prod):1', ';gpus:1'),
    ports: fc.constantFrom('31000-31000', '31000-31002', '31001-31020'),
    rack: fc.constantFrom('a', 'b'),
    hostname: fc.constantFrom(null, 'db.example', 'web.example'),
  })
  const anApp = fc.record(
    {
      instances: fc.integer({ min: 1, max: 6 }),
      acceptedResourceRoles: fc.constantFrom(['*'], ['prod'], ['*', 'prod']),
      portDefinitions: fc.constantFrom([], [{ port: 0 }, { port: 0 }], [{ port: 31_000 }]),
      requirePorts: fc.boolean(),
      constraints: fc.subarray(
        [
          ['hostname', 'UNIQUE'],
          ['hostname', 'MAX_PER', '2'],
          ['hostname', 'LIKE', 'db.*'],
          ['rack', 'CLUSTER'],
          ['rack', 'GROUP_BY', '2'],
          ['rack', 'UNLIKE', 'b'],
        ],
        { maxLength: 2 },
      ),
    },
    { requiredKeys: ['instances'] },
  )

  it('agrees with the run, for any ports, roles and constraints', async () => {
    const property = fc.property(fc.array(anAgent, { minLength: 1, maxLength: 3 }), anApp, (drawn, app) => {
      const agents = drawn.map(({ cpus, role, extra, ports, rack, hostname }, k) => ({
        id: `agent-${k}`,
        resources: `cpus${role}:${cpus};mem${role}:1024;ports${role}:[${ports}]${extra}`,
        attributes: { rack },
        hostname,
      }))
      const { fit, fitAtBest, wanted, running, causeOfRest: rest } = compare(agents, app)
      expect(running).toBeGreaterThanOrEqual(fit)
      expect(running).toBeLessThanOrEqual(fitAtBest)
      expect(rest === null).toBe(fit === wanted)
      if (!app.constraints?.length) expect(fitAtBest).toBe(fit)
    })
    await fc.assert(property, { seed: 33, numRuns: 120 })
  })
})

const FIRST = submit(7000, { id: '/g/first', cpus: 3, mem: 128 })
const submitGroup = (...apps) => ({ atMs: 7000, do: 'submitGroup', framework: 'marathon', group: { id: '/g', apps } })
const NEVER_HEALTHY = { ...FIRST.app, healthChecks: [{ protocol: 'COMMAND', command: { value: 'false' } }] }
const DEPENDENT = { id: 'second', cmd: 'sleep 9', cpus: 1, dependencies: ['/g/first'] }

it.each([
  ['an app', FIRST],
  ['a group', submitGroup(FIRST.app)],
  ['a group whose second app has to wait', submitGroup(NEVER_HEALTHY, DEPENDENT)],
])('leaves the resources of a launch under way to that launch, at each of its steps: %s', (_, first) => {
  const document = cluster([{ id: 'a', resources: 'cpus:4;mem:4096' }], [first], { untilMs: 12_000 })
  const end = momentOf(document, 12_000)
  const app = appJson(parseApp({ id: '/next', cmd: 'sleep 9', cpus: 1, instances: 2 }).value)
  const fits = new Set()
  for (let ordinal = end.trace.ordinalAt(6999) + 1; ordinal <= end.ordinal; ordinal += 1) {
    const moment = { ...end, ordinal, at: end.trace.at[ordinal] }
    const candidates = forecastCandidates(moment, 'marathon')
    fits.add(forecast(moment, { framework: 'marathon', app, candidates }, document).fit)
  }
  expect([...fits]).toEqual([1])
})
