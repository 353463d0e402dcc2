// @module-tag long
/** Playback must pause at each action's outcome, however the worker's slices and the page's timers interleave. */
import { Run } from '#sim/kernel/run.ts'
import { randomLcg } from 'd3'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { openBuiltIn } from '../links/opening.ts'
import { nearApp } from '../nearApp.fixture.ts'
import { playToOutcome } from './outcome.ts'

const WEB = { id: '/web', cmd: 'sleep infinity', cpus: 1.5, mem: 64, instances: 3 }
const ACTIONS = [
  { do: 'submitApp', framework: 'marathon', app: WEB },
  { do: 'crashAgent', agent: 'agent-1' },
  { do: 'crashMaster' },
  { do: 'restartMaster' },
  { do: 'restartAgent', agent: 'agent-1' },
] as const

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

it.each([53, 54, 55, 56])('pauses at every outcome, seed %i', async (seed) => {
  const random = randomLcg(seed * 7919)
  const { app, work, workOneSlice } = nearApp()
  await openBuiltIn(app.opener, 'playground')
  work()
  // Steps of few events let a chunk end anywhere, and long ones take the worker far ahead of the page.
  const { advance } = Run.prototype
  const spy = vi.spyOn(Run.prototype, 'advance').mockImplementation(function (limits) {
    return advance.call(this, { ...limits, events: random() < 0.03 ? 400 : Math.ceil(random() * 3) })
  })
  onTestFinished(() => spy.mockRestore())
  app.store.setState(({ settings }) => ({ speed: 16, settings: { ...settings, reducedMotion: seed % 2 === 0 } }))
  onTestFinished(app.playback.start())
  for (const action of ACTIONS) {
    expect(app.intents.act(action, 'action')).toBe(true)
    playToOutcome(app)
    await vi.dynamicImportSettled()
    for (let turn = 0; app.store.getState().playing && turn < 5000; turn += 1) {
      workOneSlice(1 + random() * 8)
      await vi.advanceTimersByTimeAsync(random() ** 3 * 200)
    }
    expect(app.playback.isAutoPaused && app.playback.status.getState().pause?.reason, action.do).toBe('outcome')
  }
})
