import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import { expect, it } from 'vitest'
import { agentViews, sumUsage } from '#narration/cluster/agents.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import { DEFAULT_VIEW, type Figure } from '#facts/settings/view.ts'
import { recordOfChapter } from './chapterPlaces.ts'
import { momentAt } from './moment.ts'
import { momentAtRecord, momentsOfNext } from './moment.fixture.ts'

const app = { id: '/shop', cmd: 'serve', cpus: 1, mem: 512, instances: 4 }

function shop(actions) {
  const run = runOf({
    version: 1,
    agents: [{ id: 'agent', count: 3, resources: 'cpus:4;mem:4096;disk:20000;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 10_001, do: 'submitApp', framework: 'marathon', app }, ...actions],
    untilMs: 200_000,
  })
  const overview = overviewOf(run.trace, run.scenario, WORDS)
  const headlineAt = (ordinal: number, figure: Figure = 'overview') =>
    momentAtRecord(run, ordinal, { figure }).caption.headline
  return { ...run, overview, headlineAt }
}

const OVERVIEW = { figure: 'overview' } as const
const labelsOf = (run, view) => [...momentsOfNext(run, view)].map(({ row }) => row.label)

it('has nothing on offer at the notes before an offer', () => {
  const moments = [...momentsOfNext(shop([]), OVERVIEW), ...momentsOfNext(runOf('two-frameworks'), OVERVIEW)]
  const notes = moments.filter(({ row }) => /next allocation round|compares shares/.test(row.label))
  expect(notes.length).toBeGreaterThan(0)
  for (const { now, row } of notes) expect(sumUsage(agentViews(now)).offeredTo, row.label).toEqual([])
})

it.each([
  { do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:4;mem:4096' } },
  { do: 'setWeight', role: '*', weight: 2 },
])('is a result where playback pauses after $do, with all agents active', (action) => {
  const run = shop([{ atMs: 20_001, ...action }])
  const pause = findOutcomeRecord(run.overview, { ...run, at: Infinity }, { atMs: 20_001 })
  const { now, isResult, row } = momentAtRecord(run, pause, OVERVIEW)
  expect([isResult, row.completeOrdinal]).toEqual([true, pause])
  expect(agentViews(now).filter(({ status }) => status !== 'active')).toEqual([])
})

it('goes to the result of an earlier chapter', () => {
  const run = shop([{ atMs: 20_000, do: 'crashAgent', agent: 'agent-1' }])
  const { now, view } = momentAtRecord(run, run.end, OVERVIEW)
  const { id } = run.overview.chaptersAt(run.end).find(({ kind }) => kind === 'launch')
  const there = momentAtRecord(run, recordOfChapter(now, view, WORDS, id), OVERVIEW)
  expect([there.chapter.id, there.caption.headline]).toEqual([id, '/shop is running'])
  expect(there.now.at).toBeLessThan(12_000)
})

it('stops at the polls of BCS that find a change, and at no heartbeat', () => {
  const run = runOf('bcs-launch')
  expect(labelsOf(run, { depth: 2 }).filter((label) => /Inspect|HEARTBEAT/.test(label))).toEqual([
    'reply to InspectProcessStatus(): starting',
    'reply to InspectProcessStatus(): running',
  ])
  expect(
    run
      .rows({ depth: 2 })
      .map(({ label }) => label)
      .join(),
  ).toContain('start grace period · 10')
  expect(run.rows(OVERVIEW).find(({ label }) => label.includes('fetches')).label).toMatch(/0\.4\ss/)
})

it('follows one instance at Messages only if asked to', () => {
  const run = shop([])
  const launches = (view) => labelsOf(run, view).filter((label) => label.startsWith('RunTaskMessage')).length
  expect([launches({ depth: 1 }), launches({ depth: 1, followsOne: true })]).toEqual([8, 2])
})

it('does not tell an earlier recovery again while an agent returns', () => {
  const { overview, trace, headlineAt } = shop([
    {
      atMs: 11_100,
      do: 'updateApp',
      framework: 'marathon',
      app: {
        id: '/shop',
        env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
        healthChecks: [
          {
            protocol: 'COMMAND',
            command: { value: './healthy' },
            intervalSeconds: 5,
            timeoutSeconds: 2,
            gracePeriodSeconds: 7200,
          },
        ],
      },
    },
    { atMs: 81_285, do: 'cancelDeployment', framework: 'marathon', app: '/shop' },
    { atMs: 82_197, do: 'crashAgent', agent: 'agent-1' },
    { atMs: 166_073, do: 'crashMaster' },
    { atMs: 166_074, do: 'restartMaster' },
    { atMs: 191_079, do: 'restartAgent', agent: 'agent-1' },
  ])
  const headlines = []
  for (let stop = overview.nextStop(trace.ordinalAt(191_078)); stop; stop = overview.nextStop(stop.ordinal))
    headlines.push(headlineAt(stop.ordinal))
  expect(headlines.length).toBeGreaterThan(3)
  expect(headlines.join()).not.toContain('is running again')
})

it('explains the accept, not the declines that are still in flight, at a finer step', () => {
  const { trace, headlineAt } = shop([])
  const accept = trace.name.findIndex((name, i) => trace.text(name) === 'ACCEPT' && trace.typeOf(i) === 'delivered')
  expect(headlineAt(accept, 'sequence')).toMatch(/agent-1/)
})

it('has a decision at an offer, and none once its answer has changed the shares', () => {
  const decided = [...momentsOfNext(runOf('two-frameworks'), OVERVIEW)].filter(({ decision }) => decision)
  expect(decided.map(({ row }) => row.events.kind)).toEqual(Array(5).fill('offer'))
})

it('names only the agents of the instances that a new agent lets start', () => {
  const { overview, end } = shop([
    { atMs: 20_000, do: 'scaleApp', framework: 'marathon', app: '/shop', instances: 14 },
    { atMs: 60_000, do: 'addAgent', agent: { id: 'agent-4', resources: 'cpus:4;mem:4096;ports:[31000-32000]' } },
  ])
  expect(overview.chaptersAt(end).at(-1)).toMatchObject({
    label: '2 new instances of /shop',
    result: 'running on agent-4',
  })
})

it('opens the chapter of a selected task’s own job', () => {
  const job = { cpus: 1, mem: 64, runMs: null }
  const { trace, scenario } = runOf({
    version: 1,
    agents: [{ id: 'agent', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'jobs', kind: 'batch', tasks: [{ id: 'first', ...job }] }],
    actions: [{ atMs: 20_000, do: 'submitTasks', framework: 'jobs', tasks: [{ id: 'second', ...job }] }],
    untilMs: 40_000,
  })
  const now = { trace, scenario, ordinal: trace.count - 1, at: 40_000 }
  const rowOf = (task: string) =>
    momentAt(now, { ...DEFAULT_VIEW, ...OVERVIEW }, WORDS, { owner: { framework: 'jobs', app: null }, task }).row.label
  expect([rowOf('first'), rowOf('second')]).toEqual([
    expect.stringContaining('first'),
    expect.stringContaining('second'),
  ])
})
