import { wordsFor } from '#content/locales/allLanguages.ts'
import { expect, test } from 'vitest'
import { amountText, partOfTotalText, resourcesText } from './amounts.ts'

const english = wordsFor('en', 'units')

test.each([
  ['cpus', 1, '1 CPU'],
  ['cpus', 0.1 + 0.2, '0.3 CPUs'],
  ['mem', 1000, '1,000 MB'],
  ['mem', 1280, '1.25 GB'],
  ['mem', 1300, '1,300 MB'],
  ['mem', 60_000, '58.59 GB'],
  ['disk', 2048, '2 GB of disk'],
  ['ports', 2, '2 ports'],
  ['licences', 3, '3 licences'],
])('%s %d reads “%s”', (resource, amount, text) => {
  expect(amountText(english, resource, amount)).toBe(text)
})

test('an exact amount is not rounded', () => {
  expect(amountText(english, 'mem', 60_000, { exact: true })).toBe('60,000 MB')
})

test('a part is rounded like its total', () => {
  expect(partOfTotalText(english, 'mem', 60_000, 60_000)).toBe('58.59 of 58.59 GB')
  expect(partOfTotalText(english, 'cpus', 11.5, 12)).toBe('11.5 of 12')
})

test('resources lose their roles and keep their ports', () => {
  expect(resourcesText(english, 'cpus(web):1;mem:128;ports:[80-80,31000-31001]')).toBe(
    '1 CPU, 128 MB, ports 80,31000-31001',
  )
})
