// @vitest-environment happy-dom
// @module-tag long
/** Flow draws CPUs, offers and requests to one scale, and shows launches and decline filters. */
import { makeRng, nextInt } from '#base/rng.ts'
import { shownFiltersAt } from '#views/flow/filters.ts'
import { queuedIn } from '#views/flow/schedulers.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { simulate } from '#sim/simulate.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { describe, expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { flowFigureAt } from './flowFigure.ts'
import { FlowFigureLayout } from './FlowFigureLayout.tsx'
import { layOutLanes, placeCpus } from './lanes.ts'

const WIDTH = 1056
const hostsOf = (sizes) => sizes.map((cpus, index) => ({ id: `agent-${index + 1}`, cpus, mem: 1024 * cpus }))
const lanesOf = (sizes, width, frameworks = ['marathon']) => layOutLanes(frameworks, hostsOf(sizes), width, () => 0)
const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app })

function runOf(sizes, rest) {
  const agents = hostsOf(sizes).map(({ id, cpus, mem }) => ({
    id,
    resources: `cpus:${cpus};mem:${mem};ports:[31000-32000]`,
    imagePullMs: 4000,
  }))
  const scenario = scenarioOf({
    version: 1,
    untilMs: 40_000,
    agents,
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    ...rest,
  })
  const { trace } = simulate(scenario)
  return (at) => ({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
}

async function draw(now) {
  await renderInApp(<FlowFigureLayout figure={flowFigureAt(now, WORDS, { minPx: Infinity })} width={WIDTH} />)
  return (selector) => [...document.querySelectorAll(selector)]
}

const textOf = ({ textContent }) => textContent.trim().replaceAll(/\s/g, ' ')
const placeOf = (rect) => ({ x: Number(rect.getAttribute('x')), width: Number(rect.getAttribute('width')) })

describe('lanes', () => {
  it('give a CPU one width, hold their cells, and scroll only if their least widths do not fit', () => {
    const rng = makeRng(1, 'lanes')
    for (let round = 0; round < 200; round += 1) {
      const sizes = Array.from({ length: nextInt(rng, 1, 12) }, () => nextInt(rng, 1, 8))
      const width = nextInt(rng, 390, 1900)
      const lanes = lanesOf(sizes, width)
      expect(new Set(lanes.hosts.map(({ cpuPx }) => cpuPx)).size).toBe(1)
      for (const host of lanes.hosts) {
        const cells = placeCpus(lanes, host, { from: 0, to: host.cpus })
        expect(cells.x + cells.width).toBeLessThan(host.width)
      }
      if (sizes.length <= 3) expect(lanes.totalWidth).toBeLessThanOrEqual(width + 0.001)
    }
  })

  it('do not shrink a small host’s CPUs to nothing beside a huge one', () => {
    expect(lanesOf([2, 256], WIDTH).hosts[0].cpuPx).toBeGreaterThan(30)
  })
})

describe('the sheet', () => {
  const web = { id: '/web', cpus: 2, mem: 64, container: { type: 'DOCKER', docker: { image: 'nginx' } } }
  const actions = [submit(10_000, web), submit(20_000, { id: '/api', cmd: './serve', cpus: 2, mem: 64 })]

  it('has an offer above the free CPUs, and a request that is too large over it', async () => {
    const all = await draw(runOf([3], { actions })(22_000))
    const lanes = lanesOf([3], WIDTH)
    const cpus = (from, to) => placeCpus(lanes, lanes.hosts[0], { from, to })
    const offers = all('[data-kind=offer]:not([data-minor]) [data-tag=offer] > rect:first-child').map(placeOf)
    expect([offers[0], offers.at(-1)]).toEqual([cpus(0, 3), cpus(2, 3)])
    const request = placeOf(all('[data-needed="2"]')[0])
    expect(request.width).toBeCloseTo(cpus(1, 3).width)
    expect(request.x).toBeCloseTo(cpus(1, 3).x)
    expect(all('[data-tag=refused]').map(textOf)).toEqual([expect.stringMatching(/^✕ \/api needs 2\sCPUs/)])
  })

  it.each([
    [13_000, ['current', 'pending', 'pending']],
    [19_000, ['done', 'done', 'done']],
  ])('has the steps of a launch at %i ms', async (at, states) => {
    const steps = (await draw(runOf([3], { actions })(at)))('[data-tag=download] [data-step]')
    expect(steps.map(textOf)).toEqual([expect.stringContaining('pulls image'), 'starts executor', 'starts task'])
    expect(steps.map((step) => step.getAttribute('data-step'))).toEqual(states)
  })

  it('starts no executor on a host that has died during the download', async () => {
    const powerOff = { atMs: 13_000, do: 'powerOff', agent: 'agent-1' }
    const all = await draw(runOf([3], { actions: [actions[0], powerOff] })(19_000))
    expect(all('[data-step]').map((step) => step.getAttribute('data-step'))).toEqual(['current', 'pending', 'pending'])
  })

  it('has the executor in a launch without a download', async () => {
    const all = await draw(runOf([4], { actions })(25_000))
    expect(all('[data-tag=started]').map(textOf)).toEqual(['executor starts task'])
  })
})

it('a scheduler that has not started has no name, lifeline or waiting work', async () => {
  const late = { id: 'batch', kind: 'batch', startAtMs: 20_000, tasks: [{ id: 'train', cpus: 9 }] }
  const at = runOf([4], { frameworks: [{ id: 'marathon', kind: 'marathon' }, late] })
  const all = await draw(at(19_000))
  expect(all('[data-head]').map(textOf)).toEqual(['You', 'Marathon', 'Master', 'agent-1'])
  expect(all('[data-lifeline]')).toHaveLength(4)
  expect(queuedIn(at(19_000), 'batch')).toEqual([])
  expect(queuedIn(at(21_000), 'batch')).toMatchObject([{ name: 'train' }])
})

describe('a decline filter', () => {
  const jobAt13 = (cpus) =>
    runOf([4, 4], {
      frameworks: [{ id: 'batch', kind: 'batch', refuseMs: 30_000, tasks: [{ id: 'report', atMs: 13_000, cpus }] }],
    })
  const filtersAt = (now, framework, areCausesOnly = false) =>
    shownFiltersAt(now, new Map([[framework, queuedIn(now, framework)]]), areCausesOnly)

  it('is on each host only while work waits, and ends before the next offer', () => {
    const at = jobAt13(1)
    expect([12_000, 20_000, 32_000].map((ms) => filtersAt(at(ms), 'batch', true).length)).toEqual([0, 2, 0])
    for (const { untilMs } of filtersAt(at(20_000), 'batch')) expect(Math.ceil(untilMs / 1000)).toBe(31)
  })

  it('gets a row that stays after the wait', async () => {
    const all = await draw(jobAt13(1)(32_000))
    expect(all('[data-kind=filtered]').map(textOf)).toEqual([
      expect.stringMatching(/^report is waiting( decline filter until 3[01](\.\d)? s){2}$/),
    ])
  })

  it('is no cause if the work would not fit anyway', async () => {
    const now = jobAt13(5)(20_000)
    expect([filtersAt(now, 'batch').length, filtersAt(now, 'batch', true).length]).toEqual([2, 0])
    expect((await draw(now))('[data-kind=filtered]')).toEqual([])
  })

  it('ends when Marathon plans to revive offers', () => {
    const at = runOf([1], { actions: [submit(10_000, { id: '/api', cmd: './serve', cpus: 2 })] })
    const [{ untilMs }] = filtersAt(at(12_000), 'marathon')
    expect(untilMs).toBeLessThan(17_000)
    expect(filtersAt(at(30_000), 'marathon')[0].untilMs).toBeGreaterThan(120_000)
  })
})
