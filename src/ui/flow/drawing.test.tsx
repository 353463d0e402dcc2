// @vitest-environment happy-dom
// @module-tag long
/** What Flow's sheet and its exports show of the running cluster. */
import { RUNNING_CLUSTER } from '#content/scenarios/running-cluster.ts'
import { hostsAt } from '#views/flow/bars.ts'
import { bottomOf, flowSheetOf } from '#views/flow/sheet.ts'
import { historyOf } from '#facts/history/history.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { placeOf } from '#store/links/arrival.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { playbackMoment } from '#store/session/session.ts'
import { simulate } from '#sim/simulate.ts'
import { expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { drawSheet, idOfRow } from './drawSheet.ts'
import { flowFigureAt, flowText } from './flowFigure.ts'
import { FlowFigureLayout } from './FlowFigureLayout.tsx'
import { layOutLanes } from './lanes.ts'
import { SheetView } from './sheetView.ts'

const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app })
const clusterWith = (untilMs, actions) => ({
  ...RUNNING_CLUSTER,
  untilMs,
  actions: [...RUNNING_CLUSTER.actions, ...actions],
})

async function pageAt(atMs, actions) {
  const { app, work } = await renderInApp(null)
  app.intents.openDocument(clusterWith(200_000, actions), { name: '', base: null })
  for (let round = 0; round < 4; round += 1) {
    work()
    app.intents.setPlaying(false)
    app.playback.seekTime(atMs)
  }
  return app
}

/** Each of the `changes` is applied to the options in turn. */
function viewOnPhone(app, height, changes = [{}]) {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  const lanes = layOutLanes(['marathon', 'batch'], hostsAt(playbackMoment(app.store.getState())), 390, () => 50)
  const options = { lanes, words: WORDS, colorOf: () => 'red', width: 390, height, scrollX: 0 }
  const view = new SheetView(app, svg, () => undefined)
  for (const change of changes) view.setOptions({ ...options, ...change })
  const textsOf = (selector) => [...svg.querySelectorAll(selector)].map(({ textContent }) => textContent.trim())
  return { view, textsOf }
}

const drawOnPhone = (...args) => viewOnPhone(...args).textsOf

it('a link to the result of an outage shows the last ping on a phone', async () => {
  const app = await pageAt(170_000, [{ atMs: 36_000, do: 'powerOff', agent: 'agent-1' }])
  expect(drawOnPhone(app, 250)('[data-kind=ping]')).toEqual([])
  app.store.setState((session) => ({
    arrival: { branch: session.current, comparedWith: session.comparedWith, place: placeOf(session) },
  }))
  expect(drawOnPhone(app, 250)('[data-kind=ping]')).toContain('ping 5 of 5: no answer')
})

it('a link’s selected row stays in view when the part of its lesson arrives', async () => {
  const app = await pageAt(170_000, [{ atMs: 36_000, do: 'powerOff', agent: 'agent-1' }])
  const { rows } = flowSheetOf(playbackMoment(app.store.getState()))
  const [ordinal] = rows.find(({ kind }) => kind === 'ping').records
  app.intents.select({ kind: 'record', ordinal })
  const pingsAfter = (changes) => drawOnPhone(app, 250, changes)('[data-kind=ping]')
  expect(pingsAfter([{ earlierUntil: -1 }])).toContain('ping 1 of 5: no answer')
  expect(pingsAfter([{ earlierUntil: -1 }, { earlierUntil: ordinal }])).toContain('ping 1 of 5: no answer')
})

it('a phone’s tag for two apps has a mark and their whole names', async () => {
  const app = { id: '/mailer', cmd: './serve', cpus: 0.1, mem: 32 }
  const apps = [app, { ...app, id: '/search', constraints: [['hostname', 'UNIQUE']] }].map((one) => submit(32_000, one))
  expect(drawOnPhone(await pageAt(38_000, apps), 2000)('[data-tag=accepted]').join()).toContain('✓ /search /mailer')
})

