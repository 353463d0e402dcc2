import { describe, expect, it } from 'vitest'
import { findFoldedPeriods, ticksOf, timeAxis, windowBetween } from './axis.ts'

const HOUR_MS = 3_600_000

describe('the time axis', () => {
  it('is linear, with round ticks, if no quiet period is long', () => {
    const axis = timeAxis(240_000, findFoldedPeriods([5000, 30_000, 170_000], 240_000), 960, null)
    expect([0, 60_000, 240_000].map(axis.x)).toEqual([0, 240, 960])
    expect(ticksOf(axis).map(([ms]) => ms / 1000)).toEqual([0, 30, 60, 90, 120, 150, 180, 210, 240])
  })

  it('folds a quiet hour, and keeps one scale on both sides of it', () => {
    const folds = findFoldedPeriods([5000, HOUR_MS], HOUR_MS + 60_000)
    expect(folds).toEqual([[20_000, HOUR_MS - 15_000]])
    const axis = timeAxis(HOUR_MS + 60_000, folds, 1000, null)
    expect(axis.x(HOUR_MS - 15_000) - axis.x(20_000)).toBeCloseTo(90)
    expect(axis.x(HOUR_MS + 10_000) - axis.x(HOUR_MS)).toBeCloseTo(axis.x(10_000))
    expect(ticksOf(axis).filter(([ms]) => ms > 20_000 && ms < HOUR_MS - 15_000)).toEqual([])
    for (const ms of [1, 20_000, HOUR_MS / 2, HOUR_MS]) expect(axis.timeAt(axis.x(ms))).toBeCloseTo(ms)
  })

  it('does not fold long pauses that are the rhythm of the run', () => {
    const changes = Array.from({ length: 12 }, (_, k) => k * 300_000)
    expect(findFoldedPeriods(changes, HOUR_MS)).toEqual([])
  })

  it('zooms to a period, stays within the run, and zooms out to all of it', () => {
    const whole = timeAxis(100_000, [], 1000, null)
    const zoomed = timeAxis(100_000, [], 1000, windowBetween(whole, 100, 300))
    expect(zoomed.window.map(Math.round)).toEqual([10_000, 30_000])
    expect(zoomed.x(20_000)).toBeCloseTo(500)
    expect(windowBetween(zoomed, -900, 100)?.map(Math.round)).toEqual([0, 20_000])
    expect(windowBetween(zoomed, -3000, 3000)).toBeNull()
    expect(windowBetween(whole, 0, 0)).toEqual([0, 10])
  })
})
