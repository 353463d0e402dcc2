// @module-tag long
/** Watches whole playbacks on a virtual clock, and times what the caption shows. */
import { makeRng } from '#base/rng.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { scanOf } from '#narration/chapters/overview.ts'
import { team } from '#model/scenario/team.ts'
import { pick } from '#verification/fuzz/cluster.ts'
import { randomApp } from '#verification/truth/userCluster.fixture.ts'
import { range } from 'd3'
import { expect, it, onTestFinished, vi } from 'vitest'
import { play } from './example.ts'
import { momentOf } from './moment.ts'
import { playToOutcome } from './outcome.ts'
import { watching, WORDS } from './watching.fixture.ts'
import { seedCount } from '#verification/truth/seeds.fixture.ts'

const framework = 'marathon'
const submit = (id: string, more = {}) => ({
  do: 'submitApp',
  framework,
  app: { id, cmd: 'serve', cpus: 1, mem: 512, instances: 3, ...more },
})
const POWER_OFF = { do: 'powerOff', agent: 'agent-1' }

function expectReadable({ text, ms }): void {
  const characters = text.match(/\p{sc=Han}/gu)?.length
  const leastMs = characters ? (characters / 6) * 1000 : (text.split(/\s+/).length / 200) * 60_000
  expect(ms, text).toBeGreaterThanOrEqual(Math.max(1500, Math.round(leastMs)))
}

/** A sentence comes before its row has arrived, and the row is drawn next. No later action passes under it. */
function expectInStep({ text, row, cursor, flights }): void {
  expect(cursor, text).toBeLessThan(row.completeOrdinal)
  expect(flights[0]?.rowId, text).toBe(row.id)
  // The sentence of an upgrade's round speaks for its launch too.
  const news =
    row.events?.kind === 'kill' && row.turnHeadline ? /^action|^lost|kill|FAILED/ : /^action|^lost|accept|kill|FAILED/
  expect(
    flights.filter(({ rowId, topic }) => rowId !== row.id && news.test(topic)),
    text,
  ).toEqual([])
}

async function viewer(scenarioId?: string) {
  const user = await watching(scenarioId)
  const { app } = user
  const now = () => setTimeout.clock.now
  const lines = []
  let current = null
  app.playback.status.subscribe(({ narration, flight }, before) => {
    const line = narration?.isCurrent ? narration.lines.at(-1) : undefined
    if (narration?.lines !== before.narration?.lines || narration?.isCurrent !== before.narration?.isCurrent) {
      if (current) current.ms = now() - current.fromMs
      current = line && { ...line, fromMs: now(), cursor: app.store.getState().cursor.ordinal, flights: [] }
      if (current) lines.push({ title: narration.title, current })
    }
    if (flight && flight !== before.flight) current?.flights.push({ ...flight.stop, atMs: now() })
  })
  const watch = async () => {
    const ms = await user.watch()
    const shown = lines.splice(0).map(({ title, current: line }) => ({ title, ...line }))
    shown.forEach(expectReadable)
    if (app.store.getState().view.figure === 'overview') {
      shown.forEach(expectInStep)
      expect(ms).toBeLessThanOrEqual(20_000)
    }
    return { ms, shown, texts: shown.map(({ step, text }) => `${step} ${text}`.trim().replaceAll('\u00a0', ' ')) }
  }
  const begin = (action): void => {
    expect(app.intents.act(action, 'action')).toBe(true)
    playToOutcome(app)
  }
  const act = (action) => {
    begin(action)
    return watch()
  }
  return { ...user, watch, begin, act }
}

const FIRST_LAUNCH = [
  '4 You ask Marathon to run /web × 3',
  '5 The master offers 3 agents to Marathon',
  '6 Marathon accepts agent-1',
  '7 The master sends the launch to agent-1',
  '8 agent-1 starts 3 instances of /web',
  '9–12 The status travels back to you',
]

it('lists each step of a first launch, and sums up a second one', async () => {
  const { act } = await viewer()
  const first = await act(submit('/web'))
  expect(first.texts).toEqual(FIRST_LAUNCH)
  expect(first.ms).toBeLessThanOrEqual(15_000)
  const { flights, fromMs } = first.shown.at(-1)
  expect(flights.map(({ atMs }) => atMs - fromMs)).toEqual([0, 600, 1200, 1800])
  const second = await act(submit('/api'))
  expect(second.texts).toEqual(['4 You ask Marathon to run /api × 3', 'Marathon launches /api × 3 on 2 agents'])
  expect(second.ms).toBeLessThanOrEqual(6000)
  expect((await act(submit('/big', { cpus: 6 }))).texts.at(-1)).toContain('Marathon declines')
})

