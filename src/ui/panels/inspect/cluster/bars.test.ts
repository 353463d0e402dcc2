import { wordsFor } from '#content/locales/allLanguages.ts'
import { parseAmounts } from '#narration/cluster/amounts.ts'
import { range } from 'd3'
import { expect, it } from 'vitest'
import { barScale, summedBar } from './bars.ts'

function offerBoxes(frameworks) {
  const view = { words: wordsFor('en', 'cluster'), color: () => '' }
  const bar = { key: 'bar', measure: 'cpus', scale: barScale(100, [0, 100]), y: 0, height: 12 }
  const offeredTo = range(frameworks).map((n) => [`team-${n}`, parseAmounts('cpus:2')])
  const usage = {
    total: parseAmounts('cpus:100'),
    used: parseAmounts('cpus:10'),
    usedBy: [],
    reservedFor: [],
    offeredTo,
  }
  return summedBar(view, bar, usage).filter(({ variant }) => variant === 'hatched')
}

it('draws the offers to a few frameworks apart, and those to many as one box', () => {
  expect(offerBoxes(12)).toHaveLength(12)
  expect(offerBoxes(20)).toMatchObject([
    { x: 10, width: 38, tip: expect.stringMatching(/^40\sCPUs unused, offered to 20 frameworks$/) },
  ])
})
