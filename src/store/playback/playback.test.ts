import { describe, expect, it, onTestFinished } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { live } from '../live/live.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'

it("continues from the cursor's record if the axis was stretched differently in the meantime", () => {
  const { app, work } = nearApp()
  app.intents.openDocument(
    {
      version: 1,
      agents: [{ id: 'node', count: 3 }],
      frameworks: [{ id: 'marathon', kind: 'marathon' }],
      untilMs: 60_000,
    },
    { name: '', base: null },
  )
  work()
  app.intents.seek({ ordinal: 200, at: currentBranch(app.store.getState()).trace.at[200] as number })
  app.intents.setPlaying(true)
  app.playback.advance(16)
  const { cursor, view } = app.store.getState()
  app.intents.setView({ zoom: view.zoom * 4 })
  app.playback.advance(16)
  const { at } = app.store.getState().cursor
  expect(at).toBeGreaterThanOrEqual(cursor.at)
  expect(at).toBeLessThan(cursor.at + 2000)
})

it('plays through the records of a millisecond in which the simulation has paused', () => {
  const { app, work } = nearApp()
  const { store, intents, playback } = app
  intents.openDocument(waiting(20, 30_000), { name: '', base: null })
  work()
  const branch = currentBranch(store.getState())
  const { trace } = branch
  const ordinal = trace.at.findIndex((at, i) => i > 100 && i + 10 < trace.count && trace.at[i + 10] === at)
  const at = trace.at[ordinal] as number
  expect(ordinal).toBeGreaterThan(100)
  intents.seek({ ordinal, at })
  store.setState({ branches: { [branch.id]: { ...branch, aheadMs: at, halted: null } } })
  intents.setPlaying(true)
  for (let frame = 0; frame < 20; frame += 1) playback.advance(100)
  expect(store.getState().cursor.ordinal).toBeGreaterThan(ordinal)
})

it('plays on through a quiet time that is longer than what is simulated ahead, however long its frames are', () => {
  const { app, work } = nearApp()
  const { store, intents, playback } = app
  const document = {
    version: 1,
    agents: [{ id: 'node', count: 2 }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    untilMs: 100_000_000,
  }
  intents.openDocument(document, { name: '', base: null })
  work()
  intents.setView({ depth: 1 })
  const { trace, aheadMs } = currentBranch(store.getState())
  intents.seek({ ordinal: trace.ordinalAt(1000), at: 1000 })
  intents.setSpeed(16)
  intents.setPlaying(true)
  for (let frame = 0; frame < 5; frame += 1) {
    playback.advance(10_000)
    work()
  }
  expect(store.getState().cursor.at).toBeGreaterThan(aheadMs)
})

/** A cluster in which an app waits, so that each offer is declined. */
const waiting = (agents: number, untilMs: number): ScenarioDocument => ({
  version: 1,
  agents: [{ id: 'node', count: agents }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    {
      atMs: 1000,
      do: 'submitApp',
      framework: 'marathon',
      app: { id: '/large', cmd: 'sleep 1', cpus: 100, mem: 32 },
    },
  ],
  untilMs,
})

describe('a followed live run', () => {
  /** Number of records that the cursor passes while the page plays for 3 s. */
  function played(agents: number, { follows = true, reducedMotion = false, untilMs = 30_000 } = {}): number {
    const { app, work } = nearApp()
    const { store, intents, playback } = app
    intents.openDocument(waiting(agents, untilMs), { name: '', base: null })
    work()
    const { workspace, current } = store.getState()
    live.setState({ shownIn: { workspace, branch: current }, follows })
    onTestFinished(() => live.setState({ shownIn: null, follows: false }))
    const { trace } = currentBranch(store.getState())
    const ordinal = trace.ordinalAt(1000)
    intents.seek({ ordinal, at: 1000 })
    intents.setPlaying(true)
    for (let passed = 0; passed < 3000; passed += 100) {
      if (reducedMotion) playback.advanceDiscrete(100)
      else playback.advance(100)
      work()
    }
    return store.getState().cursor.ordinal - ordinal
  }

  it('catches up if it has more messages than can be watched', () => {
    const usual = played(200, { follows: false })
    expect(played(200)).toBeGreaterThan(10 * usual)
    expect(played(200, { reducedMotion: true })).toBeGreaterThan(10 * usual)
  })

  it('plays at the chosen speed if its messages can be watched', () => {
    expect(played(1, { untilMs: 14_000 })).toBe(played(1, { untilMs: 14_000, follows: false }))
  })
})
