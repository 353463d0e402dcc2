import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { lanesOf } from './lanes.ts'
import { layoutRows } from './rowLayout.ts'

const scenario = parseScenario(PLAYGROUND).value
const lane = fc.constantFrom('client', 'framework:marathon', 'master', 'agents', 'executors')
const text = fc.array(fc.constantFrom('declines', 'agent-1:', '4 CPUs', '拒绝邀约', '/a'.repeat(40)), {
  minLength: 1,
  maxLength: 9,
})
const rows = fc.array(fc.record({ from: lane, to: lane, words: text, isNote: fc.boolean(), repeats: fc.boolean() }), {
  maxLength: 8,
})

it('keeps labels and frames inside the width, and rows apart', () => {
  fc.assert(
    fc.property(rows, fc.integer({ min: 320, max: 1200 }), (made, width) => {
      const given = made.map(({ from, to, words, isNote, repeats }, k) => ({
        id: String(k),
        shape: isNote ? 'note' : 'message',
        label: words.join(' '),
        shortLabel: words[0],
        hops: isNote ? [] : [{ from, to }],
        lane: isNote ? from : null,
        repeat: repeats ? { id: 'r', label: '3 times so far; the next offer is due at 166 s' } : null,
      }))
      const layout = layoutRows(given, {
        width,
        lanes: lanesOf(scenario, given, width),
        measure: (it) => it.length * 7,
      })
      expect(layout.rows.map(({ row }) => row)).toEqual(given)
      for (const { label } of [...layout.rows, ...layout.frames]) {
        expect(label.x - label.width / 2).toBeGreaterThanOrEqual(0)
        expect(label.x + label.width / 2).toBeLessThanOrEqual(width)
      }
      layout.rows.forEach(({ top, height }, k) =>
        expect(top + height).toBeLessThanOrEqual(layout.rows[k + 1]?.top ?? layout.height),
      )
    }),
    { seed: 1, numRuns: 200 },
  )
})

it('gives lanes to the schedulers of the open chapter when there is no room for all', () => {
  const frameworks = Array.from({ length: 9 }, (_, k) => ({ id: `f${k}`, kind: 'batch' }))
  const row = { hops: [{ from: 'master', to: 'framework:f7' }], lane: null }
  expect(lanesOf({ frameworks }, [row], 390).ids).toEqual(['framework:f7', 'master', 'agents', 'executors'])
})