it.each([1, 2, 3] as const)('has the same sentences at depth %i', async (depth) => {
  const { app, act } = await viewer()
  app.intents.setView({ figure: 'sequence', depth })
  expect((await act(submit('/web'))).texts).toEqual(FIRST_LAUNCH)
  expect((await act(POWER_OFF)).texts.at(-1)).toMatch(/^Marathon launches \/web × 3 on agent-\d$/)
})

it.each([1, 2, 3] as const)('passes quickly over a second launch at depth %i too', async (depth) => {
  const { app, act } = await viewer()
  app.intents.setView({ figure: 'sequence', depth })
  const [first, second] = [await act(submit('/web')), await act(submit('/api'))]
  expect(first.ms).toBeLessThanOrEqual(20_000)
  expect(second.ms).toBeLessThan(first.ms / 2)
  expect(second.texts).toHaveLength(2)
})

it.each(EXAMPLES.map(({ id }) => id))('narrates the example %s, and skips to the same result', async (id) => {
  const { app, watch, leave } = await viewer(id)
  play(app)
  const { shown } = await watch()
  expect(shown.length).toBeGreaterThan(1)
  expect(shown[0].title).not.toBe('The cluster starts')
  leave()

  const hurried = await watching(id)
  play(hurried.app)
  hurried.app.playback.skipToResult()
  expect(await hurried.watch()).toBeLessThan(1000)
  expect(hurried.app.store.getState().cursor).toEqual(app.store.getState().cursor)
  expect(hurried.app.playback.isAutoPaused).toBe(true)
})

it.each(range(seedCount(5, { nightly: 20 })))('narrates generated run %i from its cause on', async (seed) => {
  const rng = makeRng(seed, 'narration')
  const { app, act } = await viewer()
  if (seed % 4 === 0) app.opener.writer.set({ lang: 'zh', words: makeWords('zh', zh) })
  const change = pick(rng, [
    POWER_OFF,
    { do: 'crashAgent', agent: 'agent-1' },
    { do: 'cutLink', between: ['master', 'agent-1'] },
    { do: 'crashMaster' },
    { do: 'scaleApp', framework, app: '/web', instances: 9, force: true },
    { do: 'updateApp', framework, app: { id: '/web', cmd: pick(rng, ['serve 2', 'exit 1']) }, force: true },
  ])
  for (const action of [submit('/web', randomApp(rng, '/web')), change])
    expect((await act(action)).shown.map(({ row }) => row.events?.kind)).toContain('action')
})

/** The contested offers that the diagram shows at the cursor. */
function diagramTurns(app) {
  const { now, chapter } = momentOf(app.store.getState(), WORDS)
  const { rows } = pageOverviewOf(now.trace, now.scenario, WORDS).bodyAt(chapter.id, now.ordinal)
  return rows.filter(({ events, decision }) => events?.kind === 'offer' && decision)
}

it('narrates the five turns of the example of fair shares with their shares', async () => {
  const { app, watch } = await viewer('fair-shares')
  play(app)
  expect((await watch()).texts.filter((text) => text.includes(' is next'))).toEqual([
    'analytics is next: tied at 0%',
    'builds is next: share 0% < 22%',
    'analytics is next: share 22% < 33%',
    'builds is next: share 33% < 44%',
    'analytics is next: share 44% < 67%',
  ])
})

