import { expect, it } from 'vitest'
import { savePicture } from './savePicture.ts'

it.each([
  [900, 16_001],
  [1600, 12_000],
])('refuses a PNG of %i by %i px, whose labels it would have to shrink', async (width, height) => {
  expect(await savePicture('run.png', { svg: '', width, height })).toBe('share.tooLargeForPng')
})
