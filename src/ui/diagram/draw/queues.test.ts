import { describe, expect, it } from 'vitest'
import { boxOf, QUEUE_HEIGHT, queuePlace, type Around } from './queues.ts'

const request = { x: 300, y: 200, width: 120 }
const free: Around = { boxes: [], lines: [], left: 0, right: 800 }

describe('the chip of a lane’s queue', () => {
  it('is placed above the now rule, on the right of its lane', () => {
    const box = boxOf(request, queuePlace(request, free, -1))
    expect(box.left).toBeGreaterThan(300)
    expect(box.top + QUEUE_HEIGHT).toBeLessThan(200)
  })

  it('moves to the other side if a flight is in its way', () => {
    const lines = [{ x0: 500, y0: 170, x1: 300, y1: 200 }]
    const box = boxOf(request, queuePlace(request, { ...free, lines }, -1))
    expect(box.left + box.width).toBeLessThan(300)
  })

  it('is placed below the now rule if labels occupy both sides above it', () => {
    const boxes = [
      { left: 320, top: 178, width: 100 },
      { left: 180, top: 178, width: 100 },
    ]
    expect(boxOf(request, queuePlace(request, { ...free, boxes }, -1)).top).toBeGreaterThan(200)
  })

  it('keeps its position while that is free', () => {
    expect(queuePlace(request, free, 3)).toBe(3)
    const there = { ...free, boxes: [boxOf(request, 3)] }
    expect(queuePlace(request, there, 3)).toBe(0)
  })

  it('stays in view at the last lane, and is shown even if all positions are occupied', () => {
    const right = { x: 780, y: 200, width: 120 }
    const box = boxOf(right, queuePlace(right, free, -1))
    expect(box.left + box.width).toBeLessThanOrEqual(800)
    const full = { ...free, boxes: [{ left: 0, top: 0, width: 800 }], lines: [{ x0: 0, y0: 0, x1: 800, y1: 400 }] }
    const boxes = Array.from({ length: 40 }, (_, i) => ({ left: 0, top: i * 12, width: 800 }))
    expect(queuePlace(request, { ...full, boxes }, -1)).toBe(0)
  })
})
