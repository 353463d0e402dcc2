// @module-tag long
import { TWO_FRAMEWORKS } from '#content/scenarios/two-frameworks.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { shareSeries } from '#model/trace/series.ts'
import { simulate } from '#sim/simulate.ts'
import { fuzzRun } from '#verification/fuzz/fuzz.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { explainPrecedence, firstGrantIndex, drfOrderForGrant, drfOrderAfter } from './order.ts'
import { indexedAllocationAt } from './allocationIndex.ts'

function run(document) {
  const parsed = parseScenario({ version: 1, untilMs: 6000, ...document })
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  return simulate(parsed.value).trace
}

function ordersOf(trace) {
  return Array.from({ length: trace.count }, (_, i) => i)
    .filter((i) => trace.typeOf(i) === 'allocation')
    .flatMap((allocation) =>
      trace.body(allocation).grants.flatMap((_, index) => {
        const order = drfOrderForGrant(trace, allocation, index)
        return order ? [{ ...order, allocation, isFirst: index === firstGrantIndex(trace, allocation) }] : []
      }),
    )
}

/** Checks an order against the record's refusals and the series of shares, which are written independently. */
function expectExplained(trace, { grant, entries, winner, allocation, isFirst }) {
  expect(entries[winner]).toMatchObject({ framework: grant.framework, role: grant.role, skipReason: null })
  for (const { skipReason } of entries.slice(0, winner)) expect([null, 'Unrecorded']).not.toContain(skipReason)
  const { record, sorters } = indexedAllocationAt(trace, allocation)
  const visited = record.refusals
    .filter((_, index) => index < sorters.firstStageRefusals === (grant.stage === 1))
    .filter(({ agent, reason }) => agent === grant.agent && !['Suppressed', 'Inactive'].includes(reason))
    .map(({ framework, role }) => entries.findIndex((place) => place.framework === framework && place.role === role))
  expect(visited).toEqual(visited.toSorted((a, b) => a - b))
  for (const { framework, role, share } of isFirst && record.trigger === 'batch' ? entries : []) {
    const series = trace.series.get(shareSeries(role, framework))
    if (!series || entries.filter((place) => place.framework === framework && place.role === role).length > 1) continue
    expect(share).toBeCloseTo(series.values[trace.pointIndexAt(series, allocation - 1)] ?? 0, 9)
  }
}

const ROLES = ['a', 'b', 'eng', 'eng/web', 'eng/db']
const framework = fc.record({
  kind: fc.constant('batch'),
  role: fc.constantFrom(...ROLES),
  refuseMs: fc.constantFrom(0, 2000),
  startAtMs: fc.constantFrom(0, 1500),
  tasks: fc.tuple(
    fc.record({
      id: fc.constant('t'),
      count: fc.integer({ min: 1, max: 8 }),
      cpus: fc.constantFrom(0.5, 1, 3),
      mem: fc.constantFrom(128, 1024),
      runMs: fc.constantFrom(1500, 60_000),
      perOffer: fc.constant(1),
    }),
  ),
})
const weight = fc.constantFrom(0.5, 1, 3)
const quota = fc.constantFrom(null, { guarantees: 'cpus:2' }, { limits: 'cpus:2;mem:1024' })
const cluster = fc.record({
  seed: fc.nat(1000),
  roles: fc.record({
    a: fc.record({ weight, quota }),
    eng: fc.record({ weight, quota }),
    'eng/db': fc.record({ weight }),
  }),
  agents: fc
    .array(fc.constantFrom('cpus:4;mem:4096', 'cpus:2;mem:8192', 'cpus:2;mem:2048;cpus(b):1'), {
      minLength: 1,
      maxLength: 6,
    })
    .map((all) => all.map((resources, k) => ({ id: `agent-${k}`, resources }))),
  frameworks: fc
    .array(framework, { minLength: 2, maxLength: 5 })
    .map((all) => all.map((f, k) => ({ ...f, id: `f${k}` }))),
})

describe('drfOrderForGrant', () => {
  it('gives the shares before the grant in the example of the DRF paper', () => {
    const orders = ordersOf(run(TWO_FRAMEWORKS))
    const result = orders
      .slice(0, 4)
      .map(({ entries }) => entries.map((e) => `${e.framework} ${Math.round(100 * e.share)}`))
    expect(result).toEqual([
      ['memory-hungry 0', 'cpu-hungry 0'],
      ['cpu-hungry 0', 'memory-hungry 22'],
      ['memory-hungry 22', 'cpu-hungry 33'],
      ['cpu-hungry 33', 'memory-hungry 44'],
    ])
    expect(orders[3].entries.map(({ dominant }) => dominant)).toEqual(['cpus', 'mem'])
    expect([0, 3].map((k) => explainPrecedence(...orders[k].entries).by)).toEqual(['name', 'share'])
  })

  it('is null for a single framework', () => {
    expect(ordersOf(run({ ...TWO_FRAMEWORKS, frameworks: TWO_FRAMEWORKS.frameworks.slice(1) }))).toEqual([])
  })

  it('explains every grant with weights, nested roles, reservations and quota', async () => {
    const reasons = new Set()
    const explains = (document) => {
      const trace = run(document)
      for (const order of ordersOf(trace)) {
        expectExplained(trace, order)
        for (const { skipReason } of order.entries) reasons.add(skipReason)
      }
    }
    await fc.assert(fc.property(cluster, explains), { numRuns: 40, seed: 29 })
    expect([...reasons]).toEqual(expect.arrayContaining(['Filtered', 'QuotaLimit', 'NoGuarantee', 'Served']))
  })

  it('explains every grant of random clusters with faults', () => {
    let count = 0
    for (let seed = 1; seed <= 12 && count <= 100; seed += 1) {
      const { trace } = fuzzRun(seed)
      for (const order of ordersOf(trace).slice(0, 80)) {
        expectExplained(trace, order)
        count += 1
      }
    }
    expect(count).toBeGreaterThan(100)
  })
})

describe('drfOrderAfter', () => {
  const shown = ({ entries }) =>
    entries.map(({ framework: id, role, share, amounts }) => [id, role, share, amounts.map(({ held }) => held)])

  it('is, just before a run, the order that the run starts with', async () => {
    let count = 0
    const agrees = (document) => {
      const trace = run(document)
      for (const order of ordersOf(trace)) {
        if (!order.isFirst || trace.body(order.allocation).trigger !== 'batch') continue
        const now = drfOrderAfter(trace, order.allocation - 1)
        expect(shown(now)).toEqual(shown(order))
        expect(now.winner).toBeLessThanOrEqual(order.winner)
        count += 1
      }
    }
    await fc.assert(fc.property(cluster, agrees), { numRuns: 40, seed: 31 })
    expect(count).toBeGreaterThan(50)
  })

  it('follows a new weight before the next run', () => {
    const actions = [{ atMs: 5200, do: 'setWeight', role: 'b', weight: 4 }]
    const frameworks = [1, 2].map((cpus, k) => ({
      id: ROLES[k],
      kind: 'batch',
      role: ROLES[k],
      tasks: [{ id: 't', cpus, mem: 32, runMs: null }],
    }))
    const trace = run({ agents: [{ id: 'n', resources: 'cpus:3;mem:64' }], frameworks, actions })
    const first = (atMs) => drfOrderAfter(trace, trace.ordinalAt(atMs)).entries[0].framework
    expect([first(5100), first(5300)]).toEqual(['a', 'b'])
  })
})
