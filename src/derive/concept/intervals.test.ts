import { expect, it } from 'vitest'
import { Intervals } from './intervals.ts'

it('finds the intervals at a point as a plain search does, also after one of them has ended', () => {
  const items = Array.from({ length: 500 }, (_, start) => ({
    start,
    end: start === 7 ? Infinity : start + (start % 9),
  }))
  const intervals = new Intervals<(typeof items)[number]>(({ end }) => end)
  for (const item of items) intervals.add(item.start, item)
  const points = Array.from({ length: 520 }, (_, k) => k - 1)
  const searched = () => points.map((point) => items.filter(({ start, end }) => start <= point && point < end))
  expect(points.map((point) => intervals.at(point))).toEqual(searched())
  Object.assign(items[7] ?? {}, { end: 300 })
  expect(points.map((point) => intervals.at(point))).toEqual(searched())
})
