import { en } from '#content/locales/en/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { zh } from '#content/locales/zh/index.ts'
import { CHARTS } from '#sim/components/charts.ts'
import { buildDrawing } from '#views/charts/drawing.ts'
import { expect, it } from 'vitest'
import { arrowText } from './chartTexts.ts'

it.each([makeWords('en', en), makeWords('zh', zh)])(
  'names no guard that repeats an event of its arrow: $lang',
  (words) => {
    const labels = Object.values(CHARTS).flatMap((chart) =>
      buildDrawing(chart).arrows.map((arrow) => arrowText(words, chart, arrow)),
    )
    expect(labels.filter((label) => /^(.+) or if \1$|^(.+)或若.?\2$/.test(label))).toEqual([])
  },
)
