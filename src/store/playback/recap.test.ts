// @module-tag long
import { cluster, submit } from '#narration/chapters/chapters.fixture.ts'
import { range } from 'd3'
import { expect, it, vi } from 'vitest'
import { runCommand } from '../commands/commands.ts'
import { placeOf } from '../links/arrival.ts'
import { momentOf } from './moment.ts'
import { playToOutcome } from './outcome.ts'
import { watchRecap } from './recap.ts'
import { watching, WORDS } from './watching.fixture.ts'

const LAUNCH = [submit(10_000, { id: '/web', instances: 3 })]
const NGINX = { id: '/nginx', container: { type: 'DOCKER', docker: { image: 'nginx:1.27' } } }
const POWER_FAILURE = [...LAUNCH, { atMs: 20_000, do: 'powerOff', agent: 'agent-1' }]
const TWELVE = [
  ...LAUNCH,
  ...range(2, 11).map((n) => submit(n * 10_000, { id: `/app${n}`, cpus: 0.1, mem: 32 })),
  { atMs: 110_000, do: 'crashMaster' },
  { atMs: 130_000, do: 'restartMaster' },
]

/** A user at the result of the action at `atMs`. An embedded page stands for someone else's run. */
async function atResult(actions, { embed = true, atMs = actions.at(-1).atMs } = {}) {
  const user = await watching()
  const { app, work, watch } = user
  app.intents.openDocument(cluster(actions, 900_000), { name: '', base: null })
  app.store.setState({ embed })
  app.playback.seekTime(atMs - 1)
  work()
  playToOutcome(app, { atMs })
  app.playback.skipToResult()
  await watch()
  const place = () => placeOf(app.store.getState())
  return { ...user, place, shared: place() }
}

it.each([
  ['a power failure', POWER_FAILURE, { figure: 'overview' }, 9999],
  ['twelve actions', TWELVE, { figure: 'overview' }, 99_999],
  ['twelve actions in detail', TWELVE, { depth: 2 }, 99_999],
])('narrates the end of %s within 45 s, and ends at the shared moment', async (_, actions, view, startMs) => {
  const { app, at, watch, place, shared } = await atResult(actions)
  app.intents.setView(view)
  const titles = new Set()
  app.playback.status.subscribe(({ narration }) => narration?.lines.length && titles.add(narration.title))
  watchRecap(app)
  expect(at()).toBe(startMs)
  expect(await watch()).toBeLessThanOrEqual(45_000)
  expect(titles.size).toBeGreaterThanOrEqual(Math.min(3, actions.length))
  expect(place()).toEqual(shared)
})

it.each([
  ['Skip', ({ playback }) => playback.skipToResult()],
  ['a pause', (app) => (runCommand(app, 'play'), runCommand(app, 'play'))],
  ['Next', (app) => (app.playback.step(1), runCommand(app, 'play'))],
  ['a jump', (app) => (app.playback.jumpToRecord(app.store.getState().cursor.ordinal - 5), app.page.play())],
])('ends at a shared step after %s', async (_, interrupt) => {
  const { app, watch, place } = await atResult(POWER_FAILURE)
  for (let n = 0; n < 3; n += 1) app.playback.step(-1)
  const shared = place()
  expect(momentOf(app.store.getState(), WORDS).isSummary).toBe(false)
  app.playback.toStart()
  watchRecap(app, shared)
  await vi.advanceTimersByTimeAsync(4000)
  interrupt(app)
  await watch()
  expect(place()).toEqual(shared)
})

it.each([{ figure: 'overview' }, { depth: 1 }])('Play replays at the last result in %o', async (view) => {
  const { app, at, watch, place, shared } = await atResult(POWER_FAILURE)
  app.intents.setView(view)
  const times = []
  app.store.subscribe(() => times.push(at()))
  runCommand(app, 'play')
  await watch()
  expect([Math.min(...times), Math.max(...times)]).toEqual([9999, shared.cursor.at])
  expect(place()).toEqual(shared)
})

it('Play replays a launch whose status update stays stuck', async () => {
  const { app, at, watch, place, shared } = await atResult([submit(10_000, NGINX), { atMs: 11_100, do: 'crashMaster' }])
  const times = []
  app.store.subscribe(() => times.push(at()))
  runCommand(app, 'play')
  await watch()
  expect(Math.min(...times)).toBe(9999)
  expect(place()).toEqual(shared)
})

it.each([
  ['in your own run', LAUNCH, { embed: false }, (app) => runCommand(app, 'play')],
  ['for a script', LAUNCH, {}, (app) => app.page.play()],
  ['before a later action', POWER_FAILURE, { atMs: 10_000 }, (app) => runCommand(app, 'play')],
  ['while an app keeps failing', [submit(10_000, { id: '/web', cmd: 'exit 1' })], {}, (app) => runCommand(app, 'play')],
])('Play advances the clock %s', async (_, actions, options, play) => {
  const { app, at, work, shared } = await atResult(actions, options)
  const times = []
  app.store.subscribe(() => times.push(at()))
  play(app)
  for (let n = 0; n < 5; n += 1) {
    work()
    await vi.advanceTimersByTimeAsync(1000)
  }
  expect(Math.min(...times)).toBe(shared.cursor.at)
  expect(at()).toBeGreaterThan(shared.cursor.at)
})
