import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { dataCentre } from '#content/scenarios/large.ts'
import { withFramework } from '#facts/additions/additions.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { openBuiltIn } from '../links/opening.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { currentBranch } from '../session/session.ts'
import { startAgain } from '../session/startAgain.ts'
import { playToOutcome } from './outcome.ts'

const WORDS = makeWords('en', en)
const LIMITS = { limits: { cpu: '0.5', memory: '64' } }

async function playground() {
  const { app, work } = nearApp()
  await openBuiltIn(app.opener, 'playground')
  work()
  const branch = () => currentBranch(app.store.getState())
  const overview = () => overviewOf(branch().trace, branch().scenario, WORDS)
  onTestFinished(app.playback.start())
  const ordinal = () => app.store.getState().cursor.ordinal
  const act = (action) => expect(app.intents.act(action, 'action')).toBe(true)
  const add = (more) => {
    act({ do: 'submitApp', framework: 'marathon', app: { id: '/a', cmd: 'sleep infinity', cpus: 1, mem: 64, ...more } })
    work()
  }
  /** Plays to the outcome of the newest action; returns the real ms that this took. */
  const play = async () => {
    playToOutcome(app)
    await vi.dynamicImportSettled()
    let ms = 0
    for (; app.store.getState().playing && ms < 300_000; ms += 50) {
      work()
      await vi.advanceTimersByTimeAsync(50)
    }
    return ms
  }
  const newest = () => overview().chaptersAt(ordinal()).at(-1)
  return { app, work, branch, overview, ordinal, act, add, play, newest, pace: () => app.playback.status.getState() }
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

describe('an action plays to its outcome', () => {
  it('pauses when three instances run, after about ten seconds', async () => {
    const { add, play, newest, pace } = await playground()
    add({ instances: 3 })
    const ms = await play()
    expect(newest()).toMatchObject({ subject: '/a', outcome: 'running' })
    expect(pace().pause?.reason).toBe('outcome')
    expect(ms).toBeGreaterThan(5000)
    expect(ms).toBeLessThan(13_000)
  })

  it(
    'pauses soon after BCS has joined, and at the result of each action on its process',
    { tags: 'long' },
    async () => {
      const { app, act, branch, play, newest, pace, work } = await playground()
      const at = () => app.store.getState().cursor.at
      const joinsAt = Math.floor(at()) + 1
      app.intents.edit(withFramework(branch().document, branch().scenario, 'bcs', joinsAt), 'bcs')
      work()
      await play()
      expect(at() - joinsAt).toBeLessThan(5000)
      const metadata = { name: 'game', namespace: 'demo' }
      const processes = [{ procName: 'game', startCmd: './game', reloadCmd: './reload', resources: LIMITS }]
      const process = {
        apiVersion: 'v4',
        kind: 'process',
        metadata,
        spec: { instance: 1, template: { spec: { processes } } },
      }
      for (const action of [
        { do: 'submitProcess', process },
        { do: 'reloadProcess', process: 'game' },
        { do: 'restartProcess', process: 'game' },
        { do: 'stopProcess', process: 'game' },
      ]) {
        const atMs = Math.floor(at()) + 1
        act({ framework: 'bcs', ...action })
        await play()
        expect([newest().fromMs, pace().pause?.reason], action.do).toEqual([atMs, 'outcome'])
        expect(at() - atMs, action.do).toBeGreaterThan(0)
        expect(at() - atMs, action.do).toBeLessThan(40_000)
      }
    },
  )

  it.each([
    ['waiting', { cpus: 6 }],
    ['failing', { cmd: 'sleep 2; exit 1' }],
    ['refused', { cpus: -1 }],
  ])('pauses when the app is %s', async (outcome, more) => {
    const { app, add, play, newest } = await playground()
    add(more)
    await play()
    expect(app.store.getState().playing).toBe(false)
    expect(newest()?.outcome).toBe(outcome)
  })

  it(
    'pauses again after Play if nothing changes any more, and skips ahead at the next Play',
    { tags: 'long' },
    async () => {
      const { app, add, play, work, pace } = await playground()
      add({ cpus: 6 })
      await play()
      const times = []
      for (let press = 0; press < 3; press += 1) {
        app.intents.setPlaying(true)
        for (let k = 0; k < 5; k += 1) {
          work()
          await vi.advanceTimersByTimeAsync(2000)
        }
        expect([app.store.getState().playing, pace().pause?.reason]).toEqual([false, 'quiet'])
        times.push(app.store.getState().cursor.at)
      }
      expect(times[2] - times[1]).toBe(120_000)
    },
  )

  it(
    'searches on with one press of Next while the agents of a data centre register',
    { tags: 'long', timeout: 60_000 },
    async () => {
      const { app, work } = await playground()
      app.intents.openDocument(dataCentre(1500, 10, 1), { name: 'large', base: null })
      for (let press = 0; press < 2; press += 1) {
        app.playback.step(1)
        for (let k = 0; k < 10; k += 1) {
          work()
          await vi.advanceTimersByTimeAsync(500)
        }
      }
      expect(app.store.getState().cursor.ordinal).toBeGreaterThan(50_000) // One search covers 20,000 records.
    },
  )

  it('does not play in a lesson', async () => {
    const { app, add } = await playground()
    app.panels.setState({ lesson: { parts: [{}] } })
    add({})
    playToOutcome(app)
    expect(app.store.getState().playing).toBe(false)
  })
})

describe('steps', () => {
  it('moves the cursor when the message arrives, and at once if Next is pressed again', async () => {
    const { app, add, overview, ordinal, pace } = await playground()
    add({})
    const start = ordinal()
    const first = overview().nextStop(start)
    const second = overview().nextStop(first.ordinal)
    app.playback.step(1)
    expect([ordinal(), pace().flight?.stop]).toEqual([start, first])
    app.playback.step(1)
    expect([ordinal(), pace().flight?.stop]).toEqual([first.ordinal, second])
    await vi.advanceTimersByTimeAsync(5000)
    expect([ordinal(), pace().flight]).toEqual([second.ordinal, null])
    app.playback.replay()
    expect([ordinal(), pace().flight?.stop]).toEqual([first.ordinal, second])
    app.playback.step(-1)
    await vi.advanceTimersByTimeAsync(5000)
    expect([ordinal(), pace().flight]).toEqual([first.ordinal, null])
  })

  it('runs the clock through a wait before the row, and completes both if Next is pressed again', async () => {
    const { app, act, add, play, work, overview, ordinal, pace } = await playground()
    add({})
    await play()
    act({ do: 'powerOff', agent: 'agent-1' })
    work()
    const gapMs = ({ ordinal: next }) =>
      currentBranch(app.store.getState()).trace.at[next] - app.store.getState().cursor.at
    app.playback.seekTime(200_000)
    work()
    app.playback.toStart()
    let stop = overview().nextStop(-1)
    for (; gapMs(stop) < 30_000; stop = overview().nextStop(stop.ordinal)) app.playback.jumpToRecord(stop.ordinal)
    const wholeMs = gapMs(stop)
    app.playback.step(1)
    await vi.advanceTimersByTimeAsync(500)
    expect(pace().flight).toBeNull()
    expect(gapMs(stop) / wholeMs).toBeCloseTo(0.5, 1)
    app.playback.step(1)
    expect(ordinal()).toBe(stop.ordinal)
  })

  it('drops a travelling message when the cursor is moved elsewhere', async () => {
    const { app, add, ordinal, pace } = await playground()
    add({})
    app.playback.step(1)
    app.playback.jumpToRecord(5)
    await vi.advanceTimersByTimeAsync(5000)
    expect([ordinal(), pace().flight]).toEqual([5, null])
  })
})

it.each([
  ['Undo', (app) => app.intents.undo()],
  ['Start again', startAgain],
])('%s empties the playground, and the next app makes no branch', async (_, rewind) => {
  const { app, add, play, work, branch, newest } = await playground()
  add({})
  await play()
  rewind(app)
  work()
  expect(branch().scenario.actions).toEqual([])
  expect(newest()?.kind).toBe('start')
  add({})
  expect(app.store.getState().branchIds).toHaveLength(1)
})
