// @vitest-environment happy-dom
import { fireEvent } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { ignoreDoubleClicksBehindButtons } from './doubleClick.ts'

it('passes a double click to a row only if its first click was not on a button', () => {
  const listen = vi.spyOn(document, 'addEventListener')
  ignoreDoubleClicksBehindButtons()
  const [button, row] = ['button', 'div'].map((tag) => document.body.appendChild(document.createElement(tag)))
  const onDoubleClick = vi.fn()
  row.addEventListener('dblclick', onDoubleClick)
  const calls = [button, row].map((first) => {
    fireEvent.mouseDown(first, { detail: 1 })
    fireEvent.dblClick(row, { detail: 2 })
    first.remove()
    return onDoubleClick.mock.calls.length
  })
  for (const call of listen.mock.calls) document.removeEventListener(...call)
  listen.mockRestore()
  expect(calls).toEqual([0, 1])
})