it('a declined host has a mark and a reason for each waiting app', async () => {
  const apps = [
    { id: '/a', cpus: 6 },
    { id: '/b', mem: 6000 },
  ].map((app) => submit(32_000, { cmd: './serve', ...app }))
  const [a, b] = drawOnPhone(await pageAt(38_000, apps), 2000)('[data-tag=refused]').slice(-2)
  expect(a).toMatch(/^✕ \/a \d\sCPUs short$/)
  expect(b).toMatch(/^✕ \/b [\d.,]+\s[MG]B/)
})

it('a task’s start stands above its failed health check', async () => {
  const healthChecks = [{ protocol: 'MESOS_HTTP', path: '/', delaySeconds: 0, gracePeriodSeconds: 60 }]
  const app = {
    id: '/sick',
    cmd: './serve',
    cpus: 0.1,
    mem: 32,
    healthChecks,
    portDefinitions: [{ port: 0 }],
    env: { MESOSCOPE_HEALTHY_AFTER: 'never' },
  }
  const textsOf = drawOnPhone(await pageAt(40_000, [submit(32_000, app)]), 2000)
  const tags = textsOf('[data-tag]')
  expect(tags.slice(-2)).toEqual([expect.stringMatching(/^exe/), expect.stringMatching(/^\/sick/)])
})

it('free play fades the rows before the last action', async () => {
  const app = await pageAt(40_000, [submit(32_000, { id: '/new', cmd: './serve', cpus: 0.1, mem: 32 })])
  const textsOf = drawOnPhone(app, 2000)
  expect(textsOf('.rows > [data-earlier]').join()).toContain('launch /web')
  expect(textsOf('.rows > :not([data-earlier])')[0]).toBe('Submit /new')
})

it('a link to a late attempt of a crash loop selects the loop’s row', async () => {
  const app = await pageAt(70_000, [submit(32_000, { id: '/crash', cmd: 'exit 1', cpus: 0.1, mem: 32 })])
  const { acceptedTasks } = historyOf(playbackMoment(app.store.getState())).workload('/crash')
  app.intents.select({ kind: 'record', ordinal: acceptedTasks[3].acceptOrdinal })
  expect(drawOnPhone(app, 400)('[aria-selected=true]').join()).toContain('keeps relaunching /crash')
})

it('an app rides below its arrows, and offers as one bundle for each host', async () => {
  const app = await pageAt(40_000, [submit(32_000, { id: '/new', cmd: './serve', cpus: 0.1, mem: 32 })])
  const known = playbackMoment(app.store.getState())
  const sheet = flowSheetOf(known)
  const lanes = layOutLanes(['marathon', 'batch'], hostsAt(known), 1200, () => 50)
  const cargoAt = (row, nowY) => {
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
    const view = { sheet, lanes, known, nowY, topY: nowY - 300, bottomY: nowY + 36, width: 1200, scrollX: 0 }
    drawSheet(svg, { ...view, bars: [], words: WORDS, colorOf: () => 'red' })
    return svg.querySelector(`#${idOfRow(row)} > .cargo`)
  }
  const newest = (kind) => sheet.rows.findLast((row) => row.kind === kind && !row.isMinor)
  for (const row of ['action', 'accept', 'launch'].map(newest)) {
    expect(cargoAt(row, bottomOf(row) - 14).textContent).toBe('/new')
    expect(cargoAt(row, bottomOf(row))).toBeNull()
  }
  const offer = newest('offer')
  expect(cargoAt(offer, bottomOf(offer) - 14).querySelectorAll('rect')).toHaveLength(offer.lanes.length)
})

