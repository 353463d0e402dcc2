import { expect, it } from 'vitest'
import { sideOnScreen } from './Qr.tsx'

it.each([
  [61, 200, 1, 3],
  [121, 200, 1, 3],
  [61, 626, 1, 10],
  [61, 200, 1.25, 4],
  [121, 366, 3, 9],
])('gives each of %i squares in %i px at ratio %d exactly %i pixels', (squares, sizePx, ratio, pixels) => {
  expect((sideOnScreen(squares, sizePx, ratio) * ratio) / squares).toBeCloseTo(pixels)
})
