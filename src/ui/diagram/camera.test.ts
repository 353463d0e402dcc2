import { describe, expect, it } from 'vitest'
import { Camera, eased, followTop } from './camera.ts'
import { clampZoom, MAX_ZOOM } from './zoom.ts'

const bounds = { height: 600, endY: 10_000 }

describe('the camera', () => {
  it('puts the now rule at 75 % of the height', () => {
    expect(followTop(5000, 600)).toBe(4550)
  })

  it('scrolls in 240 ms to a near position and in 400 ms to a distant one', () => {
    const camera = new Camera()
    camera.set(1000, bounds)
    camera.go(1300, bounds, 0, false)
    camera.step(239)
    expect(camera.gliding).toBe(true)
    camera.step(240)
    expect([camera.y, camera.gliding]).toEqual([1300, false])
    camera.go(9000, bounds, 0, false)
    camera.step(0)
    expect(camera.y).toBe(8400)
    camera.step(400)
    expect(camera.y).toBe(9000)
  })

  it('jumps under reduced motion', () => {
    const camera = new Camera()
    camera.go(1300, bounds, 0, true)
    expect([camera.y, camera.gliding]).toEqual([1300, false])
  })

  it('stays within the run', () => {
    const camera = new Camera()
    camera.set(1e9, bounds)
    expect(camera.y).toBeLessThan(10_000)
    camera.set(-1e9, bounds)
    expect(camera.y).toBe(-36)
  })

  it('stops following after the user has scrolled', () => {
    const camera = new Camera()
    camera.go(2000, bounds, 0, false)
    camera.move(10, bounds)
    expect([camera.follows, camera.gliding]).toEqual([false, false])
  })

  it('starts at 0 and ends at 1', () => {
    expect([eased(0), eased(0.5), eased(1)]).toEqual([0, 0.5, 1])
  })
})

describe('zoom', () => {
  it('is limited to a few rows on one side and to the whole run on the other', () => {
    expect(clampZoom(1000, 0.5)).toBe(MAX_ZOOM)
    expect(clampZoom(0, 0.5)).toBeGreaterThan(0.01)
    expect(clampZoom(0, 0.0003)).toBe(0.0003)
  })
})
