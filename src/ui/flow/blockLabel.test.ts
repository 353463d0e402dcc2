import { expect, it } from 'vitest'
import { blockLabel } from './blockLabel.ts'

const labelOf = (name: string, width: number) => blockLabel({ name, version: '', count: 1 }, width, 35)

it('prefers a level name to an upright one', () => {
  expect(labelOf('/web', 22)).toEqual({ lines: ['web'], isUpright: false })
})

it.each([
  ['report', 30, 'rep…'],
  ['nightly-report', 34, 'nigh…'],
])('prefers a cut name to none: %s in %i px', (name, width, line) => {
  expect(labelOf(name, width).lines).toEqual([line])
})
