import { wordsFor } from '#content/locales/allLanguages.ts'
import { expect, it } from 'vitest'
import { effectText, priceText } from './fixText.ts'

it.each([
  ['one that is missing now', { how: 'some', count: 1, capacity: '0.5' }, 'later upgrades stop 2 at once'],
  ['nothing if they stop as many', { how: 'some', count: 1, capacity: '0.75' }, null],
  ['nothing if they stop all', {}, null],
])('the price for later upgrades counts %s', (_, facts, text) => {
  const price = { outageMs: 0, stops: { count: 1, serving: 3 }, safeguards: [], missing: 0 }
  const fix = { does: 'oldFirst', facts, observed: { running: 4, wanted: 4 }, displacesTasksOf: [], price }
  expect(priceText(wordsFor('en', 'chapters'), fix)).toBe(text)
})

it('gives the time of an effect as a delay while the clock is running', () => {
  const observed = { running: 3, wanted: 3, atMs: 21_400 }
  const fix = { does: 'addAgent', facts: {}, fromMs: 21_200, observed, price: {} }
  const now = { census: { groups: [], rows: [] }, instances: { wanted: 3 } }
  const textOf = (hasClockMoved) => effectText(wordsFor('en', 'chapters'), fix, 21_200, now, { hasClockMoved })
  expect(textOf(true)).toMatch(/^if done now, 3 of 3 are running 0\.2\ss later$/)
  expect(textOf(false)).toMatch(/^if done now, 3 of 3 are running at 21\.4\ss$/)
})
