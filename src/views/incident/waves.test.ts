// @module-tag long
import { getOrAdd } from '#base/collections.ts'
import { describe, expect, it } from 'vitest'
import { WORDS } from '../diagram/diagram.fixture.ts'
import { momentAt } from '../moment/moment.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { drawn, drawnText } from './drawn.fixture.ts'
import { incidentProblems, momentOfResult, momentOfTime, OVERVIEW } from './incident.fixture.ts'

const docker = (image: string) => ({ container: { type: 'DOCKER', docker: { image } } })
const hosts = (id: string, count: number, cpus = 3) => ({ id, count, resources: `cpus:${cpus};mem:4096` })

/** Each host fits one instance, so the spare hosts decide the size of a wave. */
function upgrade(instances: number, spare: number, isChecked: boolean, ...later: readonly object[]) {
  const healthChecks = isChecked
    ? [{ protocol: 'COMMAND', command: { value: './ok' }, intervalSeconds: 5, delaySeconds: 5 }]
    : []
  const actions = [
    submit(5000, { id: '/api', ...docker('api:1'), cpus: 2, instances, healthChecks }),
    act(40_000, 'updateApp', { app: { id: '/api', ...docker('api:2') } }),
  ]
  return { ...cluster([...actions, ...later], 130_000), seed: 3, agents: [hosts('node', instances + spare)] }
}

