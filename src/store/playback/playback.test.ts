import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { liveStore } from '../live/live.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

/** The store, with its player running. */
function playingApp() {
  const near = nearApp()
  onTestFinished(near.app.playback.start())
  return near
}

it('plays through the records of a millisecond in which the simulation has paused', async () => {
  const { app, work } = playingApp()
  const { store, intents } = app
  intents.openDocument(launching(20, 30_000), { name: '', base: null })
  intents.setView({ depth: 1 })
  work()
  const branch = currentBranch(store.getState())
  const { trace } = branch
  const isBeforeStep = (i: number): boolean => trace.typeOf(i + 1) === 'delivered' && trace.stepOf(i + 1) > 0
  const ordinal = trace.at.findIndex((at, i) => i > 100 && trace.at[i + 1] === at && isBeforeStep(i))
  const at = trace.at[ordinal] as number
  expect(ordinal).toBeGreaterThan(100)
  intents.seek({ ordinal, at })
  store.setState({ branches: { [branch.id]: { ...branch, simulatedUntilMs: at, halted: null } } })
  intents.setPlaying(true)
  await vi.advanceTimersByTimeAsync(2000)
  expect(store.getState().cursor.ordinal).toBeGreaterThan(ordinal)
})

it('plays on through a quiet time that is longer than what is simulated ahead', { tags: 'long' }, async () => {
  const { app, work } = playingApp()
  const { store, intents } = app
  const document = {
    version: 1,
    agents: [{ id: 'node', count: 2 }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    untilMs: 100_000_000,
  }
  intents.openDocument(document, { name: '', base: null })
  intents.setView({ depth: 1 })
  work()
  const { trace, simulatedUntilMs: aheadMs } = currentBranch(store.getState())
  intents.seek({ ordinal: trace.ordinalAt(1000), at: 1000 })
  intents.setSpeed(16)
  intents.setPlaying(true)
  for (let frame = 0; frame < 5; frame += 1) {
    await vi.advanceTimersByTimeAsync(10_000)
    work()
  }
  expect(store.getState().cursor.at).toBeGreaterThan(aheadMs)
})

/** A cluster with an app that has an instance for each agent. */
const launching = (agents: number, untilMs: number): ScenarioDocument => ({
  version: 1,
  agents: [{ id: 'node', count: agents }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 1000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/web', cmd: 'serve', cpus: 1, mem: 32, instances: agents },
    },
  ],
  untilMs,
})

describe('a followed live run', () => {
  /** Number of records that the cursor passes while the page plays for 3 s. */
  async function played(
    agents: number,
    { follows = true, reducedMotion = false, untilMs = 30_000 } = {},
  ): Promise<number> {
    const { app, work } = playingApp()
    const { store, intents } = app
    intents.setSettings({ reducedMotion })
    intents.openDocument(launching(agents, untilMs), { name: '', base: null })
    intents.setView({ depth: 1 })
    work()
    const { workspace, current } = store.getState()
    liveStore.setState({ shownIn: { workspace, branch: current }, followsPresent: follows })
    onTestFinished(() => liveStore.setState({ shownIn: null, followsPresent: false }))
    const { trace } = currentBranch(store.getState())
    const ordinal = trace.ordinalAt(1000)
    intents.seek({ ordinal, at: 1000 })
    intents.setPlaying(true)
    for (let passed = 0; passed < 3000; passed += 100) {
      await vi.advanceTimersByTimeAsync(100)
      work()
    }
    return store.getState().cursor.ordinal - ordinal
  }

  it('catches up if it has more messages than can be watched', { tags: 'long' }, async () => {
    const usual = await played(60, { follows: false })
    expect(await played(60)).toBeGreaterThan(10 * usual)
    expect(await played(60, { reducedMotion: true })).toBeGreaterThan(10 * usual)
  })

  it('reaches a present that lies beyond what is simulated ahead', async () => {
    const { app, work } = playingApp()
    const { store, intents } = app
    const idle = { version: 1, agents: [{ id: 'node', resources: 'cpus:4;mem:4096' }], untilMs: 200_000 }
    intents.openDocument({ ...idle, frameworks: [] }, { name: '', base: null })
    work()
    const { workspace, current } = store.getState()
    liveStore.setState({ shownIn: { workspace, branch: current }, followsPresent: true })
    onTestFinished(() => liveStore.setState({ shownIn: null, followsPresent: false }))
    intents.setPlaying(true)
    for (let second = 0; second < 20; second += 1) {
      await vi.advanceTimersByTimeAsync(1000)
      work()
    }
    expect(store.getState().cursor.at).toBe(200_000)
  })

  it('plays at the chosen speed if its messages can be watched', async () => {
    expect(await played(1, { untilMs: 14_000 })).toBe(await played(1, { untilMs: 14_000, follows: false }))
  })
})

describe('following an instance', () => {
  function launched() {
    const { app, work } = playingApp()
    const app3 = { id: '/web', cmd: 'serve', cpus: 0.1, mem: 32, instances: 3 }
    const document = {
      ...launching(1, 13_000),
      actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app: app3 }],
    }
    app.intents.openDocument(document, { name: '', base: null })
    app.intents.setView({ depth: 1 })
    app.intents.setSettings({ reducedMotion: true })
    work()
    app.playback.toEnd()
    work()
    const { trace, scenario } = currentBranch(app.store.getState())
    const body = () => {
      const { view, cursor } = app.store.getState()
      const diagram = diagramModelOf(trace, scenario, view, WORDS)
      return diagram.bodyAt(diagram.defaultChapterAt(cursor.ordinal), cursor.ordinal)
    }
    return { app, work, trace, body }
  }

  it.each([1, 2, 3] as const)('moves by one row with Next, and returns with Back, at depth %i', (depth) => {
    const { app, work, trace, body } = launched()
    app.intents.setView({ depth })
    app.playback.jumpToRecord(trace.ordinalAt(10_000))
    const arrived = () =>
      body()
        .slice(0, body().newest + 1)
        .filter(({ shape, fold }) => shape !== 'pause' && !fold?.isAside)
    const visited = []
    for (let n = 1; n <= 20; n += 1) {
      app.playback.step(1)
      work()
      expect(arrived()).toHaveLength(n)
      visited.push(app.store.getState().cursor.ordinal)
    }
    for (const ordinal of visited.toReversed()) {
      expect(app.store.getState().cursor.ordinal).toBe(ordinal)
      app.playback.step(-1)
    }
  })

  it('keeps the moment when the depth changes, and follows the instance at the cursor', async () => {
    const { app, trace, body } = launched()
    const last = trace.type.findLastIndex(
      (_, i) => i < trace.count && trace.typeOf(i) === 'delivered' && trace.stepOf(i) === 7,
    )
    app.playback.jumpToRecord(last)
    expect(body().follow?.current.label).toBe('everything')
    app.intents.setView({ depth: 2 })
    expect(app.store.getState().cursor.ordinal).toBe(last)
    expect(body().follow?.current.label).toMatch(/^instance [23] of 3$/)
    expect(body().indexOf(last)).toBe(body().newest)
    expect(body().hidden).toBeGreaterThan(0)
    app.intents.setView({ depth: 1 })
    expect(body().follow?.current.label).toBe('everything')
  })
})
