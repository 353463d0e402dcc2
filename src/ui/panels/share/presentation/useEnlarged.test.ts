import { describe, expect, it } from 'vitest'
import { enlargementFor } from './useEnlarged.ts'

describe('the enlargement of a presentation', () => {
  it('fills the screen equally at every resolution of the projector', () => {
    for (const [width, height] of [
      [1280, 720],
      [1920, 1080],
      [3840, 2160],
    ] as const)
      expect(width / enlargementFor(width, height)).toBeCloseTo(1060)
  })

  it('keeps a minimum height in a wide, low window, and never shrinks the page', () => {
    expect(900 / enlargementFor(2400, 900)).toBeCloseTo(580)
    expect(enlargementFor(390, 844)).toBe(1)
    expect(enlargementFor(1200, 400)).toBe(1)
  })
})
