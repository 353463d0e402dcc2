import { wordsFor } from '#content/locales/allLanguages.ts'
import { expect, it } from 'vitest'
import { priceText } from './fixText.ts'

it.each([
  ['one that is missing now', { how: 'some', count: 1, capacity: '0.5' }, 'later upgrades stop 2 at once'],
  ['nothing if they stop as many', { how: 'some', count: 1, capacity: '0.75' }, null],
  ['nothing if they stop all', {}, null],
])('the price for later upgrades counts %s', (_, facts, text) => {
  const price = { outageMs: 0, stops: { count: 1, serving: 3 }, safeguards: [], missing: 0 }
  const fix = { does: 'oldFirst', facts, observed: { running: 4, wanted: 4 }, displacesTasksOf: [], price }
  expect(priceText(wordsFor('en', 'chapters'), fix)).toBe(text)
})
