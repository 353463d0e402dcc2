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

it.each([
  [21_200, 21_400, 'all 3 are running within a second'],
  [21_200, 22_201, 'all 3 are running within 2 s'],
  [3000, 7100, 'if done at 3 s, all 3 are running at 7.1 s'],
])('gives a duration for a fix that acts now, and a time for one in the past: %i to %i ms', (fromMs, atMs, text) => {
  const finalService = { fromMs: atMs - 20, serving: 3, wanted: 3, remains: [] }
  const fix = { does: 'addAgent', facts: {}, fromMs, observed: { running: 3, wanted: 3, atMs }, finalService }
  const now = { census: { groups: [] }, instances: { wanted: 3 } }
  expect(effectText(wordsFor('en', 'chapters'), fix, 21_200, now).replaceAll('\u00a0', ' ')).toBe(text)
})

it('does not say that instances keep serving if the simulation stopped early', () => {
  const finalService = { remains: [{ kind: 'old', count: 2 }], stoppedAtMs: 64_000 }
  const fix = { does: 'ask', facts: {}, finalService, displacesTasksOf: [], price: { safeguards: [], missing: 0 } }
  expect(priceText(wordsFor('en', 'chapters'), fix)).toMatch(/^2 old instances are still serving at 64\ss, where/)
})
