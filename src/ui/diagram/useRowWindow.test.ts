// @vitest-environment happy-dom
import { renderHook } from '@testing-library/react'
import { expect, it } from 'vitest'
import { useRowWindow } from './useRowWindow.ts'

it.each([
  [0, 2],
  [98, 5],
])('with %i px of room, keeps %i rows drawn below each step', (px, rowsBelow) => {
  const { result, rerender } = renderHook(
    (index) =>
      useRowWindow(1000, 600, { key: `${index}`, from: index, to: index, align: 'bottom', room: { index, px } }),
    { initialProps: 100 },
  )
  for (let index = 101; index < 110; index += 1) {
    rerender(index)
    const { first, end } = result.current
    expect([end - first, end - 1 - index]).toEqual([22, rowsBelow])
  }
})

it('keeps the window when its last row is selected', () => {
  const { result, rerender } = renderHook((target) => useRowWindow(1000, 600, target), {
    initialProps: { key: 'step', from: 100, to: 100, align: 'bottom' },
  })
  const { first, end } = result.current
  rerender({ key: 'click', from: end - 1, to: end - 1, align: 'nearest', room: { index: end - 1, px: 98 } })
  expect(result.current).toMatchObject({ first, end })
})