it.each(range(seedCount(2, { nightly: 6 })))(
  'narrates the turns of generated contest %i in order, or says that it sums them up',
  async (seed) => {
    const rng = makeRng(seed, 'contest')
    const { app, work, watch } = await viewer()
    const duration = pick(rng, [{}, {}, { runMs: 8000 }])
    const frameworks = ['a', 'b', 'c']
      .slice(0, 2 + (seed % 2))
      .map((id) => team(id, { count: 20, cpus: pick(rng, [1, 2, 3]), mem: pick(rng, [512, 2048, 4096]), ...duration }))
    const agents = [{ id: 'agent', count: pick(rng, [1, 2]), resources: 'cpus:8;mem:16384' }]
    const roles = { a: { weight: pick(rng, [1, 1, 2]) } }
    const document = { version: 1, seed, agents, frameworks, roles, untilMs: 60_000 }
    expect(app.intents.openDocument(document, { name: '', base: null })).toBe(true)
    work()
    playToOutcome(app, { atMs: 0 })
    const told = (await watch()).shown.filter(({ row }) => row.turnHeadline)
    const turns = diagramTurns(app)
    expect(told.length).toBeGreaterThan(2)
    expect(told.map(({ row }) => row.id)).toEqual(turns.slice(0, told.length).map(({ id }) => id))
    const singles = told.filter(({ isSummary }) => !isSummary)
    for (const { text, row } of singles)
      expect(text).toMatch(new RegExp(`^${row.owner.framework} is .*(%|skipped|only)`))
    expect(told.slice(singles.length).map(({ text }) => text)).toEqual(
      singles.length < turns.length ? ['Further turns are fast-forwarded'] : [],
    )
  },
)

it('narrates each round of a rolling upgrade', async () => {
  const { app, watch } = await viewer('rolling-upgrade')
  play(app)
  expect((await watch()).texts.slice(1, -1)).toEqual([
    ...[4, 3, 2].map((old) => `Marathon replaces 1 of ${old} old instances`),
    'Marathon replaces the last old instance',
  ])
})

it('says that it sums up the rounds of a long upgrade', async () => {
  const { act } = await viewer()
  const upgradeStrategy = { minimumHealthCapacity: 0.9, maximumOverCapacity: 0 }
  await act(submit('/web', { instances: 10, upgradeStrategy }))
  const { texts } = await act({ do: 'updateApp', framework, app: { id: '/web', cmd: 'serve 2' } })
  expect(texts.filter((text) => /^Marathon replaces \d of \d+ old instances$/.test(text)).length).toBeGreaterThan(1)
  expect(texts.filter((text) => text === 'Further rounds are fast-forwarded')).toHaveLength(1)
})

it('moves the cursor through the missed pings, so that every view follows the clock', async () => {
  const { app, watch } = await viewer('dead-host')
  const times = new Set<number>()
  app.store.subscribe(({ cursor }) => times.add(cursor.at))
  play(app)
  await watch()
  expect([...times].filter((at) => at > 35_000 && at < 100_000).length).toBeGreaterThan(5)
  expect([...times]).toEqual([...times].sort((a, b) => a - b))
})

it('waits while the tab is hidden', async () => {
  const { app, begin, work, watch } = await viewer()
  const tab = Object.assign(new EventTarget(), { hidden: true })
  vi.stubGlobal('document', tab)
  onTestFinished(() => void vi.unstubAllGlobals())
  begin(submit('/web'))
  work()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(app.playback.status.getState().narration.lines).toHaveLength(1)
  Object.assign(tab, { hidden: false }).dispatchEvent(new Event('visibilitychange'))
  expect((await watch()).texts).toEqual(FIRST_LAUNCH)
})

it('narrates nothing in a challenge', async () => {
  const { app, act } = await viewer()
  app.panels.setState({ lesson: { parts: [{ goal: {} }] } })
  const { ms, texts } = await act(submit('/web'))
  expect([ms > 0, texts]).toEqual([true, []])
})

it('names both apps in the title while the diagram alternates between their launches', async () => {
  const { app, begin, watch, branch } = await viewer()
  const titles = new Set()
  app.playback.status.subscribe(({ narration }) => narration && titles.add(narration.title))
  app.intents.act(submit('/nginx', { container: { type: 'DOCKER', docker: { image: 'nginx' } } }), 'action')
  begin(submit('/crash', { cmd: 'sleep 2; exit 1', instances: 1 }))
  const { shown } = await watch()
  const appOf = ({ chapterId }) => scanOf(branch().trace, branch().scenario).chaptersById.get(chapterId).workload?.id
  const besideOtherApp = shown.filter(({ row, flights }) =>
    flights.some((one) => appOf(one) && row.owner?.app && appOf(one) !== row.owner.app),
  )
  expect(besideOtherApp.map(({ text }) => text)).toEqual([])
  expect([...titles].at(-1).split(' · ').toSorted()).toEqual(['Submit /crash', 'Submit /nginx'])
})
