import { dataCentre } from '#content/scenarios/large.ts'
import { withTeams } from '#derive/contest/teams.ts'
import { drfOrderForGrant } from '#derive/drf/order.ts'
import { expect, it, vi } from 'vitest'
import { cursorAtRecord, playbackMoment } from '../session/session.ts'
import { stopsIn } from '../session/shownDiagram.ts'
import { momentOf } from './moment.ts'
import { playToOutcome } from './outcome.ts'
import { Pace } from './pace.ts'
import { WORDS, watching } from './watching.fixture.ts'

/** The flights that Play has animated, in their order. */
function flightsOf({ playback }) {
  const flights = []
  playback.status.subscribe(({ flight, isRepeating }, before) => {
    if (before.flight && flight !== before.flight) flights.push({ ...before.flight, isRepeating })
  })
  return flights
}

async function playground() {
  const user = await watching()
  const launch = (id: string, more = {}): Promise<number> => {
    const app = { id, cmd: 'serve', cpus: 1, mem: 64, instances: 2, ...more }
    user.app.intents.act({ do: 'submitApp', framework: 'marathon', app }, id)
    playToOutcome(user.app)
    return user.watch()
  }
  return { ...user, launch }
}

function stopsBetween({ store }, from: number, to: number): readonly number[] {
  const { nextStop } = stopsIn(store.getState())
  const ordinals = []
  for (let stop = nextStop(from); stop && stop.ordinal <= to; stop = nextStop(stop.ordinal)) ordinals.push(stop.ordinal)
  return ordinals
}

it('passes quickly over a second launch, in which Next still stops at every row', async () => {
  const { app, launch } = await playground()
  const firstMs = await launch('/web')
  const start = app.store.getState().cursor
  expect(await launch('/api')).toBeLessThan(firstMs / 2)
  expect(app.playback.status.getState().isRepeating).toBe(false)
  const rows = stopsBetween(app, start.ordinal, app.store.getState().cursor.ordinal)
  expect(rows.length).toBeGreaterThan(6)
  app.playback.pauseAt(start)
  for (const ordinal of rows) {
    app.playback.step(1)
    await vi.advanceTimersByTimeAsync(2000)
    expect(app.store.getState().cursor.ordinal).toBe(ordinal)
  }
})

it.each([1, 2, 3] as const)('passes quickly over a second launch at depth %i too', async (depth) => {
  const { app, launch } = await playground()
  app.intents.setView({ figure: 'sequence', depth })
  const flights = flightsOf(app)
  const slowRowsOf = async (id: string) => {
    expect(await launch(id)).toBeLessThanOrEqual(15_000)
    const slow = flights.splice(0).filter(({ isRepeating }) => !isRepeating)
    return slow.map(({ stop }) => stop.topic).join()
  }
  expect(await slowRowsOf('/web')).toMatch(/ResourceOffersMessage.*ACCEPT.*RunTaskMessage.*TASK_STARTING.*TASK_RUNNING/)
  expect(await slowRowsOf('/api')).not.toMatch(/ResourceOffersMessage|ACCEPT|RunTaskMessage|StatusUpdateMessage/)
})

it('does not change the caption for an instant because of a single repeated row', { tags: 'long' }, async () => {
  const { app, launch, watch, branch, work } = await playground()
  await launch('/web', { mem: 512, instances: 3 })
  app.intents.edit(withTeams(branch().document, playbackMoment(app.store.getState())), 'teams')
  work()
  const flights = flightsOf(app)
  playToOutcome(app)
  await watch()
  expect(flights.map(({ isRepeating }) => (isRepeating ? 'r' : '-')).join('')).not.toMatch(/-rr?-/)
})

it('gives the time to what is new: the decline of an app that is too big', { tags: 'long' }, async () => {
  const { app, launch } = await playground()
  await launch('/web')
  const flights = flightsOf(app)
  await launch('/big', { cpus: 6 })
  const repeats = (kind: string) => flights.find(({ stop }) => stop.rowId.includes(`/${kind}-`)).isRepeating
  expect([repeats('offer'), repeats('decline')]).toEqual([true, false])
})

it('plays a launch as slowly again after a jump back to its start', async () => {
  const { app, launch, watch } = await playground()
  const start = app.store.getState().cursor
  const firstMs = await launch('/web')
  const { ordinal } = app.store.getState().cursor
  app.playback.pauseAt(start)
  app.intents.playUntil(ordinal)
  expect(Math.abs((await watch()) - firstMs)).toBeLessThan(1500)
})

it('reaches the result of a long rolling upgrade within 15 s', { tags: 'long' }, async () => {
  const { app, launch, watch, branch } = await playground()
  const upgradeStrategy = { minimumHealthCapacity: 1, maximumOverCapacity: 0 }
  await launch('/web', { cpus: 0.25, instances: 20, upgradeStrategy })
  app.intents.act({ do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'serve 2' } }, 'upgrade')
  playToOutcome(app)
  expect(await watch()).toBeLessThanOrEqual(15_000)
  expect([app.playback.status.getState().pause?.reason, branch().scenario.actions.length]).toEqual(['outcome', 2])
})

it('plays a round of offers to 30 frameworks in a few steps', async () => {
  const { app, work, watch } = await watching()
  app.intents.openDocument({ ...dataCentre(60, 30, 1), untilMs: 1900 }, { name: '', base: null })
  work()
  const flights = flightsOf(app)
  app.intents.setPlaying(true)
  await watch()
  expect(flights.length).toBeLessThan(stopsBetween(app, -1, Infinity).length / 4)
})

it('plays a round in one step although the worker is only a few of its rows ahead', () => {
  const ordinals = [0, 2000, 4000, 6000, 8000]
  const stopAt = (ordinal) => (ordinal === undefined ? null : { ordinal, topic: 'decline' })
  const stops = {
    nextStop: (after) => stopAt(ordinals.find((ordinal) => ordinal > after)),
    previousStop: (before) => stopAt(ordinals.findLast((ordinal) => ordinal < before)),
  }
  const scenario = { master: { allocationIntervalMs: 1000 } }
  const now = { ordinal: 0, at: 0, trace: { at: new Float64Array(10_000) }, scenario }
  const course = { now, stops, target: null, awaitsTarget: false }
  expect(new Pace(course, 1).next(stopAt(2000), course).stop.ordinal).toBe(8000)
})

it('plays only decisions that follow the plain rule when two teams begin to compete', { tags: 'long' }, async () => {
  const { app, launch, watch, branch, work } = await playground()
  await launch('/web', { mem: 512, instances: 3 })
  app.intents.edit(withTeams(branch().document, playbackMoment(app.store.getState())), 'teams')
  work()
  const flights = flightsOf(app)
  playToOutcome(app)
  await watch()
  const { trace } = branch()
  const skipReasons = flights
    .filter(({ stop }) => stop.topic === 'decision')
    .map(({ stop }) => momentOf(app.store.getState(), WORDS, cursorAtRecord(trace, stop.ordinal)).decision)
    .map(({ allocation, grant }) => drfOrderForGrant(trace, allocation, grant).entries.map((one) => one.skipReason))
  expect(skipReasons.length).toBeGreaterThan(3)
  expect(skipReasons.flat()).not.toContain('Filtered')
})
