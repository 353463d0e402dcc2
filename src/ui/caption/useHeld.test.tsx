// @vitest-environment happy-dom
import { act, renderHook } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { useHeld } from './useHeld.ts'

it('keeps a text for its time, then shows the newest, and lets go at once when playback pauses', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const { result, rerender, unmount } = renderHook(({ text, ms }) => useHeld(text, ms), {
    initialProps: { text: 'a', ms: 0 },
  })
  const show = (text: string, ms: number) => (rerender({ text, ms }), result.current)
  expect([show('b', 900), show('c', 900), show('d', 900)]).toEqual(['b', 'b', 'b'])
  act(() => void vi.advanceTimersByTime(900))
  expect([result.current, show('e', 900), show('e', 0)]).toEqual(['d', 'd', 'e'])
  unmount()
})
