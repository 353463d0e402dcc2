// @vitest-environment happy-dom
import { act, renderHook } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { useNotesWindow } from './notesWindow.ts'

it.each([
  ['is the browser’s own if it follows at once', [], 0],
  ['ends the presentation after a key', ['keydown'], 1],
  ['ends the presentation after a click', ['pointerdown'], 1],
])('with the notes in a window, an exit from full screen %s', (_, events, count) => {
  const end = vi.fn()
  const popup = Object.assign(new EventTarget(), { document: document.implementation.createHTMLDocument(), close() {} })
  vi.spyOn(window, 'open').mockReturnValue(popup)
  const { result, unmount } = renderHook(() => useNotesWindow(end))
  act(() => result.current.open('Notes'))
  for (const name of events) window.dispatchEvent(new Event(name))
  document.dispatchEvent(new Event('fullscreenchange'))
  expect(end).toHaveBeenCalledTimes(count)
  unmount()
})
