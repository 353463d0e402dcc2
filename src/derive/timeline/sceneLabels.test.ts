import { expect, it } from 'vitest'
import { rowLabels } from './sceneLabels.ts'

it("starts a bar's label after a glyph that covers a thin box", () => {
  const band = { y: 0, height: 10 }
  const bar = { variant: 'serving', fromMs: 0, toMs: 200, text: () => ({ labels: ['running'] }) }
  const glyph = { ...band, x: 0, width: 12, mark: { text: () => ({ labels: [] }) } }
  const shapes = { band, boxes: [{ ...band, x: 0, width: 200, bar }], glyphs: [glyph], slivers: [{ x: 2, width: 2 }] }
  const context = { axis: { width: 200 }, seenMs: 200, measure: () => 40 }
  const [label] = rowLabels({ kind: 'instance' }, shapes, context)
  expect(label?.x).toBeGreaterThan(glyph.x + glyph.width)
})

it("moves an action's label behind the cursor only if it stays next to its glyph", () => {
  const band = { y: 0, height: 10 }
  const glyph = { ...band, x: 0, width: 12, marks: [{ text: () => ({ labels: ['Restart agent-1'] }) }] }
  const shapes = { band, boxes: [], glyphs: [glyph], slivers: [] }
  const context = { axis: { width: 900, x: (ms) => ms }, words: {}, measure: () => 280 }
  const labelX = (seenMs) => rowLabels({ kind: 'actions' }, shapes, { ...context, seenMs })[0].x
  expect(labelX(20)).toBeGreaterThan(20)
  expect(labelX(150)).toBe(labelX(800))
})
