import { expect, it } from 'vitest'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { pageOverviewOf } from './pageOverview.ts'

const team = (id: string, task: object, more: object = {}) => ({
  id,
  kind: 'batch',
  role: id,
  tasks: [{ id: `${id}-t`, count: 200, cpus: 1, mem: 64, perOffer: 1, ...task }],
  ...more,
})

/** What each phase of the contest says at the end of the run. */
function told(frameworks: object[], more: object = {}): string[] {
  const agents = [{ id: 'agent', resources: 'cpus:12;mem:24576' }]
  const { trace, scenario, end } = runOf({ version: 1, agents, frameworks, untilMs: 60_000, ...more })
  const overview = pageOverviewOf(trace, scenario, WORDS)
  const phases = overview.chaptersAt(end).filter(({ id }) => id.startsWith('teams'))
  return phases.map(({ id }) => {
    const { headline, sentences } = overview.captionAt(id, end)
    return [headline, ...sentences].join(' ').replaceAll('\u00a0', ' ')
  })
}

const WEIGHTED = { roles: { red: { weight: 3 } } }

it('blames the one offer from which a team took the whole agent', () => {
  const [text] = told([team('blue', { mem: 4096, perOffer: null }), team('red', { cpus: 2, perOffer: null })])
  expect(text).toMatch(
    /6 tasks for \w+, 0 .* 100% of the memory for blue .* blue was offered all of an agent’s free resources/,
  )
})

it('blames the filter that defeats a weight', () => {
  const [text] = told([team('red', {}), team('blue', {})], WEIGHTED)
  expect(text).toMatch(
    /6 tasks for \w+, 6 .* weights 3 and 1, they are 17% and 50%.* red filters the rest of the offer for 5 s/,
  )
})

it('blames nothing if the weighted shares are equal', () => {
  const [text] = told([team('red', {}, { refuseMs: 0 }), team('blue', {}, { refuseMs: 0 })], WEIGHTED)
  expect(text).toMatch(/9 tasks for \w+, 3 .* they are 25% and 25%\.$/)
})

it.each([
  [{ startAtMs: 20_000 }, {}, 'red launched its tasks earlier'],
  [{}, { red: { quota: { guarantees: 'cpus:10;mem:1024' } } }, 'red has a quota guarantee'],
  [{}, { blue: { quota: { limits: 'cpus:2' } } }, 'blue is limited by its quota of 2 CPUs'],
])('with %j and %j says that %s', (blue, roles, reason) => {
  expect(told([team('red', {}, { refuseMs: 0 }), team('blue', {}, blue)], { roles }).at(-1)).toContain(reason)
})

it('names the resource for whose lack a weight gains little', () => {
  const [text] = told([team('red', { mem: 12_288 }), team('blue', {}, { refuseMs: 0 })], WEIGHTED)
  expect(text).toContain('Each red task needs 12 GB on one agent')
})

it('says so if no more tasks of a team would fit anyway', () => {
  const [text] = told([team('red', { mem: 13_000 }), team('blue', {})], WEIGHTED)
  expect(text).toContain('No more red tasks would fit even without competition')
})

const SHORT_TASKS = [
  team('builds', { mem: 256, runMs: 10_700 }, { startAtMs: 5001, refuseMs: 1000 }),
  team('reports', { mem: 1536, runMs: 12_700 }, { startAtMs: 5001, refuseMs: 1000 }),
]
const agents = [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }]

it('does not count the tasks that have ended behind a cut link', { tags: 'long' }, () => {
  const actions = [{ atMs: 20_000, do: 'cutLink', between: ['master', 'agent-3'] }]
  expect(told(SHORT_TASKS, { agents, actions, untilMs: 85_000 }).at(-1)).toMatch(/Typically 4 tasks for \w+, 4/)
})

it('states the usual split of a phase that an action ends between two tasks', { tags: 'long' }, () => {
  const actions = [{ atMs: 40_000, do: 'drainAgent', agent: 'agent-2' }]
  const [, builds, reports] = /Typically (\d+) tasks for \w+, (\d+)/.exec(told(SHORT_TASKS, { agents, actions })[0])
  expect(Number(builds) + Number(reports)).toBe(12)
})

it('bridges a gap in a young phase, and gives the shares of the tasks that it states', () => {
  const short = { cpus: 6, runMs: 8300 }
  const [text] = told(
    [team('red', short, { refuseMs: 0 }), team('blue', { ...short, runMs: 20_000 }, { refuseMs: 0 })],
    { untilMs: 17_900 },
  )
  expect(text).toMatch(/1 task for \w+, 1 .* 50% of the CPUs for red and 50% of the CPUs for blue/)
})

it('does not blame a guarantee for the share of a framework whose scheduler has crashed', () => {
  const options = { refuseMs: 1000, suppressWhenIdle: true }
  const size = { mem: 256, perOffer: null }
  const frameworks = [
    team('etl', { ...size, count: 10, runMs: 30_000 }, { ...options, failoverTimeoutMs: 20_000 }),
    team('prod', { ...size, count: 6, atMs: 10_000 }, options),
  ]
  const text = told(frameworks, {
    agents: [{ ...agents[0], count: 2 }],
    roles: { prod: { quota: { guarantees: 'cpus:2' } } },
    actions: [{ atMs: 20_000, do: 'crashScheduler', framework: 'etl' }],
  }).at(-1)
  expect(text).toContain('0 tasks for etl, 6 for prod')
  expect(text).not.toContain('guarantee')
})
