import { expect, it } from 'vitest'
import { rowLabels, shareLabels } from './sceneLabels.ts'

it("starts a bar's label after a glyph that covers a thin box", () => {
  const band = { y: 0, height: 10 }
  const bar = { variant: 'serving', fromMs: 0, toMs: 200, text: () => ({ labels: ['running'] }) }
  const glyph = { ...band, x: 0, width: 12, mark: { text: () => ({ labels: [] }) } }
  const shapes = { band, boxes: [{ ...band, x: 0, width: 200, bar }], glyphs: [glyph], slivers: [{ x: 2, width: 2 }] }
  const context = { axis: { width: 200 }, seenMs: 200, measure: () => 40 }
  const [label] = rowLabels({ kind: 'instance', content: () => ({}) }, shapes, context)
  expect(label?.x).toBeGreaterThan(glyph.x + glyph.width)
})

function rulerLabels(width: number, ...marks: [x: number, variant: string, text: string][]) {
  const glyphs = marks.map(([x, variant, text]) => {
    const mark = { variant, text: () => ({ labels: [text] }) }
    return { x, y: 18, width: 12, height: 12, mark, marks: [mark] }
  })
  const context = { axis: { width }, words: {}, measure: (text) => 6 * text.length }
  return rowLabels({ kind: 'actions' }, { glyphs }, context).map(({ text, x }) => [text, x])
}

it('names a fault with its component, although other actions follow closely', () => {
  expect(
    rulerLabels(600, [100, 'fault', 'Power off agent-1'], [130, 'action', '/db'], [300, 'action', '/api']),
  ).toEqual([
    ['Power off agent-1', 109],
    ['/api', 309],
  ])
})

it('ends a label at its own marker if the next label leaves it no room', () => {
  expect(rulerLabels(600, [200, 'fault', 'Drain agent-3'], [240, 'fault', 'Cut off agent-1'])).toEqual([
    ['Cut off agent-1', 249],
    ['Drain agent-3', 203 - 6 * 'Drain agent-3'.length],
  ])
})

it('moves the label of the last action left, so that it stays on the ruler', () => {
  expect(rulerLabels(200, [190, 'action', 'Restart agent-1'])).toEqual([['Restart agent-1', 103]])
})

it('labels a partly filled bar as trouble, and a serving one not at all', () => {
  const band = { y: 0, height: 24 }
  const labelsOf = (variant, level) => {
    const bar = { variant, level, fromMs: 0, toMs: 100, text: () => ({ labels: ['text'] }) }
    const shapes = { band, boxes: [{ ...band, x: 0, width: 100, bar }], glyphs: [], slivers: [] }
    const context = { axis: { width: 200, window: [0, 200] }, seenMs: 200, measure: () => 40 }
    const row = { kind: 'workload', content: () => ({ bars: [bar] }) }
    return rowLabels(row, shapes, context).map(({ y, background }) => [y, background])
  }
  expect(labelsOf('missing', 1 / 4)).toEqual([[12, 'trouble']])
  expect(labelsOf('missing', 3 / 4)).toEqual([[12, 'trouble']])
  expect(labelsOf('serving', 0)).toEqual([])
})

const PLOT = {
  axis: { width: 300, window: [0, 300], x: (ms) => ms },
  words: { t: (_, { n }) => `${n} %`, number: (n) => Math.round(n) },
  measure: (text) => 6 * text.length,
}

it('names the state that an instance has just reached, beside its bar', () => {
  const bar = { variant: 'serving', fromMs: 199, toMs: Infinity, text: () => ({ labels: ['serving'] }) }
  const shapes = { band: { y: 0, height: 16 }, boxes: [{ x: 197, width: 3, bar }], glyphs: [], slivers: [] }
  const labels = rowLabels({ kind: 'instance', content: () => ({ bars: [bar] }) }, shapes, { ...PLOT, seenMs: 200 })
  expect(labels).toMatchObject([{ text: 'serving', x: 208, background: 'plain' }])
})

it.each([
  [100, ['b 50 %', 'a 25 %']],
  [200, ['a 50 %', 'b 50 %']],
  [300, ['a 50 %', 'b 50 %']],
])('labels the shares with their values at the cursor, at %i ms', (cursorMs, texts) => {
  const lines = [
    {
      name: 'a',
      steps: [
        [0, 0.25],
        [199, 0.5],
      ],
    },
    { name: 'b', steps: [[0, 0.5]] },
  ]
  const labels = shareLabels(lines, { y: 0, height: 36 }, { ...PLOT, seenMs: 300, cursorMs })
  expect(labels.map(({ text }) => text)).toEqual(texts)
  expect(labels.map(({ y }) => y)).toEqual([10, 26])
})
