import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { NAME_HEIGHT, overlap, placedNames, type NameRequest } from './placedNames.ts'

const WITHIN = { left: 0, top: 0, width: 400, height: 300 }

function request(text: string, left: number, top: number): NameRequest {
  return { text, width: 60, places: [{ left, top, width: 10, height: 40 }] }
}

describe('names of many symbols', () => {
  it('are placed next to their symbols, with a line to them', () => {
    expect(placedNames([request('offer', 100, 100)], { within: WITHIN, taken: [] })).toMatchObject([
      { text: 'offer', left: 118, top: 110, leader: [{ x: 118 }, { x: 110 }] },
    ])
  })

  it('are placed on the other side at the edge of the drawing', () => {
    expect(placedNames([request('offer', 380, 100)], { within: WITHIN, taken: [] })[0]?.left).toBe(312)
  })

  it('never cover a text or each other', () => {
    const box = fc.tuple(fc.nat(360), fc.nat(260))
    fc.assert(
      fc.property(fc.array(box, { maxLength: 12 }), fc.array(box, { maxLength: 12 }), (signs, texts) => {
        const taken = texts.map(([left, top]) => ({ left, top, width: 80, height: 16 }))
        const names = placedNames(
          signs.map(([left, top], i) => request(`sign ${i}`, left, top)),
          { within: WITHIN, taken },
        )
        for (const [i, name] of names.entries()) {
          for (const other of [...taken, ...names.slice(i + 1)]) expect(overlap(name, other)).toBe(false)
        }
      }),
    )
  })

  it('find room for many symbols at one place', () => {
    const crowd = Array.from({ length: 12 }, (_, i) => request(`sign ${i}`, 100 + i * 3, 100))
    expect(placedNames(crowd, { within: WITHIN, taken: [] })).toHaveLength(12)
  })

  it('avoid elements above the drawing', () => {
    const isCovered = ({ left }: { readonly left: number }): boolean => left > 100
    const [name] = placedNames([request('offer', 100, 100)], { within: WITHIN, taken: [], isCovered })
    expect(name?.left).toBeLessThan(100)
  })

  it('lie on a symbol that spans the drawing', () => {
    const gap = { text: 'nothing happened', width: 90, places: [{ left: 0, top: 100, width: 400, height: 22 }] }
    expect(placedNames([gap], { within: WITHIN, taken: [] })).toMatchObject([
      { top: 111 - NAME_HEIGHT / 2, leader: null },
    ])
  })

  it('are shown for one symbol of each kind before any second one', () => {
    const crowd = [...Array.from({ length: 60 }, () => request('filter', 100, 100)), request('timer', 100, 100)]
    expect(placedNames(crowd, { within: WITHIN, taken: [] }).map(({ text }) => text)).toContain('timer')
  })
})
