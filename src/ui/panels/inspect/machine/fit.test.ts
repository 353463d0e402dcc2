// @module-tag long
import { en } from '#content/locales/en/index.ts'
import { makeWords, type Words } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { boxWithState, type Drawing, buildDrawing } from '#views/charts/drawing.ts'
import { type ChartTexts, layOutChart } from '#views/charts/layout.ts'
import { type Size, contains, overlaps, type Rect, segmentsOf } from '#views/charts/geometry.ts'
import { NAME_TEXT, estimateTextWidth, wrapChartText } from '#views/charts/textSizes.ts'
import { markedLines } from '#views/charts/path.ts'
import { eventOf, movesFrom } from '#views/charts/transitions.ts'
import { CHARTS } from '#sim/components/charts.ts'
import { describe, expect, it } from 'vitest'
import { chartTexts, eventText, guardText } from './chartTexts.ts'

/** The size of the chart in windows of 1366×768 and 390×844. */
const LAPTOP = { width: 636, height: 360 }
const PHONE = { width: 390, height: 340 }
const LANGUAGES = [makeWords('en', en), makeWords('zh', zh)]

/** Everything that makes a layout hard to read, in words. */
function flawsOf(drawing: Drawing, area: Size, texts: ChartTexts, needsLabels: boolean): readonly string[] {
  const { size, rects, titles, lines } = layOutChart(drawing, area, texts)
  const flaws = size.width > area.width || size.height > area.height ? [`needs ${size.width}×${size.height}`] : []
  const things: (readonly [string, Rect])[] = [
    ...drawing.boxes.map(({ id }) => [id, rects.get(id) as Rect] as const),
    ...titles,
  ]
  for (const box of drawing.boxes) {
    const { left, right } = rects.get(box.id) as Rect
    const longest = Math.max(
      ...wrapChartText(texts.name(box), NAME_TEXT.size, 0).map((word) => estimateTextWidth(word, NAME_TEXT.size)),
    )
    if (longest > right - left) flaws.push(`${box.id} is narrower than its name`)
    for (const { id, boxes } of drawing.frames)
      if (!boxes.includes(box) && overlaps(rects.get(id) as Rect, rects.get(box.id) as Rect))
        flaws.push(`${box.id} lies in ${id}`)
  }
  for (const { arrow, label, points } of lines) {
    if (points.length < 2) flaws.push(`${arrow.from}>${arrow.to} has no line`)
    if (label) things.push([`label of ${arrow.from}>${arrow.to}`, label])
    else if (needsLabels) flaws.push(`${arrow.from}>${arrow.to} has no room for “${texts.label(arrow)}”`)
  }
  things.forEach(([name, rect], k) => {
    if (!contains({ left: 0, top: 0, right: area.width, bottom: area.height }, rect)) flaws.push(`${name} is outside`)
    for (const [other, otherRect] of things.slice(k + 1))
      if (overlaps(rect, otherRect)) flaws.push(`${other} covers ${name}`)
    for (const { arrow, points } of lines)
      if (segmentsOf(points).some((piece) => overlaps(piece, rect)))
        flaws.push(`${arrow.from}>${arrow.to} crosses ${name}`)
  })
  return flaws
}

describe.each(Object.values(CHARTS))('the chart of $kind', (chart) => {
  const whole = buildDrawing(chart)
  const folds = whole.boxes.filter(({ kind }) => kind === 'fold').map(({ id }) => id)
  const views = [null, ...folds].map((fold) => ({ fold, drawing: buildDrawing(chart, fold) }))

  it('has every state once, in at most 12 boxes with 16 arrows', () => {
    expect(whole.boxes.flatMap(({ states }) => states).toSorted()).toEqual(Object.keys(chart.next).toSorted())
    for (const { fold, drawing } of views) {
      expect(
        drawing.boxes.filter(({ states }) => states.length === 0),
        `${fold}`,
      ).toEqual([])
      expect(drawing.boxes.length, `${fold}`).toBeLessThanOrEqual(12)
      expect(drawing.arrows.length, `${fold}`).toBeLessThanOrEqual(16)
    }
  })

  it('has an arrow or a note at every box', () => {
    const ends = new Set(whole.arrows.flatMap(({ from, to }) => [from, to]))
    const framed = whole.frames
      .filter(({ id, isAnyOrder }) => ends.has(id) && !isAnyOrder)
      .flatMap(({ boxes }) => boxes)
    const alone = whole.boxes.filter((box) => !ends.has(box.id) && box.note === null && !framed.includes(box))
    expect(whole.boxes.length > 1 ? alone.map(({ id }) => id) : []).toEqual([])
  })

  it('fits a laptop with all labels, and a phone; nothing is covered', () => {
    const flaws = LANGUAGES.flatMap((words) =>
      views.flatMap(({ fold, drawing }) => {
        const texts = chartTexts(words, chart)
        const onPhone = flawsOf(drawing, PHONE, texts, false).map((flaw) => `phone: ${flaw}`)
        return [...flawsOf(drawing, LAPTOP, texts, true), ...onPhone].map((flaw) => `${words.lang} ${fold}: ${flaw}`)
      }),
    )
    expect(flaws).toEqual([])
  })

  it('draws every step from the box that it leaves to the box that it enters', () => {
    const layout = layOutChart(whole, LAPTOP, chartTexts(LANGUAGES[0] as Words, chart))
    for (const { from, to } of Object.keys(chart.next).flatMap((state) => movesFrom(chart, state))) {
      const ends = [boxWithState(whole, from)?.id, boxWithState(whole, to)?.id]
      if (ends[0] === ends[1]) continue
      const step = { of: '', before: from, state: to, event: '', ordinal: 0, atMs: 0 }
      const last = markedLines(chart, whole, layout, [step], () => 'event').find(({ role }) => role === 'last')
      expect([last?.arrow.from, last?.arrow.to]).toEqual(ends)
      expect(last?.points.length, `${from}>${to}`).toBeGreaterThan(1)
    }
  })

  it('has words for its events and guards', () => {
    const chinese = LANGUAGES[1] as (typeof LANGUAGES)[number]
    const texts = Object.keys(chart.next)
      .flatMap((state) => movesFrom(chart, state))
      .flatMap(({ transition }) => [
        eventText(chinese, eventOf(transition)),
        ...(transition.guard === null ? [] : guardText(chinese, transition.guard).split('且')),
      ])
    expect(texts.filter((text) => !/[\u3400-\u9fff]|^TASK_|^HTTP /.test(text))).toEqual([])
  })
})

it.each(LANGUAGES)('gives each exit of a running executor its own arrow, without crossings: $lang', (words) => {
  const chart = CHARTS['agent/executor']
  const { lines } = layOutChart(buildDrawing(chart), LAPTOP, chartTexts(words, chart))
  const targets = lines.flatMap(({ arrow }) => (arrow.from === 'running' ? arrow.to : []))
  expect(targets.toSorted()).toEqual(['asked', 'destroyed', 'terminated'])
  const segments = lines.flatMap(({ points }) => segmentsOf(points))
  expect(segments.filter((a) => segments.some((b) => a !== b && overlaps(a, b)))).toEqual([])
})
