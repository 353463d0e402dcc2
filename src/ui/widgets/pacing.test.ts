import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { SeekTracker, UpdateThrottle } from './pacing.ts'

/** Moves the cursor in every frame for 5 s, beside a panel whose update takes `costMs` on the test's clock. */
function moving(movement: 'play' | 'drag', costMs: number) {
  const render = vi.fn(() => void vi.advanceTimersByTime(costMs))
  const pacing = new UpdateThrottle(render)
  for (const end = performance.now() + 5000; performance.now() < end; vi.advanceTimersByTime(16))
    pacing.scheduleUpdate(movement)
  return { pacing, render, updates: render.mock.calls.length }
}

describe('a panel beside a moving cursor', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it.each([
    ['play', 1, 20, 22],
    ['drag', 1, 38, 43],
    ['play', 10, 6, 7],
    ['drag', 10, 4, 4],
  ] as const)('during a %s, at %i ms an update, is updated %i to %i times in 5 s', (movement, costMs, least, most) => {
    const { updates } = moving(movement, costMs)
    expect(updates).toBeGreaterThanOrEqual(least)
    expect(updates).toBeLessThanOrEqual(most)
  })

  it('is updated once when a drag pauses, however heavy', () => {
    const { render, updates } = moving('drag', 10)
    vi.advanceTimersByTime(120)
    expect(render).toHaveBeenCalledTimes(updates + 1)
    expect(vi.getTimerCount()).toBe(0)
  })

  it('shows each step of a run that plays by rows at once, however heavy', () => {
    const { pacing, render } = moving('play', 10)
    vi.advanceTimersByTime(1000)
    for (let step = 0; step < 5; step += 1) {
      render.mockClear()
      pacing.scheduleUpdate('play')
      vi.advanceTimersByTime(120)
      expect(render).toHaveBeenCalledOnce()
      vi.advanceTimersByTime(480)
    }
  })

  it('is not updated after its removal', () => {
    moving('drag', 10).pacing.cancel()
    expect(vi.getTimerCount()).toBe(0)
  })
})

describe('a panel after a jump of the cursor', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it.each([
    [5, 500, false],
    [5, 16, true],
    [45, 60, true],
    [300, 500, true],
  ])('that took %i ms, %i ms before the next jump, is deferred: %s', (costMs, pauseMs, isDeferred) => {
    const jumps = new SeekTracker()
    expect(jumps.shouldDeferUpdate()).toBe(false)
    jumps.markRenderStart()
    vi.advanceTimersByTime(costMs)
    jumps.markRenderEnd()
    vi.advanceTimersByTime(pauseMs)
    expect(jumps.shouldDeferUpdate()).toBe(isDeferred)
  })

  it('is deferred if the next jump follows the frame of a slow diagram', () => {
    const jumps = new SeekTracker()
    jumps.shouldDeferUpdate()
    vi.advanceTimersByTime(200)
    jumps.markFrame()
    vi.advanceTimersByTime(16)
    expect(jumps.shouldDeferUpdate()).toBe(true)
  })
})
