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
