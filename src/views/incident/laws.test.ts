// @module-tag long
import { once } from '#base/once.ts'
import { describe, expect, it } from 'vitest'
import { historyOf } from '#facts/history/history.ts'
import { act, cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { drawn, drawnText, LAPTOP, TALL } from './drawn.fixture.ts'
import { incidentProblems, momentOfResult, momentOfTime } from './incident.fixture.ts'
import { brokenLaws, brokenLawsIn } from './laws.fixture.ts'
import { API, TWO_APP_RUNS, twoApps } from './twoApps.fixture.ts'
import { generatedRuns } from '#verification/truth/generatedRuns.fixture.ts'
import { savedRun, seeds, seedCount } from '#verification/truth/seeds.fixture.ts'

const runs = Object.entries(TWO_APP_RUNS).map(([name, document]) => ({
  name,
  document,
  run: once(() => overviewOfRun(document)),
}))

function lastResultOf(name: string) {
  const { document, run } = runs.find((one) => one.name === name)
  return momentOfResult(run(), document.actions.at(-1))
}

const endOf = (name: string) => momentOfTime(runs.find((one) => one.name === name).run(), 600_000)
const textsOf = ({ items }) => items.map(({ text }) => text)

it.each(runs)('$name obeys the laws after each action and at its end', ({ name, document, run }) => {
  const moments = [...document.actions.slice(2).map((action) => momentOfResult(run(), action)), endOf(name)]
  expect(moments.flatMap(incidentProblems).join('\n\n')).toBe('')
})

/** With another seed, the first instance of /api has another id. */
function withSeed(document, seed: number) {
  const firstTask = () => historyOf(overviewOfRun({ ...twoApps({}), seed, untilMs: 30_000 })).workloads[1].tasks[0].id
  return { ...document, seed, actions: document.actions.map((one) => (one.task ? { ...one, task: firstTask() } : one)) }
}

const [SEED] = seeds(1)
const FURTHER_SEEDS = [1, 2, 3, 4, 5].slice(0, seedCount(1, { nightly: 5 })).map((k) => SEED + k)

it.each(runs)(`$name obeys the laws with the seeds after seed ${SEED}`, ({ document }) => {
  const action = document.actions.at(-1)
  for (const seed of FURTHER_SEEDS) {
    const seeded = { ...withSeed(document, seed), untilMs: action.atMs + 130_000 }
    generatedRuns.set(SEED, seeded)
    const run = overviewOfRun(seeded)
    expect(brokenLaws(momentOfResult(run, action)).join('\n\n'), `seed ${seed}`).toBe('')
  }
})

it('draws each run from its cause to its outcome', async () => {
  const texts = runs.map(({ name }) => `# ${name}\n${drawnText(drawn(lastResultOf(name)))}\n`)
  await expect(texts.join('\n')).toMatchFileSnapshot('__golden__/twoApps.txt', '`npm run golden` writes it')
})

it('the laws notice rows in the wrong order, and a missing wait', () => {
  const drawing = drawn(lastResultOf('no-master'))
  const reversed = brokenLawsIn({ ...drawing, items: drawing.items.toReversed() }).join()
  for (const problem of ['is printed above', 'happens after', 'Next visits', 'above its cause'])
    expect(reversed).toContain(problem)
  const items = drawing.items.filter(({ row }) => row?.shape !== 'pause')
  expect(brokenLawsIn({ ...drawing, items }).join()).toMatch(/no row shows "40\ss without a master"/)
})

/** With one agent and one launch per offer, each replacement waits for a delay of its own. */
const staggeredReboot = once(() => {
  const { agents, frameworks, ...rest } = TWO_APP_RUNS.reboot
  const flags = { maxInstancesPerOffer: 1 }
  const document = {
    ...rest,
    agents: [{ id: 'agent-1', resources: agents[0].resources }],
    frameworks: [{ ...frameworks[0], flags }],
  }
  return momentOfTime(overviewOfRun(document), 600_000)
})

it('keeps another app’s closed chapter at its time, also within an open one', () => {
  const { shown } = drawn(staggeredReboot())
  expect(shown.lines.map(({ label }) => label)).toContain('A new instance of /web')
  const times = shown.chapters.map(({ fromMs }) => fromMs)
  expect(times).toEqual(times.toSorted((a, b) => a - b))
})

it('keeps the line of a closed cause in view', () => {
  const { items, fits } = drawn(endOf('mark-gone'))
  expect(items[0]).toMatchObject({ chapter: { kind: 'fault', subject: 'agent-1' } })
  expect(fits).toBe(true)
})

it('ends the bracket at the first passed check, which counts', () => {
  for (const area of [LAPTOP, TALL]) {
    const { bars, items, placeOf } = drawn(staggeredReboot(), area)
    expect(items[placeOf(bars.bracket.extents[0].to)].text).toMatch(/passes its health check.*: 1 of 2 is healthy$/)
    expect(items.at(-1).text).toMatch(/: 2 of 2 are healthy$/)
  }
})

it('starts a collapsed launch at its scheduler’s lane, and sets old bars apart', () => {
  const { items, columns, bars } = drawn(lastResultOf('upgrade'))
  const [left] = items.find(({ pill }) => pill).pill
  expect(columns.x('framework:marathon') - left).toBe(10)
  expect(bars.versions).toEqual({ oldColumns: 2, labels: ['0 old', '2 new'] })
})

it('labels the bars of a rollback with their versions', () => {
  const { document } = savedRun('summaries/rollback-old')
  expect(drawn(momentOfTime(overviewOfRun(document), 60_000)).bars.versions.labels).toEqual(['v2 × 3', 'v3 × 3'])
})

it('shows the bars of all apps when the master crashes', () => {
  const { bars } = drawn(momentOfTime(runs.find(({ name }) => name === 'no-master').run(), 69_000))
  expect(bars.totals.map(({ owner, count }) => `${owner.app} ${count}`)).toEqual(['/web 3', '/api 2'])
})

describe('with a second app on two agents', () => {
  const checks = [{ protocol: 'COMMAND', command: { value: 'true' }, intervalSeconds: 5, delaySeconds: 0 }]
  const runWith = (incident, seed = 1) =>
    overviewOfRun({ ...twoApps(incident, { ...API, cpus: 1, healthChecks: checks }), seed, untilMs: 150_000 })

  it('its launch fits a laptop, from the request to the outcome', () => {
    const drawing = drawn(momentOfResult(runWith({}), { atMs: 20_000 }))
    expect(textsOf(drawing).slice(1)).toEqual([
      'run /api × 2',
      'sends 3 offers',
      'accepts agent-1 and agent-2',
      'declines agent-3: not needed',
      'launch /api × 2',
      'agent-1 and agent-2 pull nginx:1.26: 2.4 s to 4.5 s',
      'start /api × 2',
      '/api × 2 running',
      '/api × 2 pass their health checks',
    ])
    expect(drawing.fits).toBe(true)
  })

  it('a drain’s kills stand above the launch that the first of them causes', () => {
    const moment = momentOfResult(runWith({ 45_000: { do: 'drainAgent', agent: 'agent-1' } }, 5), { atMs: 45_000 })
    expect(textsOf(drawn(moment)).find((text) => /^launch|killed/.test(text))).toMatch(/^\/web × 3 killed/)
    expect(incidentProblems(moment)).toEqual([])
  })

  it('the result of a master’s restart waits for an instance whose end Marathon has missed', () => {
    const [{ id: task }] = historyOf(runWith({})).workloads[1].tasks
    const incident = {
      55_000: { do: 'crashMaster' },
      56_000: { do: 'failTask', task },
      66_000: { do: 'restartMaster' },
    }
    const moment = momentOfResult(runWith(incident), { atMs: 66_000 })
    expect(moment.result.headline).toBe('/api has its instances back')
    expect(moment.now.at).toBeGreaterThan(90_000)
    expect(incidentProblems(moment)).toEqual([])
  })
})

describe('a plain launch', () => {
  it('fits a laptop with all its numbered steps, a pull and a health check', () => {
    const drawing = drawn(momentOfResult(runs[0].run(), { atMs: 20_000 }))
    const steps = drawing.items.flatMap(({ row }) =>
      row?.hidesSteps ? [] : (row?.hops ?? []).flatMap(({ step }) => step ?? []),
    )
    expect([...new Set(steps)]).toEqual([4, 5, 6, 7, 8, 9, 10, 11, 12])
    expect(textsOf(drawing).filter((text) => /pull|health/.test(text))).toHaveLength(2)
    expect(drawing.fits).toBe(true)
  })

  it('has one row for the wait for a check’s interval, and shows a merged row that a link names', () => {
    const api = { ...API, healthChecks: [{ protocol: 'HTTP', portIndex: 0, intervalSeconds: 60 }] }
    const scale = { do: 'scaleApp', framework: 'marathon', app: '/api', instances: 4 }
    const run = overviewOfRun({ ...twoApps({ 30_000: scale }, api), untilMs: 100_000 })
    const moment = momentOfResult(run, { atMs: 30_000 })
    const { time, label } = moment.result.phases.at(-1)
    expect(label).toMatch(/^until the next health check, which runs every 60\ss$/)
    const [pause, check] = drawn(moment, TALL).items.slice(-2)
    expect([pause.row.label, check.text]).toEqual([`${time} ${label}`, '/api × 2 pass their health checks'])
    const note = pause.row.members.find(({ records }) => records.length > 0)
    expect(drawn(moment, TALL, { revealed: note.records }).items.map(({ row }) => row?.id)).toContain(note.id)
  })
})

it.each([1, 3])('an app that is down keeps its outage when it is scaled to %i', (instances) => {
  const actions = [
    submit(10_000, { id: '/web', instances: 2 }),
    { atMs: 25_000, do: 'powerOff', agent: 'agent-1' },
    act(30_000, 'scaleApp', { app: '/web', instances }),
  ]
  const moment = momentOfTime(overviewOfRun(cluster(actions, 70_000)), 60_000)
  const { bars, items } = drawn(moment)
  expect(moment.result).toMatchObject({ headline: '/web is still down', affected: { downMs: 30_000 } })
  expect(items[0]).toMatchObject({ text: 'agent-1 loses power', isOpen: true })
  expect(bars.bracket.lines.join(' ')).toMatch(/^down 35\ss$/)
  expect(incidentProblems(moment)).toEqual([])
})

it('ends the old processes at their kill when all are replaced at once', () => {
  const update = { do: 'updateApp', framework: 'marathon', app: { id: '/web', env: { MODE: 'new' } } }
  const run = overviewOfRun({ ...twoApps({ 60_000: update }), untilMs: 80_000 })
  for (const area of [LAPTOP, TALL]) {
    const { bars, items, placeOf } = drawn(momentOfResult(run, { atMs: 60_000 }), area)
    const kill = items.findIndex(({ row }) => row?.events?.kind === 'kill')
    expect(bars.bars.filter(({ isOld }) => isOld).map(({ to }) => placeOf(to) >= kill)).toEqual([true, true, true])
  }
})
