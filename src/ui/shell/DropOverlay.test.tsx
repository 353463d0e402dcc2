// @vitest-environment happy-dom
import { fireEvent } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { DropOverlay } from './DropOverlay.tsx'

it.each([true, false])('imports a paste unless an editor has handled it (handled: %s)', async (isHandled) => {
  await renderInApp(<DropOverlay />)
  const line = document.body.appendChild(document.createElement('span'))
  // CodeMirror replaces the line that gets the event.
  line.addEventListener('paste', (event) => {
    if (isHandled) event.preventDefault()
    line.remove()
  })
  const getData = vi.fn(() => '')
  fireEvent(
    line,
    Object.assign(new Event('paste', { bubbles: true, cancelable: true }), { clipboardData: { files: [], getData } }),
  )
  expect(getData).toHaveBeenCalledTimes(isHandled ? 0 : 1)
})
