import { dataCentre } from '#content/scenarios/large.ts'
import { withTeams } from '#narration/contest/teams.ts'
import { pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { MAX_SINGLE_TURNS } from '#narration/chapters/rowTopic.ts'
import { drfOrderForGrant } from '#facts/drf/order.ts'
import { expect, it, vi } from 'vitest'
import { cursorAtRecord, playbackMoment } from '../session/session.ts'
import { stopsIn } from '../session/shownDiagram.ts'
import { momentOf } from './moment.ts'
import { playToOutcome } from './outcome.ts'
import { rowsBetween } from './beats.ts'
import { WORDS, watching } from './watching.fixture.ts'

/** The flights that Play has animated, in their order. */
function flightsOf({ playback }) {
  const flights = []
  playback.status.subscribe(({ flight }, before) => {
    if (before.flight && flight !== before.flight) flights.push(before.flight)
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
  const rows = stopsBetween(app, start.ordinal, app.store.getState().cursor.ordinal)
  expect(rows.length).toBeGreaterThan(6)
  app.playback.pauseAt(start)
  for (const ordinal of rows) {
    app.playback.step(1)
    await vi.advanceTimersByTimeAsync(2000)
    expect(app.store.getState().cursor.ordinal).toBe(ordinal)
  }
})

it('plays a launch as slowly again after a jump back to its start', async () => {
  const { app, launch, watch } = await playground()
  const start = app.store.getState().cursor
  const firstMs = await launch('/web')
  app.playback.pauseAt(start)
  app.intents.setPlaying(true)
  expect(Math.abs((await watch()) - firstMs)).toBeLessThan(1500)
})

it('reaches the result of a long rolling upgrade within 20 s', { tags: 'long' }, async () => {
  const { app, launch, watch, branch } = await playground()
  const upgradeStrategy = { minimumHealthCapacity: 1, maximumOverCapacity: 0 }
  await launch('/web', { cpus: 0.25, instances: 20, upgradeStrategy })
  app.intents.act({ do: 'updateApp', framework: 'marathon', app: { id: '/web', cmd: 'serve 2' } }, 'upgrade')
  playToOutcome(app)
  expect(await watch()).toBeLessThanOrEqual(20_000)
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

it('takes the rows before the cursor as shown when Play begins among the messages', async () => {
  const { app, work, branch } = await watching()
  app.intents.openDocument({ ...dataCentre(60, 30, 1), untilMs: 1900 }, { name: '', base: null })
  work()
  app.intents.setView({ figure: 'sequence', depth: 1 })
  const rows = stopsBetween(app, -1, Infinity)
  const from = rows.at(-28)
  app.playback.pauseAt(cursorAtRecord(branch().trace, from))
  app.intents.setPlaying(true)
  await vi.advanceTimersByTimeAsync(50)
  expect(app.playback.status.getState().flight?.stop.ordinal).toBeGreaterThan(rows.at(-20))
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
  expect(rowsBetween(0, Infinity, new Map([['decline', 1]]), course).rows[0].stop.ordinal).toBe(8000)
})

it('fast-forwards a contest only to decisions that follow the plain rule', { tags: 'long' }, async () => {
  const { app, launch, watch, branch, work } = await playground()
  await launch('/web', { mem: 512, instances: 3 })
  const teams = withTeams(branch().document, playbackMoment(app.store.getState()))
  // With a longer filter, exceptions also occur in the part that is fast-forwarded.
  const frameworks = teams.frameworks.map((one) => (one.kind === 'batch' ? { ...one, refuseMs: 2000 } : one))
  app.intents.edit({ ...teams, frameworks }, 'teams')
  work()
  const flights = flightsOf(app)
  playToOutcome(app)
  await watch()
  const { trace, scenario } = branch()
  const isFiltered = (ordinal) => {
    const { allocation, grant } = momentOf(app.store.getState(), WORDS, cursorAtRecord(trace, ordinal)).decision
    return drfOrderForGrant(trace, allocation, grant).entries.some(({ skipReason }) => skipReason === 'Filtered')
  }
  const played = flights.filter(({ stop }) => stop.topic === 'decision').map(({ stop }) => stop.ordinal)
  const { nextStop } = pageOverviewOf(trace, scenario, WORDS)
  const stops = []
  for (let stop = nextStop(played[0] - 1); stop?.ordinal <= played.at(-1); stop = nextStop(stop.ordinal))
    stops.push(stop)
  const decisionsIn = (list) => list.filter((stop) => stop?.topic === 'decision').map(({ ordinal }) => ordinal)
  const all = decisionsIn(stops)
  // The first decisions are played one by one, exceptions included. Each later one is reached by a fast-forward.
  const singleCount = MAX_SINGLE_TURNS + 1
  expect(played.slice(0, singleCount)).toEqual(all.slice(0, singleCount))
  const fastForwarded = played.slice(singleCount)
  expect(fastForwarded.length).toBeGreaterThan(3)
  expect(fastForwarded.filter(isFiltered)).toEqual([])
  // Wherever playback is resumed, it passes over the later exceptions.
  const exceptions = all.slice(singleCount).filter(isFiltered)
  expect(exceptions).not.toEqual([])
  expect(decisionsIn(stops.map(({ shortcut }) => shortcut)).filter((target) => exceptions.includes(target))).toEqual([])
})
