import { expect, it } from 'vitest'
import { numberedTitles } from './numberedTitles.ts'

it('numbers titles, also those that begin with an amount', () => {
  expect(numberedTitles(['9 CPUs', '1.5 seconds'])).toEqual(['1. 9 CPUs', '2. 1.5 seconds'])
})

it.each(['1 · Connect', '1. Connect', '1、连接'])('adds no second numbering beside “%s”', (title) => {
  expect(numberedTitles(['Introduction', title])).toEqual(['Introduction', title])
})