it('a lost task gets no cross while its process is running', async () => {
  const job = {
    atMs: 32_000,
    do: 'submitTasks',
    framework: 'lone',
    tasks: [{ id: 'mailer', cpus: 1, mem: 64, runMs: null }],
  }
  const scenario = scenarioOf({
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'lone', kind: 'batch', tasks: [] }],
    actions: [job, { atMs: 40_000, do: 'cutLink', between: ['node', 'master'] }],
    untilMs: 160_000,
  })
  const { trace } = simulate(scenario)
  const figure = flowFigureAt({ trace, scenario, at: 140_000, ordinal: trace.ordinalAt(140_000) }, WORDS)
  await renderInApp(<FlowFigureLayout figure={figure} width={900} />)
  expect(document.body.textContent).toContain('mailer lost')
  expect(document.querySelector('[data-look]').parentElement.querySelector('path')).toBeNull()
})

it('a job’s wait shows the decline filter that causes it', async () => {
  const scenario = scenarioOf({
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }],
    frameworks: [{ id: 'batch', kind: 'batch', refuseMs: 30_000, tasks: [{ id: 'report', atMs: 13_000, cpus: 1 }] }],
    untilMs: 40_000,
  })
  const { trace } = simulate(scenario)
  const figure = flowFigureAt({ trace, scenario, at: 32_000, ordinal: trace.ordinalAt(32_000) }, WORDS, {
    minPx: Infinity,
  })
  await renderInApp(<FlowFigureLayout figure={figure} width={900} />)
  expect(document.querySelector('[data-picture]').textContent).toContain('decline filter')
})

function figureAtEnd(untilMs, actions) {
  const scenario = scenarioOf(clusterWith(untilMs, actions))
  const { trace } = simulate(scenario)
  return flowFigureAt({ trace, scenario, at: untilMs, ordinal: trace.ordinalAt(untilMs) }, WORDS)
}

it('a long export keeps its cause and its newest rows', async () => {
  // Each instance lasts too long to be part of a crash loop.
  const app = { id: '/crash', cmd: 'sleep 61; exit 1', cpus: 0.1, mem: 32, backoffFactor: 1 }
  const figure = figureAtEnd(1_500_000, [submit(40_000, app)])
  expect(flowText('mermaid', figure, {}, WORDS)).toMatch(
    /Submit \/crash[^]*: \d+ rows hidden\n[^]*: 1,?4\d\d(\.\d)?\ss: /,
  )
  await renderInApp(<FlowFigureLayout figure={figure} width={900} />)
  expect(document.querySelectorAll('[data-records]')).toHaveLength(200)
  expect(document.body.textContent).toMatch(/Submit \/crash.*rows hidden/)
})

it('an exported arrow counts only the tasks of its own host', () => {
  const app = { id: '/api', cmd: './serve', cpus: 1, mem: 32, instances: 6 }
  const figure = figureAtEnd(36_000, [submit(32_000, app)])
  const launches = [...flowText('mermaid', figure, {}, WORDS).matchAll(/->>p\d: .*launch \/api(?: × (\d))?$/gm)]
  expect(launches.length).toBeGreaterThan(1)
  expect(launches.reduce((sum, [, count = '1']) => sum + Number(count), 0)).toBe(6)
})

it('draws no row that a lesson hides', async () => {
  const app = await pageAt(170_000, [{ atMs: 36_000, do: 'powerOff', agent: 'agent-1' }])
  const { rows } = flowSheetOf(playbackMoment(app.store.getState()))
  const hiddenUntil = rows.findLast(({ kind }) => kind === 'ping').stop
  const pingsWith = (change) => drawOnPhone(app, 3000, [change])('[data-kind=ping]')
  expect([pingsWith({}).length > 0, pingsWith({ hiddenUntil })]).toEqual([true, []])
})

it('scrolling back makes faded rows readable on a sheet that is shorter than the window', async () => {
  const app = await pageAt(40_000, [{ atMs: 36_000, do: 'powerOff', agent: 'agent-1' }])
  const { view, textsOf } = viewOnPhone(app, 5000)
  expect(textsOf('[data-earlier]')).not.toEqual([])
  view.scrollBy(-50)
  expect(textsOf('[data-earlier]')).toEqual([])
  view.scrollBy(50)
  expect(textsOf('[data-earlier]')).not.toEqual([])
})