const recovery = {
  ...cluster(
    [
      submit(5000, { id: '/api', cpus: 3, instances: 2 }),
      { atMs: 15_000, do: 'submitTasks', framework: 'builds', tasks: [{ id: 'b', cpus: 3, mem: 64, runMs: 130_000 }] },
      { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
    ],
    170_000,
  ),
  frameworks: [
    { id: 'marathon', kind: 'marathon' },
    { id: 'builds', kind: 'batch' },
  ],
}

const DOCUMENTS = {
  'one wave': upgrade(4, 4, true),
  'two waves': upgrade(4, 2, true),
  'five waves': upgrade(5, 1, true),
  'five waves without a check': upgrade(5, 1, false),
  'eight waves': upgrade(8, 1, true),
  recovery,
}
const NAMES = Object.keys(DOCUMENTS)
const runs = new Map()
const runOf = (name: string) => getOrAdd(runs, name, () => overviewOfRun(DOCUMENTS[name]))
// Playback pauses while the recovery waits, so we take the end of that run.
const resultOf = (name: string) =>
  name === 'recovery' ? momentOfTime(runOf(name), 170_000) : momentOfResult(runOf(name), DOCUMENTS[name].actions.at(-1))
const ofApi = (chapters) => chapters.filter(({ subject }) => subject === '/api')
const textsOf = ({ items }) => items.map(({ text }) => text)

it.each(NAMES)('%s: stays one chapter, obeys the laws and fits a laptop', (name) => {
  expect(ofApi(runOf(name).chapters)).toHaveLength(2)
  expect(incidentProblems(resultOf(name)).join('\n\n')).toBe('')
  expect(drawn(resultOf(name), { width: 736, height: 478 }).fits).toBe(true)
})

it('draws each wave', async () => {
  const texts = NAMES.map((name) => `# ${name}\n${drawnText(drawn(resultOf(name)))}\n`)
  await expect(texts.join('\n')).toMatchFileSnapshot('__golden__/waves.txt', '`npm run golden` writes it')
})

it('shows a launch and a passed check before each kill', () => {
  const steps = textsOf(drawn(resultOf('five waves'))).flatMap(
    (text) => /^launch|check passed, then kill/.exec(text) ?? [],
  )
  expect(steps).toEqual(Array.from({ length: 5 }, () => ['launch', 'check passed, then kill']).flat())
})

it('names the wait in the line, and still reports it while it lasts', () => {
  const { overview, trace, chapters } = runOf('recovery')
  expect(ofApi(chapters)[1].result).toMatch(/^replaced on agent-\d; waited: agent-1 is unavailable/)
  expect(ofApi(overview.chaptersAt(trace.ordinalAt(130_000)))[1]).toMatchObject({ outcome: 'waiting' })
})

it('begins a further chapter after another action', () => {
  const { chapters } = overviewOfRun(
    upgrade(2, 0, true, { atMs: 70_000, do: 'addAgent', agent: { id: 'new', resources: 'cpus:3;mem:4096' } }),
  )
  expect(ofApi(chapters).length).toBeGreaterThan(2)
  expect(ofApi(chapters)[2].fromMs).toBeGreaterThanOrEqual(70_000)
})

// Stored links name the chapter that followed a wait, its outcome, and its rows with their first and last records.
describe.each([
  ['two waves', 'sequel-2758', 3351, { 'accept-2768': 2780, 'launch-2776': 2792, 'pull-2797': 2799 }],
  ['five waves', 'sequel-3993', 4359, { 'accept-4004': 4016, 'launch-4012': 4029, 'pull-4031': 4033 }],
  ['recovery', 'sequel-3251', 3391, { 'accept-3263': 3275, 'launch-3271': 3292 }],
])('a stored link to a merged chapter of %s', (name, chapterId, ordinal, rows) => {
  it('opens that chapter, or one of its rows, at the same moment', () => {
    const { trace, scenario, end, chapters } = runOf(name)
    const open = (focus) => momentAt({ trace, scenario, ordinal: end, at: trace.at[end] }, OVERVIEW, WORDS, focus)
    const mergedId = ofApi(chapters)[1].id
    expect(scanOf(trace, scenario).chaptersById.get(chapterId)?.id).toBe(mergedId)
    expect(open({ selectedChapter: { chapterId, ordinal } })).toMatchObject({
      chapter: { id: mergedId },
      now: { ordinal },
    })
    for (const [row, completeOrdinal] of Object.entries(rows)) {
      const moment = open({ selection: { ordinal: Number(row.split('-')[1]), rowId: `${chapterId}/${row}` } })
      expect([moment.chapter.id, moment.now.ordinal]).toEqual([mergedId, completeOrdinal])
    }
  })
})

describe('after a fault', () => {
  it('draws the loss of replacements below their launch on a lost host', () => {
    const racks = ['a', 'b', 'c'].map((rack) => ({ ...hosts(rack, 4, 4), attributes: { rack } }))
    const cuts = [1, 2, 3, 4].map((k) => ({ atMs: 125_000, do: 'cutLink', between: ['master', `b-${k}`] }))
    const web = { id: '/web', ...docker('web:1'), cpus: 0.5, instances: 12, constraints: [['rack', 'GROUP_BY', '3']] }
    const actions = [submit(10_000, web), { atMs: 30_000, do: 'powerOff', agent: 'a-3' }, ...cuts]
    const moment = momentOfResult(overviewOfRun({ ...cluster(actions, 230_000), agents: racks }), cuts[0])
    expect(textsOf(drawn(moment)).filter((text) => /^launch|unreachable/.test(text) && text.includes('/web'))).toEqual([
      '/web × 4 unreachable',
      'launch /web × 4',
      expect.stringMatching(/^\/web × 4 unreachable: sent to b-\d, not yet known to be lost$/),
    ])
  })

  it('brackets the time without service as down, although the app is only degraded now', () => {
    const actions = [
      submit(5000, { id: '/api', cpus: 1.5, instances: 2 }),
      { atMs: 15_000, do: 'addAgent', agent: { id: 'small', resources: 'cpus:2;mem:4096' } },
      { atMs: 25_000, do: 'powerOff', agent: 'big' },
    ]
    const run = overviewOfRun({ ...cluster(actions, 150_000), agents: [{ id: 'big', resources: 'cpus:4;mem:4096' }] })
    const { downBracket, bracket } = drawn(momentOfTime(run, 150_000)).bars
    expect([downBracket.lines[0], bracket.lines[0]]).toEqual(['down', 'degraded'])
    expect(downBracket.extents[0].to).toBe(bracket.extents[0].from)
  })

  it('tells an empty agent to kill its tasks before it is drained', () => {
    const drain = { atMs: 20_000, do: 'drainAgent', agent: 'agent-3' }
    const texts = textsOf(drawn(momentOfResult(overviewOfRun(cluster([drain], 40_000)), drain)))
    expect(texts.slice(-2)).toEqual(['the master tells agent-3 to kill its tasks', 'agent-3 is drained'])
  })
})
