import { expect, it } from 'vitest'
import { bracketLabel } from './bracketLabel.ts'

const NARROW = { left: 100, right: 120, top: 0, middle: 20 }
const label = (lines: readonly string[], bottom: number): string =>
  JSON.stringify(bracketLabel(lines, { ...NARROW, bottom }, (text) => 7 * text.length))

it('starts a text along a short bracket below the upper edge', () => {
  expect(label(['degraded'], 80)).toContain('translate(102 0) rotate(90)')
})

it('omits the lines that do not fit, and never cuts one', () => {
  expect(label(['degraded', '165 s'], 100)).toContain('"degraded 165 s"')
  expect(label(['degraded', '165 s'], 80)).toContain('"degraded"')
  expect(label(['degraded', '165 s'], 40)).toBe('null')
})
