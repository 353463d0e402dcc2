import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { NamesTiming, PLAYING_MS } from './namesTiming.ts'

/** Counts the updates during twelve frames of 50 ms, and those after the last frame. */
function updates(frame: (timing: NamesTiming) => void): readonly number[] {
  let count = 0
  const timing = new NamesTiming(() => (count += 1))
  for (let n = 0; n < 12; n += 1) {
    frame(timing)
    vi.advanceTimersByTime(PLAYING_MS / 10)
  }
  const during = count
  vi.runAllTimers()
  return [during, count - during]
}

describe('the list of names', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it.each([
    ['at each step', 'step', [12, 0]],
    ['every half second during playback', 'playback', [1, 1]],
    ['every third frame of a glide', 'glide', [4, 0]],
    ['only after a gesture', 'gesture', [0, 1]],
  ] as const)('is updated %s', (_, motion, counts) => {
    expect(updates((timing) => timing.drawn(motion))).toEqual(counts)
  })

  it.each([
    ['at the first step of a held key and after the last', false, [1, 1]],
    ['only after a drag of the slider', true, [0, 1]],
  ])('is updated %s', (_, isDragged, counts) => {
    const seek = (timing: NamesTiming): void => {
      timing.sought(isDragged)
      timing.drawn('step')
    }
    expect(updates(seek)).toEqual(counts)
  })
})
